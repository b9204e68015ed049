//===- TestCommands.h - How the tests run a program -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A program's options have a syntax and combinations that mutation rarely finds, but
// its test scripts spell them out. They are read as lines of shell words, whatever
// their language. A wrong guess only makes a useless seed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_TESTCOMMANDS_H
#define TRANSVER_DRIVER_FUZZING_TESTCOMMANDS_H

#include "llvm/ADT/StringRef.h"
#include <map>
#include <string>

namespace transver {

/// Maps arguments, with `@@` for each input file, to the extension of such a file.
using TestCommands = std::map<std::string, std::string>;

/// Returns the arguments with options that the tests below \p Root pass to \p Program.
TestCommands findTestCommands(const std::string &Root, llvm::StringRef Program);

} // namespace transver

#endif
