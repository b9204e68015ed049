//===- Process.h - A read-only view of the examined process -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The examined thread only answers queries. The analyzer's working directory is the
// entry in /proc of a helper that shares the program's memory
// (runtime/hangs/probe.c).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_MACHINE_PROCESS_H
#define TRANSVER_HANGS_MACHINE_PROCESS_H

#include "runtime/hangs/hangs.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Object/ELFObjectFile.h"
#include <map>

namespace transver::hangs {

inline bool hasPrefix(llvm::StringRef Text, llvm::StringRef Prefix) {
  return Text.consume_front(Prefix);
}

/// Returns true if \p Name is among the space-separated \p Patterns. A pattern
/// may end in `*`.
bool isListed(llvm::StringRef Name, llvm::StringRef Patterns);

/// A line of /proc/PID/maps.
struct Mapping {
  uint64_t Begin = 0, End = 0, Inode = 0;
  bool IsReadable = false, IsWritable = false, IsShared = false;
  bool IsSystem = false; ///< It is part of the C library or the dynamic linker.
  std::string Path;
};

/// An executable or shared library.
struct Module {
  llvm::object::OwningBinary<llvm::object::ObjectFile> File;
  uint64_t Bias = 0; ///< Converts the file's addresses to those of the process.
};

/// Returns the text of a file in /proc, or "".
std::string readText(const llvm::Twine &Path);
/// Reads \p Size bytes from a pipe.
bool receive(int Pipe, void *Into, size_t Size);

struct Symbol {
  uint64_t Address = 0;
  bool IsResolver = false; ///< It returns the address of the real function.
};

/// An argument of a system call: a number, or an object that it reads or writes.
struct Argument {
  Argument(int64_t Number) : Bits(Number) {}
  Argument(void *Data, size_t Size)
      : Bits(reinterpret_cast<uint64_t>(Data)), Size(Size) {}
  template <class T> Argument(T *Object) : Argument(Object, sizeof(T)) {}
  uint64_t Bits;
  size_t Size = 0;
};

class Process {
public:
  /// \p Input answers each HangQuery. \p Request must outlive this.
  Process(const HangRequest &Request, int Input);

  const HangRequest &Request;

  bool read(uint64_t Address, void *Into, size_t Size) const;
  /// Lets the examined thread make a system call, which must change nothing.
  /// Returns its result, or a negated error number.
  int64_t call(int64_t Number, llvm::ArrayRef<Argument> Arguments) const;
  llvm::ArrayRef<Mapping> mappings() const { return Mappings; }
  /// These two return null if there is none.
  const Mapping *mappingAt(uint64_t Address) const;
  const Module *moduleAt(uint64_t Address);

  /// Visits the symbols of the executable, then those of the allocators,
  /// sanitizers and C library that it has loaded.
  void forEachSymbol(
      llvm::function_ref<void(llvm::StringRef, Symbol, bool IsSystem)> Visit);
  /// Returns the name of the symbol that contains \p Address, or "".
  llvm::StringRef nameAt(uint64_t Address);

  /// Returns the number of other threads that are not just waiting in
  /// pthread_join().
  unsigned countActiveThreads() const;
  /// Returns true if \p Signal is pending, or a timer may send it.
  bool hasTimer(int Signal) const;
  bool hasArgument(llvm::StringRef Argument) const;
  /// Returns true if the process is a fork of its present parent.
  bool isWorker() const;

  /// Returns the process ID.
  int id() const { return Id; }
  /// Returns the program's child processes, and for each whether it has ended.
  std::map<int, bool> children() const;
  /// Returns true if another process is likely to write one of the files \p
  /// Inodes: it has it open for writing, or it is a child.
  bool hasWriter(const llvm::DenseSet<uint64_t> &Inodes) const;

private:
  int Input, Id;
  std::string Owner; ///< The program's own directory in /proc.
  std::vector<Mapping> Mappings;
  llvm::StringMap<Module> Modules;
};

} // namespace transver::hangs

#endif
