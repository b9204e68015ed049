//===- Conditions.h - What callers of a function could keep to --*- C++ -*-===//
//
// `n != 0`, `p != NULL`, `i < the number of elements at a`: a condition on what a
// function is called with, as its author would say it, and what it would ask of
// callers. They are candidates only: which of them are needed, violations tell.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENTRY_CONDITIONS_H
#define TRANSVER_ENTRY_CONDITIONS_H

#include "clang/AST/ASTContext.h"
#include <set>
#include <string>
#include <vector>

namespace transver {

/// An lvalue: as main writes it, and as the function's author would.
struct Spot {
  std::string Code, Text;
  /// The pointers that lead there, each `&&` the next; empty if none does.
  std::string If = {};
  unsigned Depth = 0;
  /// Not empty: it is what this pointer leads to.
  std::string CodeOf = {}, TextOf = {};

  Spot member(llvm::StringRef Name) const {
    const auto Of = [&](const std::string &Whole, const std::string &Pointer) {
      return (Pointer.empty() ? Whole + "." : Pointer + "->") + Name.str();
    };
    return {Of(Code, CodeOf), Of(Text, TextOf), If, Depth};
  }
  Spot element(unsigned I) const {
    const std::string Index = "[" + std::to_string(I) + "]";
    return {Code + Index, Text + Index, If, Depth};
  }
  /// What it leads to. Pointer: the same as a pointer to what can be written.
  Spot pointee(const std::string &Pointer) const {
    return {"(*" + Pointer + ")",
            "*" + Text,
            If.empty() ? Code : If + " && " + Code,
            Depth + 1,
            Pointer,
            Text};
  }
};

/// A pointer, and the variable that says how many objects it leads to; empty: one.
struct Pointer {
  Spot S;
  std::string Count;
  clang::QualType To;
  /// The variable that says how many are before it; empty: none.
  std::string Ahead = {};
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
  std::string Text, Code;
};

std::vector<Precondition> conditionsOn(const Arguments &Made,
                                       const clang::ASTContext &Context);

} // namespace transver

#endif
