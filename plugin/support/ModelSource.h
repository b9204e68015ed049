//===- ModelSource.h - Functions that are written for the world -*- C++ -*-===//
//
// A main for one function, and a body for one that nobody knows, are written as
// C and then parsed with the program. Both say by line markers that they belong
// to the world (OfWorld.h), and both declare what they call as they go.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_MODELSOURCE_H
#define TRANSVER_SUPPORT_MODELSOURCE_H

#include "code/Code.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// A whole line: what follows is line Line of the world's File.
inline Code modelLineMarker(const llvm::Twine &File, unsigned Line = 1) {
  return c::quote("# $0 $1 3\n", Line, c::literal((ModelPrefix + File).str()));
}

/// What stands before such a function. Each call is declared when it is asked for.
class ModelDeclarations {
public:
  explicit ModelDeclarations(const clang::ASTContext &Context)
      : Size(typeName(Context.getSizeType(), Context)) {}

  /// Adds a line, unless it is there.
  void add(const Code &Line) {
    if (Known.insert(Line.str()).second)
      Lines.push_back(c::quote("$0\n", Line));
  }
  Code text() const { return c::paste(Lines); }

  /// Any value of Type, from `__VERIFIER_nondet_Name`.
  Code input(llvm::StringRef Name, const Code &Type) {
    add(c::statements("extern $0 __VERIFIER_nondet_$1(void);", Type, Name));
    return c::quote("__VERIFIER_nondet_$0()", Name);
  }
  Code choice() { return input("bool", "_Bool"); }
  Code count() { return input("ulong", "unsigned long"); }
  /// Gives Count bytes At a place any value.
  Code anyBytes(const Code &At, const Code &Count) {
    add(c::statements("extern void __VERIFIER_nondet_memory(void *, $0);",
                      Size));
    return c::quote("__VERIFIER_nondet_memory((void *)$0, $1)", At, Count);
  }
  /// Count bytes from Function, which is like `malloc`.
  Code memory(llvm::StringRef Function, const Code &Count) {
    add(c::statements("extern void *$0($1);", Function, Size));
    return c::call(Function, Count);
  }

  const Code Size; ///< the type of sizes

private:
  Codes Lines;
  llvm::StringSet<> Known;
};

} // namespace transver

#endif
