//===- TextFile.cpp - The one way to read a text file ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/TextFile.h"
#include "shared/OwnFiles.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/ConvertUTF.h"

using namespace llvm;

namespace transver {

std::unique_ptr<MemoryBuffer> cleanText(const MemoryBuffer &Bytes) {
  StringRef Text = Bytes.getBuffer();
  std::string Converted, Clean;
  if (const ArrayRef<char> Wide(Text.begin(), Text.end());
      hasUTF16ByteOrderMark(Wide) && convertUTF16ToUTF8String(Wide, Converted))
    Text = Converted;
  Text.consume_front("\xEF\xBB\xBF");
  for (size_t At; (At = Text.find('\r')) != Text.npos;) {
    (Clean += Text.take_front(At)) += '\n';
    (Text = Text.substr(At + 1)).consume_front("\n");
  }
  return MemoryBuffer::getMemBufferCopy(Clean += Text,
                                        Bytes.getBufferIdentifier());
}

ErrorOr<std::unique_ptr<MemoryBuffer>> readTextFile(const Twine &Path) {
  const auto Bytes = MemoryBuffer::getFileOrSTDIN(Path);
  if (!Bytes)
    return Bytes.getError();
  noteInput(Path.str());
  return cleanText(**Bytes);
}

std::vector<TextLine> contentLines(StringRef Text) {
  std::vector<TextLine> Lines;
  unsigned Number = 0;
  for (StringRef Line : split(Text, '\n')) {
    ++Number;
    if (!(Line = Line.trim()).empty() && Line[0] != '#')
      Lines.push_back({Number, join(split(Line, '\t'), " ")});
  }
  return Lines;
}

} // namespace transver
