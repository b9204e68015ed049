//===- Tidy.cpp - Parentheses that nobody needs ---------------------------===//

#include "weave/Tidy.h"
#include "llvm/ADT/StringRef.h"

using llvm::StringRef;

namespace transver {

std::string tidy(std::string Text) {
  auto IsQuote = [&](size_t I) { return Text[I] == '"' || Text[I] == '\''; };
  auto EndOfLiteral = [&](size_t I) {
    char Quote = Text[I];
    for (++I; I < Text.size() && Text[I] != Quote; ++I)
      I += Text[I] == '\\';
    return I;
  };
  bool HasLiteral =
      StringRef(Text).contains('"') || StringRef(Text).contains('\'');
  for (size_t At = 0; At < Text.size(); ++At) {
    if (!HasLiteral && (At = Text.find("(!((", At)) == std::string::npos)
      break;
    if (HasLiteral && IsQuote(At))
      At = EndOfLiteral(At);
    if (At >= Text.size() || Text.compare(At, 4, "(!((") != 0)
      continue;
    // Only where the inner pair closes right before the outer one.
    unsigned Depth = 0;
    size_t I = At + 3;
    for (; I < Text.size(); ++I) {
      if (IsQuote(I))
        I = EndOfLiteral(I);
      else if (Text[I] == '(')
        ++Depth;
      else if (Text[I] == ')' && --Depth == 0)
        break;
    }
    if (I + 1 >= Text.size() || Text[I + 1] != ')')
      break;
    Text.erase(I, 1);
    Text.erase(At + 3, 1);
    --At; // more of them may be inside
  }
  while (!Text.empty() && Text.back() == ' ')
    Text.pop_back();
  return Text;
}

} // namespace transver
