//===- PatternMistakes.cpp - Patterns that cannot match -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/PatternMistakes.h"
#include "output/Input.h"
#include "product/Access.h"
#include "product/Nodes.h"
#include "support/Library.h"
#include "support/Types.h"
#include "weave/OpenUnit.h"
#include "weave/discharge/AutomatonQueries.h"
#include "weave/unit/OtherUnits.h"
#include "weave/unit/UnitWeave.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

/// How much of the program a unit is. A pruned one lacks unreachable code, but
/// only if hasMistakenCallee() has found nothing.
enum class UnitScope { Whole, Part, Pruned };

struct Mistake {
  TextRange Range;
  std::string Message;
};

/// A function that a trigger names.
struct NamedCallee {
  StringRef Name;
  TextRange Range;
  const CExpr *Call; ///< Null for FUNCTIONCALL, which has no arguments.
};
using NamedCallees = SmallVector<NamedCallee, 2>;

NamedCallees calleesOf(const Trigger &Root) {
  NamedCallees All;
  const auto Add = [&](const CExpr &E) {
    if (!calleeName(&E).empty() && !namesClass(*E.Operands[0]) &&
        !isAccessPattern(E) && conversionPattern(E) == ConversionPattern::None)
      All.push_back({calleeName(&E), E.Operands[0]->Range, &E});
  };
  forEachNode(Root, [&](const Trigger &T) {
    if (T.K == Trigger::Kind::FunctionCall)
      All.push_back({T.Text, T.Range, nullptr});
    for (const CExpr *E : {T.Pattern.Expr.get(), T.Pattern.Init.get()})
      if (E)
        forEachNode(*E, Add);
  });
  return All;
}

/// Returns true if the unit declares \p Name at file scope. That holds for every
/// function that the program calls, since even C89 declares it implicitly.
bool declares(const ASTContext &Context, StringRef Name) {
  const auto Found = Context.Idents.find(Name);
  return Found != Context.Idents.end() &&
         !Context.getTranslationUnitDecl()
              ->lookup(DeclarationName(Found->getValue()))
              .empty();
}

/// Returns the first undeclared function that prevents \p T from matching.
std::optional<NamedCallee> findUndeclared(const Trigger &T,
                                          const ASTContext &Context) {
  if (T.K == Trigger::Kind::Not)
    return {};
  std::optional<NamedCallee> First;
  for (const auto &Part : T.Operands) {
    const std::optional<NamedCallee> Missing = findUndeclared(*Part, Context);
    if (!Missing && T.K == Trigger::Kind::Or)
      return {};
    First = First ? First : Missing;
  }
  if (T.Operands.empty())
    for (const NamedCallee &Each : calleesOf(T))
      if (!declares(Context, Each.Name))
        return Each;
  return First;
}

/// Returns the closest name to \p Name among the functions for which \p
/// IsCandidate holds, or an empty string if none is close.
StringRef
findClosestName(StringRef Name, const ASTContext &Context,
                llvm::function_ref<bool(const FunctionDecl &)> IsCandidate) {
  StringRef Best;
  unsigned Least = Name.size() / 3 + 2;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D); F && F->getIdentifier())
      if (const unsigned Distance =
              Name.edit_distance(F->getName(), true, Least);
          Distance < Least && IsCandidate(*F)) {
        Least = Distance;
        Best = F->getName();
      }
  return Best;
}

bool isInSystemHeader(const FunctionDecl &F) {
  return F.getASTContext().getSourceManager().isInSystemHeader(F.getLocation());
}

/// Returns true if \p Written is \p Meant with one wrong, missing or surplus
/// letter, or with two neighbors swapped. Names of related functions, like
/// `xmalloc`, `dup2` and `lock_b`, differ in such a way too; they are excluded.
bool isSlipOfThePen(StringRef Written, StringRef Meant) {
  if (std::min(Written.size(), Meant.size()) < 3 ||
      Written.drop_front() == Meant || Meant.drop_front() == Written)
    return false;
  const auto [W, M] =
      std::mismatch(Written.begin(), Written.end(), Meant.begin(), Meant.end());
  const StringRef Before = Written.take_front(W - Written.begin());
  Written = Written.drop_front(Before.size());
  Meant = Meant.drop_front(Before.size());
  const auto IsVariant = [&](StringRef Rest) {
    return (!Rest.empty() && llvm::isDigit(Rest[0])) ||
           (Before.take_back() == "_" && Rest.size() == 1);
  };
  if (IsVariant(Written) || IsVariant(Meant))
    return false;
  return Written.edit_distance(Meant) == 1 ||
         (Written.size() > 1 && Meant.size() > 1 && W[0] == M[1] &&
          W[1] == M[0] && Written.drop_front(2) == Meant.drop_front(2));
}

/// Returns true if a call of \p F can have the arguments of the pattern \p Call.
bool fitsParameters(const CExpr *Call, const FunctionDecl &F) {
  if (!Call || !F.hasPrototype())
    return true;
  const bool IsOpen = Call->Operands.back()->K == CExpr::Kind::Any;
  const unsigned Least = Call->Operands.size() - 1 - IsOpen;
  return (IsOpen || Least >= F.getNumParams()) &&
         (F.isVariadic() || Least <= F.getNumParams());
}

/// Returns the calls in the patterns of \p A that disagree with the functions
/// which the unit uses.
std::vector<Mistake> findWrongCalls(const Automaton &A,
                                    const ASTContext &Context, UnitScope Seen) {
  const llvm::StringSet<> Observed =
      findObservedFunctions(A, getLinkedDecls(Context));
  const auto FindMeant = [&](StringRef Name) {
    return findClosestName(Name, Context, [&](const FunctionDecl &F) {
      return F.isReferenced() && !Observed.contains(F.getName()) &&
             ((Seen == UnitScope::Whole && !isInSystemHeader(F) &&
               Name.edit_distance(F.getName()) <= 2) ||
              (!isKnown(Name) && isSlipOfThePen(Name, F.getName())));
    });
  };
  std::vector<Mistake> Found;
  for (const State &S : A.States)
    for (const Transition &T : S.Transitions) {
      const NamedCallees Callees = calleesOf(*T.When);
      for (const NamedCallee &Each : Callees) {
        if (Seen != UnitScope::Pruned && !declares(Context, Each.Name)) {
          if (const StringRef Meant = FindMeant(Each.Name); !Meant.empty())
            Found.push_back(
                {Each.Range, ("this unit declares no function '" + Each.Name +
                              "'; did you mean '" + Meant + "'?")
                                 .str()});
          continue;
        }
        const FunctionDecl *F = functionNamed(Each.Name, Context);
        // Alternatives may cater for different versions of a function.
        if (!F || !F->isReferenced() ||
            llvm::any_of(Callees, [&](const NamedCallee &Other) {
              return Other.Name == Each.Name && fitsParameters(Other.Call, *F);
            }))
          continue;
        const unsigned Count = F->getNumParams();
        Found.push_back(
            {Each.Range,
             ("the pattern cannot match, because '" + Each.Name + "' takes " +
              (F->isVariadic() ? "at least " : "") + Twine(Count) +
              (Count == 1 ? " argument" : " arguments"))
                 .str()});
      }
    }
  return Found;
}

/// Returns the undeclared function that keeps \p A from every error, if that is
/// the reason why it cannot reach one.
std::optional<Mistake> explainVacuity(const Automaton &A,
                                      const ASTContext &Context) {
  std::vector<bool> Seen(A.States.size(), false);
  std::vector<unsigned> Work = {A.Initial};
  std::optional<NamedCallee> Missing;
  Seen[A.Initial] = true;
  while (!Work.empty()) {
    const State &S = A.States[Work.back()];
    Work.pop_back();
    for (const Transition &T : S.Transitions) {
      if (const auto Unknown = findUndeclared(*T.When, Context)) {
        Missing = Missing ? Missing : Unknown;
        continue;
      }
      if (leadsToError(T, A) || hasAction(T, Action::Kind::Assert))
        return {};
      if (T.To == Transition::Target::State && !Seen[T.ToState]) {
        Seen[T.ToState] = true;
        Work.push_back(T.ToState);
      }
    }
  }
  if (!Missing)
    return {};
  const StringRef Near =
      findClosestName(Missing->Name, Context, [](const FunctionDecl &F) {
        return F.isReferenced() || !isInSystemHeader(F);
      });
  return Mistake{
      Missing->Range,
      "there is no function '" + Missing->Name.str() + "'" +
          (Near.empty() ? "" : "; did you mean '" + Near.str() + "'?")};
}

} // namespace

bool hasMistakenCallee(const Automaton &A, const ASTContext &Context) {
  return explainVacuity(A, Context) ||
         !findWrongCalls(A, Context, UnitScope::Whole).empty();
}

void reportPatternMistakes(UnitWeave &Unit, unsigned Index, bool HasMatched) {
  const Automaton &A = *Unit.Automata[Index];
  if (!expectsOperations(A))
    return;
  const bool IsPart = Unit.IsOpen || Unit.Opts.IsPart;
  const bool IsWhole = !IsPart && !Unit.Opts.IsPruned;
  std::vector<Mistake> Found =
      findWrongCalls(A, Unit.Context,
                     IsWhole              ? UnitScope::Whole
                     : Unit.Opts.IsPruned ? UnitScope::Pruned
                                          : UnitScope::Part);
  const std::optional<Mistake> Cause =
      IsWhole ? explainVacuity(A, Unit.Context) : std::nullopt;
  if (Cause) {
    llvm::erase_if(Found, [&](const Mistake &M) {
      return M.Range.Buffer == Cause->Range.Buffer &&
             M.Range.Begin == Cause->Range.Begin;
    });
    Found.insert(Found.begin(), *Cause);
  }
  if (Cause || (IsWhole && !HasMatched)) {
    const std::string Effect =
        HasMatched ? "no operation can violate it" : "0 operations matched";
    const std::vector<Transition> &First = A.States[A.Initial].Transitions;
    if (Found.empty())
      Found.push_back({First.empty() ? A.NameRange : First[0].Range, Effect});
    else
      Found[0].Message.insert(0, Effect + ": ");
  }
  DiagnosticsEngine &Diags = Unit.Context.getDiagnostics();
  // The instances of an automaton FOR EACH ALLOCATION share their patterns.
  const bool IsRepeated = Index && Unit.Automata[Index - 1] == &A && !IsWhole;
  for (const Mistake &M : Found) {
    if (!IsPart)
      Unit.Report.addCaveat(Index, M.Message);
    if (Unit.Opts.IsQuiet || IsRepeated)
      continue;
    const SourceText *Text = Unit.TextOf.lookup(&A);
    const SourceLocation Loc =
        Text ? locate(*Text, M.Range, Diags.getSourceManager())
             : SourceLocation();
    // In a part, the mistake is only likely, so it must not fail a build.
    if (IsPart)
      advise(Diags, DiagnosticsEngine::Warning, Loc,
             "transver: automaton '" + Unit.Names[Index] + "': " + M.Message);
    else
      diagnose(Diags, DiagnosticsEngine::Warning, Loc, "automaton '%0': %1")
          << Unit.Names[Index] << M.Message;
  }
}

} // namespace transver
