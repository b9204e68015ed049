//===- Targets.h - Facts about compilation targets --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SHARED_TARGETS_H
#define TRANSVER_SHARED_TARGETS_H

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

namespace transver {

/// Deviations from the data model of Linux on x86 (support/DataModel.h) that
/// some engines can represent.
constexpr char CharIsUnsigned[] = "char is unsigned",
               AlignedToEight[] = "64-bit types are aligned to 8 bytes",
               EnumsAreShort[] = "enums have the smallest possible size",
               StructsArePacked[] = "structs are packed",
               ConstantsAreFloat[] = "floating constants have type float";

/// Returns true if the llvm::Triple \p Target has no operating system.
template <typename Triple> bool isBareMetal(const Triple &Target) {
  return Target.getOS() == Triple::UnknownOS;
}

/// Returns true if the Arm or RISC-V assembly code \p Text only waits, orders
/// memory accesses, masks interrupts or reads status registers. Operands are
/// written as in LLVM IR: `$0`.
inline bool onlyWritesOutputs(llvm::StringRef Text) {
  static const llvm::Regex Known(
      "^(nop|wfi|wfe|sev|yield|(dsb|dmb|isb|fence)( [a-z0-9#, ]+)?|"
      "cpsi[de] +[aif]+|msr +(primask|basepri|basepri_max|faultmask|daifset|"
      "daifclr) *, *[$#][0-9]+|(mrs|csrr) +[$][0-9] *, *[a-z0-9_]+)$");
  std::string Plain = Text.lower();
  std::replace(Plain.begin(), Plain.end(), '\t', ' ');
  llvm::SmallVector<llvm::StringRef, 4> Lines;
  llvm::SplitString(Plain, Lines, "\n;");
  return llvm::all_of(Lines, [](llvm::StringRef Line) {
    return Line.trim().empty() || Known.match(Line.trim());
  });
}

} // namespace transver

#endif
