//===- ShapeContext.h - Data shared by all abstract states ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Holds facts about the program's functions and types, the precision settings
// and step budget of the current attempt, and the alarms reported so far.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_DOMAIN_SHAPECONTEXT_H
#define TRANSVER_ENGINES_SHAPES_DOMAIN_SHAPECONTEXT_H

#include "engines/shapes/ShapeAnalysis.h"
#include "engines/shapes/domain/FunctionInfo.h"
#include "engines/shapes/domain/State.h"
#include "llvm/ADT/SetVector.h"
#include <optional>
#include <set>

namespace transver::shape {

using Variables = llvm::SetVector<const clang::VarDecl *>;

/// Returns the canonical, unqualified type, which is the form that nodes store.
const clang::Type *canonicalType(clang::QualType T);
inline bool isNumeric(const clang::Type *T) {
  return T->isIntegerType() || T->isRealFloatingType();
}
/// Returns true for plain `char`. Its arrays usually hold strings, whereas
/// those of signed and unsigned char hold bytes.
inline bool isPlainChar(const clang::Type *T) {
  return T->isSpecificBuiltinType(clang::BuiltinType::Char_S) ||
         T->isSpecificBuiltinType(clang::BuiltinType::Char_U);
}
/// Returns the definition of a struct or union, or null for other types.
const clang::RecordDecl *recordOf(const clang::Type *T);

/// Returns the value of \p E if it is an integer constant of at most 64 bits.
std::optional<Int> constantOf(const clang::Expr &E,
                              const clang::ASTContext &Context);

inline bool isUnion(const Node &N) {
  return N.K == Node::Struct && N.T->isUnionType();
}

/// The variables with static storage duration.
class StaticVariables {
public:
  /// The static variables that `main` may use. A variable's index is its slot
  /// in frame 0.
  Variables All;
  /// For each variable in All, whether it belongs to a library model.
  llvm::BitVector IsLibrary;
  std::optional<unsigned> slotOf(const clang::VarDecl &Static) const;
  /// Returns the static variables that \p F or its transitive callees may refer
  /// to.
  const Variables &namedBy(const clang::FunctionDecl &F);

private:
  std::map<const clang::FunctionDecl *, Variables> Named;
};

/// The constants that the program compares with, or assigns to, its variables
/// and members.
class NamedConstants {
public:
  explicit NamedConstants(clang::ASTContext &Context);

  /// Returns the constants that Name is compared with. They serve as widening
  /// thresholds.
  llvm::ArrayRef<Int> comparedWith(const clang::ValueDecl *Name) const;
  /// Enables partitioning of states by *modes*: the values of variables and
  /// members that are assigned only constants, such as the state of a state
  /// machine. Returns false if the program has none.
  bool enableModes();
  bool isMode(const clang::ValueDecl *Name, Int Value) const;
  /// Returns true if Value is assigned to some variable or member that only
  /// ever holds constants; see enableModes().
  bool mayBeMode(Int Value) const { return ModeValues.count(Value); }

private:
  clang::ASTContext &Context;
  llvm::DenseMap<const clang::ValueDecl *, llvm::SmallVector<Int, 4>> Compared,
      Modes;
  std::set<Int> ModeValues;
};

/// Classifies the members through which structs point to their own type.
class RecordLinks {
public:
  /// The self-referential members of a struct, as field indices.
  struct Links {
    llvm::SmallVector<unsigned, 2> Forward;
    /// The member that points to the previous list node or the parent tree
    /// node, if any.
    std::optional<unsigned> Back;
    const clang::RecordDecl *Decl = nullptr;
    /// If set, the only link is this member of the union at Forward[0].
    std::optional<unsigned> InUnion;

    /// Returns the cell of the link \p Member of \p Struct.
    NodeId cellOf(const State &S, NodeId Struct, unsigned Member) const {
      const NodeId Own = S[Struct].Members[Member];
      return InUnion ? S[Own].Members[*InUnion] : Own;
    }
  };
  const Links &linksOf(const clang::Type *Record);
  /// Records that two structs of type \p Record point to each other through the
  /// members \p One and \p Other. One of these members is from then on treated
  /// as the link to the predecessor or parent.
  void recordBackLink(const clang::Type *Record, unsigned One, unsigned Other);
  /// Records that structs of type \p Record, which has no other links, form a
  /// list through the member \p Inner of their union member \p Union.
  void recordUnionLink(const clang::Type *Record, unsigned Union,
                       unsigned Inner) {
    LinksOf[Record].Forward = {Union};
    LinksOf[Record].InUnion = Inner;
  }

private:
  std::map<const clang::Type *, Links> LinksOf;
};

class ShapeContext {
public:
  ShapeContext(clang::ASTContext &AST, ShapeOptions Opts);

  clang::ASTContext &AST;
  const ShapeOptions Opts;
  const FunctionInfo &getInfo(const clang::FunctionDecl &Definition);

  StaticVariables Statics;
  NamedConstants Constants;
  RecordLinks Records;

  /// Returns the size in bytes, or 0 if it is unknown or variable.
  int64_t sizeOf(const clang::Type *T) const;
  /// Returns the range of an integer type, or of the bit-field Name if it is
  /// one.
  Interval rangeOf(const clang::Type *T,
                   const clang::ValueDecl *Name = nullptr) const;
  /// Returns the maximum size of an object in bytes.
  Int maxObjectSize() const { return Largest; }
  /// Returns the maximum length of a list segment. When termination is checked,
  /// the maximum exceeds the range of every integer type, so that running out
  /// of memory is not mistaken for a bound on the number of iterations.
  Int maxListLength() const {
    return Int(1) << (Opts.CheckTermination ? 76 : 57);
  }
  /// Returns true if an object of type A may be accessed as a B.
  bool isCompatible(const clang::Type *A, const clang::Type *B) const;

  /// The functions that were found to be recursive.
  llvm::DenseSet<const clang::FunctionDecl *> Recursive;
  /// Set when the analysis must start over, because it has discovered that a
  /// function is recursive or that a struct member links back to the previous
  /// node. Either discovery invalidates the states computed so far.
  bool NeedsRestart = false;
  /// The precision level, 1 or 2. Level 2 keeps more states separate and delays
  /// widening.
  unsigned Precision = 1;
  /// Whether loops are unrolled: the heap is not abstracted, and states with
  /// different constants are kept separate. This is precise for loops with few
  /// iterations, but the analysis gives up on longer loops.
  bool Unrolls = false;
  /// The number of steps that the analysis may still take. Applying one
  /// operation to one state costs one step.
  size_t StepsLeft = 0;
  void spend(size_t Steps) {
    if (Steps > StepsLeft)
      giveUp("step limit exceeded");
    StepsLeft -= std::min(StepsLeft, Steps);
  }
  /// Set once the program has written to a string that is never deallocated,
  /// such as an argument of main (Storage::Immortal).
  bool WritesImmortalStrings = false;

  /// Records that Check may fail at the current location. Only the first alarm
  /// of each check is kept.
  void reportAlarm(const llvm::Twine &Check, const llvm::Twine &Message);
  bool hasAlarm(llvm::StringRef Check) const {
    return Result.Alarms.count(Check.str());
  }
  void reportLeak() {
    reportAlarm(MayLeak, "an allocation may be leaked");
    reportAlarm(MayLeaveUnfreed, "an allocation may be leaked");
  }
  /// Abandons the analysis, because the effect of the current operation cannot
  /// be over-approximated.
  void giveUp(const llvm::Twine &Reason);
  bool isOver() const { return NeedsRestart || !Result.FailureReason.empty(); }
  /// The location of the current operation in the innermost function that is
  /// not a library model.
  clang::SourceLocation CurrentLoc;
  /// Formats CurrentLoc for a message: ` (list.c:12)`.
  std::string describeLoc() const;
  ShapeResult Result;

private:
  const Int Largest;
  llvm::DenseMap<const clang::FunctionDecl *, std::unique_ptr<FunctionInfo>>
      Infos;
};

} // namespace transver::shape

#endif
