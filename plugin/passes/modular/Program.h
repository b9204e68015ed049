//===- Program.h - A unit as loop-free functions over integers --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The data of the modular termination proof (Modular.h). Lowering fills in the
// bodies, slicing shortens them, the candidates add clauses, the search chooses
// among those, and the printer writes the result.
//
// A function's memory is a few *places*. Each is a variable of the output that
// equals the memory at its location throughout the function. Whatever may write
// that memory, or move the location, assigns the place or havocs it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_MODULAR_PROGRAM_H
#define TRANSVER_PASSES_MODULAR_PROGRAM_H

#include "passes/modular/Location.h"
#include "clang/AST/ASTContext.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include <deque>
#include <map>
#include <set>

namespace transver::modular {

/// The type of a value. A pointer is the unsigned integer of its address.
struct Scalar {
  unsigned Bits =
      0; ///< 0 if values of the type are not represented; 1 for `_Bool`.
  bool IsSigned = false;
  int64_t Stride =
      0; ///< For a pointer, the size of an element, and otherwise 0.

  explicit operator bool() const { return Bits; }
  /// Returns its name in the output, and in the names of helpers such as `any_u8`.
  llvm::StringRef name() const;
  static Scalar of(clang::QualType T, const clang::ASTContext &Context);
};
constexpr Scalar Bool{1}, Int{32, true}, Wide{64, true};

/// A place at some time. The output's expressions are strings in which marker()
/// stands for it, so that places can be dropped or named afterwards.
struct Atom {
  enum Time : char { Now = 'n', OnCall = 'c', OnLoopEntry = 'l' };
  unsigned Place = 0;
  Time When = Now;

  std::string marker() const;
  bool operator<(const Atom &Other) const {
    return std::tie(Place, When) < std::tie(Other.Place, Other.When);
  }
  bool operator==(const Atom &Other) const {
    return marker() == Other.marker();
  }
};
/// Replaces each marker in \p Text.
std::string resolve(llvm::StringRef Text,
                    llvm::function_ref<std::string(Atom)> Spell);
void forEachAtom(llvm::StringRef Text, llvm::function_ref<void(Atom)> Visit);

/// A value, as if nothing overflowed. It only serves to guess candidates.
struct Linear {
  std::map<Atom, int64_t> Factors = {};
  int64_t Constant = 0;

  static Linear of(Atom A) { return {{{A, 1}}}; }
  Linear operator+(const Linear &Other) const;
  Linear operator*(int64_t Factor) const;
  Linear operator-(const Linear &Other) const { return *this + Other * -1; }
  Linear operator+(int64_t N) const { return *this + Linear{{}, N}; }
  bool operator==(const Linear &Other) const {
    return Factors == Other.Factors && Constant == Other.Constant;
  }
  Linear at(Atom::Time When) const;
};

/// A variable of the output: a variable or cell of the program, or a temporary.
struct Place {
  enum Kind {
    Variable, ///< A local scalar to which no unknown pointer points.
    Cell,     ///< Any other part of the memory.
    Address,  ///< The address of a variable.
    Temporary,
    Result
  } Is;
  Scalar Type;
  Location Where;
  std::string Name;
  unsigned Accesses = 0;
  unsigned Weight = 0; ///< How likely it is to matter, for a Cell.
  /// The loops within which it is declared, so that it is uninitialized at their heads.
  std::vector<unsigned> LocalTo = {};
  std::optional<Linear> Initial = std::nullopt;
  bool IsAssigned = false;
  bool IsStepped = false; ///< Something is added to it.
  bool IsTracked =
      false; ///< Otherwise it is left out, and reads are arbitrary.
};

/// A claim that is asserted wherever it must hold, and assumed elsewhere.
struct Clause {
  std::string Code; ///< With markers.
  std::string Text; ///< For people: without casts, with markers.
  /// A user's annotation is checked first. An option is used in any case.
  enum Source { Guess, Annotation, Option } From = Guess;
  clang::SourceLocation At = {};
  unsigned Id = 0; ///< Unique in the program, except for a measure.
  bool IsChosen = false;
  /// For a measure: where its Text counts. Elsewhere it has its least value.
  std::string Domain = {};
  bool MayWrap = false; ///< In C, outside its Domain.
};

/// A loop, or the part of a recursion that is in one function.
struct Cycle {
  const clang::Stmt *Head =
      nullptr; ///< A loop or a label; null for a recursion.
  const clang::Stmt *Last = nullptr; ///< For a label, the last statement.
  clang::SourceLocation At = {};
  bool IsIrregular = false; ///< A jump may enter it past its head.
  bool IsIntended = false;  ///< The user says that it need not end.
  unsigned Id = 0;          ///< Shared by the functions of a recursion.
  std::string Tag = {};     ///< Unique in the function.
  /// Whether more than measures are tried. `transver check` spares the search the hopeless loops.
  bool IsPromising = true;
  std::vector<unsigned> Outer = {};        ///< The loops around it.
  llvm::SetVector<unsigned> Modified = {}; ///< Tracked places.
  std::vector<Clause> Invariants = {};
  std::vector<Clause> Measures = {}; ///< Each Code has the type `u64`.
  /// The Measures that form a lexicographic ranking function.
  std::vector<unsigned> Ranking = {};
  bool IsRanked = false; ///< The search has accepted Ranking.
};

/// The program compares Difference with zero.
struct Comparison {
  Linear Difference;
  bool IsEquation;
  std::vector<unsigned> Loops; ///< Those around it.
  bool IsGuard;                ///< It is in the condition of the innermost one.
};

/// A fact that holds unless an access is undefined.
struct Assumption {
  Linear About; ///< It is omitted unless one of these places is stepped.
  /// It is omitted if one of Loops modifies all of these places.
  std::vector<unsigned> Unless, Loops;
  bool NeedsSmallArrays;
};

/// What the callers of a function need to know about it.
struct Interface {
  struct Cell {
    Location Where;
    Scalar Type;
    bool IsWritten;
    bool IsErratic; ///< See Function::Body::findErratic().
    bool operator==(const Cell &Other) const {
      return Where == Other.Where && IsWritten == Other.IsWritten &&
             Type.name() == Other.Type.name();
    }
  };
  std::vector<Cell> Cells; ///< They are passed after the arguments.
  std::vector<Location> Writes;
  /// The parameters whose objects it may access other than as Writes tell.
  std::set<unsigned> Captures;
  /// The pairs that must be disjoint if the caller passes true for `apart`.
  std::vector<std::pair<Location, Location>> Apart;
  /// Whether it may end the execution, and whether it may run a loop or recursion.
  bool MayStop = false, HasCycles = false;

  auto key() const {
    return std::tie(Cells, Writes, Captures, MayStop, HasCycles);
  }
};

struct Function;

struct Call {
  Function *Callee;
  std::vector<std::string> Arguments = {}; ///< One for each parameter.
  struct Cell {
    std::string Value;
    std::optional<unsigned> Target; ///< The place that receives its last value.
  };
  std::vector<Cell> Cells = {};
  std::optional<unsigned> Result = std::nullopt;
  std::string Apart = "1";
};

/// A line of a function's body. Jumps only go forward.
struct Node {
  enum Kind {
    Assign,  ///< Of Text to the place Index.
    Clobber, ///< The location Written may change, except for the places Spared.
    Assume,  ///< Text is a condition; Index refers to Function::Assumptions.
    Invoke,  ///< Index refers to Function::Calls.
    If,
    Else,
    Switch,
    End,
    Label, ///< Text is a label or a `case`.
    Jump,  ///< Text is a whole statement.
    Stop,  ///< The execution ends.
    Head,  ///< Of the cycle Index.
    Back,  ///< An iteration of it ends.
    Tail   ///< Its code ends.
  } Is;
  std::string Text = {};
  unsigned Index = 0;
  Location Written = {};
  std::vector<unsigned> Spared = {};
  std::vector<std::pair<unsigned, Overlap>> Havocs = {}; ///< For a Clobber.
};

struct Function {
  explicit Function(const clang::FunctionDecl &Decl) : Decl(Decl) {}

  const clang::FunctionDecl &Decl;
  std::string Name; ///< The part of the output's names that refers to it.
  /// The functions that it may enter, including those that it calls through pointers.
  llvm::SetVector<Function *> Callees;
  std::set<std::string>
      Foreign; ///< The functions of other units that it calls.
  /// The inline definitions that another unit may define instead.
  std::set<std::string> Replaceable;
  /// The library functions that it calls, if another unit may define them too.
  std::set<std::string> FromLibrary;
  bool WritesStandardStream = false;
  /// Why it may not return even if its loops and callees do.
  std::vector<std::pair<clang::SourceLocation, std::string>> Problems;
  /// The functions that call each other with it, including itself.
  std::vector<Function *> Component;
  bool IsCalled = false, IsRecursive = false;
  bool IsOpen = false;    ///< It may be called with any arguments.
  bool IsOpaque = false;  ///< It has no Nodes, and any effect.
  bool IsInlined = false; ///< Callers run its body instead of assuming Ensures.
  bool IsExported = false;
  Interface Face;
  std::vector<Cycle> Loops;
  Cycle Recursion;
  std::vector<Clause> Requires, Ensures;
  /// The clause that none of its arrays has more than 2^30 elements. It is never asserted.
  Clause SmallArrays;

  struct Body {
    std::vector<Place> Places;
    llvm::StringSet<> Names;
    /// The places of the parameters, of Interface::Cells and of the result.
    std::vector<std::optional<unsigned>> Parameters;
    std::vector<unsigned> Cells;
    std::optional<unsigned> Result, Apart;
    std::vector<Node> Nodes;
    std::vector<Call> Calls;
    std::vector<Assumption> Assumptions;
    std::vector<Comparison> Comparisons;
    std::set<int64_t> Returned; ///< Constants that it may return.
    std::vector<std::pair<Location, Location>> Apartness;
    size_t Size = 0; ///< The nodes, including those of inlined callees.

    /// Adds a place with a unique name that resembles \p Text.
    unsigned add(Place::Kind Is, Scalar Type, Location Where);
    /// Returns the nodes of the loop \p Index.
    llvm::ArrayRef<Node> nodesOf(unsigned Index) const;
    /// Returns the places that the nodes \p Within may havoc, other than on a way out.
    std::set<unsigned> findErratic(llvm::ArrayRef<Node> Within) const;
    /// Keeps at most \p Count of the places \p All, and sorts them.
    void keepWeightiest(std::vector<unsigned> &All, size_t Count) const;
    /// Returns the tracked places whose values a caller passes.
    std::vector<unsigned> inputs() const;
  } Code;
};

struct Program {
  explicit Program(clang::ASTContext &Context);

  clang::ASTContext &Context;
  std::deque<Function> Storage;
  std::vector<Function *> Functions;   ///< Callees come first.
  std::vector<Function *> Roots;       ///< Those that must end.
  const clang::VarDecl *Input, *Errno; ///< See Aliasing.
  Scalar Pointer;
  bool
      LendsBuffers; ///< Even a standard stream may write to the memory of the program.
  unsigned NextId = 1;

  /// Return bounds on the size of an object, and on an address within one.
  uint64_t maxSize() const {
    return Pointer.Bits == 64 ? uint64_t(1) << 60 : INT32_MAX;
  }
  uint64_t maxAddress() const {
    return Pointer.Bits == 64 ? uint64_t(1) << 60 : UINT32_MAX - 0xffff;
  }
};

} // namespace transver::modular

#endif
