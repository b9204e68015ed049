//===- Conditions.h - Candidate preconditions from templates ----*- C++ -*-===//
//
// Instantiates templates such as `n != 0`, `p != NULL` and `i < the number of
// elements at a` with the inputs of a function. Each candidate has a
// description for the user, a C expression for the harness, and a cost. The
// driver uses counterexamples to select a cheapest sufficient set.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_CONDITIONS_H
#define TRANSVER_HARNESS_CONDITIONS_H

#include "code/Code.h"
#include "clang/AST/ASTContext.h"
#include <set>
#include <string>
#include <vector>

namespace transver {

/// An lvalue, spelled both for the harness (LValue) and for the user (Text).
struct AccessPath {
  Code LValue;
  std::string Text;
  /// The condition under which it can be accessed: the conjunction of the
  /// pointers on its access path. Empty if there are none.
  Code If = {};
  unsigned Depth = 0;
  /// If the lvalue is `*p`, the two spellings of p; otherwise empty.
  Code Through = {};
  std::string ThroughText = {};

  AccessPath member(llvm::StringRef Name) const {
    return {Through.empty() ? c::quote("$0.$1", LValue, Name)
                            : c::quote("$0->$1", Through, Name),
            (ThroughText.empty() ? Text + "." : ThroughText + "->") +
                Name.str(),
            If, Depth};
  }
  AccessPath element(unsigned I) const {
    return {c::quote("$0[$1]", LValue, I), Text + "[" + std::to_string(I) + "]",
            If, Depth};
  }
  /// Returns the condition that this pointer is accessible and not null.
  Code isNonNull() const { return c::list({If, LValue}, " && "); }
  /// Returns the lvalue that this pointer points to. \p Pointer is the same
  /// pointer without const qualification of the pointee.
  AccessPath pointee(const Code &Pointer) const {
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
  AccessPath S;
  Code Count;
  clang::QualType To;
  /// The harness variable with the number of elements before the pointer, or
  /// empty.
  Code Ahead = {};
};

/// The inputs of a function that preconditions can refer to.
struct Arguments {
  std::vector<Pointer> Pointers;
  std::vector<std::pair<AccessPath, clang::QualType>> Numbers;
  /// The lengths of the arrays that the function indexes.
  std::set<uint64_t> Lengths;
  /// Whether pointers may alias, which `__entry_shares` records.
  bool MayAlias = false;
};

struct Precondition {
  /// How much the precondition restricts callers. Lower is preferred.
  unsigned Cost;
  std::string Text;
  Code Holds;
  /// If the condition is that an expression does not overflow, the length of
  /// that expression, with which Text begins; otherwise 0.
  unsigned ExpressionLength = 0;

  /// Creates the precondition "\p Where implies \p Test", described as \p Description.
  Precondition(unsigned Cost, const llvm::Twine &Description, const Code &Test,
               const Code &Where)
      : Cost(Cost), Text(Description.str()),
        Holds(Where.empty() ? c::parens(Test)
                            : c::quote("(!($0) || ($1))", Where, Test)) {}
};

std::vector<Precondition>
instantiateTemplates(const Arguments &Made, const clang::ASTContext &Context);

} // namespace transver

#endif
