//===- LeftOut.h - Verdicts about some runs only ----------------*- C++ -*-===//
//
// With --condition, --base or --part the engines get a residual program. A
// violation of it is one of the program; its `true` is about what is left, and
// has to say so. The verdicts of all parts join to one (`transver join`).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROGRAM_LEFTOUT_H
#define TRANSVER_DRIVER_PROGRAM_LEFTOUT_H

#include "driver/support/Arguments.h"
#include "llvm/Support/JSON.h"

namespace transver {

/// Which runs Args leaves out, for a person; empty if none.
std::string whatIsLeftOut(const Arguments &Args);

/// Whether a word for the plugin leaves runs out.
bool leavesOut(llvm::StringRef Word);

/// The attributes of a verdict in JSON that say so, and by which parts join.
void printLeftOut(const Arguments &Args, llvm::json::OStream &JSON);

} // namespace transver

#endif
