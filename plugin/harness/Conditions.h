//===- Conditions.h - What callers of a function could keep to --*- C++ -*-===//
//
// `n != 0`, `p != NULL`, `i < the number of elements at a`: a condition on what a
// function is called with, as its author would say it, and what it would ask of
// callers. They are candidates only: which of them are needed, violations tell.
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

/// An lvalue: as main writes it, and as the function's author would.
struct Spot {
  Code LValue;
  std::string Text;
  /// The pointers that lead there, each `&&` the next; nothing if none does.
  Code If = {};
  unsigned Depth = 0;
  /// Not empty: it is what this pointer leads to.
  Code Through = {};
  std::string TextOf = {};

  Spot member(llvm::StringRef Name) const {
    return {Through.empty() ? c::quote("$0.$1", LValue, Name)
                            : c::quote("$0->$1", Through, Name),
            (TextOf.empty() ? Text + "." : TextOf + "->") + Name.str(), If,
            Depth};
  }
  Spot element(unsigned I) const {
    return {c::quote("$0[$1]", LValue, I), Text + "[" + std::to_string(I) + "]",
            If, Depth};
  }
  /// That it can be reached, and is not null.
  Code leads() const { return c::list({If, LValue}, " && "); }
  /// What it leads to. Pointer: the same as a pointer to what can be written.
  Spot pointee(const Code &Pointer) const {
    return {c::quote("(*$0)", Pointer),
            "*" + Text,
            leads(),
            Depth + 1,
            Pointer,
            Text};
  }
};

/// A pointer, and the variable that says how many objects it leads to; empty: one.
struct Pointer {
  Spot S;
  Code Count;
  clang::QualType To;
  /// The variable that says how many are before it; empty: none.
  Code Ahead = {};
};

/// What a function is called with, as far as conditions speak of it.
struct Arguments {
  std::vector<Pointer> Pointers;
  std::vector<std::pair<Spot, clang::QualType>> Numbers;
  std::set<uint64_t> Lengths; ///< of arrays that the function indexes
  bool Shares = false;        ///< `__entry_shares` says whether pointers do
};

struct Precondition {
  unsigned Cost; ///< how much it asks of callers
  std::string Text;
  Code Holds;
  /// If the condition is that an expression does not overflow, the length of
  /// that expression, with which Text begins; otherwise 0.
  unsigned ExpressionLength = 0;

  /// Says is true if Test is, wherever the pointers of Where lead to it.
  Precondition(unsigned Cost, const llvm::Twine &Says, const Code &Test,
               const Code &Where)
      : Cost(Cost), Text(Says.str()),
        Holds(Where.empty() ? c::parens(Test)
                            : c::quote("(!($0) || ($1))", Where, Test)) {}
};

std::vector<Precondition> conditionsOn(const Arguments &Made,
                                       const clang::ASTContext &Context);

} // namespace transver

#endif
