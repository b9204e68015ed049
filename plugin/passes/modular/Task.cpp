//===- Task.cpp - The output as a verification task -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/Object.h"
#include "output/readable/Wrap.h"
#include "passes/modular/Modular.h"
#include "passes/modular/Printer.h"
#include "passes/modular/Structure.h"
#include "shared/ModelLimits.h"
#include "shared/Shell.h"
#include "support/Compat.h"
#include "support/Types.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace clang;

namespace transver::modular {
namespace {

constexpr char EndsPrefix[] = "__transver_ends_",
               DefinesPrefix[] = "__transver_defines_";

/// Writes the functions that run the checks. For each function that other units may call,
/// one of them stands for the claim that it ends.
class EntryWriter {
public:
  EntryWriter(const Printer &Functions, bool MayLink)
      : Functions(Functions), MayLink(MayLink) {}

  std::string write(const Program &P, StringRef Entry) {
    const bool Exports =
        MayLink && llvm::any_of(P.Functions, [](const Function *F) {
          return F->IsExported;
        });
    std::string Text, All;
    for (const Function *First : P.Functions) {
      if (First != First->Component.front())
        continue;
      std::string Own;
      for (const Function *F : First->Component)
        Own += obligationsOf(*F, Exports);
      if (!Exports) {
        All += Own;
        continue;
      }
      const std::string Name = "ends_" + First->Name;
      if (!Own.empty()) {
        // Without the state, a cycle through another unit would prove itself.
        Text += "static void " + Name + "(void) {\n  static int state;\n" +
                wrapLine("  CHECK(state != 1, " +
                             Functions.message(
                                 First->Decl.getLocation(),
                                 First->Name +
                                     "() is in no recursion across files") +
                             ");",
                         0, "\n") +
                "\n  if (state) return;\n  state = 1;\n" + Own +
                "  state = 2;\n}\n";
        All += "  " + Name + "();\n";
      }
      for (const Function *F : First->Component) {
        Names[F] = Own.empty() ? "" : Name + "();";
        if (F->IsExported)
          Text += "int " + (DefinesPrefix + F->Name) + " = 1; void " +
                  (EndsPrefix + F->Name) + "(void) { " + Names[F] + " }\n";
      }
    }
    return "\n" + Foreign + Text + (Entry == "main" ? "int " : "void ") +
           Entry.str() + "(void) {\n" + All +
           (Entry == "main" ? "  return 0;\n}\n" : "}\n");
  }

private:
  /// CBMC would not let a definition override a weak function, but it merges variables.
  std::string ifDefined(const std::string &Name) {
    if (Declared.insert(Name).second)
      Foreign += "__attribute__((weak)) int " + (DefinesPrefix + Name) +
                 "; __attribute__((weak)) void " + (EndsPrefix + Name) +
                 "(void);\n";
    return "if (" + (DefinesPrefix + Name) + ") ";
  }

  std::string callIfDefined(const std::string &Name) {
    return ifDefined(Name) + (EndsPrefix + Name) + "();";
  }

  std::string obligationsOf(const Function &F, bool CallsCallees) {
    std::string Text;
    const auto Fail = [&](SourceLocation At, const Twine &Claim) {
      return "CHECK(0, " + Functions.message(At, Claim) + ");";
    };
    if (Functions.hasCheck(F))
      Text += "  if (any_truth()) { check_" + F.Name + "(); STOP(); }\n";
    for (const auto &[At, Problem] : F.Problems)
      Text += "  " + Fail(At, Problem) + "\n";
    for (const std::string &Name : F.Foreign)
      Text +=
          "  " + (MayLink ? callIfDefined(Name) + " else " : "") +
          Fail(F.Decl.getLocation(),
               Name +
                   "() ends (append the output of the file that defines it)") +
          "\n";
    for (const std::string &Name : F.Replaceable)
      Text += MayLink ? "  " + callIfDefined(Name) + "\n" : "";
    for (const std::string &Name : F.FromLibrary)
      if (MayLink)
        Text += "  " + ifDefined(Name) +
                Fail(F.Decl.getLocation(),
                     Name + "() is the C library's (else merge the files)") +
                "\n";
    for (const Function *Callee : F.Callees)
      if (CallsCallees && !Names[Callee].empty())
        Text += "  " + Names[Callee] + "\n";
    return Text;
  }

  const Printer &Functions;
  const bool MayLink;
  llvm::StringSet<> Declared;
  std::string Foreign;
  std::map<const Function *, std::string> Names;
};

bool hasChosenClause(ArrayRef<Clause> All) {
  return llvm::any_of(All, [](const Clause &C) { return C.IsChosen; });
}

/// Finds the functions whose checks the proof of a function relies on.
class Support {
public:
  explicit Support(const Program &P) : P(P) {
    for (const Function *F : P.Functions)
      if (!F->IsInlined || F->IsOpen)
        addCalls(*F, *F);
  }

  llvm::SetVector<const Function *> of(const Function &F) {
    llvm::SetVector<const Function *> All(F.Component.begin(),
                                          F.Component.end());
    for (size_t I = 0; I < All.size(); ++I)
      All.set_union(Needs[All[I]]);
    return All;
  }

  /// Returns what the proof of \p F assumes beyond the absence of undefined behavior.
  std::vector<std::string> assumptionsOf(const Function &F) {
    llvm::SetVector<std::string, std::vector<std::string>,
                    std::set<std::string>>
        All;
    for (const Function *Each : of(F)) {
      if (AssumesSmallArrays.count(Each))
        All.insert(assumed::SmallArrays);
      if (llvm::any_of(Each->Code.Places, [&](const Place &Own) {
            return Own.IsTracked && Own.Where.Root == P.Input;
          }))
        All.insert(assumed::FiniteInput);
      for (const Clause &C : Each->Requires)
        if (C.IsChosen)
          All.insert(
              Each->IsOpen
                  ? Each->Name + "() is called with " + describe(C, *Each)
                  : llvm::formatv(assumed::LocalCallers, Each->Name).str());
    }
    return All.takeVector();
  }

private:
  void addCalls(const Function &Checked, const Function &Body) {
    if (Body.SmallArrays.IsChosen)
      AssumesSmallArrays.insert(&Checked);
    for (const Node &N : Body.Code.Nodes) {
      if (N.Is != Node::Invoke)
        continue;
      const Function &Callee = *Body.Code.Calls[N.Index].Callee;
      if (Callee.IsInlined)
        addCalls(Checked, Callee);
      if (hasChosenClause(Callee.Ensures))
        Needs[&Checked].insert(&Callee);
      if (hasChosenClause(Callee.Requires))
        Needs[&Callee].insert(&Checked);
    }
  }

  const Program &P;
  std::map<const Function *, llvm::SetVector<const Function *>> Needs;
  llvm::DenseSet<const Function *> AssumesSmallArrays;
};

std::string writeComment(const Program &P, const Job &J,
                         const FunctionDecl *Entry, StringRef Start) {
  const Options &Opts = J.Opts;
  const auto Prose = [](const Twine &Line) {
    return wrapLine("   " + commented(Line.str()), 0, "\n") + "\n";
  };
  const std::string File = llvm::sys::path::filename(unitName(J.Input)).str();
  std::string Text =
      Prose(File + ", abstracted by TransVer for " + Opts.Question.Properties +
            " of " +
            (!Entry ? "each function, with any arguments"
             : Entry->isMain()
                 ? "the program"
                 : "'" + Entry->getNameAsString() + "', with any arguments") +
            (Opts.ProfileGiven && Opts.Prof != Profile::CBMC
                 ? ". To verify it, use the tool of the profile " +
                       std::string(getProfileInfo(Opts.Prof).Name) + "."
                 : ". Run, with any other units appended:"));
  if (!Opts.ProfileGiven || Opts.Prof == Profile::CBMC)
    Text += "   " +
            escapeForComment(
                "cbmc " + spellOutput(Opts) +
                (Start == "main" ? "" : " --function " + Start.str())) +
            " --no-standard-checks --drop-unused-functions --slice-formula "
            "\n";
  std::string Claim = "Each loop runs once, from any state, and a call yields "
                      "whatever the summary of the callee allows. Success "
                      "proves that all loops and recursions end, unless the C "
                      "library does not return or an access is invalid";
  Support Proofs(P);
  std::set<std::string> Assumed;
  for (const Function *F : P.Functions) {
    for (const Cycle &L : F->Loops)
      if (L.IsIntended)
        Assumed.insert("the loops that are marked as intended end");
    if (F->IsCalled && isInlineOnly(F->Decl) &&
        !P.Context.getSourceManager().isInSystemHeader(F->Decl.getLocation()))
      Assumed.insert("each inline function does the same as its external "
                     "definition");
    if (F->WritesStandardStream && !F->FromLibrary.empty())
      Assumed.insert("no other file gives a standard stream a buffer that "
                     "this one reads");
    if (!F->Foreign.empty())
      Assumed.insert(
          "what the first comments of the appended files assume holds");
    if (!F->Loops.empty() || F->IsRecursive)
      for (const std::string &Each : Proofs.assumptionsOf(*F))
        if (!StringRef(Each).contains("only as in its file"))
          Assumed.insert(Each);
  }
  if (!Assumed.empty())
    Claim += ", provided that " + llvm::join(Assumed, ", and that ");
  Text += Prose(Claim + ". A failure names a clause that is wrong or missing, "
                        "and need not be a hang.");
  Text.replace(0, 2, "/*").back() = ' ';
  return Text + "*/\n";
}

} // namespace

std::string writeTask(const Program &P, const Job &J,
                      const FunctionDecl *Entry) {
  const Options &Opts = J.Opts;
  std::string Start = "main";
  const auto Exported = llvm::find_if(
      P.Functions, [](const Function *F) { return F->IsExported; });
  // An external name of the unit makes it unique in the program.
  if (!Entry && Opts.mayUseMacros() && !definesFunction(P.Context, "main"))
    Start = "__transver_entry" +
            (Exported == P.Functions.end() ? "" : "_" + (*Exported)->Name);
  Printer Functions(P, nullptr, Opts.Question.Properties);
  const std::string Text =
      Functions.print() +
      EntryWriter(Functions, Opts.mayUseMacros()).write(P, Start);
  return (Opts.IsStandalone ? writeComment(P, J, Entry, Start) : "") +
         writePrologue(P, Text,
                       Opts.mayUseMacros() ? Reader::Any
                       : Opts.IsStandalone ? Reader::Plain
                                           : Reader::Verifier) +
         Text;
}

std::string writeReport(const Program &P, const Job &J) {
  reported::Report R{reported::ThisVersion, J.Input};
  R.Induction = {"a possible violation: the counterexample may start in an "
                 "unreachable state",
                 "a proof: every execution terminates"};
  const Printer Functions(P, nullptr, "");
  Support Proofs(P);
  for (const Function *F : P.Functions) {
    const auto Add = [&](const Cycle &L) {
      const PresumedLoc At = P.Context.getSourceManager().getPresumedLoc(L.At);
      reported::CutPoint Point{L.Head ? "loop" : "function",
                               F->Decl.getNameAsString(), At.getFilename(),
                               At.getLine(), describeRanking(L, *F)};
      for (const Clause &C : L.Head ? L.Invariants : F->Requires)
        if (C.IsChosen)
          Point.Invariants.push_back(describe(C, *F));
      Point.IsFound =
          L.IsRanked &&
          (L.Head || llvm::all_of(F->Component, [](const Function *Each) {
             return Each->Problems.empty();
           }));
      for (const Function *Each : Proofs.of(*F))
        if (Functions.hasCheck(*Each))
          Point.Checks.push_back("check_" + Each->Name);
      Point.Assumes = Proofs.assumptionsOf(*F);
      R.Induction->CutPoints.push_back(std::move(Point));
    };
    llvm::for_each(F->Loops, Add);
    if (F->IsRecursive)
      Add(F->Recursion);
  }
  return printSorted(R);
}

} // namespace transver::modular
