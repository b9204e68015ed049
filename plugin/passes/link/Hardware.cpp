//===- Hardware.cpp - The environment of bare-metal programs --------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Rewrites firmware so that verifiers, and executions without the device, see
// what the hardware and interrupt handlers may do:
//
// - A read of a volatile object yields an input. Local variables whose address
//   is not taken are ordinary memory.
// - A volatile access to a numeric address goes to a scratch object.
// - Assembly code without an effect on memory is removed, and its outputs are
//   inputs.
//
//===----------------------------------------------------------------------===//

#include "passes/link/Rewrites.h"
#include "shared/Targets.h"
#include "support/Inputs.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "clang/Basic/TargetInfo.h"
#include "clang/Lex/Lexer.h"
#include "llvm/ADT/SetVector.h"
#include <optional>
#include <set>

using namespace clang;

namespace transver {
namespace {

/// Returns the value of the pointer \p E if it is a constant number.
std::optional<uint64_t> numericAddress(const Expr &E,
                                       const ASTContext &Context) {
  Expr::EvalResult R;
  if (E.isPRValue() && E.getType()->isPointerType() &&
      E.EvaluateAsRValue(R, Context) && R.Val.isLValue() &&
      !R.Val.getLValueBase())
    return R.Val.getLValueOffset().getQuantity();
  return std::nullopt;
}

/// Returns true for addresses like that in a hand-written offsetof().
bool isBasedOnNull(const Stmt *S) {
  const auto *Cast = dyn_cast_or_null<CastExpr>(S);
  if (Cast && Cast->getCastKind() == CK_IntegralToPointer)
    return false;
  return (Cast && Cast->getCastKind() == CK_NullToPointer) ||
         (S && llvm::any_of(S->children(), isBasedOnNull));
}

/// Returns true if the lvalue \p E lies in a union with a volatile member.
bool overlapsVolatile(const Expr *E) {
  const Selection Part = selectionOf(E);
  const RecordDecl *Record = Part.Field ? Part.Field->getParent() : nullptr;
  return (Record && Record->isUnion() && Record->hasVolatileMember()) ||
         (Part.Whole && overlapsVolatile(Part.Whole));
}

/// If \p S is an atomic builtin, returns the address that it accesses.
const Expr *atomicOperand(const Stmt &S) {
  if (const auto *Atomic = dyn_cast<AtomicExpr>(&S))
    return Atomic->getPtr();
  const auto *Call = dyn_cast<CallExpr>(&S);
  return Call && Call->getBuiltinCallee() && Call->getNumArgs() &&
                 Call->getDirectCallee()->getName().contains("__sync_")
             ? Call->getArg(0)
             : nullptr;
}

/// Finds the volatile accesses of a unit, and the addresses that it uses.
struct HardwareUses : Visitor {
  explicit HardwareUses(const ASTContext &Context) : Context(Context) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    return (!F->isExternallyVisible() && F->isInlined() && !F->isUsed()) ||
           Visitor::TraverseFunctionDecl(F);
  }

  bool VisitStmt(Stmt *S) override {
    if (isa<GCCAsmStmt>(S))
      Accesses.insert({S, nullptr});
    // The operand is a pointer, so the access counts as not modeled.
    if (const Expr *Pointer = atomicOperand(*S);
        Pointer && Pointer->getType()->isPointerType() &&
        Pointer->getType()->getPointeeType().isVolatileQualified())
      Accesses.insert({S, Pointer});
    if (const auto *Member = dyn_cast<MemberExpr>(S))
      if (const auto *Union =
              dyn_cast<RecordDecl>(Member->getMemberDecl()->getDeclContext());
          Union && Union->isUnion())
        for (const FieldDecl *Field : Union->fields())
          ExposesAddresses |= Field->getType()->isPointerType();
    if (const Expr *Target = targetOf(S))
      noteAccess(*cast<Expr>(S), *Target);
    if (const auto *U = dyn_cast<UnaryOperator>(S);
        U && U->getOpcode() == UO_AddrOf)
      noteAddress(*U, *U->getSubExpr());
    return true;
  }

  bool VisitCastExpr(CastExpr *E) override {
    const CastKind Kind = E->getCastKind();
    if (Kind == CK_LValueToRValue)
      noteAccess(*E, *E->getSubExpr());
    else if (Kind == CK_ArrayToPointerDecay || Kind == CK_IntegralToPointer)
      noteAddress(*E, *E->getSubExpr());
    else if (Kind == CK_PointerToIntegral)
      ExposesAddresses |= !numericAddress(*E->getSubExpr(), Context);
    else if (Kind == CK_BitCast && E->getType()->isPointerType())
      ExposesAddresses |=
          E->getType()->getPointeeType()->isPointerType() !=
          E->getSubExpr()->getType()->getPointeeType()->isPointerType();
    return true;
  }

  void noteAccess(const Expr &Operation, const Expr &LValue) {
    const RecordDecl *Record = LValue.getType()->getAsRecordDecl();
    if (LValue.getType().isVolatileQualified() || overlapsVolatile(&LValue) ||
        (Record && Record->hasVolatileMember()))
      Accesses.insert({&Operation, &LValue});
  }

  void noteAddress(const Expr &Pointer, const Expr &Operand) {
    if (const uint64_t Address = numericAddress(Pointer, Context).value_or(0);
        Address && !isBasedOnNull(&Pointer))
      Devices.insert(Address);
    if (const auto *Ref = dyn_cast<DeclRefExpr>(rootOf(&Operand).Object))
      AddressTaken.insert(Ref->getDecl());
  }

  const ASTContext &Context;
  /// Each operation with its volatile operand, outer ones first. An assembly
  /// statement has no operand.
  llvm::SetVector<std::pair<const Stmt *, const Expr *>> Accesses;
  std::set<uint64_t> Devices; ///< The constant numeric addresses.
  llvm::DenseSet<const Decl *> AddressTaken;
  /// A computed number may be the address of one of the program's objects.
  bool ExposesAddresses = false;
};

class HardwareRewriter {
public:
  HardwareRewriter(RewrittenUnit &Unit, bool HasBounds)
      : Unit(Unit), HasBounds(HasBounds) {}

  void run() {
    Uses.TraverseDecl(Context.getTranslationUnitDecl());
    // Of two edits of the same tokens, the inner one must come first.
    for (const auto &[Operation, LValue] : llvm::reverse(Uses.Accesses)) {
      if (LValue)
        rewriteAccess(*Operation, *LValue);
      else
        rewriteAssembly(*cast<GCCAsmStmt>(Operation));
    }
  }

private:
  /// Instantiates \p Part of added.c, unless an equal helper exists, and
  /// returns its name. Messages omit the calls of functions with such a name.
  std::string helper(StringRef Part, std::vector<c::Substitution> With = {},
                     const std::string &File = "hardware") {
    const auto [Known, IsNew] = Helpers.try_emplace(
        File + added(Part, With).str(),
        (SignalPointPrefix + Part + Twine(Helpers.size())).str());
    const std::string Placeholder = Part.upper();
    With.push_back({Placeholder, Known->second});
    if (IsNew)
      Unit.addHelper(File, Part, With);
    return Known->second;
  }

  static QualType plainType(QualType T) {
    T = T.getCanonicalType().getUnqualifiedType();
    const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl());
    return Enum ? Enum->getIntegerType() : T;
  }
  static bool hasInput(QualType T) { return !inputName(plainType(T)).empty(); }

  /// Returns the name under which a counterexample shows the values of \p E.
  std::string shownName(const Expr &E) const {
    const SourceManager &SM = Context.getSourceManager();
    std::string Name =
        Lexer::getSourceText(SM.getExpansionRange(E.getSourceRange()), SM,
                             Context.getLangOpts())
            .take_front(60)
            .str();
    // The name becomes a file name in a line marker.
    llvm::erase_if(Name, [](char C) {
      return !llvm::isPrint(C) || StringRef("\"\\/").contains(C);
    });
    return "=volatile " + Name;
  }

  /// Returns the helper \p Part that reads an input for \p LValue.
  std::string inputHelper(StringRef Part, const Expr &LValue,
                          std::vector<c::Substitution> With = {}) {
    const QualType T = plainType(LValue.getType());
    With.push_back({"TYPE", typeName(T, Context)});
    With.push_back({"INPUT", ("__VERIFIER_nondet_" + inputName(T)).str()});
    return helper(Part, std::move(With), shownName(LValue));
  }

  void rewriteAccess(const Stmt &Operation, const Expr &LValue) {
    const Expr *Object = rootOf(&LValue).Object;
    if (const auto *Ref = dyn_cast<DeclRefExpr>(Object))
      if (const auto *V = dyn_cast<VarDecl>(Ref->getDecl());
          V && V->hasLocalStorage() && !Uses.AddressTaken.count(V))
        return;
    const auto *Assignment = dyn_cast<BinaryOperator>(&Operation);
    if (Assignment && Assignment->getOpcode() == BO_Assign)
      return redirect(*Object);
    const bool IsLoad = isa<CastExpr>(Operation),
               IsPure = !LValue.HasSideEffects(Context);
    if (!hasInput(LValue.getType()) ||
        (!IsLoad && !IsPure && LValue.refersToBitField())) {
      if (HasBounds)
        Unit.replace(Operation, c::quote("($0(), $1)", helper("unmodeled"),
                                         Unit.tokensOf(Operation)));
      return;
    }
    redirect(*Object);
    if (IsLoad)
      Unit.replace(LValue, inputFor(LValue));
    else if (IsPure)
      Unit.replace(Operation,
                   c::quote("($0 = $1, $2)", Unit.tokensOf(LValue),
                            inputFor(LValue), Unit.tokensOf(Operation)));
    else
      Unit.replace(LValue,
                   c::quote("(*$0(&$1))", inputHelper("refresh", LValue),
                            Unit.tokensOf(LValue)));
  }

  /// Returns code that reads \p LValue, and yields any value that it can hold.
  Code inputFor(const Expr &LValue) {
    const QualType T = plainType(LValue.getType());
    const FieldDecl *Field = LValue.getSourceBitField();
    const uint64_t Width = Field ? Field->getBitWidth()
                                       ->EvaluateKnownConstInt(Context)
                                       .getZExtValue()
                                 : 0;
    if (!Field || Width >= Context.getIntWidth(T))
      return c::call(inputHelper("read", LValue), Unit.tokensOf(LValue));
    const QualType Promoted =
        Context.isPromotableBitField(const_cast<Expr *>(&LValue));
    const bool IsSigned = T->isSignedIntegerType();
    return c::call(
        inputHelper(
            "bits", LValue,
            {{"PROMOTED", typeName(Promoted.isNull() ? T : Promoted, Context)},
             {"WIDTH", std::to_string(Width - IsSigned)},
             {"SIGN", IsSigned ? "-1" : "0"}}),
        Unit.tokensOf(LValue));
  }

  /// Returns the substitutions that declare a scratch object for a \p T.
  std::vector<c::Substitution> scratchFor(QualType T) const {
    const QualType Cell = hasInput(T) ? plainType(T) : Context.UnsignedIntTy;
    const uint64_t Count =
        llvm::divideCeil(Context.getTypeSize(T), Context.getTypeSize(Cell));
    return {{"TYPE", typeName(Cell, Context)},
            {"COUNT", std::to_string(Count)},
            {"ALIGNMENT",
             std::to_string(Context.getTypeAlignInChars(T).getQuantity())}};
  }

  /// If \p Object dereferences the address of a device, makes it denote a
  /// scratch object.
  void redirect(const Expr &Object) {
    const Expr *Pointer = nullptr;
    SmallVector<const Expr *, 2> Offsets;
    if (const auto *Member = dyn_cast<MemberExpr>(&Object)) {
      Pointer = Member->getBase();
    } else if (const auto *Element = dyn_cast<ArraySubscriptExpr>(&Object)) {
      Pointer = Element->getBase();
      Offsets.push_back(Element->getIdx());
    } else if (const auto *Deref = dyn_cast<UnaryOperator>(&Object)) {
      Pointer = Deref->getSubExpr();
    }
    if (!Pointer || !Pointer->getType()->isPointerType())
      return;
    const QualType T = Pointer->getType()->getPointeeType();
    if (T->isIncompleteType() || !T->isConstantSizeType() ||
        (T->isRecordType() && T->getAsRecordDecl()->hasFlexibleArrayMember()))
      return;
    std::vector<c::Substitution> With = scratchFor(T);
    if (const Expr *Number = deviceAddress(Pointer, Offsets)) {
      Unit.replace(*Number,
                   c::call(helper("register", With), Unit.tokensOf(*Number)));
      for (const Expr *Offset : Offsets)
        Unit.replace(*Offset, c::quote("$0(($1))", helper("offset"),
                                       Unit.tokensOf(*Offset)));
    } else if (Offsets.empty() && !Uses.Devices.empty() &&
               isNameable(Pointer->getType())) {
      Codes Tests;
      for (const uint64_t Address : Uses.Devices)
        Tests.push_back("p == (void *)" + std::to_string(Address) + "ull");
      With.push_back({"NUMERIC", c::list(Tests, " || ")});
      Unit.replace(*Pointer,
                   c::quote("(($0)$1($2))",
                            declare(Pointer->getType(), "", Context),
                            helper("device", With), Unit.tokensOf(*Pointer)));
    }
  }

  /// If \p Pointer is computed from the numeric address of a device, returns
  /// that number. Appends the offsets that are added to it to \p Offsets.
  const Expr *deviceAddress(const Expr *Pointer,
                            SmallVectorImpl<const Expr *> &Offsets) const {
    Pointer = Pointer->IgnoreParens();
    if (const auto *Sum = dyn_cast<BinaryOperator>(Pointer);
        Sum && Sum->isAdditiveOp() &&
        Sum->getRHS()->getType()->isIntegerType()) {
      Offsets.push_back(Sum->getRHS());
      return deviceAddress(Sum->getLHS(), Offsets);
    }
    const auto *Cast = dyn_cast<CastExpr>(Pointer);
    if (!Cast)
      return nullptr;
    if (Cast->getCastKind() == CK_BitCast || Cast->getCastKind() == CK_NoOp)
      return deviceAddress(Cast->getSubExpr(), Offsets);
    return Cast->getCastKind() == CK_IntegralToPointer &&
                   numericAddress(*Cast, Context)
                       .value_or(!Uses.ExposesAddresses)
               ? Cast->getSubExpr()
               : nullptr;
  }

  void rewriteAssembly(const GCCAsmStmt &S) {
    const std::string Instructions = S.generateAsmString(Context);
    // An output that no instruction writes keeps the value of an input.
    const size_t Written =
        StringRef(StringRef(Instructions).lower()).count("mrs") +
        StringRef(Instructions).count("csrr");
    if (S.isAsmGoto() || !onlyWritesOutputs(Instructions) ||
        Written != S.getNumOutputs())
      return;
    Codes Steps = {"(void)0"};
    for (unsigned I = 0; I < S.getNumInputs(); ++I)
      Steps.push_back(
          c::quote("(void)($0)", Unit.tokensOf(*S.getInputExpr(I))));
    for (unsigned I = 0; I < S.getNumOutputs(); ++I) {
      const Expr &Output = *S.getOutputExpr(I);
      if (!hasInput(Output.getType()))
        return;
      Steps.push_back(c::quote("$0 = $1(0)", Unit.tokensOf(Output),
                               inputHelper("read", Output)));
    }
    Unit.replace(S, c::list(Steps, ", "));
  }

  RewrittenUnit &Unit;
  ASTContext &Context = Unit.Context;
  const bool HasBounds;
  HardwareUses Uses{Context};
  llvm::StringMap<std::string> Helpers; ///< The name for each definition.
};

struct DataModelSpeller : Visitor {
  explicit DataModelSpeller(RewrittenUnit &Unit) : Unit(Unit) {}

  bool VisitNamedDecl(NamedDecl *D) override {
    if (const auto *Enum = dyn_cast<EnumDecl>(D);
        PacksEnums && Enum && Enum->isThisDeclarationADefinition())
      Unit.replace(Unit.Tokens.rangeOf(SourceRange(Enum->getBeginLoc())),
                   "enum __attribute__((__packed__))");
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    if (const auto *C = dyn_cast<CharacterLiteral>(S);
        C && C->getValue() > 127 && C->getValue() < 256 &&
        C->getType()->isSpecificBuiltinType(BuiltinType::Int))
      Unit.replace(*C, C->getValue());
    return true;
  }

  RewrittenUnit &Unit;
  bool PacksEnums = false;
};

} // namespace

void modelHardware(RewrittenUnit &Unit, bool HasBounds) {
  if (isBareMetal(Unit.Context.getTargetInfo().getTriple()))
    HardwareRewriter(Unit, HasBounds).run();
}

void spellOutDataModel(RewrittenUnit &Unit) {
  const ASTContext &Context = Unit.Context;
  DataModelSpeller Speller(Unit);
  Speller.PacksEnums = Context.getLangOpts().ShortEnums &&
                       isBareMetal(Context.getTargetInfo().getTriple());
  if (Speller.PacksEnums || !Context.getLangOpts().CharIsSigned)
    Speller.TraverseDecl(Context.getTranslationUnitDecl());
}

} // namespace transver
