//===- InvariantExport.cpp - Loop invariants as C expressions -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/InvariantExport.h"
#include "shared/code/Code.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the canonical declarations of the variables that S refers to.
llvm::SetVector<const VarDecl *> variablesIn(const Stmt *S) {
  llvm::SetVector<const VarDecl *> Found;
  forEachIn(S, [&](const Stmt *Part) {
    if (const auto *Name = dyn_cast<DeclRefExpr>(Part);
        Name && namedVariable(Name))
      Found.insert(namedVariable(Name));
  });
  return Found;
}

/// Returns the condition and body of S, or nulls if S is not a loop that can
/// iterate.
std::pair<const Expr *, const Stmt *> getLoopParts(const Stmt *S) {
  const auto *Do = dyn_cast<DoStmt>(S);
  const auto *Zero =
      Do ? dyn_cast<IntegerLiteral>(Do->getCond()->IgnoreParens()) : nullptr;
  if (!loopBody(S) || (Zero && Zero->getValue() == 0))
    return {};
  return {controllingExpression(S), loopBody(S)};
}

} // namespace

class LoopHeads::Finder {
public:
  Finder(LoopHeads &Into, const FunctionDecl &F) : Into(Into), F(F) {
    Scope.assign(F.param_begin(), F.param_end());
    walk(F.getBody());
  }

private:
  void declare(const Decl *D) {
    if (const auto *Enum = dyn_cast<EnumDecl>(D))
      llvm::append_range(Scope, Enum->enumerators());
    else if (isa<ValueDecl, TypedefNameDecl>(D))
      Scope.push_back(cast<NamedDecl>(D));
  }

  /// Handles a backward jump to Label: marks the loops between the label and
  /// the jump as re-entered. A null Label stands for any label.
  void jumpTo(const LabelDecl *Label) {
    const auto Passed = Labels.find(Label);
    if (Label && Passed == Labels.end())
      return;
    for (auto &Each :
         llvm::drop_begin(Into.All, Label ? Passed->second : First))
      Each.second.IsReentered = true;
  }

  void walk(const Stmt *S) {
    if (!S)
      return;
    const size_t Outside = Scope.size();
    const Stmt *const Body = getLoopParts(S).second;
    const auto *For = dyn_cast<ForStmt>(S);
    if (For)
      walk(For->getInit());
    if (Body) {
      Entered[S] = Into.All.size();
      Head &Own = Into.All.insert({S, {&F, {}, Around}}).first->second;
      for (const NamedDecl *D : Scope)
        Own.Locals[D->getName()] = D;
      Around.emplace_back(S, nullptr);
    }
    if (const auto *Label = dyn_cast<LabelStmt>(S))
      Labels[Label->getDecl()] =
          Around.empty() ? Into.All.size() : Entered[Around[0].first];
    else if (const auto *Goto = dyn_cast<GotoStmt>(S))
      jumpTo(Goto->getLabel());
    else if (isa<IndirectGotoStmt>(S))
      jumpTo(nullptr);
    else if (const auto *Declares = dyn_cast<DeclStmt>(S))
      for (const Decl *D : Declares->decls())
        declare(D);
    const bool IsBlockOfLoop = isa<CompoundStmt>(S) && !Around.empty() &&
                               getLoopParts(Around.back().first).second == S;
    forAllChildren(S, [&](const Stmt *Child) {
      if (Body || IsBlockOfLoop)
        Around.back().second = Body && Child != Body ? nullptr : Child;
      if (!For || Child != For->getInit())
        walk(Child);
    });
    if (Body)
      Around.pop_back();
    if (!isa<DeclStmt, LabelStmt, SwitchCase>(S))
      Scope.resize(Outside);
  }

  LoopHeads &Into;
  const FunctionDecl &F;
  const size_t First = Into.All.size();
  std::vector<const NamedDecl *> Scope;
  decltype(Head::Around) Around;
  llvm::DenseMap<const Stmt *, size_t> Entered;
  /// For each label, the index of the first loop that encloses or follows it.
  llvm::DenseMap<const LabelDecl *, size_t> Labels;
};

LoopHeads::LoopHeads(const ASTContext &Context) : Context(Context) {
  for (const FunctionDecl *F : definedFunctions(Context))
    if (!isModelCode(*F) &&
        !Context.getSourceManager().isInSystemHeader(F->getLocation()))
      Finder(*this, *F);
}

bool LoopHeads::names(const Stmt *Loop, const VarDecl &V) const {
  const auto Own = All.find(Loop);
  if (Own == All.end() || !V.getIdentifier() || isModelCode(V))
    return false;
  if (const NamedDecl *Local = Own->second.Locals.lookup(V.getName()))
    return Local->getCanonicalDecl() == V.getCanonicalDecl();
  return V.getCanonicalDecl()->isFileVarDecl() &&
         Context.getSourceManager().isBeforeInTranslationUnit(
             V.getCanonicalDecl()->getLocation(), Loop->getBeginLoc());
}

void LoopHeads::addInvariant(const Stmt *Loop, std::string Condition,
                             bool IsSupport) {
  if (const auto Own = All.find(Loop); Own != All.end() && !Condition.empty())
    (IsSupport ? Own->second.Supports : Own->second.Invariants)
        .push_back(std::move(Condition));
}

void LoopHeads::setTransitionInvariant(const Stmt *Loop, std::string Relation,
                                       ArrayRef<const VarDecl *> Of,
                                       bool IsMonotone) {
  if (!All.count(Loop) ||
      !llvm::all_of(Of, [&](const VarDecl *V) { return names(Loop, *V); }))
    return;
  Head &Own = All.find(Loop)->second;
  Own.Transition = std::move(Relation);
  if (IsMonotone)
    Own.Monotone = Of.vec();
  // The relation depends on each variable's step, and on its initial value
  // unless the condition bounds it on one side.
  const auto [Condition, Body] = getLoopParts(Loop);
  const auto *For = dyn_cast<ForStmt>(Loop);
  for (const VarDecl *Moved : Of) {
    const VarDecl *const V = Moved->getCanonicalDecl();
    bool HasSide = false;
    forEachIn(Condition, [&](const Stmt *S) {
      if (const auto *B = dyn_cast<BinaryOperator>(S); B && B->isRelationalOp())
        HasSide |= llvm::is_contained(variablesIn(B), V);
    });
    if (!HasSide)
      Own.DependsOn.push_back(V);
    for (const Stmt *Part : std::initializer_list<const Stmt *>{
             Condition, Body, For ? For->getInc() : nullptr})
      forEachIn(Part, [&](const Stmt *S) {
        if (const auto *B = dyn_cast<BinaryOperator>(S);
            B && B->isAssignmentOp() && namedVariable(B->getLHS()) == V)
          llvm::copy_if(variablesIn(B->getRHS()),
                        std::back_inserter(Own.DependsOn),
                        [&](const VarDecl *Other) { return Other != V; });
      });
  }
}

bool LoopHeads::transitionDependsOn(const Stmt *Loop, const VarDecl &V) const {
  const auto Own = All.find(Loop);
  return Own != All.end() &&
         llvm::is_contained(Own->second.DependsOn, V.getCanonicalDecl());
}

/// Returns the names of the integer variables that are unchanged between the
/// head of the loop \p Outer and the head of the nested loop \p Inner, and of
/// those that \p Outer changes monotonically. \p UpTo is the statement in the
/// body of \p Outer that contains \p Inner.
std::vector<std::string> LoopHeads::kept(const Stmt *Outer, const Stmt *UpTo,
                                         const Stmt *Inner) const {
  const Head &Own = All.find(Outer)->second;
  llvm::SetVector<const VarDecl *> Kept = variablesIn(Outer), AddressTaken;
  Kept.remove_if([&](const VarDecl *V) {
    return !UpTo || !V->getType()->isIntegerType() || !names(Outer, *V);
  });
  forEachIn(Own.Function->getBody(), [&](const Stmt *S) {
    if (const Expr *Object = operandOf(S, UO_AddrOf))
      AddressTaken.insert(namedVariable(Object));
  });
  const auto Pass = [&](const Stmt *S) {
    const Expr *Target = targetOf(S);
    if (Target && namedVariable(Target))
      Kept.remove(namedVariable(Target));
    else if (Target || isa<CallExpr, AsmStmt, AtomicExpr>(S))
      Kept.remove_if([&](const VarDecl *V) {
        return isa<AsmStmt>(S) || !V->hasLocalStorage() ||
               AddressTaken.count(V);
      });
  };
  const auto [Condition, Body] = getLoopParts(Outer);
  forEachIn(Condition, Pass);
  // The head of a `do` loop is at the end of its body, so the first iteration
  // reaches the inner loop without passing that head.
  if (isa<DoStmt>(Outer))
    Kept.clear();
  else if (Body == UpTo)
    forEachIn(Body, Pass);
  else
    forEachChild(Body,
                 [&](const Stmt *S) { return forEachIn(S, Pass), S != UpTo; });
  Kept.insert(Own.Monotone.begin(), Own.Monotone.end());
  std::vector<std::string> Names;
  for (const VarDecl *V : Kept)
    if (names(Inner, *V))
      Names.push_back(V->getNameAsString());
  return Names;
}

std::vector<reported::Loop> LoopHeads::toReport() const {
  std::vector<reported::Loop> Loops;
  const auto Place = [&](const Stmt *S) {
    return Context.getSourceManager().getPresumedLoc(S->getBeginLoc());
  };
  for (const auto &[Loop, Own] : All) {
    const PresumedLoc At = Place(Loop);
    if (At.isInvalid())
      continue;
    reported::Loop &Entry = Loops.emplace_back();
    Entry.File = At.getFilename();
    Entry.Line = At.getLine();
    Entry.Function = nameInUnit(*Own.Function).str();
    Entry.Invariants = Own.Invariants;
    Entry.TransitionInvariant = Own.Transition;
    Entry.SupportingInvariants = Own.Supports;
    Entry.MayBeReentered = Own.IsReentered;
    for (const auto &[Outer, UpTo] : Own.Around)
      Entry.OuterLoops.push_back(
          {kept(Outer, UpTo, Loop), Place(Outer).getLine()});
  }
  return Loops;
}

std::string earlier(StringRef LValue) {
  return c::quote("\\at($0, AnyPrev)", LValue).str();
}

std::string boundsOf(const VarDecl &V, __int128 Low, __int128 High) {
  const QualType T = V.getType();
  const unsigned Width =
      T->isIntegerType() ? V.getASTContext().getIntWidth(T) : 0;
  if (!Width || Width > 64)
    return "";
  const bool IsSigned = T->isSignedIntegerOrEnumerationType();
  const __int128 Most = (__int128(1) << (Width - IsSigned)) - 1,
                 Least = IsSigned ? -Most - 1 : 0;
  const auto Compare = [&](const char *Relation, __int128 N) {
    return c::list({V.getName(), N == INT64_MIN  ? "-9223372036854775807 - 1"
                                 : N > INT64_MAX ? c::quote("$0U", uint64_t(N))
                                                 : Code(int64_t(N))},
                   Relation);
  };
  if (Low == High)
    return Compare(" == ", Low).str();
  return c::list({Low > Least ? Compare(" >= ", Low) : Code(),
                  High < Most ? Compare(" <= ", High) : Code()},
                 " && ")
      .str();
}

} // namespace transver
