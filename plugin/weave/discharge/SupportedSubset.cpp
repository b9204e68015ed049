//===- SupportedSubset.cpp - The C that proofs are made for ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/SupportedSubset.h"
#include "analysis/value/MemoryFacts.h"
#include "output/ProgramFacts.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Attributes.h"
#include "support/ast/BitFields.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "weave/discharge/DestroyedLocks.h"
#include "weave/discharge/Purity.h"
#include "clang/AST/TypeOrdering.h"
#include "clang/Basic/Builtins.h"

using namespace clang;

namespace transver {
namespace {

bool isSupportedNode(const Stmt &S) {
  return isa<ImplicitCastExpr, DeclRefExpr, IntegerLiteral, BinaryOperator,
             UnaryOperator, ParenExpr, MemberExpr, ArraySubscriptExpr, CallExpr,
             CStyleCastExpr, AbstractConditionalOperator, OpaqueValueExpr,
             FullExpr, CharacterLiteral, StringLiteral, FloatingLiteral,
             ImaginaryLiteral, CXXBoolLiteralExpr, CXXNullPtrLiteralExpr,
             PredefinedExpr, CompoundLiteralExpr, InitListExpr,
             DesignatedInitExpr, ImplicitValueInitExpr,
             MaterializeTemporaryExpr, UnaryExprOrTypeTraitExpr, OffsetOfExpr,
             TypeTraitExpr, GenericSelectionExpr, ChooseExpr, StmtExpr,
             VAArgExpr, AtomicExpr, AddrLabelExpr>(S) ||
         isa<CompoundStmt, DeclStmt, NullStmt, IfStmt, SwitchStmt, SwitchCase,
             WhileStmt, DoStmt, ForStmt, BreakStmt, ContinueStmt, ReturnStmt,
             GotoStmt, IndirectGotoStmt, LabelStmt, AttributedStmt, GCCAsmStmt>(
             S);
}

/// The attributes that change no execution, followed by those that the analyses
/// know.
constexpr char SupportedAttributes[] =
    " always_inline analyzer_noreturn annotate artificial "
    "availability btf_decl_tag cold deprecated diagnose_if "
    "enum_extensibility error fallthrough flag_enum flatten format format_arg "
    "hot leaf likely loop maybe_unused minsize no_builtin "
    "no_instrument_function no_profile_instrument_function no_stack_protector "
    "nocommon nodebug nodiscard noescape noinline nomerge nonstring nothrow "
    "nounroll optnone retain sentinel tls_model unavailable unlikely "
    "unroll unused visibility warn_unused_result warning "
    "alias Alignas alignas aligned alloc_align alloc_size asm cleanup common "
    "const constructor destructor disable_sanitizer_instrumentation gnu_inline "
    "ifunc interrupt malloc may_alias mode ms_struct musttail no_sanitize "
    "no_sanitize_address no_sanitize_memory no_sanitize_thread nonnull "
    "Noreturn noreturn packed pure returns_nonnull returns_twice section "
    "transparent_union used weak weakref ";

bool isListed(StringRef Name, StringRef List) {
  return List.contains((" " + Name.trim('_') + " ").str());
}

/// Returns true if \p S has a `continue` for a loop around it.
bool continuesOutside(const Stmt *S) {
  return S && !isa<WhileStmt, DoStmt, ForStmt>(S) &&
         (isa<ContinueStmt>(S) ||
          llvm::any_of(S->children(), continuesOutside));
}

bool continuesInHeader(const Stmt &S) {
  if (const auto *For = dyn_cast<ForStmt>(&S))
    return continuesOutside(For->getCond()) || continuesOutside(For->getInc());
  if (const auto *While = dyn_cast<WhileStmt>(&S))
    return continuesOutside(While->getCond());
  return isa<DoStmt>(S) && continuesOutside(cast<DoStmt>(S).getCond());
}

/// Returns true if the initializer of the aggregate \p V has a call, and takes
/// the address of \p V.
bool mayEscapeWhileInitialized(const VarDecl &V) {
  return V.hasLocalStorage() && isa_and_nonnull<InitListExpr>(V.getInit()) &&
         containsNode<CallExpr>(V.getInit()) &&
         anyIn(V.getInit(), [&](const Stmt *S) {
           return addressedBy(*S) && variableOf(addressedBy(*S)) == &V;
         });
}

class SubsetChecker : public Visitor {
public:
  explicit SubsetChecker(ASTContext &Context) : Context(Context) {}
  LocatedReason Found;

  bool VisitStmt(Stmt *S) override {
    if (!isSupportedNode(*S))
      return reject(Twine("the construct ") + S->getStmtClassName(),
                    S->getBeginLoc());
    if (continuesInHeader(*S))
      return reject("a 'continue' in the header of a loop", S->getBeginLoc());
    if (const auto *With = dyn_cast<AttributedStmt>(S))
      HasTailCall |= hasSpecificAttr<MustTailAttr>(With->getAttrs());
    const auto *E = dyn_cast<Expr>(S);
    if (!E || E->getType().isNull())
      return true;
    if (const char *Form = findUnsupportedForm(*E))
      return reject(Form, E->getExprLoc());
    const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(E);
    const QualType T = Size ? Size->getTypeOfArgument() : E->getType();
    return Types.count(T) || checkType(T, E->getExprLoc());
  }

  bool VisitDeclStmt(DeclStmt *S) override {
    Declared.insert(S->decl_begin(), S->decl_end());
    return true;
  }

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    if (!Visitor::TraverseFunctionDecl(F))
      return false;
    if (F->getNumParams() && F->hasAttr<ConstructorAttr>())
      return reject("a constructor with parameters", F->getLocation());
    if (F->doesThisDeclarationHaveABody() &&
        std::exchange(HasTailCall, false) &&
        anyIn(F->getBody(), [](const Stmt *S) {
          const VarDecl *V =
              addressedBy(*S) ? variableOf(addressedBy(*S)) : nullptr;
          return V && V->hasLocalStorage();
        }))
      return reject("a tail call that ends addressed variables",
                    F->getLocation());
    if (F->doesThisDeclarationHaveABody() && breaksPurity(*F))
      return reject("a pure or const function that may have effects",
                    F->getLocation());
    // Verifiers give the condition of a statement no scope of its own.
    for (const Decl *D : F->decls())
      if (const auto *Tag = dyn_cast<TagDecl>(D);
          Tag && Tag->isCompleteDefinition() &&
          (isa<EnumDecl>(Tag) || Tag->getIdentifier()) && !Declared.count(Tag))
        return reject("a type that is defined in an expression",
                      D->getLocation());
    return true;
  }

  bool VisitNamedDecl(NamedDecl *D) override {
    const auto *V = dyn_cast<VarDecl>(D);
    if (const auto *P = dyn_cast<ParmVarDecl>(D);
        P && hasEffectInSize(P->getOriginalType()))
      return reject("a side effect in the type of a parameter",
                    D->getLocation());
    if (V && hasEffectInSize(Context.getBaseElementType(V->getType())))
      return reject("a side effect in the type of a pointer", D->getLocation());
    if (V && mayEscapeWhileInitialized(*V))
      return reject("a call that may access a variable in its initializer",
                    D->getLocation());
    if (V && V->isStaticLocal() && runsOutsideMain(*V))
      return reject("a start-up hook in a function", D->getLocation());
    return checkAttributes(*D);
  }

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const ValueDecl &D = *E->getDecl();
    if (!D.getIdentifier() || !Named.insert(&D).second)
      return true;
    const auto *F = dyn_cast<FunctionDecl>(&D);
    const auto *V = dyn_cast<VarDecl>(&D);
    if (F && F->getBuiltinID() >= Builtin::FirstTSBuiltin &&
        !isListed(F->getName().rsplit('_').second,
                  " dmb dsb isb lfence mfence nop pause sfence wfe wfi "))
      return reject("the intrinsic '" + F->getName() + "'", E->getLocation());
    if (F && !hasOwnBody(*F)) {
      Jumps |= has(*F, Trait::JumpsBack);
      Sorts |= has(*F, Trait::CallsComparator);
    }
    if (Jumps && Sorts)
      return reject("a jump that may leave a comparator", E->getLocation());
    if (F && F->isMultiVersion())
      return reject("a function with several versions", E->getLocation());
    if (F && isAlias(*F) && isNamed(F->getName()))
      return reject("an alias with the name of a library function",
                    E->getLocation());
    if (V && V->isExternallyVisible() && isOwnedBySystem(*V))
      return reject("the symbol '" + V->getName() + "'", E->getLocation());
    return checkAttributes(D);
  }

private:
  /// Returns false, which ends the traversal.
  bool reject(const Twine &What, SourceLocation At) {
    Found = LocatedReason("no prover supports " + What, At, Context);
    return false;
  }

  /// Returns true if the linker or the library gives \p V a meaning that its
  /// declaration does not show.
  static bool isOwnedBySystem(const VarDecl &V) {
    const StringRef Name = V.getName();
    return compat::startsWith(Name, "__start_") ||
           compat::startsWith(Name, "__stop_") ||
           isListed(Name, " daylight timezone ") ||
           (Name[0] == '_' && V.hasDefinition() && !isModelCode(V) &&
            isListed(Name,
                     " curbrk environ progname progname_full signgam tzname "));
  }

  /// Returns true if evaluating the variably modified type \p T has side
  /// effects.
  bool hasEffectInSize(QualType T) const {
    if (!T->isVariablyModifiedType() || T->isFunctionType() ||
        isa<TypedefType>(T))
      return false;
    const auto *Of = dyn_cast<TypeOfExprType>(T);
    const auto *Array = dyn_cast<VariableArrayType>(T);
    if (const Expr *E = Of      ? Of->getUnderlyingExpr()
                        : Array ? Array->getSizeExpr()
                                : nullptr;
        E && E->HasSideEffects(Context))
      return true;
    const QualType Inner =
        isa<ArrayType>(T)     ? cast<ArrayType>(T)->getElementType()
        : isa<PointerType>(T) ? T->getPointeeType()
                              : T.getSingleStepDesugaredType(Context);
    return Inner == T || hasEffectInSize(Inner);
  }

  /// Describes \p E if it is an unusual form of a supported kind of node.
  const char *findUnsupportedForm(const Expr &E) const {
    const auto HasEffect = [&](const Expr *Operand) {
      return Operand->HasSideEffects(Context);
    };
    if (usesDisputedBitField(E, Context))
      return DisputedBitField;
    if (const Expr *Target = assignedOrAddressedBy(&E))
      if (const VarDecl *V = namedVariable(Target);
          V && V->isExternallyVisible() &&
          isListed(V->getName(),
                   " environ program_invocation_name "
                   "program_invocation_short_name stderr stdin stdout ") &&
          V->getType()->isPointerType())
        return "a change of a pointer that the C library uses";
    if (const auto *Cast = dyn_cast<CStyleCastExpr>(&E))
      return Cast->getCastKind() == CK_ToUnion ? "a cast to a union"
             : hasEffectInSize(Cast->getTypeAsWritten())
                 ? "a side effect in the type of a cast"
                 : nullptr;
    if (const auto *Block = dyn_cast<StmtExpr>(&E);
        Block && !E.getType()->isVoidType() &&
        !isa<Expr>(Block->getSubStmt()->body_back()))
      return "a statement expression that does not end with its value";
    if (const auto *Block = dyn_cast<StmtExpr>(&E);
        Block && E.getType()->isPointerType() && containsNode<DeclStmt>(Block))
      if (const Expr *Array =
              getDecayedArray(cast<Expr>(Block->getSubStmt()->body_back()));
          Array && variableOf(Array) && variableOf(Array)->hasLocalStorage())
        return "a statement expression that yields a local array";
    if (const auto *B = dyn_cast<BinaryOperator>(&E);
        B && B->isAssignmentOp() && E.getType()->isRecordType() &&
        isInUnion(B->getLHS()) && isInUnion(B->getRHS()) &&
        selectionOf(B->getLHS()).Field !=
            selectionOf(B->getRHS()->IgnoreParenImpCasts()).Field)
      return "an assignment of structs that may overlap in a union";
    if (const auto *B = dyn_cast<BinaryOperator>(&E);
        B && B->hasStoredFPFeatures() && B->getType()->isFloatingType())
      return "a floating-point pragma";
    if (const auto *Call = dyn_cast<CallExpr>(&E);
        Call && Call->getDirectCallee() && Call->getNumArgs() &&
        !hasOwnBody(*Call->getDirectCallee()) &&
        has(*Call->getDirectCallee(), Trait::CallsComparator) &&
        mayCountCalls(*Call->getArg(Call->getNumArgs() - 1), Context))
      return "a comparator that may have effects";
    if (const auto *Next = dyn_cast<VAArgExpr>(&E);
        Next && HasEffect(Next->getSubExpr()))
      return "a side effect in the list of va_arg";
    if (const auto *Call = dyn_cast<CallExpr>(&E);
        Call &&
        (Call->isUnevaluatedBuiltinCall(Context) ||
         Call->getBuiltinCallee() == Builtin::BI__builtin_assume) &&
        Call->getBuiltinCallee() != Builtin::BI__builtin_constant_p &&
        llvm::any_of(Call->arguments(), HasEffect))
      return "a side effect in an argument that is not evaluated";
    // Only the result for the class of the last argument is evaluated.
    if (const auto *Call = dyn_cast<CallExpr>(&E);
        Call && Call->getBuiltinCallee() == Builtin::BI__builtin_fpclassify &&
        llvm::any_of(llvm::make_range(Call->arg_begin(), Call->arg_end() - 1),
                     HasEffect))
      return "a side effect in an argument that may not be evaluated";
    return nullptr;
  }

  bool checkAttributes(const Decl &D) {
    for (const Attr *A : D.attrs()) {
      if (isa<PragmaClangDataSectionAttr, PragmaClangRelroSectionAttr,
              PragmaClangRodataSectionAttr>(A))
        return reject("'#pragma clang section'", D.getLocation());
      if (A->isImplicit() || isa<AsmLabelAttr>(A) ||
          Context.getSourceManager().isInSystemHeader(A->getLocation()))
        continue;
      const auto *Mode = dyn_cast<ModeAttr>(A);
      if (!isListed(A->getSpelling(), SupportedAttributes) ||
          (Mode && !isListed(Mode->getMode()->getName(),
                             " QI HI SI DI TI byte word pointer ")))
        return reject(Twine("this attribute '") + A->getSpelling() + "'",
                      A->getLocation());
    }
    return true;
  }

  bool checkType(QualType T, SourceLocation At) {
    if (!Types.insert(T).second)
      return true;
#if CLANG_VERSION_MAJOR >= 19
    if (T->isCountAttributedType())
      return reject("this attribute 'counted_by'", At);
#endif
    for (const auto *Alias = T->getAs<TypedefType>(); Alias;
         Alias = Alias->desugar()->getAs<TypedefType>())
      if (!checkAttributes(*Alias->getDecl()))
        return false;
    if (!isSupportedType(T))
      return reject("the type '" + T.getAsString() + "'", At);
    if (T->isPointerType())
      return T->getPointeeType()->isRecordType() ||
             checkType(T->getPointeeType(), At);
    if (const ArrayType *Array = Context.getAsArrayType(T))
      return checkType(Array->getElementType(), At);
    const RecordDecl *Record = T->getAsRecordDecl();
    return !Record ||
           (checkAttributes(*Record) &&
            llvm::all_of(Record->fields(), [&](const FieldDecl *F) {
              return Record->isUnion() && !F->getType()->isPointerType() &&
                             Context.hasSameType(F->getType(),
                                                 Context.getBuiltinVaListType())
                         ? reject("a va_list in a union", At)
                         : checkAttributes(*F) && checkType(F->getType(), At);
            }));
  }

  bool isSupportedType(QualType T) const {
    if (T.hasAddressSpace())
      return false;
    if (const auto *Complex = T->getAs<ComplexType>())
      return Context.getTypeSize(Complex->getElementType()) <= 64 &&
             isSupportedType(Complex->getElementType());
    if (const auto *Atomic = T->getAs<AtomicType>())
      return Atomic->getValueType()->isScalarType() &&
             isSupportedType(Atomic->getValueType());
    if (T->isRealFloatingType())
      return Context.getTypeSize(T) >= 32;
    return (T->isBuiltinType() && T->isIntegerType()) || T->isEnumeralType() ||
           T->isVoidType() || T->isNullPtrType() || T->isPlaceholderType() ||
           T->isPointerType() || T->isArrayType() || T->isFunctionType() ||
           T->isRecordType();
  }

  ASTContext &Context;
  llvm::DenseSet<QualType> Types;
  llvm::DenseSet<const Decl *> Declared, Named;

  bool Jumps = false, Sorts = false;
  bool HasTailCall = false; ///< In the current function.
};

} // namespace

LocatedReason findUnsupportedConstruct(ASTContext &Context) {
  if (const CallExpr *Call = findThreadAfterDestruction(Context))
    return {"no prover supports a thread that starts after a lock is destroyed",
            Call->getExprLoc(), Context};
  SubsetChecker Checker(Context);
  for (Decl *D : findReachableDecls(Context)) {
    const auto *V = dyn_cast<VarDecl>(D);
    const auto *F = dyn_cast<FunctionDecl>(D);
    if ((V ? !isModelCode(*V) : F && !isModelCode(*F)) &&
        !Checker.TraverseDecl(D))
      break;
  }
  return Checker.Found;
}

} // namespace transver
