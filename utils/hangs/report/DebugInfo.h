//===- DebugInfo.h - Source lines and variables -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Reads DWARF, only for reports. What is missing or too complex is left out.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_REPORT_DEBUGINFO_H
#define TRANSVER_HANGS_REPORT_DEBUGINFO_H

#include "hangs/machine/Machine.h"
#include "llvm/DebugInfo/DWARF/DWARFContext.h"

namespace transver::hangs {

struct SourceLine {
  std::string File, Path, Function; ///< File is as the compiler was given it.
  unsigned Line = 0, Column = 0;    ///< 0 if unknown.

  /// Returns "FILE:LINE".
  std::string str() const { return File + ":" + std::to_string(Line); }
  /// Returns the text of the line without indentation, if the file exists.
  std::string text() const;
};

/// A variable, or a part of the memory that it leads to.
struct Object {
  std::string Name;
  llvm::DWARFDie Type;  ///< Without typedefs and qualifiers.
  uint64_t Address = 0; ///< 0 if it is not in memory.
  uint64_t Bits = 0;    ///< The value, if it is not in memory.
  std::optional<uint16_t> Register = std::nullopt;
  llvm::DWARFDie Declaration = {};

  /// Returns the size of a number or pointer, and otherwise 0.
  unsigned scalarSize() const;
  std::string print(uint64_t Value) const;
};

class DebugInfo {
public:
  explicit DebugInfo(Machine &M) : M(M) {}

  const SourceLine &lineAt(uint64_t PC);
  /// Returns the functions at \p PC, the inlined ones first.
  llvm::SmallVector<llvm::DWARFDie, 4> functionsAt(uint64_t PC);
  /// Returns the variables of \p Scope, a function or a unit, that have a value
  /// at \p PC in the machine's state.
  std::vector<Object> variablesOf(llvm::DWARFDie Scope, uint64_t PC);
  /// Returns the members of a struct, or what a pointer points to.
  std::vector<Object> partsOf(const Object &Whole);
  /// Returns the parameters that are passed in integer registers to the
  /// function around \p PC, without values.
  std::vector<Object> parametersAt(uint64_t PC);

private:
  llvm::DWARFContext *contextAt(uint64_t PC, uint64_t &Bias);
  bool locate(Object &Variable, llvm::ArrayRef<uint8_t> Expression,
              uint64_t PC);

  Machine &M;
  std::map<const Module *, std::unique_ptr<llvm::DWARFContext>> Contexts;
  std::map<uint64_t, SourceLine> Lines;
};

} // namespace transver::hangs

#endif
