//===- Hardware.h - The environment of bare-metal programs ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Rewrites firmware so that verifiers, and executions without the device, see
// what the hardware and interrupt handlers may do:
//
// - A read of a volatile object yields an input. Local variables whose address
//   is not taken are ordinary memory.
// - A volatile access to a numeric address goes to a scratch object.
// - Assembly code without an effect on memory is removed, and its outputs are
//   inputs.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_HARDWARE_H
#define TRANSVER_PASSES_LINK_HARDWARE_H

#include "passes/link/UnitText.h"

namespace transver {

/// Appends the rewrites to \p Edits, and the helpers that they call to \p
/// Functions, which must precede the unit. If \p HasBounds, a volatile read
/// that cannot become an input is marked as a model limit.
void modelHardware(clang::ASTContext &Context, const TokenBuffer &Tokens,
                   bool HasBounds, std::string &Functions, Replacements &Edits);

/// Appends rewrites that spell out what verifiers would not know of the target:
/// the values of characters above 127 and, on bare metal, the sizes of enums.
void spellOutDataModel(clang::ASTContext &Context, const TokenBuffer &Tokens,
                       Replacements &Edits);

} // namespace transver

#endif
