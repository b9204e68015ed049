//===- ExternalStubs.h - Stubs for undefined functions ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A function that has no definition, no library model (passes/link/Models.h)
// and no entry in the library table gets a stub with the behavior of a typical
// function. The stub returns an arbitrary value, in which each pointer is null
// or points to a new object with arbitrary contents. It havocs the memory
// reachable from its arguments (ArgumentFootprint.h), may invoke callbacks, and
// lets pointer arguments escape. Where it cannot cover all of this, it reaches
// a model limit (shared/ModelLimits.h). That the function has no other effects,
// in particular on globals, is an assumption, which the verdict states.
//
// If the user's library file describes the function (support/Library.h), the
// stub implements that description and nothing is assumed.
//
// An input function with a nonstandard name, such as `__VERIFIER_nondet_u32`,
// gets a stub that calls the standard one. This involves no assumption either.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_ENTRY_EXTERNALSTUBS_H
#define TRANSVER_PASSES_ENTRY_EXTERNALSTUBS_H

#include "passes/entry/PointerUses.h"
#include "clang/AST/Decl.h"
#include <string>

namespace transver {

/// Whether a stub must be generated for \p F. That is the case for an undefined
/// function that is unknown to the plugin or is described in the user's library
/// file, and for an input function with a nonstandard name.
bool needsStub(const clang::FunctionDecl &F);

/// Generates a stub for \p F, if its types are supported, and appends it to the
/// source that goes \p Before or \p After the unit. Its line marker is
/// `<models>/F()` if the behavior is guessed, `<models>/F(*)` if the user
/// describes it, and `<models>/F` for an input function. A guessed stub that
/// creates pointers also contains the marker `<models>/+F`. If \p HasBounds is
/// true, the stub marks its model limits, as proofs require.
void emitStub(const clang::FunctionDecl &F, const PointerUses &Uses,
              bool HasBounds, std::string &Before, std::string &After);

/// The helper functions from utils/models/memory.c that stubs may call, in
/// addition to those listed in OpaqueNames.
inline const llvm::StringRef StubHelpers[] = {
    "__model_object", "__model_makes", "__model_hands", "__model_allocate"};

/// Returns a C definition of the verifier builtin \p F, an assertion or
/// assumption function (support/Library.h). The definition matches the
/// program's declaration of \p F, and has the name that nameInModel() returns
/// (support/ModelCode.h).
std::string emitVerifierBuiltin(const clang::FunctionDecl &F);

/// Whether \p F is called without a prior declaration. Its stub must then
/// precede the translation unit.
bool isImplicitlyDeclared(const clang::FunctionDecl &F);

} // namespace transver

#endif
