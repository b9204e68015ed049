//===- FramaC.cpp - Adapter for Frama-C's Eva -----------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Eva over-approximates, so it can prove unreachability but its alarms are
// inconclusive. A proof counts only if there is no warning and no alarm of any
// kind, because after an alarm Eva continues with only the states that do not
// trigger it.
//
// Eva's property table gives the status of each call of reach_error(): the
// precondition of an unreachable call is "Dead".
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/FramaC.h"
#include "driver/support/OriginalLines.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace transver {
namespace {

/// Eva prints this when it reaches a function without a body.
const char *const UsesSpecification = "using specification for function ";
const char *const Precisions[] = {"1", "5", "9"};

std::string harness(const Task &T) {
  std::string Text = "/*@ requires never: \\false; assigns \\nothing; */\n"
                     "extern void reach_error(void);\n"
                     "/*@ assigns \\nothing; ensures c != 0; */\n"
                     "extern void __VERIFIER_assume(int c);\n";
  for (const std::string &Name : T.Facts.Nondet) {
    StringRef Type = typeOfNondet(Name);
    if (Type == "__SIZE_TYPE__")
      Type = T.Is32 ? "unsigned int" : "unsigned long";
    if (!Type.empty())
      Text += (Twine("/*@ assigns \\result \\from \\nothing; */\nextern ") +
               Type + " __VERIFIER_nondet_" + Name + "(void);\n")
                  .str();
  }
  return Text;
}

/// Library functions that call a function pointer. Frama-C's specifications of
/// these functions ignore that call.
const char *const CallsBack[] = {"atexit",  "at_quick_exit", "on_exit",
                                 "bsearch", "qsort",         "qsort_r"};

/// Returns why Eva would miss part of the program's behavior, or an empty
/// string.
std::string unseen(const Task &T) {
  return T.Facts.HasConstructors || T.Facts.HasCleanups
             ? "Eva does not support constructor, destructor or cleanup "
               "attributes"
             : "";
}

/// Runs Eva repeatedly on one program.
class Eva {
public:
  /// \p Primitives is C source that declares the verifier functions, such as
  /// reach_error(), if the program lacks them; see harness().
  Eva(StringRef Program, Session &S, std::string Primitives)
      : Program(Program), S(S), Primitives(std::move(Primitives)) {}

  /// Writes the preprocessed program \p Text and the harness.
  bool write(StringRef Text, Answer &Failure) {
    return S.write("program.i", Text, Failure) && writeHarness(Failure);
  }

  /// Runs Eva with the trailing options \p Then for at most \p Seconds (0:
  /// until the session's deadline). If it prints no summary, sets \p Failure
  /// and returns false.
  bool analyse(StringRef Precision, ArrayRef<std::string> Then, double Seconds,
               Answer &Failure) {
    const Task &T = S.T;
    while (true) {
      std::vector<std::string> Command = {Program.str(),
                                          "-eva",
                                          "-eva-precision",
                                          Precision.str(),
                                          "-machdep",
                                          T.Is32 ? "gcc_x86_32" : "gcc_x86_64",
                                          T.Options.MallocMayFail
                                              ? "-eva-alloc-returns-null"
                                              : "-eva-no-alloc-returns-null",
                                          S.file("program.i"),
                                          S.file("harness.c")};
      Command.insert(Command.end(), Then.begin(), Then.end());
      ProcessStatus E = S.run(Command, {}, Seconds);
      if (E.Termination != ProcessStatus::How::Exited) {
        Failure = S.ended("frama-c", E);
        return false;
      }
      if (!E.Status && StringRef(S.log()).contains("ANALYSIS SUMMARY"))
        return true;
      // Retry with fewer of Frama-C's headers, because they may conflict with
      // the program's own declarations.
      if (++Tried == std::size(Headers)) {
        Failure = Answer::unknown("Eva cannot read the program");
        return false;
      }
      if (!writeHarness(Failure))
        return false;
    }
  }

private:
  /// The sets of headers that the harness includes, tried in order. Frama-C's
  /// headers provide the specifications of library functions.
  static constexpr const char *Headers[] = {
      "#include <stdio.h>\n#include <stdlib.h>\n#include <string.h>\n",
      "#include <stdlib.h>\n#include <string.h>\n", ""};
  bool writeHarness(Answer &Failure) {
    return S.write("harness.c", Headers[Tried] + Primitives, Failure);
  }

  StringRef Program;
  Session &S;
  std::string Primitives;
  unsigned Tried = 0;
};

Answer runFramaC(StringRef Program, Session &S) {
  Answer Failure;
  if (std::string Reason = unseen(S.T); !Reason.empty())
    return Answer::unknown(Reason);
  auto Text = MemoryBuffer::getFile(S.T.Program);
  if (!Text)
    return Answer::failed("cannot read the program");
  // A program translated for Frama-C already declares the verifier functions,
  // such as reach_error().
  Eva Analysis(Program, S, "");
  if (!Analysis.write((*Text)->getBuffer(), Failure))
    return Failure;
  for (const char *Precision : Precisions) {
    if (!Analysis.analyse(Precision, {}, 0, Failure))
      return Failure;
    StringRef Log = S.log();
    // Require the explicit count of 0 alarms: missing output proves nothing.
    bool IsClean =
        none_of(CallsBack,
                [&](const char *Name) {
                  return Log.contains(
                      (Twine(UsesSpecification) + Name + "\n").str());
                }) &&
        Log.contains("0 alarms generated by the analysis") &&
        !Log.contains("arning:") && !Log.contains("got status invalid") &&
        !Log.contains("got status unknown");
    if (IsClean)
      return Answer::proof();
  }
  return Answer::unknown("Eva reported alarms or warnings");
}

//===----------------------------------------------------------------------===//
// Per-goal analysis
//===----------------------------------------------------------------------===//

/// Processes the warnings in Eva's output \p Log that are not alarms. A call of
/// a function without a specification is added to \p Found as an unproved
/// check. Any other warning invalidates the whole analysis, and its text is
/// returned. Returns an empty string if there is no such warning.
std::string readWarnings(StringRef Log, Findings &Found) {
  auto Caveat = [&](StringRef Callee) {
    Finding F;
    F.Callee = Callee.str();
    F.Text = F.Callee + " is known";
    Found.Unproved.push_back(std::move(F));
  };
  while (!Log.empty()) {
    auto [Line, Rest] = Log.split('\n');
    Log = Rest;
    if (is_contained(CallsBack, Line.split(UsesSpecification).second))
      Caveat(Line.split(UsesSpecification).second);
    if (!Line.contains("arning:") || Line.contains("[eva:alarm]"))
      continue;
    // The message may begin on the line below.
    StringRef Message = Line.split("arning:").second.trim();
    if (Message.empty())
      Message = Rest.split('\n').first.trim();
    // Ignore this warning, because it only accompanies an alarm that Eva
    // reports anyway.
    if (Message.contains("all target addresses were invalid"))
      continue;
    if (!Line.contains("[kernel:annot:missing-spec]") ||
        !Message.consume_front("Neither code nor specification for function "))
      return Message.str();
    Caveat(Message.split(',').first);
  }
  return {};
}

/// Reads Eva's property table into \p Found. A property that is neither valid
/// nor dead is unproved. Returns false if the table is malformed.
bool readTable(StringRef Table, const OriginalLines &Lines, Findings &Found) {
  enum Column {
    Directory,
    File,
    Line,
    Function,
    Kind,
    Status,
    Property,
    Count
  };
  auto Rows = splitNonEmpty(Table, '\n');
  if (Rows.empty() || !Rows[0].contains("status"))
    return false;
  for (StringRef Row : ArrayRef<StringRef>(Rows).drop_front()) {
    SmallVector<StringRef, Count> Cells;
    Row.split(Cells, '\t', Count - 1);
    if (Cells.size() != Count)
      return false;
    bool IsCertain = Cells[Status] == "Valid" ||
                     Cells[Status] == "Considered valid" ||
                     Cells[Status] == "Dead";
    bool IsGoal = Cells[Kind] == "precondition of reach_error";
    // Skip the row that summarizes all calls of reach_error(); each call has
    // its own row.
    if (Cells[Function] == "reach_error" && Cells[Kind] == "precondition")
      continue;
    if (!IsGoal && IsCertain)
      continue;
    Finding F;
    unsigned Number = 0;
    if (Cells[File] == "program.i" && !Cells[Line].getAsInteger(10, Number)) {
      OriginalLines::Place P = Lines.at(Number);
      F.File = P.File;
      F.Line = P.Line;
    }
    F.Function = Cells[Function].str();
    F.IsDone = IsCertain;
    if (!IsGoal)
      F.Text = Cells[Property].trim().str();
    (IsGoal ? Found.Goals : Found.Unproved).push_back(std::move(F));
  }
  return true;
}

bool isOpen(const Findings &F) {
  return !F.Unproved.empty() ||
         llvm::any_of(F.Goals, [](const Finding &G) { return !G.IsDone; });
}

} // namespace

Answer findWithEva(StringRef Program, Session &S, StringRef Name,
                   Findings &Found) {
  if (std::string Reason = unseen(S.T); !Reason.empty())
    return Answer::unknown(Reason);
  auto Text = MemoryBuffer::getFile(S.T.Program);
  if (!Text)
    return Answer::failed("cannot read the program");
  OriginalLines Lines((*Text)->getBuffer(), Name);
  Answer A;
  Eva Analysis(Program, S, harness(S.T));
  if (!Analysis.write(Lines.text(), A))
    return A;
  bool HasFound = false;
  double TimeBudget = 0; // 0 means no limit.
  for (const char *Precision : Precisions) {
    std::string Table = S.file("table");
    Answer Failure;
    const Clock::time_point Begin = Clock::now();
    if (!Analysis.analyse(Precision,
                          {"-then", "-no-unicode", "-report-csv", Table},
                          TimeBudget, Failure))
      return HasFound ? A : Failure;
    // Limit the time for the next, more precise analysis, because later engines
    // in the chain can prove the remaining goals.
    TimeBudget =
        1 + 2 * std::chrono::duration<double>(Clock::now() - Begin).count();
    Findings New;
    std::string Warning = readWarnings(S.log(), New);
    if (!Warning.empty())
      return Answer::unknown(
          "Eva's results are unreliable after this warning: " + Warning);
    auto Rows = MemoryBuffer::getFile(Table);
    if (!Rows || !readTable((*Rows)->getBuffer(), Lines, New))
      return Answer::failed("Eva's table of properties cannot be read");
    Found = std::move(New);
    HasFound = true;
    if (!isOpen(Found))
      return Answer::proof();
    A = Answer::unknown("Eva reported alarms");
  }
  return A;
}

namespace {

class FramaCEngine final : public Engine {
public:
  FramaCEngine()
      : Engine("frama-c", "abstract interpretation with Eva; proofs only") {
    Caps.Profile = "frama-c";
  }

  std::string locate() const override {
    return findProgram({"frama-c"}, "TRANSVER_FRAMA_C");
  }
  Answer run(StringRef Executable, Session &S) const override {
    return runFramaC(Executable, S);
  }
  std::optional<Answer> analyzeGoals(StringRef Executable, Session &S,
                                     Findings &Found) const override {
    return findWithEva(Executable, S, S.T.Program, Found);
  }
};

} // namespace

const Engine &framaCEngine() { return engineSingleton<FramaCEngine>(); }

} // namespace transver
