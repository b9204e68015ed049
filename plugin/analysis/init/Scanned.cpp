//===- Scanned.cpp - What scanf() writes ----------------------------------===//

#include "analysis/init/Scanned.h"
#include "Compat.h"

using namespace clang;

namespace transver {
namespace {

/// The bytes of a number that the conversion Letter with the length Length writes; 0 if
/// it writes something else.
uint64_t bytesOf(char Letter, StringRef Length, const ASTContext &Context) {
  const auto Bytes = [&](QualType T) {
    return uint64_t(Context.getTypeSizeInChars(T).getQuantity());
  };
  if (StringRef("diouxX").contains(Letter))
    return Length.empty()   ? Bytes(Context.IntTy)
           : Length == "hh" ? 1
           : Length == "h"  ? Bytes(Context.ShortTy)
           : Length == "l"  ? Bytes(Context.LongTy)
           : Length == "ll" ? Bytes(Context.LongLongTy)
           : Length == "j"  ? Bytes(Context.getIntMaxType())
           : Length == "z"  ? Bytes(Context.getSizeType())
           : Length == "t"  ? Bytes(Context.getPointerDiffType())
                            : 0;
  if (StringRef("aAeEfFgG").contains(Letter))
    return Length.empty()  ? Bytes(Context.FloatTy)
           : Length == "l" ? Bytes(Context.DoubleTy)
           : Length == "L" ? Bytes(Context.LongDoubleTy)
                           : 0;
  return 0;
}

} // namespace

std::optional<std::vector<uint64_t>> scannedBytes(StringRef Format,
                                                  const ASTContext &Context) {
  std::vector<uint64_t> All;
  const auto Take = [&Format](StringRef Letters) {
    const StringRef Taken =
        Format.take_while([&](char C) { return Letters.contains(C); });
    Format = Format.drop_front(Taken.size());
    return Taken;
  };
  for (;;) {
    const size_t Next = Format.find('%');
    if (Next == StringRef::npos)
      return All;
    Format = Format.drop_front(Next + 1);
    if (Format.consume_front("%"))
      continue;
    const bool IsLeftOut = Format.consume_front("*");
    const StringRef Width = Take("0123456789");
    const StringRef Length = Take("hlqjztL");
    if (Format.empty())
      return std::nullopt;
    const char Letter = Format[0];
    Format = Format.drop_front();
    if (Letter == '[') {
      Format.consume_front("^");
      Format.consume_front("]");
      const size_t End = Format.find(']');
      if (End == StringRef::npos)
        return std::nullopt;
      Format = Format.drop_front(End + 1);
    } else if (!StringRef("diouxXaAeEfFgGcsp").contains(Letter) ||
               // GNU's older word for a text that is allocated
               (Letter == 'a' && !Format.empty() &&
                StringRef("sS[").contains(Format[0]))) {
      return std::nullopt;
    }
    if (!IsLeftOut)
      All.push_back(Letter == 'c' && Length.empty() &&
                            (Width.empty() || Width == "1")
                        ? 1
                        : bytesOf(Letter, Length, Context));
  }
}

} // namespace transver
