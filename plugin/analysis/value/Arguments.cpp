//===- Arguments.cpp - What becomes of a program's arguments --------------===//

#include "analysis/value/Arguments.h"
#include "analysis/effects/PointsTo.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/Memory.h"
#include "support/Formats.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Visitor.h"

using namespace clang;

namespace transver {
namespace {

class TextWriter : public Visitor {
public:
  explicit TextWriter(const ASTContext &Context) : Context(Context) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    return isModelCode(*F) || Visitor::TraverseFunctionDecl(F);
  }
  bool VisitStmt(Stmt *S) override {
    Writes |= isa<AtomicExpr>(S);
    return !Writes;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    Expr::EvalResult Value;
    const bool IsEnd = E->getOpcode() == BO_Assign &&
                       E->getRHS()->EvaluateAsInt(Value, Context) &&
                       Value.Val.getInt() == 0;
    Writes |= E->isAssignmentOp() && !IsEnd && isElsewhere(E->getLHS());
    return !Writes;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    Writes |= E->isIncrementDecrementOp() && isElsewhere(E->getSubExpr());
    return !Writes;
  }
  bool VisitCastExpr(CastExpr *E) override {
    // What was a pointer to characters may come back as one to something else.
    const QualType To = E->getType(), From = E->getSubExpr()->getType();
    Renamed += isCharacters(From) && !isCharacters(To) && To->isPointerType();
    Writes |= isCharacters(From) && To->isIntegerType() && !To->isBooleanType();
    return !Writes;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (F && hasOwnBody(*F))
      return true;
    // Of those that take any arguments, the ones that are known read them.
    const bool ReadsRest = F && F->isVariadic() && isKnown(F->getName()) &&
                           !F->getName().contains("scanf");
    Writes |=
        ReadsRest && E->getNumArgs() > F->getNumParams() && printfMayWrite(*E);
    for (unsigned I = 0; I < E->getNumArgs(); ++I) {
      const Expr *Given = E->getArg(I);
      if (const auto *Cast = dyn_cast<CastExpr>(Given);
          Cast && F && isCharacters(Cast->getSubExpr()->getType()) &&
          Cast->getType()->isVoidPointerType())
        --Renamed; // the library's functions are looked at here
      const bool IsNamed = F && I < F->getNumParams();
      // (To free what was given is another fault.)
      if ((!IsNamed && ReadsRest) || (F && externalOf(*F) == External::Frees))
        continue;
      const QualType T =
          IsNamed ? F->getParamDecl(I)->getType() : Given->getType();
      Given = Given->IgnoreParenCasts();
      const auto *Place = dyn_cast<UnaryOperator>(Given);
      if (Place && Place->getOpcode() == UO_AddrOf)
        Given = Place->getSubExpr();
      else if (!Given->getType()->isArrayType() && !isa<IntegerLiteral>(Given))
        Given = nullptr;
      Writes |= T->isPointerType() && !T->getPointeeType().isConstQualified() &&
                (T->isVoidPointerType() || isCharacters(T)) &&
                !(Given && (isa<IntegerLiteral>(Given) ||
                            namedVariable(Given) || elementOf(Given)));
    }
    return !Writes;
  }
  bool mayWrite() const { return Writes || Renamed; }

private:
  static bool isCharacters(QualType T) {
    return T->isPointerType() && T->getPointeeType()->isCharType();
  }
  /// Whether the lvalue E is a character that no variable has.
  static bool isElsewhere(const Expr *E) {
    return E->getType()->isCharType() && !namedVariable(E) && !elementOf(E);
  }
  const ASTContext &Context;
  bool Writes = false;
  int Renamed = 0; ///< pointers, elsewhere than for the library
};

class ArgumentReader : public Visitor {
public:
  explicit ArgumentReader(const FunctionDecl &Main)
      : Count(Main.getParamDecl(0)->getCanonicalDecl()),
        Words(Main.getParamDecl(1)->getCanonicalDecl()) {}

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    Named += namedVariable(E) == Words;
    return true;
  }
  bool VisitImplicitCastExpr(ImplicitCastExpr *E) override {
    const auto *Element =
        dyn_cast<ArraySubscriptExpr>(E->getSubExpr()->IgnoreParens());
    Read += E->getCastKind() == CK_LValueToRValue && Element &&
            namedVariable(Element->getBase()->IgnoreParenImpCasts()) == Words;
    return true;
  }
  bool VisitCallExpr(CallExpr *E) override {
    // getopt() puts them in another order.
    Read += isCallOf(E, Trait::TakesUnlessEnd) && E->getNumArgs() > 2 &&
            namedVariable(E->getArg(1)->IgnoreParenImpCasts()) == Words;
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    ChangesCount |= E->isAssignmentOp() && namedVariable(E->getLHS()) == Count;
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    ChangesCount |=
        (E->isIncrementDecrementOp() || E->getOpcode() == UO_AddrOf) &&
        namedVariable(E->getSubExpr()) == Count;
    return true;
  }
  bool onlyReads() const { return Named == Read && !ChangesCount; }

  const VarDecl *const Count, *const Words;

private:
  unsigned Named = 0, Read = 0;
  bool ChangesCount = false;
};

bool isCharacters(QualType T) {
  return T->isPointerType() && T->getPointeeType()->isCharType();
}

/// Whether somebody writes where some objects are, but ends of texts.
class ObjectWriter : public Visitor {
public:
  ObjectWriter(const ASTContext &Context, PointsTo &Pointers,
               const PointsTo::Objects &Texts)
      : Context(Context), Pointers(Pointers), Texts(Texts) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    return isModelCode(*F) || Visitor::TraverseFunctionDecl(F);
  }
  bool VisitStmt(Stmt *S) override {
    Writes |= isa<AtomicExpr, AsmStmt>(S);
    return !Writes;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    Expr::EvalResult Value;
    if (E->isAssignmentOp() &&
        !(E->getOpcode() == BO_Assign && E->getLHS()->getType()->isCharType() &&
          E->getRHS()->EvaluateAsInt(Value, Context) &&
          Value.Val.getInt() == 0))
      note(Pointers.places(E->getLHS()));
    return !Writes;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->isIncrementDecrementOp())
      note(Pointers.places(E->getSubExpr()));
    return !Writes;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (F && hasOwnBody(*F))
      return true;
    if (F && (externalOf(*F) == External::Frees ||
              has(*F, Trait::CutsText))) // (which is another fault, or an end)
      return true;
    for (unsigned I = 0; I < E->getNumArgs(); ++I) {
      const QualType T = F && I < F->getNumParams()
                             ? F->getParamDecl(I)->getType()
                             : E->getArg(I)->getType();
      // (What prints takes many that it only reads.)
      if (T->isPointerType() && !T->getPointeeType().isConstQualified() &&
          (isCharacters(T) || T->isVoidPointerType()) &&
          !(F && I >= F->getNumParams() && externalOf(*F) == External::Output &&
            !printfMayWrite(*E)))
        note(Pointers.targets(E->getArg(I)));
    }
    return !Writes;
  }
  bool Writes = false;

private:
  void note(const PointsTo::Objects &Where) {
    Writes |= Where.test(PointsTo::Unknown) || Where.intersects(Texts);
  }
  const ASTContext &Context;
  PointsTo &Pointers;
  const PointsTo::Objects &Texts;
};

/// The variable of the world that holds the program's arguments; null if they have
/// nobody's names.
const VarDecl *modelOptionsOf(ASTContext &Unit) {
  for (const NamedDecl *D : Unit.getTranslationUnitDecl()->lookup(
           DeclarationName(&Unit.Idents.get("__world_words"))))
    if (const auto *V = dyn_cast<VarDecl>(D))
      return V->getCanonicalDecl();
  return nullptr;
}

} // namespace

bool onlyReadsArguments(const FunctionDecl &Main) {
  ArgumentReader Reads(Main);
  Reads.TraverseDecl(const_cast<FunctionDecl *>(&Main));
  return Reads.onlyReads();
}

bool keepsTexts(ASTContext &Unit) {
  TextWriter Texts(Unit);
  Texts.TraverseDecl(Unit.getTranslationUnitDecl());
  if (!Texts.mayWrite())
    return true;
  // Perhaps what is written is somewhere else.
  const VarDecl *Words = modelOptionsOf(Unit);
  if (!Words)
    return false;
  UnitCFAs All(Unit);
  PointsTo Pointers(All);
  if (!All.HasMain || !Pointers.Problem.empty())
    return false;
  const PointsTo::Objects Held = Pointers.held(Pointers.objectOf(Words));
  ObjectWriter Writer(Unit, Pointers, Held);
  Writer.TraverseDecl(Unit.getTranslationUnitDecl());
  return !Writer.Writes && !Held.test(PointsTo::Unknown);
}

} // namespace transver
