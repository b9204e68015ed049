//===- Copies.cpp - Shadow copies of state variables ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Copies.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {
namespace {

/// Returns true if \p T has a const member and therefore cannot be assigned.
bool hasConstMember(QualType T, const ASTContext &Context) {
  if (const RecordDecl *R = Context.getBaseElementType(T)->getAsRecordDecl())
    if (const RecordDecl *D = R->getDefinition())
      for (const FieldDecl *F : D->fields())
        if (Context.getBaseElementType(F->getType()).isConstQualified() ||
            hasConstMember(F->getType(), Context))
          return true;
  return false;
}

/// Returns true if \p V is declared by a declaration statement, after which a
/// line can be inserted.
bool canFollow(const VarDecl *V, const CFA &C) {
  for (const Edge &E : C.Edges)
    if (E.Op.K == Operation::Kind::Declare && E.Op.Var == V)
      return isa_and_nonnull<DeclStmt>(E.Statement);
  return false;
}

/// The message for a violation prints at most this many scalars per variable.
constexpr unsigned MaxShownParts = 8;

/// Appends the named scalar components of a value of type \p T to \p Into,
/// until \p Into has \p Max entries. \p Name is the name shown to the user, and
/// \p Text the C expression for the value.
void addParts(const std::string &Name, const Code &Text, QualType T,
              const Names &Fresh, const ASTContext &Context, size_t Max,
              std::vector<Instance::Shown> &Into) {
  if (Into.size() >= Max)
    return;
  if (const auto *Array = Context.getAsConstantArrayType(T)) {
    uint64_t Size = Array->getSize().getLimitedValue(MaxShownParts);
    for (uint64_t I = 0; I < Size; ++I) {
      addParts(c::quote("$0[$1]", Name, I).str(), c::quote("$0[$1]", Text, I),
               Array->getElementType(), Fresh, Context, Max, Into);
    }
  } else if (const RecordDecl *R = T->getAsRecordDecl()) {
    const RecordDecl *D = R->getDefinition();
    if (!D || D->isUnion())
      return;
    for (const FieldDecl *F : D->fields())
      if (F->getIdentifier())
        addParts(Name + "." + F->getNameAsString(),
                 c::quote("$0.$1", Text, Fresh.renamed(F->getNameAsString())),
                 F->getType(), Fresh, Context, Max, Into);
  } else if (T->isScalarType()) {
    Into.push_back({Name, Text, T, {}});
  }
}

/// Returns the token before which the check for a repeated state of the loop or
/// recursive function \p P is inserted.
TokenIndex checkOf(const Place &P, const CFA &C, UnitWeave &Unit) {
  const Stmt *Where = C.Function->getBody();
  if (P.IsLoop) {
    const Location &Head = C.Locations[P.Head];
    if (const Stmt *Body = loopBody(Head.Loop))
      Where = Body;
    else if (Head.Label && Head.Label->getStmt())
      Where = Head.Label->getStmt()->getSubStmt();
  }
  TokenRange R = Unit.RangeOf.of(Where);
  return R.Begin + (isa<CompoundStmt>(Where) && !R.empty() ? 1 : 0);
}

} // namespace

void StateCopies::begin(const CFA &C) {
  Function = &C;
  Locals.reset();
  Flags.clear();
  Mirrors.clear();
}

bool StateCopies::isHidden(const NamedDecl *D, const Place &P) {
  if (!Locals)
    Locals.emplace(*Function->Function, Unit.RangeOf, Unit.Tokens);
  return Locals->isShadowed(D, Unit.Tokens.indexOf(D->getLocation()),
                            checkOf(P, *Function, Unit));
}

void StateCopies::declareIfLater(const VarDecl &V) {
  if (V.isFileVarDecl() && !isVisibleIn(*Function->Function, V) &&
      canBeVisibleIn(*Function->Function, V))
    Unit.Shared.line(c::statements(
        "extern $0;", declare(V.getType().getCanonicalType(),
                              Unit.Fresh.renamed(V.getName().str()), Context)));
}

void StateCopies::declareGhost(Instance &Inst, const Code &Declaration) {
  if (Inst.P->IsLoop)
    Inst.Declarations.push_back(Declaration);
  else
    Unit.Shared.line(Storage.declarePersistent(Declaration));
}

const ObjectPath *StateCopies::addGuard(Instance &Inst) {
  const Place &P = *Inst.P;
  for (size_t I = 0; I < P.Watched.size(); ++I) {
    const Code Object = spell(P.Watched[I].Object, P),
               Valid = Qualifiers.isValid(Inst, P.Watched[I]);
    if (Object.empty())
      return &P.Watched[I].Object;
    const Code Watch =
        c::quote("$0 = ($1)&$2", Qualifiers.guardOf(P).Addresses[I],
                 Unit.AddressType, Object);
    Inst.Save.push_back(Valid.empty() ? Watch : c::when(Valid, Watch));
  }
  for (const ObjectPath &Read : P.FixedReads) {
    const Code Object = spell(Read, P);
    if (Object.empty())
      return &Read;
    Inst.Save.push_back(
        c::quote("$0(&$1, sizeof $1)", Qualifiers.guardOf(P).Function, Object));
  }
  return nullptr;
}

const ObjectPath *StateCopies::add(Instance &Inst) {
  const Place &P = *Inst.P;
  for (const ShadowVariable &S : P.Shadow)
    declareIfLater(*S.Object.Root);
  SmallVector<const ShadowVariable *, 8> Alone(
      llvm::make_pointer_range(P.Shadow));
  const CopyGroup *T = takeGroup(P, Alone);
  Codes IfAliased;
  for (const ShadowVariable *S : Alone)
    if (!addObject(Inst, *S, S->OnlyIfAliased ? IfAliased : Inst.Differs))
      return &S->Object;
  if (const ObjectPath *Failed = addGuard(Inst))
    return Failed;
  if (!IfAliased.empty())
    Inst.Differs.push_back(c::quote("($0 && $1)", Qualifiers.guardOf(P).Aliased,
                                    c::parens(c::list(IfAliased, " || "))));
  if (P.Errno) {
    const Code Value = c::quote("*$0()", P.Errno->getName()),
               Copy = Unit.Fresh.fresh("old_errno_" + Inst.Number);
    declareGhost(Inst, c::statements("int $0;", Copy));
    Inst.Differs.push_back(c::quote("$0 != $1", Value, Copy));
    Inst.Save.push_back(c::assign(Copy, Value));
  }
  if (!T)
    return nullptr;
  const Code Copy = Unit.Fresh.fresh("variables_" + Inst.Number);
  declareGhost(Inst, c::statements("$0 $1;", T->Type, Copy));
  Inst.Differs.push_back(c::quote("$0(&$1)", T->Differs, Copy));
  Inst.Save.push_back(c::quote("$0(&$1)", T->Save, Copy));
  return nullptr;
}

const StateCopies::CopyGroup *
StateCopies::takeGroup(const Place &P,
                       SmallVectorImpl<const ShadowVariable *> &Variables) {
  if (!Unit.isNative() || Unit.Opts.SharedShadow || Unit.Opts.Explain)
    return nullptr;
  const auto CanGroup = [&](const ShadowVariable &S) {
    const VarDecl *V = S.Object.Root;
    if (V->hasLocalStorage() || V->isStaticLocal() || !V->getIdentifier() ||
        !S.Object.isInVariable() || S.OnlyIfAliased || isHidden(V, P))
      return false;
    QualType T = S.Object.type().getUnqualifiedType();
    const RecordDecl *R = T->getAsRecordDecl();
    return isKnown(T) && !T->isVariablyModifiedType() &&
           !(R && R->hasFlexibleArrayMember());
  };
  SmallVector<const ShadowVariable *, 8> Alone;
  std::vector<ShadowVariable> Grouped;
  for (const ShadowVariable *S : Variables)
    if (CanGroup(*S))
      Grouped.push_back(*S);
    else
      Alone.push_back(S);
  if (Grouped.size() < 2)
    return nullptr;
  // Sort the variables by name, so that loops that record the same
  // set of variables share one struct type.
  llvm::sort(Grouped, [](const ShadowVariable &A, const ShadowVariable &B) {
    return A.Object.str() < B.Object.str();
  });
  std::vector<std::string> Key;
  for (const ShadowVariable &S : Grouped)
    Key.push_back(S.Object.str());
  CopyGroup &T = Structures[Key];
  if (T.Type.empty() && !defineGroup(Grouped, T))
    return nullptr;
  Variables = std::move(Alone);
  return &T;
}

bool StateCopies::defineGroup(ArrayRef<ShadowVariable> Variables,
                              CopyGroup &T) {
  Codes Members, Differs, Save;
  for (const ShadowVariable &S : Variables) {
    const std::string Member = "m" + std::to_string(Members.size());
    Members.push_back(
        declareValue(S.Object.type().getUnqualifiedType(), Member, Unit));
    const CopyCode Own = buildCopyCode(S, Unit.Fresh.renamed(S.Object.str()),
                                       c::quote("__transver_to->$0", Member));
    if (Members.back().empty() || Own.Differs.empty())
      return false;
    Differs.push_back(Own.Differs);
    Save.push_back(Own.Save);
  }
  T.Type = c::quote("struct $0", Unit.Fresh.fresh("variables"));
  Unit.Shared.line(
      c::statements("$0 $1;", T.Type, c::braces(c::sequence(Members))));
  const Code Parameter = c::quote("$0 *__transver_to", T.Type);
  T.Differs = Unit.Shared.function(
      "variables_differ", "__attribute__((noinline, cold)) int", Parameter,
      c::statements("{ return $0; }", c::list(Differs, " || ")));
  T.Save = Unit.Shared.function("save_variables",
                                "__attribute__((noinline, cold)) void",
                                Parameter, c::braces(c::sequence(Save)));
  return true;
}

std::string StateCopies::sharedCopy(QualType T, Instance &Inst) {
  std::string Type = declare(T, "", Context);
  std::vector<std::string> &Copies = Shared[Type];
  unsigned Used = Inst.SharedUsed[Type]++;
  if (Used == Copies.size()) {
    Copies.push_back(
        Unit.Fresh.fresh("shadow_" + std::to_string(++SharedCount)));
    Unit.Shared.line(
        Storage.declarePersistent(declare(T, Copies.back(), Context)));
  }
  return Copies[Used];
}

StateCopies::CopyCode StateCopies::buildCopyCode(const ShadowVariable &S,
                                                 const Code &Value,
                                                 const Code &Copy) {
  const VarDecl *V = S.Object.Root;
  const QualType T = S.Object.type().getUnqualifiedType();
  Code Differs = Compare.differs(Value, Copy, T);
  if (Differs.empty())
    return {};
  const bool ByBytes = hasConstMember(T, Context) ||
                       (T->isArrayType() && !S.OnlyIfAliased &&
                        Context.getBaseElementType(T)->isBooleanType());
  // Compare and copy a _Bool as a byte if it may be uninitialized and has no
  // flag, because it may hold a value other than 0 or 1.
  const bool IsUninitialized =
      V->hasLocalStorage() && !isa<ParmVarDecl>(V) && !V->getInit();
  if (T->isBooleanType() && !S.Object.isBitField() &&
      (!S.Object.Steps.empty() ||
       (IsUninitialized && Plan.Effects.isAddressTaken(V))))
    return {
        c::quote("*(unsigned char *)&$0 != *(unsigned char *)&$1", Value, Copy),
        c::quote("*(unsigned char *)&$1 = *(unsigned char *)&$0", Value, Copy)};
  if (ByBytes) {
    const Code Copier = Unit.Shared.function(
        "copy_bytes", "void", "void *to, void *from, unsigned long n",
        Unit.unroll("{ unsigned long i; for (i = 0; i < n; i++) ((unsigned "
                    "char *)to)[i] = "
                    "((unsigned char *)from)[i]; }",
                    Context.getTypeSizeInChars(T).getQuantity()));
    return {Differs, c::quote("$0(&$1, &$2, sizeof $1)", Copier, Copy, Value)};
  }
  const auto *Array = Context.getAsConstantArrayType(T);
  if (!Array || !S.OnlyIfAliased)
    return {Differs, Compare.copy(Copy, Value, T)};
  // A verifier should not have to unwind a loop for an array that is left out.
  const Code Elements =
      c::quote("elements[$0]", Context.getConstantArrayElementCount(Array));
  return {
      Differs,
      c::call(Unit.Shared.function(
                  "copy_array", "void", "void *to, void *from",
                  c::statements(
                      "{ struct array { $0; } *p = to, *q = from; *p = *q; }",
                      declareValue(
                          Context.getBaseElementType(T).getUnqualifiedType(),
                          Elements.str(), Unit))),
              {Copy, Value})};
}

Code StateCopies::spell(const ObjectPath &Object, const Place &P) {
  const VarDecl *V = Object.Root;
  if (!V->getIdentifier())
    return {};
  declareIfLater(*V);
  std::string Name = V->getName().str();
  if (isHidden(V, P)) {
    if (V->hasLocalStorage() || V->getTLSKind() != VarDecl::TLS_None ||
        !isVisibleAtFileScope(V->getType()))
      return {};
    const std::string Pointer = "__transver_at_" + Name;
    Unit.Shared.line(c::statements(
        "static $0 = &$1;",
        declare(Context.getPointerType(V->getType()), Pointer, Context),
        Unit.Fresh.renamed(Name)));
    Name = c::quote("(*$0)", Pointer).str();
  }
  return Unit.Fresh.renamed(Object.spell(Name));
}

Code StateCopies::declareCopy(Instance &Inst, const ObjectPath &Object) {
  const VarDecl *V = Object.Root;
  const QualType T = Object.type().getUnqualifiedType();
  const bool IsShared = Unit.Opts.SharedShadow && isVisibleAtFileScope(T) &&
                        !T->isVariablyModifiedType();
  const std::string Copy =
      IsShared ? sharedCopy(T, Inst)
               : Unit.Fresh.fresh((Unit.Opts.IsReadable ? "old_" : "") +
                                  Object.stem() + "_" + Inst.Number);
  bool AtLoop = Inst.P->IsLoop && Inst.P->Loop;
  // For a loop formed by goto, declare the copy right after the original
  // variable, since the variable's type may be visible only there.
  bool AfterVariable = Inst.P->IsLoop && !AtLoop && !isKnown(T);
  if (T->isVariablyModifiedType() || (!Inst.P->IsLoop && !isKnown(T)))
    return {};
  if (AfterVariable && !canFollow(V, *Function))
    return {};
  if (V->getStorageClass() == SC_Register && Object.isInVariable() &&
      (!V->getType()->isScalarType() || T->isAnyComplexType()))
    return {}; // A register variable has no address.
  if (AtLoop) {
    SourceLocation Loc =
        tagless(T) ? tagless(T)->getInnerLocStart() : definitionOf(T);
    TokenIndex Defined = Unit.Tokens.indexOf(Loc);
    TokenRange Loop = Unit.RangeOf.of(Inst.P->Loop);
    if (Defined >= Loop.Begin && Defined < Loop.End)
      return {}; // The copy would be declared before its type.
  }
  // In `state state;`, the variable hides the name of its type.
  const NamedDecl *Named = namedBy(T);
  const bool IsTypeHidden =
      Named && Named->getIdentifier() && isHidden(Named, *Inst.P);
  if (IsTypeHidden && !isKnown(T) &&
      (!Object.Steps.empty() || Object.type().hasQualifiers()))
    return {};
  const Code Declared =
      !IsTypeHidden ? c::statement(declareValue(T, Copy, Unit))
      : isKnown(T)
          ? c::statements("$0 $1;", Unit.Shared.type([&](StringRef Name) {
              return declareValue(T, Name, Unit);
            }),
                          Copy)
      : Inst.P->Loop && !isHidden(V, *Inst.P)
          ? c::statements("__typeof__($0) $1;",
                          Unit.Fresh.renamed(V->getName().str()), Copy)
          : Code();
  if (Declared.empty())
    return {};
  if (!IsShared) {
    if (AfterVariable)
      Lines.AfterDeclaration[V].push_back(Declared);
    else
      declareGhost(Inst, Declared);
  }
  return Copy;
}

bool StateCopies::addObject(Instance &Inst, const ShadowVariable &S,
                            Codes &Differs) {
  const VarDecl *V = S.Object.Root;
  const std::string Name = S.Object.str();
  const QualType T = S.Object.type().getUnqualifiedType();
  Code Value = spell(S.Object, *Inst.P);
  if (Value.empty())
    return false;
  if (S.IsMirrored) {
    Code &Mirror = Mirrors[V->getCanonicalDecl()];
    if (Mirror.empty()) {
      Mirror = Unit.Fresh.fresh(Name + "_written");
      if (!isVisibleAtFileScope(T))
        return false;
      Lines.AtEntry.push_back(
          c::statements("$0 = 0;", declare(T, Mirror.text(), Context)));
    }
    Value = Mirror;
  }
  const Code Copy = declareCopy(Inst, S.Object);
  const CopyCode Own =
      Copy.empty() ? CopyCode() : buildCopyCode(S, Value, Copy);
  if (Own.Differs.empty())
    return false;
  Code IsReadable = Qualifiers.isValid(Inst, S);
  if (S.MaybeUninitialized) {
    Code &Flag = Flags[V->getCanonicalDecl()];
    if (Flag.empty()) {
      Flag = Unit.Fresh.fresh(Name + "_assigned");
      Lines.AtEntry.push_back(c::statements("int $0 = 0;", Flag));
    }
    const Code FlagCopy = Unit.Fresh.fresh(Name + "_assigned_" + Inst.Number);
    Inst.Declarations.push_back(c::statements("int $0;", FlagCopy));
    Differs.push_back(c::quote("$0 != $1", Flag, FlagCopy));
    Inst.Save.push_back(c::assign(FlagCopy, Flag));
    IsReadable = Flag;
  }
  size_t Parts = Inst.State.size();
  if (Unit.Opts.Explain && !S.OnlyIfAliased)
    addParts(Name, Value, T, Unit.Fresh, Context, Parts + MaxShownParts,
             Inst.State);
  for (; Parts < Inst.State.size(); ++Parts)
    Inst.State[Parts].IfAssigned = IsReadable;
  Differs.push_back(IsReadable.empty()
                        ? Own.Differs
                        : c::quote("($0 && $1)", IsReadable, Own.Differs));
  Inst.Save.push_back(IsReadable.empty() ? Own.Save
                                         : c::when(IsReadable, Own.Save));
  return true;
}

} // namespace transver
