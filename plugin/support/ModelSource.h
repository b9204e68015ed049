//===- ModelSource.h - Helpers for generating model code --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Function harnesses and stubs for undefined functions are generated as C
// source and parsed together with the program. Their line markers identify them
// as model code (ModelCode.h), and they declare the functions that they call.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_MODELSOURCE_H
#define TRANSVER_SUPPORT_MODELSOURCE_H

#include "shared/code/Code.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// Returns a line marker for line Line of the model file File.
inline Code modelLineMarker(const llvm::Twine &File, unsigned Line = 1) {
  return c::quote("# $0 $1 3\n", Line, c::literal((ModelPrefix + File).str()));
}

/// The declarations that precede a generated function. Each method that returns
/// a call also adds the callee's declaration.
class ModelDeclarations {
public:
  explicit ModelDeclarations(const clang::ASTContext &Context)
      : Size(typeName(Context.getSizeType(), Context)) {}

  /// Adds a declaration unless it is already present.
  void add(const Code &Line) {
    if (Known.insert(Line.str()).second)
      Lines.push_back(c::quote("$0\n", Line));
  }
  Code text() const { return c::paste(Lines); }

  /// Returns a call of `__VERIFIER_nondet_Name`, whose result has type Type.
  Code input(llvm::StringRef Name, const Code &Type) {
    add(c::statements("extern $0 __VERIFIER_nondet_$1(void);", Type, Name));
    return c::quote("__VERIFIER_nondet_$0()", Name);
  }
  Code choice() { return input("bool", "_Bool"); }
  Code count() { return input("ulong", "unsigned long"); }
  /// Returns a call that havocs Count bytes at the address At.
  Code anyBytes(const Code &At, const Code &Count) {
    add(c::statements("extern void __VERIFIER_nondet_memory(void *, $0);",
                      Size));
    return c::quote("__VERIFIER_nondet_memory((void *)$0, $1)", At, Count);
  }
  /// Returns a call of the malloc-like Function for Count bytes.
  Code memory(llvm::StringRef Function, const Code &Count) {
    add(c::statements("extern void *$0($1);", Function, Size));
    return c::call(Function, Count);
  }

  const Code Size; ///< the spelling of size_t

private:
  Codes Lines;
  llvm::StringSet<> Known;
};

} // namespace transver

#endif
