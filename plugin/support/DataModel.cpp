//===- DataModel.cpp - The data model of the target -----------------------===//

#include "support/DataModel.h"
#include "clang/Basic/TargetInfo.h"

using namespace clang;

namespace transver {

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
  const std::pair<bool, const char *> Expected[] = {
      {Lang.CharIsSigned, "char is unsigned"},
      {!Lang.ShortEnums, "enums have the smallest possible size"},
      {!Lang.PackStruct, "structs are packed"},
      {!Lang.SinglePrecisionConstants, "floating constants have type float"},
      {!Target.isBigEndian(), "the byte order is big-endian"},
      {M.Bits == 32 || M.Bits == 64, "a pointer has neither 32 nor 64 bits"},
      {SizeIs(Context.ShortTy, 16) && SizeIs(Context.IntTy, 32) &&
           SizeIs(Context.LongTy, M.Bits) && SizeIs(Context.LongLongTy, 64),
       "integers have other sizes"},
      {AlignIs(Context.LongLongTy, M.Bits) && AlignIs(Context.DoubleTy, M.Bits),
       "64-bit types have a different alignment"},
      {SizeIs(Context.WCharTy, 32) &&
           Context.WCharTy->isSignedIntegerOrEnumerationType(),
       "wchar_t is not a signed 32-bit type"},
      {SizeIs(Context.LongDoubleTy, Is64 ? 128 : 96) &&
           &Target.getLongDoubleFormat() == &llvm::APFloat::x87DoubleExtended(),
       "long double has a different format"},
  };
  for (const auto &[Holds, Otherwise] : Expected)
    if (!Holds)
      M.Differences.push_back(Otherwise);
  return M;
}

} // namespace transver
