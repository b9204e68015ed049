//===- Suspicion.cpp - Which unproved loops are likely to hang ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Suspicion.h"
#include "engines/loops/analysis/EndOfInput.h"
#include "engines/loops/analysis/Explain.h"
#include "llvm/IR/CFG.h"
#include "llvm/IR/InstIterator.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver::loops {

namespace {

/// Weighs the evidence about one loop or recursion.
class Rating {
public:
  Rating(Program &P, Effects &Writes, InputFlow &Input, EndOfInput &End,
         LoopQuestion &Q);

  /// Returns the suspicion, and adds notes about the strongest evidence to the path.
  int run();

private:
  using Values = SetVector<const Value *>;
  using Predicate = function_ref<bool(const Value *)>;

  enum Points : int {
    Start = 16,
    // How input may keep the loop from making progress. Only the best counts in full.
    ChosenLink = 36,
    IgnoresEnd = 30,
    Chain = 24,
    NarrowCounter = 22,
    Seek = 14,
    Step = 11,
    Skip = 10,
    ChainInTable =
        7, ///< The program has built the table, and may have checked it.
    Delegates = 9, ///< Each path of a large parser must consume input.
    MayIgnoreEnd = 5,
    // How close the loop is to the input.
    ReadsInput = 8,
    NamedLikeParser = 7,
    ExitOnInput = 5,
    BranchOnInput = 4,
    SwitchOnInput = 3,
    NoCondition = 3,
    // Against it.
    Counted = -16, ///< Only a counter that wraps around could keep it going.
    NamedLikeWriter = -12,
    EndsWithInput = -7,
    Recursion = -8, ///< Most follow the nesting of finite data.
    InnerLoop = -3
  };

  bool isInside(const Value *V) const {
    return isa<Instruction>(V) && (!C.L || C.L->contains(cast<Instruction>(V)));
  }
  /// Returns true if \p V is computed in the iteration, and not carried into it.
  bool isComputed(const Value *V) const {
    return isInside(V) && !(C.L && isa<PHINode>(V) &&
                            cast<PHINode>(V)->getParent() == C.L->getHeader());
  }
  /// Returns \p Roots and the values from which the same iteration computes them.
  Values sourcesOf(ArrayRef<const Value *> Roots, bool StopsAtReads = false);
  bool dependsOnRead(ArrayRef<const Value *> Roots) {
    return any_of(sourcesOf(Roots),
                  [&](const Value *V) { return Reads.count(V); });
  }
  bool isRead(const Instruction &I);
  /// Returns true if \p Call or, down to \p Depth, a callee seeks to an offset from input.
  bool seeks(const CallBase &Call, unsigned Depth);
  bool addsTo(const Value *V, Predicate IsOld,
              DenseMap<const Value *, bool> &Known);
  /// Examines \p Next, a new value of the variable whose old values satisfy \p IsOld.
  void examineUpdate(const Value *Next, Predicate IsOld);
  void examineBound(const Value *Counter, const Value *Bound);
  void examineVariables();
  void examineCalls();
  /// Returns true if input chooses a link that the loop follows.
  bool examineLinks();
  int rateName() const;
  void addNote(const Instruction &At, std::string Text) {
    Result.Path.insert(Result.Path.begin(), noteAt(At, std::move(Text)));
  }

  Program &P;
  Effects &Writes;
  InputFlow &Input;
  EndOfInput &End;
  const Cycle &C;
  LoopResult &Result;
  std::vector<const Instruction *> Body;
  /// The stores to each piece of memory, and the calls that get its address.
  DenseMap<InputFlow::Node, SmallVector<const Instruction *, 2>> Writers;
  Values Reads; ///< The input that the iteration itself obtains.
  /// What decides the exits, where input is read, and where a stream is moved to.
  Values Exits, Positions, Offsets;
  std::vector<const Value *> Branches, Switches, Steps;
  std::set<Points, std::greater<>> Causes;
  bool NoticesEnd = false, IsCounted = false;
};

Rating::Rating(Program &P, Effects &Writes, InputFlow &Input, EndOfInput &End,
               LoopQuestion &Q)
    : P(P), Writes(Writes), Input(Input), End(End), C(Q.C), Result(Q.Result) {
  for (const BasicBlock *B : P.graphOf(*C.F).Order)
    if (!C.L || C.L->contains(B))
      append_range(Body, make_pointer_range(*B));
  for (const Instruction *I : Body)
    if (isa<StoreInst>(I))
      Writers[Input.memoryAt(*I->getOperand(1))].push_back(I);
    else if (const auto *Call = dyn_cast<CallBase>(I))
      for (const Value *Each : Call->args())
        if (Each->getType()->isPointerTy())
          Writers[Input.memoryAt(*Each)].push_back(I);
  std::vector<const Value *> Tests, Places, Sought;
  for (const Instruction *I : Body) {
    if (isRead(*I))
      Reads.insert(I);
    if (Reads.count(I))
      append_range(Places, I->operand_values());
    if (isa<CallBase>(I) && seeks(*cast<CallBase>(I), 1))
      copy_if(I->operand_values(), std::back_inserter(Sought),
              [](const Value *V) { return V->getType()->isIntegerTy(); });
    if (!I->isTerminator() || I->getNumSuccessors() < 2)
      continue;
    (isa<SwitchInst>(I) ? Switches : Branches).push_back(I->getOperand(0));
    if (!C.L || C.L->isLoopExiting(I->getParent()))
      Tests.push_back(I->getOperand(0));
  }
  Exits = sourcesOf(Tests);
  Positions = sourcesOf(Places);
  Offsets = sourcesOf(Sought, /*StopsAtReads=*/true);
}

Rating::Values Rating::sourcesOf(ArrayRef<const Value *> Roots,
                                 bool StopsAtReads) {
  Values All(Roots.begin(), Roots.end());
  for (size_t N = 0; N < All.size(); ++N) {
    if (!isComputed(All[N]) || (StopsAtReads && Reads.count(All[N])))
      continue;
    const auto &I = *cast<Instruction>(All[N]);
    All.insert(I.value_op_begin(), I.value_op_end());
    if (isa<LoadInst>(I))
      for (const Instruction *Write :
           Writers.lookup(Input.memoryAt(*I.getOperand(0))))
        All.insert(isa<StoreInst>(Write) ? Write->getOperand(0) : Write);
    // The value of `a && b` depends on the branch on `a`.
    if (isa<PHINode>(I) && I.getType()->isIntegerTy(1))
      for (const BasicBlock *From : predecessors(I.getParent()))
        All.insert(From->getTerminator());
  }
  return All;
}

bool Rating::isRead(const Instruction &I) {
  if (!Input.carries(I))
    return false;
  if (const auto *Call = dyn_cast<CallBase>(&I))
    return Input.callsReader(*Call) ||
           any_of(Call->args(), [&](const Value *Each) {
             return Each->getType()->isPointerTy() &&
                    isInside(skipCopies(Each));
           });
  if (!isa<LoadInst>(I))
    return false;
  const Location &L = Writes.locate(*I.getOperand(0), nullptr);
  const auto IsFilled = [&](InputFlow::Node At) {
    return any_of(Writers.lookup(At),
                  [](const Instruction *Each) { return isa<CallBase>(Each); });
  };
  return !L.Offset ||
         (Input.readsRawInput(cast<LoadInst>(I)) &&
          (!L.IsMember || isa<PHINode, CallBase>(L.Base))) ||
         IsFilled(Input.memoryAt(*I.getOperand(0))) ||
         (isa<AllocaInst>(L.Base) && IsFilled(Input.memoryAt(*L.Base)));
}

bool Rating::seeks(const CallBase &Call, unsigned Depth) {
  static const Regex Seeks("seek|set_?pos", Regex::IgnoreCase);
  if (Seeks.match(nameOfCallee(Call, P)))
    return any_of(Call.args(),
                  [&](const Value *Each) { return Input.carries(*Each); });
  const Function *Callee = P.targetOf(Call);
  return Depth && Callee && !Callee->isDeclaration() &&
         any_of(P.graphOf(*Callee).Calls,
                [&](const CallBase *Each) { return seeks(*Each, Depth - 1); });
}

/// Returns true if \p V may be the old value plus something, and adds that to Steps.
bool Rating::addsTo(const Value *V, Predicate IsOld,
                    DenseMap<const Value *, bool> &Known) {
  if (IsOld(V))
    return Known[V] = true;
  if (!isComputed(V) || !Known.try_emplace(V, false).second)
    return Known.lookup(V);
  const auto &I = *cast<Instruction>(V);
  const bool IsSum = isa<GetElementPtrInst>(I) ||
                     I.getOpcode() == Instruction::Add ||
                     I.getOpcode() == Instruction::Sub;
  bool Adds = false;
  if (IsSum || isa<CastInst, PHINode, SelectInst>(I))
    for (const Value *Operand : I.operand_values())
      Adds |= addsTo(Operand, IsOld, Known);
  if (Adds && IsSum)
    copy_if(I.operand_values(), std::back_inserter(Steps),
            [&](const Value *Operand) { return !Known.lookup(Operand); });
  return Known[V] = Adds;
}

void Rating::examineUpdate(const Value *Next, Predicate IsOld) {
  const bool IsOffset = any_of(Offsets, IsOld),
             IsPosition = IsOffset || any_of(Positions, IsOld);
  if (!IsPosition && none_of(Exits, IsOld))
    return;
  const auto HasOffsetFromInput = [&](const Instruction &I) {
    return isa<GetElementPtrInst>(I) &&
           any_of(I.operand_values(),
                  [&](const Value *Index) { return Input.carries(*Index); });
  };
  DenseMap<const Value *, bool> Known;
  Values Choices;
  Choices.insert(skipCopies(Next));
  for (size_t N = 0; N < Choices.size(); ++N) {
    if (!isComputed(Choices[N]))
      continue;
    const auto &I = *cast<Instruction>(Choices[N]);
    if (isa<PHINode>(I)) {
      for (const Value *Each : I.operand_values())
        Choices.insert(skipCopies(Each));
    } else if (addsTo(&I, IsOld, Known) ||
               (!IsOffset && none_of(sourcesOf(&I), IsOld))) {
      continue;
    } else if (const Function *Callee = P.targetOf(I);
               Callee && I.getType()->isPointerTy()) {
      // As in `p = parse_record(p)`.
      if (any_of(instructions(*Callee), HasOffsetFromInput))
        Causes.insert(Step), Reads.insert(&I);
    } else if (IsPosition &&
               (I.getType()->isIntegerTy() || HasOffsetFromInput(I))) {
      const Values From = sourcesOf(&I, /*StopsAtReads=*/true);
      if (none_of(From, IsOld))
        for (const Value *Each : From)
          if (const auto *Load = dyn_cast<LoadInst>(Each); Reads.count(Each))
            Causes.insert(
                Load && !Input.readsRawInput(*Load) &&
                        !Writes.locate(*Load->getOperand(0), nullptr).Offset
                    ? ChainInTable
                    : Chain);
    }
  }
}

const Value *skipConversions(const Value *V) {
  while (isa<CastInst>(V))
    V = cast<User>(V)->getOperand(0);
  return V;
}

void Rating::examineBound(const Value *Counter, const Value *Bound) {
  if (!isInside(Counter) || isComputed(Counter) ||
      !Counter->getType()->isIntegerTy())
    return;
  if (Input.carries(*Bound) && !Input.carries(*Counter) &&
      Counter->getType()->getIntegerBitWidth() <
          std::min(Bound->getType()->getScalarSizeInBits(), 32u))
    Causes.insert(NarrowCounter);
  const auto Counts = [&](const Value *Next) {
    const auto *Sum = dyn_cast<BinaryOperator>(skipConversions(Next));
    return !isInside(Next) || (Sum && Sum->getOpcode() == Instruction::Add &&
                               skipConversions(Sum->getOperand(0)) == Counter &&
                               isa<Constant>(Sum->getOperand(1)));
  };
  const auto &Phi = *cast<PHINode>(Counter);
  IsCounted |= all_of(Phi.operand_values(), Counts) && !dependsOnRead(Bound);
}

void Rating::examineVariables() {
  const auto Examine = [&](const Value &Variable, const Value *Next) {
    examineUpdate(Next, [&](const Value *V) { return V == &Variable; });
  };
  for (const std::vector<const CallBase *> &Calls : C.Chains)
    for (const Argument &Parameter : C.F->args())
      if (const Value *Next = argumentFor(Parameter, *Calls[0]);
          Next && Calls.size() == 1)
        Examine(Parameter, Next);
  for (const Instruction *I : Body) {
    if (!isComputed(I))
      for (const Value *Next : I->operand_values())
        Examine(*I, Next);
    if (isa<StoreInst>(I) && Writes.locate(*I->getOperand(1), nullptr).Offset)
      examineUpdate(
          I->getOperand(0),
          [&, At = Input.memoryAt(*I->getOperand(1))](const Value *V) {
            return isa<LoadInst>(V) &&
                   Input.memoryAt(*cast<User>(V)->getOperand(0)) == At;
          });
    if (isa<ICmpInst>(I) && Exits.count(I))
      for (const unsigned Side : {0, 1})
        examineBound(skipConversions(I->getOperand(Side)),
                     skipConversions(I->getOperand(1 - Side)));
  }
  // The number of bytes that a call like fread() has transferred is no length field.
  for (const Value *V : sourcesOf(Steps, /*StopsAtReads=*/true))
    if (const auto *Call = dyn_cast<CallBase>(V);
        Reads.count(V) &&
        !(Call && Call->arg_size() > 2 && Input.callsReader(*Call) &&
          any_of(Call->args(), [&](const Value *Each) {
            return Each->getType()->isPointerTy() && Input.pointsToBytes(*Each);
          })))
      Causes.insert(Step);
}

void Rating::examineCalls() {
  static const Regex Skips("skip|consume|advance", Regex::IgnoreCase);
  constexpr int MinReadsOfParser = 4;
  unsigned Budget = 16;
  for (const Instruction *I : Body) {
    const auto *Call = dyn_cast<CallBase>(I);
    if (!Call)
      continue;
    const bool IsReader = Input.callsReader(*Call);
    const auto GetsNumberRead = [&] {
      return any_of(Call->args(), [&](const Value *Each) {
        return Each->getType()->isIntegerTy() && dependsOnRead(Each);
      });
    };
    if (seeks(*Call, 0) && GetsNumberRead())
      Causes.insert(Seek);
    else if ((Skips.match(nameOfCallee(*Call, P)) && GetsNumberRead()) ||
             seeks(*Call, 2))
      Causes.insert(Skip);
    if (!IsReader || !C.L || !Budget || Causes.count(IgnoresEnd) ||
        P.graphOf(*C.F).Loops.getLoopFor(Call->getParent()) != C.L)
      continue;
    --Budget;
    if (const Function *Callee = P.targetOf(*Call);
        Callee && !Callee->isDeclaration() && Exits.count(Call) &&
        count_if(P.graphOf(*Callee).Calls, [&](const CallBase *Each) {
          return Input.callsReader(*Each);
        }) >= MinReadsOfParser)
      Causes.insert(Delegates);
    const EndOfInput::Reaction Reaction = End.reactionTo(*Call, *C.L);
    if (Reaction == EndOfInput::Leaves) {
      NoticesEnd = true;
    } else if (Reaction == EndOfInput::Repeats && End.resultOf(*Call)) {
      Causes.insert(IgnoresEnd);
      addNote(*Call, "the loop goes on if `" + P.spell(*Call).Text +
                         "` fails at the end of the input");
    } else {
      Causes.insert(MayIgnoreEnd);
    }
  }
}

bool Rating::examineLinks() {
  for (const Instruction *Cursor : Body) {
    if (isComputed(Cursor) || !Cursor->getType()->isPointerTy())
      continue;
    const Values From = sourcesOf(to_vector<2>(Cursor->operand_values()));
    for (const Value *V : From) {
      const auto *Link = dyn_cast<LoadInst>(V);
      if (!Link || !isInside(Link) || !Link->getType()->isPointerTy() ||
          !Writes.locate(*Link->getOperand(0), nullptr).IsMember ||
          !sourcesOf(Link).count(Cursor))
        continue;
      if (const StoreInst *Store = Input.findChosenLink(*Link->getOperand(0))) {
        Causes.insert(ChosenLink);
        addNote(*Store, "input decides where `" +
                            P.spellPointee(*Store->getOperand(1)).Text +
                            "` points, so the links may form a cycle");
        return true;
      }
    }
  }
  return false;
}

/// An encoder walks over bytes too, but the program has made them.
int Rating::rateName() const {
  static const Regex Parses("(^|[^h])read|pars|decod|load|scan|unpack|decomp|"
                            "uncomp|inflate|extract|dissect|get|next|skip|find",
                            Regex::IgnoreCase),
      Emits("writ|emit|encod|save|put|flush|send|pack|compress|deflate|free|"
            "destroy",
            Regex::IgnoreCase);
  for (const StringRef Name :
       {C.F->getName(), sys::path::stem(Result.Where.File)})
    if (const bool IsParser = Parses.match(Name); IsParser || Emits.match(Name))
      return IsParser ? NamedLikeParser : NamedLikeWriter;
  return 0;
}

int Rating::run() {
  if (!examineLinks() && Result.isRanked())
    return 0;
  examineVariables();
  examineCalls();
  int Sum = Start + Result.Suspicion / 3 + rateName();
  for (const Points Each : Causes)
    Sum += Each == *Causes.begin() ? Each : Each / 3;
  const auto Carries = [&](const Value *V) { return Input.carries(*V); };
  const std::pair<Points, bool> Evidence[] = {
      {ReadsInput, !Reads.empty()},
      {ExitOnInput, Causes.count(Step) || any_of(Exits, Carries)},
      {BranchOnInput, dependsOnRead(Branches) || dependsOnRead(Switches)},
      {SwitchOnInput, dependsOnRead(Switches)},
      {NoCondition, C.L && !findCondition(*C.L)},
      // A loop that can go back need not reach the end.
      {EndsWithInput, NoticesEnd && !Causes.count(MayIgnoreEnd) &&
                          !Causes.count(Delegates) &&
                          (Causes.empty() || *Causes.begin() < Seek)},
      {Counted, IsCounted && !Causes.count(NarrowCounter)},
      {Recursion, !C.L},
      {InnerLoop, C.L && C.L->getLoopDepth() > 1}};
  for (const auto &[Each, Holds] : Evidence)
    Sum += Each * Holds;
  return std::clamp(Sum, 1, 100);
}

} // namespace

void rateLoops(Program &P, Effects &Writes, ArrayRef<LoopQuestion *> Loops) {
  std::vector<LoopQuestion *> Open;
  copy_if(Loops, std::back_inserter(Open), [](const LoopQuestion *Q) {
    return Q->Result.Is <= LoopResult::HoldsIf;
  });
  if (Open.empty())
    return;
  InputFlow Input(P, Writes);
  EndOfInput End(P, Input);
  for (LoopQuestion *Q : Open)
    Q->Result.Suspicion = Rating(P, Writes, Input, End, *Q).run();
  // Loops of a file that fail for the same reason stand or fall together, so one is enough
  // to start with. The copies of one loop in several units do not count.
  llvm::sort(Open, [](const LoopQuestion *A, const LoopQuestion *B) {
    return std::pair(B->Result.Suspicion, A->Result.Where.Line) <
           std::pair(A->Result.Suspicion, B->Result.Where.Line);
  });
  std::map<std::pair<StringRef, StringRef>, SetVector<unsigned>> Alike;
  for (LoopQuestion *Q : Open) {
    LoopResult &R = Q->Result;
    SetVector<unsigned> &Lines = Alike[{R.Where.File, R.Where.Text}];
    Lines.insert(R.Where.Line);
    const size_t Earlier = find(Lines, R.Where.Line) - Lines.begin();
    R.Suspicion -= R.Suspicion * std::min<size_t>(Earlier, 4) / 20;
  }
}

} // namespace transver::loops
