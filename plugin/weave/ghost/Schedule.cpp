//===- Schedule.cpp - When the native profile saves the state -------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A verifier chooses nondeterministically in which iteration to save the state.
// An executed program cannot, so it uses Brent's cycle detection (1980): it
// saves in iterations 1, 2, 4, 8, ... of each loop activation and compares in
// every iteration. A loop that enters a cycle of n iterations after m
// iterations is detected within 3 max(m, n) iterations. A recursive function
// saves whenever the stack depth has doubled or the activation that saved has
// returned. A large state is first saved after enough iterations to amortize
// the copy.
//
// Loops whose state consists of variables have their own copies. All other
// loops share the memory log, which one of them owns at a time:
//
//   - When a loop iterates, every activation that started after it has
//     ended. If one of those owns the log, the loop takes it back.
//   - A loop takes the log from an older, possibly active loop only after
//     more than `patience` iterations: twice as many as the last loop that
//     did so. Short loops leave the log alone, and a non-terminating loop
//     eventually gets it.
//   - A call that invalidates the saved state, such as reading input,
//     restarts the iteration count. A server that hangs after years is
//     thus detected as quickly as one that hangs at once.
//
// The automata are unaware of the schedule: where NONDET() decides whether to
// SAVE, the native profile also saves when a save is due. The schedule only
// affects when states are saved; a violation is always established by comparing
// states. Each thread has its own ghosts.
//
//===----------------------------------------------------------------------===//

#include "weave/ghost/Shadows.h"

using namespace clang;

namespace transver {

constexpr c::Fixed ScheduleC{
#include "transver/schedule.inc"
};

/// Returns the iteration in which the loop or recursive function \p P first
/// saves its state. A larger state is saved later, to amortize the cost of
/// copying it.
static uint64_t getFirstSaveIteration(const Place &P,
                                      const ASTContext &Context) {
  // Copying this many bytes costs about as much as one iteration.
  constexpr uint64_t BytesPerIteration = 64;
  uint64_t Bytes = 0;
  for (const ShadowVariable &V : P.Shadow)
    if (!V.Object.type()->isIncompleteType() &&
        !V.Object.type()->isVariablyModifiedType())
      Bytes += Context.getTypeSizeInChars(V.Object.type()).getQuantity();
  return std::max<uint64_t>(1, Bytes / BytesPerIteration);
}

void Shadows::addSchedule(Instance &Inst) {
  const Place &P = *Inst.P;
  const Code &Word = Unit.AddressType;
  // The default implementation of __transver_choose always returns 0, and sets
  // __transver_unchosen. The generated code skips further calls once that flag
  // is set.
  Inst.Choice = c::quote("!__transver_unchosen && $0", choice());
  const auto Helper = [&](StringRef Stem, const char *Parameters,
                          StringRef Part) {
    return Unit.Shared.function(
        Stem, "__attribute__((noinline)) int", c::quote(Parameters, Word),
        ScheduleC.body(Part, {{"WORD", Word}, {"SAVING", Storage.Saving}}));
  };
  if (P.UsesLog) {
    Unit.Shared.line(
        Storage.declarePersistent("unsigned long __transver_saves = 0"));
    for (const char *Name : {"turns", "owner", "patience"})
      Unit.Shared.line(Storage.declarePersistent(
          c::quote("$0 __transver_$1 = 0", Word, Name)));
    Unit.Shared.line(Storage.declarePersistent("int __transver_taken = 0"));
  }
  const Code First = getFirstSaveIteration(P, Unit.Context),
             Turn = Unit.Fresh.fresh("turn_" + Inst.Number);
  if (!P.IsLoop) {
    Unit.Shared.line(
        Storage.declarePersistent(c::quote("$0 $1[5]", Word, Turn)));
    Inst.Due =
        c::call(Helper("due_deeper", "$0 *turn, $0 frame, $0 first",
                       P.UsesLog ? "recursion_with_log" : "recursion"),
                {Turn, c::cast(Word, "__builtin_frame_address(0)"), First});
  } else if (P.UsesLog) {
    Inst.Declarations.push_back(
        c::statements("$0 $1[5] = {0, $2, 0, 0, $2};", Word, Turn, First));
    for (const char *Reset : {"$0[0] = 0;", "$0[2] = 0;", "$0[1] = $1;"})
      Inst.Resets.push_back(c::statements(Reset, Turn, First));
    Inst.Due = c::call(Helper("due", "$0 *turn", "loop_with_log"), Turn);
  } else {
    const Code Next = Unit.Fresh.fresh("due_" + Inst.Number);
    Inst.Declarations.push_back(
        c::statements("$0 $1 = 0, $2 = $3;", Word, Turn, Next, First));
    Inst.Resets.append({c::statement(c::assign(Turn, 0)),
                        c::statement(c::assign(Next, First))});
    Inst.Due = c::quote("(__transver_unchosen && ++$0 == $1 && ($1 += $1, 1))",
                        Turn, Next);
  }
  if (!P.UsesLog)
    return;
  Inst.Differs.insert(Inst.Differs.begin(),
                      c::quote("$0[3] != $1", Turn, Storage.Saving));
  Inst.Save.push_back(
      c::quote("$0[3] = $1 = ++__transver_saves", Turn, Storage.Saving));
}

} // namespace transver
