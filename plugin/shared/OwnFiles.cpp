//===- OwnFiles.cpp - Which files an output may replace -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/OwnFiles.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"
#include <cerrno>
#include <mutex>
#include <set>

using namespace llvm;

namespace transver {
namespace {

std::mutex InputsLock;
std::set<std::string> NotedInputs;

bool hasAttribute(StringRef Path) {
  return getxattr(Path.str().c_str(), OwnerAttribute, nullptr, 0) >= 0;
}

std::string textOf(StringRef Path) {
  const auto Buffer = MemoryBuffer::getFile(Path);
  return Buffer ? (*Buffer)->getBuffer().take_front(1 << 16).str() : "";
}

/// Returns the block comment or the comment lines with which \p Text begins.
StringRef firstComment(StringRef Text) {
  Text.consume_front("\xEF\xBB\xBF");
  if (Text.take_front(2) == "/*")
    return Text.split("*/").first;
  StringRef Rest = Text;
  while (Rest.consume_front("//") || Rest.consume_front("# ") ||
         Rest.consume_front("#!"))
    Rest = Rest.split('\n').second;
  return Text.drop_back(Rest.size());
}

bool isSourceName(StringRef Path) {
  return Regex(R"(\.([chis]|[ch](pp|xx)|cc|hh|inc|def|ia|spc|prp|sh|py|mk|)"
               R"(cmake|transver)$|(^|/)((GNU)?makefile|dockerfile|)"
               R"(CMakeLists\.txt|meson\.build|compile_commands\.json)$)",
               Regex::IgnoreCase)
      .match(Path);
}

/// Returns true if \p Path may be an output that has neither a comment nor the
/// attribute. Such outputs are preprocessed C.
bool mayBeUnmarkedOutput(StringRef Path) {
  const bool HasNoAttributes = !hasAttribute(Path) && errno == ENOTSUP;
  const std::string Text = textOf(Path);
  return Text.empty() ||
         (HasNoAttributes && Regex(R"(\.[ci]$)").match(Path) &&
          !StringRef(Text).contains("#include") &&
          Regex(R"(^# [0-9]+ "|reach_error|__transver_)").match(Text));
}

} // namespace

bool isOwnFile(StringRef Path) {
  return sys::fs::is_regular_file(Path) &&
         (hasAttribute(Path) ||
          Regex("by[[:space:]`]+transver", Regex::IgnoreCase)
              .match(firstComment(textOf(Path))));
}

void noteInput(StringRef Path) {
  const std::lock_guard<std::mutex> Held(InputsLock);
  NotedInputs.insert(Path.str());
}

bool isSamePath(StringRef A, StringRef B) {
  const auto Directory = [](StringRef Path) {
    return sys::path::has_parent_path(Path) ? sys::path::parent_path(Path)
                                            : ".";
  };
  return sys::path::filename(A) == sys::path::filename(B) &&
         sys::fs::equivalent(Directory(A), Directory(B));
}

std::string objectionToWriting(StringRef Path, ArrayRef<std::string> Inputs,
                               bool IsSource) {
  if (Path == "-" || !sys::fs::is_regular_file(Path))
    return "";
  const auto IsPath = [&](StringRef Input) {
    return Input != "-" && sys::fs::equivalent(Input, Path);
  };
  if (const std::lock_guard<std::mutex> Held(InputsLock);
      any_of(Inputs, IsPath) || any_of(NotedInputs, IsPath))
    return ("'" + Path + "' is both input and output").str();
  if (!(IsSource || isSourceName(Path)) || isOwnFile(Path) ||
      mayBeUnmarkedOutput(Path))
    return "";
  return ("refusing to replace '" + Path +
          "', a source file that TransVer did not write; choose another "
          "output, or remove the file")
      .str();
}

} // namespace transver
