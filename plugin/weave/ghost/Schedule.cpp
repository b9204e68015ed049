//===- Schedule.cpp - When a program that is run saves its state ----------===//
//
// A verifier chooses the round in which a state is saved. A program that is run
// cannot know when it begins to go round in a cycle, so it saves again and
// again, and each copy stands twice as long as the one before it (Brent's way
// to find a cycle, 1980): in the rounds 1, 2, 4, 8, … of an activation of the
// loop. The first copy that is made in the cycle and stands for a whole cycle
// finds it. So a loop that runs for m rounds before it enters a cycle of n
// rounds is caught within 3 max(m, n) rounds, at the price of a comparison in
// each round. A recursive function saves when its stack is twice as deep, and
// anew when what saved has returned. A large state is not copied before the
// rounds are worth it.
//
// Loops whose state is in variables have a copy each. All others share the log
// of memory of the unit, which belongs to one of them at a time:
//
//   - A loop that goes on knows that whatever began after it did has ended; if
//     that has the log, the loop takes it back.
//   - A loop that finds the log with an older one, which may still run, takes
//     it when it has gone round more often than the `patience`: twice the
//     rounds of those that have taken it so before. Loops that end soon leave
//     the log where it is, and one that does not end gets it.
//   - A call that drops the state (input from outside, say) ends all cycles
//     that may have begun. So the rounds are counted from there: a server that
//     hangs after years is caught as fast as one that hangs at once.
//
// Automata say nothing of all this: where NONDET() decides whether to SAVE, a
// program that is run also saves when it is due. That decides only *when* a
// state is saved: that it recurs is seen by comparing it, whenever that was.
// Threads have ghosts of their own.
//
//===----------------------------------------------------------------------===//

#include "weave/ghost/Shadows.h"

using namespace clang;

namespace transver {

constexpr c::Fixed ScheduleC{
#include "transver/schedule.inc"
};

/// The first round in which the state of P is worth a copy.
static uint64_t firstRound(const Place &P, const ASTContext &Context) {
  /// Copying so many bytes costs as much as a round.
  constexpr uint64_t BytesPerRound = 64;
  uint64_t Bytes = 0;
  for (const ShadowVariable &V : P.Shadow)
    if (!V.V->getType()->isIncompleteType() &&
        !V.V->getType()->isVariablyModifiedType())
      Bytes += Context.getTypeSizeInChars(V.V->getType()).getQuantity();
  return std::max<uint64_t>(1, Bytes / BytesPerRound);
}

void Shadows::addSchedule(Instance &Inst, const std::string &Number) {
  const Place &P = *Inst.P;
  const Code &Word = Unit.AddressType;
  // A save with a log is one that SAVING tells of, so what is due need not know
  // whether the place itself has saved.
  const bool DueChooses = Kept.WholeProgram && P.UsesLog;
  // Who has been asked once, and does not choose, never does.
  Inst.Choice =
      DueChooses ? "0" : c::quote("!__transver_unchosen && $0", choice());
  const auto Helper = [&](StringRef Stem, const char *Parameters,
                          StringRef Part) {
    SmallVector<c::Word, 4> Words = {{"WORD", Word},
                                     {"SAVING", Kept.Saving},
                                     {"CHOSEN", Unit.Says.choice()}};
    Words.push_back(
        {"ASK", DueChooses ? ScheduleC.body("ask", Words) : "return 0;"});
    return Unit.Shared.function(Stem, "__attribute__((noinline)) int",
                                c::quote(Parameters, Word),
                                ScheduleC.body(Part, Words));
  };
  if (P.UsesLog && !Kept.WholeProgram) {
    Unit.Shared.line(Kept.lasting("unsigned long __transver_saves = 0"));
    for (const char *Name : {"turns", "owner", "patience"})
      Unit.Shared.line(
          Kept.lasting(c::quote("$0 __transver_$1 = 0", Word, Name)));
    Unit.Shared.line(Kept.lasting("int __transver_taken = 0"));
  }
  const Code First = firstRound(P, Unit.Context),
             Turn = Unit.Fresh.fresh("turn_" + Number);
  if (!P.IsLoop) {
    Unit.Shared.line(Kept.lasting(c::quote("$0 $1[5]", Word, Turn)));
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
    const Code Next = Unit.Fresh.fresh("due_" + Number);
    Inst.Declarations.push_back(
        c::statements("$0 $1 = 0, $2 = $3;", Word, Turn, Next, First));
    Inst.Resets.append({c::statement(c::assign(Turn, 0)),
                        c::statement(c::assign(Next, First))});
    Inst.Due = c::quote("(__transver_unchosen && ++$0 == $1 && ($1 += $1, 1))",
                        Turn, Next);
  }
  if (!P.UsesLog)
    return;
  if (!Kept.WholeProgram) {
    Inst.Differs.insert(Inst.Differs.begin(),
                        c::quote("$0[3] != $1", Turn, Kept.Saving));
    Inst.Save.push_back(
        c::quote("$0[3] = $1 = ++__transver_saves", Turn, Kept.Saving));
    return;
  }
  // These are at each place, and most of what is compiled: short texts.
  const int Flags =
      (P.IsLoop ? 0 : 1) + (P.ReadsShared && !Unit.Opts.Unfair ? 2 : 0);
  Inst.Differs.push_back(
      c::quote("__transver_log_differs($0[3], $1)", Turn, Flags));
  Inst.Save.push_back(c::call("__transver_log_save", {Turn, int(P.IsWide)}));
}

} // namespace transver
