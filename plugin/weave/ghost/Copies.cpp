//===- Copies.cpp - Shadow copies of state variables ----------------------===//

#include "weave/ghost/Copies.h"
#include "product/LoopOutcome.h"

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

const VarDecl *StateCopies::add(Instance &Inst, const std::string &Number) {
  SmallVector<ShadowVariable, 8> Alone(Inst.P->Shadow.begin(),
                                       Inst.P->Shadow.end());
  const CopyGroup *T = takeGroup(*Inst.P, Alone);
  for (const ShadowVariable &S : Alone)
    if (!addVariable(Inst, S, Number))
      return S.V;
  if (!T)
    return nullptr;
  const Code Copy = Unit.Fresh.fresh("variables_" + Number),
             Declared = c::statements("$0 $1;", T->Type, Copy);
  if (Inst.P->IsLoop)
    Inst.Declarations.push_back(Declared);
  else
    Unit.Shared.line(Storage.declarePersistent(Declared));
  Inst.Differs.push_back(c::quote("$0(&$1)", T->Differs, Copy));
  Inst.Save.push_back(c::quote("$0(&$1)", T->Save, Copy));
  return nullptr;
}

const StateCopies::CopyGroup *
StateCopies::takeGroup(const Place &P,
                       SmallVectorImpl<ShadowVariable> &Variables) {
  if (!Unit.isNative() || Unit.Opts.SharedShadow || Unit.Opts.Explain)
    return nullptr;
  const auto CanGroup = [&](const ShadowVariable &S) {
    const VarDecl *V = S.V;
    if (V->hasLocalStorage() || V->isStaticLocal() || !V->getIdentifier() ||
        S.MaybeUninitialized || S.IsMirrored || isHidden(V, P))
      return false;
    QualType T = V->getType().getUnqualifiedType();
    const RecordDecl *R = T->getAsRecordDecl();
    return isKnown(T) && !T->isVariablyModifiedType() &&
           !(R && R->hasFlexibleArrayMember());
  };
  SmallVector<ShadowVariable, 8> Alone, Grouped;
  for (const ShadowVariable &S : Variables)
    (CanGroup(S) ? Grouped : Alone).push_back(S);
  if (Grouped.size() < 2)
    return nullptr;
  // Sort the variables by source position, so that loops that record the same
  // set of variables share one struct type.
  llvm::sort(Grouped, [](const ShadowVariable &A, const ShadowVariable &B) {
    return A.V->getLocation().getRawEncoding() <
           B.V->getLocation().getRawEncoding();
  });
  std::vector<const VarDecl *> Key;
  for (const ShadowVariable &S : Grouped)
    Key.push_back(S.V->getCanonicalDecl());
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
        declareValue(S.V->getType().getUnqualifiedType(), Member, Unit));
    const CopyCode Own =
        buildCopyCode(S, Unit.Fresh.renamed(S.V->getName().str()),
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
  const VarDecl *V = S.V;
  const QualType T = V->getType().getUnqualifiedType();
  Code Differs = Compare.differs(Value, Copy, T);
  if (Differs.empty())
    return {};
  bool ByBytes =
      hasConstMember(T, Context) ||
      (T->isArrayType() && Context.getBaseElementType(T)->isBooleanType());
  // Compare and copy an uninitialized _Bool as a byte if its address is taken,
  // because it may hold a value other than 0 or 1.
  if (T->isBooleanType() && V->hasLocalStorage() && !isa<ParmVarDecl>(V) &&
      !V->getInit() && !S.MaybeUninitialized && !S.IsMirrored &&
      Plan.isAddressTaken(V)) {
    ByBytes = true;
    Differs =
        c::quote("*(unsigned char *)&$0 != *(unsigned char *)&$1", Value, Copy);
  }
  if (ByBytes) {
    const Code Copier = Unit.Shared.function(
        "copy_bytes", "void", "void *to, void *from, unsigned long n",
        "{ unsigned long i; for (i = 0; i < n; i++) ((unsigned char *)to)[i] = "
        "((unsigned char *)from)[i]; }");
    return {Differs, c::quote("$0(&$1, &$2, sizeof $1)", Copier, Copy, Value)};
  }
  const auto *Array = Context.getAsConstantArrayType(T);
  if (!Array)
    return {Differs, c::assign(Copy, Value)};
  // Arrays cannot be assigned, so copy the elements.
  const QualType Element = Context.getBaseElementType(T).getUnqualifiedType();
  if (!isVisibleAtFileScope(Element))
    return {};
  const auto Pointer = [&](StringRef Name) {
    return declare(Context.getPointerType(Element), Name, Context);
  };
  const Code Copier = Unit.Shared.function(
      "copy", "void",
      c::list({Pointer("__transver_to"), Pointer("__transver_from"),
               "unsigned long n"}),
      "{ unsigned long i; for (i = 0; i < n; i++) __transver_to[i] = "
      "__transver_from[i]; }");
  return {
      Differs,
      c::call(Copier, {c::cast(Pointer(""), Copy), c::cast(Pointer(""), Value),
                       Context.getConstantArrayElementCount(Array)})};
}

bool StateCopies::addVariable(Instance &Inst, const ShadowVariable &S,
                              const std::string &Number) {
  const VarDecl *V = S.V;
  if (!V->getIdentifier())
    return false;
  const std::string Name = V->getName().str();
  const QualType T = V->getType().getUnqualifiedType();
  Code Value = Unit.Fresh.renamed(Name);
  if (isHidden(V, *Inst.P)) {
    if (V->hasLocalStorage() || V->getTLSKind() != VarDecl::TLS_None ||
        !isVisibleAtFileScope(T))
      return false;
    const std::string Pointer = "__transver_at_" + Name;
    Unit.Shared.line(c::statements(
        "static $0 = &$1;",
        declare(Context.getPointerType(T), Pointer, Context), Value));
    Value = c::quote("(*$0)", Pointer);
  }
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
  const bool IsShared = Unit.Opts.SharedShadow && isVisibleAtFileScope(T) &&
                        !T->isVariablyModifiedType();
  const std::string Copy =
      IsShared ? sharedCopy(T, Inst)
               : Unit.Fresh.fresh((Unit.Opts.IsReadable ? "old_" : "") + Name +
                                  "_" + Number);
  bool AtLoop = Inst.P->IsLoop && Inst.P->Loop;
  // For a loop formed by goto, declare the copy right after the original
  // variable, since the variable's type may be visible only there.
  bool AfterVariable = Inst.P->IsLoop && !AtLoop && !isKnown(T);
  if (T->isVariablyModifiedType() || (!Inst.P->IsLoop && !isKnown(T)))
    return false;
  if (AfterVariable && !canFollow(V, *Function))
    return false;
  if (V->getStorageClass() == SC_Register &&
      (!T->isScalarType() || T->isAnyComplexType()))
    return false; // A register variable has no address.
  if (AtLoop) {
    SourceLocation Loc =
        tagless(T) ? tagless(T)->getInnerLocStart() : definitionOf(T);
    TokenIndex Defined = Unit.Tokens.indexOf(Loc);
    TokenRange Loop = Unit.RangeOf.of(Inst.P->Loop);
    if (Defined >= Loop.Begin && Defined < Loop.End)
      return false; // The copy would be declared before its type.
  }
  if (const NamedDecl *Named = namedBy(T))
    if (Named->getIdentifier() && isHidden(Named, *Inst.P))
      return false;
  // The saved copies are compared in every iteration but rarely written.
  // Declaring them volatile keeps them in memory rather than in registers,
  // which saves compile time in functions that have dozens of copies.
  bool InMemory = Storage.WholeProgram &&
                  (T->isIntegralOrEnumerationType() || T->isPointerType());
  const Code Declared = c::statement(declareValue(
      T, c::list({InMemory ? "volatile" : "", Copy}, " ").str(), Unit));
  if (Declared.empty())
    return false;
  if (!IsShared) {
    if (AfterVariable)
      Lines.AfterDeclaration[V].push_back(Declared);
    else if (Inst.P->IsLoop)
      Inst.Declarations.push_back(Declared);
    else
      Unit.Shared.line(Storage.declarePersistent(Declared));
  }
  const CopyCode Own = buildCopyCode(S, Value, Copy);
  if (Own.Differs.empty())
    return false;
  size_t Parts = Inst.State.size();
  if (Unit.Opts.Explain)
    addParts(Name, Value, T, Unit.Fresh, Context, Parts + MaxShownParts,
             Inst.State);
  if (!S.MaybeUninitialized) {
    Inst.Differs.push_back(Own.Differs);
    Inst.Save.push_back(Own.Save);
    return true;
  }
  Code &Flag = Flags[V->getCanonicalDecl()];
  if (Flag.empty()) {
    Flag = Unit.Fresh.fresh(Name + "_assigned");
    Lines.AtEntry.push_back(c::statements("int $0 = 0;", Flag));
  }
  for (; Parts < Inst.State.size(); ++Parts)
    Inst.State[Parts].IfAssigned = Flag;
  const Code FlagCopy = Unit.Fresh.fresh(Name + "_assigned_" + Number);
  Inst.Declarations.push_back(c::statements("int $0;", FlagCopy));
  Inst.Differs.push_back(
      c::quote("$0 != $1 || ($0 && $2)", Flag, FlagCopy, Own.Differs));
  Inst.Save.append({c::assign(FlagCopy, Flag), c::when(Flag, Own.Save)});
  return true;
}

} // namespace transver
