//===- Layouts.cpp - Making struct layouts explicit -----------------------===//
//
// On 32-bit x86, `long long` and `double` members are aligned to 4 bytes. For a
// verifier that assumes natural alignment, affected structs are wrapped in
// `#pragma pack(4)`.
//
// A verifier may also disagree about bit-fields, `packed`, `ms_struct` and
// complex members. For such structs, a static assertion at the end of the
// output states Clang's size and offsets. If the verifier disagrees, it reports
// an error instead of verifying a different program.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "support/Compat.h"
#include "support/Types.h"
#include "support/ast/Visitor.h"
#include "clang/AST/RecordLayout.h"

using namespace clang;

namespace transver {
namespace {

class LayoutFinder : public Visitor {
public:
  explicit LayoutFinder(LoweredUnit &Unit)
      : Unit(Unit), Context(Unit.Context),
        Is64(Context.getTypeSize(Context.VoidPtrTy) == 64) {}

  bool VisitNamedDecl(NamedDecl *D) override {
    const auto *R = dyn_cast<RecordDecl>(D);
    if (!R || !R->isThisDeclarationADefinition() ||
        !R->isCompleteDefinition() || R->isInvalidDecl() ||
        isa<RecordDecl>(R->getLexicalDeclContext()) ||
        Context.getSourceManager().isInSystemHeader(R->getLocation()))
      return true;
    const bool IsPacked = isSpecial(*R);
    const bool BeginsEarly = !IsPacked && !Is64 && hasLargeNumber(*R);
    if (BeginsEarly)
      pack(*R);
    if ((BeginsEarly || IsPacked || hasUnusualMember(*R)) && !isUnused(*R))
      assertLayout(*R);
    return true;
  }

private:
  /// Returns true if \p R is known only by a typedef that nothing refers to.
  static bool isUnused(const RecordDecl &R) {
    const TypedefNameDecl *Alias = R.getTypedefNameForAnonDecl();
    const Decl *Next = Alias ? Alias->getNextDeclInContext() : nullptr;
    return Alias && !Alias->isReferenced() &&
           R.getNextDeclInContext() == Alias &&
           !(Next && Next->getBeginLoc() == Alias->getBeginLoc()) &&
           llvm::none_of(R.decls(),
                         [](const Decl *D) { return isa<RecordDecl>(D); });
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
             if (const RecordDecl *Inner = T->getAsRecordDecl())
               return isSpecial(*Inner) || hasUnusualMember(*Inner);
             return F->isBitField() || !(T->isRealType() || T->isPointerType());
           });
  }

  /// Limits the alignment of the members of \p R to 4. The pragma is popped
  /// late, because a parser may look ahead before it completes the struct.
  void pack(const RecordDecl &R) {
    const TokenRange All = Unit.rangeOf(R);
    if (All.empty() || All.End >= Unit.Tokens.size())
      return;
    Unit.Edits.insertLine(All.Begin, "#pragma pack(push, 4)");
    Unit.Edits.insertLineAfter(endOfDeclarators(All.End), "#pragma pack(pop)");
  }

  /// Returns the semicolon after the declarators that start at \p First, since
  /// Clang rejects a pragma among them. Returns \p First if another struct may
  /// be defined before that.
  TokenIndex endOfDeclarators(TokenIndex First) const {
    for (TokenIndex I = First; I < Unit.Tokens.size(); ++I) {
      if (Unit.Tokens[I].is(tok::semi))
        return I;
      if (Unit.Tokens[I].isOneOf(tok::kw_struct, tok::kw_union))
        break;
    }
    return First;
  }

  void assertLayout(const RecordDecl &R) {
    const TypedefNameDecl *Alias = R.getTypedefNameForAnonDecl();
    if (!R.getDeclContext()->isFileContext() || (!R.getIdentifier() && !Alias))
      return;
    const Code Name = Alias ? Alias->getName()
                            : c::quote("$0 $1", R.getKindName(), R.getName());
    Codes Facts = {c::quote(
        "sizeof($0) == $1", Name,
        Context.getTypeSizeInChars(compat::typeOf(R, Context)).getQuantity())};
    const ASTRecordLayout &Layout = Context.getASTRecordLayout(&R);
    for (const FieldDecl *F : R.fields())
      if (!F->isBitField() && F->getIdentifier())
        Facts.push_back(c::quote("__builtin_offsetof($0, $1) == $2", Name,
                                 F->getName(),
                                 Layout.getFieldOffset(F->getFieldIndex()) /
                                     Context.getCharWidth()));
    Unit.Epilogue.push_back(
        c::statements("_Static_assert($0, \"the layout of '$1' differs from "
                      "the compiler's\");",
                      c::list(Facts, " && "), Name));
  }

  LoweredUnit &Unit;
  const ASTContext &Context;
  const bool Is64;
};

} // namespace

void pinLayouts(LoweredUnit &Unit) {
  LayoutFinder(Unit).TraverseDecl(Unit.Context.getTranslationUnitDecl());
}

} // namespace transver
