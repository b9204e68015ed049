//===- Unobserved.h - Constructs without CFA edges --------------*- C++ -*-===//
//
// Automata observe a program through its CFA edges. Two constructs have none:
// the body of a block literal (`^{ ... }`), and the implicit call made by
// `__attribute__((cleanup(f)))`. An automaton would silently miss events there,
// so these constructs are diagnosed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_UNOBSERVED_H
#define TRANSVER_WEAVE_DISCHARGE_UNOBSERVED_H

#include "automaton/Automaton.h"
#include "output/Report.h"
#include "clang/AST/ASTContext.h"

namespace transver {

/// Diagnoses the constructs that \p Automata cannot observe and adds them to \p
/// Report as skipped. The diagnostics are remarks if \p AsRemark is set, and
/// errors otherwise. Returns false if an error was reported.
bool reportUnobserved(clang::ASTContext &Context,
                      llvm::ArrayRef<const Automaton *> Automata, bool AsRemark,
                      ReportBuilder &Report);

} // namespace transver

#endif
