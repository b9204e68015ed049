//===- Describe.cpp - Explaining a result in source terms -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/report/Describe.h"
#include "hangs/machine/CallModels.h"
#include "hangs/machine/Kernel.h"
#include "hangs/report/IdleCalls.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver::hangs {
namespace {

std::string countOf(uint64_t Count, StringRef Noun) {
  return (Twine(Count) + " " + Noun + (Count == 1 ? "" : "s")).str();
}

std::string locationOf(const SourceLine &At) {
  return At.str() + ":" + utostr(At.Column);
}

/// Watches some iterations that start in a given state.
class IterationDescriber {
public:
  /// An iteration ends when the first frame is at Start.PC again.
  IterationDescriber(Machine &M, DebugInfo &Info, const State &Start,
                     uint64_t Period)
      : M(M), Info(Info), Start(Start), Period(Period),
        Iterations(Period && Period <= MaxListed ? 3 * Period : 4) {
    recordAccesses();
    recordValues();
  }

  /// Returns the loop of HangLoop::Location that the iterations never leave.
  std::string innermostLoop(StringRef Location) {
    const auto [Outer, Merged] = Location.split('\n');
    const SmallVector<DWARFDie, 4> Own = Info.functionsAt(Start.PC - 1);
    std::set<uint64_t> Lines;
    for (const uint64_t PC : OwnOperations) {
      // An inlined function stands for the line of its call.
      uint64_t Line = Info.lineAt(PC).Line;
      for (const DWARFDie Function : Info.functionsAt(PC)) {
        if (Own.empty() || Function == Own[0])
          break;
        Line = dwarf::toUnsigned(Function.find(dwarf::DW_AT_call_line), 0);
      }
      if (Line)
        Lines.insert(Line);
    }
    std::string Innermost = Outer.str();
    for (const StringRef Loop : split(Merged, "\n"))
      if (unsigned First, Last;
          Period && Period <= Iteration && !Lines.empty() &&
          to_integer(Loop.split(':').first, First) &&
          to_integer(Loop.split('-').second, Last) && First <= *Lines.begin() &&
          *Lines.rbegin() <= Last)
        Innermost = (Outer.rsplit(':').first.rsplit(':').first + ":" +
                     Loop.split('-').first)
                        .str();
    return Innermost;
  }

  std::string values() {
    // What the loop assigns in vain comes first.
    std::vector<std::pair<size_t, std::string>> Still, Moving;
    for (const auto &[Key, T] : Tracked) {
      if (T.Values.empty() || isAmbiguous(T))
        continue;
      const size_t Rank = T.Distance;
      if (T.changes())
        Moving.emplace_back(Rank, T.O.Name + " " + describeChange(T));
      else
        Still.emplace_back(2 * Rank + !T.IsAssigned,
                           T.O.Name + (T.IsAssigned ? " stays " : " is ") +
                               T.O.print(T.Values.begin()->second));
    }
    std::string Text;
    for (auto *List : {&Still, &Moving}) {
      llvm::sort(*List);
      std::vector<std::string> Items;
      for (const auto &Item : *List)
        if (Items.size() < (List == &Still ? 12 : 6) &&
            !is_contained(Items, Item.second))
          Items.push_back(Item.second);
      if (List == &Moving && Allocates)
        Items.push_back("the heap grows");
      if (List == &Moving && Prints)
        Items.push_back("the output grows");
      if (List == &Moving && Items.empty() && !Period)
        Items.push_back("data that the debug information does not name");
      if (!Items.empty() && (Period || List == &Moving))
        Text += wrap(List == &Still ? "  unchanged: " : "  changing:  ", Items);
    }
    if (Tracked.empty())
      Text += "  (compile with -g and -O0 to see the variables)\n";
    return Text;
  }

  std::string branches() {
    constexpr size_t MaxLines = 40, MaxOwnLines = 150;
    size_t MaxDepth = 8;
    const auto IsShown = [&](const TakenBranch &B) {
      return B.Depth <= MaxDepth;
    };
    while (MaxDepth && size_t(count_if(Branches, IsShown)) > MaxLines)
      --MaxDepth;
    std::string Text;
    const size_t Shown = count_if(Branches, IsShown);
    size_t Count = 0;
    for (const TakenBranch &B : make_filter_range(Branches, IsShown)) {
      // What fails to advance is usually near the start or the end.
      ++Count;
      if (Count > MaxOwnLines / 2 && Shown - Count >= MaxOwnLines / 2) {
        if (Count == MaxOwnLines / 2 + 1)
          Text += "    (" + utostr(Shown - MaxOwnLines) + " more)\n";
        continue;
      }
      std::string Line =
          std::string(4 + 2 * B.Depth, ' ') +
          sys::path::filename(B.From->str()).str() + " -> " +
          (B.To->Function == B.From->Function ? utostr(B.To->Line)
                                              : B.To->Function + "()");
      Line.resize(std::max<size_t>(Line.size() + 2, 32), ' ');
      Text +=
          StringRef(Line + B.From->text()).take_front(140).rtrim().str() + "\n";
    }
    if (Shown < Branches.size())
      Text +=
          "    (and " + utostr(Branches.size() - Shown) + " in deeper calls)\n";
    if (Text.empty())
      return "";
    return "  the branches of " +
           (Period > Iteration
                ? "the first " + countOf(Iteration + !Iteration, "iteration")
                : "one cycle") +
           ":\n" + Text;
  }

private:
  static constexpr uint64_t MaxListed = 4;

  struct TakenBranch {
    const SourceLine *From, *To;
    size_t Depth;
  };
  struct TrackedObject {
    Object O;
    unsigned Distance = 0; ///< From the loop's own variables.
    bool IsAssigned = false;
    std::map<uint64_t, uint64_t> Values = {}; ///< By iteration.

    bool changes() const {
      return any_of(Values,
                    [&](auto V) { return V.second != Values.begin()->second; });
    }
  };

  /// Returns true if the name of \p T denotes different objects over time.
  bool isAmbiguous(const TrackedObject &T) const {
    return any_of(Tracked, [&](const auto &Entry) {
      const TrackedObject &Other = Entry.second;
      StringRef Name = StringRef(T.O.Name).ltrim('*');
      if (&Other == &T ||
          !Name.consume_front(StringRef(Other.O.Name).ltrim('*')))
        return false;
      return T.O.Name == Other.O.Name
                 ? Other.Distance <= T.Distance
                 : Other.O.Name.size() < T.O.Name.size() &&
                       (Name.empty() || Name[0] == '-') && Other.changes();
    });
  }

  static std::string wrap(std::string Text, ArrayRef<std::string> Items) {
    const std::string Indent = "\n" + std::string(Text.size(), ' ');
    for (const std::string &Item : Items) {
      if (&Item != Items.begin())
        Text += Text.size() - Text.rfind('\n') + Item.size() > 100
                    ? ";" + Indent
                    : "; ";
      Text += Item;
    }
    return Text + "\n";
  }

  std::string describeChange(const TrackedObject &T) {
    std::vector<uint64_t> V;
    for (const auto &Entry : T.Values)
      V.push_back(Entry.second);
    if (Period > 1 && V.size() > Period &&
        std::equal(V.begin() + Period, V.end(), V.begin())) {
      std::vector<std::string> Texts;
      for (size_t N = 0; N < Period; ++N)
        Texts.push_back(T.O.print(V[N]));
      return "cycles through " + join(Texts, ", ");
    }
    const int64_t Step = SignExtend64(V[1] - V[0], 8 * T.O.scalarSize());
    if (!isInt<20>(Step) || V.size() < 3 ||
        !std::equal(V.begin() + 1, V.end(), V.begin(), [&](auto A, auto B) {
          return SignExtend64(A - B, 8 * T.O.scalarSize()) == Step;
        }))
      return "changes (now " + T.O.print(V[0]) + ")";
    const std::string Change = Step > 0 ? "grows by " : "falls by ";
    return T.O.Type.getTag() == dwarf::DW_TAG_pointer_type
               ? Change + countOf(std::abs(Step), "byte")
               : Change + itostr(std::abs(Step)) + " (now " + T.O.print(V[0]) +
                     ")";
  }

  /// Calls \p Visit before each instruction, and \p AtHead after each iteration
  /// and at the end.
  void replay(function_ref<void(const Instruction &)> Visit,
              function_ref<void()> AtHead) {
    M.restore(Start);
    M.Budget = 1000000;
    for (Iteration = 0; Iteration < Iterations;) {
      Visit(M.next());
      if (M.step() > Event::Head) {
        if (Iteration == 0)
          AtHead();
        return;
      }
      if (M.state().PC == Start.PC && M.state().Frames.empty()) {
        AtHead();
        ++Iteration;
      }
    }
  }

  void recordAccesses() {
    // The branch after a load from shadow memory belongs to a sanitizer.
    bool IsCheck = false;
    M.OnAccess = [&](uint64_t Address, size_t Size, bool IsStore) {
      IsCheck |= !IsStore && M.Mem.Shadow.contains(Address);
      for (size_t At = 0; At < std::min<size_t>(Size, 64); At += 4)
        IsWritten[(Address + At) & INT64_MAX] |= IsStore;
    };
    M.restore(Start);
    M.library().discardOutput();
    M.kernel().Seen = {};
    const SourceLine *Pending = nullptr;
    size_t Depth = 0;
    DenseSet<std::pair<uint64_t, int>> Seen;
    const auto Visit = [&](const Instruction &I) {
      const State &S = M.state();
      if (S.Frames.empty()) {
        if (I.K == Instruction::Branch || I.K == Instruction::Call ||
            (I.Stores && I.Base.Offset != reg::SP))
          OwnOperations.insert(I.PC);
        for (const Slice Used : I.Inputs)
          IsWritten.try_emplace(Used.Offset);
        for (const Slice Used : {I.Base, I.Index})
          if (Used.Size)
            IsWritten.try_emplace(Used.Offset);
        for (const Slice Used : I.Outputs)
          IsWritten[Used.Offset] = true;
      } else if (!S.Frames.back().IsInstrumented) {
        return;
      }
      if (Pending && S.Frames.size() <= Depth && I.K != Instruction::Jump)
        if (const SourceLine &To = Info.lineAt(I.PC);
            To.Line && (To.Line != Pending->Line || I.end() == Start.PC)) {
          if (none_of(Branches, [&](const TakenBranch &B) {
                return B.From->Line == Pending->Line && B.To->Line == To.Line;
              }))
            Branches.push_back({Pending, &To, Depth});
          Pending = nullptr;
        }
      if ((I.K == Instruction::Branch ||
           (I.K == Instruction::Jump && I.First.Size)) &&
          !std::exchange(IsCheck, false) && Period &&
          Seen.insert({I.PC, I.Condition < 0 || M.takesBranch()}).second &&
          Info.lineAt(I.PC).Line) {
        Pending = &Info.lineAt(I.PC);
        Depth = S.Frames.size();
      }
    };
    std::vector<size_t> LiveBlocks;
    replay(Visit, [&] { LiveBlocks.push_back(M.state().countAllocated()); });
    M.OnAccess = nullptr;
    Prints = M.kernel().Seen.Outputs;
    Allocates = LiveBlocks.size() > 2 && Period &&
                LiveBlocks.back() > LiveBlocks[(LiveBlocks.size() - 1) / 3];
  }

  /// Tracks the scalars that \p O leads to and that the iterations access.
  void trackParts(const Object &O, unsigned Distance, unsigned Pointers) {
    for (Object &Part : Info.partsOf(O)) {
      const auto Access = IsWritten.find(Part.Address & INT64_MAX);
      if (!Part.scalarSize()) {
        trackParts(Part, Distance, Pointers);
      } else if (Access != IsWritten.end() && !M.Mem.isEmulated(Part.Address) &&
                 Start.sp() - 129 - Part.Address > 1 << 20) {
        if (Pointers < 2)
          trackParts(Part, Distance + 1, Pointers + 1);
        trackMemory(std::move(Part), Distance);
      }
    }
  }

  /// A pointer that is only followed says nothing about progress.
  static bool isInformative(const Object &O, bool IsAssigned) {
    return O.scalarSize() &&
           (IsAssigned || O.Type.getTag() != dwarf::DW_TAG_pointer_type);
  }

  void trackMemory(Object O, unsigned Distance) {
    if (Tracked.size() > 2000)
      return;
    const bool IsAssigned = IsWritten.lookup(O.Address);
    Distance += isInformative(O, IsAssigned) ? 0 : 3;
    TrackedObject &T = Tracked[O.Address];
    if (T.O.Name.empty() || Distance < T.Distance)
      T = {std::move(O), Distance, IsAssigned, std::move(T.Values)};
  }

  void trackOwn(const Object &O, unsigned LoopLine) {
    const uint64_t Place =
        O.Address ? O.Address & INT64_MAX : O.Register.value_or(reg::End);
    const bool IsInner = O.Declaration.getDeclLine() > LoopLine;
    if (!O.scalarSize() || (O.Address && !IsWritten.count(Place)))
      return;
    const bool IsAssigned = !IsInner && IsWritten.lookup(Place);
    TrackedObject &T = Tracked[~O.Declaration.getOffset() - 2];
    if (T.O.Name.empty())
      T = {O,
           !IsInner && !IsWritten.count(Place) ? 4u
           : isInformative(O, IsAssigned)      ? 0u
                                               : 2u,
           IsAssigned};
    T.O.Address = 0;
    T.Values[Iteration] =
        (O.Address ? M.peek(O.Address, O.scalarSize()).Bits : O.Bits) &
        maskTrailingOnes<uint64_t>(8 * O.scalarSize());
    Locals.insert(O.Address & INT64_MAX);
  }

  void recordValues() {
    const SmallVector<DWARFDie, 4> Own = Info.functionsAt(Start.PC - 1);
    const unsigned LoopLine = Info.lineAt(Start.PC - 1).Line;
    DenseSet<std::pair<uint64_t, uint64_t>> Visited, Expanded;
    const auto Visit = [&](const Instruction &I) {
      const State &S = M.state();
      const bool IsOwn = S.Frames.empty();
      if ((!IsOwn && (!S.Frames.back().IsInstrumented ||
                      !(I.K == Instruction::Branch || I.MemorySize) ||
                      I.Base.Offset == reg::BP || I.Base.Offset == reg::SP)) ||
          Visited.size() > 20000 ||
          !Visited.insert({I.PC, IsOwn ? Iteration : 0}).second)
        return;
      for (const DWARFDie Function : Info.functionsAt(I.PC)) {
        const bool IsLoop = IsOwn && !Own.empty() && Function == Own[0];
        for (const Object &O : Info.variablesOf(Function, I.PC)) {
          if (IsLoop)
            trackOwn(O, LoopLine);
          if (Iteration < std::max<uint64_t>(Iterations / 3, 1))
            trackParts(O, IsLoop ? 1 : 3, 0);
        }
        const DWARFDie Unit = Function.getDwarfUnit()->getUnitDIE();
        if (Expanded.insert({Unit.getOffset(), M.P.moduleAt(I.PC)->Bias})
                .second)
          for (const Object &O : Info.variablesOf(Unit, I.PC)) {
            if (O.scalarSize() && O.Address && IsWritten.count(O.Address))
              trackMemory(O, IsOwn ? 1 : 3);
            trackParts(O, 3, 1);
          }
      }
    };
    replay(Visit, [] {});
    Tracked.remove_if(
        [&](const auto &Entry) { return Locals.count(Entry.first); });
    const auto Sample = [&](uint64_t Index) {
      for (auto &[Key, T] : Tracked)
        if (T.O.Address)
          T.Values[Index] = M.peek(T.O.Address, T.O.scalarSize()).Bits;
    };
    M.restore(Start);
    Sample(0);
    replay([](const Instruction &) {}, [&] { Sample(Iteration + 1); });
  }

  Machine &M;
  DebugInfo &Info;
  const State &Start;
  const uint64_t Period, Iterations;
  uint64_t Iteration = 0;
  bool Prints = false, Allocates = false;
  /// Has an entry for each accessed address and register of the first frame.
  DenseMap<uint64_t, bool> IsWritten;
  DenseSet<uint64_t> Locals; ///< The addresses of the loop's own variables.
  DenseSet<uint64_t>
      OwnOperations; ///< The first frame's branches, calls and stores.
  std::vector<TakenBranch> Branches;
  MapVector<uint64_t, TrackedObject> Tracked;
};

/// If the optimizer has merged several calls, the preceding line stands in.
const SourceLine &callSite(DebugInfo &Info, const RecursiveCall &Call) {
  for (unsigned Back = 1; Back < 128; ++Back)
    if (Info.lineAt(Call.ReturnAddress - Back).Line)
      return Info.lineAt(Call.ReturnAddress - Back);
  return Info.lineAt(Call.ReturnAddress - 1);
}

std::string printCall(DebugInfo &Info, const RecursiveCall &Call,
                      const RecursiveCall &Following) {
  const SourceLine &From = callSite(Info, Call);
  const uint64_t Callee =
      Call.Callee ? Call.Callee : Following.ReturnAddress - 1;
  std::string Text = "    " + sys::path::filename(From.str()).str() + ": " +
                     From.Function + " calls ";
  const SmallVector<DWARFDie, 4> Functions = Info.functionsAt(Callee);
  Text += !Functions.empty() && Functions.back().getShortName()
              ? Functions.back().getShortName()
              : Info.lineAt(Callee).Function;
  if (!Call.Callee)
    return Text + "\n";
  const std::vector<Object> Parameters = Info.parametersAt(Callee);
  std::vector<std::string> Arguments;
  for (const int64_t V : Call.Arguments)
    if (const size_t N = Arguments.size();
        Parameters.size() == Call.Arguments.size())
      Arguments.push_back(Parameters[N].Name + " = " + Parameters[N].print(V));
    else
      Arguments.push_back(isInt<32>(V) ? itostr(V) : "0x" + utohexstr(V, true));
  return Text + "(" + join(Arguments, ", ") + ")\n";
}

} // namespace

Description describeLoop(Machine &M, const LoopResult &Result,
                         StringRef Location) {
  if (Result.Verdict == HangWaiting)
    return {Location.split('\n').first.str(),
            "the loop depends on input, a clock or another thread", ""};
  DebugInfo Info(M);
  IterationDescriber Describer(M, Info, Result.Start, Result.Period);
  Description D;
  D.Location = Result.KeepsPath ? Describer.innermostLoop(Location)
                                : Location.split('\n').first.str();
  D.Details =
      listIdleCalls(M, Info) + Describer.values() + Describer.branches();
  for (const StringRef Assumption : Result.Assumptions)
    D.Details += "  assuming that " + Assumption.str() + "\n";
  const std::string Each = Result.Period == 1
                               ? "in each iteration"
                               : "every " + countOf(Result.Period, "iteration"),
                    Cause = describeCause(M);
  const bool IsRecursion =
      M.Target.IsRecursion && D.Location == Location.split('\n').first;
  if (Result.Verdict == HangInfinite) {
    D.Message =
        IsRecursion ? "infinite recursion of tail calls: " : "infinite loop: ";
    if (!Cause.empty())
      D.Message += Cause;
    else if (Result.CounterBits)
      D.Message += "a counter of " + countOf(Result.CounterBits, "bit") +
                   " cannot reach " + utostr(Result.Bound);
    else
      D.Message +=
          (Result.IsExact ? "the state" : "all that decides its exit") +
          (" repeats " + Each) +
          (M.kernel().Seen.Sleeps ? ", and its sleep changes nothing" : "");
  } else if (!Result.Unless.empty()) {
    D.Message =
        "no progress: " + (Cause.empty() ? "the loop" : Cause + "; it") +
        " is infinite unless " + Result.Unless.str();
  } else if (Result.Verdict != HangNoProgress) {
    D.Message = "the time is spent in this loop";
  } else if (!Cause.empty()) {
    D.Message =
        (M.kernel().Seen.Sleeps ? "no progress: " : "busy loop: ") + Cause;
  } else {
    D.Message = "no progress: the same branches repeat " + Each +
                ", and no exit comes closer";
  }
  return D;
}

Description describeRecursion(Machine &M, const RecursionResult &Result) {
  DebugInfo Info(M);
  const ArrayRef<RecursiveCall> Calls = Result.Cycle;
  Description D = {locationOf(callSite(Info, Calls[0])),
                   Result.IsInfinite ? "infinite recursion: "
                                     : "recursion exhausts the stack: ",
                   "  the cycle of " + countOf(Calls.size(), "call") + ":\n"};
  if (!Result.Next || !Result.Next->Callee)
    D.Message += "the arguments are not known";
  else if (Result.Next->Arguments == Calls[0].Arguments)
    D.Message += Result.IsInfinite
                     ? "the arguments repeat"
                     : "the arguments repeat, but other state changes";
  else
    D.Message += Result.IsInfinite ? "the arguments that decide it repeat"
                                   : "the arguments do not repeat";
  for (size_t N = 0; N < std::min<size_t>(Calls.size(), 16); ++N)
    D.Details += printCall(Info, Calls[N], Calls[(N + 1) % Calls.size()]);
  if (Result.Next && Result.Next->Callee)
    D.Details += "  the next cycle starts with:\n" +
                 printCall(Info, *Result.Next, *Result.Next);
  return D;
}

Description describeSample(Machine &M) {
  DebugInfo Info(M);
  // The most frequent backward branch or recursive call stands for the time.
  struct Candidate {
    uint64_t Count = 0;
    std::unique_ptr<State> After;
  };
  MapVector<const Instruction *, Candidate> Candidates;
  const ArrayRef<uint64_t> Stack(M.P.Request.Frames);
  M.Budget = M.next().IsSystem ? 0 : 1000000;
  for (Event E = Event::None; E <= Event::Left;) {
    const Instruction &I = M.next();
    E = M.step();
    if (I.IsSystem || E > Event::Left ||
        !(I.K == Instruction::Call
              ? count(Stack, I.end()) > 2
              : (I.K == Instruction::Branch || I.K == Instruction::Jump) &&
                    I.PC - M.state().PC < 1 << 16))
      continue;
    Candidate &C = Candidates[&I];
    // A recursion explains the loops within it.
    C.Count += I.K == Instruction::Call ? 16 : 1;
    if (!C.After)
      C.After = std::make_unique<State>(M.save());
  }
  auto Sorted = Candidates.takeVector();
  llvm::sort(Sorted, [](const auto &A, const auto &B) {
    return A.second.Count > B.second.Count;
  });
  for (auto &[I, C] : Sorted)
    if (const SourceLine &At = Info.lineAt(I->PC); At.Line) {
      if (I->K == Instruction::Call)
        return {locationOf(At),
                "the time is spent in the recursion of " + At.Function,
                "  changing:  its calls return, and others are made\n"};
      C.After->Frames.clear();
      return {locationOf(At), "the time is spent in this loop",
              IterationDescriber(M, Info, *C.After, 0).values()};
    }
  for (const uint64_t Frame : Stack)
    if (const SourceLine &At = Info.lineAt(Frame - 1); At.Line)
      return {locationOf(At), "the time is spent in this call", ""};
  return {};
}

} // namespace transver::hangs
