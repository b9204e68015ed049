//===- OpenUnit.h - Weaving one of several units ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The outputs for open units (unit/OtherUnits.h) together form the instrumented
// program. Each defines the program-wide ghost variables as weak symbols, which
// linkers and CBMC merge, and assumes nothing about its callers.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_OPENUNIT_H
#define TRANSVER_WEAVE_OPENUNIT_H

#include "weave/Weave.h"
#include "weave/unit/UnitWeave.h"

namespace transver {

/// Returns true if open units share the variables and the state of \p A.
bool isSharedByUnits(const Automaton &A);

/// Returns true if a whole program should be woven like an open unit, which calls
/// its exit handlers explicitly. CBMC would not run them otherwise.
bool needsHandlerList(const UnitCFAs &CFAs, const Options &Opts,
                      llvm::ArrayRef<WovenAutomaton> Woven);

/// Tells the analyses of \p CFAs that other units may call its functions, and change the states of \p Woven.
void allowOtherUnits(UnitCFAs &CFAs, llvm::ArrayRef<WovenAutomaton> Woven);

/// Returns the names of the used or defined functions in \p Decls whose calls a trigger of \p A names.
llvm::StringSet<>
findObservedFunctions(const Automaton &A,
                      llvm::ArrayRef<const clang::ValueDecl *> Decls);

/// Declares the allocators and exits of the C library that the automata
/// observe. Another unit may pass a pointer to one of them, and an indirect
/// call is compared only with declared functions.
void declareIndirectCallees(UnitWeave &Unit);

/// Reports the \p Sites that take a function of another unit for unknown code.
void reportCallsOfOtherUnits(UnitWeave &Unit, llvm::ArrayRef<Site> Sites);

/// Reports, as gaps and as caveats, why the separately transformed units may
/// not mean what the merged program means. \p WithSites holds the indices of the
/// functions in which an automaton acts.
void reportLimitsOfUnits(UnitWeave &Unit, UnitCFAs &CFAs,
                         llvm::ArrayRef<unsigned> WithSites);

} // namespace transver

#endif
