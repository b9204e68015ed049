//===- Scans.h - Formatted input, one function for each format --*- C++ -*-===//
//
// What `scanf` does depends on a text that it reads as it goes, and few verifiers
// can follow that. Where the format is known it is read here: the call
//
//     scanf("%d,%ld", &a, &b)
//
// calls a function that does what this format says, and nothing else:
//
//     int wanted = any();
//     if (wanted <= 0) return wanted < 0 ? EOF : 0;
//     *(int *)a = any();
//     if (wanted <= 1) return 1;
//     *(long *)b = any();
//     return 2;
//
// It asks for the same inputs in the same order as the world's body of `scanf`
// (utils/models/iso/stdio.c), so a run with the real library can be given what a
// verifier has found.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_LINK_SCANS_H
#define TRANSVER_LINK_SCANS_H

#include "link/UnitText.h"

namespace transver {

/// Adds to Calls those of which the format is known, and what they call instead.
/// Functions: those are added, to stand before the unit.
void findScans(clang::ASTContext &Context, std::string &Functions,
               OtherCallees &Calls);

/// The world's functions that these may call.
inline const llvm::StringRef ScanHelpers[] = {
    "__world_input",        "__world_scan_begins", "__world_scan_ends",
    "__world_scan_letters", "__world_scan_count",  "__world_reads_text"};

} // namespace transver

#endif
