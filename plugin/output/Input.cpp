//===- Input.cpp - Reading files that may be compressed -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/Input.h"
#include "shared/TextFile.h"
#include "support/Compat.h"
#include "llvm/ADT/ScopeExit.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Program.h"
#include <sys/mman.h>
#include <unistd.h>

using namespace llvm;

namespace transver {

Expected<std::unique_ptr<MemoryBuffer>> readInput(const std::string &Path) {
  auto Failure = [](std::error_code Error) {
    return createStringError(Error, Error.message());
  };
  auto Buffer = MemoryBuffer::getFile(Path);
  if (!Buffer)
    return Failure(Buffer.getError());
  if (!compat::startsWith((*Buffer)->getBuffer(), "\x1f\x8b"))
    return cleanText(**Buffer);
  ErrorOr<std::string> Gzip = sys::findProgramByName("gzip");
  if (!Gzip)
    return createStringError(Gzip.getError(),
                             "the file is compressed and 'gzip' was not found");
  const int Memory = memfd_create("transver", 0);
  const auto Close = make_scope_exit([&] { close(Memory); });
  const std::string Plain = "/proc/self/fd/" + itostr(Memory);
  compat::Redirection Redirects[] = {StringRef(""), StringRef(Plain),
                                     StringRef("")};
  std::string Message;
  if (sys::ExecuteAndWait(*Gzip, {"gzip", "-dc", "--", Path}, {}, Redirects, 0,
                          0, &Message) != 0)
    return createStringError(inconvertibleErrorCode(),
                             "'gzip' failed to decompress the file");
  auto Text = MemoryBuffer::getFile(Plain);
  if (!Text)
    return Failure(Text.getError());
  return cleanText(*MemoryBuffer::getMemBuffer((*Text)->getBuffer(), Path));
}

clang::SourceLocation locate(const SourceText &Text, TextRange Range,
                             clang::SourceManager &SM) {
  if (Range.Buffer >= Text.Buffers.size())
    return {};
  const MemoryBuffer &Buffer = *Text.Buffers[Range.Buffer];
  return SM
      .getLocForStartOfFile(SM.createFileID(MemoryBuffer::getMemBufferCopy(
          Buffer.getBuffer(), Buffer.getBufferIdentifier())))
      .getLocWithOffset(Range.Begin);
}

void showMessages(const SourceText &Text,
                  llvm::ArrayRef<AutomatonDiagnostic> Messages,
                  clang::DiagnosticsEngine &Diags, clang::SourceManager &SM) {
  using namespace clang;
  for (const AutomatonDiagnostic &D : Messages) {
    DiagnosticsEngine::Level Level =
        D.L == AutomatonDiagnostic::Level::Error ? DiagnosticsEngine::Error
        : D.L == AutomatonDiagnostic::Level::Warning
            ? DiagnosticsEngine::Warning
            : DiagnosticsEngine::Note;
    unsigned Id = Diags.getCustomDiagID(Level, "%0");
    const SourceLocation Begin = locate(Text, D.Range, SM);
    if (Begin.isInvalid()) {
      Diags.Report(Id) << D.Message;
      continue;
    }
    const SourceLocation End = Begin.getLocWithOffset(
        std::max(D.Range.Begin, D.Range.End) - D.Range.Begin);
    DiagnosticBuilder Builder = Diags.Report(Begin, Id);
    Builder << D.Message
            << CharSourceRange::getCharRange(SourceRange(Begin, End));
    if (!D.FixIt.empty())
      Builder << FixItHint::CreateReplacement(
          CharSourceRange::getCharRange(SourceRange(Begin, End)), D.FixIt);
  }
}

} // namespace transver
