//===- Templates.h - Caching the code of similar sites ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

/// Returns true if an operand that \p Alt captures at \p S has a floating type.
bool capturesFloat(const Site &S, const Alternative &Alt);

/// Returns the matching transition of \p S if its code can be cached, and null
/// otherwise. It must be unconditional, the automaton must have a single state
/// and no set variables or per-loop instances, and explain=yes must be off.
const Alternative *templateOf(const Site &S, const UnitWeave &Unit);

/// The generated code of one automaton transition, with placeholders (holes)
/// for the parts that differ between the operations that the transition
/// matches.
class SiteTemplate {
public:
  /// Builds the template for the transition F.Alt.
  explicit SiteTemplate(const Firing &F);

  /// Returns the placeholder that stands for the automaton expression \p E in
  /// the template, or for the source location of the site if \p E is null.
  /// Called only while the template is being built.
  Code holeFor(const CExpr *E);
  /// Returns the code for the site F.S, by filling in the template's
  /// placeholders.
  Code fill(Firing &F);

  /// DependsOnlyOnLValue is true if the template depends on nothing at a site
  /// but the address and size of at most one captured lvalue. LValue is the
  /// number of that capture, if there is one.
  bool DependsOnlyOnLValue = true;
  std::optional<unsigned> LValue;

private:
  const Code &buildTree(Firing F, unsigned Ones);
  void noteDependencies(const CExpr &E, const Ghosts &G);

  /// For each placeholder, the automaton expression that it stands for and
  /// the text of that expression.
  llvm::SmallVector<std::pair<const CExpr *, std::string>, 4> Holes;
  /// The variants of the code. A key has a bit for each of the first MaxOnes
  /// placeholders, which is set if the variant has the constant 1 in its place.
  llvm::SmallDenseMap<unsigned, Code, 2> Trees;
  static constexpr unsigned MaxOnes = 8;
  unsigned CurrentOnes = 0; ///< The key of the variant that is being built.
  /// The reason why the transition cannot be translated at any site, or an
  /// empty string.
  std::string Problem;
};

/// Lets lvalues with the same structure (shape), such as `p->a` and `q->b`,
/// share generated code. The parts in which they differ become placeholders.
class ShapeHoles {
public:
  /// \p IsCall is true if the code goes into a helper function.
  explicit ShapeHoles(bool IsCall) : IsCall(IsCall) {}

  /// Analyzes the lvalue \p E and appends a description of its structure to
  /// Key. Returns false if the code for \p E cannot be shared with other
  /// lvalues.
  bool take(const clang::Expr *E, const Operands &Program);

  /// The cache key for the generated code. It is equal for lvalues with the
  /// same structure.
  llvm::SmallVector<uint64_t, 12> Key;
  /// True if the generated code depends on more than the lvalue's structure and
  /// therefore cannot be shared.
  bool Missed = false;

  Code value(const clang::Expr *E);
  Code offset(uint64_t Bytes);
  Code size(uint64_t Bytes);
  /// Returns the hole for the site's source location.
  static Code place();
  /// Returns \p Template with its placeholders replaced by the source location
  /// \p Place and by the pointer, indices, offset and size of the analyzed
  /// lvalue.
  Code fill(const Code &Template, const Code &Place, const Operands &Program,
            const OperandText &Text) const;

private:
  /// Returns true if the size of the access is part of the cache key rather
  /// than a placeholder. That is necessary inside a helper function, where the
  /// size is a constant. It is also necessary for size 1, because BELOW(1), a
  /// nondeterministic offset into the access, is folded to 0.
  bool hasFixedSize() const { return IsCall || Size == 1; }

  bool IsCall;
  /// The index expressions of the lvalue in reverse order, followed by the
  /// pointer or variable from which the access starts.
  llvm::SmallVector<const clang::Expr *, 4> Values;
  uint64_t Offset = 0, Size = 0;
};

/// The caches that let similar sites in a translation unit reuse generated
/// code.
struct SiteTemplates {
  /// The cached code of each transition, keyed by automaton index and
  /// transition.
  std::map<std::pair<unsigned, const Transition *>, SiteTemplate> ByTransition;
  /// The cached code for memory accesses, keyed by the structure of the lvalue
  /// (ShapeHoles::Key). Empty code means that the code for that structure
  /// cannot be reused.
  llvm::StringMap<Code> ByShape;
};

} // namespace transver

#endif
