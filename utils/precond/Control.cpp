//===- Control.cpp - Branches, and where they meet ------------------------===//

#include "Frame.h"
#include "llvm/IR/IntrinsicInst.h"

using namespace llvm;

namespace transver::precond {

/// Whether D is a number of the caller's own making, and more than a flag.
static bool mayBeLength(const Datum &D) {
  return D.Number && !isCondition(D.Number) && D.Number->High > 1 &&
         !(D.Number->IsGiven && withoutWraps(D.Number)->Kind == Op::Symbol);
}

Frame::Frame(Machine &M, const Function &F, ArrayRef<Datum> Arguments,
             Frame *Caller)
    : M(M), F(F), Code(M.Units.bodyOf(F)), Caller(Caller), CalledOn(M.Where),
      Arguments(Arguments.begin(), Arguments.end()),
      Variables(Code.Variables.size(), Datum::unset()), CalledAt(M.At) {
  if (Caller && !Caller->Caller && none_of(Arguments, mayBeLength))
    M.Done.Loans.try_emplace(CalledAt);
  for (const Argument &A : F.args()) {
    Values[&A] = Arguments[A.getArgNo()];
    if (!A.hasByValAttr())
      continue;
    const Ref Size = number(M.Layout.getTypeAllocSize(A.getParamByValType()));
    const Datum Own = M.allocate(Object::Local, Size);
    Locals.push_back(Own.Targets[0].Of);
    M.copy(Own, Arguments[A.getArgNo()], Size);
    Values[&A] = Own;
  }
}

Datum Frame::run() {
  runBlocks(nullptr);
  if (!arrive(nullptr))
    Result = anything(F.getReturnType());
  for (Object *O : Locals) {
    O->IsGone = true;
    O->Further = nullptr;
  }
  M.At = CalledAt;
  return Result;
}

void Frame::goTo(const Instruction &I) {
  M.At = &M.Done.Sites.emplace_back(Site{&I, CalledAt, M.Where});
}

/// The path on which one of In is taken.
const Path *Frame::joinedPath(const BasicBlock *To, ArrayRef<Edge *> In) {
  const Path *Common = In[0]->Where;
  const BasicBlock *Fork = In[0]->From;
  for (const Edge *E : In) {
    Common = commonStart(Common, E->Where);
    Fork = Code.Dominators.findNearestCommonDominator(Fork, E->From);
  }
  if (In.size() == 1)
    return Common;
  // Where all that has parted meets again, or has ended, it is the path from before.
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
  std::vector<Datum> Brought = In.back()->Brought;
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
  // What a round declares has no value in the next, also where a jump leads past that.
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
    Variables[At->second] = Datum::unset();
  else if (const auto *A = dyn_cast_or_null<AllocaInst>(Variable);
           A && Values.count(A)) {
    // Each round has its own.
    Values[A].Targets[0].Of->IsGone = true;
    const Datum New = makeLocal(*A);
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
      for (const auto &Each : make_range(M.Q.Unseen.equal_range(&F)))
        if (M.asks(Each.second.first))
          M.doubt(Each.second.second);
    if (I.isTerminator()) {
      Ended[&B] = {M.Where, Edges.size()};
      return leave(I);
    }
    Datum Value = evaluate(I);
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
    M.doubt("a loop is entered in its middle", If);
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

/// The call with which B begins to tell that something is wrong; null if it does not.
static const CallBase *complaintOf(const BasicBlock &B, const Machine &M) {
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

/// Checks IsRight, which leads to Right and not to Complaint.
static void avoid(Frame &In, const CallBase &Complaint, const Value *Test,
                  Ref IsRight, const BasicBlock &Right) {
  Machine &M = In.M;
  const StringRef Name = calleeOf(Complaint)->getName();
  if (Name == "__shape_require")
    return M.check(MayAccessInvalid, IsRight,
                   "the library is given what it does not take");
  if (Name.take_front(8) != "__ubsan_") {
    In.goTo(Complaint);
    return M.check((MayCall + Name).str(), IsRight,
                   Name.contains("assert") ? "an assertion fails"
                                           : Name + "() is called");
  }
  if (!Name.contains("shift"))
    return Name.contains("bound")
               ? M.check(MayAccessInvalid, IsRight,
                         Name.contains("vla")
                             ? "the length of an array is not positive"
                             : "an index is outside of its array")
               : M.check(MayOverflow, IsRight, "a signed result does not fit");
  // Of a signed `<<` the amount is tested first, then the result.
  const auto *Both = dyn_cast<BinaryOperator>(Test);
  const Ref IsAmount = Both ? In.valueOf(Both->getOperand(0)).Number : IsRight;
  M.check(M.asks(MayShiftTooFar) || !Both ? MayShiftTooFar : MayOverflow,
          IsAmount, "a shift is by a negative amount, or by too much");
  if (!Both)
    return;
  // (Its own test says the same by a shift to the right.)
  const Instruction *Shift = &Right.front();
  Ref Fits = In.valueOf(Both->getOperand(1)).Number;
  if (Shift->getOpcode() == Instruction::Shl) {
    const Range Type = {bitsOf(Shift->getType()), true};
    const Ref Left = In.valueOf(Shift->getOperand(0)).as(Type);
    Fits =
        all({atMost(number(0), Left),
             atMost(multiply(Left,
                             power(In.valueOf(Shift->getOperand(1)).as(Type))),
                    number(Type.most()))});
  }
  M.check(MayOverflow, Fits, "a signed result does not fit");
}

void Frame::leave(const Instruction &Last) {
  const BasicBlock *From = Last.getParent();
  if (const auto *Return = dyn_cast<ReturnInst>(&Last)) {
    Edges.push_back({From, nullptr, M.Where, Variables});
    if (Return->getReturnValue())
      Edges.back().Brought = {valueOf(Return->getReturnValue())};
  } else if (const auto *Switch = dyn_cast<SwitchInst>(&Last)) {
    const Value *On = Switch->getCondition();
    const Datum Value = valueOf(On);
    const Range Type = {bitsOf(On->getType()),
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
    // `default: assert(0)` says which values there are.
    if (const CallBase *Complaint = complaintOf(*Switch->getDefaultDest(), M);
        Complaint && Complaint->doesNotReturn())
      avoid(*this, *Complaint, On, negate(any(Ways[Switch->getDefaultDest()])),
            *From);
    for (const auto &[To, Each] : Ways)
      addEdge(From, To, any(Each));
  } else if (const auto *Branch = dyn_cast<BranchInst>(&Last)) {
    if (Branch->isUnconditional())
      return addEdge(From, Branch->getSuccessor(0), truth(true));
    const Ref If = valueOf(Branch->getCondition()).Number;
    for (const unsigned Wrong : {0, 1})
      if (const CallBase *Complaint =
              complaintOf(*Branch->getSuccessor(Wrong), M);
          Complaint && (Complaint->doesNotReturn() || M.Units.isLibrary(F))) {
        avoid(*this, *Complaint, Branch->getCondition(),
              Wrong ? If : negate(If), *Branch->getSuccessor(!Wrong));
        return addEdge(From, Branch->getSuccessor(!Wrong), truth(true));
      }
    addEdge(From, Branch->getSuccessor(0), If);
    addEdge(From, Branch->getSuccessor(1), negate(If));
  } else {
    M.doubt(isa<UnreachableInst>(Last)
                ? "it comes to what is said to be unreachable"
                : "a jump is computed");
    M.stop();
  }
}

} // namespace transver::precond
