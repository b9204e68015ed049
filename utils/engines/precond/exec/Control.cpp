//===- Control.cpp - Branches and state merging ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/exec/Frame.h"
#include "llvm/IR/IntrinsicInst.h"

using namespace llvm;

namespace transver::precond {

/// Returns true if the argument \p D may be a length that the calling function
/// chose: an integer that is neither a boolean nor one of the calling
/// function's own inputs passed on unchanged.
static bool mayBeLength(const SymValue &D) {
  return D.Number && !isCondition(D.Number) && D.Number->High > 1 &&
         !(D.Number->IsInput && withoutWraps(D.Number)->Kind == Op::Symbol);
}

Frame::Frame(SymbolicExecutor &M, const Function &F,
             ArrayRef<SymValue> Arguments, Frame *Caller)
    : M(M), F(F), Code(M.Units.bodyOf(F)), Caller(Caller), CalledOn(M.Where),
      Arguments(Arguments.begin(), Arguments.end()),
      Variables(Code.Variables.size(), SymValue::uninit()), CalledAt(M.At) {
  if (Caller && !Caller->Caller && none_of(Arguments, mayBeLength))
    M.Done.UnsizedCalls.try_emplace(CalledAt);
  for (const Argument &A : F.args()) {
    Values[&A] = Arguments[A.getArgNo()];
    if (!A.hasByValAttr())
      continue;
    const Ref Size = number(M.Layout.getTypeAllocSize(A.getParamByValType()));
    const SymValue Own = M.allocate(Object::Local, Size);
    Locals.push_back(Own.Targets[0].Of);
    M.copy(Own, Arguments[A.getArgNo()], Size);
    Values[&A] = Own;
  }
}

SymValue Frame::run() {
  runBlocks(nullptr);
  if (!arrive(nullptr))
    Result = makeNondet(F.getReturnType());
  for (Object *O : Locals) {
    O->IsDead = true;
    O->VarArgFrame = nullptr;
  }
  M.At = CalledAt;
  return Result;
}

void Frame::goTo(const Instruction &I) {
  M.At = &M.Done.Sites.emplace_back(Site{&I, CalledAt, M.Where});
}

/// Returns the path condition at the block \p To, which is the disjunction of
/// the path conditions of the incoming edges \p In.
const Path *Frame::joinedPath(const BasicBlock *To, ArrayRef<Edge *> In) {
  const Path *Common = In[0]->Where;
  const BasicBlock *Fork = In[0]->From;
  for (const Edge *E : In) {
    Common = commonStart(Common, E->Where);
    Fork = Code.Dominators.findNearestCommonDominator(Fork, E->From);
  }
  if (In.size() == 1)
    return Common;
  // If every path from the preceding branch rejoins here or has ended, the
  // common prefix of the paths is the joined path condition.
  const auto [Before, First] = Ended.lookup(Fork);
  if (Before && Common->beginsWith(Before) &&
      none_of(drop_begin(Edges, First), [&](const Edge &E) {
        return !is_contained(In, &E) &&
               Code.Dominators.dominates(Fork, E.From) &&
               (!E.IsTaken || E.To == To ||
                !Code.Dominators.dominates(Fork, E.To));
      }))
    return Common;
  std::vector<Ref> Ways;
  for (const Edge *E : In)
    Ways.push_back(E->Where->given(Common));
  return Common->then(any(Ways));
}

bool Frame::arrive(const BasicBlock *To, size_t First) {
  std::vector<Edge *> In;
  for (Edge &E : drop_begin(Edges, First))
    if (E.To == To && !E.IsTaken)
      In.push_back(&E);
  M.Where = In.empty() || M.Done.Abandoned ? nullptr : joinedPath(To, In);
  for (Edge *E : In)
    E->IsTaken = true;
  if (!M.Where)
    return false;
  std::vector<const Value *> Phis;
  if (To)
    append_range(Phis, make_pointer_range(To->phis()));
  Variables = std::move(In.back()->Variables);
  std::vector<SymValue> Brought = In.back()->Brought;
  for (Edge *E : drop_begin(reverse(In))) {
    const Ref If = E->Where->given(M.Where);
    for (size_t I = 0; I < Variables.size(); ++I)
      Variables[I] = choose(If, E->Variables[I], Variables[I],
                            bitsOf(Code.Numbered[I]->getAllocatedType()));
    for (size_t I = 0; I < Brought.size(); ++I)
      Brought[I] = choose(If, E->Brought[I], Brought[I],
                          bitsOf(To ? Phis[I]->getType() : F.getReturnType()));
    E->Variables = {};
  }
  for (size_t I = 0; I < Brought.size(); ++I)
    (To ? Values[Phis[I]] : Result) = Brought[I];
  return true;
}

void Frame::runBlocks(const Loop *L) {
  const BasicBlock *First = L ? L->getHeader() : &F.getEntryBlock();
  const size_t FirstEdge = Edges.size();
  // Variables declared in the loop are uninitialized in each iteration, even if
  // a jump bypasses the declaration.
  for (const auto &[At, Variable] : Code.Declarations)
    if (L && L->contains(At))
      declare(Variable);
  runBlock(*First);
  for (const BasicBlock *B :
       drop_begin(Code.Order, Code.Places.lookup(First) + 1)) {
    const Loop *Own = Code.Loops.getLoopFor(B);
    const bool IsHead =
        Own && Own->getHeader() == B && Own->getParentLoop() == L;
    if ((Own != L && !IsHead) || !arrive(B, FirstEdge))
      continue;
    IsHead ? runLoop(*this, *Own) : runBlock(*B);
  }
}

void Frame::declare(const Value *Variable) {
  if (const auto At = Code.Variables.find(Variable); At != Code.Variables.end())
    Variables[At->second] = SymValue::uninit();
  else if (const auto *A = dyn_cast_or_null<AllocaInst>(Variable);
           A && Values.count(A)) {
    // Each iteration has its own instance of the variable.
    Values[A].Targets[0].Of->IsDead = true;
    const SymValue New = makeLocal(*A);
    Values[A] = New;
  }
}

void Frame::runBlock(const BasicBlock &B) {
  const bool IsInLoop = Code.Loops.getLoopFor(&B);
  bool Begins = &B == &F.getEntryBlock();
  for (const Instruction &I : B) {
    if (M.Left % 64 == 0 && std::chrono::steady_clock::now() > M.Until)
      M.abandon("out of time");
    if (!M.Where || M.Done.Abandoned)
      return;
    if (IsInLoop)
      for (const auto &Each : make_range(Code.Declared.equal_range(&I)))
        declare(Each.second);
    if (isa<PHINode>(I) || isa<DbgInfoIntrinsic>(I))
      continue;
    --M.Left;
    goTo(I);
    if (std::exchange(Begins, false))
      for (const auto &Each : make_range(M.Q.BlindSpots.equal_range(&F)))
        if (M.isCheckEnabled(Each.second.first))
          M.markUnsupported(Each.second.second);
    if (I.isTerminator()) {
      Ended[&B] = {M.Where, Edges.size()};
      return leave(I);
    }
    SymValue Value = evaluate(I);
    if (!I.use_empty())
      Values[&I] = std::move(Value);
  }
}

void Frame::addEdge(const BasicBlock *From, const BasicBlock *To, Ref If) {
  const Path *Where = M.Where->then(If);
  if (!Where)
    return;
  const Loop *Around = Code.Loops.getLoopFor(To);
  if (Code.Places.lookup(To) <= Code.Places.lookup(From) &&
      !(Around && Around->getHeader() == To && Around->contains(From))) {
    M.markUnsupported("a jump into a loop is not supported", If);
    return M.fact(negate(If));
  }
  if (const Loop *In = Code.Loops.getLoopFor(From);
      !In || !In->isLoopExiting(From))
    M.branch(If);
  Edge E = {From, To, Where, Variables};
  for (const PHINode &Phi : To->phis())
    E.Brought.push_back(valueOf(Phi.getIncomingValueForBlock(From)));
  Edges.push_back(std::move(E));
}

/// Returns the first call in \p B if it reports a failure (a sanitizer handler,
/// a contract violation or a forbidden function), otherwise null.
static const CallBase *getFailureCall(const BasicBlock &B,
                                      const SymbolicExecutor &M) {
  for (const Instruction &I : B)
    if (const auto *Call = dyn_cast<CallBase>(&I);
        Call && !isa<IntrinsicInst>(I)) {
      const StringRef Name = calleeOf(*Call) ? calleeOf(*Call)->getName() : "";
      return Name.take_front(8) == "__ubsan_" || Name == "__shape_require" ||
                     M.Q.Checks.count((MayCall + Name).str())
                 ? Call
                 : nullptr;
    }
  return nullptr;
}

/// Replaces a branch to the error-reporting call \p FailureCall with a check
/// that \p IsRight holds. \p IsRight is the condition under which execution
/// avoids the call and continues at the block \p Right.
static void avoid(Frame &In, const CallBase &FailureCall, const Value *Test,
                  Ref IsRight, const BasicBlock &Right) {
  SymbolicExecutor &M = In.M;
  const StringRef Name = calleeOf(FailureCall)->getName();
  if (Name == "__shape_require")
    return M.check(MayAccessInvalid, IsRight,
                   "a library function receives an invalid argument");
  if (Name.take_front(8) != "__ubsan_") {
    In.goTo(FailureCall);
    return M.check((MayCall + Name).str(), IsRight,
                   Name.contains("assert") ? "an assertion fails"
                                           : Name + "() is called");
  }
  if (!Name.contains("shift"))
    return Name.contains("bound")
               ? M.check(MayAccessInvalid, IsRight,
                         Name.contains("vla")
                             ? "the length of an array is not positive"
                             : "an array index is out of bounds")
               : M.check(MayOverflow, IsRight, "a signed integer overflows");
  // For a signed `<<`, UBSan tests the shift amount and then whether the result
  // fits.
  const auto *Both = dyn_cast<BinaryOperator>(Test);
  const Ref IsAmount = Both ? In.valueOf(Both->getOperand(0)).Number : IsRight;
  M.check(M.isCheckEnabled(MayShiftTooFar) || !Both ? MayShiftTooFar
                                                    : MayOverflow,
          IsAmount, "a shift amount is negative or too large");
  if (!Both)
    return;
  // UBSan uses a right shift to test whether the result fits. Use a
  // multiplication instead, which is easier for the solver.
  const Instruction *Shift = &Right.front();
  Ref Fits = In.valueOf(Both->getOperand(1)).Number;
  if (Shift->getOpcode() == Instruction::Shl) {
    const IntType Type = {bitsOf(Shift->getType()), true};
    const Ref Left = In.valueOf(Shift->getOperand(0)).as(Type);
    Fits =
        all({atMost(number(0), Left),
             atMost(multiply(Left,
                             power(In.valueOf(Shift->getOperand(1)).as(Type))),
                    number(Type.max()))});
  }
  M.check(MayOverflow, Fits, "a signed integer overflows");
}

void Frame::leave(const Instruction &Last) {
  const BasicBlock *From = Last.getParent();
  if (const auto *Return = dyn_cast<ReturnInst>(&Last)) {
    Edges.push_back({From, nullptr, M.Where, Variables});
    if (Return->getReturnValue())
      Edges.back().Brought = {valueOf(Return->getReturnValue())};
  } else if (const auto *Switch = dyn_cast<SwitchInst>(&Last)) {
    const Value *On = Switch->getCondition();
    const SymValue Value = valueOf(On);
    const IntType Type = {bitsOf(On->getType()),
                          Value.IsExact || Value.Number->Low < 0};
    MapVector<const BasicBlock *, std::vector<Ref>> Ways;
    std::vector<Ref> Others;
    for (const auto &Case : Switch->cases()) {
      const Ref Is =
          equal(Value.as(Type), valueOf(Case.getCaseValue()).as(Type));
      Ways[Case.getCaseSuccessor()].push_back(Is);
      Others.push_back(negate(Is));
    }
    Ways[Switch->getDefaultDest()].push_back(all(Others));
    // If the default case fails, as in `default: assert(0)`, check that the
    // value matches one of the other cases.
    if (const CallBase *FailureCall =
            getFailureCall(*Switch->getDefaultDest(), M);
        FailureCall && FailureCall->doesNotReturn())
      avoid(*this, *FailureCall, On,
            negate(any(Ways[Switch->getDefaultDest()])), *From);
    for (const auto &[To, Each] : Ways)
      addEdge(From, To, any(Each));
  } else if (const auto *Branch = dyn_cast<BranchInst>(&Last)) {
    if (Branch->isUnconditional())
      return addEdge(From, Branch->getSuccessor(0), truth(true));
    const Ref If = valueOf(Branch->getCondition()).Number;
    for (const unsigned Wrong : {0, 1})
      if (const CallBase *FailureCall =
              getFailureCall(*Branch->getSuccessor(Wrong), M);
          FailureCall &&
          (FailureCall->doesNotReturn() || M.Units.isLibrary(F))) {
        avoid(*this, *FailureCall, Branch->getCondition(),
              Wrong ? If : negate(If), *Branch->getSuccessor(!Wrong));
        return addEdge(From, Branch->getSuccessor(!Wrong), truth(true));
      }
    addEdge(From, Branch->getSuccessor(0), If);
    addEdge(From, Branch->getSuccessor(1), negate(If));
  } else {
    M.markUnsupported(isa<UnreachableInst>(Last)
                          ? "code marked as unreachable may be reached"
                          : "computed goto is not supported");
    M.stop();
  }
}

} // namespace transver::precond
