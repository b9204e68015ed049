//===- ScanfCalls.h - Specialization of scanf for constant formats -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A general model of `scanf` interprets the format at run time, which few
// verifiers can handle. A call with a constant format, such as
//
//     scanf("%d,%ld", &a, &b)
//
// is therefore redirected to a function generated for that format:
//
//     int wanted = any();
//     if (wanted <= 0) return wanted < 0 ? EOF : 0;
//     *(int *)a = any();
//     if (wanted <= 1) return 1;
//     *(long *)b = any();
//     return 2;
//
// The function consumes the same inputs in the same order as the general model
// in utils/models/iso/stdio.c, so that a verifier's counterexample can be replayed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_SCANFCALLS_H
#define TRANSVER_PASSES_LINK_SCANFCALLS_H

#include "passes/link/Rewrites.h"

namespace transver {

/// Redirects the calls of scanf, fscanf and sscanf with a supported constant format.
void specializeScans(RewrittenUnit &Unit);

/// The model helpers that the generated functions may call.
inline const llvm::StringRef ScanHelpers[] = {
    "__model_input",        "__model_scan_begins",    "__model_scan_ends",
    "__model_scan_letters", "__model_scan_count",     "__model_reads_text",
    "__model_scans",        "__model_scan_new_string"};

} // namespace transver

#endif
