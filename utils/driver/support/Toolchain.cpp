//===- Toolchain.cpp - Imitating a build's compiler -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Toolchain.h"
#include "driver/support/Cache.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/Target.h"
#include "driver/support/Terminal.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/BinaryFormat/Magic.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"
#include <map>

using namespace llvm;

namespace transver {
namespace {

using FlagList = std::vector<std::string>;

/// Flags that both compilers read alike, and that do not affect the target.
constexpr char PortableFlags[] =
    "-D* -U* -I* -isystem* -iquote* -idirafter* -include* -imacros* -iprefix "
    "-iwithprefix* -x* "
    "-Xclang -l* -L* -Wl,* -Xlinker *.a *.so";
/// Flags for diagnostics and for other outputs. They are dropped silently.
constexpr char DiagnosticFlags[] =
    "-W* -pedantic* --pedantic* -g* -pipe -save-temps* -dump* -Xassembler -T* "
    "-fdiagnostics-* -f*color-diagnostics -fmessage-length=* -fmax-errors=* "
    "-flto* -f*fat-lto-objects -fstack-usage -frandom-seed=*";
/// Flags that may be dropped if Clang rejects them, besides GCC's optimizations.
/// The probe detects an effect of a machine flag on the data model.
constexpr char HarmlessFlags[] =
    "-m* -specs* --specs* --param* -f*analyzer* -fdump-* -fopt-info* "
    "-fcallgraph-info* -f*var-tracking* -f*profile* -f*sanitize* -f*stack-* "
    "-fcf-protection* -fharden* -f*lto* -f*linker-plugin -fwhole-program "
    "-f*strict-volatile-bitfields -fzero-call-used-regs=* -ffixed-* -f*debug* "
    "-f*gnu-unique -f*merge-*constants -f*inline-* -falign-* -f*tree-* -fipa-* "
    "-ftrack-macro-expansion* -f*canonical-system-headers -fpch-* -fdeps-* "
    "-fstrict-flex-arrays* -ftrivial-auto-var-init=* -f*semantic-interposition "
    "-nostartfiles -nostdlib -static* -shared -pie -no-pie -rdynamic -s";
/// Exceptions to the above, which change macros or the result of operations.
constexpr char EssentialFlags[] =
    "-march=* -mcpu=* -mabi=* -mfpu=* -mfp16-format=* -fwrapv-pointer -fcx-*";

/// The aspects of the data model, each with a small constant that measures it.
constexpr std::pair<const char *, const char *> DataModelProbes[] = {
    {"the size of pointers", "sizeof(void *)"},
    {"the size of enums", "sizeof(enum e)"},
    {"the signedness of char", "(char)-1 > 0"},
    {"the size of short", "sizeof(short)"},
    {"the size of int", "sizeof(int)"},
    {"the size of long", "sizeof(long)"},
    {"the size of double", "sizeof(double)"},
    {"the format of long double", "sizeof(long double) + __LDBL_DIG__"},
    {"the type wchar_t", "sizeof(L'a') + ((__WCHAR_TYPE__)-1 > 0)"},
    {"the type of floating constants", "sizeof(1.0)"},
    {"the byte order", "__BYTE_ORDER__ / 1000"},
    {"the size of structs", "sizeof(struct { char c; })"},
    {"the alignment of members", "sizeof(struct { char c; long long l; })"},
    {"the layout of bit-fields", "sizeof(struct { char c : 1; int i : 1; })"}};
enum { PointerSizeProbe, EnumSizeProbe, CharSignProbe };

/// Returns the rest of the first line of \p Log that starts with \p Key.
StringRef valueInLog(StringRef Log, const Twine &Key) {
  return Log.split(("\n" + Key).str()).second.split('\n').first.trim();
}

struct Translation {
  FlagList Flags;
  std::string Problem = {}; ///< If not empty, why there are no flags.
};

/// Derives Clang's flags for one compiler and one set of flags.
class CompilerQuery {
public:
  CompilerQuery(std::string Clang, const CompileCommand &Command,
                FlagList Given)
      : Clang(std::move(Clang)), Compiler(Command.Compiler),
        Name(join(Compiler, " ")), BuildDir(Command.Directory),
        Given(std::move(Given)) {}

  Translation translate() {
    const std::optional<CacheKey> Key = keyOfQuery();
    if (Key && readCache(*Key))
      return {Given};
    if (!writeProbe() || !identify())
      return {{}, Problem};
    addTarget();
    for (const std::string &Flag : Given)
      Result.push_back(Flag == "-fsingle-precision-constant"
                           ? "-cl-single-precision-constant"
                           : Flag);
    if (!dropRejectedFlags() || !matchDataModel())
      return {{}, Problem};
    ClangMacros = macrosOf({Clang}, Result);
    addHeaders();
    addIntegerTypes();
    addStandard();
    if (Key && Result == Given)
      writeCache(*Key, "");
    return {Result};
  }

private:
  bool reject(const Twine &Message) {
    Problem = Message.str();
    return false;
  }

  /// Returns the key under which the cache notes that Clang needs no other flags.
  /// A wrapper has none, because the compiler behind it may change unnoticed.
  std::optional<CacheKey> keyOfQuery() const {
    const ErrorOr<std::string> Found = sys::findProgramByName(Compiler[0]);
    const std::string Path = realPath(Found ? *Found : "");
    file_magic Kind;
    if (Compiler.size() > 1 ||
        !matchesAny(sys::path::filename(Path), "*gcc* clang*") ||
        identify_magic(Path, Kind) || Kind == file_magic::unknown)
      return std::nullopt;
    CacheKey Key("compiler");
    Key.add(Name).addProgram(Path).addProgram(Clang).add(BuildDir).addAll(
        Given);
    for (const char *Variable :
         {"CPATH", "C_INCLUDE_PATH", "COMPILER_PATH", "GCC_EXEC_PREFIX"})
      Key.add(getenv(Variable) ? getenv(Variable) : "");
    return Key;
  }

  bool writeProbe() {
    if (const std::error_code Failure = Dir.create())
      return reject("cannot create a temporary directory: " +
                    Failure.message());
    std::string Text = "enum e { E };\nchar probe[] = {'<', 'T', 'V', '>'";
    for (const auto &Probe : DataModelProbes)
      Text += std::string(", '0' + (") + Probe.second + ")";
    return !writeWholeFile(Dir.file("probe.c"), Text + "};\n") ||
           reject("cannot write to '" + Dir.path() + "'");
  }

  /// Runs \p Command on the probe, and stores its messages in Log.
  bool run(FlagList Command, const FlagList &Flags, const FlagList &Action) {
    append_range(Command, Flags);
    append_range(Command, Action);
    Command.push_back(Dir.file("probe.c"));
    const ProcessStatus E = runProcess(
        Command, sys::fs::is_directory(BuildDir) ? BuildDir : Dir.path(),
        Dir.file("log"), Limits{after(120)}, {"LC_ALL=C"});
    Log = "\n" + readRegularFile(Dir.file("log"));
    return E.exitedWith(0);
  }

  std::string firstError() const {
    const StringRef Text =
        StringRef(Log).split("error: ").second.split('\n').first;
    return Text.empty() ? "it does not answer like GCC or Clang" : Text.str();
  }

  /// Returns one character for each of DataModelProbes, or an empty string.
  std::string measure(const FlagList &Command, const FlagList &Flags) {
    const std::string Object = Dir.file("probe.o");
    if (!run(Command, Flags, {"-c", "-o", Object}))
      return "";
    const std::string Bytes = readRegularFile(Object);
    const StringRef Values = StringRef(Bytes).split("<TV>").second;
    const size_t Count = std::size(DataModelProbes);
    return Values.size() < Count ? "" : Values.take_front(Count).str();
  }

  /// Returns the predefined macros, and leaves the configuration in Log.
  std::string macrosOf(const FlagList &Command, const FlagList &Flags) {
    const std::string Path = Dir.file("macros");
    return run(Command, Flags, {"-v", "-E", "-dM", "-o", Path})
               ? "\n" + readRegularFile(Path)
               : "";
  }
  StringRef macro(const Twine &Macro) const {
    return valueInLog(Macros, "#define " + Macro + " ");
  }

  /// Lets Clang answer for arm-none-eabi-gcc, whose types are the same in all
  /// distributions.
  void assumeArmEmbeddedGCC() {
    errs() << "transver: note: '" << Name
           << "' is not installed; using its data model without its headers\n";
    Compiler = {Clang, "--target=arm-none-eabi", "-fshort-enums",
                "-U__clang__"};
    for (const std::string Kind : {"32", "_LEAST32", "_FAST8", "_FAST16"}) {
      const bool IsLong = Kind.back() == '2';
      const std::string Type = IsLong ? "long" : "int", L = IsLong ? "L" : "";
      Compiler.insert(Compiler.end(),
                      {"-D__INT" + Kind + "_TYPE__=" + Type,
                       "-D__INT" + Kind + "_MAX__=0x7fffffff" + L,
                       "-D__UINT" + Kind + "_TYPE__=unsigned " + Type,
                       "-D__UINT" + Kind + "_MAX__=0xffffffffU" + L});
    }
  }

  bool identify() {
    const std::string Failure =
        "cannot identify the target of the compiler '" + Name + "': ";
    const ErrorOr<std::string> Path = sys::findProgramByName(Compiler[0]);
    if (Path && sys::fs::can_execute(*Path))
      Compiler[0] = *Path;
    else if (matchesAny(sys::path::filename(Name), "arm-none-eabi-gcc*"))
      assumeArmEmbeddedGCC();
    else
      return reject(Failure + "it is not installed");
    Macros = macrosOf(Compiler, Given);
    Configuration = Log;
    if (!Macros.empty())
      Model = measure(Compiler, Given);
    return (!Model.empty() && !valueInLog(Configuration, "Target:").empty()) ||
           reject(Failure + firstError());
  }

  void addTarget() {
    Triple Target(Triple::normalize(valueInLog(Configuration, "Target:")));
    const Triple Host = targetOfFlags({});
    // Red Hat's and SUSE's triples have no environment.
    if ((Target.getArch() == Host.getArch() || is_contained(Given, "-m32")) &&
        Target.isX86() == Host.isX86() && Target.getOS() == Host.getOS() &&
        Target.isMusl() == Host.isMusl())
      return;
    if (Target.isRISCV())
      Target = Model[PointerSizeProbe] == '4' ? Target.get32BitArchVariant()
                                              : Target.get64BitArchVariant();
    Result.push_back("--target=" + Target.str());
    // GCC lists the defaults that it was configured with.
    for (StringRef Flag :
         split(valueInLog(Configuration, "COLLECT_GCC_OPTIONS="), '\'')) {
      const bool IsProcessor = matchesAny(Flag, "-march=* -mcpu=*");
      const std::string Rivals =
          IsProcessor ? "-march=* -mcpu=*" : Flag.split('=').first.str() + "*";
      if ((IsProcessor ||
           matchesAny(Flag, "-mabi=* -mfloat-abi=* -mfpu=* -mthumb")) &&
          selectFlags(Given, Rivals).empty() &&
          selectFlags(Result, Rivals).empty() &&
          !(Target.isAArch64() && Flag == "-mabi=lp64"))
        Result.push_back(Flag.str());
    }
  }

  bool isOptimization(StringRef Flag) {
    if (!Flag.consume_front("-fno-") && !Flag.consume_front("-f"))
      return false;
    if (Optimizations.empty() &&
        run(Compiler, {}, {"--help=optimizers", "-fsyntax-only"}))
      Optimizations = Log;
    const std::string Entry = "\n  -f" + Flag.split('=').first.str();
    return StringRef(Optimizations).contains(Entry + " ") ||
           StringRef(Optimizations).contains(Entry + "=");
  }

  /// Removes the flags that Clang complains about, and sets ClangModel.
  bool dropRejectedFlags() {
    static StringSet<> Noted;
    FlagList Dropped;
    Result = selectFlags(Result, "-specs* --specs* --param*", false);
    for (size_t Count = ~size_t(0); Count != Result.size();) {
      Count = Result.size();
      ClangModel = measure({Clang}, Result);
      const std::string Messages = Regex("; did you mean [^\n]*").sub("", Log);
      for (const std::string &Flag : FlagList(Result)) {
        const std::string Option = Flag.substr(0, Flag.find('=')) + "=";
        if (Flag[0] != '-' ||
            (!StringRef(Messages).contains("'" + Flag + "'") &&
             !StringRef(Messages).contains("'" + Option + "'")))
          continue;
        const bool IsEssential = matchesAny(Flag, EssentialFlags);
        if (IsEssential && Flag[1] == 'm' && !ClangModel.empty())
          continue; // It is only a warning, for example about a redundancy.
        const bool IsOwn = !macro("__clang__").empty() && !ClangModel.empty();
        if (!IsOwn && (IsEssential || (!matchesAny(Flag, HarmlessFlags) &&
                                       !isOptimization(Flag))))
          return reject("Clang does not support the flag '" + Flag + "' of '" +
                        Name +
                        "', which may change the meaning of the program");
        erase_if(Result, [&](StringRef Each) { return Each == Flag; });
        if (Noted.insert(Flag).second)
          Dropped.push_back(Flag);
      }
    }
    if (Dropped.empty())
      return true;
    const OutputScope Printing;
    errs() << "transver: note: ignoring flags that Clang does not support: "
           << join(Dropped, " ") << '\n';
    return true;
  }

  bool matchDataModel() {
    const size_t Count = Result.size();
    const auto Adjust = [&](unsigned Probe, const char *IfOne,
                            const char *Otherwise) {
      if (!ClangModel.empty() && ClangModel[Probe] != Model[Probe])
        Result.push_back(Model[Probe] == '1' ? IfOne : Otherwise);
    };
    Adjust(EnumSizeProbe, "-fshort-enums", "-fno-short-enums");
    Adjust(CharSignProbe, "-funsigned-char", "-fsigned-char");
    if (Count != Result.size())
      ClangModel = measure({Clang}, Result);
    const std::string Failure =
        "Clang cannot compile for the target of '" + Name + "': ";
    if (ClangModel.empty())
      return reject(Failure + firstError());
    for (size_t I = 0; I < Model.size(); ++I)
      if (Model[I] != ClangModel[I])
        return reject(Failure + "they disagree on " + DataModelProbes[I].first);
    return true;
  }

  /// Returns the header directories in the output of `-v`, without those that
  /// belong to the compiler and use its builtins.
  FlagList libraryHeaders(StringRef Output) const {
    FlagList Dirs;
    for (StringRef Line : split(Output.split("<...> search starts here:\n")
                                    .second.split("\nEnd of search list")
                                    .first,
                                '\n'))
      if (const std::string Path =
              realPath(absolutePath(Line.trim(), BuildDir));
          !Line.trim().empty() &&
          !matchesAny(Path, "*/include-fixed */lib*/gcc*/include "
                            "*/lib*/clang/*/include"))
        Dirs.push_back(Path);
    return Dirs;
  }

  /// Expects Clang's configuration in Log.
  void addHeaders() {
    const FlagList Dirs = libraryHeaders(Configuration);
    if (Dirs == libraryHeaders(Log))
      return;
    Result.push_back("-nostdlibinc");
    for (const std::string &Path : Dirs)
      Result.push_back("-idirafter" + Path);
    // Emulated executions link with the toolchain's libraries.
    if (isCrossCompiled(Result) && !isBareMetal(targetOfFlags(Result)) &&
        run(Compiler, Given, {"-print-sysroot"}) &&
        StringRef(Log).trim().size() > 1) {
      Result.push_back(("--sysroot=" + StringRef(Log).trim()).str());
      Result.push_back(
          "--gcc-toolchain=" +
          realPath(sys::path::parent_path(realPath(Compiler[0])).str() +
                   "/.."));
    }
  }

  /// Adopts the compiler's choices for <stdint.h>, such as `long` for int32_t.
  /// In a hosted Linux program, the C library makes these choices.
  void addIntegerTypes() {
    if (!macro("__clang__").empty() ||
        (macro("__STDC_HOSTED__") == "1" && !macro("__linux__").empty()))
      return;
    Result.push_back("-isystem" + runtimeDirectory() + "/gcc");
    Result.push_back("-Wno-macro-redefined");
    const auto Rank = [](StringRef Type) {
      return std::make_tuple(Type.count("long"), Type.count("short"),
                             Type.count("char"), Type.count("unsigned"));
    };
    for (StringRef Line : split(Macros, '\n')) {
      auto [Macro, Type] = Line.split(' ').second.split(' ');
      if (!matchesAny(Macro, "__INT*_TYPE__ __UINT*_TYPE__ __WINT_TYPE__") ||
          Rank(Type) == Rank(valueInLog(ClangMacros, "#define " + Macro + " ")))
        continue;
      const std::string Max =
          (Macro.drop_back(strlen("TYPE__")) + "MAX__").str();
      Result.push_back(("-D" + Macro + "=" + Type).str());
      Result.push_back(("-D" + Max + "=" + macro(Max)).str());
    }
  }

  /// Adopts the compiler's version of C. GCC 15 defaults to C23, and Clang to C17.
  void addStandard() {
    const StringRef Version = macro("__STDC_VERSION__");
    const auto Agrees = [&] {
      return Version == valueInLog(ClangMacros, "#define __STDC_VERSION__ ");
    };
    if (!Agrees() && selectFlags(Given, "-std=* --std* -ansi").empty()) {
      Result.push_back(Version > "201710L"   ? "-std=gnu2x"
                       : Version > "201112L" ? "-std=gnu17"
                       : Version > "199901L" ? "-std=gnu11"
                       : Version.empty()     ? "-std=gnu89"
                                             : "-std=gnu99");
      ClangMacros = macrosOf({Clang}, Result);
    }
    // Compilers from before a standard was published give it a provisional number.
    if (!Agrees() && !Version.empty())
      Result.insert(Result.end(),
                    {"-Wno-builtin-macro-redefined", "-Wno-macro-redefined",
                     ("-D__STDC_VERSION__=" + Version).str()});
  }

  const std::string Clang;
  FlagList Compiler;
  const std::string Name, BuildDir;
  const FlagList Given;
  FlagList Result;
  TemporaryDirectory Dir;
  std::string Problem, Log, Configuration, Optimizations;
  std::string Macros, ClangMacros, Model, ClangModel;
};

} // namespace

Error translateForClang(StringRef Clang, CompileCommand &Command) {
  static std::map<std::pair<FlagList, FlagList>, Translation> Known;
  const FlagList Flags = selectFlags(Command.Flags, "-fplugin*", false);
  const FlagList Given = selectFlags(selectFlags(Flags, PortableFlags, false),
                                     DiagnosticFlags, false);
  const auto [Entry, IsNew] = Known.try_emplace({Command.Compiler, Given});
  if (IsNew)
    Entry->second = CompilerQuery(Clang.str(), Command, Given).translate();
  if (!Entry->second.Problem.empty())
    return createStringError(inconvertibleErrorCode(),
                             Twine(Entry->second.Problem));
  Command.Flags = Entry->second.Flags;
  append_range(Command.Flags, selectFlags(Flags, PortableFlags));
  return Error::success();
}

} // namespace transver
