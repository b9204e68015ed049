//===- Templates.h - Sites that differ in their operands --------*- C++ -*-===//
//
// Nearly all sites of a transition are the same tree but for what comes from the program. So
// the tree is built once, with a hole for each capture and each building block that looks at
// the site, and for a site only these are written.
//
// Accesses to memory are most of all sites, and there is a second step for them: a reaction
// that asks only where one lvalue lies is written once for each shape of an lvalue
// (LValuePath.h), with holes for its pointer, its indices and two numbers.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_TEMPLATES_H
#define TRANSVER_WEAVE_WRITE_TEMPLATES_H

#include "weave/write/Firing.h"
#include "weave/write/LValuePath.h"
#include <map>

namespace transver {

/// Whether E is `sizeof(*$n)`.
bool isPointeeSize(const CExpr &E);

/// Whether E itself, and not only a part of it, is written anew for each site.
bool dependsOnSite(const CExpr &E, const Ghosts &G);

/// The only alternative of S, if it is taken in any case; else null.
const Alternative *certainAlternative(const Site &S);

/// The only alternative of S if there can be a template for it: it is taken in any case,
/// by an automaton without states, sets or instances, and nothing is explained. Else null.
const Alternative *templateOf(const Site &S, const UnitWeave &Unit);

class SiteTemplate {
public:
  /// Write gives the tree of the firing's transition.
  SiteTemplate(Firing F, llvm::function_ref<Code(Firing &)> Write);

  /// While it is written: the hole for E; for null, for Firing::where().
  Code holeFor(const CExpr *E);
  /// The tree for the site of F.
  Code fill(Firing &F) const;

  /// Whether it depends on nothing of the program but where, and of what size, one
  /// lvalue is; and then the capture that this is, if there is one.
  bool IsOfLValue = true;
  std::optional<unsigned> LValue;

private:
  void noteWhatIsAsked(const CExpr &E, const Ghosts &G);

  llvm::SmallVector<std::pair<const CExpr *, std::string>, 4>
      Holes; ///< with text
  Code Tree;
  std::string Problem; ///< of each site
};

/// The shape of an lvalue, and the holes that stand for what differs within it.
class ShapeHoles {
public:
  /// IsCall: the reaction stands in a helper.
  explicit ShapeHoles(bool IsCall) : IsCall(IsCall) {}

  /// Takes the shape of E; false if what is written of it depends on more.
  bool take(const clang::Expr *E, const Operands &Program);

  /// Equal for lvalues of one shape.
  llvm::SmallVector<uint64_t, 12> Key;
  /// Something was asked for that is no part of the shape.
  bool Missed = false;

  Code value(const clang::Expr *E);
  Code offset(uint64_t Bytes);
  Code size(uint64_t Bytes);
  /// The argument that says where the site is.
  static Code place();
  /// Template for this lvalue.
  Code fill(const Code &Template, const Code &Place, const Operands &Program,
            const OperandText &Text) const;

private:
  /// A size is a constant in a helper, and BELOW(1) is 0.
  bool isOfOneSize() const { return IsCall || Size == 1; }

  bool IsCall;
  /// The indices, the last one first, and the pointer or variable.
  llvm::SmallVector<const clang::Expr *, 4> Values;
  uint64_t Offset = 0, Size = 0;
};

/// The templates of a unit.
struct SiteTemplates {
  /// By automaton and transition.
  std::map<std::pair<unsigned, const Transition *>, SiteTemplate> OfTransitions;
  /// By the key of a shape; nothing if each site must be written by itself.
  llvm::StringMap<Code> OfShapes;
};

} // namespace transver

#endif
