//===- TaskFile.h - SV-COMP task definitions --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A task definition (format 2.0) names a program, the properties to check, the
// expected verdicts, and the data model.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROGRAM_TASKFILE_H
#define TRANSVER_DRIVER_PROGRAM_TASKFILE_H

#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

struct TaskFile {
  enum class Verdict { Unknown, True, False };
  struct Property {
    std::string File; ///< The resolved path of the property file.
    Verdict Expected = Verdict::Unknown;
  };
  std::string Path;
  std::vector<std::string> Inputs; ///< The resolved paths of the input files.
  std::vector<Property> Properties;
  bool IsC = true, Is32 = false;
};

/// Returns true if \p Path has the extension of a task file.
bool isTaskFile(llvm::StringRef Path);

/// Reads a task file. Reports errors with their locations and returns false on
/// failure.
bool readTaskFile(llvm::StringRef Path, TaskFile &Task);

} // namespace transver

#endif
