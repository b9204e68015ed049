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

struct Waypoint {
  std::string Type, Action, Value, File;
  unsigned Line = 0, Column = 0;
  TextRange Range;
  bool isFollowed() const { return Action == "follow"; }
};

class WitnessReader {
public:
  explicit WitnessReader(Condition &C) : C(C) {}

  void run() {
    const witness::File File = witness::parse(C.Source.Buffers[0]->getBuffer());
    for (const witness::Located &Error : File.SyntaxErrors)
      error(rangeOf(Error), Error.Text);
    for (const witness::Located &Error : File.FormatErrors)
      error(rangeOf(Error), Error.Text);
    for (const witness::Entry &Entry : File.Entries) {
      if (Entry.Type.Text != "violation_sequence") {
        error(rangeOf(Entry.Type), "'" + Entry.Type.Text +
                                       "' cannot be used as a condition; "
                                       "expected 'violation_sequence'");
        continue;
      }
      for (const auto &Segment : Entry.Segments) {
        Segments.emplace_back();
        for (const witness::Waypoint &W : Segment)
          addWaypoint(W);
      }
    }
    if (C.Parsed.hasErrors())
      return;
    if (Segments.empty())
      return error({0, 0, 0}, "the witness has no violation sequence");
    build();
  }

private:
  void error(TextRange Range, const Twine &Message) {
    C.Parsed.Diagnostics.push_back(
        {AutomatonDiagnostic::Level::Error, Range, Message.str(), ""});
  }

  static TextRange rangeOf(const witness::Located &Value) {
    return {0, Value.Begin, Value.End};
  }

  /// Appends the waypoint \p From to the last segment of the witness. Reports
  /// an error if a condition automaton cannot express the waypoint.
  void addWaypoint(const witness::Waypoint &From) {
    Waypoint W{From.Type.Text,
               From.Action.Text,
               From.Constraint,
               From.At.File,
               From.At.Line,
               From.At.Column,
               {0, From.Begin, From.End}};
    const StringRef Types[] = {"branching", "assumption", "target",
                               "function_enter", "function_return"};
    if (!is_contained(Types, W.Type))
      error(rangeOf(From.Type), "a waypoint of type '" + W.Type +
                                    "' cannot be expressed in a condition");
    if (W.Action != "follow" && W.Action != "avoid")
      error(rangeOf(From.Action),
            "the action '" + W.Action + "' cannot be expressed in a condition");
    if (W.Line == 0 || W.File.empty())
      error(W.Range, "a waypoint needs a file and a line");
    const bool IsNumber = !W.Value.empty() && all_of(W.Value, [](char C) {
      return isDigit(C) || C == '-';
    });
    if (W.Type == "branching" && W.Value != "true" && W.Value != "false" &&
        W.Value != "default" && !IsNumber)
      error(W.Range, "invalid branch '" + W.Value +
                         "'; expected 'true', 'false', 'default' or a number");
    Segments.back().push_back(std::move(W));
  }

  //===--------------------------------------------------------------------===//
  // The automaton
  //===--------------------------------------------------------------------===//

  using TriggerPtr = std::unique_ptr<Trigger>;

  static TriggerPtr leaf(Trigger::Kind K, const Waypoint &W,
                         std::string Text = "") {
    auto T = std::make_unique<Trigger>(K, W.Range);
    T->Text = std::move(Text);
    return T;
  }
  static TriggerPtr at(const Waypoint &W, bool WithColumn) {
    return leaf(
        Trigger::Kind::Place, W,
        W.File + ":" + std::to_string(W.Line) +
            (WithColumn && W.Column ? ":" + std::to_string(W.Column) : ""));
  }
  static TriggerPtr both(TriggerPtr A, TriggerPtr B) {
    auto T = std::make_unique<Trigger>(Trigger::Kind::And, A->Range);
    T->Operands.push_back(std::move(A));
    T->Operands.push_back(std::move(B));
    return T;
  }
  /// Returns a trigger for the outcome that a branching waypoint selects.
  static TriggerPtr outcome(const Waypoint &W) {
    if (W.Value == "true")
      return leaf(Trigger::Kind::Cond, W);
    if (W.Value == "false")
      return leaf(Trigger::Kind::NotCond, W);
    return leaf(Trigger::Kind::Text, W,
                W.Value == "default" ? "default" : "case " + W.Value);
  }

  static void add(State &S, TriggerPtr When, unsigned To) {
    Transition T;
    T.Range = When->Range;
    T.When = std::move(When);
    T.ToState = To;
    S.Transitions.push_back(std::move(T));
  }

  void build() {
    C.Parsed.Automata.emplace_back();
    Automaton &A = C.Parsed.Automata.back();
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
        if (W.isFollowed())
          Follow = &W;
      if (!Follow || Follow->Type == "target")
        break; // Keep all paths from here on.
      // Skip an assumption waypoint that has the same location as the next
      // segment's waypoint, because a single program step matches both.
      bool SameAsNext = Follow->Type == "assumption" &&
                        I + 1 < Segments.size() &&
                        llvm::any_of(Segments[I + 1], [&](const Waypoint &W) {
                          return W.isFollowed() && W.Line == Follow->Line &&
                                 W.Column == Follow->Column;
                        });
      if (SameAsNext)
        continue;
      State S;
      S.Name = "segment" + std::to_string(I + 1);
      S.UseFirst = true;
      S.Range = Follow->Range;
      unsigned Next = A.States.size() + 1;
      for (const Waypoint &W : Segments[I])
        if (!W.isFollowed() && W.Type == "branching")
          add(S, both(at(W, true), outcome(W)), Covered);
      if (Follow->Type == "branching") {
        add(S, both(at(*Follow, true), outcome(*Follow)), Next);
        if (Follow->Value == "true" || Follow->Value == "false")
          add(S,
              both(at(*Follow, true),
                   leaf(Follow->Value == "true" ? Trigger::Kind::NotCond
                                                : Trigger::Kind::Cond,
                        *Follow)),
              Covered);
        else
          add(S, both(at(*Follow, true), leaf(Trigger::Kind::Holds, *Follow)),
              Covered);
      } else {
        // Ignore the column of a call waypoint, because witnesses give the
        // column of the closing parenthesis.
        add(S, at(*Follow, Follow->Type == "assumption"), Next);
      }
      add(S, leaf(Trigger::Kind::True, *Follow), A.States.size());
      A.States.push_back(std::move(S));
    }
    // The final state has no transitions, so all paths that reach it stay in
    // the residual program.
    A.States.emplace_back();
    A.States.back().Name = "rest";
  }

  Condition &C;
  std::vector<std::vector<Waypoint>> Segments;
};

} // namespace

void readWitness(Condition &Into) { WitnessReader(Into).run(); }

} // namespace transver
