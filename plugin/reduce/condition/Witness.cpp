//===- Witness.cpp - Violation witnesses as conditions --------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A violation witness (SV-COMP format 2.0) is a sequence of segments, each with
// waypoints to avoid and one to follow. The corresponding condition covers the
// paths that deviate from this sequence. The residual program keeps the paths
// of the witness, and those that cannot be distinguished from them by their
// steps. A violation in it is a violation of the original program, but the
// absence of one proves nothing.
//
//    branching        follow: the outcome advances; the others are covered.
//                     avoid: the outcome is covered.
//    assumption       follow: reaching it advances. The assumption itself is
//                     not evaluated.
//                     avoid: ignored.
//    function_enter,  follow: the call advances.
//    function_return
//    target           Ends the sequence. All paths from there on are kept.
//
//===----------------------------------------------------------------------===//

#include "reduce/condition/Condition.h"
#include "shared/WitnessFile.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

using witness::Waypoint;

bool isFollowed(const Waypoint &W) { return W.Action.Text == "follow"; }

class WitnessReader {
public:
  explicit WitnessReader(Condition &C) : C(C) {}

  void run() {
    const witness::File File = witness::parse(C.Source.Buffers[0]->getBuffer());
    for (const witness::Located &Error : File.SyntaxErrors)
      C.error(rangeOf(Error), Error.Text);
    for (const witness::Located &Error : File.FormatErrors)
      C.error(rangeOf(Error), Error.Text);
    for (const witness::Entry &Entry : File.Entries) {
      if (Entry.Type.Text != "violation_sequence") {
        C.error(rangeOf(Entry.Type), "'" + Entry.Type.Text +
                                         "' cannot be used as a condition; "
                                         "expected 'violation_sequence'");
        continue;
      }
      for (const auto &Segment : Entry.Segments)
        for (const Waypoint &W : Segments.emplace_back(Segment))
          check(W);
    }
    if (C.Parsed.hasErrors())
      return;
    if (Segments.empty())
      return C.error({0, 0, 0}, "the witness has no violation sequence");
    build();
  }

private:
  template <typename Text> static TextRange rangeOf(const Text &Value) {
    return {0, Value.Begin, Value.End};
  }

  /// Reports an error if a condition automaton cannot express \p W.
  void check(const Waypoint &W) {
    const StringRef Types[] = {"branching", "assumption", "target",
                               "function_enter", "function_return"};
    if (!is_contained(Types, W.Type.Text))
      C.error(rangeOf(W.Type), "a waypoint of type '" + W.Type.Text +
                                   "' cannot be expressed in a condition");
    if (!isFollowed(W) && W.Action.Text != "avoid")
      C.error(rangeOf(W.Action), "the action '" + W.Action.Text +
                                     "' cannot be expressed in a condition");
    if (W.At.Line == 0 || W.At.File.empty())
      C.error(rangeOf(W), "a waypoint needs a file and a line");
    const bool IsNumber =
        !W.Constraint.empty() &&
        all_of(W.Constraint, [](char C) { return isDigit(C) || C == '-'; });
    if (W.Type.Text == "branching" && W.Constraint != "true" &&
        W.Constraint != "false" && W.Constraint != "default" && !IsNumber)
      C.error(rangeOf(W),
              "invalid branch '" + W.Constraint +
                  "'; expected 'true', 'false', 'default' or a number");
  }

  //===--------------------------------------------------------------------===//
  // The automaton
  //===--------------------------------------------------------------------===//

  using TriggerPtr = std::unique_ptr<Trigger>;

  static TriggerPtr leaf(Trigger::Kind K, const Waypoint &W,
                         std::string Text = "") {
    auto T = std::make_unique<Trigger>(K, rangeOf(W));
    T->Text = std::move(Text);
    return T;
  }
  static TriggerPtr at(const Waypoint &W, bool WithColumn) {
    return leaf(Trigger::Kind::Place, W,
                W.At.File + ":" + std::to_string(W.At.Line) +
                    (WithColumn && W.At.Column
                         ? ":" + std::to_string(W.At.Column)
                         : ""));
  }
  static TriggerPtr both(TriggerPtr A, TriggerPtr B) {
    auto T = std::make_unique<Trigger>(Trigger::Kind::And, A->Range);
    T->Operands.push_back(std::move(A));
    T->Operands.push_back(std::move(B));
    return T;
  }
  /// Returns a trigger for the outcome that a branching waypoint selects.
  static TriggerPtr outcome(const Waypoint &W) {
    if (W.Constraint == "true")
      return leaf(Trigger::Kind::Cond, W);
    if (W.Constraint == "false")
      return leaf(Trigger::Kind::NotCond, W);
    return leaf(Trigger::Kind::Text, W,
                W.Constraint == "default" ? "default" : "case " + W.Constraint);
  }

  static void add(State &S, TriggerPtr When, unsigned To) {
    Transition &T = S.Transitions.emplace_back();
    T.Range = When->Range;
    T.When = std::move(When);
    T.ToState = To;
  }

  void build() {
    Automaton &A = C.Parsed.Automata.emplace_back();
    A.K = Automaton::Kind::Condition;
    A.Name = "Witness";
    C.ProvesNothing = true;
    constexpr unsigned Covered = 0;
    A.States.emplace_back();
    A.States[Covered].Name = "covered";
    A.States[Covered].IsAccepting = true;
    A.Initial = 1;
    for (size_t I = 0; I < Segments.size(); ++I) {
      const Waypoint *Follow = nullptr;
      for (const Waypoint &W : Segments[I])
        if (isFollowed(W))
          Follow = &W;
      if (!Follow || Follow->Type.Text == "target")
        break; // Keep all paths from here on.
      // Skip an assumption waypoint that has the same location as the next
      // segment's waypoint, because a single program step matches both.
      bool SameAsNext =
          Follow->Type.Text == "assumption" && I + 1 < Segments.size() &&
          llvm::any_of(Segments[I + 1], [&](const Waypoint &W) {
            return isFollowed(W) && W.At.Line == Follow->At.Line &&
                   W.At.Column == Follow->At.Column;
          });
      if (SameAsNext)
        continue;
      State S;
      S.Name = "segment" + std::to_string(I + 1);
      S.UseFirst = true;
      S.Range = rangeOf(*Follow);
      unsigned Next = A.States.size() + 1;
      for (const Waypoint &W : Segments[I])
        if (!isFollowed(W) && W.Type.Text == "branching")
          add(S, both(at(W, true), outcome(W)), Covered);
      if (Follow->Type.Text == "branching") {
        add(S, both(at(*Follow, true), outcome(*Follow)), Next);
        const Trigger::Kind Others =
            Follow->Constraint == "true"    ? Trigger::Kind::NotCond
            : Follow->Constraint == "false" ? Trigger::Kind::Cond
                                            : Trigger::Kind::Holds;
        add(S, both(at(*Follow, true), leaf(Others, *Follow)), Covered);
      } else {
        // Ignore the column of a call waypoint, because witnesses give the
        // column of the closing parenthesis.
        add(S, at(*Follow, Follow->Type.Text == "assumption"), Next);
      }
      add(S, leaf(Trigger::Kind::True, *Follow), A.States.size());
      A.States.push_back(std::move(S));
    }
    // The final state has no transitions, so all paths that reach it stay in
    // the residual program.
    A.States.emplace_back().Name = "rest";
  }

  Condition &C;
  std::vector<std::vector<Waypoint>> Segments;
};

} // namespace

void readWitness(Condition &Into) { WitnessReader(Into).run(); }

} // namespace transver
