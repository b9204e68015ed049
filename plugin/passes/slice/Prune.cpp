//===- Prune.cpp - Removing unused declarations ---------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Splits the unit's tokens into top-level declarations, and keeps those that the
// roots refer to, transitively. Functions and variables are resolved through the
// AST. Types and enumerators are resolved by spelling, which may keep too many.
//
//===----------------------------------------------------------------------===//

#include "passes/link/UnitText.h"
#include "passes/slice/Rewrite.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "support/source/Ranges.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver::slice {

namespace {

/// The tokens of one top-level declaration, which may declare several names.
struct Chunk {
  TokenRange Range;
  SmallVector<Decl *, 1> Declared;
};

class Pruner : public Visitor {
public:
  explicit Pruner(LoweredUnit &Unit)
      : Unit(Unit), Tokens(Unit.Tokens), Ignored(Tokens.size()) {}

  std::vector<Decl *> run(ArrayRef<Decl *> Roots);

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    use(*E->getDecl());
    return true;
  }
  bool VisitVarDecl(VarDecl *V) override {
    if (const TokenIndex At = Tokens.indexOf(V->getLocation());
        V->getIdentifier() && At < Tokens.size())
      Ignored.set(At);
    if (const FunctionDecl *Cleanup = cleanupOf(*V))
      use(*Cleanup);
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    const auto *E = dyn_cast<Expr>(S);
    if (E && !isa<ImplicitCastExpr>(E) && !E->getType().isNull())
      if (const RecordDecl *Record =
              E->getType()->getPointeeOrArrayElementType()->getAsRecordDecl())
        useName(Record->getIdentifier());
    return true;
  }
  bool VisitCompoundStmt(CompoundStmt *Block) override;

private:
  void addTypeNames(const Decl &D, Chunk *In);
  void useSpelling(TokenIndex At);
  void useName(const IdentifierInfo *Name) {
    for (Chunk *In : TypeNames.lookup(Name))
      Live.insert(In);
  }
  void use(const Decl &D) {
    for (const Decl *Each : D.redecls())
      if (Chunk *In = ChunkOf.lookup(Each))
        Live.insert(In);
  }

  LoweredUnit &Unit;
  const TokenBuffer &Tokens;
  /// The tokens that are deleted, or that declare a variable.
  llvm::BitVector Ignored;
  std::vector<Chunk> Chunks;
  llvm::DenseMap<const Decl *, Chunk *> ChunkOf;
  llvm::DenseMap<const IdentifierInfo *, SmallVector<Chunk *, 1>> TypeNames;
  llvm::SetVector<Chunk *> Live;
  llvm::DenseSet<const IdentifierInfo *> UndeclaredStructs;
};

} // namespace

void Pruner::addTypeNames(const Decl &D, Chunk *In) {
  if (isa<TypeDecl, EnumConstantDecl>(D) && cast<NamedDecl>(D).getIdentifier())
    TypeNames[cast<NamedDecl>(D).getIdentifier()].push_back(In);
  if (const auto *Tag = dyn_cast<TagDecl>(&D); Tag && Tag->isStruct())
    UndeclaredStructs.insert(Tag->getIdentifier());
  if (const auto *Tag = dyn_cast<TagDecl>(&D))
    for (const Decl *Member : Tag->decls())
      addTypeNames(*Member, In);
}

void Pruner::useSpelling(TokenIndex At) {
  const IdentifierInfo *Name = Tokens[At].getIdentifierInfo();
  if (Ignored.test(At))
    return;
  TokenIndex After = At + 1;
  while (Tokens[After].isOneOf(tok::kw_const, tok::kw_volatile))
    ++After;
  if (Unit.Opts.IsReadable || At == 0 || Tokens[At - 1].isNot(tok::kw_struct) ||
      Tokens[After].isNot(tok::star))
    return useName(Name);
  // Declaring a pointer does not need the definition, which in system code
  // would drag in most other types.
  if (UndeclaredStructs.erase(Name))
    Unit.Prologue.push_back(c::statements("struct $0;", Name->getName()));
}

bool Pruner::VisitCompoundStmt(CompoundStmt *Block) {
  const auto IsUnused = [&](const Decl *D) {
    const auto *V = dyn_cast<VarDecl>(D);
    // Clang does not count jumps, or calls of pure functions, as side effects.
    return V &&
           !anyIn(V->getInit(),
                  [](const Stmt *S) { return isa<CallExpr, StmtExpr>(S); }) &&
           !V->isReferenced() && !V->hasAttrs() &&
           !V->getType()->isVariablyModifiedType() &&
           !(V->hasInit() && V->getInit()->HasSideEffects(Unit.Context));
  };
  for (const Stmt *S : Block->body())
    if (const auto *Declaration = dyn_cast<DeclStmt>(S);
        Declaration && llvm::all_of(Declaration->decls(), IsUnused)) {
      TokenRange Range = Ranges(Tokens).ofStatement(S);
      while (Tokens[Range.Begin - 1].is(tok::kw___extension__))
        --Range.Begin;
      // An initializer may define a type that later statements use.
      if (llvm::any_of(
              Tokens.all().slice(Range.Begin, Range.End - Range.Begin),
              [](const Token &T) {
                return T.isOneOf(tok::kw_struct, tok::kw_union, tok::kw_enum) &&
                       ((&T)[1].is(tok::l_brace) || (&T)[2].is(tok::l_brace));
              }))
        continue;
      Unit.Edits.replace(Range, "");
      Ignored.set(Range.Begin, Range.End);
    }
  return true;
}

std::vector<Decl *> Pruner::run(ArrayRef<Decl *> Roots) {
  for (const TokenRange Range : externalDeclarations(Unit.Context, Tokens))
    Chunks.push_back({Range, {}});
  for (Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    if (D->isImplicit() || D->getLocation().isInvalid())
      continue;
    const TokenIndex At = Tokens.indexOf(D->getLocation());
    const auto In = llvm::partition_point(
        Chunks, [&](const Chunk &C) { return C.Range.End <= At; });
    if (In == Chunks.end())
      continue;
    In->Declared.push_back(D);
    ChunkOf[D] = &*In;
    addTypeNames(*D, &*In);
  }
  for (const Decl *D : Roots)
    use(*D);
  for (unsigned Next = 0; Next < Live.size(); ++Next) {
    const Chunk &C = *Live[Next];
    for (Decl *D : C.Declared) {
      if (!isa<RecordDecl>(D))
        use(*D);
      TraverseDecl(D);
    }
    for (TokenIndex I = C.Range.Begin; I < C.Range.End; ++I)
      if (Tokens[I].is(tok::identifier))
        useSpelling(I);
  }
  std::vector<Decl *> Remaining;
  for (Chunk &C : Chunks) {
    if (Live.count(&C))
      llvm::append_range(Remaining, C.Declared);
    else
      Unit.Edits.replace(C.Range, "");
  }
  return Remaining;
}

std::vector<Decl *> removeUnusedDeclarations(LoweredUnit &Unit,
                                             ArrayRef<Decl *> Roots) {
  return Pruner(Unit).run(Roots);
}

} // namespace transver::slice
