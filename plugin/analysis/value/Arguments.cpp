//===- Arguments.cpp - Writes to the program's arguments ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/Arguments.h"
#include "analysis/effects/PointsTo.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/MemoryFacts.h"
#include "support/Formats.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace {

class CharacterWriteFinder : public Visitor {
public:
  explicit CharacterWriteFinder(const ASTContext &Context) : Context(Context) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    return isModelCode(*F) || Visitor::TraverseFunctionDecl(F);
  }
  bool VisitStmt(Stmt *S) override {
    Writes |= isa<AtomicExpr>(S);
    return !Writes;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    Expr::EvalResult Value;
    const bool IsTerminator = E->getOpcode() == BO_Assign &&
                              E->getRHS()->EvaluateAsInt(Value, Context) &&
                              Value.Val.getInt() == 0;
    Writes |= E->isAssignmentOp() && !IsTerminator &&
              isIndirectCharacter(E->getLHS());
    return !Writes;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    Writes |=
        E->isIncrementDecrementOp() && isIndirectCharacter(E->getSubExpr());
    return !Writes;
  }
  bool VisitCastExpr(CastExpr *E) override {
    // A character pointer that is cast to another type may be written through
    // unnoticed.
    const QualType To = E->getType(), From = E->getSubExpr()->getType();
    EscapingCasts +=
        isCharPointer(From) && !isCharPointer(To) && To->isPointerType();
    Writes |=
        isCharPointer(From) && To->isIntegerType() && !To->isBooleanType();
    return !Writes;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (F && hasOwnBody(*F))
      return true;
    // Known variadic functions other than scanf() only read their variable
    // arguments.
    const bool ReadsRest = F && F->isVariadic() && isKnown(F->getName()) &&
                           !F->getName().contains("scanf");
    Writes |=
        ReadsRest && E->getNumArgs() > F->getNumParams() && printfMayWrite(*E);
    for (unsigned I = 0; I < E->getNumArgs(); ++I) {
      const Expr *Argument = E->getArg(I);
      if (const auto *Cast = dyn_cast<CastExpr>(Argument);
          Cast && F && isCharPointer(Cast->getSubExpr()->getType()) &&
          Cast->getType()->isVoidPointerType())
        // Undo the count in VisitCastExpr(): this cast to `void *` is harmless,
        // because the argument is checked below.
        --EscapingCasts;
      const bool IsNamed = F && I < F->getNumParams();
      // Ignore free(): freeing a string of argv is reported by another check.
      if ((!IsNamed && ReadsRest) || (F && externalOf(*F) == External::Frees))
        continue;
      const QualType T =
          IsNamed ? F->getParamDecl(I)->getType() : Argument->getType();
      Argument = Argument->IgnoreParenCasts();
      const auto *Place = dyn_cast<UnaryOperator>(Argument);
      if (Place && Place->getOpcode() == UO_AddrOf)
        Argument = Place->getSubExpr();
      else if (!Argument->getType()->isArrayType() &&
               !isa<IntegerLiteral>(Argument))
        Argument = nullptr;
      Writes |= T->isPointerType() && !T->getPointeeType().isConstQualified() &&
                (T->isVoidPointerType() || isCharPointer(T)) &&
                !(Argument && (isa<IntegerLiteral>(Argument) ||
                               namedVariable(Argument) || elementOf(Argument)));
    }
    return !Writes;
  }
  bool mayWrite() const { return Writes || EscapingCasts; }

private:
  static bool isCharPointer(QualType T) {
    return T->isPointerType() && T->getPointeeType()->isCharType();
  }
  /// Returns true if the lvalue \p E is a character that is accessed through a
  /// pointer.
  static bool isIndirectCharacter(const Expr *E) {
    return E->getType()->isCharType() && !namedVariable(E) && !elementOf(E);
  }
  const ASTContext &Context;
  bool Writes = false;
  /// The number of casts from a character pointer to another pointer type, not
  /// counting casts to `void *` in the arguments of library calls.
  int EscapingCasts = 0;
};

class ArgumentUseCounter : public Visitor {
public:
  explicit ArgumentUseCounter(const FunctionDecl &Main)
      : Argc(Main.getParamDecl(0)->getCanonicalDecl()),
        Argv(Main.getParamDecl(1)->getCanonicalDecl()) {}

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    Named += namedVariable(E) == Argv;
    return true;
  }
  bool VisitImplicitCastExpr(ImplicitCastExpr *E) override {
    const auto *Element =
        dyn_cast<ArraySubscriptExpr>(E->getSubExpr()->IgnoreParens());
    Read += E->getCastKind() == CK_LValueToRValue && Element &&
            namedVariable(Element->getBase()->IgnoreParenImpCasts()) == Argv;
    return true;
  }
  bool VisitCallExpr(CallExpr *E) override {
    // getopt() only permutes argv.
    Read += isCallOf(E, Trait::ConsumesInputUnlessEOF) && E->getNumArgs() > 2 &&
            namedVariable(E->getArg(1)->IgnoreParenImpCasts()) == Argv;
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    ChangesArgc |= E->isAssignmentOp() && namedVariable(E->getLHS()) == Argc;
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    ChangesArgc |=
        (E->isIncrementDecrementOp() || E->getOpcode() == UO_AddrOf) &&
        namedVariable(E->getSubExpr()) == Argc;
    return true;
  }
  bool onlyReads() const { return Named == Read && !ChangesArgc; }

  const VarDecl *const Argc, *const Argv;

private:
  unsigned Named = 0, Read = 0;
  bool ChangesArgc = false;
};

bool isCharPointer(QualType T) {
  return T->isPointerType() && T->getPointeeType()->isCharType();
}

/// Uses points-to analysis to find writes to the given objects, other than of a
/// null terminator.
class ObjectWriteFinder : public Visitor {
public:
  ObjectWriteFinder(const ASTContext &Context, PointsTo &Pointers,
                    const PointsTo::Objects &Strings)
      : Context(Context), Pointers(Pointers), Strings(Strings) {}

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
      addWrite(Pointers.places(E->getLHS()));
    return !Writes;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->isIncrementDecrementOp())
      addWrite(Pointers.places(E->getSubExpr()));
    return !Writes;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (F && hasOwnBody(*F))
      return true;
    if (F && (externalOf(*F) == External::Frees ||
              // Ignore free(), whose misuse another check reports, and
              // strtok(), which only writes terminators.
              has(*F, Trait::SplitsString)))
      return true;
    for (unsigned I = 0; I < E->getNumArgs(); ++I) {
      const QualType T = F && I < F->getNumParams()
                             ? F->getParamDecl(I)->getType()
                             : E->getArg(I)->getType();
      // printf() only reads its variable arguments, unless the format has `%n`.
      if (T->isPointerType() && !T->getPointeeType().isConstQualified() &&
          (isCharPointer(T) || T->isVoidPointerType()) &&
          !(F && I >= F->getNumParams() && externalOf(*F) == External::Output &&
            !printfMayWrite(*E)))
        addWrite(Pointers.targets(E->getArg(I)));
    }
    return !Writes;
  }
  bool Writes = false;

private:
  void addWrite(const PointsTo::Objects &Where) {
    Writes |= Where.test(PointsTo::Unknown) || Where.intersects(Strings);
  }
  const ASTContext &Context;
  PointsTo &Pointers;
  const PointsTo::Objects &Strings;
};

/// Returns the array in which the environment model stores the program's
/// arguments, or null if the unit has no such model.
const VarDecl *findModelArgv(ASTContext &Unit) {
  const auto *V = lookupGlobal("__model_words", Unit).find_first<VarDecl>();
  return V ? V->getCanonicalDecl() : nullptr;
}

} // namespace

bool onlyReadsArguments(const FunctionDecl &Main) {
  ArgumentUseCounter Reads(Main);
  Reads.TraverseDecl(const_cast<FunctionDecl *>(&Main));
  return Reads.onlyReads();
}

bool preservesArgumentStrings(ASTContext &Unit) {
  CharacterWriteFinder Strings(Unit);
  Strings.TraverseDecl(Unit.getTranslationUnitDecl());
  if (!Strings.mayWrite())
    return true;
  // The program writes characters through pointers. Use points-to analysis to
  // check whether these writes can reach the strings of argv.
  const VarDecl *Argv = findModelArgv(Unit);
  if (!Argv)
    return false;
  UnitCFAs All(Unit);
  PointsTo Pointers(All);
  if (!All.HasMain || !Pointers.Problem.empty())
    return false;
  const PointsTo::Objects Held = Pointers.held(Pointers.objectOf(Argv));
  ObjectWriteFinder Writer(Unit, Pointers, Held);
  Writer.TraverseDecl(Unit.getTranslationUnitDecl());
  return !Writer.Writes && !Held.test(PointsTo::Unknown);
}

} // namespace transver
