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
      {!Lang.ShortEnums, "an enumeration is as short as its values allow"},
      {!Lang.PackStruct, "structures are packed"},
      {!Lang.SinglePrecisionConstants, "constants are of type float"},
      {!Target.isBigEndian(), "the first byte is the highest"},
      {M.Bits == 32 || M.Bits == 64, "a pointer has neither 32 nor 64 bits"},
      {SizeIs(Context.ShortTy, 16) && SizeIs(Context.IntTy, 32) &&
           SizeIs(Context.LongTy, M.Bits) && SizeIs(Context.LongLongTy, 64),
       "integers have other sizes"},
      {AlignIs(Context.LongLongTy, M.Bits) && AlignIs(Context.DoubleTy, M.Bits),
       "numbers of 64 bits are aligned otherwise"},
      {SizeIs(Context.WCharTy, 32) &&
           Context.WCharTy->isSignedIntegerOrEnumerationType(),
       "wchar_t is another type"},
      {SizeIs(Context.LongDoubleTy, Is64 ? 128 : 96) &&
           &Target.getLongDoubleFormat() == &llvm::APFloat::x87DoubleExtended(),
       "long double is another type"},
  };
  for (const auto &[Holds, Otherwise] : Expected)
    if (!Holds)
      M.Differences.push_back(Otherwise);
  return M;
}

} // namespace transver
