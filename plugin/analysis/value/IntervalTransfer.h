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
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/SaveAndRestore.h"
#include <optional>
#include <vector>

namespace transver {

/// Holds all values of 64 bits, with or without a sign.
__extension__ typedef __int128 Wide;

/// A closed interval. A pointer is a number, of which only matters whether it is 0.
struct Range {
  Wide Low, High;
  /// Of a pointer that is not null: so many bytes of a variable that lives as long as
  /// the function runs, or longer, follow there at least.
  uint64_t Room = 0;
  /// Of a pointer to characters that is not null: there is a text, whose end stays
  /// where it is, or comes nearer.
  bool IsText = false;
  /// Of a number: it is less than the number of the program's arguments.
  bool IsBelowCount = false;

  bool operator==(const Range &O) const {
    return Low == O.Low && High == O.High && Room == O.Room &&
           IsText == O.IsText && IsBelowCount == O.IsBelowCount;
  }
  bool isIn(const Range &O) const { return Low >= O.Low && High <= O.High; }
  bool isNull() const { return Low == 0 && High == 0; }
  Range with(const Range &O) const {
    return {std::min(Low, O.Low), std::max(High, O.High),
            isNull()     ? O.Room
            : O.isNull() ? Room
                         : std::min(Room, O.Room),
            isNull()     ? O.IsText
            : O.isNull() ? IsText
                         : IsText && O.IsText,
            IsBelowCount && O.IsBelowCount};
  }
};

/// More than any value has.
constexpr Range AnyValue = {-((Wide)1 << 64), (Wide)1 << 64};

/// The values of the variables of a function, by their numbers.
using ValueState = std::vector<Range>;

/// A variable of file scope that is written by its name only.
struct SharedValue {
  /// All that it has where a function of the program begins or ends.
  Range Holds;
  Range Begins; ///< with that the program starts
  /// The library may call one of the functions at any time.
  bool IsOpen = false;
  /// Functions whose call may change it, canonical.
  llvm::DenseSet<const clang::FunctionDecl *> Writers;
};

/// Variables of the unit that keep the value that they begin with, canonical.
struct FixedValues : llvm::DenseMap<const clang::VarDecl *, Range> {
  /// Those that do not.
  llvm::DenseMap<const clang::VarDecl *, SharedValue> Shared;
  /// Arrays and structures of which elements and members are read, and no more.
  llvm::DenseSet<const clang::VarDecl *> OnlyRead;
  /// `letter = getopt(…, "n:v")` if nobody else calls it or writes to either of its
  /// variables; else null.
  const clang::BinaryOperator *Options = nullptr;
  /// Nobody but getopt() writes to optind.
  bool CountsOptions = false;
  /// The library may call functions of the program, which look at variables.
  bool HasCallbacks = false;
  /// The bytes that can be read from a file at most, once; 0 if that is not known.
  Wide InputSize = 0;

  /// The variable that holds the option's letter if the lvalue E is optarg, else null.
  const clang::VarDecl *letterOf(const clang::Expr *E) const;
  /// Whether the lvalue E is optind, and CountsOptions.
  bool isCountOfOptions(const clang::Expr *E) const;
  /// The constant variable with static storage of which the lvalue E, a number or a
  /// pointer, is an element; null if it is none.
  const clang::VarDecl *tableOf(const clang::Expr *E) const;
};

/// The parameters of main, if they keep what they are given, as do the texts: so many
/// words are not null.
struct CommandLine {
  const clang::VarDecl *Count = nullptr, *Words = nullptr;
  bool TextsStay = false; ///< they are texts until the program ends

  /// The index if the lvalue E is one of the words, else null.
  const clang::Expr *indexOf(const clang::Expr *E) const;
};

/// What functions return, whatever they are called with, canonical.
using ReturnedValues = llvm::DenseMap<const clang::FunctionDecl *, Range>;

/// The array or structure of which the lvalue E is an element, canonical; null if it is
/// none of a variable.
const clang::VarDecl *elementOf(const clang::Expr *E);

/// The variable whose address the argument E is, canonical; null if it is none.
const clang::VarDecl *lentVariable(const clang::Expr *E);

/// Whether E is a call of getline() or its like: a line in a block of the caller's, or -1.
bool handsOutLine(const clang::Expr *E);

/// Whether Call may write to the variables whose addresses it gets, and forgets them.
bool onlyBorrows(const clang::CallExpr &Call);

/// Whether V is where getopt() leaves the word that belongs to an option.
bool isOptarg(const clang::VarDecl &V);
/// Whether V is where it leaves the number of words that it has seen.
bool isOptind(const clang::VarDecl &V);

/// The variable that leads to a line if E, a call or an assignment of its result,
/// is not -1; null if there is none.
const clang::VarDecl *lineIn(const clang::Expr *E);

/// The variable to which Call writes where a text ends, canonical; null if there is
/// none.
const clang::VarDecl *toldEnd(const clang::CallExpr &Call);

/// The bytes of an object of type T; 0 if that is not known.
uint64_t sizeInBytes(clang::QualType T, const clang::ASTContext &Context);

/// All that an object of type T can hold.
Range valuesOfType(clang::QualType T, const clang::ASTContext &Context);
/// R, or all that T has if it may not fit.
Range fitted(Range R, clang::QualType T, const clang::ASTContext &Context);
/// The mathematical result of `L K R`, or all that T has if it may not fit.
Range computed(clang::BinaryOperatorKind K, Range L, Range R, clang::QualType T,
               const clang::ASTContext &Context);

class Valuation {
public:
  /// Fixed and Returned have to stay. InModel: of a body of a library function, which
  /// goes on in a text to its end only.
  Valuation(clang::ASTContext &Context, const FixedValues &Fixed,
            const ReturnedValues &Returned, bool InModel)
      : Context(Context), Fixed(Fixed), Returned(Returned), InModel(InModel) {}

  /// Whether V, whose address nobody has, can be followed.
  bool canFollow(const clang::VarDecl &V) const;
  /// Gives V the next number; false if it has one.
  bool follow(const clang::VarDecl &V);

  CommandLine Arguments;

  /// Those operands are something else by now than they were (Outdated.h).
  void setOutdated(llvm::DenseSet<const clang::Expr *> Those) {
    Outdated = std::move(Those);
  }
  bool isOutdated(const clang::Expr *E) const {
    return !Outdated.empty() && Outdated.count(E->IgnoreParens());
  }

  /// Those of file scope that are followed.
  llvm::ArrayRef<const clang::VarDecl *> shared() const { return Shared; }
  /// Whether Call may leave another value in V, which is one of them.
  bool mayChange(const clang::CallExpr &Call, const clang::VarDecl &V) const;

  bool isFollowed(const clang::VarDecl &V) const { return Numbers.count(&V); }
  /// Where a state has V, which may be null, or the variable that is written at the
  /// lvalue E; -1 if it is not followed.
  int numberOf(const clang::VarDecl *V) const {
    const auto Found = V ? Numbers.find(V) : Numbers.end();
    return Found == Numbers.end() ? -1 : int(Found->second);
  }
  int numberOf(const clang::Expr *E) const;
  /// The same if E is read, and still holds what was read.
  int valueNumberOf(const clang::Expr *E) const {
    return isOutdated(E) ? -1 : numberOf(E);
  }
  Range rangeOf(clang::QualType T) const { return valuesOfType(T, Context); }
  Range rangeOf(unsigned Number) const { return rangeOf(Types[Number]); }

  /// Whether more is known of the lvalue E than its type.
  bool isFollowed(const clang::Expr *E) const {
    return numberOf(E) >= 0 || Fixed.count(namedVariable(E)) ||
           Fixed.tableOf(E) || Arguments.indexOf(E) ||
           numberOf(Fixed.letterOf(E)) >= 0 || Fixed.isCountOfOptions(E);
  }
  /// The value of the variable that the lvalue E is, or of an element of a table.
  Range heldBy(const clang::Expr *E, const ValueState &S) const;
  /// The value of E, whose effects have happened.
  Range valueOf(const clang::Expr *E, const ValueState &S) const;
  /// The same of what a function is passed: while it runs, the variables of its caller
  /// live, too.
  Range passed(const clang::Expr *E, const ValueState &S) const {
    llvm::SaveAndRestore<bool> Saved(CallerLives, true);
    return valueOf(E, S);
  }
  /// Whether Call writes where toldEnd() says: the base of its numbers is one.
  bool isEndTold(const clang::CallExpr &Call, const ValueState &S) const {
    if (Call.getNumArgs() <= 2)
      return true;
    const Range Base = valueOf(Call.getArg(2), S);
    return Base.isIn({2, 36}) || Base.isNull();
  }
  /// The number y if E is `x + (y - x) / 2`, which is x, or between them and not y; null
  /// if it is nothing like that.
  const clang::Expr *otherEnd(const clang::BinaryOperator &E,
                              const ValueState &S) const;
  /// What S is behind E; false if control cannot pass it.
  bool apply(const Edge &E, ValueState &S) const;

private:
  /// P, a pointer, moved by as many objects of the type T as By says.
  Range moved(Range P, Range By, clang::QualType T) const;
  Range placeOf(const clang::Expr *LValue, const ValueState &S) const;

  clang::ASTContext &Context;
  const FixedValues &Fixed;
  const ReturnedValues &Returned;
  const bool InModel;
  mutable llvm::DenseMap<std::pair<const clang::VarDecl *, unsigned>, Range>
      Tables;                       ///< and whether it is of their pointers
  mutable bool CallerLives = false; ///< as long as the value is used
  llvm::DenseSet<const clang::Expr *> Outdated;
  llvm::DenseMap<const clang::VarDecl *, unsigned> Numbers;
  std::vector<const clang::VarDecl *> Shared;
  std::vector<clang::QualType> Types;
};

/// Takes the atomic condition E for true, or for false; returns false if it cannot be.
bool assume(const Valuation &Values, const clang::Expr *E, bool Truth,
            ValueState &S);

} // namespace transver

#endif
