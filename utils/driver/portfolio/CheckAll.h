//===- CheckAll.h - Nobody has named a property -----------------*- C++ -*-===//
//
// `transver check foo.c` looks for what a C programmer cares about. What that
// is the automata say: DEFAULT 4 "signed overflow" in one means that its
// property is looked for, told fourth, and by this name; properties with the
// same name are one line of the answer.
//
// The time is for all of them. Testers begin, on one program with all the
// properties woven in: what they find they find soon. Then the engines that
// prove get what is cheap for them first, all properties that only look at one
// operation in one program, and the others one by one. Whatever is found is
// assumed from then on (automaton/Assume.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_CHECKALL_H
#define TRANSVER_DRIVER_PORTFOLIO_CHECKALL_H

#include "driver/report/Results.h"

namespace transver {

/// Checks the program of Args for all that automata look for by default, and
/// adds what is known to All; the exit status.
int checkAll(const Arguments &Args, std::vector<Asked> &All);

/// Prints a line for each of All, the verdicts about the default properties, and writes them as
/// JSON if that is asked for; the exit status.
int tellLines(const Arguments &Args, llvm::ArrayRef<Asked> All);

/// The file for the violation of Property, where the user has named one for all.
std::string fileOfProperty(llvm::StringRef File, llvm::StringRef Property,
                           llvm::StringRef End);

} // namespace transver

#endif
