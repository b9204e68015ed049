//===- Resumable.h - Turning a function into a coroutine --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The variables of a resumable function become static, with one copy per
// thread, and each operation that other threads can observe becomes a separate
// statement. After such a statement the thread may be suspended: the function
// saves its program counter and returns, as do its callers. When the thread is
// scheduled again, the same functions are called, and each jumps to its saved
// position. With `@` for `__transver_`, and omitting the index `[self]`:
//
//     void *count(void *p) {     if (@away) goto @at1;
//       total++;                 t = total;
//                                if (@yields()) { pc = 1; @away = 1;
//                                                 return none;
//                                                 @at1: @away = 0; }
//       return 0;                total = t + 1;  return 0;
//     }
//
// The function keeps its type, so pointers to it remain valid. A variable whose
// address escapes is allocated on the heap instead, so that it remains a
// distinct object whose lifetime ends with its scope.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_THREADS_RESUMABLE_H
#define TRANSVER_PASSES_THREADS_RESUMABLE_H

#include "passes/threads/Plan.h"

namespace transver::threads {

/// Token replacements that apply wherever a token is printed.
class Spelling {
public:
  explicit Spelling(LoweredUnit &Unit) : Unit(Unit) {}

  /// Replaces the token at \p Loc by \p Text.
  void set(clang::SourceLocation Loc, const Code &Text);
  /// Replaces all tokens of \p Range by \p Text.
  void set(TokenRange Range, const Code &Text);
  std::string of(TokenRange Range) const;
  std::string at(clang::SourceLocation Loc) const {
    return of(Unit.Tokens.rangeOf(Loc));
  }
  /// Returns a declaration of \p Name with type \p T, without top-level
  /// qualifiers.
  Code declare(clang::QualType T, Code Name);
  /// Gives \p D a name if it is an unnamed struct, union or enum.
  void name(const clang::Decl *D);

  std::map<TokenIndex, std::string> Tokens;

private:
  LoweredUnit &Unit;
};

/// Rewrites the body of \p F. Returns true if the result allocates heap memory.
bool makeResumable(LoweredUnit &Unit, const Plan &P, const Plan::Function &F,
                   Spelling &Spelled);

} // namespace transver::threads

#endif
