//===- Layouts.cpp - Making struct layouts explicit -----------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// On 32-bit x86, `long long` and `double` members are aligned to 4 bytes. For a
// verifier that assumes natural alignment, affected structs are wrapped in
// `#pragma pack(4)`.
//
// A verifier is trusted only with structs of ordinary numbers and pointers. For
// any other struct that the program uses, a static assertion states Clang's
// size
// and offsets. If the verifier disagrees, it reports an error instead of
// verifying a different program. So it does if the struct cannot be named.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "support/Compat.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {
namespace {

class LayoutFinder : public Visitor {
public:
  explicit LayoutFinder(LoweredUnit &Unit)
      : Context(Unit.Context), Tokens(Unit.Tokens), Edits(Unit.Edits) {}

  bool VisitNamedDecl(NamedDecl *D) override {
    if (const auto *R = dyn_cast<RecordDecl>(D);
        R && R->isCompleteDefinition() &&
        !isa<RecordDecl>(R->getLexicalDeclContext()))
      Outermost.insert(R);
    return true;
  }
  bool VisitCompoundStmt(CompoundStmt *Block) override {
    for (const Stmt *S : Block->body())
      if (const auto *Declaration = dyn_cast<DeclStmt>(S))
        Locals.insert(Declaration);
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    if (const auto *E = dyn_cast<UnaryExprOrTypeTraitExpr>(S))
      use(E->getTypeOfArgument());
    else if (const auto *E = dyn_cast<OffsetOfExpr>(S))
      use(E->getTypeSourceInfo()->getType());
    else if (const auto *E = dyn_cast<MemberExpr>(S))
      use(E->getBase()->getType());
    // Copying a pointer does not depend on the layout of its target.
    if (const auto *E = dyn_cast<Expr>(S);
        E && (!E->getType()->isPointerType() ||
              isa<UnaryOperator, CompoundAssignOperator>(E)))
      use(E->getType());
    else if (const auto *B = dyn_cast<BinaryOperator>(S);
             B && B->isAdditiveOp())
      use(B->getType());
    return true;
  }

  /// Returns the assertions for the end of the unit.
  Codes finish() {
    for (const RecordDecl *R : Outermost)
      if (!isSpecial(*R) && hasLargeNumber(*R) &&
          (Used.count(R) ||
           !Context.getSourceManager().isInSystemHeader(R->getLocation())))
        pack(*R);
    for (const DeclStmt *S : Locals) {
      const TokenRange Range = Tokens.rangeOf(S->getSourceRange());
      if (Range.empty())
        continue;
      for (const Decl *D : S->decls())
        assertDeclared(*D);
      for (const Code &Each : std::exchange(Assertions, {}))
        Edits.insertAfter(Range.End - 1, Each);
    }
    for (const Decl *D : Context.getTranslationUnitDecl()->decls())
      assertDeclared(*D);
    if (llvm::any_of(Used, [&](const RecordDecl *R) {
          return needsAssertion(*R) && !Asserted.count(R);
        }))
      Assertions.push_back(refusalOf("the layout of an unnamed struct"));
    return Assertions;
  }

private:
  void use(QualType T) {
    const RecordDecl *R = T->getPointeeOrArrayElementType()
                              ->getBaseElementTypeUnsafe()
                              ->getAsRecordDecl();
    if (R && R->isCompleteDefinition() && Used.insert(R).second)
      for (const FieldDecl *F : R->fields())
        if (!elementOf(*F)->isPointerType())
          use(F->getType());
  }
  bool needsAssertion(const RecordDecl &R) const {
    // The members of an anonymous struct are asserted with the enclosing one.
    return !R.isImplicit() && !R.isAnonymousStructOrUnion() &&
           (isSpecial(R) || hasLargeNumber(R) || hasUnusualMember(R));
  }
  /// Returns true if an attribute or pragma affects the layout of \p R.
  static bool isSpecial(const RecordDecl &R) {
    return R.hasAttr<PackedAttr>() || R.hasAttr<AlignedAttr>() ||
           R.hasAttr<MaxFieldAlignmentAttr>() || R.hasAttr<MSStructAttr>() ||
           llvm::any_of(R.fields(), [](const FieldDecl *F) {
             return F->hasAttr<PackedAttr>() || F->hasAttr<AlignedAttr>();
           });
  }
  QualType elementOf(const FieldDecl &F) const {
    return Context.getBaseElementType(F.getType()).getCanonicalType();
  }
  /// Returns true if \p R contains, directly or in a nested struct, an integer
  /// or floating-point member whose alignment is less than its size.
  bool hasLargeNumber(const RecordDecl &R) const {
    return llvm::any_of(R.fields(), [&](const FieldDecl *F) {
      const QualType T = elementOf(*F);
      if (const RecordDecl *Inner = T->getAsRecordDecl())
        return hasLargeNumber(*Inner);
      return T->isRealType() &&
             Context.getTypeSize(T) > Context.getTypeAlign(T);
    });
  }
  bool hasUnusualMember(const RecordDecl &R) const {
    return Context.getLangOpts().PackStruct ||
           llvm::any_of(R.fields(), [&](const FieldDecl *F) {
             const QualType T = elementOf(*F);
             if (Context.getTypeAlign(F->getType()) != Context.getTypeAlign(T))
               return true; // An attribute of a typedef.
             if (const RecordDecl *Inner = T->getAsRecordDecl())
               return isSpecial(*Inner) || hasUnusualMember(*Inner);
             return F->isBitField() ||
                    (T->isEnumeralType() && Context.getTypeSize(T) != 32) ||
                    !(T->isRealType() || T->isPointerType());
           });
  }

  /// Limits the alignment of the members of \p R to 4. The pragma is popped
  /// late, because a parser may look ahead before it completes the struct.
  void pack(const RecordDecl &R) {
    const TokenRange All = Tokens.rangeOf(R.getSourceRange());
    if (All.empty() || All.End >= Tokens.size())
      return;
    Edits.insertLine(All.Begin, "#pragma pack(push, 4)");
    Edits.insertLineAfter(endOfDeclarators(All.End), "#pragma pack(pop)");
  }

  /// Returns the semicolon after the declarators that start at \p First, since
  /// Clang rejects a pragma among them. Returns \p First if another struct may
  /// be defined before that.
  TokenIndex endOfDeclarators(TokenIndex First) const {
    for (TokenIndex I = First; I < Tokens.size(); ++I) {
      if (Tokens[I].is(tok::semi))
        return I;
      if (Tokens[I].isOneOf(tok::kw_struct, tok::kw_union))
        break;
    }
    return First;
  }

  /// Asserts the layouts of the structs that can be named through \p D.
  void assertDeclared(const Decl &D) {
    if (const auto *R = dyn_cast<RecordDecl>(&D);
        R && R->isCompleteDefinition()) {
      if (R->getIdentifier())
        assertType(compat::typeOf(*R, Context),
                   c::quote("$0 $1", R->getKindName(), R->getName()), D);
      for (const Decl *Inner : R->decls())
        if (isa<RecordDecl>(Inner))
          assertDeclared(*Inner);
    } else if (const auto *Alias = dyn_cast<TypedefNameDecl>(&D);
               Alias && !D.isImplicit()) {
      assertType(Alias->getUnderlyingType(), Alias->getName(), D);
    } else if (const auto *V = dyn_cast<VarDecl>(&D)) {
      assertType(V->getType(), c::quote("__typeof__($0)", V->getName()), D);
    }
  }

  /// \p Name spells \p T in the scope of \p From.
  void assertType(QualType T, const Code &Name, const Decl &From) {
    if (T->isPointerType() || T->isArrayType())
      return assertType(T->isPointerType()
                            ? T->getPointeeType()
                            : Context.getAsArrayType(T)->getElementType(),
                        c::quote("__typeof__((*($0 *)0)[0])", Name), From);
    const RecordDecl *R = T->getAsRecordDecl();
    // A struct is asserted in the scope that defines it, where it is complete.
    if (!R || !Used.count(R) ||
        R->getParentFunctionOrMethod() != From.getParentFunctionOrMethod() ||
        (R->getIdentifier() && R != &From) || !Asserted.insert(R).second)
      return;
    Codes Facts = {c::quote("sizeof($0) == $1", Name,
                            Context.getTypeSizeInChars(T).getQuantity())};
    for (const Decl *D : R->decls()) {
      const auto *Indirect = dyn_cast<IndirectFieldDecl>(D);
      const FieldDecl *F =
          Indirect ? Indirect->getAnonField() : dyn_cast<FieldDecl>(D);
      if (!F || F->isBitField() || !F->getIdentifier())
        continue;
      Facts.push_back(c::quote(
          "__builtin_offsetof($0, $1) == $2", Name, F->getName(),
          Context.getFieldOffset(cast<ValueDecl>(D)) / Context.getCharWidth()));
      assertType(F->getType(),
                 c::quote("__typeof__((($0 *)0)->$1)", Name, F->getName()),
                 From);
    }
    if (needsAssertion(*R))
      Assertions.push_back(c::statements("_Static_assert($0, \"the layout of "
                                         "'$1' differs from the compiler's\");",
                                         c::list(Facts, " && "), Name));
  }

  const ASTContext &Context;
  const TokenBuffer &Tokens;
  EditSet &Edits;
  llvm::SetVector<const RecordDecl *> Outermost;
  llvm::SetVector<const DeclStmt *> Locals;
  llvm::DenseSet<const RecordDecl *> Used, Asserted;
  Codes Assertions;
};

} // namespace

Codes pinLayouts(LoweredUnit &Unit) {
  LayoutFinder Finder(Unit);
  Finder.TraverseDecl(Unit.Context.getTranslationUnitDecl());
  return Finder.finish();
}

} // namespace transver
