//===- Templates.cpp - Caching the code of similar sites ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/write/Templates.h"
#include "automaton/CParser.h"
#include "support/ast/LValue.h"
#include "weave/unit/SiteText.h"
#include "weave/write/Reactions.h"

using namespace clang;

namespace transver {

bool isPointeeSize(const CExpr &E) {
  const auto Is = [](const CExpr &X, StringRef Operator) {
    return X.K == CExpr::Kind::Prefix && X.Text == Operator;
  };
  return Is(E, "sizeof") && Is(*E.Operands[0], "*") &&
         E.Operands[0]->Operands[0]->K == CExpr::Kind::Capture;
}

bool dependsOnSite(const CExpr &E, const Ghosts &G) {
  if (E.K == CExpr::Kind::Call)
    return !isBlockSetWord(E.Operands[0]->Text) && !isBlock(E, "NONDET");
  return E.K == CExpr::Kind::Capture || isPointeeSize(E) ||
         (E.K == CExpr::Kind::Name && !G.Locals.count(E.Text));
}

const Alternative *certainAlternative(const Site &S) {
  return !S.Dynamic && S.Reactions.size() == 1 &&
                 S.Reactions[0].Alternatives.size() == 1 &&
                 !S.Reactions[0].Alternatives[0].isGuarded()
             ? &S.Reactions[0].Alternatives[0]
             : nullptr;
}

bool capturesFloat(const Site &S, const Alternative &Alt) {
  const auto IsFloat = [](const auto *Node) {
    return Node && Node->getType().getAtomicUnqualifiedType()->isFloatingType();
  };
  return (S.E->Op.K == Operation::Kind::Declare && IsFloat(S.E->Op.Var)) ||
         llvm::any_of(Alt.Bound, [&](const Binding &B) {
           return IsFloat(B.Variable) || IsFloat(B.E) ||
                  (B.E && IsFloat(B.E->IgnoreParenImpCasts()));
         });
}

const Alternative *templateOf(const Site &S, const UnitWeave &Unit) {
  const Automaton &A = *Unit.Automata[S.Automaton];
  if (Unit.Opts.Explain || Unit.Marks || A.States.size() != 1 ||
      !A.ElementSets.empty() || S.Inst)
    return nullptr;
  const Alternative *Alt = certainAlternative(S);
  // A template has one placeholder for the violation.
  if (Alt && Unit.Opts.NamesViolations &&
      Alt->T->Actions.size() + (Alt->T->To != Transition::Target::State) > 1 &&
      messagesOf(S, Unit).size() > 1)
    return nullptr;
  // How a comparison is negated depends on whether an operand can be a NaN.
  if (Alt && Unit.Opts.IsReadable && A.BlockSets.empty() &&
      capturesFloat(S, *Alt))
    return nullptr;
  return Alt && Alt->T->To != Transition::Target::Goal ? Alt : nullptr;
}

SiteTemplate::SiteTemplate(const Firing &F) {
  buildTree(F, /*Ones=*/0);
  for (const auto &[E, Text] : Holes)
    if (E)
      noteDependencies(*E, F.G);
}

const Code &SiteTemplate::buildTree(Firing F, unsigned Ones) {
  F.Template = this;
  CurrentOnes = Ones;
  const Code Tree = translateReactions(F);
  Problem = F.Problem;
  return Trees[Ones] = Tree;
}

void SiteTemplate::noteDependencies(const CExpr &E, const Ghosts &G) {
  if (E.K == CExpr::Kind::Call &&
      getBlockSubject(E.Operands[0]->Text) == BlockSubject::Place) {
    DependsOnlyOnLValue &= !LValue || *LValue == E.Operands[1]->Number;
    LValue = E.Operands[1]->Number;
  } else if (isBlock(E, "BELOW")) {
    noteDependencies(*E.Operands[1], G);
  } else {
    DependsOnlyOnLValue &= !dependsOnSite(E, G) && E.Operands.empty();
  }
}

Code SiteTemplate::holeFor(const CExpr *E) {
  const std::string Text = E ? exprText(*E) : "";
  for (unsigned I = 0; I < Holes.size(); ++I)
    if (Holes[I].second == Text)
      return I < MaxOnes && CurrentOnes >> I & 1 ? Code(1) : c::hole(I);
  Holes.push_back({E, Text});
  return c::hole(Holes.size() - 1);
}

Code SiteTemplate::fill(Firing &F) {
  if (!Problem.empty())
    return F.problem(Problem);
  Codes Values;
  for (const auto &[E, Text] : Holes)
    Values.push_back(E ? F.expression(*E) : F.where());
  // A reader should not see a conjunct that is true at this site.
  unsigned Ones = 0;
  for (unsigned I = 0; I < Values.size() && I < MaxOnes; ++I)
    if (F.Unit.Opts.IsReadable && F.Problem.empty() && Values[I].text() == "1")
      Ones |= 1u << I;
  const auto Known = Trees.find(Ones);
  return c::fill(Known != Trees.end() ? Known->second : buildTree(F, Ones),
                 Values);
}

namespace {
enum ShapeHole : unsigned { PlaceHole, OffsetHole, SizeHole, FirstValueHole };
} // namespace

bool ShapeHoles::take(const Expr *E, const Operands &Program) {
  const ASTContext &Context = Program.Unit.Context;
  const LValuePath Path(E, Context);
  // Code can be shared only for an lvalue that is part of a variable, or that
  // is accessed through a pointer which involves no pointer arithmetic or array
  // decay.
  const bool IsPlain = Path.IsPointer
                           ? Path.From->getType()->isPointerType() &&
                                 Path.base() == Path.From->IgnoreParens() &&
                                 !getDecayedArray(Path.From)
                           : isa<DeclRefExpr>(Path.From);
  if (!IsPlain || !Path.Size || Path.HasVectorElement)
    return false;
  Offset = Path.Offset;
  Size = *Path.Size;
  for (const LValuePath::Index &I : Path.Indices) {
    if (!I.Stride)
      return false;
    Key.append({*I.Stride, I.Length && !isConstantInBounds(I, Context)
                               ? *I.Length + 1
                               : 0});
    Values.push_back(I.S->getIdx());
  }
  Values.push_back(Path.From);
  // The generated code omits an offset of zero, so the cache key must
  // distinguish it from other offsets.
  Key.append({Path.IsPointer, Path.IsBitField, Offset != 0,
              hasFixedSize() ? Size : 0});
  return llvm::all_of(
      Values, [&](const Expr *V) { return Program.isValueAvailable(V); });
}

Code ShapeHoles::value(const Expr *E) {
  for (unsigned I = 0; I < Values.size(); ++I)
    if (Values[I]->IgnoreParenImpCasts() == E->IgnoreParenImpCasts())
      return c::hole(FirstValueHole + I);
  Missed = true;
  return c::hole(FirstValueHole);
}

Code ShapeHoles::offset(uint64_t Bytes) {
  Missed |= Bytes != Offset;
  return c::hole(OffsetHole);
}

Code ShapeHoles::size(uint64_t Bytes) {
  Missed |= Bytes != Size;
  return hasFixedSize() ? Code(Bytes) : c::hole(SizeHole);
}

Code ShapeHoles::place() { return c::hole(PlaceHole); }

Code ShapeHoles::fill(const Code &Template, const Code &Place,
                      const Operands &Program, const OperandText &Text) const {
  llvm::SmallVector<Code, 8> All = {Place, Offset ? Code(Offset) : Code(),
                                    hasFixedSize() ? Code() : Code(Size)};
  for (const Expr *V : Values)
    All.push_back(Program.partText(V, Text));
  return c::fill(Template, All);
}

} // namespace transver
