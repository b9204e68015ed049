//===- WriteSummary.cpp - What a function of another unit writes ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/shadow/WriteSummary.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"

using namespace clang;

namespace transver {

bool isSmallValue(QualType T, const ASTContext &Context) {
  if (T->isIncompleteType() || T->isFunctionType() ||
      T->isVariablyModifiedType() || !isKnown(T) ||
      containsVolatile(T, Context) ||
      countScalars(T, Context) > MaxCopiedScalars)
    return false;
  const QualType Element = Context.getBaseElementType(T);
  const RecordDecl *R = Element->getAsRecordDecl();
  if (!R)
    return Element->isScalarType() && !Element.isConstQualified();
  // A struct that ends in an array of one element may be longer than its type.
  return !R->hasFlexibleArrayMember() &&
         llvm::all_of(R->fields(), [&](const FieldDecl *F) {
           const auto *Array = Context.getAsConstantArrayType(F->getType());
           return !(Array && Array->getSize().ule(1)) &&
                  (F->isAnonymousStructOrUnion()
                       ? !F->getType()
                                 ->getAsRecordDecl()
                                 ->hasFlexibleArrayMember() &&
                             !F->getType()
                                  ->castAs<RecordType>()
                                  ->hasConstFields()
                       : isSmallValue(F->getType(), Context));
         });
}

const WriteSummary *WriteSummaries::of(unsigned I) {
  // The entry stays empty for a recursive call.
  const auto [Entry, IsNew] = Known.try_emplace(I);
  if (WriteSummary Summary; IsNew && addFunction(I, Summary))
    Entry->second = std::move(Summary);
  return Entry->second ? &*Entry->second : nullptr;
}

bool WriteSummaries::addFunction(unsigned I, WriteSummary &Into) {
  // Most functions fail this test, which needs no CFA.
  for (const CallExpr *Call : Effects.unit().calls().sitesIn(I).Calls)
    if (const FunctionDecl *F = Call->getDirectCallee();
        !F || Effects.hiddenAt(*Call) ||
        (!Effects.isLibrary(F) && !of(Effects.graph().nodeOf(*F))))
      return false;
  const Effect &Own = Effects.ofBody(I);
  if (!Own.Hidden.empty() || Own.Allocates || Own.Frees || Own.Errno ||
      Effects.hasAliases())
    return false;
  const FunctionFacts &Facts = Effects.facts(I);
  for (EdgeId E = 0; E < Facts.size(); ++E)
    if (const EdgeFacts F = Facts.edge(E);
        (F.Write && F.Write->LValue && !addObject(I, F.Write->LValue, Into)) ||
        (F.Call && !addCall(I, *F.Call, Into)))
      return false;
  return true;
}

bool WriteSummaries::addCall(unsigned I, const CallExpr &Call,
                             WriteSummary &Into) {
  const FunctionDecl *F = Call.getDirectCallee();
  if (Effects.isLibrary(F))
    return effectOfLibraryCall(Call) == External::NoReturn ||
           llvm::all_of(
               accessesOfLibraryCall(Call), [&](const LibraryAccess &Access) {
                 if (!Access.IsWrite)
                   return true;
                 const Expr *Named = Access.Pointer->IgnoreParenImpCasts();
                 return Named->getType()->isArrayType()
                            ? addObject(I, Named, Into)
                            : Access.Extent == LibraryAccess::Size::Object &&
                                  addTarget(I, Access.Pointer, Into);
               });
  const WriteSummary &Callee = *of(Effects.graph().nodeOf(*F));
  Into.Globals.insert(Callee.Globals.begin(), Callee.Globals.end());
  for (unsigned K = 0; K < MaxSummarizedParameters; ++K)
    if (Callee.Parameters >> K & 1 &&
        (K >= Call.getNumArgs() || !addTarget(I, Call.getArg(K), Into)))
      return false;
  return true;
}

bool WriteSummaries::addObject(unsigned I, const Expr *LValue,
                               WriteSummary &Into) const {
  const LValueRoot Root = rootOf(LValue);
  if (Root.Pointer) {
    // `*array` and `p[i]` are dereferences too, but only the first stays in one object.
    const Expr *Array = getDecayedArray(Root.Pointer);
    return Array ? addObject(I, Array, Into)
                 : !isa<ArraySubscriptExpr>(Root.Object) &&
                       addTarget(I, Root.Pointer, Into);
  }
  const VarDecl *V = namedVariable(Root.Object);
  if (!V || V->hasLocalStorage())
    return V;
  // A caller could follow a pointer in it, and cannot know that it changes.
  const ASTContext &Context = V->getASTContext();
  if (V->isStaticLocal() || V->getTLSKind() ||
      !isSmallValue(V->getType(), Context) ||
      (!V->isExternallyVisible() && Effects.isAddressTaken(V) &&
       holdsPointer(V->getType(), Context)))
    return false;
  Into.Globals.insert(V->getCanonicalDecl());
  return true;
}

bool WriteSummaries::addTarget(unsigned I, const Expr *Pointer,
                               WriteSummary &Into) const {
  const ASTContext &Context = Effects.unit().Context;
  const Expr *Plain = Pointer->IgnoreParenImpCasts();
  if (!Plain->getType()->isArrayType() &&
      !Context.hasSameType(Plain->getType().getUnqualifiedType(),
                           Pointer->getType().getUnqualifiedType()))
    return false;
  if (Plain->getType()->isArrayType())
    return addObject(I, Plain, Into);
  if (const Expr *Object = operandOf(Plain, UO_AddrOf))
    return addObject(I, Object, Into);
  const auto *P = dyn_cast_or_null<ParmVarDecl>(namedVariable(Plain));
  if (!P || P->getFunctionScopeIndex() >= MaxSummarizedParameters ||
      Effects.facts(I).Assigned.count(P) || Effects.isAddressTaken(P) ||
      !isSmallValue(P->getType()->getPointeeType(), Context) ||
      P->getType()->getPointeeType()->isArrayType())
    return false;
  Into.Parameters |= 1u << P->getFunctionScopeIndex();
  return true;
}

} // namespace transver
