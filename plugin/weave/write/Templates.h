//===- Templates.h - Caching the code of similar sites ----------*- C++ -*-===//
//
// Most sites of a transition produce the same code except for their operands.
// The tree is therefore built once per transition, with a hole for each capture
// and each site-dependent building block, and only the holes are filled per
// site.
//
// Memory accesses are the most frequent sites and have a second cache. If a
// reaction depends only on the location of one lvalue, it is built once per
// lvalue shape (LValuePath.h), with holes for the pointer, the indices, the
// offset and the size.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_TEMPLATES_H
#define TRANSVER_WEAVE_WRITE_TEMPLATES_H

#include "weave/write/Firing.h"
#include "weave/write/LValuePath.h"
#include <map>
#include <optional>

namespace transver {

/// Returns true if \p E is `sizeof(*$n)`.
bool isPointeeSize(const CExpr &E);

/// Returns true if the node \p E itself, regardless of its operands, must be
/// translated separately for each site.
bool dependsOnSite(const CExpr &E, const Ghosts &G);

/// Returns the matching transition of \p S if it is the only one and is taken
/// unconditionally, and null otherwise.
const Alternative *certainAlternative(const Site &S);

/// Returns the matching transition of \p S if its code can be cached, and null
/// otherwise. It must be unconditional, the automaton must have a single state
/// and no set variables or per-loop instances, and explain=yes must be off.
const Alternative *templateOf(const Site &S, const UnitWeave &Unit);

/// The code of one transition, with holes for its site-dependent parts.
class SiteTemplate {
public:
  /// Builds the template by calling \p Write on \p F.
  SiteTemplate(Firing F, llvm::function_ref<Code(Firing &)> Write);

  /// During construction, returns the hole for \p E, or for Firing::where() if
  /// \p E is null.
  Code holeFor(const CExpr *E);
  /// Instantiates the template for the site of \p F.
  Code fill(Firing &F) const;

  /// True if the template depends only on the address and size of at most one
  /// lvalue. LValue is the number of that capture.
  bool DependsOnlyOnLValue = true;
  std::optional<unsigned> LValue;

private:
  void noteDependencies(const CExpr &E, const Ghosts &G);

  llvm::SmallVector<std::pair<const CExpr *, std::string>, 4>
      Holes; ///< Each hole's expression and its spelling.
  Code Tree;
  std::string Problem; ///< A failure that applies to every site.
};

/// Lets lvalues with the same structure (shape), such as `p->a` and `q->b`,
/// share generated code. The parts in which they differ become placeholders.
class ShapeHoles {
public:
  /// \p IsCall is true if the code goes into a helper function.
  explicit ShapeHoles(bool IsCall) : IsCall(IsCall) {}

  /// Computes the shape of \p E. Returns false if the code for \p E cannot be
  /// cached by shape.
  bool take(const clang::Expr *E, const Operands &Program);

  /// The cache key; equal for lvalues of the same shape.
  llvm::SmallVector<uint64_t, 12> Key;
  /// True if the generated code depends on more than the lvalue's structure and
  /// therefore cannot be shared.
  bool Missed = false;

  Code value(const clang::Expr *E);
  Code offset(uint64_t Bytes);
  Code size(uint64_t Bytes);
  /// Returns the hole for the site's source location.
  static Code place();
  /// Instantiates \p Template for this lvalue.
  Code fill(const Code &Template, const Code &Place, const Operands &Program,
            const OperandText &Text) const;

private:
  /// Returns true if the access size is part of the cache key rather than a
  /// placeholder. It is a constant inside a helper function, and size 1 is
  /// special because the nondeterministic offset BELOW(1) folds to 0.
  bool hasFixedSize() const { return IsCall || Size == 1; }

  bool IsCall;
  /// The indices in reverse order, followed by the root pointer or variable.
  llvm::SmallVector<const clang::Expr *, 4> Values;
  uint64_t Offset = 0, Size = 0;
};

/// The template caches of a unit.
struct SiteTemplates {
  /// Keyed by automaton and transition.
  std::map<std::pair<unsigned, const Transition *>, SiteTemplate> ByTransition;
  /// Keyed by ShapeHoles::Key. Empty code means that the shape is not
  /// cacheable.
  llvm::StringMap<Code> ByShape;
};

} // namespace transver

#endif
