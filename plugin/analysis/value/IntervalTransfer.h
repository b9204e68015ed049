//===- IntervalTransfer.h - The values that expressions can have -*- C++ -*-===//
//
// The transfer functions of the interval analysis (Values.h): what an expression
// can be if it is known what its variables can be, what a condition says of these,
// and what an edge of the automaton does to them.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_INTERVALTRANSFER_H
#define TRANSVER_ANALYSIS_VALUE_INTERVALTRANSFER_H

#include "cfa/CFA.h"
#include "support/Children.h"
#include "support/IntervalArithmetic.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/SaveAndRestore.h"
#include <optional>
#include <vector>

namespace transver {

/// A closed interval. A pointer is a number, of which only matters whether it is 0.
struct AbstractValue {
  Wide Low, High;
  /// Of a pointer that is not null: so many bytes of a variable that lives as long as
  /// the function runs, or longer, follow there at least.
  uint64_t Capacity = 0;
  /// Of a pointer to characters that is not null: there is a text, whose end stays
  /// where it is, or comes nearer.
  bool IsString = false;
  /// Of a number: it is less than the number of the program's arguments.
  bool IsBelowArgc = false;

  bool operator==(const AbstractValue &O) const {
    return Low == O.Low && High == O.High && Capacity == O.Capacity &&
           IsString == O.IsString && IsBelowArgc == O.IsBelowArgc;
  }
  /// Compares the intervals only, and ignores the other facts.
  bool leq(const AbstractValue &O) const { return interval::leq(*this, O); }
  bool isNull() const { return Low == 0 && High == 0; }
  /// Intersects the interval with [Min, Max]. If they are disjoint, the value is
  /// never computed and any interval is sound; the result is then the nearest
  /// point of [Min, Max], which keeps the interval non-empty.
  void restrictTo(Wide Min, Wide Max) {
    Low = std::min(std::max(Low, Min), Max);
    High = std::min(std::max(High, Min), Max);
  }
  /// Returns the least upper bound. Facts about the pointee hold vacuously for
  /// a null pointer.
  AbstractValue join(const AbstractValue &O) const {
    const AbstractValue Hull = interval::join(*this, O);
    return {Hull.Low, Hull.High,
            isNull()     ? O.Capacity
            : O.isNull() ? Capacity
                         : std::min(Capacity, O.Capacity),
            isNull()     ? O.IsString
            : O.isNull() ? IsString
                         : IsString && O.IsString,
            IsBelowArgc && O.IsBelowArgc};
  }
};

/// Prints \p Value in decimal.
void printWide(llvm::raw_ostream &OS, Wide Value);

/// More than any value has.
constexpr AbstractValue AnyValue = {-((Wide)1 << 64), (Wide)1 << 64};

/// The values of the variables of a function, by their numbers.
using ValueState = std::vector<AbstractValue>;

/// A variable of file scope that is written by its name only.
struct MutableGlobal {
  /// All that it has where a function of the program begins or ends.
  AbstractValue Invariant;
  AbstractValue Initial; ///< with that the program starts
  /// The library may call one of the functions at any time.
  bool HasCallbackWriter = false;
  /// Functions whose call may change it, canonical.
  llvm::DenseSet<const clang::FunctionDecl *> Writers;
};

/// Variables of the unit that keep the value that they begin with, canonical.
struct GlobalValues : llvm::DenseMap<const clang::VarDecl *, AbstractValue> {
  /// Those that do not.
  llvm::DenseMap<const clang::VarDecl *, MutableGlobal> Mutable;
  /// Arrays and structures of which elements and members are read, and no more.
  llvm::DenseSet<const clang::VarDecl *> OnlyRead;
  /// `letter = getopt(…, "n:v")` if nobody else calls it or writes to either of its
  /// variables; else null.
  const clang::BinaryOperator *GetoptAssignment = nullptr;
  /// Nobody but getopt() writes to optind.
  bool OnlyGetoptWritesOptind = false;
  /// The library may call functions of the program, which look at variables.
  bool HasCallbacks = false;
  /// The bytes that can be read from a file at most, once; 0 if that is not known.
  Wide InputSize = 0;

  /// The variable that holds the option's letter if the lvalue E is optarg, else null.
  const clang::VarDecl *optionLetterFor(const clang::Expr *E) const;
  /// Whether the lvalue E is optind, and OnlyGetoptWritesOptind.
  bool isBoundedOptind(const clang::Expr *E) const;
  /// The constant variable with static storage of which the lvalue E, a number or a
  /// pointer, is an element; null if it is none.
  const clang::VarDecl *tableOf(const clang::Expr *E) const;
};

/// The parameters of main, if they keep what they are given, as do the texts: so many
/// words are not null.
struct CommandLine {
  const clang::VarDecl *Argc = nullptr, *Argv = nullptr;
  bool StringsIntact = false; ///< they are texts until the program ends

  /// The index if the lvalue E is one of the words, else null.
  const clang::Expr *indexOf(const clang::Expr *E) const;
};

/// What functions return, whatever they are called with, canonical.
using ReturnedValues =
    llvm::DenseMap<const clang::FunctionDecl *, AbstractValue>;

/// The array or structure of which the lvalue E is an element, canonical; null if it is
/// none of a variable.
const clang::VarDecl *elementOf(const clang::Expr *E);

/// The variable whose address the argument E is, canonical; null if it is none.
const clang::VarDecl *addressedVariable(const clang::Expr *E);

/// Whether E is a call of getline() or its like: a line in a block of the caller's, or -1.
bool isGetlineCall(const clang::Expr *E);

/// Whether Call may write to the variables whose addresses it gets, and forgets them.
bool onlyBorrows(const clang::CallExpr &Call);

/// Whether V is where getopt() leaves the word that belongs to an option.
bool isOptarg(const clang::VarDecl &V);
/// Whether V is where it leaves the number of words that it has seen.
bool isOptind(const clang::VarDecl &V);

/// The variable that leads to a line if E, a call or an assignment of its result,
/// is not -1; null if there is none.
const clang::VarDecl *getlineBuffer(const clang::Expr *E);

/// The variable to which Call writes where a text ends, canonical; null if there is
/// none.
const clang::VarDecl *endPointerVariable(const clang::CallExpr &Call);

/// The bytes of an object of type T; 0 if that is not known.
uint64_t sizeInBytes(clang::QualType T, const clang::ASTContext &Context);

/// All that an object of type T can hold.
AbstractValue valuesOfType(clang::QualType T, const clang::ASTContext &Context);
/// R, or all that T has if it may not fit.
AbstractValue fitToType(AbstractValue R, clang::QualType T,
                        const clang::ASTContext &Context);
/// The mathematical result of `L K R`, or all that T has if it may not fit.
AbstractValue evaluateBinary(clang::BinaryOperatorKind K, AbstractValue L,
                             AbstractValue R, clang::QualType T,
                             const clang::ASTContext &Context);

class IntervalTransfer {
public:
  /// Fixed and Returned have to stay. InModel: of a body of a library function, which
  /// goes on in a text to its end only.
  IntervalTransfer(clang::ASTContext &Context, const GlobalValues &Globals,
                   const ReturnedValues &Returned, bool InModel)
      : Context(Context), Globals(Globals), Returned(Returned),
        InModel(InModel) {}

  /// Whether V, whose address nobody has, can be followed.
  bool canTrack(const clang::VarDecl &V) const;
  /// Gives V the next number; false if it has one.
  bool track(const clang::VarDecl &V);

  CommandLine Arguments;

  /// Those operands are something else by now than they were (Outdated.h).
  void setClobbered(llvm::DenseSet<const clang::Expr *> Operands) {
    Clobbered = std::move(Operands);
  }
  bool isClobbered(const clang::Expr *E) const {
    return !Clobbered.empty() && Clobbered.count(E->IgnoreParens());
  }

  /// Those of file scope that are followed.
  llvm::ArrayRef<const clang::VarDecl *> trackedGlobals() const {
    return TrackedGlobals;
  }
  /// Whether Call may leave another value in V, which is one of them.
  bool mayChange(const clang::CallExpr &Call, const clang::VarDecl &V) const;

  bool isTracked(const clang::VarDecl &V) const { return Slots.count(&V); }
  /// Where a state has V, which may be null, or the variable that is written at the
  /// lvalue E; -1 if it is not followed.
  int slotOf(const clang::VarDecl *V) const {
    const auto Found = V ? Slots.find(V) : Slots.end();
    return Found == Slots.end() ? -1 : int(Found->second);
  }
  int slotOf(const clang::Expr *E) const;
  /// The same if E is read, and still holds what was read.
  int valueSlotOf(const clang::Expr *E) const {
    return isClobbered(E) ? -1 : slotOf(E);
  }
  AbstractValue rangeOf(clang::QualType T) const {
    return valuesOfType(T, Context);
  }
  AbstractValue rangeOf(unsigned Slot) const { return rangeOf(Types[Slot]); }

  /// Whether more is known of the lvalue E than its type.
  bool isTracked(const clang::Expr *E) const {
    return slotOf(E) >= 0 || Globals.count(namedVariable(E)) ||
           Globals.tableOf(E) || Arguments.indexOf(E) ||
           slotOf(Globals.optionLetterFor(E)) >= 0 ||
           Globals.isBoundedOptind(E);
  }
  /// The value of the variable that the lvalue E is, or of an element of a table.
  AbstractValue evaluateLoad(const clang::Expr *E, const ValueState &S) const;
  /// The value of E, whose effects have happened.
  AbstractValue valueOf(const clang::Expr *E, const ValueState &S) const;
  /// The same of what a function is passed: while it runs, the variables of its caller
  /// live, too.
  AbstractValue evaluateArgument(const clang::Expr *E,
                                 const ValueState &S) const {
    llvm::SaveAndRestore<bool> Saved(CallerLives, true);
    return valueOf(E, S);
  }
  /// Whether Call writes where endPointerVariable() says: the base of its numbers is one.
  bool setsEndPointer(const clang::CallExpr &Call, const ValueState &S) const {
    if (Call.getNumArgs() <= 2)
      return true;
    const AbstractValue Base = valueOf(Call.getArg(2), S);
    return Base.leq({2, 36}) || Base.isNull();
  }
  /// The number y if E is `x + (y - x) / 2`, which is x, or between them and not y; null
  /// if it is nothing like that.
  const clang::Expr *matchMidpoint(const clang::BinaryOperator &E,
                                   const ValueState &S) const;
  /// What S is behind E; false if control cannot pass it.
  bool apply(const Edge &E, ValueState &S) const;

private:
  /// P, a pointer, moved by as many objects of the type T as By says.
  AbstractValue addOffset(AbstractValue P, AbstractValue By,
                          clang::QualType T) const;
  AbstractValue valueOfUnary(const clang::UnaryOperator *U,
                             const ValueState &S) const;
  AbstractValue valueOfBinary(const clang::BinaryOperator *B,
                              const ValueState &S) const;
  AbstractValue valueOfCall(const clang::CallExpr *Call,
                            const ValueState &S) const;
  AbstractValue addressOf(const clang::Expr *LValue, const ValueState &S) const;

  clang::ASTContext &Context;
  const GlobalValues &Globals;
  const ReturnedValues &Returned;
  const bool InModel;
  mutable llvm::DenseMap<std::pair<const clang::VarDecl *, unsigned>,
                         AbstractValue>
      Tables;                       ///< and whether it is of their pointers
  mutable bool CallerLives = false; ///< as long as the value is used
  llvm::DenseSet<const clang::Expr *> Clobbered;
  llvm::DenseMap<const clang::VarDecl *, unsigned> Slots;
  std::vector<const clang::VarDecl *> TrackedGlobals;
  std::vector<clang::QualType> Types;
};

/// Takes the atomic condition E for true, or for false; returns false if it cannot be.
bool assume(const IntervalTransfer &Values, const clang::Expr *E, bool Truth,
            ValueState &S);

} // namespace transver

#endif
