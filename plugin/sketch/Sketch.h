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

/// A side-effect-free integer expression that is valid at a cut point.
struct Term {
  enum class Role {
    Variable,  ///< a variable or a memory cell
    Offset,    ///< the offset of a pointer in its object
    Object,    ///< the identity of the object that a pointer points into
    Constant,  ///< Code holds its digits
    Side,      ///< any other operand of a comparison
    Measure,   ///< a candidate ranking function
    Condition, ///< a candidate invariant
    AnyIndex,  ///< an arbitrary fixed index, for universal claims
    Waits,     ///< only iterations that start with this nonzero count ...
    Turns      ///< ... and only if they preserve this (automaton/Liveness.h)
  };
  Role Is = Role::Side;
  std::string Code;  ///< the expression in the sketch
  std::string Words; ///< the expression as shown to the user
  /// The expression in the user's program, with each variable between ` and '.
  /// Empty if it cannot be written there.
  std::string Source;
  int Bits = 32;
  bool IsUnsigned = false;
  bool Changes = false;   ///< may change between iterations
  bool IsGiven = false;   ///< supplied by the user or a witness
  bool OfIndex = false;   ///< depends on the AnyIndex term
  bool IsIndex = false;   ///< used as an array index in the loop
  bool OfPointer = false; ///< available to a verifier but not in an execution

  /// Returns Source with each variable printed by Spell.
  std::string
  source(llvm::function_ref<std::string(llvm::StringRef)> Spell) const;
  std::string source() const;
};

/// A comparison of two terms that occurs in the program.
struct Comparison {
  int Left = 0, Right = 0;
  Formula::Op Op = Formula::Op::Less; ///< Less, AtMost, Equal or Unequal
  bool IsOwn = false;                 ///< it occurs inside the loop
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
    Label,    ///< the target of a backward `goto`
    Function, ///< the entry of a recursive function; its Result follows it
    Result    ///< its returns; AtEntry refers to the entry of that call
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
  /// For a given transition invariant: the declarations of the copies that it
  /// refers to, steps that reset them, steps that may save them, and a test
  /// that they equal the current state.
  std::string Copies, Forget, MaySave, Recurs;

  /// Returns the current value of term I, folding constants.
  Formula now(unsigned I) const;
  Formula formula(const Comparison &C) const {
    return {C.Op, now(C.Left), now(C.Right)};
  }
  /// Returns the index of the first term with this role, or -1.
  int find(Term::Role Is) const;
  /// Prints F for the user.
  std::string words(const Formula &F) const;
  /// Returns the location, such as `list.c:9`.
  std::string where() const;
};

enum class Hole : char {
  Statics = 's', ///< declarations before the function
  Ghosts = 'g',  ///< declarations at the start of the function
  Reset = 'r',   ///< the loop is entered; recursion: the body is about to run
  /// before the condition; recursion: decides whether the body runs
  Head = 'h',
  Begin = 'b', ///< the condition was true; recursion: replaces the body
  Leave = 'l', ///< the condition was false; recursion: the body returns
  After = 'x', ///< the loop was left in any way
  Length = 'n' ///< the size of a large array, given instead of a cut point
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
  int Links = 0;  ///< the number of candidate link fields (induction/Links.h)
  int Rounds = 0; ///< the unwinding bound for loops that are not abstracted
  std::vector<std::string> Constants; ///< the program's constants, in decimal
  std::vector<std::string> Trusted;   ///< functions assumed to return
  /// rejected candidates, each with the reason
  std::vector<std::string> Unused;
  std::string Refused; ///< if not empty, why there is no program

  /// Serializes the sketch as one line of JSON followed by the program.
  std::string write() const;
  static llvm::Expected<Sketch> read(llvm::StringRef Written);
};

} // namespace transver

#endif
