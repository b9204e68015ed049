//===- Operations.cpp - A reaction as C text ------------------------------===//

#include "weave/Operations.h"
#include "automaton/CParser.h"
#include "automaton/Lexer.h"
#include "automaton/Print.h"
#include "shared/Profile.h"
#include "weave/ActionText.h"
#include "weave/Choices.h"
#include "weave/SiteTemplate.h"
#include "weave/Tidy.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

void merge(OperationText &Into, const OperationText &From) {
  Into.UsesAssume |= From.UsesAssume;
  Into.UsesNondet |= From.UsesNondet;
  Into.UsesStop |= From.UsesStop;
  Into.UsesNondetNumber |= From.UsesNondetNumber;
  if (Into.Problem.empty())
    Into.Problem = From.Problem;
}

} // namespace

bool isWord(StringRef Text) {
  return all_of(Text, [](unsigned char C) { return isAlnum(C) || C == '_'; }) ||
         ShapeText::isNumberMark(Text);
}

std::string belowText(const std::string &Limit) {
  return Limit == "1" ? "0" : "(__VERIFIER_nondet_ulong() % (" + Limit + "))";
}

/// A condition that holds in each of States.
static std::string isIn(const Ghosts &G, ArrayRef<unsigned> States) {
  std::string Test;
  for (unsigned Q : States)
    Test += (Test.empty() ? "" : " || ") + G.State + " == " + std::to_string(Q);
  return Test;
}

/// The same for an automaton that is in a set of states: all branches of a fork
/// go on together. What a state does is done once for it; then the set is that
/// of all targets.
static OperationText
writeSetSite(const Automaton &A, const Site &S, const Ghosts &G,
             function_ref<ProgramText(const Alternative &)> ProgramOf,
             function_ref<std::string(const Alternative &)> GuardTest) {
  OperationText Out;
  Ghosts WithoutState = G;
  WithoutState.State.clear();
  auto Mask = [](ArrayRef<unsigned> States) {
    unsigned long long Bits = 0;
    for (unsigned Q : States)
      Bits |= 1ull << Q;
    return std::to_string(Bits) + "ul";
  };
  std::string All;
  std::vector<unsigned> Reacting;
  for (const Reaction &R : S.Reactions) {
    Reacting.insert(Reacting.end(), R.States.begin(), R.States.end());
    std::string Present = G.State + " & " + Mask(R.States);
    std::string Stays = "next |= " + Present + "; ", Body;
    bool UseFirst = A.States[R.States[0]].UseFirst;
    Conditions When = conditionsOf(
        R, GuardTest, [&](const Alternative &Alt, const CExpr &Test) {
          return expressionText(A, G, ProgramOf(Alt), Out, Test);
        });
    unsigned Opened = 0;
    bool EndsCertain = false;
    std::string None; // of the branches of a fork matches
    for (size_t I = 0; I < When.size(); ++I) {
      const Alternative &Alt = R.Alternatives[I];
      std::string Text;
      ProgramText Program = ProgramOf(Alt);
      addAlternative(A, WithoutState, Program, Out, Alt, {}, Text);
      if (Alt.T->To == Transition::Target::State)
        Text += "next |= " + Mask({Alt.T->ToState}) + "; ";
      else if (Alt.T->To != Transition::Target::Stop)
        Text += Stays;
      const std::optional<std::string> &Own = When[I];
      if (!Own)
        continue;
      if (Own->empty()) {
        Body += Text;
        EndsCertain = true;
      } else if (UseFirst) {
        Body += "if (" + *Own + ") { " + Text + "} else { ";
        ++Opened;
      } else {
        Body += "if (" + *Own + ") { " + Text + "} ";
        None += (None.empty() ? "!(" : " && !(") + *Own + ")";
      }
    }
    if (!EndsCertain)
      Body += None.empty() ? Stays : "if (" + None + ") { " + Stays + "} ";
    for (; Opened; --Opened)
      Body += "} ";
    All += "if (" + Present + ") { " + Body + "} ";
  }
  Out.Statements = "{ unsigned long next = " + G.State + " & ~" +
                   Mask(Reacting) + "; " + All + G.State + " = next; }";
  return Out;
}

const Alternative *onlyAlternative(const Automaton &A, const Site &S) {
  if (A.States.size() != 1 || S.Inst || S.Reactions.size() != 1 ||
      S.Reactions[0].Alternatives.size() != 1)
    return nullptr;
  const Alternative &Alt = S.Reactions[0].Alternatives[0];
  return Alt.isGuarded() || Alt.T->To == Transition::Target::Goal ? nullptr
                                                                  : &Alt;
}

static OperationText
writeAnySite(const Automaton &A, const Site &S, const Ghosts &G,
             function_ref<ProgramText(const Alternative &)> ProgramOf,
             function_ref<std::string(const Alternative &)> GuardTest) {
  if (G.IsSet && !G.State.empty())
    return writeSetSite(A, S, G, ProgramOf, GuardTest);
  OperationText Out;
  bool First = true;
  for (const Reaction &R : S.Reactions) {
    std::string Body;
    bool UseFirst = A.States[R.States[0]].UseFirst;
    Conditions When = conditionsOf(
        R, GuardTest, [&](const Alternative &Alt, const CExpr &Test) {
          return expressionText(A, G, ProgramOf(Alt), Out, Test);
        });
    unsigned Opened = 0;
    for (size_t I = 0; I < When.size(); ++I) {
      const Alternative &Alt = R.Alternatives[I];
      ProgramText Program = ProgramOf(Alt);
      OperationText One;
      std::string Text;
      addAlternative(A, G, Program, One, Alt, R.States, Text);
      merge(Out, One);
      const std::optional<std::string> &Own = When[I];
      if (!Own)
        continue;
      if (G.IsSet && !UseFirst) {
        // All branches; the automaton's state is asked nowhere.
        Body += Own->empty() ? Text : "if (" + *Own + ") { " + Text + "} ";
        continue;
      }
      std::string Test = takes(R, When, I, UseFirst, Program.Nondet);
      Out.UsesNondet |= Test.size() != Own->size();
      if (Test.empty()) {
        Body += Text;
        break;
      }
      Body += "if (" + Test + ") { " + Text + "} else { ";
      ++Opened;
    }
    for (; Opened; --Opened)
      Body += "} ";
    if (!S.Dynamic) {
      Out.Statements += Body;
      continue;
    }
    Out.Statements += std::string(First ? "" : "else ") + "if (" +
                      isIn(G, R.States) + ") { " + Body + "} ";
    First = false;
  }
  // `else { }` is what is left of a pointer that holds none of the functions.
  for (size_t At; (At = Out.Statements.find("else { } ")) != std::string::npos;)
    Out.Statements.erase(At, 9);
  return Out;
}

OperationText
writeSite(const Automaton &A, const Site &S, const Ghosts &G,
          SiteTemplates &Templates,
          function_ref<ProgramText(const Alternative &)> ProgramOf,
          function_ref<std::string(const Alternative &)> GuardTest) {
  OperationText Out;
  auto Written = [&] {
    Out.Statements = tidy(std::move(Out.Statements));
    return Out;
  };
  const Alternative *Only = onlyAlternative(A, S);
  if (ProgramText Program = Only ? ProgramOf(*Only) : ProgramText();
      Only && !Program.Explain) {
    auto [Found, New] = Templates.All.try_emplace({S.Automaton, Only->T});
    SiteTemplate &Template = Found->second;
    if (New) {
      ProgramText Recording = Template.recording(Program);
      Template.finish(writeAnySite(
          A, S, G, [&](const Alternative &) { return Recording; }, GuardTest));
    }
    if (Template.write(Program, Out))
      return Written();
  }
  Out = writeAnySite(A, S, G, ProgramOf, GuardTest);
  return Written();
}

OperationText writeSiteAsExpression(
    const Automaton &A, const Site &S, const Ghosts &G,
    function_ref<ProgramText(const Alternative &)> ProgramOf,
    function_ref<std::string(const Alternative &)> GuardTest) {
  OperationText Out;
  std::string Closing;
  for (const Reaction &R : S.Reactions) {
    // Alternatives from the last to the first: each is the other branch of the
    // one before it.
    std::string Body;
    bool UseFirst = A.States[R.States[0]].UseFirst;
    Conditions When = conditionsOf(
        R, GuardTest, [&](const Alternative &Alt, const CExpr &Test) {
          return expressionText(A, G, ProgramOf(Alt), Out, Test);
        });
    for (size_t I = When.size(); I-- > 0;) {
      const Alternative &Alt = R.Alternatives[I];
      const std::optional<std::string> &Own = When[I];
      if (!Own)
        continue;
      ProgramText Program = ProgramOf(Alt);
      std::string Text =
          alternativeExpression(A, G, Program, Out, Alt, R.States);
      std::string Test = takes(R, When, I, UseFirst, Program.Nondet);
      Out.UsesNondet |= Test.size() != Own->size();
      Body = Test.empty() ? Text
                          : "(" + Test + " ? (" + Text + ", (void)0) : (" +
                                (Body.empty() ? "" : Body + ", ") + "(void)0))";
    }
    if (Body.empty())
      continue;
    if (!S.Dynamic) {
      Out.Statements = Body;
      break;
    }
    Out.Statements += "(" + isIn(G, R.States) + " ? (" + Body + ", (void)0) : ";
    Closing += ")";
  }
  if (S.Dynamic && !Out.Statements.empty())
    Out.Statements += "(void)0" + Closing;
  return Out;
}

} // namespace transver
