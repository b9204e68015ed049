//===- Printer.cpp - Writing the functions as C ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Printer.h"
#include "output/readable/Wrap.h"
#include "clang/AST/Stmt.h"
#include "llvm/Support/Path.h"
#include <numeric>

using namespace clang;

namespace transver::modular {

std::string describe(const Clause &C, const Function &F, Dialect In) {
  const auto Pick = [&](const std::string &Plain, const std::string &ACSL,
                        const std::string &CBMC) {
    return In == Dialect::Plain ? Plain : In == Dialect::ACSL ? ACSL : CBMC;
  };
  return resolve(C.Text, [&](Atom A) {
    const Place &Own = F.Code.Places[A.Place];
    const std::string &Text = Own.Where.Text;
    if (Own.Is == Place::Result)
      return Pick(Text, "\\result", "__CPROVER_return_value");
    if (A.When == Atom::OnLoopEntry)
      return Pick("old(" + Text + ")", "\\at(" + Text + ", LoopEntry)",
                  "__CPROVER_loop_entry(" + Text + ")");
    if (A.When == Atom::Now || Own.Is == Place::Variable)
      return Text;
    return Pick("old(" + Text + ")", "\\old(" + Text + ")",
                "__CPROVER_old(" + Text + ")");
  });
}

std::vector<std::string> describeRanking(const Cycle &L, const Function &F,
                                         Dialect In) {
  std::vector<std::string> All;
  for (const unsigned I : L.Ranking) {
    Clause Own = L.Measures[I];
    // Only then may an iteration start outside the domain.
    if (In != Dialect::Plain && !Own.Domain.empty() &&
        (L.Ranking.size() > 1 || isa_and_nonnull<DoStmt>(L.Head)))
      Own.Text = Own.Domain + " ? " + Own.Text + " + 1 : 0";
    else if (In == Dialect::CBMC && Own.MayWrap)
      Own.Text = Own.Domain + " ? " + Own.Text + " : 0";
    All.push_back(describe(Own, F, In));
  }
  return All;
}

std::string commented(StringRef Text) {
  std::string Safe;
  for (const char C : Text) {
    if (!Safe.empty() &&
        ((C == '/' && (Safe.back() == '*' || Safe.back() == '?')) ||
         (C == '*' && Safe.back() == '/')))
      Safe += ' ';
    Safe += C == '\n' || C == '\r' ? ' ' : C;
  }
  return Safe;
}

static std::string placeName(const Program &P, SourceLocation At) {
  const PresumedLoc Where = P.Context.getSourceManager().getPresumedLoc(At);
  return (llvm::sys::path::filename(Where.getFilename()) + ":" +
          Twine(Where.getLine()))
      .str();
}

std::string Printer::message(SourceLocation At, const Twine &Text) const {
  std::string Literal;
  llvm::raw_string_ostream OS(Literal);
  OS << '"';
  for (const char C : (placeName(P, At) + ": " + Property + ": " + Text).str())
    if (C == '?' && OS.str().back() == '?')
      OS << "\\?";
    else
      OS.write_escaped(StringRef(&C, 1));
  OS << '"';
  return OS.str();
}

class Printer::FunctionPrinter {
public:
  FunctionPrinter(const Printer &Unit, const Function &F)
      : Unit(Unit), Asked(Unit.Asked), F(F), Code(F.Code) {
    for (size_t I = 0; I < Code.Cells.size(); ++I)
      if (F.Face.Cells[I].IsWritten)
        Outputs.insert(Code.Cells[I]);
    Parameters = Code.inputs();
    if (Code.Places[*Code.Apart].IsTracked)
      Parameters.push_back(*Code.Apart);
    IsIrregular =
        llvm::any_of(F.Loops, [](const Cycle &L) { return L.IsIrregular; });
  }

  std::string body() {
    for (const Node &N : Code.Nodes)
      if (N.Is == Node::Head && F.Loops[N.Index].IsIrregular)
        line("if (any_truth()) goto head_" + F.Loops[N.Index].Tag + ";");
    for (const Node &N : Code.Nodes)
      print(N);
    const std::string Statements = std::exchange(Text, "");
    for (unsigned I = 0; I < Code.Places.size(); ++I) {
      const Place &Own = Code.Places[I];
      if (!Own.IsTracked || Own.Is == Place::Result ||
          llvm::is_contained(Parameters, I))
        continue;
      const std::string Initial = Own.Is == Place::Address
                                      ? " = between(4096, MAX_ADDRESS)"
                                  : Own.Is == Place::Cell ? " = " + any(I)
                                                          : "";
      line(declaration(I) + Initial + ";" + gloss(I));
    }
    declareOld();
    for (const auto &[Name, Type] : Ghosts)
      line(Type + " " + Name + (IsIrregular ? " = any_" + Type + "();" : ";"));
    return "static " + signature("body_") + " {\n" + std::exchange(Text, "") +
           Statements + "}\n";
  }

  std::string stub() {
    for (const Clause &C : F.Requires)
      if (isUsed(C, isConstrained()))
        check(C, F.Decl.getLocation(),
              "the callers of " + F.Name + "() ensure ");
    for (const unsigned I : Outputs)
      line(spell({I}) + " = " + any(I) + ";");
    if (Code.Result)
      line(declaration(*Code.Result) + " = " + any(*Code.Result) + ";");
    for (const Clause &C : F.Ensures)
      if (isUsed(C, isSummarized()))
        assume(C);
    if (Code.Result)
      line("return result;");
    const std::string Statements = std::exchange(Text, "");
    declareOld();
    return "static " + signature("call_") + " {\n" + std::exchange(Text, "") +
           Statements + "}\n";
  }

  /// Returns the function that the members of a recursion call instead of the stub.
  std::string recursiveStub() {
    checkDecrease(F.Recursion, "each call of " + F.Name + "()");
    line((Code.Result ? "return call_" : "call_") + F.Name + "(" + forwarded() +
         ");");
    return "static " + signature("recurse_") + " {\n" +
           std::exchange(Text, "") + "}\n";
  }

  std::string check() {
    OutputsArePointers = false;
    for (const Clause &C : F.Requires)
      if (isUsed(C, isConstrained()))
        assume(C);
    if (F.IsRecursive)
      saveMeasures(F.Recursion);
    line((Code.Result ? declaration(*Code.Result) + " = body_" : "body_") +
         F.Name + "(" + forwarded() + ");");
    for (const Clause &C : F.Ensures)
      if (isUsed(C, isSummarized()))
        check(C, F.Decl.getLocation(), F.Name + "() ensures ");
    const std::string Statements = std::exchange(Text, "");
    for (const unsigned I : Parameters)
      line(declaration(I) + " = " + any(I) + ";" + gloss(I));
    declareOld();
    return (Asked ? "void check_" : "static void check_") + F.Name +
           "(void) {\n" + std::exchange(Text, "") + Statements + "}\n";
  }

  /// Returns the variables for the measures with which the current call has started.
  std::string recursionGhosts() {
    for (const unsigned I : measuresOf(F.Recursion))
      Text += "static u64 " + rankName(F.Recursion, I) + ";\n";
    return std::exchange(Text, "");
  }

private:
  bool isSummarized() const { return Asked && Asked->Summarized.count(&F); }
  bool isConstrained() const { return Asked && Asked->Constrained.count(&F); }
  bool isMeasured(const Cycle &L) const { return Asked->Measured.count(&L); }
  bool isUsed(const Clause &C, bool IsAsked) const {
    return C.IsChosen || IsAsked;
  }

  void line(const std::string &Statement) {
    const std::string Whole =
        std::string(2 * std::min(Depth, 20u), ' ') + Statement;
    Text += (Asked ? Whole : wrapLine(Whole, 0, "\n")) + "\n";
  }
  std::string any(unsigned I) const {
    return "any_" + Code.Places[I].Type.name().str() + "()";
  }
  std::string declaration(unsigned I) const {
    return Code.Places[I].Type.name().str() + " " + Code.Places[I].Name;
  }
  std::string gloss(unsigned I) const {
    const Place &Own = Code.Places[I];
    return Own.Where.Root && Own.Where.Text != Own.Name
               ? " /* " + commented(Own.Where.Text) + " */"
               : "";
  }

  std::string signature(StringRef Prefix) const {
    std::vector<std::string> All;
    for (const unsigned I : Parameters)
      All.push_back(Code.Places[I].Type.name().str() +
                    (Outputs.count(I) ? " *" : " ") + Code.Places[I].Name);
    return ((Code.Result ? Code.Places[*Code.Result].Type.name() : "void") +
            " " + Prefix + F.Name + "(" +
            (All.empty() ? "void" : llvm::join(All, ", ")) + ")")
        .str();
  }

  std::string forwarded() const {
    std::vector<std::string> All;
    for (const unsigned I : Parameters)
      All.push_back((Outputs.count(I) && !OutputsArePointers ? "&" : "") +
                    Code.Places[I].Name);
    return llvm::join(All, ", ");
  }

  std::string entryName(unsigned I) const {
    return "entry_" + Current->Tag + "_" + Code.Places[I].Name;
  }

  std::string spell(Atom A) {
    const Place &Own = Code.Places[A.Place];
    if (!Own.IsTracked)
      return any(A.Place);
    if (A.When == Atom::OnLoopEntry)
      return entryName(A.Place);
    // Within a clause of the contract, only the outputs change.
    if (A.When == Atom::OnCall && (Outputs.count(A.Place) || Current))
      return Old.insert(A.Place), "old_" + Own.Name;
    return Outputs.count(A.Place) && OutputsArePointers ? "*" + Own.Name
                                                        : Own.Name;
  }
  std::string expand(StringRef Marked) {
    return resolve(Marked, [&](Atom A) { return spell(A); });
  }

  void declareOld() {
    for (const unsigned I : std::exchange(Old, {}))
      line(Code.Places[I].Type.name().str() + " old_" + Code.Places[I].Name +
           " = " + spell({I}) + ";");
  }

  void assume(const Clause &C) {
    line((Asked && !C.IsChosen ? "assumed(" + std::to_string(C.Id) + ", "
                               : "ASSUME(") +
         expand(C.Code) + ");");
  }
  void check(const Clause &C, SourceLocation At, const Twine &Claim) {
    if (!Asked)
      line("CHECK(" + expand(C.Code) + ", " +
           Unit.message(At, Claim + describe(C, F)) + ");");
    else if (!C.IsChosen)
      line("checked(" + std::to_string(C.Id) + ", " + expand(C.Code) + ");");
  }

  /// Returns the measures to save and to compare.
  std::vector<unsigned> measuresOf(const Cycle &L) const {
    if (!Asked || !isMeasured(L))
      return Asked || L.IsIntended ? std::vector<unsigned>() : L.Ranking;
    std::vector<unsigned> All(L.Measures.size());
    std::iota(All.begin(), All.end(), 0);
    return All;
  }
  static std::string rankName(const Cycle &L, unsigned I) {
    const size_t Position = llvm::find(L.Ranking, I) - L.Ranking.begin();
    return "rank_" + L.Tag + (L.Head ? "" : std::to_string(L.Id)) +
           (L.Ranking.size() == 1
                ? ""
                : "_" + std::to_string(L.Ranking.empty() ? I : Position + 1));
  }

  void saveMeasures(const Cycle &L) {
    if (Asked && L.Head)
      line("entered(" + std::to_string(L.Id) + ");");
    for (const unsigned I : measuresOf(L)) {
      line(rankName(L, I) + " = " + expand(L.Measures[I].Code) + ";");
      if (L.Head)
        Ghosts.emplace_back(rankName(L, I), "u64");
    }
  }

  void checkDecrease(const Cycle &L, const std::string &Step) {
    if (L.IsIntended || (Asked && !isMeasured(L)))
      return;
    if (Asked) {
      for (const unsigned I : measuresOf(L))
        line("measured(" + std::to_string(L.Measures[I].From != Clause::Guess) +
             ", " + rankName(L, I) + ", " + expand(L.Measures[I].Code) + ");");
      return line("repeated(" + std::to_string(L.Id) + ");");
    }
    std::string Decreases;
    for (const unsigned I : llvm::reverse(L.Ranking)) {
      const std::string Next = expand(L.Measures[I].Code), Now = rankName(L, I);
      Decreases = Next + " < " + Now +
                  (Decreases.empty() ? ""
                                     : " || (" + Next + " == " + Now + " && (" +
                                           Decreases + "))");
    }
    const std::string Ranking = llvm::join(describeRanking(L, F), ", then ");
    const std::string Claim =
        L.IsIrregular      ? "this loop ends (a jump into it is not analyzed)"
        : !Ranking.empty() ? Ranking + " decreases in " + Step +
                                 (L.IsRanked ? "" : " (no proof was found)")
        : L.IsRanked ? "there is no further iteration"
        : L.Head     ? "this loop ends (no ranking function was found)"
                     : "the recursion of " + F.Name +
                       "() ends (no ranking function was found)";
    line("CHECK(" + (Decreases.empty() ? "0" : Decreases) + ", " +
         Unit.message(L.At, Claim) + ");");
  }

  std::vector<const Clause *> invariantsOf(const Cycle &L) const {
    std::vector<const Clause *> All;
    for (const Clause &C : L.Invariants)
      if (isUsed(C, Asked && Asked->WithInvariants.count(&L)))
        All.push_back(&C);
    return All;
  }

  void printHead(const Cycle &L) {
    Current = &L;
    line("/* The loop at " + commented(placeName(Unit.P, L.At)) +
         (L.IsIntended
              ? ", which need not end. */"
              : ": one iteration, from any state that it may reach. */"));
    if (L.IsIrregular)
      line("head_" + L.Tag + ":;");
    llvm::SetVector<unsigned> Saved;
    const auto Collect = [&](const Clause &C) {
      forEachAtom(C.Code, [&](Atom A) {
        if (A.When == Atom::OnLoopEntry && Code.Places[A.Place].IsTracked)
          Saved.insert(A.Place);
      });
    };
    for (const Clause *C : invariantsOf(L))
      Collect(*C);
    for (const unsigned I : measuresOf(L))
      Collect(L.Measures[I]);
    for (const unsigned I : Saved) {
      Ghosts.emplace_back(entryName(I), Code.Places[I].Type.name());
      line(entryName(I) + " = " + spell({I}) + ";");
    }
    for (const Clause *C : invariantsOf(L))
      check(*C, L.At, "the loop starts with ");
    for (unsigned I = 0; L.IsIrregular && I < Code.Places.size(); ++I)
      if (const Place &Own = Code.Places[I];
          Own.IsTracked && Own.Is != Place::Address && Own.Is != Place::Result)
        line(spell({I}) + " = " + any(I) + ";");
    for (const unsigned I : L.Modified)
      if (!llvm::is_contained(Code.Places[I].LocalTo, &L - F.Loops.data()))
        line(spell({I}) + " = " + any(I) + ";");
    for (const Clause *C : invariantsOf(L))
      assume(*C);
    saveMeasures(L);
  }

  void printBack(const Cycle &L) {
    Current = &L;
    for (const Clause *C : invariantsOf(L))
      check(*C, L.At, "each iteration preserves ");
    checkDecrease(L, "each iteration");
    line("STOP();");
  }

  void printCall(const Call &Site) {
    const Function &Callee = *Site.Callee;
    const Function::Body &Theirs = Callee.Code;
    std::vector<std::string> Arguments;
    for (size_t I = 0; I < Site.Arguments.size(); ++I)
      if (Theirs.Parameters[I] &&
          Theirs.Places[*Theirs.Parameters[I]].IsTracked)
        Arguments.push_back(expand(Site.Arguments[I]));
    for (size_t I = 0; I < Site.Cells.size(); ++I) {
      const auto &[Value, Target] = Site.Cells[I];
      const Interface::Cell &Own = Callee.Face.Cells[I];
      if (!Own.IsWritten)
        Arguments.push_back(expand(Value));
      else if (Target && Code.Places[*Target].IsTracked)
        Arguments.push_back((Outputs.count(*Target) ? "" : "&") +
                            Code.Places[*Target].Name);
      else
        Arguments.push_back("&(" + Own.Type.name().str() + "){" +
                            expand(Value) + "}");
    }
    if (Theirs.Places[*Theirs.Apart].IsTracked)
      Arguments.push_back(expand(Site.Apart));
    line((Site.Result && Code.Places[*Site.Result].IsTracked
              ? spell({*Site.Result}) + " = "
              : "") +
         (Callee.IsInlined                           ? "body_"
          : llvm::is_contained(F.Component, &Callee) ? "recurse_"
                                                     : "call_") +
         Callee.Name + "(" + llvm::join(Arguments, ", ") + ");");
  }

  void printAssumption(const Node &N) {
    if (!Code.Assumptions[N.Index].NeedsSmallArrays)
      return line("ASSUME(" + expand(N.Text) + ");");
    Clause Small = F.SmallArrays;
    Small.Code = N.Text;
    if (isUsed(Small, Asked && Asked->HasSmallArrays))
      assume(Small);
  }

  void print(const Node &N) {
    switch (N.Is) {
    case Node::Assign:
      return line(spell({N.Index}) + " = " + expand(N.Text) + ";");
    case Node::Clobber:
      for (const auto &[I, How] : N.Havocs)
        line((How == Overlap::UnlessApart ? "if (!apart) " : "") + spell({I}) +
             " = " + any(I) + ";");
      return;
    case Node::Assume:
      return printAssumption(N);
    case Node::Invoke:
      return printCall(Code.Calls[N.Index]);
    case Node::If:
    case Node::Switch:
      line((N.Is == Node::If ? "if (" : "switch (") + expand(N.Text) + ") {");
      ++Depth;
      return;
    case Node::Else:
    case Node::End:
      --Depth;
      line(N.Is == Node::Else ? "} else {" : "}");
      Depth += N.Is == Node::Else;
      return;
    case Node::Label:
      return line(N.Text + ":;");
    case Node::Jump:
      return line(expand(N.Text));
    case Node::Stop:
      return line("STOP();");
    case Node::Head:
      return printHead(F.Loops[N.Index]);
    case Node::Back:
      return printBack(F.Loops[N.Index]);
    case Node::Tail:
      return;
    }
  }

  const Printer &Unit;
  const Round *Asked;
  const Function &F;
  const Function::Body &Code;
  std::vector<unsigned> Parameters;
  llvm::SetVector<unsigned> Outputs, Old;
  bool OutputsArePointers = true, IsIrregular;
  const Cycle *Current = nullptr;
  std::vector<std::pair<std::string, std::string>> Ghosts;
  std::string Text;
  unsigned Depth = 1;
};

Printer::Printer(const Program &P, const Round *Asked, StringRef Property)
    : P(P), Asked(Asked), Property(Property) {
  for (const Function *F : P.Functions)
    if (Asked ? Asked->Checked.count(F)
              : (!F->IsInlined || F->IsOpen) && asserts(*F)) {
      Checks.insert(F);
      require(*F);
    }
}

static bool hasChosen(ArrayRef<Clause> All) {
  return llvm::any_of(All, [](const Clause &C) { return C.IsChosen; });
}

bool Printer::asserts(const Function &F) const {
  return hasChosen(F.Ensures) || llvm::any_of(F.Code.Nodes, [&](const Node &N) {
           if (N.Is != Node::Invoke)
             return N.Is == Node::Head;
           const Function &Callee = *F.Code.Calls[N.Index].Callee;
           return Callee.IsInlined
                      ? asserts(Callee)
                      : hasChosen(Callee.Requires) ||
                            llvm::is_contained(F.Component, &Callee);
         });
}

void Printer::require(const Function &F) {
  if (!Bodies.insert(&F).second)
    return;
  for (const Node &N : F.Code.Nodes)
    if (N.Is == Node::Invoke) {
      const Function &Callee = *F.Code.Calls[N.Index].Callee;
      if (Callee.IsInlined)
        require(Callee);
      else
        Stubs.insert(&Callee);
    }
}

std::string Printer::print() {
  std::string Text;
  for (const Function *First : P.Functions) {
    if (First != First->Component.front())
      continue;
    const bool Recurses =
        First->IsRecursive &&
        llvm::any_of(First->Component,
                     [&](const Function *F) { return Checks.count(F); });
    const auto Title = [&](const Function &F) {
      return "\n/* " + F.Name + "(), at " +
             commented(placeName(P, F.Decl.getLocation())) + " */\n";
    };
    if (Recurses)
      Text += "\n" + FunctionPrinter(*this, *First).recursionGhosts();
    for (const Function *F : First->Component)
      if (Stubs.count(F))
        Text += Title(*F) + FunctionPrinter(*this, *F).stub() +
                (Recurses ? FunctionPrinter(*this, *F).recursiveStub() : "");
    for (const Function *F : First->Component)
      if (Bodies.count(F))
        Text +=
            (Stubs.count(F) && First->Component.size() == 1 ? "" : Title(*F)) +
            FunctionPrinter(*this, *F).body() +
            (Checks.count(F) ? FunctionPrinter(*this, *F).check() : "");
  }
  return Text;
}

} // namespace transver::modular
