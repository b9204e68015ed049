//===- Main.cpp - transver-cc, an instrumenting C compiler ----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A drop-in replacement for CC that runs Clang with the plugin's flags
// prepended. Each C translation unit is instrumented with automata whose state
// all units share. Clang handles everything else (other languages, assembly,
// objects, `--version`) unchanged. When linking, the runtime library is added.
// The process replaces itself with Clang, except when --on-error=plain requires
// warnings after linking.
//
//===----------------------------------------------------------------------===//

#include "driver/cc/Invocation.h"
#include "driver/cc/MonitorNeeds.h"
#include "driver/cc/Sharing.h"
#include "driver/execution/HangDetector.h"
#include "driver/support/Arguments.h"
#include "driver/support/Clang.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Object/ObjectFile.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Program.h"
#include "llvm/Support/WithColor.h"
#include "llvm/Support/raw_ostream.h"
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <unistd.h>

using namespace llvm;
using namespace transver;

namespace {

struct Settings {
  std::vector<std::string> PluginArgs; ///< Plugin options.
  std::vector<const char *> Rest;      ///< Clang's arguments.
  std::string Clang;
  bool Weaves = false; ///< A property was specified.
  /// The property `none` was specified, so transver-cc behaves like plain
  /// Clang.
  bool IsPlain = false;
  bool FallsBack = false;

  /// Adds a comma-separated list of properties, or `none`.
  bool addProperties(StringRef Given) {
    for (StringRef Part : splitNonEmpty(Given, ',')) {
      if (Part == "none") {
        IsPlain = true;
        continue;
      }
      std::vector<std::string> Names;
      if (!resolveProperty(Part, Names, PluginArgs))
        return false;
      for (const std::string &Name : Names)
        PluginArgs.push_back("property=" + Name);
      Weaves = true;
    }
    return true;
  }

  /// Applies the transver-cc option \p Name with \p Value. Returns false after
  /// reporting an error. No option of transver-cc conflicts with one of
  /// Clang's.
  bool take(StringRef Name, StringRef Value) {
    if (Name == "--property")
      return addProperties(Value);
    if (Name == "--automaton") {
      // Make the path absolute, since the build may run the compiler in other
      // directories.
      SmallString<128> Path(Value);
      (void)sys::fs::make_absolute(Path);
      PluginArgs.push_back(("automaton=" + Path).str());
      Weaves = true;
    } else if (Name == "--on-error") {
      if (Value != "fail" && Value != "plain")
        return reportFailure("--on-error must be 'fail' or 'plain', not '" +
                             Value + "'");
      FallsBack = Value == "plain";
    } else if (Name == "--plugin-arg") {
      PluginArgs.push_back(Value.str());
    } else {
      Clang = Value.str();
    }
    return true;
  }
};

/// Separates transver-cc's options from Clang's, and adds the settings from the
/// environment.
bool read(ArrayRef<const char *> CommandArgs, Settings &S) {
  const std::vector<OptionInfo> Ours = optionsOf(ForCC);
  for (size_t I = 0; I != CommandArgs.size(); ++I) {
    auto [Name, Value] = StringRef(CommandArgs[I]).split('=');
    if (none_of(Ours, [&, &Name = Name](const OptionInfo &O) {
          return Name == O.Name;
        })) {
      S.Rest.push_back(CommandArgs[I]);
      continue;
    }
    if (Name.size() == strlen(CommandArgs[I])) {
      if (I + 1 == CommandArgs.size())
        return reportFailure("option '" + Name + "' needs a value");
      Value = CommandArgs[++I];
    }
    if (!S.take(Name, Value))
      return false;
  }
  if (const char *Property = std::getenv("TRANSVER_PROPERTY"))
    if (!S.addProperties(Property))
      return false;
  if (const char *More = std::getenv("TRANSVER_CC_ARGS")) {
    for (StringRef Part : splitNonEmpty(More, ' '))
      S.PluginArgs.push_back(Part.str());
  }
  return true;
}

/// Appends the Clang flags that pass the option \p Arg to the plugin.
void addPluginArg(std::vector<std::string> &Command, const std::string &Arg) {
  Command.insert(Command.end(),
                 {"-Xclang", "-plugin-arg-transver", "-Xclang", Arg});
}

/// Declares the plugin, automata and library files as dependencies, in case
/// Clang is wrapped by ccache.
void announceFiles(ArrayRef<std::string> PluginArgs, StringRef Plugin) {
  const char *Given = std::getenv("CCACHE_EXTRAFILES");
  std::string Files = Given && *Given ? Given + std::string(":") : "";
  Files += Plugin;
  for (StringRef Arg : PluginArgs)
    if (Arg.consume_front("automaton=") || Arg.consume_front("library="))
      Files += (":" + Arg).str();
  setenv("CCACHE_EXTRAFILES", Files.c_str(), /*overwrite=*/1);
}

void addHangDetector(std::vector<std::string> &Command,
                     const Invocation &Invoked) {
  Command.push_back("--start-no-unused-arguments");
  append_range(Command, hangCompilerFlags());
  Command.push_back("--end-no-unused-arguments");
  announceFiles({}, hangPassPath());
  if (!Invoked.TakesLibraries)
    return;
  append_range(Command, hangLinkerFlags());
  Command.push_back("-Wl,--wrap=pthread_create,--undefined=pthread_create");
}

/// Adds the flags of the sanitizers. Those for memory report through
/// runtime/monitor/sanitizers.h.
void addSanitizers(std::vector<std::string> &Command, const MonitorNeeds &Needs,
                   const Invocation &Invoked, bool ChecksMemory) {
  if (Needs.Sanitizers.empty())
    return;
  const bool ChecksLeaks = Needs.Sanitizers.count("leak") || Needs.QueriesHeap;
  Command.insert(Command.end(), {"--start-no-unused-arguments",
                                 "-fsanitize=" + join(Needs.Sanitizers, ",")});
  if (ChecksMemory)
    Command.insert(Command.end(),
                   {"-fsanitize-recover=address", "-gline-tables-only",
                    "-fno-omit-frame-pointer", "-fno-optimize-sibling-calls"});
  // Variables would move off the stack, and Autoconf would find that it grows upward.
  if (ChecksMemory && Invoked.IsConfigureProbe)
    Command.push_back("-fsanitize-address-use-after-return=never");
  if (ChecksLeaks)
    Command.push_back("-fpass-plugin=" + besideDriver("libtransver-roots.so"));
  Command.push_back("--end-no-unused-arguments");
  if (ChecksLeaks && Invoked.TakesLibraries)
    Command.push_back("-Wl,--wrap=mmap,--wrap=mmap64,--wrap=mremap");
  if (!ChecksMemory || !Invoked.TakesLibraries || Invoked.IsShared)
    return;
  // The sanitizer's own weak definitions come first, and the program may have others.
  const auto Bind = [&](const Twine &Hook, const Twine &To) {
    Command.push_back(("-Wl,--defsym=" + Hook + "=__transver_" + To).str());
  };
  Bind("__sanitizer_on_print", "sanitizer_prints");
  Bind("__asan_default_options", "address_options");
  if (Needs.Sanitizers.count("leak"))
    Bind("__lsan_default_options", "leak_options");
}

/// With --on-error=plain, a unit that cannot be transformed is compiled unchanged.
/// Its object file notes `UNIT: REASON` in the section `.transver.plain`. The linker
/// concatenates these sections, so the binary \p File lists its unchecked units even
/// after incremental builds.
void warnAboutPlainUnits(StringRef File) {
  const auto Object =
      expectedToOptional(object::ObjectFile::createObjectFile(File));
  if (!Object)
    return;
  SetVector<StringRef> Notes;
  for (const object::SectionRef &Section : Object->getBinary()->sections()) {
    const auto Name = expectedToOptional(Section.getName()),
               Text = expectedToOptional(Section.getContents());
    if (Name && Text && *Name == ".transver.plain")
      for (const StringRef Note : splitNonEmpty(*Text, '\0'))
        Notes.insert(Note);
  }
  for (const StringRef Note : Notes)
    WithColor::warning(errs(), "transver-cc")
        << "compiled without instrumentation: " << Note << '\n';
}

void printUsage() {
  outs()
      << R"(usage: transver-cc --property NAME [OPTION]... [CLANG ARGUMENT]...

TransVer's C compiler. It runs Clang, and adds monitors that check properties
while the program runs:

  make CC="transver-cc --property memory-safety,file-handle"

options:
)";
  printOptionHelp(optionsOf(ForCC));
  outs() << R"(
The program reads TRANSVER_OPTIONS, a colon-separated list of:
  halt=0             continue after a violation, and report each location once
  suppressions=FILE  ignore the violations that match a line PROPERTY:PATTERN
  report=FILE        append reports to FILE instead of printing them
  brief=1            print only the first line of each report
  origin_frames=N    the depth of the stack kept for each object (default: 8)
  symbolizer=PATH    the llvm-symbolizer to run; empty to print only addresses
  analyzer=PATH      where transver-hang-analyzer is, if TransVer has moved

'transver automata' lists the properties. With a property, --help also prints
Clang's options.
)";
  outs().flush();
}

} // namespace

int main(int Count, const char **Argv) {
  DriverPath = sys::fs::getMainExecutable(
      Argv[0], reinterpret_cast<void *>(&addPluginArg));
  ArrayRef<const char *> CommandArgs(Argv + 1, Count - 1);
  Settings S;
  if (!read(CommandArgs, S))
    return 1;
  // Build systems search the help of $CC for Clang's flags.
  if (is_contained(S.Rest, StringRef("--help"))) {
    printUsage();
    if (CommandArgs.size() == 1 && !S.Weaves && !S.IsPlain)
      return 0;
  }
  std::string Program;
  if (!findClang(clangPath(S.Clang), Program))
    return 1;

  std::vector<std::string> Command = {Program};
  bool IsFrontEnd =
      !S.Rest.empty() && StringRef(S.Rest[0]).take_front(4) == "-cc1";
  ArrayRef<const char *> ForDriver = S.Rest;
  Invocation Invoked(Program, IsFrontEnd ? ForDriver.take_front(0) : ForDriver);
  bool Weaves = Invoked.HasInput && !S.IsPlain;
  if (Weaves && !S.Weaves)
    return fail(
        "no property specified; use --property, --automaton or "
        "TRANSVER_PROPERTY (TRANSVER_PROPERTY=none disables instrumentation)");
  MonitorNeeds Needs;
  if (Weaves && !findMonitorNeeds(S.PluginArgs,
                                  Invoked.IsHosted && hasHangDetector(), Needs))
    return 1;
  const bool ChecksMemory =
      Needs.Sanitizers.count("address") || Needs.Sanitizers.count("leak");
  if (ChecksMemory && Invoked.Links && Invoked.IsStatic)
    return fail("memory is monitored by AddressSanitizer, which does not work "
                "with -static");
  if (Needs.Sanitizers.count("thread") && Invoked.Links && Invoked.IsStatic)
    return fail("races are monitored by ThreadSanitizer, which does not work "
                "with -static");
  addSanitizers(Command, Needs, Invoked, ChecksMemory);
  if (Needs.Hangs)
    addHangDetector(Command, Invoked);
  Weaves = Needs.Plugin;
  if (Weaves) {
    std::string Plugin;
    if (!findPlugin(Plugin))
      return 1;
    Command.insert(Command.end(),
                   {"--start-no-unused-arguments", "-fplugin=" + Plugin});
    for (const std::string &Arg : Needs.PluginArgs)
      addPluginArg(Command, Arg);
    for (const char *Arg :
         {"emit=object", "program=parts", "other-languages=plain"})
      addPluginArg(Command, Arg);
    if (S.FallsBack)
      addPluginArg(Command, "on-error=plain");
    Command.push_back("--end-no-unused-arguments");
    announceFiles(S.PluginArgs, Plugin);
  }
  // Link the whole runtime library before the user's objects, so that its
  // definitions override the weak definitions in those objects.
  if ((Weaves || Needs.Hangs || ChecksMemory) && Invoked.TakesLibraries) {
    std::string Runtime = besideDriver("libtransver_rt.a");
    if (sys::fs::exists(Runtime))
      for (const std::string &Arg : {std::string("--whole-archive"), Runtime,
                                     std::string("--no-whole-archive")})
        Command.insert(Command.end(), {"-Xlinker", Arg});
  }
  Command.insert(Command.end(), S.Rest.begin(), S.Rest.end());
  // The executable has the sanitizer's runtime, so `-z defs` must not apply.
  if (ChecksMemory && Invoked.Links && Invoked.IsShared)
    Command.insert(find(Command, "--"), "-Wl,--unresolved-symbols=ignore-all");
  if (Weaves && Invoked.MayBeDynamic && Needs.SharedState &&
      !shareState(Command))
    return 1;

  if (Weaves && S.FallsBack && Invoked.Links) {
    std::vector<StringRef> Arguments(Command.begin(), Command.end());
    std::string Message;
    int Status =
        sys::ExecuteAndWait(Program, Arguments, {}, {}, 0, 0, &Message);
    if (Status < 0)
      return fail("cannot run '" + Program + "': " + Message);
    if (Status == 0)
      warnAboutPlainUnits(Invoked.Output);
    return Status;
  }
  std::vector<char *> Arguments;
  for (std::string &Arg : Command)
    Arguments.push_back(Arg.data());
  Arguments.push_back(nullptr);
  execv(Program.c_str(), Arguments.data());
  return fail("cannot run '" + Program + "': " + std::strerror(errno));
}
