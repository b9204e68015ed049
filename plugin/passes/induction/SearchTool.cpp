//===- SearchTool.cpp - Running a search from the plugin ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/induction/SearchTool.h"
#include "shared/OutputFiles.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"
#include <dlfcn.h>

using llvm::ArrayRef, llvm::Expected, llvm::StringRef;
namespace sys = llvm::sys;

namespace transver {

std::string besidePlugin(StringRef Name) {
  Dl_info Self;
  return dladdr(reinterpret_cast<void *>(&besidePlugin), &Self)
             ? (sys::path::parent_path(Self.dli_fname) + "/" + Name).str()
             : Name.str();
}

SearchTool::SearchTool()
    : Failure(sys::fs::createUniqueDirectory("transver", Directory)) {
  if (Failure)
    Directory.clear();
}

SearchTool::~SearchTool() {
  if (!Directory.empty())
    (void)sys::fs::remove_directories(Directory);
}

std::string SearchTool::write(StringRef Name, StringRef Text) {
  std::string Path = (Directory + "/" + Name).str();
  if (!Failure)
    Failure = writeWholeFile(Path, Text);
  return Path;
}

Expected<std::string> SearchTool::run(StringRef Program,
                                      ArrayRef<std::string> Arguments,
                                      unsigned MaxSeconds) {
  const std::string Path = besidePlugin(Program), Log = write("log", "");
  if (Failure)
    return llvm::createStringError(Failure, "cannot write a temporary file: " +
                                                Failure.message());
  llvm::SmallVector<StringRef> Command = {Path};
  Command.append(Arguments.begin(), Arguments.end());
  std::string Reason;
  sys::ExecuteAndWait(Path, Command, {},
                      {StringRef(""), StringRef(Log), StringRef(Log)},
                      MaxSeconds, /*MemoryLimit=*/0, &Reason);
  if (const auto Answer = llvm::MemoryBuffer::getFile(answerFile()))
    return (*Answer)->getBuffer().str();
  if (const auto Printed = llvm::MemoryBuffer::getFile(Log);
      Printed && Reason.empty())
    Reason = (*Printed)->getBuffer().trim().take_front(1000).str();
  return llvm::createStringError(llvm::inconvertibleErrorCode(),
                                 sys::path::filename(Program) + ": " + Reason);
}

} // namespace transver
