//===- Program.cpp - What the slicer knows about a program ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/slice/Program.h"
#include "analysis/effects/AddressDependence.h"
#include "cfa/EvaluationOrder.h"
#include "output/Boilerplate.h"
#include "output/ProgramFacts.h"
#include "passes/lower/Pass.h"
#include "shared/ModelLimits.h"
#include "support/Compat.h"
#include "support/Inputs.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Reached.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/Builtins.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver::slice {

SmallVector<const Expr *, 4> operandsOf(const Expr *E,
                                        const ASTContext &Context) {
  const auto *Call = dyn_cast<CallExpr>(E);
  if (isa<StmtExpr>(E) || (Call && Call->isUnevaluatedBuiltinCall(Context)))
    return {};
  if (const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(E))
    if (Size->getKind() != UETT_SizeOf ||
        !Size->getTypeOfArgument()->isVariableArrayType())
      return {};
  if (const auto *Choice = dyn_cast<BinaryConditionalOperator>(E))
    return {Choice->getCommon(), Choice->getFalseExpr()};
  if (const auto *B = dyn_cast<BinaryOperator>(E); B && takesRightFirst(*B))
    return {B->getRHS(), B->getLHS()};
  SmallVector<const Expr *, 4> Operands;
  for (const Stmt *Child : E->children())
    // A range designator repeats its initializer.
    if (Child && (Operands.empty() || Operands.back() != Child))
      Operands.push_back(cast<Expr>(Child));
  return Operands;
}

bool isShortCircuit(const Expr *E) {
  const auto *B = dyn_cast<BinaryOperator>(E);
  return B ? B->isLogicalOp() : isa<AbstractConditionalOperator>(E);
}

SmallVector<const Expr *, 1> arraySizesOf(const VarDecl &V) {
  SmallVector<const Expr *, 1> Sizes;
  for (QualType T = V.getType();
       const auto *Array = dyn_cast<ArrayType>(T.getTypePtr());
       T = Array->getElementType())
    if (const auto *Variable = dyn_cast<VariableArrayType>(Array))
      Sizes.push_back(Variable->getSizeExpr());
  return Sizes;
}

const Expr *resultOf(const StmtExpr &E) {
  return E.getType()->isVoidType()
             ? nullptr
             : dyn_cast<Expr>(E.getSubStmt()->body_back());
}

static bool isErrorFunction(const FunctionDecl &F) {
  return F.getName() == "reach_error" || F.getName() == "__VERIFIER_error" ||
         F.getName() == ViolationMacro ||
         (!F.hasBody() && (has(F, Trait::Asserts) ||
                           compat::startsWith(F.getName(), ModelLimitPrefix)));
}

static bool isSupported(const Stmt *S) {
  if (const auto *Attributed = dyn_cast<AttributedStmt>(S))
    return isa<NullStmt>(Attributed->getSubStmt());
  if (const auto *Asm = dyn_cast<GCCAsmStmt>(S))
    return !Asm->isAsmGoto();
  if (const auto *E = dyn_cast<StmtExpr>(S))
    return E->getType()->isVoidType() || resultOf(*E);
  if (const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(S))
    return !Size->isArgumentType() ||
           !Size->getArgumentType()->isVariablyModifiedType();
  if (isa<ExplicitCastExpr, CompoundLiteralExpr, VAArgExpr>(S))
    return !cast<Expr>(S)->getType()->isVariablyModifiedType();
  return isBranch(S) || isJump(S) ||
         isa<CompoundStmt, NullStmt, DeclStmt, LabelStmt, SwitchCase,
             DeclRefExpr, ImplicitCastExpr, UnaryOperator, BinaryOperator,
             AbstractConditionalOperator, CallExpr, MemberExpr,
             ArraySubscriptExpr, IntegerLiteral, CharacterLiteral,
             FloatingLiteral, ImaginaryLiteral, StringLiteral, PredefinedExpr,
             ConstantExpr, InitListExpr, ImplicitValueInitExpr, OffsetOfExpr,
             TypeTraitExpr, AddrLabelExpr, AtomicExpr, CXXBoolLiteralExpr,
             CXXNullPtrLiteralExpr>(S);
}

/// Returns true if a callee may obtain a function from \p Argument.
static bool mayCarryFunction(const Expr *Argument) {
  QualType T = Argument->IgnoreParenCasts()->getType();
  while (T->isPointerType() || T->isArrayType())
    T = QualType(T->getPointeeOrArrayElementType(), 0);
  return !T->isArithmeticType() || Argument->getType()->isFunctionPointerType();
}

/// Returns true if \p F belongs to the system, and takes a callback that it may
/// call outside of any call of unknown code.
static bool mayDeferCallback(const FunctionDecl &F) {
  return !has(F, Trait::CallsComparator) &&
         (isNamed(F.getName()) || compat::startsWith(F.getName(), "__cxa_") ||
          compat::startsWith(F.getName(), "pthread_") ||
          F.getASTContext().getSourceManager().isInSystemHeader(
              F.getCanonicalDecl()->getLocation())) &&
         llvm::any_of(F.parameters(), [](const ParmVarDecl *P) {
           return P->getType()->isFunctionPointerType();
         });
}

/// Returns true if the C library may access a global named \p Name, even if the
/// program defines it.
static bool isLibraryVariable(StringRef Name) {
  static const llvm::Regex Names(
      "^(_[^_].*|opt(arg|ind|err|opt|reset)|(h_)?errno|_*environ|signgam|"
      "_*(timezone|daylight|tzname)|error_.*|getdate_err|program_invocation.*|"
      "argp_.*|obstack_.*|re_syntax_options|std(in|out|err))$");
  return Names.match(Name);
}

Program::Program(ASTContext &Context, bool IsAbstract)
    : Context(Context), Unit(Context), IsAbstract(IsAbstract) {
  if (IsAbstract && inputFor(Context.IntTy).empty())
    refuse("its own '__VERIFIER_nondet_int'", {});
  const FunctionDecl *Main = functionNamed("main", Context);
  if (!Main || !Main->hasBody(Main)) {
    refuse("no main function", {});
    return;
  }
  const Decls Reachable = reachedFrom(*Main);
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (isa<FileScopeAsmDecl>(D) || runsOutsideMain(*D) ||
        (F && llvm::any_of(F->decls(), [](const Decl *Local) {
           return runsOutsideMain(*Local);
         })))
      refuse("code that runs outside of main", D->getLocation());
    if (F && F->isExternallyVisible() && hasOwnBody(*F) &&
        has(*F, Trait::IsReplaceableAllocator))
      refuse("its own allocator", D->getLocation());
    if (!Reachable.count(D) || (F && isErrorFunction(*F)))
      continue;
    if (F) {
      Definitions.push_back(F);
      for (const ParmVarDecl *Parameter : F->parameters())
        scanDeclaration(*Parameter);
    }
    scan(F ? F->getBody() : cast<VarDecl>(D)->getInit());
  }
  for (const FunctionDecl *F : Definitions)
    for (const Decl *D : F->decls())
      if (const auto *Tag = dyn_cast<TagDecl>(D);
          Tag && Tag->isThisDeclarationADefinition() &&
          (Tag->getIdentifier() || Tag->isEnum()) && !DeclaredTags.count(D))
        refuse("a type definition outside of a declaration", D->getLocation());
  for (const FunctionDecl *F : TakenFunctions)
    if (F->hasBody(F))
      Callbacks.push_back(F);
  LeaksCallbacks |= llvm::any_of(Calls, [&](const CallExpr *Call) {
    return llvm::any_of(Call->arguments(), mayCarryFunction) &&
           calleesOf(*Call).MayBeUnknown;
  });
  ForgesPointers |= !IsAbstract && findAddressDependence(Context);
}

void Program::refuse(StringRef Construct, SourceLocation At) {
  if (!Unsupported.empty())
    return;
  Unsupported = Construct.str();
  UnsupportedAt = At;
}

void Program::scan(const Stmt *S) {
  if (!S)
    return;
  const auto *E = dyn_cast<Expr>(S);
  if (E)
    S = E = E->IgnoreParens();
  if (!isSupported(S))
    return refuse("an unsupported statement or expression", S->getBeginLoc());
  Addresses.visit(*S);
  if (!E) {
    if (IsAbstract && isa<SwitchStmt>(S) &&
        inputFor(conditionOf(S)->getType()).empty())
      refuse("a switch on a type without an input function", S->getBeginLoc());
    if (const auto *Asm = dyn_cast<GCCAsmStmt>(S))
      scanAssembly(*Asm);
    if (const auto *Declaration = dyn_cast<DeclStmt>(S))
      for (const Decl *D : Declaration->decls())
        scanDeclaration(*D);
    for (const Stmt *Child : S->children())
      scan(Child);
    return;
  }

  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    scanCast(*Cast);
  } else if (const auto *Member = dyn_cast<MemberExpr>(E)) {
    if (const QualType T = selectionOf(Member).wholeType(); T->isUnionType())
      markPunned(T);
  } else if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    if (B->isEqualityOp())
      for (const Expr *Operand : {B->getLHS(), B->getRHS()})
        if (isa<ExplicitCastExpr>(Operand))
          Harmless.insert(Operand);
  } else if (const auto *Call = dyn_cast<CallExpr>(E)) {
    Calls.push_back(Call);
    // Slicing changes what the compiler knows about a constant variable.
    if (!IsAbstract && Call->isUnevaluatedBuiltinCall(Context))
      forEachIn(Call, [&](const Stmt *Each) {
        if (const auto *Ref = dyn_cast<DeclRefExpr>(Each);
            Ref && Ref->getType().isConstQualified())
          refuse("a compile-time test of a variable", Ref->getLocation());
      });
    if (Call->getDirectCallee())
      Harmless.insert(Call->getCallee()->IgnoreParenImpCasts());
  } else if (const auto *Ref = dyn_cast<DeclRefExpr>(E)) {
    scanReference(*Ref);
  } else if (const auto *Label = dyn_cast<AddrLabelExpr>(E)) {
    AddressTakenLabels.insert(Label->getLabel());
  } else if (const auto *Block = dyn_cast<StmtExpr>(E)) {
    scan(Block->getSubStmt());
  }
  for (const Expr *Operand : operandsOf(E, Context))
    scan(Operand);
}

void Program::scanCast(const CastExpr &Cast) {
  const CastKind Kind = Cast.getCastKind();
  if (Harmless.erase(&Cast) ||
      (Kind != CK_BitCast && Kind != CK_IntegralToPointer &&
       Kind != CK_PointerToIntegral))
    return;
  ForgesPointers |= Kind == CK_IntegralToPointer;
  for (QualType T : {Cast.getType(), Cast.getSubExpr()->getType()}) {
    if (T->isFunctionPointerType())
      CastFunctionTypes.insert(
          T->getPointeeType().getCanonicalType().getTypePtr());
    if (T->isPointerType())
      markPunned(T->getPointeeType());
  }
}

void Program::markPunned(QualType T) {
  T = Context.getBaseElementType(T).getCanonicalType();
  if (T->isFunctionPointerType())
    T = T->getPointeeType();
  if (PunnedTypes.insert(T.getTypePtr()).second && T->isRecordType())
    for (const FieldDecl *Field : T->getAsRecordDecl()->fields())
      markPunned(Field->getType());
}

void Program::scanDeclaration(const Decl &D) {
  if (isa<TagDecl>(D))
    DeclaredTags.insert(&D);
  if (cleanupOf(D))
    refuse("a cleanup function", D.getLocation());
  QualType T;
  if (const auto *Typedef = dyn_cast<TypedefNameDecl>(&D)) {
    T = Typedef->getUnderlyingType();
  } else if (const auto *Parameter = dyn_cast<ParmVarDecl>(&D)) {
    const auto *Array =
        Context.getAsVariableArrayType(Parameter->getOriginalType());
    const bool IsPlain =
        !Array || isa<DeclRefExpr>(Array->getSizeExpr()->IgnoreParenImpCasts());
    T = IsPlain ? Parameter->getType().getCanonicalType()
                : Parameter->getOriginalType();
  } else if (const auto *V = dyn_cast<VarDecl>(&D)) {
    for (T = V->getType(); isa<ArrayType>(T.getTypePtr());)
      T = cast<ArrayType>(T.getTypePtr())->getElementType();
  }
  if (!T.isNull() && T->isVariablyModifiedType())
    refuse("a variably modified type other than an array", D.getLocation());
}

void Program::scanReference(const DeclRefExpr &Ref) {
  const bool Escapes = !Harmless.erase(&Ref);
  const ValueDecl *D = Ref.getDecl();
  if (isAlias(*D))
    refuse("an alias", Ref.getLocation());
  if (const auto *V = dyn_cast<VarDecl>(D)) {
    if (!V->hasDefinition() && (compat::startsWith(V->getName(), "__start_") ||
                                compat::startsWith(V->getName(), "__stop_")))
      refuse("a table in a linker section", Ref.getLocation());
    LeaksCallbacks |= V->hasGlobalStorage() &&
                      V->getType()->isFunctionPointerType() &&
                      (!V->hasDefinition() || isLibraryVariable(V->getName()));
    if (V->hasAttr<AsmLabelAttr>())
      AddressTaken.insert(V->getCanonicalDecl());
    if (V->getMostRecentDecl()->hasAttr<AsmLabelAttr>() &&
        V->getStorageClass() != SC_Register)
      refuse("an alias", Ref.getLocation());
  }
  const auto *F = dyn_cast<FunctionDecl>(D);
  if (!F)
    return;
  if (Escapes)
    TakenFunctions.insert(F->getCanonicalDecl());
  if (Escapes && IsAbstract &&
      llvm::any_of(F->parameters(), [](const ParmVarDecl *P) {
        return P->getType()->isRecordType() &&
               !isVisibleAtFileScope(P->getType());
      }))
    refuse("a parameter of an unnamed type", Ref.getLocation());
  if (Escapes && isErrorFunction(*F))
    refuse("a pointer to the error function", Ref.getLocation());
  if (F->hasBody() || isErrorFunction(*F))
    return;
  const CallGraph &Graph = CallGraph::get(Unit);
  if (Graph.nodeOf(*F) == Graph.externalNode()) {
    CallsUnknownCode = true;
    ImportsFunctions |= F->getReturnType()->isVoidPointerType() ||
                        F->getReturnType()->isFunctionPointerType();
  }
  if ((Graph.nodeOf(*F) == Graph.externalNode() || F->isNoReturn()) &&
      !has(F->getName(), External::NoReturn) &&
      functionNamed(RunHandlersFunction, Context))
    refuse("a function that may run the exit handlers", Ref.getLocation());
  if (Graph.isFunction(Graph.nodeOf(*F)) ||
      hasSignificantAsmLabel(*F->getMostRecentDecl()))
    refuse("an alias", Ref.getLocation());
  const Trait Irregular[] = {Trait::StartsAsyncCode, Trait::StartsThreads,
                             Trait::ReturnsTwice, Trait::RegistersExitHandler,
                             Trait::ChangesRoundingMode};
  const StringRef Name = F->getName();
  if (StringRef Plain = Name; Plain.consume_front("__builtin_"))
    if (const FunctionDecl *Own = functionNamed(Plain, Context);
        Own && hasOwnBody(*Own) && Own->isExternallyVisible() &&
        !Own->isInlined())
      refuse("its own definition of a builtin", Ref.getLocation());
  // Such a call gets its conventional type only with the library models.
  if (IsAbstract && F->isImplicit() &&
      compat::startsWith(Name, "__VERIFIER_nondet_") &&
      Name != "__VERIFIER_nondet_int")
    refuse("an undeclared input function", Ref.getLocation());
  // These observe floating-point operations, or lead to hidden calls.
  static const llvm::Regex Others(
      "^(fetest|feget|fopencookie|funopen|dlv?sym|register_printf_)");
  if (externalOf(*F) == External::Jumps || F->hasAttr<ReturnsTwiceAttr>() ||
      Others.match(Name) || mayDeferCallback(*F) ||
      llvm::any_of(Irregular, [&](Trait T) { return has(*F, T); }))
    refuse(("a call of '" + Name + "'").str(), Ref.getLocation());
}

void Program::scanAssembly(const GCCAsmStmt &Asm) {
  ForgesPointers = true;
  const auto IsPart = [](char C) { return llvm::isAlnum(C) || C == '_'; };
  std::string Text = Asm.generateAsmString(Context);
  // A wrapper often has the name of its instruction, as in `inb %w1, %b0`.
  static const llvm::Regex Mnemonic("(^|[\n;])[ \t]*[a-z]+( [(]?[$]|$)");
  while (Mnemonic.match(Text))
    Text = Mnemonic.sub(" $ ", Text);
  for (StringRef Rest = Text; !(Rest = Rest.drop_until(IsPart)).empty();
       Rest = Rest.drop_while(IsPart))
    for (const NamedDecl *D : lookupGlobal(Rest.take_while(IsPart), Context)) {
      if (const auto *V = dyn_cast<VarDecl>(D))
        AddressTaken.insert(V->getCanonicalDecl());
      if (const auto *F = dyn_cast<FunctionDecl>(D);
          F && (F->hasBody() || isErrorFunction(*F)))
        refuse("assembly code that names a function", Asm.getAsmLoc());
    }
}

const StatementGraph &Program::graphOf(const FunctionDecl &Definition) {
  auto &Graph = Graphs[&Definition];
  if (!Graph)
    Graph = std::make_unique<StatementGraph>(Definition);
  return *Graph;
}

Program::Callees Program::calleesOf(const CallExpr &Call) {
  Callees Result;
  const CallGraph &Graph = CallGraph::get(Unit);
  const auto Add = [&](const FunctionDecl *F) {
    if (isErrorFunction(*F))
      return;
    if (F->hasBody(F))
      return Result.Defined.push_back(F);
    Result.MayBeExternal = true;
    Result.MayBeUnknown |= Graph.nodeOf(*F) == Graph.externalNode();
    Result.MayCallBack |= Result.MayBeUnknown && LeaksCallbacks;
  };
  if (const FunctionDecl *F = Call.getDirectCallee()) {
    Add(F);
    return Result;
  }
  const QualType Type = Call.getCallee()->getType()->getPointeeType();
  const auto IsCast = [&](QualType T) {
    return T->isFunctionNoProtoType() ||
           CastFunctionTypes.count(T.getCanonicalType().getTypePtr());
  };
  const auto IsPunned = [&](QualType T) {
    return PunnedTypes.count(T.getCanonicalType().getTypePtr());
  };
  Result.MayBeExternal = CallsUnknownCode;
  Result.MayBeUnknown = ImportsFunctions;
  Result.MayCallBack = ImportsFunctions && LeaksCallbacks;
  for (const FunctionDecl *F : TakenFunctions)
    if ((IsCast(Type) && IsCast(F->getType())) ||
        (IsPunned(Type) && IsPunned(F->getType()) &&
         CallTargets::acceptsArguments(*F, Call.getNumArgs())) ||
        Context.typesAreCompatible(Type, F->getType()))
      Add(F);
  return Result;
}

Role Program::roleOf(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  return F ? roleOf(*F) : Role::Ordinary;
}

Role Program::roleOf(const FunctionDecl &F) {
  // The provisional entry makes a recursive function ordinary.
  const auto [Known, IsNew] =
      Roles.try_emplace(F.getCanonicalDecl(), Role::Ordinary);
  if (!IsNew)
    return Known->second;
  Role Result = Role::Ordinary;
  if (isErrorFunction(F))
    Result = Role::Check;
  else if (const FunctionDecl * Definition; F.hasBody(Definition))
    Result = classifyGuard(*Definition);
  else if (has(F, Trait::Assumes) || F.getName() == "__VERIFIER_assume" ||
           (externalOf(F) == External::NoReturn && isNamed(F.getName())))
    Result = Role::Halt;
  return Roles[F.getCanonicalDecl()] = Result;
}

Role Program::classifyGuard(const FunctionDecl &Definition) {
  bool IsGuard = Definition.getReturnType()->isVoidType() &&
                 !Definition.isMain() &&
                 !TakenFunctions.count(Definition.getCanonicalDecl());
  Role Result = Role::Ordinary;
  for (const StatementGraph::Step &Step : graphOf(Definition).steps()) {
    IsGuard &= Step.Spins || !Step.Repeats;
    if (Step.Spins)
      Result = Role::Halt;
  }
  forEachIn(IsGuard ? Definition.getBody() : nullptr, [&](const Stmt *S) {
    IsGuard &= !targetOf(S) && !isa<AsmStmt, AtomicExpr>(S);
    if (const auto *Call = dyn_cast<CallExpr>(S); Call && IsGuard) {
      IsGuard = roleOf(*Call) != Role::Ordinary;
      Result = std::max(Result, roleOf(*Call));
    }
  });
  return IsGuard ? Result : Role::Ordinary;
}

bool Program::isExposed(const VarDecl &V) const {
  if (AddressTaken.count(V.getCanonicalDecl()) ||
      V.getType().isVolatileQualified() ||
      V.getMostRecentDecl()->hasAttr<SectionAttr>())
    return true;
  if (!V.hasGlobalStorage() || !V.hasExternalFormalLinkage())
    return false;
  return !V.hasDefinition() || isLibraryVariable(V.getName()) ||
         (CallsUnknownCode && llvm::any_of(V.redecls(), [](const VarDecl *D) {
            return D->hasExternalStorage();
          }));
}

StringRef Program::inputFor(QualType T) {
  const auto [Known, IsNew] =
      Inputs.try_emplace(T.getCanonicalType().getTypePtr());
  if (!IsNew || !T->isArithmeticType())
    return Known->second;
  T = bare(T, Context);
  const std::string Name = ("__VERIFIER_nondet_" + inputName(T)).str();
  const FunctionDecl *F = functionNamed(Name, Context);
  if (!inputName(T).empty() &&
      (!F || (!F->hasBody() && F->param_empty() &&
              Context.hasSameType(F->getReturnType(), T))))
    Known->second = Name;
  return Known->second;
}

bool Program::isScalar(const Expr *E) {
  const auto IsNumber = [&](const Expr *Each) {
    return !inputFor(Each->getType()).empty();
  };
  if (!IsNumber(E) || isa<VAArgExpr, AtomicExpr, InitListExpr>(E))
    return false;
  if (const Expr *LValue = E->isGLValue() ? E : targetOf(E))
    if (const VarDecl *V = namedVariable(LValue); !V || !isScalar(*V))
      return false;
  if (const auto *Call = dyn_cast<CallExpr>(E)) {
    const FunctionDecl *F = Call->getDirectCallee();
    return F && !isErrorFunction(*F) &&
           (F->hasBody() || F->getBuiltinID() == Builtin::BI__builtin_expect);
  }
  // A bit-field is not promoted like another value of its type.
  if (const auto *Cast = dyn_cast<CastExpr>(E))
    if (Cast->getSubExpr()->getSourceBitField())
      return false;
  const auto *B = dyn_cast<BinaryOperator>(E);
  return (B && B->isCommaOp()) ||
         llvm::all_of(operandsOf(E, Context), IsNumber);
}

} // namespace transver::slice
