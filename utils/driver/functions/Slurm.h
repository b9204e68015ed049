//===- Slurm.h - Running work units as a Slurm job array --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_FUNCTIONS_SLURM_H
#define TRANSVER_DRIVER_FUNCTIONS_SLURM_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"

namespace transver {

/// Returns the file for the output of the work unit \p Work. It exists from the
/// unit's submission on.
std::string logOfWork(llvm::StringRef Work);

/// Submits the work \p Units in \p Dir as one job array, and calls \p Poll until
/// the array has ended. \p Poll returns the number of missing results. At most \p AtOnce tasks run at a time, unless it is 0. An
/// interruption cancels the array. Returns false after reporting an error.
bool runJobArray(llvm::StringRef Dir, llvm::ArrayRef<std::string> Units,
                 unsigned AtOnce, llvm::function_ref<size_t()> Poll);

} // namespace transver

#endif
