//===- StructCopies.cpp - Expanding struct assignments --------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A struct assignment `a = b` becomes assignments of the members, recursively.
// Short arrays are copied by element. Long arrays and unions, whose active
// member is unknown, are copied by byte. The addresses of both sides are
// computed first, because `*p->next = *q` may change `p->next`.
//
// Only expression statements and variable initializers are expanded.
//
//===----------------------------------------------------------------------===//

#include "cfa/EvaluationOrder.h"
#include "passes/lower/Locals.h"
#include "passes/lower/Pass.h"
#include "support/Types.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace {

constexpr unsigned MaxCopied = 8, MaxMembers = 64;
constexpr const char *ACopy = "a struct copy";

/// Returns the definition of the struct or union type \p T, or null.
const RecordDecl *recordOf(QualType T) {
  const RecordDecl *R = T->getAsRecordDecl();
  return R ? R->getDefinition() : nullptr;
}

class Copier : public Visitor {
public:
  explicit Copier(LoweredUnit &Unit) : Unit(Unit) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    return Unit.Context.getSourceManager().isInSystemHeader(F->getLocation()) ||
           Visitor::TraverseFunctionDecl(F);
  }

  /// Collects the expression statements, which can be replaced by a block.
  bool VisitStmt(Stmt *S) override {
    if (isa<Expr>(S))
      return true;
    for (const Stmt *Child : S->children()) {
      const auto *E = dyn_cast_or_null<Expr>(Child);
      if (E && isStatementOf(E, S))
        Statements.insert(E);
    }
    return true;
  }

  bool VisitBinaryOperator(BinaryOperator *B) override {
    if (B->getOpcode() != BO_Assign || !recordOf(B->getType()))
      return true;
    if (!Statements.count(B) || Values.count(B)) {
      Unit.keep(B->getExprLoc(), ACopy, "its value is used");
      return true;
    }
    Codes Steps;
    Code Target, Source;
    if (!isObject(B->getRHS()->IgnoreParens())) {
      Unit.keep(B->getRHS()->getExprLoc(), ACopy,
                "the source is not an lvalue");
      return true;
    }
    for (const bool IsRight : {takesRightFirst(*B), !takesRightFirst(*B)})
      (IsRight ? Source : Target) =
          object((IsRight ? B->getRHS() : B->getLHS())->IgnoreParens(), Steps);
    if (!copy(B->getLHS()->getType(), Target, Source, *B->getRHS(), Steps))
      return true;
    // Include the `;`, because an `else` may follow.
    TokenRange Range = Unit.rangeOf(*B);
    if (!Range.empty() && Unit.Tokens[Range.End].is(tok::semi))
      Unit.Edits.replace({Range.Begin, Range.End + 1},
                         c::braces(c::sequence(Steps)));
    return true;
  }

  bool VisitDeclStmt(DeclStmt *S) override {
    for (Decl *D : S->decls()) {
      auto *V = dyn_cast<VarDecl>(D);
      const Expr *Init = V && V->hasLocalStorage() ? V->getInit() : nullptr;
      if (!Init || !recordOf(V->getType()) || !isObject(Init))
        continue;
      TokenRange Range = Unit.rangeOf(*Init), Whole = Unit.rangeOf(*S);
      if (!S->isSingleDecl() || V->getType().isConstQualified() ||
          Range.empty() || !InBlock.count(S)) {
        Unit.keep(Init->getExprLoc(), ACopy, "it is part of a declaration");
        continue;
      }
      Codes Steps;
      if (!copy(V->getType(), V->getName(), object(Init, Steps), *Init, Steps))
        continue;
      // Remove the initializer and copy after the declaration.
      Unit.Edits.replace({Range.Begin - 1, Range.End}, Code());
      Unit.Edits.insertAfter(Whole.End - 1,
                             c::quote(" $0;", c::braces(c::sequence(Steps))));
    }
    return true;
  }

  bool VisitCompoundStmt(CompoundStmt *S) override {
    for (const Stmt *Child : S->body())
      InBlock.insert(Child);
    return true;
  }
  /// Records the last statement of a statement expression, which cannot be
  /// replaced by a block because its value is used.
  bool VisitStmtExpr(StmtExpr *S) override {
    if (!S->getSubStmt()->body_empty())
      Values.insert(S->getSubStmt()->body_back());
    return true;
  }

private:
  /// Returns true if \p E is a load from an lvalue.
  static bool isObject(const Expr *E) {
    const auto *Cast = dyn_cast<ImplicitCastExpr>(E);
    return Cast && Cast->getCastKind() == CK_LValueToRValue;
  }

  /// Returns code for the lvalue \p E that can be evaluated several times. If
  /// the address of \p E is not fixed, appends a statement to \p Before that
  /// stores the address in a temporary.
  Code object(const Expr *E, Codes &Before) {
    while (const auto *Cast = dyn_cast<ImplicitCastExpr>(E))
      E = Cast->getSubExpr();
    const Code Text = Unit.Tokens.text(Unit.rangeOf(*E));
    if (isFixed(E) || Text.empty())
      return Text;
    QualType Type = E->getType();
    if (!isNameable(Type))
      return {};
    const std::string Name = Unit.Fresh.fresh("at");
    std::string Declared = c::quote("*$0", Name).str();
    Type.getAsStringInternal(Declared, Unit.Context.getPrintingPolicy());
    Before.push_back(c::quote("$0 = &($1)", Declared, Text));
    return c::quote("(*$0)", Name);
  }

  /// Appends to \p Steps the assignments that copy \p Source to \p Target
  /// member by member. If that is impossible, reports the copy as not lowered
  /// at the expression \p Written and returns false.
  bool copy(QualType Type, const Code &Target, const Code &Source,
            const Expr &Written, Codes &Steps) {
    unsigned Members = 0;
    if (!Target.empty() && !Source.empty() &&
        copyMembers(Type, Target, Source, Steps, Members))
      return true;
    Unit.keep(Written.getExprLoc(), ACopy,
              "it cannot be expanded into member-wise assignments");
    return false;
  }

  /// Appends a loop that copies an object byte by byte.
  void copyBytes(const Code &To, const Code &From, Codes &Copies) {
    Copies.push_back(c::statements(
        "{ unsigned long $0; for ($0 = 0; $0 < sizeof $1; $0++) "
        "((unsigned char *)&$1)[$0] = ((const unsigned char *)&$2)[$0]; }",
        Unit.Fresh.fresh("byte"), To, From));
  }

  bool copyMembers(QualType T, const Code &To, const Code &From, Codes &Copies,
                   unsigned &Count) {
    if (const auto *Array = Unit.Context.getAsConstantArrayType(T)) {
      if (Array->getSize().ugt(MaxCopied)) {
        copyBytes(To, From, Copies);
        return true;
      }
      for (uint64_t I = 0; I < Array->getSize().getZExtValue(); ++I)
        if (!copyMembers(Array->getElementType(), c::quote("$0[$1]", To, I),
                         c::quote("$0[$1]", From, I), Copies, Count))
          return false;
      return true;
    }
    const RecordDecl *Record = recordOf(T);
    if (!Record) {
      Copies.push_back(c::assign(To, From));
      return ++Count <= MaxMembers;
    }
    bool HasNameless = llvm::any_of(Record->fields(), [](const FieldDecl *F) {
      return !F->getIdentifier() && !F->isBitField();
    });
    if (Record->isUnion() || HasNameless || T.isVolatileQualified()) {
      copyBytes(To, From, Copies);
      return !T.isVolatileQualified();
    }
    for (const FieldDecl *F : Record->fields()) {
      if (!F->getIdentifier() || F->getType()->isIncompleteArrayType())
        continue;
      if (!copyMembers(F->getType(), c::quote("$0.$1", To, F->getName()),
                       c::quote("$0.$1", From, F->getName()), Copies, Count))
        return false;
    }
    return true;
  }

  LoweredUnit &Unit;
  llvm::DenseSet<const Stmt *> Statements, InBlock, Values;
};

} // namespace

void expandStructCopies(LoweredUnit &Unit) {
  Copier(Unit).TraverseDecl(Unit.Context.getTranslationUnitDecl());
}

} // namespace transver
