//===- ExternalStubs.h - Bodies for functions that nobody knows -*- C++ -*-===//
//
// A function that has a body neither in the program nor in the world
// (link/Models.h), and of which the library's table says nothing, is given one
// that does what such functions do mostly. It returns, with any result: a pointer is
// null, or leads to a new object of any content, and so do the pointers in that. It may
// have changed all that its arguments lead to (Surroundings.h), called functions that it
// was handed, and kept or released blocks, so none of these is lost. Where the body cannot
// do all of that it has a bound (shared/ModelLimits.h). What it leaves alone, other variables
// above all, is an assumption, and whoever draws conclusions says so.
//
// Where the user says by a word what the function does (support/Library.h), the body
// does that, and nothing is assumed.
//
// An input of the program that has a name which few engines know
// (`__VERIFIER_nondet_u32`) gets a body that asks for it by the usual name. There
// is nothing assumed in that.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_EXTERNALSTUBS_H
#define TRANSVER_HARNESS_EXTERNALSTUBS_H

#include "harness/PointerUses.h"
#include "clang/AST/Decl.h"
#include <string>

namespace transver {

/// Whether F, which has no body, is one of which nothing is known, or an input by
/// another name.
bool isAssumed(const clang::FunctionDecl &F);

/// Adds a definition of F to the text Before the program or to that Behind it, if one can
/// be written. It stands under a line marker `<models>/F()` that names it, or `<models>/F`
/// for an input. If it gives pointers it has a marker `<models>/+F`.
/// HasBounds: it is for proofs, and says where it stops.
void addAssumedBody(const clang::FunctionDecl &F, const PointerUses &Uses,
                    bool HasBounds, std::string &Before, std::string &Behind);

/// What these call of the world (utils/models/memory.c), beside OpaqueNames.
inline const llvm::StringRef AssumedHelpers[] = {
    "__world_object", "__world_makes", "__world_hands"};

/// A definition of a verifier's word (support/Library.h) as the program declares
/// it, with the name that it has in the world (support/ModelCode.h).
std::string wordBody(const clang::FunctionDecl &F);

/// Whether the program uses F and never declares it, so that the definition has
/// to come first.
bool isOnlyUsed(const clang::FunctionDecl &F);

} // namespace transver

#endif
