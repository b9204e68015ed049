//===- OperandConditions.cpp - Candidate preconditions from operations ----===//
// SPDX-License-Identifier: Apache-2.0
//
// `names[2 - code]` is in bounds only if `2 - code < 10`, and `1 << n` is
// defined only if `n < 32`. If the operands depend only on parameters, such a
// safety condition is a candidate precondition, and a more informative one than
// a guessed bound.
//
//===----------------------------------------------------------------------===//

#include "passes/entry/Conditions.h"
#include "support/ast/Visitor.h"
#include "clang/AST/ExprCXX.h"
#include "clang/AST/PrettyPrinter.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {
namespace {

constexpr size_t MaxCandidates = 40;

/// Prints expressions without the parentheses that macros put around variable
/// names and member accesses.
class Plain : public PrinterHelper {
public:
  bool handledStmt(Stmt *S, raw_ostream &OS) override {
    const auto *Paren = dyn_cast<ParenExpr>(S);
    const Expr *Inner = Paren ? Paren->IgnoreParens() : nullptr;
    if (!Inner || !(isa<DeclRefExpr>(Inner) || isa<MemberExpr>(Inner)))
      return false;
    Inner->printPretty(OS, this, PrintingPolicy(LangOptions()));
    return true;
  }
};

/// Prints expressions with each parameter replaced by the harness variable that
/// holds its argument. If IsWide is set, integers are cast to `long long`, so
/// that evaluating the printed expression does not overflow.
class Renamer : public PrinterHelper {
public:
  Renamer(StringRef Prefix, bool IsWide) : Prefix(Prefix), IsWide(IsWide) {}

  bool handledStmt(Stmt *S, raw_ostream &OS) override {
    const auto *E = dyn_cast<Expr>(S);
    const auto *Name = dyn_cast<DeclRefExpr>(S);
    const auto *P = Name ? dyn_cast<ParmVarDecl>(Name->getDecl()) : nullptr;
    if (IsWide && E && !Inner && (P || isa<MemberExpr>(E)) &&
        E->getType()->isIntegerType()) {
      Inner = true;
      OS << "(long long)";
      E->printPretty(OS, this, PrintingPolicy(LangOptions()));
      Inner = false;
      return true;
    }
    if (P)
      OS << Prefix << P->getFunctionScopeIndex() + 1;
    return P;
  }

private:
  const StringRef Prefix;
  const bool IsWide;
  /// True while printing inside an expression that is already widened.
  bool Inner = false;
};

/// Collects the safety conditions of a function's operations.
class Finder : public Visitor {
public:
  Finder(const ASTContext &Context, StringRef Prefix)
      : Context(Context), Prefix(Prefix) {}

  bool VisitArraySubscriptExpr(ArraySubscriptExpr *E) override {
    const Expr *Base = E->getBase()->IgnoreParenImpCasts();
    if (const ConstantArrayType *Array =
            Context.getAsConstantArrayType(Base->getType()))
      below(*E->getIdx(), Array->getSize().getLimitedValue());
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    const QualType T = E->getType();
    if (E->isShiftOp() || E->isShiftAssignOp())
      below(*E->getRHS(), Context.getIntWidth(E->getLHS()->getType()));
    else if (E->getOpcode() == BO_Div || E->getOpcode() == BO_Rem ||
             E->getOpcode() == BO_DivAssign || E->getOpcode() == BO_RemAssign)
      add(*E->getRHS(), " != 0");
    else if (E->isAdditiveOp() || E->getOpcode() == BO_Mul)
      if (T->isSpecificBuiltinType(BuiltinType::Int))
        add(*E, " fits into int", /*Fits=*/true);
    return true;
  }

  std::vector<Precondition> Found;

private:
  void below(const Expr &E, uint64_t Limit) {
    add(E, " < " + std::to_string(Limit));
    if (E.getType()->isSignedIntegerType())
      add(E, " >= 0");
  }

  /// Whether \p E consists only of parameters, their members, constants, and
  /// the operators `+`, `-` and `*`. The pointers that it dereferences are
  /// appended to \p Guards.
  bool dependsOnlyOnParameters(const Expr *E, std::vector<const Expr *> &Guards,
                               bool &HasParameter, bool &IsComputed) const {
    E = E->IgnoreParenImpCasts();
    if (isa<IntegerLiteral>(E) || isa<CharacterLiteral, CXXBoolLiteralExpr>(E))
      return true;
    if (const auto *Name = dyn_cast<DeclRefExpr>(E)) {
      HasParameter |= isa<ParmVarDecl>(Name->getDecl());
      return isa<ParmVarDecl>(Name->getDecl()) ||
             isa<EnumConstantDecl>(Name->getDecl());
    }
    if (const auto *Member = dyn_cast<MemberExpr>(E)) {
      if (!dependsOnlyOnParameters(Member->getBase(), Guards, HasParameter,
                                   IsComputed))
        return false;
      if (Member->isArrow())
        Guards.push_back(Member->getBase()->IgnoreParenImpCasts());
      return true;
    }
    const auto *Operation = dyn_cast<BinaryOperator>(E);
    if (!Operation || !E->getType()->isIntegerType() ||
        !(Operation->isAdditiveOp() || Operation->getOpcode() == BO_Mul))
      return false;
    IsComputed = true;
    return dependsOnlyOnParameters(Operation->getLHS(), Guards, HasParameter,
                                   IsComputed) &&
           dependsOnlyOnParameters(Operation->getRHS(), Guards, HasParameter,
                                   IsComputed);
  }

  std::string text(const Expr &E, PrinterHelper *Helper) const {
    std::string Text;
    llvm::raw_string_ostream OS(Text);
    E.printPretty(OS, Helper, PrintingPolicy(LangOptions()));
    return OS.str();
  }

  /// Adds a candidate precondition that consists of the expression \p Any
  /// followed by \p Description, such as " != 0". If \p Fits is true,
  /// \p Description is only shown to the user, and the precondition is that the
  /// value of \p Any fits into an int.
  void add(const Expr &Any, const std::string &Description, bool Fits = false) {
    const Expr &E = *Any.IgnoreParenImpCasts();
    std::vector<const Expr *> Guards;
    bool HasParameter = false, IsComputed = false;
    if (Found.size() == MaxCandidates || !E.getType()->isIntegerType() ||
        !dependsOnlyOnParameters(&E, Guards, HasParameter, IsComputed) ||
        !HasParameter || (Fits && !IsComputed))
      return;
    // `long long` can hold the product of two operands only if they have at
    // most 32 bits.
    const bool IsWide = IsComputed && E.getType()->isSignedIntegerType();
    if (IsWide && Context.getIntWidth(E.getType()) > 32)
      return;
    Renamer Names(Prefix, IsWide), Pointers(Prefix, false);
    Codes If;
    for (const Expr *Guard : Guards)
      If.push_back(text(*Guard, &Pointers));
    Plain ForUser;
    Precondition C(3, text(E, &ForUser) + Description,
                   c::quote(Fits ? "($0) == (int)($0)" : "($0)$1",
                            text(E, &Names), Description),
                   c::list(If, " && "));
    if (Fits)
      C.ExpressionLength = C.Text.size() - Description.size();
    if (llvm::none_of(Found,
                      [&](const Precondition &O) { return O.Text == C.Text; }))
      Found.push_back(std::move(C));
  }

  const ASTContext &Context;
  const StringRef Prefix;
};

} // namespace

std::vector<Precondition> collectOperandConditions(const FunctionDecl &F,
                                                   StringRef Prefix) {
  Finder Find(F.getASTContext(), Prefix);
  Find.TraverseStmt(F.getBody());
  return std::move(Find.Found);
}

} // namespace transver
