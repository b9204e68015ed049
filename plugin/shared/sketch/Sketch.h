//===- Sketch.h - A program with holes for a proof --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The sketch is the interface between the plugin, which knows what a loop may
// modify and which expressions are valid at its head, and the driver, which
// searches for invariants. It consists of the program with holes at each loop,
//
//     RESET; while ((HEAD, i < n) ? (BEGIN, 1) : (LEAVE, 0)) i++; AFTER;
//
// and, for each loop, the *terms* that claims may use, here i and n. The plugin
// writes the sketch once; the driver fills the holes for each candidate proof
// (Fill.h) without running a compiler.
//
// This directory does not depend on Clang, because the driver links it too.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_SKETCH_SKETCH_H
#define TRANSVER_SHARED_SKETCH_SKETCH_H

#include "shared/code/Code.h"
#include "shared/sketch/Formula.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"

namespace transver {

/// A side-effect-free integer expression that invariants and ranking functions
/// at a loop head (cut point) may use.
struct Term {
  enum class Role {
    Variable,  ///< A variable or a memory cell.
    Offset,    ///< The offset of a pointer in its object.
    Object,    ///< The identity of the object that a pointer points into.
    Constant,  ///< An integer constant, whose digits are in Code.
    Side,      ///< An operand of a comparison that has none of the roles above.
    Measure,   ///< A candidate ranking function.
    Condition, ///< A candidate invariant.
    /// An arbitrary but fixed array index, used to state invariants about all
    /// elements of an array.
    AnyIndex,
    /// For a liveness property: a value that is nonzero while the property
    /// automaton is in a pending state. Only iterations that start in such a
    /// state must decrease the ranking function.
    Waits,
    /// For a liveness property: the ghost counter Liveness::Turns
    /// (automaton/Liveness.h). Iterations that change the counter need not
    /// decrease the ranking function.
    Turns
  };
  Role Is = Role::Side;
  /// The C expression as it is evaluated in the abstracted program.
  std::string Code;
  std::string Spelling; ///< The expression as shown to the user.
  /// The expression as it would be written in the user's program, with each
  /// variable enclosed between a backquote and an apostrophe. Empty if the
  /// expression cannot be written in that program.
  std::string Source;
  int Bits = 32;
  bool IsUnsigned = false;
  bool Changes = false; ///< True if the value may change between iterations.
  bool IsGiven = false; ///< True if the user or a witness supplied the term.
  /// True if the term depends on the arbitrary array index (Role::AnyIndex).
  bool OfIndex = false;
  bool IsIndex = false; ///< True if the loop uses the term as an array index.
  /// True if the term inspects a pointer with CBMC's primitives, so that it
  /// cannot be evaluated when the program is executed natively.
  bool OfPointer = false;

  /// Returns Source with each variable printed by \p Spell.
  std::string
  source(llvm::function_ref<std::string(llvm::StringRef)> Spell) const;
  std::string source() const;
};

/// A comparison of two terms that occurs in the program.
struct Comparison {
  int Left = 0, Right = 0;
  Formula::Op Op = Formula::Op::Less; ///< Less, AtMost, Equal or Unequal
  /// True if the comparison occurs inside the loop.
  bool IsOwn = false;
};

/// Appends the comma-separated C expressions \p Steps to \p Written, followed
/// by a comma. A sketch stores sequences of side effects in this form.
inline void serializeSteps(const Code &Steps, std::string &Written) {
  if (!Steps.empty())
    Written += c::quote("$0, ", Steps).str();
}
inline Code deserializeSteps(llvm::StringRef Written) {
  return Written.empty() ? Written : Written.drop_back(2);
}

/// A loop head, backward `goto` target or recursive function at which
/// invariants are checked. Every cycle in the abstracted control flow passes
/// through a cut point.
struct CutPoint {
  enum class Kind {
    Loop,
    Label, ///< The target of a backward `goto`.
    /// The entry of a recursive function. The next cut point in Sketch::Places
    /// has the kind Result and belongs to the same function.
    Function,
    /// The returns of a recursive function. Values "at entry" are those at the
    /// start of the same call.
    Result
  };
  Kind Is = Kind::Loop;
  std::string Function, File;
  int Line = 0;
  /// C expressions that havoc everything the loop may modify, in the format of
  /// serializeSteps().
  std::string Havoc;
  /// The loop condition in the format of Term::Source, or "1" if the cut point
  /// has no condition.
  std::string Guard;
  std::vector<Term> Terms;
  std::vector<Comparison> Comparisons;
  /// C code for checking a user-supplied transition invariant, which refers to
  /// variable values saved in an earlier iteration. Copies declares the ghost
  /// variables for the saved values, Forget marks them as not saved, MaySave
  /// nondeterministically saves them, and Recurs tests whether they equal the
  /// current values.
  std::string Copies, Forget, MaySave, Recurs;

  /// Returns a formula for the current value of the term with index \p I. For a
  /// constant term, the formula is the constant itself.
  Formula now(unsigned I) const;
  Formula formula(const Comparison &C) const {
    return {C.Op, now(C.Left), now(C.Right)};
  }
  /// Returns the index of the first term with this role, or -1.
  int find(Term::Role Is) const;
  /// Prints \p F for the user.
  std::string toSource(const Formula &F) const;
  /// Returns the location, such as `list.c:9`.
  std::string where() const;
};

enum class Hole : char {
  Statics = 's', ///< Declarations before a recursive function.
  /// Declarations of ghost variables at the start of the function.
  Ghosts = 'g',
  /// Code that runs on entry to the loop or, in a recursive function, before
  /// the function's body.
  Reset = 'r',
  /// Code that runs before the loop condition. In a recursive function, an
  /// expression that decides whether the function's body runs.
  Head = 'h',
  /// Code that runs after the loop condition was true. In a recursive function,
  /// code that runs instead of the function's body.
  Begin = 'b',
  /// Code that runs after the loop condition was false or, in a recursive
  /// function, when the function's body returns.
  Leave = 'l',
  After = 'x', ///< Code that runs after the loop was left in any way.
  /// The declared size of a large array. The identifier of this hole contains
  /// that size where other holes contain the index of a cut point.
  Length = 'n'
};
/// Returns the identifier that represents a hole in the program.
std::string hole(uint64_t Place, Hole Which);
constexpr char HolePrefix[] = "__transver_hole_";

struct Sketch {
  std::string Text;
  std::vector<CutPoint> Places;
  /// True if each loop needs a ranking function.
  bool ChecksTermination = false;
  /// True if reach_error() must be proved unreachable.
  bool ChecksReachability = false;
  /// True if the program calls the verifier's pointer validity test.
  bool QueriesValidity = false;
  /// True if `loop-abstraction=exact` yields a more precise, more expensive
  /// sketch.
  bool HasMoreExact = false;
  /// The number of pointer fields that may link a list or tree
  /// (passes/induction/Links.h).
  int Links = 0;
  /// The unwinding bound for the loops that are not abstracted.
  int UnwindBound = 0;
  /// The program's integer literals, in decimal.
  std::vector<std::string> Constants;
  /// The names of the unknown external functions that are assumed to return.
  std::vector<std::string> Trusted;
  /// The user-supplied invariants and ranking functions that were rejected,
  /// each followed by the reason.
  std::vector<std::string> Unused;
  /// If not empty, the reason why no sketch could be generated.
  std::string Refused;

  /// Serializes the sketch as one line of JSON followed by the program.
  std::string write() const;
  static llvm::Expected<Sketch> read(llvm::StringRef Written);
};

} // namespace transver

#endif
