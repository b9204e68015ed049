//===- Files.cpp - File utilities -----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Files.h"
#include "driver/support/Paths.h"
#include "shared/Documents.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/SHA256.h"

using namespace llvm;

namespace transver {

json::Object objectIn(StringRef Path) {
  return parseObject(readTrustedFile(Path));
}

json::Object parseObject(StringRef Text) {
  Expected<json::Value> Value = parseJSON(Text);
  if (!Value)
    consumeError(Value.takeError());
  return Value && Value->getAsObject() ? std::move(*Value->getAsObject())
                                       : json::Object();
}

std::optional<std::string> hashOfFile(StringRef Path) {
  auto Input = MemoryBuffer::getFile(Path);
  if (!Input)
    return std::nullopt;
  return toHex(SHA256::hash(arrayRefFromStringRef((*Input)->getBuffer())),
               /*LowerCase=*/true);
}

} // namespace transver
