//===- Prove.h - What one function needs, and whether that suffices -*- C++ -*-===//
//
// The steps of the trace are gone through in their order. A check that may fail is, in this
// order:
//
//   - the function's own fault if it fails whenever control comes there, as where a callee
//     is passed `NULL`: a suspect, which a run has to confirm;
//   - a need, if something can be asked of callers with which it holds;
//   - open.
//
// A function is proved if none is a suspect or open.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_PROVE_H
#define TRANSVER_PRECOND_PROVE_H

#include "SymbolicExecutor.h"
#include "llvm/Support/JSON.h"

namespace transver::precond {

/// The answer about F, as utils/driver/project/Modular.h describes it. Tell gets one as soon as there
/// is one, and perhaps a better one later.
void prove(Project &Units, const Question &Q, const llvm::Function &F,
           Deadline Until, llvm::function_ref<void(llvm::json::Object)> Tell);

} // namespace transver::precond

#endif
