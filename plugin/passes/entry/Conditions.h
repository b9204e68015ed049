//===- Conditions.h - Candidate preconditions from templates ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Instantiates templates such as `n != 0`, `p != NULL` and `i < the number of
// elements at a` with the inputs of a function. Each candidate has a
// description for the user, a C expression for the harness, and a cost. The
// driver uses counterexamples to select a cheapest sufficient set.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_ENTRY_CONDITIONS_H
#define TRANSVER_PASSES_ENTRY_CONDITIONS_H

#include "shared/code/Code.h"
#include "clang/AST/ASTContext.h"
#include <set>
#include <string>
#include <vector>

namespace transver {

/// An lvalue that is an input of the function, such as `p->next`. LValue is its
/// spelling in the generated harness, and Text its spelling for the user.
struct InputPath {
  Code LValue;
  std::string Text;
  /// The C condition under which the lvalue can be accessed: all pointers that
  /// it dereferences are non-null. Empty if it dereferences no pointer.
  Code If = {};
  unsigned Depth = 0;
  /// If the lvalue is `*p`, the spellings of the pointer `p` in the harness and
  /// for the user. Both are empty otherwise.
  Code Through = {};
  std::string ThroughText = {};

  InputPath member(llvm::StringRef Name) const {
    return {Through.empty() ? c::quote("$0.$1", LValue, Name)
                            : c::quote("$0->$1", Through, Name),
            (ThroughText.empty() ? Text + "." : ThroughText + "->") +
                Name.str(),
            If, Depth};
  }
  InputPath element(unsigned I) const {
    return {c::quote("$0[$1]", LValue, I), Text + "[" + std::to_string(I) + "]",
            If, Depth};
  }
  /// Returns the condition that this pointer is accessible and not null.
  Code isNonNull() const { return c::list({If, LValue}, " && "); }
  /// Returns the lvalue that this pointer points to. \p Pointer is the same
  /// pointer without const qualification of the pointee.
  InputPath pointee(const Code &Pointer) const {
    return {c::quote("(*$0)", Pointer),
            "*" + Text,
            isNonNull(),
            Depth + 1,
            Pointer,
            Text};
  }
};

/// A pointer input. Count is the harness variable with its number of elements,
/// or empty if it points to a single object.
struct Pointer {
  InputPath S;
  Code Count;
  clang::QualType To;
  /// The harness variable that holds the number of array elements before the
  /// one pointed to. Empty if the pointer points to the start of its object.
  Code Ahead = {};
  bool MayBeEmpty = false; ///< Otherwise Count is at least 1.
};

/// The inputs of a function that preconditions can refer to.
struct Arguments {
  std::vector<Pointer> Pointers;
  std::vector<std::pair<InputPath, clang::QualType>> Numbers;
  /// The lengths of the arrays that the function indexes.
  std::set<uint64_t> Lengths;
  std::set<uint64_t> Extents; ///< See InputUsage.
  /// Whether the harness may make two pointer inputs point to the same object.
  /// Its variable `__entry_shares` records at run time whether it has done so.
  bool MayAlias = false;
};

struct Precondition {
  /// How much the precondition restricts callers. Lower is preferred.
  unsigned Cost;
  std::string Text;
  Code Holds;
  /// For a precondition that an expression does not overflow, Text begins with
  /// that expression, and this is the expression's length in characters. It is
  /// 0 for other preconditions.
  unsigned ExpressionLength = 0;

  /// Creates the precondition "\p Where implies \p Test", described as \p
  /// Description.
  Precondition(unsigned Cost, const llvm::Twine &Description, const Code &Test,
               const Code &Where)
      : Cost(Cost), Text(Description.str()),
        Holds(Where.empty() ? c::parens(Test)
                            : c::quote("(!($0) || ($1))", Where, Test)) {}
};

/// The descriptions that identify the candidates that may be admissible
/// (ParameterConventions.h). @{
constexpr char NonNegativeRelation[] = " >= 0";
inline std::string nonNullCondition(const std::string &Path) {
  return Path + " != NULL";
}
inline std::string stringCondition(const std::string &Path) {
  return "a string at " + Path;
}
inline std::string capacityCondition(const llvm::Twine &Comparison,
                                     const std::string &Path) {
  return (Comparison + "the number of elements at " + Path).str();
}
inline std::string extentCondition(const llvm::Twine &Count,
                                   const std::string &Path) {
  return (Count + " or more elements at " + Path).str();
}
/// @}

std::vector<Precondition>
instantiateTemplates(const Arguments &Made, const clang::ASTContext &Context);

/// Returns the safety conditions of the operations in \p F, in which the
/// parameters are named \p Prefix followed by their one-based position. They
/// are only candidates, because a parameter may be modified before the
/// operation (OperandConditions.cpp).
std::vector<Precondition> collectOperandConditions(const clang::FunctionDecl &F,
                                                   llvm::StringRef Prefix);

} // namespace transver

#endif
