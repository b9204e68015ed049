//===- IntervalTransfer.h - Interval domain and transfer --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The abstract domain and the transfer functions of the interval analysis
// (IntervalAnalysis.h): abstract evaluation of expressions, refinement by
// branch conditions, and the effect of each CFA edge.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_INTERVALTRANSFER_H
#define TRANSVER_ANALYSIS_VALUE_INTERVALTRANSFER_H

#include "analysis/value/AccessPaths.h"
#include "cfa/CFA.h"
#include "support/MachineInt.h"
#include "support/ast/Children.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/SaveAndRestore.h"
#include <optional>
#include <vector>

namespace transver {

/// The abstract value of an integer or a pointer: a closed, non-empty interval,
/// and three further facts. For a pointer, the interval only shows whether it
/// can be null.
struct AbstractValue {
  Wide Low, High;
  /// If the pointer is not null, at least this many bytes are accessible
  /// through it, in an object that lives until the function returns.
  uint64_t Capacity = 0;
  /// If the pointer is not null, it points to a string that stays terminated
  /// and does not grow.
  bool IsString = false;
  /// The integer is less than argc.
  bool IsBelowArgc = false;

  operator WideInterval() const { return {Low, High}; }
  bool operator==(const AbstractValue &O) const {
    return Low == O.Low && High == O.High && Capacity == O.Capacity &&
           IsString == O.IsString && IsBelowArgc == O.IsBelowArgc;
  }
  /// Compares the intervals only, and ignores the other facts.
  bool leq(const AbstractValue &O) const { return interval::leq(*this, O); }
  bool isNull() const { return Low == 0 && High == 0; }
  /// Intersects the interval with [Min, Max]. If they are disjoint, the value
  /// is never computed and any interval is sound; the result is then the
  /// nearest point of [Min, Max], which keeps the interval non-empty.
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

/// An interval that contains every 64-bit value, signed or unsigned.
constexpr AbstractValue AnyValue = {-((Wide)1 << 64), (Wide)1 << 64};

/// The abstract state at one location: the value of each tracked variable. A
/// variable's index is called its slot; see IntervalTransfer::slotOf().
using ValueState = std::vector<AbstractValue>;

/// A global variable that is written, but never through a pointer.
struct MutableGlobal {
  /// An interval that contains the variable's value whenever a function of the
  /// program is entered or returns.
  AbstractValue Invariant;
  AbstractValue Initial; ///< Its value at program start.
  /// True if a function that may write the variable has its address taken, so
  /// that the library may call it at any time.
  bool HasCallbackWriter = false;
  /// The canonical declarations of the functions that may write the variable,
  /// directly or through their callees.
  llvm::DenseSet<const clang::FunctionDecl *> Writers;
};

/// Facts about the globals of a unit, keyed by canonical declaration. The map
/// itself holds the values of the globals that are never written.
struct GlobalValues : llvm::DenseMap<const clang::VarDecl *, AbstractValue> {
  /// The globals that are written, but only by name.
  llvm::DenseMap<const clang::VarDecl *, MutableGlobal> Mutable;
  /// Arrays and structs whose only uses are reads of elements and members.
  llvm::DenseSet<const clang::VarDecl *> OnlyRead;
  /// The assignment `letter = getopt(..., "n:v")` if it is the only call of
  /// getopt() and the only write to `letter` and `optarg`. Otherwise null.
  const clang::BinaryOperator *GetoptAssignment = nullptr;
  bool OnlyGetoptWritesOptind = false;
  /// The library may call back into the program, which may read the globals.
  bool HasCallbacks = false;
  /// A signal handler may read the globals between any two operations.
  bool HasHandlers = false;
  /// Memory changes only through the operations of the running function.
  bool IsSequential = false;
  /// Output may go to the program's own memory, as after setvbuf().
  bool KeepsBuffers = true;
  /// The local arrays whose elements are always non-null pointers.
  llvm::DenseSet<const clang::VarDecl *> NonNullTables;
  /// The functions that were inferred never to return.
  llvm::DenseSet<const clang::FunctionDecl *> NeverReturn;
  /// The maximum number of bytes that can be read from a file, or 0 if unknown.
  Wide InputSize = 0;

  /// If the lvalue \p E is `optarg`, returns the variable that holds the option
  /// letter. Otherwise returns null.
  const clang::VarDecl *optionLetterFor(const clang::Expr *E) const;
  /// Returns true if the lvalue \p E is `optind` and only getopt() writes it.
  bool isBoundedOptind(const clang::Expr *E) const;
  /// If the scalar lvalue \p E is part of a static aggregate that is never
  /// written, returns that variable. Otherwise returns null.
  const clang::VarDecl *tableOf(const clang::Expr *E) const;
};

/// The parameters argc and argv of `main`. Both are null unless the program
/// modifies neither, which guarantees that `argv[i]` is not null for 0 <= i <
/// argc.
struct CommandLine {
  const clang::VarDecl *Argc = nullptr, *Argv = nullptr;
  /// No string in argv ever loses its null terminator.
  bool StringsIntact = false;

  /// Returns `i` if the lvalue \p E is `argv[i]`, else null.
  const clang::Expr *indexOf(const clang::Expr *E) const;
};

/// The possible return values of each canonical function, at all its calls.
using ReturnedValues =
    llvm::DenseMap<const clang::FunctionDecl *, AbstractValue>;

/// Returns the canonical array or struct variable of which the lvalue \p E is
/// an element or member, or null.
const clang::VarDecl *elementOf(const clang::Expr *E);

/// Returns the canonical variable `v` if \p E is `&v`, ignoring casts, else
/// null.
const clang::VarDecl *addressedVariable(const clang::Expr *E);

/// Returns true if \p E calls getline() or a similar function, which reads into
/// a buffer that it may reallocate, and returns -1 at the end of the input.
bool isGetlineCall(const clang::Expr *E);

/// Returns true if \p Call is a library call that may write through its pointer
/// arguments but does not retain them.
bool onlyBorrows(const clang::CallExpr &Call);

/// Returns true if \p V is the C library's `optarg`.
bool isOptarg(const clang::VarDecl &V);
/// Returns true if \p V is the C library's `optind`.
bool isOptind(const clang::VarDecl &V);

/// If \p E is `getline(&line, ...)` or an assignment of its result, in signed
/// types, returns `line`. Otherwise returns null.
const clang::VarDecl *getlineBuffer(const clang::Expr *E);

/// If \p Call is `strtol(s, &end, ...)` or similar, returns the canonical
/// variable `end`. Otherwise returns null.
const clang::VarDecl *endPointerVariable(const clang::CallExpr &Call);

/// Returns the size of \p T, or 0 if it is not a known constant.
uint64_t sizeInBytes(clang::QualType T, const clang::ASTContext &Context);

/// Returns the interval of all values of \p T.
AbstractValue valuesOfType(clang::QualType T, const clang::ASTContext &Context);
/// Returns \p R if it is within the range of \p T, and that whole range
/// otherwise.
AbstractValue fitToType(AbstractValue R, clang::QualType T,
                        const clang::ASTContext &Context);
/// Evaluates `L K R` in the type \p T. If the operation may overflow or is not
/// supported, returns the whole range of \p T.
AbstractValue evaluateBinary(clang::BinaryOperatorKind K, AbstractValue L,
                             AbstractValue R, clang::QualType T,
                             const clang::ASTContext &Context);

class IntervalTransfer {
public:
  /// \p Globals and \p Returned must outlive this object. \p InModel is true if
  /// the analyzed function is a library model. Models are trusted never to
  /// advance a pointer past a string's terminator.
  IntervalTransfer(clang::ASTContext &Context, const GlobalValues &Globals,
                   const ReturnedValues &Returned, bool InModel)
      : Context(Context), Globals(Globals), Returned(Returned),
        InModel(InModel) {}

  /// Returns true if the type and storage class of \p V allow tracking it. The
  /// caller must check that its address does not escape.
  bool canTrack(const clang::VarDecl &V) const;
  /// Starts tracking \p V by giving it the next index in a ValueState. Returns
  /// false if \p V is tracked already.
  bool track(const clang::VarDecl &V);
  /// Gives \p Path the next index in a ValueState. Paths follow all variables.
  void track(AccessPath Path);
  /// Returns the slot of the access path that the lvalue \p E spells, or -1.
  int pathSlotOf(const clang::Expr *E) const {
    const auto Found = PathOf.find(E->IgnoreParens());
    return Found == PathOf.end() ? -1 : int(Slots.size() + Found->second);
  }

  CommandLine Arguments;

  /// Sets the operands whose inputs a later operand may change. The analysis
  /// derives no facts from them; see ClobberedOperands.h.
  void setClobbered(llvm::DenseSet<const clang::Expr *> Operands) {
    Clobbered = std::move(Operands);
  }
  bool isClobbered(const clang::Expr *E) const {
    return !Clobbered.empty() && Clobbered.count(E->IgnoreParens());
  }

  /// Returns the mutable globals whose values are part of the abstract state.
  llvm::ArrayRef<const clang::VarDecl *> trackedGlobals() const {
    return TrackedGlobals;
  }
  /// Returns true if \p Call may write the mutable global \p V.
  bool mayChange(const clang::CallExpr &Call, const clang::VarDecl &V) const;

  bool isTracked(const clang::VarDecl &V) const { return Slots.count(&V); }
  /// Returns the index in a ValueState of the variable \p V, which may be null,
  /// or of the variable that the lvalue \p E names. Returns -1 if it is not
  /// tracked.
  int slotOf(const clang::VarDecl *V) const {
    const auto Found = V ? Slots.find(V) : Slots.end();
    return Found == Slots.end() ? -1 : int(Found->second);
  }
  int slotOf(const clang::Expr *E) const;
  /// Like slotOf(), but returns -1 if a later operand may have modified the
  /// variable since \p E read it (ClobberedOperands.h).
  int valueSlotOf(const clang::Expr *E) const {
    return isClobbered(E) ? -1 : slotOf(E);
  }
  AbstractValue rangeOf(clang::QualType T) const {
    return valuesOfType(T, Context);
  }
  AbstractValue rangeOf(unsigned Slot) const { return rangeOf(Types[Slot]); }

  MachineInt typeOf(unsigned Slot) const { return {Types[Slot], Context}; }
  MachineInt typeOf(const clang::Expr *E) const {
    return {E->getType(), Context};
  }
  /// Tell whether the integer operation or conversion \p E may wrap around.
  IntResult resultOf(const clang::BinaryOperator *E,
                     const ValueState &S) const {
    return typeOf(E).apply(E->getOpcode(), valueOf(E->getLHS(), S),
                           valueOf(E->getRHS(), S));
  }
  IntResult resultOf(const clang::CastExpr *E, const ValueState &S) const {
    return typeOf(E).convert(valueOf(E->getSubExpr(), S));
  }

  /// Returns true if the analysis may know more about the value of the lvalue
  /// \p E than the range of its type.
  bool isTracked(const clang::Expr *E) const {
    return slotOf(E) >= 0 || pathSlotOf(E) >= 0 ||
           Globals.NonNullTables.count(elementOf(E)) ||
           Globals.count(namedVariable(E)) || Globals.tableOf(E) ||
           Arguments.indexOf(E) || slotOf(Globals.optionLetterFor(E)) >= 0 ||
           Globals.isBoundedOptind(E);
  }
  /// Returns the value stored in the lvalue \p E.
  AbstractValue evaluateLoad(const clang::Expr *E, const ValueState &S) const;
  /// Returns the value of \p E, given the state \p S after its side effects.
  AbstractValue valueOf(const clang::Expr *E, const ValueState &S) const;
  /// Like valueOf(), but for a call argument. The caller's locals outlive the
  /// callee, so a pointer to one gets that variable's size as its Capacity.
  AbstractValue evaluateArgument(const clang::Expr *E,
                                 const ValueState &S) const {
    llvm::SaveAndRestore<bool> Saved(CallerLives, true);
    return valueOf(E, S);
  }
  /// Returns true if the strtol-like \p Call certainly sets its end pointer,
  /// that is, its base is valid.
  bool setsEndPointer(const clang::CallExpr &Call, const ValueState &S) const {
    if (Call.getNumArgs() <= 2)
      return true;
    const AbstractValue Base = valueOf(Call.getArg(2), S);
    return Base.leq({2, 36}) || Base.isNull();
  }
  /// Returns `y` if \p E has the form `x + (y - x) / 2`, else null. Such a
  /// value lies between x and y, and equals y only if x does.
  const clang::Expr *matchMidpoint(const clang::BinaryOperator &E,
                                   const ValueState &S) const;
  /// Applies the operation of \p E to \p S. Returns false if \p E is
  /// infeasible.
  bool apply(const Edge &E, ValueState &S) const;

private:
  bool applyToVariables(const Edge &E, ValueState &S) const;
  /// Invalidates the access paths that \p Op may change.
  void invalidatePaths(const Operation &Op, ValueState &S) const;
  /// Like evaluateLoad(), but ignores the access paths.
  AbstractValue storedValue(const clang::Expr *E, const ValueState &S) const;
  /// Returns the pointer \p P advanced by \p By elements of type \p T.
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
      /// Caches the contents of read-only tables. The second part of the key is
      /// 1 for a table's pointers and 0 for its integers.
      Tables;
  mutable bool CallerLives = false; ///< Set while evaluateArgument() runs.
  llvm::DenseSet<const clang::Expr *> Clobbered;
  llvm::DenseMap<const clang::VarDecl *, unsigned> Slots;
  std::vector<const clang::VarDecl *> TrackedGlobals;
  std::vector<clang::QualType> Types;
  std::vector<AccessPath> Paths;
  llvm::DenseMap<const clang::Expr *, unsigned> PathOf; ///< Indexes Paths.
};

/// Refines \p S by assuming that the atomic condition \p E has the value \p
/// Truth. Returns false if that is impossible.
bool assume(const IntervalTransfer &Values, const clang::Expr *E, bool Truth,
            ValueState &S);

} // namespace transver

#endif
