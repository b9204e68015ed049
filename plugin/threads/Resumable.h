//===- Resumable.h - A function that can be left in the middle --*- C++ -*-===//
//
// Its variables are static, one for each thread, and each step that others notice is a
// statement. Behind it the thread may be put off: the function notes where it is and
// returns, and so do its callers. When the thread has its next turn they are all called
// again, and each jumps to where it was. With `@` for `__transver_` and `[self]`:
//
//     void *count(void *p) {          if (@away) goto @at1;
//       total++;                      t = total;
//                                     if (@yields()) { pc = 1; @away = 1; return none;
//                                                      @at1: @away = 0; }
//       return 0;                     total = t + 1;  return 0;
//     }
//
// Its type stays, so pointers to it do. A variable that pointers may lead to is a block of
// the heap instead: it is an object by itself and ends with its scope, as before.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_THREADS_RESUMABLE_H
#define TRANSVER_THREADS_RESUMABLE_H

#include "threads/Plan.h"

namespace transver::threads {

/// The tokens that are spelled otherwise, wherever they are written.
class Spelling {
public:
  explicit Spelling(LoweredUnit &Unit) : Unit(Unit) {}

  /// Text stands for the token at Loc.
  void set(clang::SourceLocation Loc, const Code &Text);
  /// The same for all of Range.
  void set(TokenRange Range, const Code &Text);
  std::string of(TokenRange Range) const;
  std::string at(clang::SourceLocation Loc) const {
    return of(Unit.Tokens.rangeOf(Loc));
  }
  /// A declaration of Name, which may be assigned, with the type T.
  Code declare(clang::QualType T, Code Name);
  /// Gives D a name, if it is a structure, union or enumeration without one.
  void name(const clang::Decl *D);

  std::map<TokenIndex, std::string> Tokens;

private:
  LoweredUnit &Unit;
};

/// Replaces the body of F; whether that uses the heap.
bool makeResumable(LoweredUnit &Unit, const Plan &P, const Plan::Function &F,
                   Spelling &Spelled);

} // namespace transver::threads

#endif
