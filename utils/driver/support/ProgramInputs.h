//===- ProgramInputs.h - What a program is given by who starts it -*- C++ -*-===//
//
// A violation of an ordinary program is seen best by starting the program: with
// these arguments, variables, files and this standard input. A line for the shell
// says it, and the same line is run when the violation is confirmed, so what is
// printed was tried.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_PROGRAMINPUTS_H
#define TRANSVER_DRIVER_SUPPORT_PROGRAMINPUTS_H

#include "llvm/ADT/StringRef.h"
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace transver {

struct ProgramInputs {
  std::vector<std::string> Arguments;
  std::vector<std::string> Variables; ///< NAME=VALUE; NAME if it is not set
  std::string Input;                  ///< all of the standard input
  /// Name, below the current folder, and text of each file.
  std::vector<std::pair<std::string, std::string>> Files;
  /// There must be no others where the program starts, nor may it harm any.
  bool NeedsFolder = false;
};

/// Reads what runtime/fuzz-input.h has written to Folder.
std::optional<ProgramInputs> readProgramInputs(llvm::StringRef Folder);

/// One word for the shell.
std::string shellWord(llvm::StringRef Text);

/// A line for the shell that runs Program so; files are in a folder that it
/// makes.
std::string shellLine(const ProgramInputs &G, llvm::StringRef Program);

} // namespace transver

#endif
