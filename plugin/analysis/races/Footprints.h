//===- Footprints.h - The memory that threads may share ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Over-approximates the memory that an lvalue designates. An lvalue that names
// a variable has a range of bytes in it. Any other has the objects that the
// points-to analysis finds or, if that fails, all memory whose address is
// taken. Different members of one struct type overlap only inside unions.
//
// An object escapes its thread if it is reachable from a global variable, from
// the argument or result of a thread, or from outside the program.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_RACES_FOOTPRINTS_H
#define TRANSVER_ANALYSIS_RACES_FOOTPRINTS_H

#include "analysis/effects/PointsTo.h"
#include <map>

namespace transver::races {

/// A canonical variable and an offset in bytes.
using Address = std::pair<const clang::VarDecl *, uint64_t>;
/// The pointer parameters whose value is known in one calling context.
using KnownPointers = std::map<const clang::VarDecl *, Address>;

struct Footprint {
  /// The variable, if it is known. It is the running thread's own if it is
  /// automatic or thread-local.
  const clang::VarDecl *Variable = nullptr;
  uint64_t Begin = 0, End = UINT64_MAX; ///< The range in Variable.
  bool IsExact = false;                 ///< The lvalue starts at Begin.
  /// The possible objects; empty if they are unknown.
  PointsTo::Objects Objects;
  /// The struct members that contain the lvalue.
  llvm::SmallVector<const clang::FieldDecl *, 2> Members;

  Address address() const { return {Variable, Begin}; }
};

/// Returns true if all threads see the same instance of \p V.
inline bool isGlobal(const clang::VarDecl &V) {
  return V.hasGlobalStorage() && !V.getTLSKind();
}

/// Returns true if \p E, without casts, calls an allocator of the library.
bool isAllocation(const clang::Expr *E);

/// If \p Pointer is null or the address of a function or of a global variable at file
/// scope, returns an expression for it that is valid at the end of the unit.
/// Otherwise returns an empty string.
std::string spellConstantAddress(const clang::Expr *Pointer,
                                 clang::ASTContext &Context);

class Footprints {
public:
  explicit Footprints(UnitCFAs &Unit) : Unit(Unit) {}

  /// Runs the points-to and escape analyses. \p Passed are the arguments that
  /// are passed to new threads.
  void analyzePointers(llvm::ArrayRef<const clang::Expr *> Passed);

  Footprint of(const clang::Expr *LValue, const KnownPointers &Known);
  /// Returns the footprint of `*Pointer`.
  Footprint at(const clang::Expr *Pointer, const KnownPointers &Known);
  /// Returns the whole objects that \p Pointer may point into.
  Footprint around(const clang::Expr *Pointer, const KnownPointers &Known);
  Footprint of(const clang::VarDecl &V);

  /// Returns the variables that \p F may be in; null stands for other memory.
  std::vector<const clang::VarDecl *> variablesOf(const Footprint &F) const;

  /// Returns true if more than one thread may access \p F.
  bool escapes(const Footprint &F) const;
  /// Returns true if \p A in one thread may overlap \p B in another.
  bool mayOverlap(const Footprint &A, const Footprint &B) const;

  /// Two structs of one type may overlap partly, as parts of a union or by placesStruct().
  bool StructsMayOverlap = false;

private:
  /// Restricts \p F to the object of type \p T at \p Offset in it.
  void narrow(Footprint &F, uint64_t Offset, clang::QualType T) const;
  uint64_t sizeOf(clang::QualType T) const;

  UnitCFAs &Unit;
  std::optional<PointsTo> Pointers;
  PointsTo::Objects Escaped;
};

/// Returns true if \p Cast places a struct at a computed offset among other objects.
bool placesStruct(const clang::CastExpr &Cast);

} // namespace transver::races

#endif
