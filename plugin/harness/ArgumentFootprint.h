//===- ArgumentFootprint.h - Footprints of arguments -*- C++ -*-===//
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

#ifndef TRANSVER_HARNESS_ARGUMENTFOOTPRINT_H
#define TRANSVER_HARNESS_ARGUMENTFOOTPRINT_H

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
    Pointers ///< It has pointers, through which more memory is reachable.
  };
  /// A pointer to \p To may point into a larger object. Returns what the rest
  /// of that object may contain.
  Content getEnclosingContent(clang::QualType To) const;
  /// Returns the type of the complete object that all calls pass as parameter
  /// \p I of \p F: the pointee type or an array of it. Returns a null type if
  /// it is unknown.
  clang::QualType objectAt(const clang::FunctionDecl &F, unsigned I) const;
  /// Whether \p F may receive a writable address as a variadic argument or as
  /// an integer.
  bool hasUntypedAddresses(const clang::FunctionDecl &F) const;
  /// Whether a callback passed to \p F may have side effects, so that the
  /// number of its calls matters.
  bool hasCallbackWithEffects(const clang::FunctionDecl &F) const;

private:
  class Finder;
  struct Calls {
    int OtherUses = 0; ///< The number of references that are not direct calls.
    bool HasVariadicAddress = false, HasEffects = false, HasWideNumber = false;
    llvm::DenseMap<unsigned, const clang::Type *> Objects;
  };
  llvm::DenseMap<const clang::Decl *, Calls> Functions;
  /// The results of the analysis, by canonical pointee type.
  llvm::DenseMap<const clang::Type *, Content> Wider;
  bool HasAddressesAsNumbers = false;
  /// The source and target pointee types of each pointer cast.
  std::vector<std::pair<const clang::Type *, const clang::Type *>> Casts;
};

} // namespace transver

#endif
