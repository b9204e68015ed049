//===- CallModels.h - Models of some functions ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Libraries are emulated like any other code. A function has a model only if
// its own state would hide a repetition (allocators, output buffers, sanitizers
// and fuzzers), if it synchronizes, or if it is commonly applied to a growing
// buffer. An instrumented function never has one.
//
// Allocations and output are assumed to succeed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_MACHINE_CALLMODELS_H
#define TRANSVER_HANGS_MACHINE_CALLMODELS_H

#include "hangs/machine/Machine.h"

namespace transver::hangs {

class Library {
public:
  explicit Library(Machine &M) : M(M), S(M.S) {}

  /// Reads the symbol tables. This emulates code, so the machine must be ready.
  void findFunctions();
  /// Returns the model of the function that starts at \p PC, or 0.
  uint8_t modelAt(uint64_t PC);
  /// Applies a model. Returns nothing if the real code must be emulated.
  std::optional<Event> call(uint8_t Model);
  /// Empties the buffers of the streams that write to files.
  void discardOutput();

  bool HasAFL = false;
  /// If set, printf() and puts() are not emulated. That is much faster, and works for
  /// unknown arguments, but the result is unknown.
  bool SkipsFormatting = true;
  bool Fails = false; ///< If set, allocations and output fail.
  /// If set, a path that aborts or fails an assertion is dropped like one with
  /// undefined behavior, unless it is the path of the real execution.
  bool IgnoresAborts = false;

  /// What has been emulated so far, on any path.
  struct {
    uint64_t Allocations = 0, Reallocations = 0, SkippedFormats = 0;
    bool Aborts = false; ///< Such a path has been dropped.
  } Seen;

private:
  std::optional<Event> applyModel(uint8_t Model);
  Value argument(unsigned Index, uint16_t Size = 0);
  Event finish(Value Result, Event Effect = Event::None);
  uint64_t resolve(llvm::StringRef Name);
  void findClocks();

  Event changeLock(Value Mutex, bool Acquires);

  const Block *blockOf(Value Pointer);
  Event allocate(Value Size, bool IsZeroed = false);
  Event reallocate(Value Pointer, Value Size);
  Event release(Value Pointer);

  std::optional<int> descriptorOf(Value Stream);
  std::optional<Event> print(Value Stream, Value Format);
  std::optional<Event> printToString(unsigned FormatIndex);
  std::optional<Event> putBytes(Value Stream, Value Result);
  std::optional<Event> measureString();

  Machine &M;
  State &S;
  llvm::StringMap<Symbol> Symbols, SystemSymbols;
  llvm::DenseMap<uint64_t, uint8_t> Models;
  llvm::DenseMap<uint64_t, llvm::StringRef> Interceptors;
  std::vector<uint64_t> OutputStreams;
  bool IsFormatting = false;
};

} // namespace transver::hangs

#endif
