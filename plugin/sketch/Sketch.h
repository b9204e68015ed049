//===- Sketch.h - A program with holes for a proof --------------*- C++ -*-===//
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

#ifndef TRANSVER_SKETCH_SKETCH_H
#define TRANSVER_SKETCH_SKETCH_H

#include "code/Code.h"
#include "sketch/Formula.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"

namespace transver {

/// A side-effect-free integer expression that invariants and ranking functions
/// at a loop head (cut point) may use.
struct Term {
  enum class Role {
    Variable,  ///< a variable or a memory cell
    Offset,    ///< the offset of a pointer in its object
    Object,    ///< the identity of the object that a pointer points into
    Constant,  ///< an integer constant; Code holds its digits
    Side,      ///< any other operand of a comparison
    Measure,   ///< a candidate ranking function
    Condition, ///< a candidate invariant
    /// an arbitrary fixed index, for invariants about all array elements
    AnyIndex,
    /// For liveness: nonzero while the automaton is in a pending state. Only
    /// iterations that start there must decrease the ranking function.
    Waits,
    /// For liveness: the counter of automaton/Liveness.h. Iterations that
    /// change it need not decrease the ranking function.
    Turns
  };
  Role Is = Role::Side;
  std::string Code;     ///< the expression in the sketch
  std::string Spelling; ///< the expression as shown to the user
  /// The expression in the user's program, with each variable between ` and '.
  /// Empty if it cannot be written there.
  std::string Source;
  int Bits = 32;
  bool IsUnsigned = false;
  bool Changes = false; ///< True if the value may change between iterations.
  bool IsGiven = false; ///< supplied by the user or a witness
  /// True if the term depends on the arbitrary array index (Role::AnyIndex).
  bool OfIndex = false;
  bool IsIndex = false; ///< used as an array index in the loop
  /// True if the term describes a pointer, so that a verifier can evaluate it
  /// but an executed program cannot.
  bool OfPointer = false;

  /// Returns Source with each variable printed by Spell.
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

/// Appends Steps to Written, the form that a sketch stores: each step is
/// followed by a comma.
inline void serializeSteps(const Code &Steps, std::string &Written) {
  if (!Steps.empty())
    Written += c::quote("$0, ", Steps).str();
}
inline Code deserializeSteps(llvm::StringRef Written) {
  return Written.empty() ? Written : Written.drop_back(2);
}

/// A point at which the proof cuts the program's cycles.
struct CutPoint {
  enum class Kind {
    Loop,
    Label, ///< the target of a backward `goto`
    /// The entry of a recursive function. The next cut point is its Result.
    Function,
    /// The returns of a recursive function. Values "at entry" are those at the
    /// start of the same call.
    Result
  };
  Kind Is = Kind::Loop;
  std::string Function, File;
  int Line = 0;
  /// Serialized steps that havoc everything the loop may modify.
  std::string Havoc;
  /// The loop condition in the format of Term::Source; "1" for a label.
  std::string Guard;
  std::vector<Term> Terms;
  std::vector<Comparison> Comparisons;
  /// Code for checking a user-supplied transition invariant: the declarations
  /// of the saved copies that it refers to, steps that reset them, steps that
  /// may save them, and a test that they equal the current state.
  std::string Copies, Forget, MaySave, Recurs;

  /// Returns the current value of term I, folding constants.
  Formula now(unsigned I) const;
  Formula formula(const Comparison &C) const {
    return {C.Op, now(C.Left), now(C.Right)};
  }
  /// Returns the index of the first term with this role, or -1.
  int find(Term::Role Is) const;
  /// Prints F for the user.
  std::string toSource(const Formula &F) const;
  /// Returns the location, such as `list.c:9`.
  std::string where() const;
};

enum class Hole : char {
  Statics = 's', ///< declarations before the function
  Ghosts = 'g',  ///< declarations at the start of the function
  /// On entry to the loop; in a recursive function, before the body runs.
  Reset = 'r',
  /// Before the loop condition; in a recursive function, decides whether the
  /// body runs.
  Head = 'h',
  /// After the loop condition was true; in a recursive function, replaces the
  /// body.
  Begin = 'b',
  /// After the loop condition was false; in a recursive function, where the
  /// body returns.
  Leave = 'l',
  After = 'x', ///< the loop was left in any way
  /// The size of a large array. This hole carries that size in place of the
  /// index of a cut point.
  Length = 'n'
};
/// Returns the identifier that represents a hole in the program.
std::string hole(uint64_t Place, Hole Which);
constexpr char HolePrefix[] = "__transver_hole_";

struct Sketch {
  std::string Text;
  std::vector<CutPoint> Places;
  bool ChecksTermination = false;  ///< each loop needs a ranking function
  bool ChecksReachability = false; ///< reach_error() must be unreachable
  /// the program queries the verifier about pointer validity
  bool QueriesValidity = false;
  /// True if `loop-abstraction=exact` yields a more precise, more expensive
  /// sketch.
  bool HasMoreExact = false;
  /// The number of pointer fields that may link a list or tree
  /// (induction/Links.h).
  int Links = 0;
  int UnwindBound =
      0; ///< the unwinding bound for loops that are not abstracted
  std::vector<std::string> Constants; ///< the program's constants, in decimal
  std::vector<std::string> Trusted;   ///< functions assumed to return
  /// rejected candidates, each with the reason
  std::vector<std::string> Unused;
  /// If not empty, the reason why no sketch could be generated.
  std::string Refused;

  /// Serializes the sketch as one line of JSON followed by the program.
  std::string write() const;
  static llvm::Expected<Sketch> read(llvm::StringRef Written);
};

} // namespace transver

#endif
