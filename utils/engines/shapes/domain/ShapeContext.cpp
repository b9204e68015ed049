//===- ShapeContext.cpp - Data shared by all abstract states --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/domain/ShapeContext.h"
#include "support/Compat.h"
#include "support/Locations.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver::shape {

const Type *canonicalType(QualType T) {
  return T.getCanonicalType().getTypePtr();
}

const RecordDecl *recordOf(const Type *T) {
  const RecordDecl *Record = T->getAsRecordDecl();
  return Record ? Record->getDefinition() : nullptr;
}

std::optional<Int> constantOf(const Expr &E, const ASTContext &Context) {
  llvm::APSInt N;
  if (!E.getType()->isIntegerType() || !compat::evaluateInt(E, Context, N) ||
      N.getBitWidth() > 64)
    return std::nullopt;
  return N.isSigned() ? Int(N.getSExtValue()) : Int(N.getZExtValue());
}

namespace {

using Constants = llvm::DenseMap<const ValueDecl *, llvm::SmallVector<Int, 4>>;

/// If Other is a constant, adds it to each variable and member in Varies.
void noteComparison(const Stmt *Varies, const Expr *Other,
                    const ASTContext &Context, Constants &Found) {
  const std::optional<Int> Constant = constantOf(*Other, Context);
  if (!Constant)
    return;
  for (llvm::SmallVector<const Stmt *, 4> Work = {Varies}; !Work.empty();) {
    const Stmt *S = Work.pop_back_val();
    if (const auto *Name = dyn_cast<DeclRefExpr>(S))
      Found[Name->getDecl()].push_back(*Constant);
    else if (const auto *Member = dyn_cast<MemberExpr>(S))
      Found[Member->getMemberDecl()].push_back(*Constant);
    else if (isa<CastExpr, ParenExpr, UnaryOperator, BinaryOperator>(S))
      llvm::append_range(Work, S->children());
  }
}

/// Finds the variables and members that are assigned only constants.
class ModeFinder : public Visitor {
public:
  explicit ModeFinder(const ASTContext &Context) : Context(Context) {}

  bool VisitVarDecl(VarDecl *V) override {
    if (V->getInit())
      note(V, V->getInit());
    else if (V->hasGlobalStorage())
      Values[V->getCanonicalDecl()].push_back(0);
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    const auto *B = dyn_cast<BinaryOperator>(S);
    if (const Expr *Target = targetOf(S))
      note(nameOf(Target),
           B && B->getOpcode() == BO_Assign ? B->getRHS() : nullptr);
    return true;
  }

  Constants Values;
  llvm::DenseSet<const ValueDecl *> Varying;

private:
  static const ValueDecl *nameOf(const Expr *Target) {
    const auto *Member = dyn_cast<MemberExpr>(Target->IgnoreParens());
    return Member ? Member->getMemberDecl() : namedVariable(Target);
  }
  void note(const ValueDecl *Name, const Expr *Value) {
    if (!Name || !Name->getType()->isIntegerType())
      return;
    Name = cast<ValueDecl>(Name->getCanonicalDecl());
    if (const auto *Choice = dyn_cast_or_null<ConditionalOperator>(
            Value ? Value->IgnoreParenImpCasts() : nullptr)) {
      note(Name, Choice->getTrueExpr());
      note(Name, Choice->getFalseExpr());
    } else if (const auto Constant =
                   Value ? constantOf(*Value, Context) : std::nullopt) {
      Values[Name].push_back(*Constant);
    } else if (!Name->getType()->isEnumeralType()) {
      Varying.insert(Name);
    }
  }

  const ASTContext &Context;
};

/// Collects the variables with static storage duration that are transitively
/// referenced from a function.
class StaticsFinder : public Visitor {
public:
  Variables Found;
  bool CallsPointers = false;

  void reach(const FunctionDecl &F) {
    const FunctionDecl *Definition = nullptr;
    if (F.hasBody(Definition) && Seen.insert(Definition).second)
      TraverseStmt(Definition->getBody());
  }
  bool VisitCallExpr(CallExpr *E) override {
    CallsPointers |= !E->getDirectCallee();
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (const auto *F = dyn_cast<FunctionDecl>(E->getDecl()))
      reach(*F);
    else if (const auto *V = dyn_cast<VarDecl>(E->getDecl());
             V && V->hasGlobalStorage() && Found.insert(V->getCanonicalDecl()))
      TraverseStmt(const_cast<Expr *>(V->getAnyInitializer()));
    return true;
  }

private:
  llvm::DenseSet<const FunctionDecl *> Seen;
};

} // namespace

NamedConstants::NamedConstants(ASTContext &Context) : Context(Context) {
  forEachVisited(Context.getTranslationUnitDecl(), [&](const Stmt *S) {
    if (const auto *B = dyn_cast<BinaryOperator>(S); B && B->isComparisonOp()) {
      noteComparison(B->getLHS(), B->getRHS(), Context, Compared);
      noteComparison(B->getRHS(), B->getLHS(), Context, Compared);
    }
  });
}

llvm::ArrayRef<Int> NamedConstants::comparedWith(const ValueDecl *Name) const {
  const auto Found = Compared.find(Name);
  return Found == Compared.end() ? llvm::ArrayRef<Int>() : Found->second;
}

bool NamedConstants::enableModes() {
  ModeFinder Find(Context);
  for (Decl *D : Context.getTranslationUnitDecl()->decls())
    if (!Context.getSourceManager().isInSystemHeader(D->getLocation()))
      Find.TraverseDecl(D);
  for (auto &[Name, Values] : Find.Values) {
    // A variable of enumeration type may also get an enumerator from a call or
    // a table.
    if (const auto *Kind =
            dyn_cast_or_null<EnumDecl>(Name->getType()->getAsTagDecl()))
      for (const EnumConstantDecl *Each : Kind->enumerators())
        if (Each->getInitVal().getBitWidth() <= 32)
          Values.push_back(Each->getInitVal().getExtValue());
    // An initializer may implicitly zero a member.
    if (isa<FieldDecl>(Name))
      Values.push_back(0);
    if (!Find.Varying.count(Name) &&
        llvm::count(Values, Values[0]) < ptrdiff_t(Values.size())) {
      ModeValues.insert(Values.begin(), Values.end());
      Modes[Name] = std::move(Values);
    }
  }
  return !Modes.empty();
}

bool NamedConstants::isMode(const ValueDecl *Name, Int Value) const {
  if (Modes.empty() || !Name)
    return false;
  const auto Found = Modes.find(cast<ValueDecl>(Name->getCanonicalDecl()));
  return Found != Modes.end() && llvm::is_contained(Found->second, Value);
}

const Variables &StaticVariables::namedBy(const FunctionDecl &F) {
  const auto [Known, IsNew] = Named.try_emplace(&F);
  if (IsNew) {
    StaticsFinder Find;
    Find.reach(F);
    Known->second = std::move(Find.Found);
    if (Find.CallsPointers)
      Known->second.insert(All.begin(), All.end());
  }
  return Known->second;
}

std::optional<unsigned> StaticVariables::slotOf(const VarDecl &Static) const {
  const auto Found = llvm::find(All, Static.getCanonicalDecl());
  return Found == All.end() ? std::nullopt
                            : std::optional<unsigned>(Found - All.begin());
}

const RecordLinks::Links &RecordLinks::linksOf(const Type *Record) {
  const auto [Known, IsNew] = LinksOf.try_emplace(Record);
  Links &Own = Known->second;
  if (IsNew && (Own.Decl = recordOf(Record)) && !Own.Decl->isUnion())
    for (const FieldDecl *Field : Own.Decl->fields())
      if (Field->getType()->isPointerType() &&
          canonicalType(Field->getType()->getPointeeType()) == Record)
        Own.Forward.push_back(Field->getFieldIndex());
  return Own;
}

void RecordLinks::recordBackLink(const Type *Record, unsigned One,
                                 unsigned Other) {
  Links &Own = LinksOf[Record];
  // Guess from the member names which of the two is the back link. Either guess
  // is sound, but only the right one lets a tree be folded.
  const auto LooksBack = [&](unsigned Member) {
    const std::string Name =
        std::next(Own.Decl->field_begin(), Member)->getName().lower();
    return Name == "p" ||
           llvm::any_of(
               llvm::ArrayRef<StringRef>(
                   {"prev", "pred", "par", "back", "up", "father"}),
               [&](StringRef Word) { return StringRef(Name).contains(Word); });
  };
  Own.Back = LooksBack(One) == LooksBack(Other) ? std::max(One, Other)
             : LooksBack(One)                   ? One
                                                : Other;
  Own.Forward.erase(llvm::find(Own.Forward, *Own.Back));
}

ShapeContext::ShapeContext(ASTContext &AST, ShapeOptions Opts)
    : AST(AST), Opts(Opts), Constants(AST),
      // No processor has addresses wider than 57 bits.
      Largest(std::min(rangeOf(canonicalType(AST.getPointerDiffType())).Hi,
                       Int(1) << 57)) {}

const FunctionInfo &ShapeContext::getInfo(const FunctionDecl &Definition) {
  std::unique_ptr<FunctionInfo> &Known = Infos[&Definition];
  if (!Known)
    Known = std::make_unique<FunctionInfo>(Definition, AST);
  return *Known;
}

int64_t ShapeContext::sizeOf(const Type *T) const {
  if (T->isVoidType())
    return 1;
  if (T->isIncompleteType() || T->isFunctionType() || !T->isConstantSizeType())
    return 0;
  return AST.getTypeSizeInChars(T).getQuantity();
}

Interval ShapeContext::rangeOf(const Type *T, const ValueDecl *Name) const {
  const auto *Field = dyn_cast_or_null<FieldDecl>(Name);
  unsigned Width = AST.getIntWidth(QualType(T, 0));
  if (Field && Field->isBitField())
    Width = std::min(Width, compat::bitWidth(*Field, AST));
  // The analysis rejects integer types wider than 64 bits elsewhere.
  const Int Count = Int(1) << std::min(Width, 64u);
  return T->isSignedIntegerOrEnumerationType() && Width
             ? Interval{-Count / 2, Count / 2 - 1}
             : Interval{0, Count - 1};
}

bool ShapeContext::isCompatible(const Type *A, const Type *B) const {
  if (A == B || (A->isPointerType() && B->isPointerType()))
    return true;
  if (A->isIntegerType() && B->isIntegerType())
    return AST.getIntWidth(QualType(A, 0)) == AST.getIntWidth(QualType(B, 0));
  const ConstantArrayType *One = dyn_cast<ConstantArrayType>(A),
                          *Other = dyn_cast<ConstantArrayType>(B);
  return One && Other && sizeOf(A) == sizeOf(B) &&
         isCompatible(canonicalType(One->getElementType()),
                      canonicalType(Other->getElementType()));
}

std::string ShapeContext::describeLoc() const {
  return LocatedReason("", CurrentLoc, AST).str();
}

void ShapeContext::reportAlarm(const llvm::Twine &Check,
                               const llvm::Twine &Message) {
  const auto [Known, IsNew] = Result.Alarms.try_emplace(Check.str());
  if (IsNew)
    Known->second = Message.str() + describeLoc();
}

void ShapeContext::giveUp(const llvm::Twine &Reason) {
  if (Result.FailureReason.empty())
    Result.FailureReason = Reason.str() + describeLoc();
}

} // namespace transver::shape
