//===- Edits.cpp - Edits of a token sequence ------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/source/Edits.h"
#include <cassert>

namespace transver {

void EditSet::replace(TokenRange Range, const Code &New) {
  assert(!Range.empty() && "an edit must replace something");
  touch(Range.Begin);
  Stack &S = Replacements[Range.Begin];
  // Edits usually arrive innermost first, in which case this appends.
  auto Position = S.end();
  while (Position != S.begin() && std::prev(Position)->first > Range.End)
    --Position;
  S.insert(Position, {Range.End, New});
}

bool EditSet::take(TokenRange Range, const Code &Which) {
  auto Found = Replacements.find(Range.Begin);
  if (Found == Replacements.end())
    return false;
  Stack &S = Found->second;
  const auto Outermost = llvm::find_if(
      llvm::reverse(S), [&](const auto &E) { return E.first == Range.End; });
  if (Outermost == S.rend() || !Outermost->second.isSame(Which))
    return false;
  S.erase(std::next(Outermost).base());
  return true;
}

bool EditSet::isReplaced(TokenRange Range) const {
  const Stack *S = startingAt(Range.Begin);
  return S &&
         llvm::any_of(*S, [&](const auto &E) { return E.first == Range.End; });
}

void EditSet::insertLine(TokenIndex At, const Code &Text, bool BeforePragmas,
                         unsigned Events) {
  touch(At);
  auto [Known, IsNew] = LinesOf.try_emplace(At, Lines.size());
  if (IsNew)
    Lines.emplace_back();
  Lines[Known->second].push_back({Text.str(), BeforePragmas, Events});
}

void EditSet::takeLines(TokenIndex At,
                        llvm::function_ref<bool(const std::string &)> Take) {
  if (const auto Found = LinesOf.find(At); Found != LinesOf.end())
    llvm::erase_if(Lines[Found->second],
                   [&](const Line &L) { return Take(L.Text); });
}

void EditSet::insertAfter(TokenIndex At, const Code &Text) {
  touch(At);
  After[At].push_back({Text.str(), false});
}

void EditSet::insertLineAfter(TokenIndex At, const Code &Text) {
  touch(At);
  After[At].push_back({Text.str(), true});
}

const EditSet::Stack *EditSet::startingAt(TokenIndex At) const {
  auto Found = Replacements.find(At);
  return Found == Replacements.end() || Found->second.empty() ? nullptr
                                                              : &Found->second;
}

llvm::ArrayRef<EditSet::Line> EditSet::linesAt(TokenIndex At) const {
  auto Found = LinesOf.find(At);
  if (Found == LinesOf.end())
    return {};
  return Lines[Found->second];
}

llvm::ArrayRef<EditSet::Tail> EditSet::insertionsAfter(TokenIndex At) const {
  auto Found = After.find(At);
  if (Found == After.end())
    return {};
  return Found->second;
}

} // namespace transver
