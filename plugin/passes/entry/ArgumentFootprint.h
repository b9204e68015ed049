//===- ArgumentFootprint.h - Footprints of arguments -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An undefined function may modify all memory that is reachable from its
// arguments. Its stub (ExternalStubs.h) is generated from the parameter types,
// and a pointer type describes only one object. The real footprint can be
// larger: the object may be an array element, the first member of a larger
// struct, or of another type behind a `void *`, and a variadic call has more
// arguments than parameters.
//
// This flow-insensitive, type-based analysis over-approximates which of these
// cases occur in the program.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_ENTRY_ARGUMENTFOOTPRINT_H
#define TRANSVER_PASSES_ENTRY_ARGUMENTFOOTPRINT_H

#include "clang/AST/Decl.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

class ArgumentFootprint {
public:
  /// Analyzes \p Unit.
  explicit ArgumentFootprint(clang::ASTContext &Unit);

  enum class Content {
    Nothing,
    Numbers,
    /// The object contains pointers, through which more memory is reachable.
    Pointers
  };
  /// A pointer to the type \p To may point into a larger object, such as an
  /// array or an enclosing struct. Returns whether the rest of that object may
  /// contain numbers or pointers, or Nothing if there is no larger object.
  Content getEnclosingContent(clang::QualType To) const;
  /// Returns the type of the complete object that all calls pass as parameter
  /// \p I of \p F: the pointee type or an array of it. Returns a null type if
  /// it is unknown.
  clang::QualType objectAt(const clang::FunctionDecl &F, unsigned I) const;
  /// Whether the function \p F may receive the address of writable memory that
  /// its parameter types do not describe: as a variadic argument, or converted
  /// to an integer.
  bool hasUntypedAddresses(const clang::FunctionDecl &F) const;
  /// Whether a callback passed to \p F may have side effects, so that it
  /// matters how often \p F calls the callback.
  bool hasCallbackWithEffects(const clang::FunctionDecl &F) const;

private:
  class Finder;
  struct Calls {
    /// The number of references to the function other than direct calls.
    int OtherUses = 0;
    bool HasVariadicAddress = false, HasEffects = false, HasWideNumber = false;
    llvm::DenseMap<unsigned, const clang::Type *> Objects;
  };
  llvm::DenseMap<const clang::Decl *, Calls> Functions;
  /// For each canonical pointee type, the kind of data in the larger objects
  /// that a pointer to that type may point into.
  llvm::DenseMap<const clang::Type *, Content> Wider;
  bool HasAddressesAsNumbers = false;
  /// The source and target pointee types of each pointer cast.
  std::vector<std::pair<const clang::Type *, const clang::Type *>> Casts;
};

} // namespace transver

#endif
