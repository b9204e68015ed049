//===- LowerValues.cpp - Lowering expressions -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Lowering.h"
#include "support/ast/Children.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace clang;

namespace transver::modular {

std::optional<Value> Lowering::fold(const Expr &E) const {
  Expr::EvalResult Result;
  // A builtin such as __builtin_constant_p() depends on the optimizer.
  if (!scalarOf(E.getType()) || !E.EvaluateAsInt(Result, Context) ||
      containsNode<CallExpr>(&E))
    return std::nullopt;
  return number(Result.Val.getInt().extOrTrunc(64).getSExtValue(),
                scalarOf(E.getType()));
}

Value Lowering::value(const Expr *E) {
  E = E->IgnoreParens();
  if (const auto *Wrapper = dyn_cast<FullExpr>(E))
    return value(Wrapper->getSubExpr());
  if (isa<OpaqueValueExpr>(E) && Opaque.count(E))
    return Opaque[E];
  if (E->isGLValue() && !isa<InitListExpr>(E)) {
    const LValue Unread = lvalue(E, /*IsAccessed=*/false);
    Value Reference;
    Reference.Target = Unread.Where;
    return Reference;
  }
  if (const auto *Cast = dyn_cast<CastExpr>(E))
    return lowerCast(*Cast);
  if (const auto *Unary = dyn_cast<UnaryOperator>(E))
    return lowerUnary(*Unary);
  if (const auto *Binary = dyn_cast<BinaryOperator>(E))
    return lowerBinary(*Binary);
  if (const auto *Choice = dyn_cast<AbstractConditionalOperator>(E))
    return lowerConditional(*Choice);
  if (const auto *Call = dyn_cast<CallExpr>(E))
    return lowerCall(*Call);
  if (const auto *Block = dyn_cast<StmtExpr>(E))
    return lowerBlock(*Block);
  return lowerOther(*E);
}

Value Lowering::lowerOther(const Expr &E) {
  const Scalar Type = scalarOf(E.getType());
  if (isa<ImplicitValueInitExpr>(E) && Type)
    return number(0, Type);
  if (!runsCode(E, Context) || isa<UnaryExprOrTypeTraitExpr>(E))
    return fold(E).value_or(any(Type));
  if (!isa<InitListExpr, AtomicExpr, VAArgExpr, MemberExpr, ArraySubscriptExpr,
           DesignatedInitUpdateExpr, ShuffleVectorExpr, ConvertVectorExpr>(E)) {
    giveUp(E);
    return any(Type);
  }
  SmallVector<const Expr *> Operands;
  forAllChildren(&E, [&](const Stmt *S) { Operands.push_back(cast<Expr>(S)); });
  values(E, Operands);
  if (isa<AtomicExpr, VAArgExpr>(E))
    clobber(Location::anywhere(Location::Reach::Shared));
  return any(Type);
}

Value Lowering::condition(const Expr *E) {
  const llvm::SaveAndRestore<bool> InCondition(IsInCondition, true);
  const Value V = value(E);
  if (V.Form && !V.Constant)
    Code.Comparisons.push_back({*V.Form, true, OpenLoops, IsInGuard});
  return V.Type ? V : any(Bool);
}

Value Lowering::lowerCast(const CastExpr &E) {
  const Expr *Operand = E.getSubExpr();
  const Scalar Type = scalarOf(E.getType());
  switch (E.getCastKind()) {
  case CK_LValueToRValue:
    return load(*Operand, lvalue(Operand));
  case CK_ArrayToPointerDecay: {
    const LValue Array = lvalue(Operand, /*IsAccessed=*/false);
    Value Start = convert(Array.Address, Type);
    Start.Target = Array.Where;
    Start.Target.Size = 0;
    Start.Target.Within.reset();
    Start.Target.Text = "*" + Array.Where.Text;
    return Start;
  }
  case CK_NullToPointer:
    value(Operand);
    if (Value Null = number(0, Type); Type) {
      Null.Target = Location::anywhere(Location::Reach::Nothing);
      return Null;
    }
    return {};
  case CK_BitCast: {
    Value Cast = convert(value(Operand), Type, isa<ImplicitCastExpr>(E));
    Cast.Target.IsCast |=
        !E.getType()->isPointerType() || !Operand->getType()->isPointerType() ||
        !Context.hasSameUnqualifiedType(E.getType()->getPointeeType(),
                                        Operand->getType()->getPointeeType());
    return Cast;
  }
  case CK_NoOp:
  case CK_IntegralCast:
  case CK_IntegralToBoolean:
  case CK_PointerToBoolean:
  case CK_NonAtomicToAtomic:
  case CK_AtomicToNonAtomic:
    return convert(value(Operand), Type, isa<ImplicitCastExpr>(E));
  case CK_IntegralToPointer:
  case CK_PointerToIntegral: {
    Value V = value(Operand);
    V.Target = {};
    // Compilers extend a value in different ways.
    return V.Type.Bits < Type.Bits && !V.Constant ? any(Type)
                                                  : convert(V, Type);
  }
  default:
    value(Operand);
    return any(Type);
  }
}

Value Lowering::lowerUnary(const UnaryOperator &E) {
  const Scalar Type = scalarOf(E.getType());
  if (E.isIncrementDecrementOp())
    return lowerStep(E);
  if (E.getOpcode() == UO_AddrOf) {
    const LValue Object = lvalue(E.getSubExpr(), /*IsAccessed=*/false);
    Value Address = convert(Object.Address, Type);
    Address.Target = Object.Where;
    Address.Target.Size = 0;
    Address.Target.Within.reset();
    return Address;
  }
  Value V = E.getOpcode() == UO_LNot ? condition(E.getSubExpr())
                                     : value(E.getSubExpr());
  if (!V.Type || !Type)
    return any(Type);
  if (const std::optional<Value> Folded = V.Constant ? fold(E) : std::nullopt)
    return *Folded;
  switch (E.getOpcode()) {
  case UO_Plus:
    return V;
  case UO_Minus:
    return arithmetic(BO_Sub, number(0, Type), V, Type);
  case UO_Not:
    return {"~" + V.operand(), Type, Value::Unary, Type.Bits};
  case UO_LNot:
    return {"!" + V.operand(), Type, Value::Unary, 1};
  default:
    return any(Type);
  }
}

Value Lowering::lowerStep(const UnaryOperator &E) {
  const LValue Object = lvalue(E.getSubExpr());
  Value Old = load(*E.getSubExpr(), Object);
  if (!Old.Type)
    return store(Object, {});
  const Scalar Own = Old.Type, Promoted = Own.Bits < Int.Bits ? Int : Own;
  const Value One = number(1, Own.Stride ? Int : Promoted);
  const Value New =
      Own.Stride
          ? advance(Old, One, E.isIncrementOp() ? 1 : -1)
          : convert(arithmetic(E.isIncrementOp() ? BO_Add : BO_Sub,
                               convert(Old, Promoted, true), One, Promoted),
                    Own, true);
  if (E.isPrefix())
    return store(Object, New);
  const bool IsRedirected =
      Known.redirects(Object.Where, Old.Target) != Overlap::No;
  Old = save(Old, "before");
  // The pointer now has another value, but it stays within its object.
  if (IsRedirected)
    Old.Target = Object.Where.isDirect() ? Old.Target.whole() : Location();
  store(Object, New);
  return Old;
}

Value Lowering::compare(BinaryOperatorKind Op, const Value &Left,
                        const Value &Right) {
  if (!Left.Type || !Right.Type)
    return between(0, 1, Int);
  if (Left.Form && Right.Form) {
    const bool IsLess = Op == BO_LT || Op == BO_LE;
    const Linear Gap =
        IsLess ? *Right.Form - *Left.Form : *Left.Form - *Right.Form;
    // A compiler takes `i + n > i` for `n > 0`.
    if ((Left.MayOverflow || Right.MayOverflow) &&
        llvm::any_of(Left.Form->Factors, [&](const auto &Each) {
          return Right.Form->Factors.count(Each.first);
        }))
      return between(0, 1, Int);
    if (!Gap.Factors.empty())
      Code.Comparisons.push_back(
          {Gap, BinaryOperator::isEqualityOp(Op), OpenLoops, IsInGuard});
  }
  // Ordered pointers point into an object. For a cursor, that would hide a hang.
  if (Left.Type.Stride && BinaryOperator::isRelationalOp(Op) &&
      !OpenLoops.empty())
    for (const Value *Side : {&Left, &Right})
      if (Side->Form && !Side->Constant) {
        std::vector<unsigned> Places;
        forEachAtom(Side->Text, [&](Atom A) { Places.push_back(A.Place); });
        if (Places.size() == 1 && Code.Places[Places[0]].Is != Place::Temporary)
          assume(Side->operand() + " <= MAX_ADDRESS",
                 Side == &Left ? Right : Left, Places);
      }
  Value Result = infix(BinaryOperator::getOpcodeStr(Op), Left, Right, Int);
  Result.Magnitude = 1;
  return Result;
}

Value Lowering::lowerBinary(const BinaryOperator &E) {
  if (E.isAssignmentOp())
    return lowerAssignment(E);
  if (E.isLogicalOp())
    return lowerLogical(E);
  if (E.isCommaOp()) {
    value(E.getLHS());
    return value(E.getRHS());
  }
  Values Both = values(E, {E.getLHS(), E.getRHS()});
  // An offset that is computed from a pointer does not lead to that pointer's object.
  for (const auto &[Own, Operand] :
       {std::pair(&Both[0], E.getLHS()), {&Both[1], E.getRHS()}})
    if (!Operand->getType()->isPointerType())
      Own->Target = {};
  if (Both[0].Constant && Both[1].Constant)
    if (const std::optional<Value> Folded = fold(E))
      return *Folded;
  if (!E.isComparisonOp())
    return arithmetic(E.getOpcode(), Both[0], Both[1], scalarOf(E.getType()));
  return scalarOf(E.getType()) ? compare(E.getOpcode(), Both[0], Both[1])
                               : Value();
}

Value Lowering::lowerLogical(const BinaryOperator &E) {
  const Value Left = condition(E.getLHS());
  const bool IsAnd = E.getOpcode() == BO_LAnd;
  // The parser gets CBMC's `==>` as `||`.
  if (const TokenIndex At = Tokens.UsesCBMCDialect && !IsAnd
                                ? Tokens.indexOf(E.getOperatorLoc())
                                : Tokens.size();
      (At < Tokens.size() && Tokens[At].isNot(tok::pipepipe)) ||
      !scalarOf(E.getType())) {
    add({Node::If, any(Bool).Text});
    value(E.getRHS());
    add({Node::End});
    return any(scalarOf(E.getType()));
  }
  const size_t Begin = Code.Nodes.size();
  const Value Right = condition(E.getRHS());
  if (Code.Nodes.size() == Begin) {
    Value Both = infix(E.getOpcodeStr(), Left, Right, Int);
    Both.Magnitude = 1;
    return (Left.Constant && Right.Constant ? fold(E) : std::nullopt)
        .value_or(Both);
  }
  const unsigned Holds = temporary(Bool, "holds");
  const std::string Marker = Atom{Holds}.marker();
  Code.Nodes.insert(Code.Nodes.begin() + Begin,
                    {{Node::Assign, Left.Text, Holds},
                     {Node::If, (IsAnd ? "" : "!") + Marker}});
  add({Node::Assign, Right.Text, Holds});
  add({Node::End});
  return {Marker, Int, Value::Primary, 1};
}

Value Lowering::lowerConditional(const AbstractConditionalOperator &E) {
  const Scalar Type = scalarOf(E.getType());
  if (const auto *Short = dyn_cast<BinaryConditionalOperator>(&E))
    Opaque[Short->getOpaqueValue()] = save(value(Short->getCommon()));
  const Value Test = condition(E.getCond());
  const size_t Begin = Code.Nodes.size();
  const Value Then = convert(value(E.getTrueExpr()), Type);
  const size_t Middle = Code.Nodes.size();
  if (Middle > Begin)
    Assumed.clear();
  const Value Else = convert(value(E.getFalseExpr()), Type);
  if (Code.Nodes.size() == Begin) {
    if (Test.Constant)
      return *Test.Constant ? Then : Else;
    // A pointer to a variable-length array is not tracked, and may have either target.
    if (!Type)
      return {};
    return {Test.operand(4) + " ? " + Then.operand(4) + " : " + Else.operand(4),
            Type, 3, std::max(Then.Magnitude, Else.Magnitude)};
  }
  const unsigned Chosen = Type ? temporary(Type, "chosen") : 0;
  if (Type)
    add({Node::Assign, Else.Text, Chosen});
  add({Node::End});
  Code.Nodes.insert(Code.Nodes.begin() + Middle, {Node::Else});
  if (Type)
    Code.Nodes.insert(Code.Nodes.begin() + Middle,
                      {Node::Assign, Then.Text, Chosen});
  Code.Nodes.insert(Code.Nodes.begin() + Begin, {Node::If, Test.Text});
  return Type ? valueOf(Chosen) : Value();
}

Value Lowering::lowerAssignment(const BinaryOperator &E) {
  LValue Object;
  Value Right;
  unsequenced(E, 2, [&](unsigned I) {
    if (I)
      Right = value(E.getRHS());
    else
      Object = lvalue(E.getLHS());
  });
  const Scalar Type = scalarOf(E.getLHS()->getType());
  // For a call on the right, reading and writing the object is a single later step.
  if (const auto *Compound = dyn_cast<CompoundAssignOperator>(&E)) {
    const Scalar Own = scalarOf(Compound->getComputationLHSType());
    Right = arithmetic(plainOpcode(E),
                       convert(load(*E.getLHS(), Object), Own, true), Right,
                       scalarOf(Compound->getComputationResultType()));
  }
  if (E.getLHS()->getType()->isAtomicType())
    clobber(Location::anywhere(Location::Reach::Shared));
  return store(Object, convert(Right, Type, true));
}

Value Lowering::lowerBlock(const StmtExpr &E) {
  const CompoundStmt &Block = *E.getSubStmt();
  const Scalar Type = scalarOf(E.getType());
  const Expr *Last =
      Block.body_empty() ? nullptr : dyn_cast<Expr>(Block.body_back());
  if (!Last || LoopsEndingWith.count(Last)) {
    statement(&Block);
    return any(Type);
  }
  for (const Stmt *Each : Block.body())
    if (Each != Last)
      statement(Each);
  return convert(value(Last), Type);
}

void Lowering::unsequenced(const Stmt &Parent, unsigned Count,
                           llvm::function_ref<void(unsigned)> Lower) {
  struct Mark {
    size_t Nodes, Reads, Writes;
  };
  SmallVector<Mark> Marks;
  const auto LowerAll = [&] {
    Marks.clear();
    for (unsigned I = 0; I <= Count; ++I) {
      Marks.push_back({Code.Nodes.size(), Reads.size(), Writes.size()});
      if (I < Count)
        Lower(I);
    }
  };
  LowerAll();
  std::vector<Location> Conflicts;
  for (unsigned I = 0; I < Count; ++I)
    for (size_t W = Marks[I].Writes; W < Marks[I + 1].Writes; ++W) {
      const auto Meets = [&](ArrayRef<Location> Log, size_t Mark::*Of) {
        const auto IsHit = [&](const Location &L) {
          return Known.interferes(Writes[W], L);
        };
        return llvm::any_of(
                   Log.slice(Marks[0].*Of, Marks[I].*Of - Marks[0].*Of),
                   IsHit) ||
               llvm::any_of(Log.drop_front(Marks[I + 1].*Of), IsHit);
      };
      if (Meets(Reads, &Mark::Reads) || Meets(Writes, &Mark::Writes))
        Conflicts.push_back(Writes[W]);
    }
  // An enclosing operator may have provided for them.
  if (!llvm::all_of(Conflicts, [&](const Location &L) {
        return llvm::is_contained(Unstable, L);
      })) {
    if (containsNode<LabelStmt>(&Parent))
      giveUp(Parent);
    Code.Nodes.erase(Code.Nodes.begin() + Marks[0].Nodes, Code.Nodes.end());
    Assumed.clear();
    const size_t Before = Unstable.size();
    Unstable.insert(Unstable.end(), Writes.begin() + Marks[0].Writes,
                    Writes.end());
    LowerAll();
    Conflicts.assign(Writes.begin() + Marks[0].Writes, Writes.end());
    Unstable.resize(Before);
  }
  for (const Location &Written : Conflicts)
    clobber(Written);

  // An operand may hang although an earlier one ends the execution, or is an invalid access.
  std::vector<Node> Early;
  bool MayLeave = false;
  for (unsigned I = 0; I < Count; ++I) {
    const auto Own =
        ArrayRef<Node>(Code.Nodes)
            .slice(Marks[I].Nodes, Marks[I + 1].Nodes - Marks[I].Nodes);
    const auto Has = [&](Node::Kind Is, bool Interface::*Fact) {
      return llvm::any_of(Own, [&](const Node &N) {
        return N.Is == Is || N.Is == Node::Jump ||
               (N.Is == Node::Invoke && Code.Calls[N.Index].Callee->Face.*Fact);
      });
    };
    if (MayLeave && Has(Node::Head, &Interface::HasCycles)) {
      if (llvm::any_of(Own, [](const Node &N) { return N.Is == Node::Label; }))
        giveUp(Parent);
      Early.push_back({Node::If, any(Bool).Text});
      llvm::append_range(Early, Own);
      Early.insert(Early.end(), {{Node::Stop}, {Node::End}});
    }
    MayLeave |=
        Has(Node::Stop, &Interface::MayStop) ||
        llvm::any_of(Own, [](const Node &N) { return N.Is == Node::Assume; });
  }
  Code.Nodes.insert(Code.Nodes.begin() + Marks[0].Nodes, Early.begin(),
                    Early.end());
}

Lowering::Values Lowering::values(const Stmt &Parent,
                                  ArrayRef<const Expr *> Operands) {
  Values All(Operands.size());
  unsequenced(Parent, Operands.size(),
              [&](unsigned I) { All[I] = value(Operands[I]); });
  return All;
}

} // namespace transver::modular
