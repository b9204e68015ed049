//===- MapSource.cpp - The source map of a unit, from its AST -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/MapSource.h"
#include "clang/AST/Expr.h"
#include "clang/Basic/SourceManager.h"
#include "clang/Lex/Lexer.h"
#include "llvm/ADT/StringSet.h"

using namespace clang;

namespace transver {

namespace {

bool containsMacro(const Stmt &S) {
  return S.getBeginLoc().isMacroID() || S.getEndLoc().isMacroID() ||
         llvm::any_of(S.children(), [](const Stmt *Child) {
           return Child && containsMacro(*Child);
         });
}

class SourceMapper {
public:
  explicit SourceMapper(const ASTContext &Context)
      : Context(Context), SM(Context.getSourceManager()) {}

  SourceMap run() {
    for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
      if (SM.isInSystemHeader(D->getLocation()))
        continue;
      if (const auto *V = dyn_cast<VarDecl>(D))
        addCalls(V->getInit(), /*Parent=*/-1);
      const auto *F = dyn_cast<FunctionDecl>(D);
      if (!F || !F->doesThisDeclarationHaveABody())
        continue;
      const int Index = add(SourceNode::Function, F->getSourceRange(), -1);
      Result.Nodes[Index].Name = F->getNameAsString();
      addBody(*F->getBody(), Index);
    }
    for (const StringRef Name : AddressTaken.keys())
      Result.AddressTaken.push_back(Name.str());
    llvm::sort(Result.AddressTaken);
    return std::move(Result);
  }

private:
  SourceNode::Position positionOf(SourceLocation Loc) const {
    return {SM.getExpansionLineNumber(Loc), SM.getExpansionColumnNumber(Loc)};
  }

  int add(SourceNode::Kind K, SourceRange Tokens, int Parent) {
    const SourceRange Range = SM.getExpansionRange(Tokens).getAsRange();
    SourceNode &N = Result.Nodes.emplace_back();
    N.K = K;
    N.Parent = Parent;
    N.File = SM.getFilename(Range.getBegin()).str();
    N.Begin = positionOf(Range.getBegin());
    N.End = positionOf(Range.getEnd());
    N.End.second +=
        Lexer::MeasureTokenLength(Range.getEnd(), SM, Context.getLangOpts()) -
        1;
    return Result.Nodes.size() - 1;
  }

  void addBody(const Stmt &Body, int Parent) {
    const size_t First = Result.Nodes.size();
    addStatement(&Body, Parent);
    SourceNode &N = Result.Nodes[Parent];
    N.HasEmptyBody = First == Result.Nodes.size();
    N.Body = N.HasEmptyBody ? positionOf(Body.getBeginLoc())
                            : Result.Nodes[First].Begin;
  }

  void addLeaf(SourceNode::Kind K, const Stmt *S, int Parent) {
    if (S)
      addCalls(S, add(K, S->getSourceRange(), Parent),
               /*MayBeDelayed=*/K == SourceNode::Increment);
  }

  void addCondition(const Expr *Condition, int Parent) {
    if (!Condition)
      return;
    SourceNode &N = Result.Nodes[Parent];
    N.Text =
        Lexer::getSourceText(SM.getExpansionRange(Condition->getSourceRange()),
                             SM, Context.getLangOpts())
            .str();
    N.HasEffects = Condition->HasSideEffects(Context);
    N.HasMacros = containsMacro(*Condition);
    addLeaf(SourceNode::Condition, Condition, Parent);
  }

  void addStatement(const Stmt *S, int Parent) {
    if (!S || isa<NullStmt>(S))
      return;
    if (const auto *Attributed = dyn_cast<AttributedStmt>(S))
      return addStatement(Attributed->getSubStmt(), Parent);
    const auto Add = [&](SourceNode::Kind K) {
      return add(K, S->getSourceRange(), Parent);
    };
    if (S->getBeginLoc().isMacroID()) {
      addLeaf(SourceNode::Statement, S, Parent);
    } else if (isa<CompoundStmt>(S)) {
      for (const Stmt *Child : S->children())
        addStatement(Child, Parent);
    } else if (const auto *Case = dyn_cast<SwitchCase>(S)) {
      addStatement(Case->getSubStmt(), Parent);
    } else if (const auto *Label = dyn_cast<LabelStmt>(S)) {
      addStatement(Label->getSubStmt(), Parent);
    } else if (const auto *If = dyn_cast<IfStmt>(S)) {
      const int Index = Add(SourceNode::If);
      addCondition(If->getCond(), Index);
      addStatement(If->getThen(), Index);
      addStatement(If->getElse(), Index);
    } else if (const auto *Switch = dyn_cast<SwitchStmt>(S)) {
      const int Index = Add(SourceNode::Switch);
      addCondition(Switch->getCond(), Index);
      addStatement(Switch->getBody(), Index);
    } else if (const auto *While = dyn_cast<WhileStmt>(S)) {
      const int Index = Add(SourceNode::While);
      addCondition(While->getCond(), Index);
      addBody(*While->getBody(), Index);
    } else if (const auto *Do = dyn_cast<DoStmt>(S)) {
      const int Index = Add(SourceNode::Do);
      addBody(*Do->getBody(), Index);
      addCondition(Do->getCond(), Index);
    } else if (const auto *For = dyn_cast<ForStmt>(S)) {
      const int Index = Add(SourceNode::For);
      addLeaf(SourceNode::Initializer, For->getInit(), Index);
      addCondition(For->getCond(), Index);
      addLeaf(SourceNode::Increment, For->getInc(), Index);
      addBody(*For->getBody(), Index);
    } else {
      addLeaf(SourceNode::Statement, S, Parent);
    }
  }

  /// Adds the calls in \p S, and the blocks that it has from a statement expression or
  /// after a macro such as `FOREACH(x)`.
  void addCalls(const Stmt *S, int Parent, bool MayBeDelayed = false) {
    if (!S)
      return;
    if (isa<CompoundStmt>(S) && S->getBeginLoc().isFileID())
      return addStatement(S, Parent);
    Result.HasGoto |= isa<GotoStmt, IndirectGotoStmt>(S);
    if (const auto *Ref = dyn_cast<DeclRefExpr>(S);
        Ref && isa<FunctionDecl>(Ref->getDecl()))
      AddressTaken.insert(Ref->getDecl()->getName());
    const auto *Call = dyn_cast<CallExpr>(S);
    const FunctionDecl *Callee = Call ? Call->getDirectCallee() : nullptr;
    if (Callee && !Call->getNumArgs()) {
      // A call in a macro's argument is where the user has written it.
      const SourceLocation Begin = S->getBeginLoc(), End = S->getEndLoc();
      const bool IsWritten = SM.getFileLoc(Begin) == SM.getSpellingLoc(Begin) &&
                             SM.getFileLoc(End) == SM.getSpellingLoc(End);
      add(SourceNode::Call, {SM.getFileLoc(Begin), SM.getFileLoc(End)}, Parent);
      SourceNode &N = Result.Nodes.back();
      N.HasMacros = !IsWritten;
      N.Name = Callee->getNameAsString();
      N.MayBeDelayed = MayBeDelayed;
    }
    const auto *Assignment = dyn_cast<clang::BinaryOperator>(S);
    for (const Stmt *Child : S->children())
      if (!Callee || Child != Call->getCallee())
        addCalls(Child, Parent,
                 MayBeDelayed || (Assignment && Assignment->isAssignmentOp() &&
                                  Child == Assignment->getLHS()));
  }

  const ASTContext &Context;
  const SourceManager &SM;
  SourceMap Result;
  llvm::StringSet<> AddressTaken;
};

} // namespace

SourceMap mapSource(const ASTContext &Context) {
  return SourceMapper(Context).run();
}

} // namespace transver
