//===- Descent.cpp - Recursion over what pointers lead to -----------------===//

#include "Descent.h"
#include "Frame.h"
#include "TermPrinter.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver::precond {

bool descend(Machine &M, const Function &F, ArrayRef<Datum> Arguments) {
  if (M.Units.costOf(F) != Project::Endless || !F.getSubprogram() ||
      F.isVarArg())
    return false;
  const auto Types = F.getSubprogram()->getType()->getTypeArray();
  if (Types.size() != F.arg_size() + 1)
    return false;
  std::vector<Object *> Roots;
  std::vector<std::string> Texts;
  SetVector<Ref> Varying; // `for each` can speak of one
  for (const Argument &A : F.args()) {
    const Datum D = narrowed(Arguments[A.getArgNo()], M.Where);
    const CType Type = Types[A.getArgNo() + 1];
    if (const unsigned Bits = bitsOf(A.getType()); Bits && !isRecord(Type)) {
      const Ref N = Bits == 1 ? D.Number : D.as(rangeOf(Type, Bits));
      if (!N->IsGiven || N->Birth || !D.Targets.empty())
        return false;
      Texts.push_back(phrase(N));
      continue;
    }
    if (!isPointer(Type) || D.Targets.size() != 1 ||
        D.Targets[0].Offset != number(0))
      return false;
    Object *O = D.Targets[0].Of;
    Texts.push_back(O ? phrase(*O) : "NULL");
    if (!O)
      continue;
    if (O->What != Object::Foreign || !O->IsGiven ||
        !M.Store.isPristine(O, M.Where))
      return false;
    Roots.push_back(O);
    for (const Object *Each = O; Each; Each = Each->Parent)
      if (Each->IsNode || (Each->Offset && !Each->Offset->IsGiven))
        Varying.insert(Each->IsNode ? Each->Address : Each->Offset);
  }
  if (Roots.empty() || Varying.size() > 1 || !M.Units.leadsTo(F, F) ||
      (none_of(Roots, [](const Object *O) { return O->Parent; }) &&
       (M.How.IsThorough || M.Units.leadsTo(F, M.Entry))))
    return false;
  const Object *Youngest = *std::max_element(
      Roots.begin(), Roots.end(),
      [](const Object *A, const Object *B) { return A->Birth < B->Birth; });
  const Ref Needs = flag({Meaning::Descends,
                          ("what " + F.getName() + "(" + join(Texts, ", ") +
                           ") needs, apart from all else")
                              .str(),
                          Youngest},
                         true, Youngest->Birth);
  // (Nothing is asked of what lies behind a null pointer.)
  Ref IsAsked = Needs;
  for (const Object *O = Youngest->Parent; O; O = O->Parent)
    IsAsked = all({IsAsked, negate(isZero(O->Address))});
  M.Done.Descents.push_back({&F, IsAsked});
  // (No rule that leaves this line alone is about what the callee does.)
  M.Done.Steps.push_back({Step::Check, M.Where, Needs, M.At, MayAccessInvalid.str(),
                          ("'" + F.getName() + "' may fail").str()});
  if (M.How.DescentsChange)
    for (Object *O : Roots)
      for (const Event::Kind What : {Event::Havoc, Event::Free}) {
        M.Store.Events.push_back({What, M.Where, O});
        M.Store.Events.back().IsDescent = true;
      }
  return true;
}

bool changesMemory(const Machine &M) {
  return any_of(M.Store.Events, [](const Event &E) {
    return E.What != Event::Note && !E.IsDescent && (!E.Of || E.Of->isShared());
  });
}

StringRef whyNoDescent(const Machine &M) {
  if (any_of(M.Store.Events, [](const Event &E) {
        return E.What != Event::Note && (!E.Of || E.Of->What == Object::Global);
      }))
    return "changes a variable of static storage";
  // Each level would come to the same memory that way, and none have it for itself.
  const auto IsOfGlobal = [](const Object *O) {
    while (O->Parent)
      O = O->Parent;
    return O->What == Object::Global;
  };
  if (M.How.DescentsChange && any_of(M.Store.Cells, [&](const Memory::Cell &C) {
        return C.Kind.IsPointer && IsOfGlobal(C.Of) &&
               !isa_and_nonnull<DISubroutineType>(
                   plain(C.Value.Targets[0].Of->Type));
      }))
    return "follows a pointer of static storage";
  const Type *Result = M.Entry.getReturnType();
  if (!M.Blocks.empty() && !Result->isVoidTy() &&
      (!bitsOf(Result) || bitsOf(Result) >= M.Layout.getPointerSizeInBits()))
    return "may return a new block";
  return "";
}

} // namespace transver::precond
