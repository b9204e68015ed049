//===- Embedded.h - Built-in properties -------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Each file of automata/ is embedded in the plugin and in the driver. At run
// time, a file in one of automataDirectories() overrides the embedded file of
// the same name or adds a new property.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_EMBEDDED_H
#define TRANSVER_AUTOMATON_EMBEDDED_H

#include "shared/TextFile.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include <cstdlib>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace transver {

struct EmbeddedAutomaton {
  const char *Name; ///< the file's name without `.ia`
  const char *Text;
};

extern const EmbeddedAutomaton EmbeddedAutomata[];
extern const unsigned EmbeddedAutomataCount;

/// Returns the search path for automata: $TRANSVER_AUTOMATA, then
/// ../share/transver/automata relative to the directory of Binary (the driver
/// in bin/, or the plugin in lib/).
inline std::vector<std::string> automataDirectories(llvm::StringRef Binary) {
  std::vector<std::string> Directories;
  if (const char *Named = std::getenv("TRANSVER_AUTOMATA"))
    Directories.push_back(Named);
  llvm::SmallString<256> Beside(
      llvm::sys::path::parent_path(llvm::sys::path::parent_path(Binary)));
  llvm::sys::path::append(Beside, "share", "transver", "automata");
  Directories.push_back(Beside.str().str());
  return Directories;
}

/// Returns the source of the property Name, or null if there is none. The
/// buffer's identifier is the file's path, or `<built-in>/NAME.ia`.
inline std::unique_ptr<llvm::MemoryBuffer>
loadProperty(llvm::StringRef Name, llvm::ArrayRef<std::string> Directories) {
  if (Name.empty() || Name.find_first_of("/\\") != llvm::StringRef::npos)
    return nullptr;
  for (const std::string &Directory : Directories) {
    llvm::SmallString<256> Path(Directory);
    llvm::sys::path::append(Path, Name + ".ia");
    if (auto Buffer = readTextFile(Path))
      return std::move(*Buffer);
  }
  for (unsigned I = 0; I != EmbeddedAutomataCount; ++I)
    if (Name == EmbeddedAutomata[I].Name)
      return llvm::MemoryBuffer::getMemBuffer(
          EmbeddedAutomata[I].Text, "<built-in>/" + Name.str() + ".ia");
  return nullptr;
}

/// Returns true if the property Name and the files that it includes have their
/// embedded text, as the copies in an installation do.
inline bool isBuiltInProperty(llvm::StringRef Name,
                              llvm::ArrayRef<std::string> Directories) {
  const auto Found = loadProperty(Name, Directories),
             Embedded = loadProperty(Name, {});
  if (!Found || !Embedded || Found->getBuffer() != Embedded->getBuffer())
    return false;
  for (llvm::StringRef Rest = Found->getBuffer();
       !(Rest = Rest.split("\n#include \"").second).empty();)
    if (!isBuiltInProperty(Rest.split(".ia").first, Directories))
      return false;
  return true;
}

/// The names of all properties, sorted.
inline std::vector<std::string>
propertyNames(llvm::ArrayRef<std::string> Directories) {
  std::set<std::string> Names;
  for (unsigned I = 0; I != EmbeddedAutomataCount; ++I)
    Names.insert(EmbeddedAutomata[I].Name);
  for (const std::string &Directory : Directories) {
    std::error_code Error;
    for (llvm::sys::fs::directory_iterator At(Directory, Error), End;
         At != End && !Error; At.increment(Error))
      if (llvm::sys::path::extension(At->path()) == ".ia")
        Names.insert(llvm::sys::path::stem(At->path()).str());
  }
  return {Names.begin(), Names.end()};
}

} // namespace transver

#endif
