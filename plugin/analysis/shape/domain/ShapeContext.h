//===- ShapeContext.h - What all states of an analysis share ----*- C++ -*-===//
//
// The functions and types of the program, what has been learnt about them, and what
// has been found.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_DOMAIN_SHAPECONTEXT_H
#define TRANSVER_ANALYSIS_SHAPE_DOMAIN_SHAPECONTEXT_H

#include "analysis/shape/domain/FunctionInfo.h"
#include "analysis/shape/ShapeAnalysis.h"
#include "analysis/shape/domain/State.h"
#include "llvm/ADT/SetVector.h"
#include <set>

namespace transver::shape {

using Variables = llvm::SetVector<const clang::VarDecl *>;

/// T as nodes have it.
const clang::Type *plain(clang::QualType T);
inline bool isNumeric(const clang::Type *T) {
  return T->isIntegerType() || T->isRealFloatingType();
}
/// Whether arrays of it are likely to be texts; other characters mostly are bytes.
inline bool isPlainChar(const clang::Type *T) {
  return T->isSpecificBuiltinType(clang::BuiltinType::Char_S) ||
         T->isSpecificBuiltinType(clang::BuiltinType::Char_U);
}
/// The definition of a structure or union; null for other types.
const clang::RecordDecl *recordOf(const clang::Type *T);

inline bool isUnion(const Node &N) {
  return N.K == Node::Record && N.T->isUnionType();
}

/// The variables of static storage.
class StaticVariables {
public:
  /// Those of the program; their places are their slots in the first frame.
  Variables All;
  llvm::BitVector IsOfLibrary; ///< by these slots
  std::optional<unsigned> slotOf(const clang::VarDecl &Static) const;
  /// Those that F, or what it may call, names.
  const Variables &namedBy(const clang::FunctionDecl &F);

private:
  std::map<const clang::FunctionDecl *, Variables> Named;
};

/// The constants that the text of the program has for its variables and members.
class NamedConstants {
public:
  explicit NamedConstants(clang::ASTContext &Context);

  /// Those that it compares Name with.
  llvm::ArrayRef<Int> comparedWith(const clang::ValueDecl *Name) const;
  /// From now on states are kept apart by their *modes*: the values of those variables and
  /// members to which only constants are assigned, as to the state of a machine. False if
  /// the program has none.
  bool keepModes();
  bool isMode(const clang::ValueDecl *Name, Int Value) const;
  /// Whether a result, which has no name yet, may become one.
  bool mayBeMode(Int Value) const { return OfModes.count(Value); }

private:
  clang::ASTContext &Context;
  llvm::DenseMap<const clang::ValueDecl *, llvm::SmallVector<Int, 4>> Compared,
      Modes;
  std::set<Int> OfModes;
};

/// What has been learnt of how records lead to their like.
class RecordLinks {
public:
  /// The members of a record that point to its own type, by their numbers.
  struct Links {
    llvm::SmallVector<unsigned, 2> Forward;
    std::optional<unsigned> Back; ///< leads to the node that links to this one
    const clang::RecordDecl *Of = nullptr;
  };
  const Links &linksOf(const clang::Type *Record);
  /// Two nodes lead to each other by these members.
  void learnBackLink(const clang::Type *Record, unsigned One, unsigned Other);

private:
  std::map<const clang::Type *, Links> LinksOf;
};

class Program {
public:
  Program(clang::ASTContext &Context, Question Asked);

  clang::ASTContext &Context;
  const Question Asked;
  const Code &codeOf(const clang::FunctionDecl &Definition);

  StaticVariables Statics;
  NamedConstants Constants;
  RecordLinks Records;

  /// In bytes; 0 if it is not known, or varies.
  int64_t sizeOf(const clang::Type *T) const;
  /// The values of an integer type; of the bit-field Name, if it is one.
  Range rangeOf(const clang::Type *T,
                const clang::ValueDecl *Name = nullptr) const;
  /// No object has more bytes.
  Int largestSize() const { return Largest; }
  /// No chain is longer. That memory runs out must not pass for the end of a loop: then
  /// each counter has wrapped around before.
  Int mostNodes() const { return Int(1) << (Asked.AsksEnd ? 76 : 57); }
  /// Whether an object of one type can be used as one of the other.
  bool isAlike(const clang::Type *A, const clang::Type *B) const;

  /// Functions that were met while they ran.
  llvm::DenseSet<const clang::FunctionDecl *> Recursive;
  /// Something has been learnt that the states so far do not know.
  bool IsOutdated = false;
  /// 2: more states are kept apart, and for more rounds.
  unsigned Care = 1;
  /// Nothing is folded, and states with other constants are kept apart: exact where loops
  /// have few rounds, and without an end elsewhere.
  bool Unrolls = false;
  size_t StepsLeft = 0; ///< an operation on a state is one
  void spend(size_t Steps) {
    if (Steps > StepsLeft)
      giveUp("there are too many states");
    StepsLeft -= std::min(StepsLeft, Steps);
  }
  /// A text that lives for ever has been written to.
  bool WritesTexts = false;

  /// Notes that Word may be violated in the operation at hand, or its function.
  void doubt(const llvm::Twine &Word, const llvm::Twine &What);
  bool doubts(llvm::StringRef Word) const {
    return Found.Open.count(Word.str());
  }
  void doubtBlock() {
    doubt(MayLose, "a block may be lost");
    doubt(MayKeep, "a block may be lost");
  }
  /// The same where nothing can be said of what follows.
  void giveUp(const llvm::Twine &Why);
  bool isOver() const { return IsOutdated || !Found.Stopped.empty(); }
  /// The operation at hand, in the innermost function that is not the library's.
  clang::SourceLocation Where;
  /// ` (list.c:12)`
  std::string place() const;
  Shapes Found;

private:
  const Int Largest;
  llvm::DenseMap<const clang::FunctionDecl *, std::unique_ptr<Code>> Codes;
};

} // namespace transver::shape

#endif
