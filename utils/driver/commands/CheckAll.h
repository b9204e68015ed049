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

#ifndef TRANSVER_DRIVER_COMMANDS_CHECKALL_H
#define TRANSVER_DRIVER_COMMANDS_CHECKALL_H

#include "driver/report/Results.h"

namespace transver {

/// Checks the program of Args for all that automata look for by default, and
/// adds what is known to All; the exit status.
int checkAll(const Arguments &Args, std::vector<QueryResult> &All);

} // namespace transver

#endif
