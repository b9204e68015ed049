//===- Files.cpp - File utilities -----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Files.h"
#include "driver/support/Paths.h"
#include "shared/Documents.h"
#include "shared/OwnFiles.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/SHA256.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

std::error_code writeWholeFile(StringRef Path, StringRef Text) {
  SmallString<128> Temporary;
  int File;
  if (std::error_code Error =
          sys::fs::createUniqueFile(Path + ".%%%%%%", File, Temporary))
    return Error;
  markAsOwn(File);
  raw_fd_ostream OS(File, /*shouldClose=*/true);
  OS << Text;
  OS.close();
  std::error_code Error = OS.error();
  OS.clear_error();
  if (!Error)
    Error = sys::fs::rename(Temporary, Path);
  if (Error)
    (void)sys::fs::remove(Temporary);
  return Error;
}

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
