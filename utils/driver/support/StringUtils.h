//===- StringUtils.h - Small steps with texts and JSON ----------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_SUPPORT_STRINGUTILS_H
#define TRANSVER_DRIVER_SUPPORT_STRINGUTILS_H

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/JSON.h"

namespace transver {

/// Text as JSON can hold it.
inline std::string utf8(llvm::StringRef Text) {
  return llvm::json::fixUTF8(Text);
}

/// A member of O; empty if it has no such text.
inline std::string textOf(const llvm::json::Object &O, llvm::StringRef Key) {
  auto Text = O.getString(Key);
  return Text ? Text->str() : std::string();
}

/// A member of O; 0 if it has no such number.
inline int64_t integerOf(const llvm::json::Object &O, llvm::StringRef Key) {
  auto Number = O.getInteger(Key);
  return Number ? *Number : 0;
}
inline unsigned numberOf(const llvm::json::Object &O, llvm::StringRef Key) {
  return unsigned(integerOf(O, Key));
}

/// The objects, or the texts, of an array of O; none if it has no such array.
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

/// Text without any white space.
inline std::string withoutBlanks(llvm::StringRef Text) {
  std::string Result = Text.str();
  llvm::erase_if(Result, llvm::isSpace);
  return Result;
}

} // namespace transver

#endif
