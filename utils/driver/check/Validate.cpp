//===- Validate.cpp - Validating witnesses --------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/Validate.h"
#include "driver/adapters/CBMC.h"
#include "driver/check/CheckOptions.h"
#include "driver/check/PluginOptions.h"
#include "driver/check/Publish.h"
#include "driver/portfolio/Portfolio.h"
#include "driver/support/TimeSharing.h"
#include "driver/witness/UserText.h"
#include "driver/witness/Witness.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

/// One validation query and its result.
struct Attempt {
  explicit Attempt(const CheckRequest &Given) : Request(Given) {
    Request.ClangFlags.push_back("-w");
  }

  void prove(ArrayRef<Invariant> Invariants) {
    Request.EngineCommands.clear();
    Request.Engines = {"ranking", "invariants"};
    for (const Invariant &I : Invariants)
      Request.Hints.emplace_back("invariant", asCandidate(I));
  }
  /// Runs the query for \p Share of the remaining time. Returns 0, or an exit
  /// status after an error.
  int run(double Share = 1) {
    CheckOptions W;
    std::vector<std::string> Names;
    if (!buildPluginOptions(Request, P.PluginArgs, Names) ||
        !parseCheckOptions(Request, W))
      return IsError;
    if (!Dir.createOrReport())
      return IsError;
    V.Property = join(Names, "+");
    W.RequiresEngine =
        is_contained(make_first_range(Request.Hints), "invariant");
    return runPortfolio(ProgramOptions(Request), W,
                        W.Limits.until(after(secondsLeft({W.End}) * Share)),
                        Dir, P, V);
  }
  /// Prints the result of the validation and returns the exit status. The
  /// witness is confirmed if the verdict equals \p Meant, the verdict that the
  /// witness claims, and \p Left, the list of unsupported witness entries, is
  /// empty.
  int reportValidation(Status Meant, ArrayRef<std::string> Left) {
    for (const std::string &Each : Left)
      V.Notes.push_back("unsupported witness entry ignored: " + Each);
    const bool IsConfirmed =
        V.S == Meant && Left.empty() && V.Proof.Unproved.empty();
    if (V.S == IsTrue && Meant == IsFalse)
      V.Notes = {
          "no non-terminating execution matches the witness's waypoints"};
    V.Notes.insert(V.Notes.begin(), IsConfirmed
                                        ? "the witness is confirmed"
                                        : "the witness is not confirmed");
    if (!IsConfirmed && (V.S == Meant || V.S == IsTrue))
      V.S = IsUnknown;
    return reportResult(Request, P, Dir, V);
  }

  CheckRequest Request;
  TemporaryDirectory Dir;
  InstrumentedProgram P;
  Verdict V;
};

/// Returns the text of an automaton transition that matches the waypoint \p W,
/// without the target state. Returns an empty string if \p W is unsupported.
std::string passing(const Waypoint &W) {
  const std::string Here = " && COVERS_LINES(" + utostr(W.Line) + ") ";
  StringRef Value = W.Value;
  const bool Avoids = W.Action == "avoid";
  if ((Avoids && (W.Type != "branching" || W.IsAtLoop)) || W.File.empty() ||
      Value.empty() || Value.find_first_of("{};") != StringRef::npos)
    return "";
  if (W.Type == "function_return")
    return !W.Callee.empty() && Value.consume_front("\\result")
               ? "MATCH {" + W.Callee + "()}" + Here + "AFTER -> ASSUME {$0" +
                     Value.str() + "}"
               : "";
  if (W.Type == "branching" && W.IsAtLoop)
    return (Value == "false" ? "MATCH !cond" : "MATCH cond") + Here +
           "AFTER ->";
  if ((W.Type != "branching" && W.Type != "assumption") || hasEffects(Value))
    return "";
  return "MATCH .*" + Here + "BEFORE -> ASSUME {" + (Avoids ? "!" : "") +
         W.Value + "}";
}

/// Returns the text of an automaton called \p Name that restricts executions to
/// those that pass the waypoints \p Stem once and then repeat the waypoints \p
/// Cycle.
std::string guide(StringRef Name, ArrayRef<Waypoint> Stem,
                  ArrayRef<Waypoint> Cycle) {
  std::string Text =
      "INSTRUMENTATION AUTOMATON " + Name.str() + "\nINITIAL STATE W0;\n";
  size_t I = 0;
  for (const Waypoint &W : concat<const Waypoint>(Stem, Cycle)) {
    const bool IsLast = !Cycle.empty() && I + 1 == Stem.size() + Cycle.size();
    Text += std::string(I < Stem.size()    ? ""
                        : I == Stem.size() ? "FAIR "
                                           : "PENDING ") +
            "STATE USEFIRST W" + utostr(I) + " :\n  MATCH EXIT -> STOP;\n  " +
            passing(W) + " GOTO W" + utostr(IsLast ? Stem.size() : I + 1) +
            ";\n";
    for (const std::string &Each : W.Avoiding)
      Text += "  " + Each + " GOTO W" + utostr(I) + ";\n";
    ++I;
  }
  return Text + (Cycle.empty() ? "STATE W" + utostr(I) + " :\n" : "") +
         "END AUTOMATON\n";
}

/// Returns true if the counterexample \p C reads the input values that the
/// waypoints \p Stem prescribe, and diverges in the loop at the waypoint \p
/// Cycle.
bool keepsTo(const Counterexample &C, ArrayRef<Waypoint> Stem,
             const Waypoint &Cycle) {
  for (const Counterexample::Event &E : C.Events)
    if (!Stem.empty() && E.Where.Line == Stem[0].Line &&
        Stem[0].Value == "\\result == " + E.Value)
      Stem = Stem.drop_front();
  return Stem.empty() && !C.Events.empty() &&
         C.Events.back().Where.Line == Cycle.Line;
}

int validateNonTermination(const CheckRequest &Request, const Witness &W) {
  std::vector<Waypoint> Stem, Cycle;
  std::vector<std::string> Left, Names;
  std::vector<std::string> Avoiding;
  for (Waypoint Each : W.Waypoints)
    if (passing(Each).empty()) {
      Left.push_back("the " + Each.Type + " of line " + utostr(Each.Line));
    } else if (Each.Action == "avoid") {
      Avoiding.push_back(passing(Each));
    } else {
      Each.Avoiding = std::exchange(Avoiding, {});
      (Each.Action == "cycle" ? Cycle : Stem).push_back(std::move(Each));
    }
  if (Cycle.empty())
    return reportErrorStatus(
        "only violation witnesses for termination can be validated, "
        "and this witness has no supported cycle");
  TemporaryDirectory Own;
  InstrumentedProgram Requested;
  if (!Own.createOrReport() ||
      !buildPluginOptions(Request, Requested.PluginArgs, Names) ||
      prepare(ProgramOptions(Request), false, Own, Requested))
    return IsError;
  if (!Requested.T.Property.ChecksOnlyTermination)
    return reportErrorStatus(
        "the witness describes non-termination, which does not violate '" +
        join(Names, "+") + "'");
  const std::string Guide =
                        Own.file(Requested.T.Property.TerminationName + ".ia"),
                    OfStem = Own.file("stem.ia");
  if (!writeFile(Guide,
                 guide(Requested.T.Property.TerminationName, Stem, Cycle)) ||
      !writeFile(OfStem, guide("Stem", Stem, {})))
    return IsError;
  const bool MayBeClosed =
      Cycle.size() == 1 && Cycle[0].IsAtLoop && Cycle[0].Value == "true" &&
      Cycle[0].Avoiding.empty() && !cbmcEngine().locate().empty();
  if (Attempt Closed(Request); MayBeClosed) {
    Closed.Request.Engines = {"recurrent-set"};
    Closed.P.T.Options.Guide = OfStem;
    if (int Status = Closed.run(0.5))
      return Status;
    if (Closed.V.S == IsFalse && keepsTo(Closed.V.Alarm, Stem, Cycle[0]))
      return Closed.reportValidation(IsFalse, Left);
  }
  Attempt Lasso(Request);
  Lasso.Request.Properties = {{Guide, /*IsAutomaton=*/true}};
  const int Status = Lasso.run();
  return Status ? Status : Lasso.reportValidation(IsFalse, Left);
}

} // namespace

int validate(const CheckRequest &Request) {
  const std::optional<Witness> W =
      witnessIn(Request.WitnessToValidate, Request);
  if (!W)
    return IsError;
  if (W->IsOfOtherProgram)
    return reportErrorStatus(
        "'" + Request.WitnessToValidate +
        "' is a witness for a different program: the file hash does not match");
  const CleanupScope Tidy;
  const JobLimit Cores(Request.jobs());
  if (W->IsOfViolation)
    return validateNonTermination(Request, *W);
  Attempt Proof(Request);
  if (!W->Invariants.empty())
    Proof.prove(W->Invariants);
  const int Status = Proof.run();
  return Status ? Status : Proof.reportValidation(IsTrue, W->Others);
}

std::vector<Invariant> inferInvariants(const CheckRequest &Request) {
  Attempt Proof(Request);
  Proof.prove({});
  if (!cbmcEngine().locate().empty())
    (void)Proof.run(0.25);
  return Proof.V.Proof.Invariants;
}

void keepProved(const CheckRequest &Request,
                std::vector<Invariant> &Invariants) {
  if (none_of(Invariants, [](const Invariant &I) { return I.isTransition(); }))
    return;
  Attempt Proof(Request);
  Proof.prove(Invariants);
  if (!cbmcEngine().locate().empty())
    (void)Proof.run();
  erase_if(Invariants, [&](const Invariant &I) {
    return I.isTransition() &&
           none_of(Proof.V.Proof.Invariants, [&](const Invariant &Shown) {
             return Shown.Line == I.Line && Shown.Value == I.Value;
           });
  });
}

} // namespace transver
