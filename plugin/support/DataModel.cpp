//===- DataModel.cpp - The data model of the target -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/DataModel.h"
#include "shared/Targets.h"
#include "support/ModelCode.h"
#include "support/ast/Visitor.h"
#include "clang/Basic/TargetInfo.h"

using namespace clang;

namespace transver {
namespace {

/// Finds the target-dependent types and literals that a program uses. Headers
/// declare many more.
struct TargetDependence : Visitor {
  explicit TargetDependence(const ASTContext &Context) : Context(Context) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    return isModelCode(*F) ||
           (F->isInlined() && !F->isUsed() && isInSystemHeader(*F)) ||
           Visitor::TraverseFunctionDecl(F);
  }
  bool VisitVarDecl(VarDecl *V) override {
    if (V->isReferenced() && !isModelCode(*V))
      note(V->getType());
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    if (const auto *E = dyn_cast<Expr>(S))
      note(E->getType());
    if (const auto *E = dyn_cast<UnaryExprOrTypeTraitExpr>(S))
      note(E->getTypeOfArgument());
    if (const auto *E = dyn_cast<OffsetOfExpr>(S))
      note(E->getTypeSourceInfo()->getType());
    if (const auto *E = dyn_cast<StringLiteral>(S))
      WideLiteral |= E->isWide();
    if (const auto *E = dyn_cast<CharacterLiteral>(S)) {
      WideLiteral |= E->getKind() == decltype(E->getKind())::Wide;
      HighCharacter |= E->getValue() > 127 && E->getValue() < 256;
    }
    return true;
  }

  bool isInSystemHeader(const Decl &D) const {
    return Context.getSourceManager().isInSystemHeader(D.getLocation());
  }

  void note(QualType T) {
    if (T.isNull() || !Seen.insert(T.getCanonicalType().getTypePtr()).second)
      return;
    LongDouble |= T->isSpecificBuiltinType(BuiltinType::LongDouble);
    note(QualType(T->getPointeeOrArrayElementType(), 0));
    note(T.getAtomicUnqualifiedType());
    if (const auto *Complex = T->getAs<ComplexType>())
      note(Complex->getElementType());
    if (const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl()))
      PlainEnum |= !Enum->hasAttr<PackedAttr>();
    if (const RecordDecl *Record = T->getAsRecordDecl())
      noteMembers(*Record);
  }

  void noteMembers(const RecordDecl &Record) {
    unsigned Named = 0, Unnamed = 0;
    for (const FieldDecl *F : Record.fields()) {
      note(F->getType());
      const bool IsPadding = F->isBitField() && !F->getIdentifier();
      unsigned &Alignment = IsPadding ? Unnamed : Named;
      Alignment = std::max(Alignment, Context.getTypeAlign(F->getType()));
      // Packing does not apply to bit-fields of width 0.
      AligningPadding |=
          IsPadding && F->getBitWidth()->EvaluateKnownConstInt(Context) == 0;
    }
    AligningPadding |= Unnamed > Named;
  }

  const ASTContext &Context;
  llvm::DenseSet<const Type *> Seen;
  bool LongDouble = false, WideLiteral = false, HighCharacter = false,
       PlainEnum = false;
  /// On Arm, an unnamed bit-field would raise the alignment of its struct.
  bool AligningPadding = false;
};

} // namespace

DataModel dataModelOf(const ASTContext &Context) {
  const LangOptions &Lang = Context.getLangOpts();
  const TargetInfo &Target = Context.getTargetInfo();
  DataModel M;
  M.Bits = static_cast<unsigned>(Context.getTypeSize(Context.VoidPtrTy));
  const bool Is64 = M.Bits == 64;
  auto SizeIs = [&](CanQualType Type, unsigned Bits) {
    return Context.getTypeSize(Type) == Bits;
  };
  auto AlignIs = [&](CanQualType Type, unsigned Bits) {
    return Context.getTypeAlign(Type) == Bits;
  };
  const bool HasUsualWChar =
      SizeIs(Context.WCharTy, 32) &&
      Context.WCharTy->isSignedIntegerOrEnumerationType();
  const bool HasUsualLongDouble =
      SizeIs(Context.LongDoubleTy, Is64 ? 128 : 96) &&
      &Target.getLongDoubleFormat() == &llvm::APFloat::x87DoubleExtended();
  TargetDependence Uses(Context);
  if (!Lang.CharIsSigned || Lang.ShortEnums || !HasUsualWChar ||
      !HasUsualLongDouble)
    for (Decl *D : Context.getTranslationUnitDecl()->decls())
      // The definition of max_align_t mentions long double.
      if (!isa<RecordDecl>(D) || !Uses.isInSystemHeader(*D))
        Uses.TraverseDecl(D);
  const auto WideAlignIs = [&](unsigned Bits) {
    return AlignIs(Context.LongLongTy, Bits) && AlignIs(Context.DoubleTy, Bits);
  };
  const std::pair<bool, const char *> Expected[] = {
      {Lang.CharIsSigned, CharIsUnsigned},
      {Lang.CharIsSigned || !Uses.HighCharacter,
       "character constants above 127 are positive"},
      {!Lang.ShortEnums || !Uses.PlainEnum, EnumsAreShort},
      {!Lang.PackStruct, StructsArePacked},
      {!Lang.SinglePrecisionConstants, ConstantsAreFloat},
      {!Target.isBigEndian(), "the byte order is big-endian"},
      {M.Bits == 32 || M.Bits == 64, "a pointer has neither 32 nor 64 bits"},
      {SizeIs(Context.ShortTy, 16) && SizeIs(Context.IntTy, 32) &&
           SizeIs(Context.LongTy, M.Bits) && SizeIs(Context.LongLongTy, 64),
       "integers have other sizes"},
      {WideAlignIs(M.Bits), WideAlignIs(64)
                                ? AlignedToEight
                                : "64-bit types have a different alignment"},
      {!Uses.AligningPadding || !Target.useZeroLengthBitfieldAlignment(),
       "unnamed bit-fields align their struct"},
      {HasUsualWChar || !Uses.WideLiteral,
       "wchar_t is not a signed 32-bit type"},
      {HasUsualLongDouble || !Uses.LongDouble,
       "long double has a different format"},
  };
  for (const auto &[Holds, Otherwise] : Expected)
    if (!Holds)
      M.Differences.push_back(Otherwise);
  return M;
}

} // namespace transver
