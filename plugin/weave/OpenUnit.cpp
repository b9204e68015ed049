//===- OpenUnit.cpp - Weaving one of several units ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/OpenUnit.h"
#include "analysis/effects/CallGraph.h"
#include "product/CallTargets.h"
#include "product/Nodes.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "weave/discharge/AutomatonQueries.h"
#include "weave/ghost/Blocks.h"
#include "weave/ghost/SharedHandlers.h"
#include "weave/unit/OtherUnits.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {
namespace {

/// A library function that every open unit recognizes in an indirect call.
struct IndirectCallee {
  StringRef Name;
  QualType Result;
  SmallVector<QualType, 2> Parameters;
};

std::vector<IndirectCallee> getIndirectCallees(const ASTContext &Context) {
  const QualType Void = Context.VoidTy, Int = Context.IntTy,
                 Pointer = Context.VoidPtrTy,
                 Size = Context.getCanonicalType(Context.getSizeType()),
                 String = Context.getPointerType(Context.CharTy),
                 ConstString =
                     Context.getPointerType(Context.CharTy.withConst());
  return {{"malloc", Pointer, {Size}},
          {"calloc", Pointer, {Size, Size}},
          {"realloc", Pointer, {Pointer, Size}},
          {"strdup", String, {ConstString}},
          {"free", Void, {Pointer}},
          {"exit", Void, {Int}},
          {"_Exit", Void, {Int}},
          {"abort", Void, {}}};
}

bool namesCallee(const Trigger &T, StringRef Name) {
  const auto IsTrigger = [&](const Trigger &Part) {
    return Part.K == Trigger::Kind::FunctionCall
               ? Part.Text == Name
               : Part.K == Trigger::Kind::Exit && isProgramEnd(Name);
  };
  return hasNode(T, IsTrigger) || hasPatternNode(T, [&](const CExpr &E) {
           return E.K == CExpr::Kind::Call &&
                  (E.Operands[0]->Text == Name ||
                   namesFunction(*E.Operands[0], Name));
         });
}

bool observesCallsOf(const Automaton &A, StringRef Name) {
  return A.anyTransition(
      [&](const Transition &T) { return namesCallee(*T.When, Name); });
}

/// Returns true if \p A treats a call of \p Name differently if the unit defines it.
bool dependsOnDefinition(const Automaton &A, StringRef Name) {
  return A.anyTransition([&](const Transition &T) {
    return T.Where &&
           (mentions(*T.Where, TypeTest::Kind::Defined) ||
            mentions(*T.Where, TypeTest::Kind::Library)) &&
           namesCallee(*T.When, Name);
  });
}

bool callsProgramEnd(const FunctionDecl &F) {
  return anyIn(F.getBody(), [](const Stmt *S) {
    const auto *Call = dyn_cast<CallExpr>(S);
    return Call && Call->getDirectCallee() &&
           isProgramEnd(Call->getDirectCallee()->getName());
  });
}

bool matchesText(const Automaton &A) {
  return A.anyTransition([](const Transition &T) {
    return mentions(*T.When, Trigger::Kind::Text) ||
           mentions(*T.When, Trigger::Kind::Regex);
  });
}

/// Returns true if an automaton may act, or the program end, during a call of \p F.
bool mayActWithin(const FunctionDecl &F, UnitCFAs &CFAs,
                  ArrayRef<unsigned> WithSites) {
  const CallGraph &Graph = CallGraph::get(CFAs);
  const llvm::BitVector Reached = Graph.reachableFrom(Graph.nodeOf(F));
  return Reached.test(Graph.externalNode()) || callsProgramEnd(F) ||
         llvm::any_of(WithSites, [&](unsigned I) { return Reached.test(I); });
}

/// Returns what \p A cannot observe across units because of \p D, as a clause whose subject is \p D, or null.
const char *findLimit(const Automaton &A, const llvm::StringSet<> &Observed,
                      const ValueDecl &D, UnitCFAs &CFAs,
                      ArrayRef<unsigned> WithSites) {
  const auto *F = dyn_cast<FunctionDecl>(&D);
  if (!F)
    return D.isReferenced() &&
                   cast<VarDecl>(D)
                       .getMostRecentDecl()
                       ->getType()
                       ->isIncompleteArrayType() &&
                   isDefinedInOtherUnit(D) &&
                   (usesBuildingBlock(A, "INBOUNDS") ||
                    usesBuildingBlock(A, "LENGTH"))
               ? "has a length that only another unit knows"
               : nullptr;
  const StringRef Name = F->getName();
  if (F->isMain() && F->isReferenced() && !F->hasBody() &&
      (reactsAtEnd(A) || A.States[A.Initial].Where == At::Init ||
       A.anyTransition([](const Transition &T) {
         return mentions(*T.When, Trigger::Kind::Entry);
       })))
    return "is called here, which its unit takes for a new run of the program";
  if (F->doesThisDeclarationHaveABody() && F->isExternallyVisible() &&
      !F->isInlined()) {
    if (isProgramEnd(Name) && !F->isNoReturn() && !callsProgramEnd(*F))
      return "may return, but other units assume that it ends the program";
    if (Observed.contains(Name) && dependsOnDefinition(A, Name))
      return "is defined here, but other units take it for the library's";
    if (A.usesCPAcheckerSemantics() &&
        (Observed.contains(Name) || matchesText(A)) && !F->isMain() &&
        mayActWithin(*F, CFAs, WithSites))
      return "is defined here, but in other units the automaton sees its calls "
             "at another time";
  }
  if (F->isFirstDecl() && F->isReferenced() && Observed.contains(Name) &&
      llvm::none_of(
          getIndirectCallees(CFAs.Context),
          [&](const IndirectCallee &Known) { return Known.Name == Name; }) &&
      CFAs.calls().takesAddressOf(Name))
    return "may be called through a pointer, unnoticed in units that do not "
           "declare it";
  return nullptr;
}

/// Returns a constructor or destructor among \p Decls, if the unit of `main` may
/// take itself for the whole program nevertheless.
const ValueDecl *findUnannouncedEntry(ArrayRef<const ValueDecl *> Decls) {
  const auto *Entry = llvm::find_if(Decls, [](const ValueDecl *D) {
    return D->hasAttr<ConstructorAttr>() || D->hasAttr<DestructorAttr>();
  });
  const auto IsKnownToMain = [](const ValueDecl *D) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    return (F && F->isMain() && F->hasBody()) || isSharedDeclaration(*D);
  };
  return Entry == Decls.end() || llvm::any_of(Decls, IsKnownToMain) ? nullptr
                                                                    : *Entry;
}

bool hasProgramState(const Automaton &A) {
  return !A.isPerLoopOrFunction() &&
         (A.States.size() > 1 || !A.Locals.empty() || !A.BlockSets.empty() ||
          !A.ElementSets.empty());
}

} // namespace

bool isSharedByUnits(const Automaton &A) {
  // Each unit numbers the allocations and the elements of sets differently.
  return hasProgramState(A) && A.ForEach != Automaton::Each::Allocation &&
         A.ElementSets.empty();
}

bool needsHandlerList(const UnitCFAs &CFAs, const Options &Opts,
                      ArrayRef<WovenAutomaton> Woven) {
  bool ReactsAtEnd = false;
  for (const WovenAutomaton &W : Woven) {
    if (hasProgramState(*W.A) && !isSharedByUnits(*W.A))
      return false;
    ReactsAtEnd |= reactsAtEnd(*W.A);
  }
  return ReactsAtEnd && Opts.Others == OtherUnits::Linked &&
         CFAs.HasExitHandlers && !SharedHandlers::findUnsupported(CFAs.Context);
}

void allowOtherUnits(UnitCFAs &CFAs, ArrayRef<WovenAutomaton> Woven) {
  CFAs.HasMain = false;
  CFAs.IsPart = llvm::any_of(Woven, [](const WovenAutomaton &W) {
    return isSharedByUnits(*W.A) && W.A->States.size() > 1;
  });
}

llvm::StringSet<> findObservedFunctions(const Automaton &A,
                                        ArrayRef<const ValueDecl *> Decls) {
  // Comparing each of thousands of names with each pattern would be slow.
  llvm::StringSet<> Words, Observed;
  bool MayNameAny = false;
  for (const State &S : A.States)
    for (const Transition &T : S.Transitions) {
      hasPatternNode(
          *T.When, [&](const CExpr &E) { return Words.insert(E.Text), false; });
      MayNameAny |= mentions(*T.When, Trigger::Kind::FunctionCall);
    }
  for (const ValueDecl *D : Decls)
    if (const StringRef Name = D->getName();
        isa<FunctionDecl>(D) && (D->isReferenced() || D->hasBody()) &&
        (MayNameAny || Words.contains(Name) || isNamed(Name) ||
         isUserSpecified(Name)) &&
        observesCallsOf(A, Name))
      Observed.insert(Name);
  return Observed;
}

void declareIndirectCallees(UnitWeave &Unit) {
  ASTContext &Context = Unit.Context;
  TranslationUnitDecl *Scope = Context.getTranslationUnitDecl();
  const SourceManager &SM = Context.getSourceManager();
  const SourceLocation End = SM.getLocForEndOfFile(SM.getMainFileID());
  for (const IndirectCallee &Callee : getIndirectCallees(Context)) {
    const DeclarationName Name(&Context.Idents.get(Callee.Name));
    if (!Scope->lookup(Name).empty() ||
        llvm::none_of(Unit.Automata, [&](const Automaton *A) {
          return observesCallsOf(*A, Callee.Name);
        }))
      continue;
    auto *F = FunctionDecl::Create(
        Context, Scope, End, End, Name,
        Context.getFunctionType(Callee.Result, Callee.Parameters,
                                FunctionProtoType::ExtProtoInfo()),
        nullptr, SC_Extern);
    SmallVector<ParmVarDecl *, 2> Parameters;
    for (const QualType Type : Callee.Parameters)
      Parameters.push_back(ParmVarDecl::Create(
          Context, F, End, End, nullptr, Type, nullptr, SC_None, nullptr));
    F->setParams(Parameters);
    F->setImplicit();
    Scope->addDecl(F);
  }
}

void reportCallsOfOtherUnits(UnitWeave &Unit, ArrayRef<Site> Sites) {
  for (const Site &S : Sites) {
    const auto *Call = dyn_cast_or_null<CallExpr>(S.E->Op.Node);
    const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
    if (!F || !isDefinedInOtherUnit(*F))
      continue;
    for (const Reaction &R : S.Reactions)
      for (const Alternative &Alt : R.Alternatives)
        if (namesCallee(*Alt.T->When, "UNKNOWN")) {
          Unit.Gaps.push_back({Call->getExprLoc(),
                               "'" + F->getNameAsString() +
                                   "' is treated as an unknown function",
                               MergeUnits});
          Unit.Report.addCaveat(S.Automaton, Unit.Gaps.back().Reason);
        }
  }
}

void reportLimitsOfUnits(UnitWeave &Unit, UnitCFAs &CFAs,
                         ArrayRef<unsigned> WithSites) {
  const ASTContext &Context = Unit.Context;
  if (Unit.Opts.Others == OtherUnits::None || !hasOtherUnits(Context))
    return;
  const ArrayRef<const ValueDecl *> Linked = getLinkedDecls(Context);
  for (unsigned I = 0; I < Unit.Automata.size(); ++I) {
    const Automaton &A = *Unit.Automata[I];
    const auto Report = [&](SourceLocation Loc, const Twine &Reason) {
      if (Context.getSourceManager().isInSystemHeader(Loc))
        Loc = {};
      Unit.Gaps.push_back({Loc, Reason.str(), MergeUnits});
      Unit.Report.addCaveat(I, Reason.str());
      Unit.Report.addAlarmCaveat(I, "the merged program has it too");
    };
    if (hasProgramState(A) && !(Unit.IsOpen && isSharedByUnits(A)))
      Report({}, "the state of automaton '" + A.Name +
                     "' is not shared with other units");
    if (!Unit.IsOpen)
      continue;
    if (const NamedDecl *D =
            reactsAtEnd(A) ? SharedHandlers::findUnsupported(Context) : nullptr)
      Report(
          D->getLocation(),
          "'" + D->getName() +
              "' changes how the program ends, which other units do not know");
    if (const ValueDecl *D = hasProgramState(A) || reactsAtEnd(A)
                                 ? findUnannouncedEntry(Linked)
                                 : nullptr)
      Report(D->getLocation(),
             "'" + D->getName() +
                 "' runs without being called, but no header tells the unit of "
                 "'main' that there are others");
    const llvm::StringSet<> Observed = findObservedFunctions(A, Linked);
    for (const ValueDecl *D : Linked)
      if (const char *Limit = findLimit(A, Observed, *D, CFAs, WithSites))
        Report(D->getLocation(), "'" + D->getName() + "' " + Limit);
  }
}

} // namespace transver
