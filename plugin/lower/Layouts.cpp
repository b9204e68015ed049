//===- Layouts.cpp - Where the members of a structure lie -----------------===//
//
// On 32-bit x86 a `long long` or a `double` in a structure begins at any fourth
// byte. A verifier that takes each number to begin at a multiple of its size, as it
// is with 64 bits, is told so by `#pragma pack(4)` around such structures.
//
// There is more that it may take otherwise: bit-fields, `packed`, `ms_struct`,
// complex numbers. What nobody can be sure of it has to confirm: an assertion at
// the end of the text says where the members lie for the compiler. If it does not
// hold, there is an error instead of a verdict about another program.
//
//===----------------------------------------------------------------------===//

#include "Compat.h"
#include "lower/Pass.h"
#include "support/Types.h"
#include "support/Visitor.h"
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
    if (BeginsEarly || IsPacked || hasUnusualMember(*R))
      confirm(*R);
    return true;
  }

private:
  /// Whether an attribute or a pragma has a say in how R is laid out.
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
  /// Whether there is a number that may begin between multiples of its size.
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

  /// Lets R's members begin at any fourth byte. A parser may have read one token
  /// more when it makes the structure.
  void pack(const RecordDecl &R) {
    const TokenRange All = Unit.rangeOf(R);
    if (All.empty() || All.End >= Unit.Tokens.size())
      return;
    Unit.Edits.insertLine(All.Begin, "#pragma pack(push, 4)");
    Unit.Edits.insertLineAfter(All.End, "#pragma pack(pop)");
  }

  void confirm(const RecordDecl &R) {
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
        c::statements("_Static_assert($0, \"the members of '$1' lie elsewhere "
                      "for the compiler\");",
                      c::list(Facts, " && "), Name));
  }

  LoweredUnit &Unit;
  const ASTContext &Context;
  const bool Is64;
};

} // namespace

void spellLayouts(LoweredUnit &Unit) {
  LayoutFinder(Unit).TraverseDecl(Unit.Context.getTranslationUnitDecl());
}

} // namespace transver
