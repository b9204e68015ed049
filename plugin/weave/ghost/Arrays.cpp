//===- Arrays.cpp - Bounds of arrays accessed via pointers ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Arrays.h"
#include "shared/code/Fixed.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "weave/unit/Names.h"

using namespace clang;

namespace transver {

constexpr c::Fixed ArraysC{
#include "transver/arrays.inc"
};

/// The maximum number of arrays whose bounds are tracked. It is small, because
/// every memory access is compared with every tracked array.
static constexpr size_t MaxArrays = 8;

/// Returns the declaration of \p V if it is in the outermost block of \p F, or
/// null. Variables of inner blocks are not tracked, because their storage may
/// be reused after the block ends.
static const DeclStmt *outermostDeclaration(const VarDecl &V,
                                            const FunctionDecl &F) {
  for (const Stmt *S : F.getBody()->children())
    if (const auto *D = dyn_cast<DeclStmt>(S);
        D && !V.hasExternalStorage() && llvm::is_contained(D->decls(), &V))
      return D;
  return nullptr;
}

/// Returns true if \p Name refers to a defined, non-weak file-scope variable
/// that no parameter of \p F shadows.
static bool isVisibleAtEntry(const DeclRefExpr &Name, const FunctionDecl &F) {
  const auto *V = cast<VarDecl>(Name.getDecl());
  return !V->isLocalVarDecl() && !V->isWeak() &&
         V->hasDefinition() != VarDecl::DeclarationOnly &&
         llvm::none_of(F.parameters(), [&](const ParmVarDecl *P) {
           return P->getName() == V->getName();
         });
}

Arrays::Arrays(UnitWeave &Unit, UnitCFAs &CFAs)
    : Unit(Unit), OfFunction(CFAs.Functions.size()) {
  // Track no arrays if a function may be left without returning (by `longjmp`)
  // or may run concurrently, because the recorded addresses and sizes could
  // then be wrong.
  if (namesAny(Unit.Context, Trait::ReturnsTwice) ||
      namesAny(Unit.Context, Trait::StartsAsyncCode) ||
      Unit.Context.getLangOpts().OpenMP)
    return;
  for (unsigned I = 0; I < OfFunction.size(); ++I)
    if (const FunctionDecl &F = *CFAs.Functions[I].Decl;
        !isModelCode(F) && !(F.isInlined() && F.isExternallyVisible()))
      find(F.getBody(), I, F);
}

void Arrays::find(const Stmt *S, unsigned I, const FunctionDecl &F) {
  if (!S || isa<UnaryExprOrTypeTraitExpr>(S))
    return;
  Slot New{nullptr, nullptr};
  if (const auto *Name = dyn_cast<DeclRefExpr>(S)) {
    const VarDecl *V = namedVariable(Name);
    if (V && Name->getType()->isArrayType() &&
        !Name->getType()->isIncompleteType() &&
        V->getStorageClass() != SC_Register &&
        (outermostDeclaration(*V, F) || isVisibleAtEntry(*Name, F)))
      New.V = V;
  } else if (const auto *Call = dyn_cast<CallExpr>(S)) {
    const FunctionDecl *Callee = Call->getDirectCallee();
    if (Callee && Callee->getBuiltinID() && has(*Callee, Trait::SizedBy1) &&
        has(*Callee, Trait::ReturnsNonNull) && Call->getNumArgs() &&
        !Call->getArg(0)->HasSideEffects(Unit.Context))
      New.Call = Call;
  }
  if (New.V || New.Call) {
    const size_t At = llvm::find(Slots, New) - Slots.begin();
    if (At == Slots.size() && At < MaxArrays)
      Slots.push_back(New);
    if (At < Slots.size() && !llvm::is_contained(OfFunction[I], At))
      OfFunction[I].push_back(At);
  }
  // Skip arrays that are subscripted directly or passed to a library function.
  // Their bounds are known at the access, where the automaton checks them with
  // its built-in functions INBOUNDS and ROOM.
  const auto *Element = dyn_cast<ArraySubscriptExpr>(S);
  const auto *Call = dyn_cast<CallExpr>(S);
  const bool IsOfLibrary =
      Call && Call->getDirectCallee() && !hasOwnBody(*Call->getDirectCallee());
  for (const Stmt *Child : S->children()) {
    const auto *Part = dyn_cast_or_null<Expr>(Child);
    if (operandOf(S, UO_AddrOf))
      if (const auto *Of = dyn_cast<ArraySubscriptExpr>(Part->IgnoreParens()))
        find(Of->getBase(), I, F);
    if (!Part || !(Element || IsOfLibrary) ||
        !isa<DeclRefExpr>(Part->IgnoreParenImpCasts()))
      find(Child, I, F);
  }
}

const std::string &Arrays::stem() {
  if (Stem.empty()) {
    Stem = Unit.Fresh.fresh("array");
    Codes All;
    for (size_t K = 0; K < Slots.size(); ++K)
      All.push_back(c::quote("$0$1_at = 0, $0$1_size = 0", Stem, K));
    Unit.Shared.line(
        c::statements("static $0 $1;", Unit.AddressType, c::list(All)));
  }
  return Stem;
}

void Arrays::prepare(unsigned I, const CFA &C, std::vector<Site> &Sites) {
  const FunctionDecl &F = *C.Function;
  Codes Enter, Leave;
  for (unsigned K : OfFunction[I]) {
    const std::string Own = stem() + std::to_string(K);
    const auto Note = [Own, Word = Unit.AddressType](const Code &At,
                                                     const Code &Size) {
      return c::quote("$0_at = ($1)$2, $0_size = ($1)$3", Own, Word, At, Size);
    };
    const VarDecl *V = Slots[K].V;
    if (!V || V->hasLocalStorage())
      Leave.push_back(c::quote("$0_size = 0", Own));
    if (V) {
      const Code Name = Unit.Fresh.renamed(V->getName().str()),
                 Text = Note(Name, c::quote("sizeof $0", Name));
      if (const DeclStmt *D = outermostDeclaration(*V, F); !D)
        Enter.push_back(Text);
      else if (const TokenRange R = Unit.RangeOf.ofStatement(D); !R.empty())
        Unit.Edits.insertLineAfter(R.End - 1, c::statement(Text));
      continue;
    }
    for (const Edge &E : C.Edges)
      if (E.Op.K == Operation::Kind::Call && E.Op.Node == Slots[K].Call) {
        const auto Record = [Note,
                             Call = Slots[K].Call](const OperandText &Text) {
          return Note(Text(Call), c::parens(Text(Call->getArg(0))));
        };
        Sites.push_back(Site::upkeep(E, /*Before=*/false, Record));
        Sites.back().NeedsValue = true;
      }
  }
  for (const Edge &E : C.Edges)
    if (E.Op.K == Operation::Kind::FunctionEntry && !Enter.empty())
      Sites.push_back(Site::upkeep(E, /*Before=*/false, c::list(Enter)));
    else if (E.Op.K == Operation::Kind::FunctionReturn && !Leave.empty())
      Sites.push_back(Site::upkeep(E, /*Before=*/true, c::list(Leave)));
}

Code Arrays::extendWithin(const Code &Within) {
  const c::Substitution Word = {"WORD", Unit.AddressType};
  const Code Has = Unit.Shared.function(
      "array_has", "int",
      c::quote("$0 begin, $0 room, $0 at, $0 size", Word.second),
      ArraysC.body("has", Word));
  const Code IsBase = Unit.Shared.function(
      "array_is_base", "int",
      c::quote("$0 begin, $0 room, $0 base, $0 at", Word.second),
      ArraysC.body("is_base", Word));
  Codes From, Inside;
  for (size_t K = 0; K < Slots.size(); ++K) {
    const Code Own = c::quote("$0$1_at, $0$1_size", stem(), K);
    From.push_back(c::call(IsBase, {Own, "base", "at"}));
    Inside.push_back(c::call(Has, {Own, "at", "size"}));
  }
  return Unit.Shared.function(
      "within", "int", c::quote("$0 base, $0 at, $0 size", Word.second),
      c::statements("{ return (!($0) || $1) && $2(base, at, size); }",
                    c::list(From, " || "), c::list(Inside, " || "), Within));
}

} // namespace transver
