//===- TransitionFilter.cpp - A prefilter for transitions -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/TransitionFilter.h"
#include "product/Access.h"
#include "product/Match.h"
#include "product/Nodes.h"
#include "product/ObservedEdges.h"
#include "support/Library.h"
#include "support/ModelCode.h"

using namespace clang;

namespace transver {
namespace {

/// The values of EdgeKind. The kind of an operator is Binary or Unary plus its
/// opcode.
enum OperationKind : unsigned {
  Any, ///< Unclassified; any trigger may match.
  Binary = 0x100,
  Unary = 0x200,
  Call = CallKind,
  Subscript,
  OtherExpr,
  Member,
  Convert,
  Load,
  /// An edge that is not an expression has this value plus its Operation::Kind.
  NoExpr = 0x400,
  End = NoExpr + 16
};

constexpr unsigned kindOf(Operation::Kind K) {
  return NoExpr + static_cast<unsigned>(K);
}
static_assert(kindOf(Operation::Kind::FunctionReturn) < End);

unsigned kindOf(const Expr *E) {
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return Binary + B->getOpcode();
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return Unary + U->getOpcode();
  return isa<CallExpr>(E)             ? Call
         : isa<ArraySubscriptExpr>(E) ? Subscript
         : isa<MemberExpr>(E)         ? Member
                                      : OtherExpr;
}

unsigned kindOf(const Edge &E) {
  switch (E.Op.K) {
  case Operation::Kind::Evaluate:
  case Operation::Kind::Call:
  case Operation::Kind::Return: {
    const auto *X = dyn_cast_or_null<Expr>(E.Op.Node);
    return X ? kindOf(X) : Any;
  }
  case Operation::Kind::Convert:
    return Convert;
  case Operation::Kind::Load:
    return Load;
  case Operation::Kind::Declare:
    return Binary + BO_Assign; // `int x = e` also matches assignments.
  default:
    return kindOf(E.Op.K);
  }
}

/// True for assignments, increments and decrements.
bool isWrite(unsigned Kind) {
  return (Kind >= Binary + BO_Assign && Kind <= Binary + BO_OrAssign) ||
         (Kind >= Unary + UO_PostInc && Kind <= Unary + UO_PreDec);
}

/// True if the access pattern may match an operation of this kind.
bool mayAccess(const CExpr &Pattern, unsigned Kind) {
  StringRef Keyword = Pattern.Operands[0]->Text;
  if (Kind == Load)
    return Keyword != "WRITE" && Keyword != "UPDATE";
  return Keyword != "READ" && isWrite(Kind);
}

/// True if the expression pattern X may match an operation of this kind. Callee
/// is the function that a direct call invokes, or null.
bool mayMatch(const CExpr &X, unsigned Kind, const FunctionDecl *Callee) {
  if (isAccessPattern(X))
    return mayAccess(X, Kind);
  switch (X.K) {
  case CExpr::Kind::Binary:
    if (X.Text == "=" && X.Operands[1]->K == CExpr::Kind::Any && isWrite(Kind))
      return true;
    return Kind >= Binary && Kind < Unary &&
           BinaryOperator::getOpcodeStr(BinaryOperatorKind(Kind - Binary)) ==
               X.Text;
  case CExpr::Kind::Prefix:
  case CExpr::Kind::Postfix: {
    if (X.Text == "sizeof")
      return true;
    if (Kind < Unary || Kind >= Call)
      return false;
    auto Opcode = UnaryOperatorKind(Kind - Unary);
    return UnaryOperator::getOpcodeStr(Opcode) == X.Text &&
           UnaryOperator::isPostfix(Opcode) == (X.K == CExpr::Kind::Postfix);
  }
  case CExpr::Kind::Call:
    if (conversionPattern(X) != ConversionPattern::None)
      return Kind == Convert;
    return Kind == Call && (!Callee || X.Operands[0]->K != CExpr::Kind::Name ||
                            namesFunction(*X.Operands[0], *Callee));
  case CExpr::Kind::Subscript:
    return Kind == Subscript;
  case CExpr::Kind::Member:
    return Kind == Member;
  default:
    return true;
  }
}

/// Returns true if \p X is an assignment pattern that may match an operation of
/// kind \p Kind under CPAchecker's rules, where `x++` and calls whose result is
/// used also count as assignments; see ObservedEdges.h.
bool mayAssign(const CExpr &X, unsigned Kind, const FunctionDecl *Callee) {
  return isAssignmentPattern(X) &&
         (isWrite(Kind) ||
          (Kind == Call && mayMatch(*X.Operands[1], Kind, Callee)));
}

bool mayMatch(const Trigger &T, unsigned Kind, const FunctionDecl *Callee,
              bool OfCPAchecker) {
  if (Kind == Any)
    return true;
  switch (T.K) {
  case Trigger::Kind::Branch:
    return Kind == kindOf(Operation::Kind::Assume);
  case Trigger::Kind::FunctionCall:
  case Trigger::Kind::Entry:
  case Trigger::Kind::FunctionEntry:
    return Kind == kindOf(Operation::Kind::FunctionEntry);
  case Trigger::Kind::FunctionExit:
    return Kind == kindOf(Operation::Kind::FunctionReturn);
  case Trigger::Kind::Exit:
    return Kind == kindOf(Operation::Kind::FunctionReturn) ||
           (Kind == Call && (!Callee || mayEndProgram(*Callee)));
  case Trigger::Kind::Pattern:
    return T.Pattern.K != CPattern::Kind::Expression ||
           mayMatch(*T.Pattern.Expr, Kind, Callee) ||
           (OfCPAchecker && mayAssign(*T.Pattern.Expr, Kind, Callee));
  case Trigger::Kind::And:
    return llvm::all_of(T.Operands, [&](const auto &Part) {
      return mayMatch(*Part, Kind, Callee, OfCPAchecker);
    });
  case Trigger::Kind::Or:
    return llvm::any_of(T.Operands, [&](const auto &Part) {
      return mayMatch(*Part, Kind, Callee, OfCPAchecker);
    });
  default:
    return true;
  }
}

} // namespace

bool mayEndProgram(const FunctionDecl &F) {
  return !F.hasBody() && F.getIdentifier() && isProgramEnd(F.getName());
}

Candidates::Candidates(const Automaton &A)
    : A(A), OfKind(End), IsNone(End, false) {
  for (const State &S : A.States)
    for (const Transition &T : S.Transitions) {
      Required.End |=
          S.Where == At::Exit || mentions(*T.When, Trigger::Kind::Exit);
      Required.Tests |= mentions(*T.When, Trigger::Kind::Test);
      Required.Use |= T.Where && mentions(*T.Where, TypeTest::Kind::Used);
      Required.Statements |= mentions(*T.When, Trigger::Kind::Statement);
      forEachNode(*T.When, [&](const Trigger &Part) {
        const CExpr *E = Part.Pattern.Expr.get();
        CalleeNames.insert(calleeName(
            E && isAssignmentPattern(*E) ? E->Operands[1].get() : E));
      });
    }
}

std::vector<EdgeKind> kindsOf(const CFA &C) {
  std::vector<EdgeKind> Kinds;
  Kinds.reserve(C.Edges.size());
  for (const Edge &E : C.Edges)
    Kinds.push_back(kindOf(E));
  return Kinds;
}

bool Candidates::isUnmatchedDefinition(const FunctionDecl &F) const {
  // A class such as ALLOCATOR matches only functions in the library table.
  return F.hasBody() && F.getIdentifier() && !isNamed(F.getName()) &&
         !CalleeNames.contains(F.getName()) &&
         !CalleeNames.contains(nameInUnit(F));
}

Candidates::EdgeCandidates
Candidates::compute(EdgeKind Kind, const FunctionDecl *Callee) const {
  EdgeCandidates Found;
  auto Add = [&](ByState &To, size_t Q, unsigned I) {
    To.resize(A.States.size());
    To[Q].push_back(I);
  };
  for (size_t Q = 0; Q < A.States.size(); ++Q) {
    const std::vector<Transition> &All = A.States[Q].Transitions;
    for (unsigned I = 0; I < All.size(); ++I) {
      if (!mayMatch(*All[I].When, Kind, Callee, A.usesCPAcheckerSemantics()))
        continue;
      if (All[I].Place != Placement::Before)
        Add(Found.After, Q, I);
      // A conversion is always observed before it changes the value.
      if (All[I].Place != Placement::After ||
          All[I].When->K != Trigger::Kind::Pattern || Kind == Convert)
        Add(Found.Before, Q, I);
    }
  }
  return Found;
}

const Candidates::EdgeCandidates &Candidates::find(const Edge &E,
                                                   EdgeKind Kind) {
  const FunctionDecl *Callee = nullptr;
  if (Kind == Call)
    Callee = cast<CallExpr>(E.Op.Node)->getDirectCallee();
  if (!Callee) {
    std::unique_ptr<EdgeCandidates> &Found = OfKind[Kind];
    if (!Found)
      Found = std::make_unique<EdgeCandidates>(compute(Kind, nullptr));
    IsNone[Kind] = Kind != Call && Found->empty();
    return *Found;
  }
  const EdgeCandidates *&Found = OfCallee[Callee];
  if (Found)
    return *Found;
  bool IsOther = isUnmatchedDefinition(*Callee);
  if (IsOther && OfOther)
    return *(Found = OfOther);
  OfCalls.push_back(compute(Kind, Callee));
  Found = &OfCalls.back();
  if (IsOther)
    OfOther = Found;
  return *Found;
}

} // namespace transver
