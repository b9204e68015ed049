//===- StringUtils.h - String and JSON helpers ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_SUPPORT_STRINGUTILS_H
#define TRANSVER_DRIVER_SUPPORT_STRINGUTILS_H

#include "automaton/PropertyFinder.h"
#include "shared/Serialize.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/JSON.h"
#include <map>

namespace transver {

/// Returns \p Text with invalid UTF-8 replaced, as JSON requires.
inline std::string utf8(llvm::StringRef Text) {
  return llvm::json::fixUTF8(Text);
}

/// Returns the JSON array of utf8() applied to \p Texts.
inline llvm::json::Array textArray(llvm::ArrayRef<std::string> Texts) {
  return llvm::json::Array(llvm::map_range(Texts, utf8));
}

/// Returns the string member \p Key of \p O, or an empty string.
inline std::string textOf(const llvm::json::Object &O, llvm::StringRef Key) {
  std::string Text;
  if (const llvm::json::Value *Member = O.get(Key))
    serialization::read(*Member, Text);
  return Text;
}

/// Returns the integer member \p Key of \p O, or 0.
inline int64_t integerOf(const llvm::json::Object &O, llvm::StringRef Key) {
  auto Number = O.getInteger(Key);
  return Number ? *Number : 0;
}
inline unsigned numberOf(const llvm::json::Object &O, llvm::StringRef Key) {
  return unsigned(integerOf(O, Key));
}

/// Returns the objects in the array member \p Key of \p O, if there is one.
inline std::vector<const llvm::json::Object *>
objectsOf(const llvm::json::Object &O, llvm::StringRef Key) {
  std::vector<const llvm::json::Object *> All;
  if (const llvm::json::Array *Array = O.getArray(Key))
    for (const llvm::json::Value &Each : *Array)
      if (Each.getAsObject())
        All.push_back(Each.getAsObject());
  return All;
}
inline std::vector<std::string> textsOf(const llvm::json::Object &O,
                                        llvm::StringRef Key) {
  std::vector<std::string> All;
  if (const llvm::json::Array *Array = O.getArray(Key))
    for (const llvm::json::Value &Each : *Array)
      if (auto Text = Each.getAsString())
        All.push_back(Text->str());
  return All;
}

/// Returns the parts between the separators. They point into \p Text.
inline llvm::SmallVector<llvm::StringRef> splitNonEmpty(llvm::StringRef Text,
                                                        char Separator) {
  llvm::SmallVector<llvm::StringRef> Parts;
  Text.split(Parts, Separator, -1, /*KeepEmpty=*/false);
  return Parts;
}

/// Returns "1 file" or "2 files" for the \p Noun "file".
inline std::string countOf(size_t Count, llvm::StringRef Noun) {
  return llvm::utostr(Count) + " " + Noun.str() + (Count == 1 ? "" : "s");
}

/// Returns the first few of \p Items, and the number of the others.
inline std::string abbreviateList(llvm::ArrayRef<std::string> Items) {
  const size_t Shown = Items.size() <= 4 ? Items.size() : 3;
  return llvm::join(Items.take_front(Shown), ", ") +
         (Shown < Items.size()
              ? " and " + llvm::utostr(Items.size() - Shown) + " more"
              : "");
}

} // namespace transver

#endif
