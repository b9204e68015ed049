//===- Sketch.h - A program with holes for a proof --------------*- C++ -*-===//
//
// The plugin knows C: what a loop may change, and what can be said at its head.
// Whoever looks for a proof knows what has been tried. Between them stands the
// sketch: the program's text with holes at each loop,
//
//     RESET; while ((HEAD, i < n) ? (BEGIN, 1) : (LEAVE, 0)) i++; BEHIND;
//
// and for each such place the *terms* that a claim may speak of: i, n. The plugin
// writes it once; each guess fills the holes (Fill.h), without a compiler.
//
// This folder knows nothing of Clang: the driver has it, too.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SKETCH_SKETCH_H
#define TRANSVER_SKETCH_SKETCH_H

#include "code/Code.h"
#include "sketch/Formula.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"

namespace transver {

/// An integer that can be computed at a place, without any effect.
struct Term {
  enum class Role {
    Variable,  ///< or a cell of memory
    Offset,    ///< of a pointer in its object
    Object,    ///< that a pointer leads into
    Constant,  ///< Code is its digits
    Side,      ///< of a comparison, and none of those
    Measure,   ///< may fall
    Condition, ///< may hold
    AnyIndex,  ///< one number, the same in the whole run, that stands for all
    Waits,     ///< only rounds count that begin with this not 0 ...
    Turns      ///< ... and leave this as it is (automaton/Liveness.h)
  };
  Role Is = Role::Side;
  std::string Code;  ///< in the sketch
  std::string Words; ///< for people
  /// In the user's program, each variable between ` and '; empty if it has none.
  std::string Source;
  int Bits = 32;
  bool IsUnsigned = false;
  bool Changes = false;   ///< from round to round, perhaps
  bool IsGiven = false;   ///< by the user, or by a witness
  bool OfIndex = false;   ///< depends on the AnyIndex
  bool IsIndex = false;   ///< the loop reaches elements with it
  bool OfPointer = false; ///< only a verifier knows it, no run

  /// Source, with each variable as Spell writes it.
  std::string
  source(llvm::function_ref<std::string(llvm::StringRef)> Spell) const;
  std::string source() const;
};

/// What the program asks of two terms.
struct Comparison {
  int Left = 0, Right = 0;
  Formula::Op Op = Formula::Op::Less; ///< Less, AtMost, Equal or Unequal
  bool IsOwn = false;                 ///< within the loop
};

/// A sketch is written down as text, and so are steps in it: each with a comma behind it.
inline void serializeSteps(const Code &Steps, std::string &Written) {
  if (!Steps.empty())
    Written += c::quote("$0, ", Steps).str();
}
inline Code deserializeSteps(llvm::StringRef Written) {
  return Written.empty() ? Written : Written.drop_back(2);
}

/// Where a proof cuts the program's cycles.
struct CutPoint {
  enum class Kind {
    Loop,
    Label,    ///< that a `goto` leads back to
    Function, ///< the entry of one that calls itself; its Result comes next
    Result    ///< its returns; "at entry" is the entry of that call
  };
  Kind Is = Kind::Loop;
  std::string Function, File;
  int Line = 0;
  /// Steps (above) that give all it may change any value.
  std::string Havoc;
  /// The loop's condition as Term::Source has it; "1" for a label.
  std::string Guard;
  std::vector<Term> Terms;
  std::vector<Comparison> Comparisons;
  /// If a transition invariant is given: declarations of the copies that it speaks
  /// of, what forgets them, what may save them, and whether they are the state now.
  std::string Copies, Forget, MaySave, Recurs;

  /// The value of a term; of a constant that itself.
  Formula now(unsigned I) const;
  Formula formula(const Comparison &C) const {
    return {C.Op, now(C.Left), now(C.Right)};
  }
  /// The first term that has this role; -1 if none has.
  int find(Term::Role Is) const;
  /// F for people.
  std::string words(const Formula &F) const;
  /// `list.c:9`
  std::string where() const;
};

enum class Hole : char {
  Statics = 's', ///< declarations before the function
  Ghosts = 'g',  ///< declarations at its beginning
  Reset = 'r',   ///< the loop is entered; a call: its body runs
  Head = 'h',    ///< before its condition; a call: whether the body runs
  Begin = 'b',   ///< the condition has held; a call: instead of the body
  Leave = 'l',   ///< it has not; a call: the body returns
  After = 'x',  ///< the loop is left, in any way
  Length = 'n'   ///< of a long array, which stands for the place
};
/// The word that stands for a hole in the text.
std::string hole(uint64_t Place, Hole Which);
constexpr char HolePrefix[] = "__transver_hole_";

struct Sketch {
  std::string Text;
  std::vector<CutPoint> Places;
  bool ChecksTermination = false;   ///< something has to fall in each loop
  bool ChecksReachability = false; ///< no run may call reach_error()
  bool QueriesValidity = false; ///< it asks the verifier whether memory is valid
  /// `loop-abstraction=exact` gives another one, which knows more and costs more.
  bool HasMoreExact = false;
  int Links = 0;  ///< members that may have an order (induction/Links.h)
  int Rounds = 0; ///< that the loops need which are left as they are
  std::vector<std::string> Constants; ///< of the program, as digits
  std::vector<std::string> Trusted;   ///< functions that are taken to return
  std::vector<std::string> Unused;    ///< candidates, each with the reason
  std::string Refused;                ///< not empty: why there is no text

  /// A line of JSON, and the text.
  std::string write() const;
  static llvm::Expected<Sketch> read(llvm::StringRef Written);
};

} // namespace transver

#endif
