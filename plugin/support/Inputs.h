//===- Inputs.h - How inputs of a type are called ---------------*- C++ -*-===//

#ifndef TRANSVER_SUPPORT_INPUTS_H
#define TRANSVER_SUPPORT_INPUTS_H

#include "clang/AST/Type.h"
#include "llvm/ADT/StringRef.h"

namespace transver {

/// The name behind `__VERIFIER_nondet_` of SV-COMP's function that gives any
/// value of T; empty if there is none.
llvm::StringRef inputName(clang::QualType T);

/// Functions of the library that read input by a format, which few can follow: they
/// write any values where their arguments lead.
inline const llvm::StringRef FormattedInput[] = {
    "scanf",           "fscanf",         "__isoc99_scanf",
    "__isoc99_fscanf", "__isoc23_scanf", "__isoc23_fscanf"};

/// What stands before the name of a function that reads by a format, and a number behind
/// it, where another one does what one format says (link/Scans.h).
constexpr char ByFormat[] = "__world_by_format_";

/// The function of a joined text that calls the handler of a signal (link/Signals.h).
constexpr char CallOfHandlers[] = "__world_call_handler";

/// The world's function (utils/models/models.h) that is called where a program has
/// read something, or waited for it.
constexpr char InputTaken[] = "__world_took";

} // namespace transver

#endif
