//===- AutomatonQueries.cpp - What an automaton can detect ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/AutomatonQueries.h"
#include "product/Match.h"
#include "product/Nodes.h"
#include "product/Product.h"
#include "support/HiddenAccesses.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Visitor.h"
#include "clang/AST/Decl.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace clang;

namespace transver {

bool matchesExit(const Automaton &A) {
  return A.anyTransition([](const Transition &T) {
    return mentions(*T.When, Trigger::Kind::Exit);
  });
}

bool reactsAtEnd(const Automaton &A) {
  return matchesExit(A) || !reactionsAtEnd(A).empty();
}

bool onlyChecksRaces(const Automaton *A) {
  return llvm::is_contained(A->Native, "static races");
}

bool onlyChecksLeaks(const Automaton &A) {
  bool Checks = false;
  const bool IsOnly = llvm::all_of(A.States, [&](const State &S) {
    return !S.IsTarget && llvm::all_of(S.Transitions, [&](const Transition &T) {
      return T.To != Transition::Target::Error &&
             llvm::all_of(T.Actions, [&](const Action &Each) {
               if (Each.K != Action::Kind::Assert)
                 return true;
               StringRef Text = StringRef(Each.Text).trim();
               Checks = Text.consume_front("!LOST(") &&
                        Text.consume_back(")") &&
                        Text.find_first_of("()") == StringRef::npos;
               return Checks;
             });
    });
  });
  return IsOnly && Checks;
}

/// Returns the name of the function, or class of functions such as ALLOCATOR,
/// whose calls the trigger \p T matches. Returns an empty string if \p T is not
/// a call pattern.
static StringRef calleeOf(const Trigger &T) {
  return calleeName(T.Pattern.Expr.get());
}

namespace {

/// The allocation functions whose results an automaton inserts into its set of
/// memory blocks with ADD.
struct Adders {
  std::vector<const CExpr *> Callees;

  bool has(const FunctionDecl &F) const {
    return llvm::any_of(
        Callees, [&](const CExpr *Each) { return namesFunction(*Each, F); });
  }

  /// Adds the functions whose calls the trigger \p T matches to Callees.
  /// Returns false if \p T may match an operation other than a call.
  bool collect(const Trigger &T) {
    if (T.K == Trigger::Kind::Or)
      return llvm::all_of(
          T.Operands,
          [&](const std::unique_ptr<Trigger> &Part) { return collect(*Part); });
    if (calleeOf(T).empty())
      return false;
    Callees.push_back(T.Pattern.Expr->Operands[0].get());
    return true;
  }
};

/// Searches the reachable code for a use of an allocation function that the
/// automaton tracks, or of an external function that may allocate.
class AdderFinder : public Visitor {
public:
  AdderFinder(const Adders &Wanted, const KnownValues &Known)
      : Wanted(Wanted), Known(Known) {}

  bool VisitCallExpr(CallExpr *E) override {
    if (Known.Unreachable.count(E))
      Dead.insert(E->getCallee()->IgnoreParenImpCasts());
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
    if (!F || !F->getIdentifier() || Dead.count(E))
      return true;
    // Skip stack allocators such as alloca.
    IsFound |= (Wanted.has(*F) && !has(*F, Trait::ReturnsNonNull)) ||
               (!F->hasBody() && mayReturnAllocation(*F));
    return !IsFound;
  }
  bool IsFound = false;

private:
  /// Returns true if the external function \p F may pass a new allocation to
  /// its caller.
  static bool mayReturnAllocation(const FunctionDecl &F) {
    const External Does = externalOf(F);
    for (Trait T : {Trait::AllocatesAt1, Trait::AllocatesAt2,
                    Trait::AllocatesAt3, Trait::AllocatesAt4})
      if (has(F, T))
        return true;
    return Does == External::Allocates || Does == External::Resizes ||
           hasUnknownMemoryEffects(F) ||
           (Does == External::Stateful && F.getReturnType()->isPointerType() &&
            !has(F, Trait::HandlesSignals) && !has(F, Trait::NoCapture) &&
            !has(F, Trait::IsDeterministic));
  }

  const Adders &Wanted;
  const KnownValues &Known;
  llvm::DenseSet<const Expr *> Dead;
};

} // namespace

bool neverAddsBlocks(const Automaton &A, ASTContext &Context,
                     const KnownValues &Known) {
  // A memory block that the automaton marks as retained (KEEP) right after
  // inserting it into the set (ADD) can never leak, so collect the functions
  // that allocate such blocks separately.
  Adders All, Keeping;
  for (const State &S : A.States)
    for (const Transition &T : S.Transitions)
      for (const Action &Each : T.Actions) {
        const StringRef After = StringRef(Each.Text).split("ADD(").second;
        if (Each.K == Action::Kind::Do && !After.empty() &&
            !(After.contains("KEEP(") ? Keeping : All).collect(*T.When))
          return false;
      }
  AdderFinder Find(All, Known);
  for (Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        !F || !isModelCode(*F) || !Keeping.has(*F))
      Find.TraverseDecl(D);
  return !Find.IsFound;
}

bool matchesAccesses(const Automaton &A) {
  return A.anyTransition([](const Transition &T) {
    return (T.Where && mentions(*T.Where, TypeTest::Kind::Access)) ||
           calleeOf(*T.When) == "ACCESS";
  });
}

llvm::SetVector<const VAArgExpr *> collectVAArgs(ASTContext &Context) {
  struct Finder : Visitor {
    bool TraverseFunctionDecl(FunctionDecl *F) override {
      return isModelCode(*F) || Visitor::TraverseFunctionDecl(F);
    }
    bool VisitStmt(Stmt *S) override {
      if (const auto *Argument = dyn_cast<VAArgExpr>(S))
        Found.insert(Argument);
      return true;
    }
    llvm::SetVector<const VAArgExpr *> Found;
  } Arguments;
  Arguments.TraverseDecl(Context.getTranslationUnitDecl());
  return std::move(Arguments.Found);
}

std::string findUnobservedAccess(ASTContext &Context) {
  std::vector<const Expr *> Hidden = hiddenAccesses(Context);
  // `va_arg` may read past the last argument.
  llvm::append_range(Hidden, collectVAArgs(Context));
  if (Hidden.empty())
    return "";
  const SourceManager &SM = Context.getSourceManager();
  const PresumedLoc At =
      SM.getPresumedLoc(SM.getExpansionLoc(Hidden[0]->getExprLoc()));
  return "the memory access at " + std::string(At.getFilename()) + ":" +
         std::to_string(At.getLine()) + " is not checked";
}

std::unique_ptr<Automaton> cloneWithoutTransitions(const Automaton &A) {
  auto Idle = std::make_unique<Automaton>();
  Idle->K = A.K;
  Idle->Name = A.Name;
  Idle->Property = A.Property;
  Idle->Native = A.Native;
  Idle->States.emplace_back();
  Idle->States.back().Name = A.States[A.Initial].Name;
  return Idle;
}

static bool isPattern(const Trigger &T) {
  return T.K == Trigger::Kind::Pattern || T.K == Trigger::Kind::Text ||
         T.K == Trigger::Kind::Regex || T.K == Trigger::Kind::FunctionCall;
}

/// Returns true if \p T matches only calls that end the program.
static bool matchesProgramEnd(const Trigger &T) {
  if (T.K == Trigger::Kind::Or)
    return matchesProgramEnd(*T.Operands[0]) &&
           matchesProgramEnd(*T.Operands[1]);
  return isProgramEnd(T.K == Trigger::Kind::FunctionCall ? StringRef(T.Text)
                                                         : calleeOf(T));
}

/// Returns true if all actions of the transition \p T print a message and its
/// target is the state \p Q.
static bool onlyPrints(const Transition &T, unsigned Q) {
  return T.To == Transition::Target::State && T.ToState == Q &&
         !T.Actions.empty() && llvm::all_of(T.Actions, [](const Action &Each) {
           return Each.K == Action::Kind::Print;
         });
}

bool expectsOperations(const Automaton &A) {
  for (unsigned Q = 0; Q < A.States.size(); ++Q)
    for (const Transition &T : A.States[Q].Transitions)
      if (hasNode(*T.When, isPattern) && !matchesProgramEnd(*T.When) &&
          !onlyPrints(T, Q))
        return true;
  return false;
}

bool missesAtomics(const Automaton &A, ASTContext &Context) {
  struct Finder : Visitor {
    bool VisitStmt(Stmt *S) override { return !isa<AtomicExpr>(S); }
  };
  const auto MatchesShared = [](const Transition &T) {
    return T.Where && mentions(*T.Where, TypeTest::Kind::Shared);
  };
  return A.anyTransition(MatchesShared) &&
         !Finder().TraverseDecl(Context.getTranslationUnitDecl());
}

bool missesComplex(const Automaton &A, ASTContext &Context) {
  struct Finder : Visitor {
    bool VisitBinaryOperator(BinaryOperator *E) override {
      return E->getOpcode() == BO_Assign || E->isCommaOp() ||
             !(E->getType()->isComplexIntegerType() ||
               E->getRHS()->getType()->isComplexIntegerType());
    }
    bool VisitUnaryOperator(UnaryOperator *E) override {
      return E->getOpcode() == UO_Deref ||
             !E->getType()->isComplexIntegerType();
    }
    bool VisitCastExpr(CastExpr *E) override {
      return E->getCastKind() != CK_FloatingComplexToIntegralComplex;
    }
  };
  const auto MatchesIntegers = [](const Transition &T) {
    if (T.Where && mentions(*T.Where, TypeTest::Kind::Floating))
      return true;
    return T.Where &&
           (mentions(*T.Where, TypeTest::Kind::Signed) ||

            mentions(*T.Where, TypeTest::Kind::Integer)) &&
           calleeOf(*T.When).empty() && T.When->K == Trigger::Kind::Pattern;
  };
  return A.anyTransition(MatchesIntegers) &&
         llvm::any_of(Context.getTypes(),
                      [](const Type *T) {
                        return isa<ComplexType>(T) && T->isComplexIntegerType();
                      }) &&
         !Finder().TraverseDecl(Context.getTranslationUnitDecl());
}

} // namespace transver
