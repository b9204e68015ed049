//===- RegressionTest.cpp - Regression tests from violations --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/report/RegressionTest.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "shared/LineMarker.h"
#include "shared/OwnFiles.h"
#include "shared/Shell.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/ScopeExit.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/raw_ostream.h"
#include <unistd.h>

using namespace llvm;

namespace transver {
namespace {

using Event = Counterexample::Event;

/// Returns true if \p E is an input of the program, not an instrumentation
/// choice.
bool isInput(const Event &E) {
  return E.K == Event::Kind::Input ||
         (E.K == Event::Kind::Choice && E.Where.IsShape);
}

/// Returns the generated main function for --entry, or an empty string.
std::string mainForEntry(const CheckRequest &Request,
                         const InstrumentedProgram &P,
                         const TemporaryDirectory &Dir) {
  InstrumentedProgram Plain;
  copy_if(
      P.PluginArgs, std::back_inserter(Plain.PluginArgs), [](StringRef Arg) {
        return any_of(
            ArrayRef<StringRef>{"model-dir=", "model-file=", "entry=", "with="},
            [&](StringRef Key) { return Arg.substr(0, Key.size()) == Key; });
      });
  const std::string Program = Dir.file("program-for-test.c");
  if (!transformAgain(ProgramOptions(Request), Plain, {}, Program))
    return "";
  const std::string Text = readTrustedFile(Program);
  std::string Main;
  for (const StringRef Line :
       split(StringRef(Text).split("\"<models>/entry\" 3\n").second, '\n'))
    if (!parseLineMarker(Line) && !Line.contains("__transver_need") &&
        !Line.trim().empty() && Line.trim() != ";")
      Main += Line.trim(" ").str() + "\n";
  return Main;
}

/// Returns C definitions of the __VERIFIER_nondet_*() functions that return the
/// inputs of the counterexample in \p V, in order.
std::string inputs(const InstrumentedProgram &P, const Verdict &V,
                   StringRef Program) {
  std::string Integers, Reals, Text;
  raw_string_ostream OS(Text);
  for (const Event &E : V.Alarm.Events) {
    // Skip instrumentation choices that were misclassified as inputs.
    if (!isInput(E) ||
        (E.Type == "_Bool" && !Program.contains("__VERIFIER_nondet_bool")) ||
        (E.Type == "unsigned long" && !Program.contains("__VERIFIER_nondet_")))
      continue;
    const bool IsReal = E.Type == "double" || E.Type == "float";
    Integers +=
        IsReal ? "0, " : E.Value + (E.Value[0] == '-' ? "ll, " : "ull, ");
    Reals += (IsReal ? E.Value : "0") + ", ";
  }
  // Hexadecimal floats are valid C, but NaN and infinity are not.
  for (const auto &[Arg, As] : {std::make_pair("-nan", "0.0 / 0.0"),
                                {"nan", "0.0 / 0.0"},
                                {"-inf", "-1e999"},
                                {"inf", "1e999"}})
    for (size_t At; (At = Reals.find(Arg)) != std::string::npos;)
      Reals.replace(At, strlen(Arg), As);
  OS << "static const unsigned long long integers[] = {" << Integers << "0};\n"
     << "static const double reals[] = {" << Reals << "0};\n"
     << "static unsigned next_input;\n";
  const bool HasMemory = Program.contains("__VERIFIER_nondet_memory(");
  for (const std::string &Name : P.T.Facts.Nondet) {
    StringRef Type = typeOfNondet(Name);
    if (Type.empty() || Name == "memory" ||
        !Program.contains("__VERIFIER_nondet_" + Name))
      continue;
    const bool IsReal = Type == "double" || Type == "float";
    OS << Type << " __VERIFIER_nondet_" << Name << "(void) { return (" << Type
       << ")" << (Type.contains('*') ? "(unsigned long)" : "")
       << (IsReal ? "reals" : "integers") << "[next_input++]; }\n";
  }
  if (HasMemory)
    OS << "void __VERIFIER_nondet_memory(void *block, __SIZE_TYPE__ size) {\n"
          "  for (__SIZE_TYPE__ i = 0; i < size; i++)\n"
          "    ((unsigned char *)block)[i] = next_input < sizeof integers / "
          "sizeof *integers ? integers[next_input++] : 0;\n}\n";
  if (Program.contains("__VERIFIER_assume("))
    OS << "extern void exit(int);\n"
          "void __VERIFIER_assume(int holds) { if (!holds) exit(0); }\n";
  return OS.str();
}

} // namespace

bool writeTest(const CheckRequest &Request, const InstrumentedProgram &P,
               const TemporaryDirectory &Dir, StringRef Path,
               const Verdict &V) {
  const auto None = [&](const Twine &Reason) {
    outs() << "  no test is written: " << Reason << '\n';
    return true;
  };
  const auto OnlyCommand = [&](StringRef Reason) {
    return None(V.Reproducer.empty()
                    ? Reason
                    : "use the command below to reproduce the violation");
  };
  if (V.S != IsFalse)
    return None("there is no violation");
  if (!V.Confirmed)
    return None("the violation was not confirmed by replay");
  const bool HasEntry = Request.hasEntry();
  if (V.Run.Was && !V.Run.Was->Arguments.empty())
    return OnlyCommand("the program needs arguments");
  for (const Event &E : V.Alarm.Events)
    if (isInput(E) && !HasEntry &&
        (!E.Where.Within.empty() || !E.Where.Variable.empty()))
      return OnlyCommand(
          "the violation depends on library calls or uninitialized values");
  std::string Program;
  for (const std::string &File : Request.Files)
    Program += readTrustedFile(File);
  std::string Main;
  if (HasEntry) {
    Main = mainForEntry(Request, P, Dir);
    if (Main.empty())
      return None("cannot generate a call of the entry function");
  }
  Program += Main;

  const Event *Last = V.Alarm.Events.empty() ? nullptr : &V.Alarm.Events.back();
  std::string Text = V.Property + " is violated";
  if (Last && Last->Where.Line)
    Text += " at " + sys::path::filename(Last->Where.File).str() + ":" +
            std::to_string(Last->Where.Line) + ": " + Last->Operation;
  const std::string Name = sys::path::filename(Path).str();
  const std::vector<std::string> Flags =
      sanitizerFlags({Sanitize::Usual, Sanitize::StopAtFirst}, {"-g"});
  std::string Own;
  for (const std::string &Flag : Request.ClangFlags)
    Own += " " + shellWord(Flag);
  Text += ".\n\n    clang " + join(Flags, " ") + Own + " " +
          shellWord((Name[0] == '-' ? "./" : "") + Name) +
          " && timeout 10 ./a.out\n\nfails until the violation is fixed.\n" +
          Signature;
  Text = asLineComment(Text);
  if (HasEntry)
    Text += "#define main main_of_program\n";
  for (const std::string &File : Request.Files) {
    const std::string Header = pathBetween(
        sys::path::parent_path(absolutePath(Path, "")), absolutePath(File, ""));
    if (StringRef(Header).find_first_of("\"\n\r") != StringRef::npos)
      return None("#include cannot spell the path of the program");
    Text += "#include \"" + Header + "\"\n";
  }
  if (HasEntry)
    Text += "#undef main\n";
  Text += "\n" + inputs(P, V, Program);
  if (Program.find("reach_error") != std::string::npos)
    Text += "extern void abort(void);\n__attribute__((weak)) void "
            "reach_error(void) { abort(); }\n";
  Text += Main.empty() ? "" : "\n" + Main;

  // Compile the test in the directory where it will be stored, because its
  // #include paths are relative to that directory.
  const std::string New = (Path + ".new-" + Twine(getpid()) + ".c").str();
  if (!checkWritable(Path) || !writeFile(New, Text))
    return false;
  auto Bury = make_scope_exit([&] { (void)sys::fs::remove(New); });
  const std::string Tried = Dir.file("test"), Log = Dir.file("test.log");
  std::vector<std::string> Compile = {P.T.Clang, "-w"};
  append_range(Compile, Flags);
  append_range(Compile, Request.ClangFlags);
  Compile.insert(Compile.end(), {New, "-o", Tried});
  if (!runProcess(Compile, "", Log, {after(30)}).exitedWith(0))
    return None("the program cannot be compiled with its inputs in one file");
  Session S(P.T, Dir.path(), Limits{after(10)});
  if (S.runProgram({Tried}, {}, 5, /*HasShadow=*/true).exitedWith(0))
    return OnlyCommand("no sanitizer detects this violation");
  if (std::error_code Error = sys::fs::rename(New, Path))
    return reportFailure("cannot write '" + Path + "': " + Error.message());
  outs() << "  test: " << Path << '\n';
  return true;
}

} // namespace transver
