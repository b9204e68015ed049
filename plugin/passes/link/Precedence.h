//===- Precedence.h - The user's definitions win in CBMC --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Among C files, CBMC ignores `weak` and takes the first definition by file name,
// unless the types differ. Its linker then adapts the calls. So each model ends up with a
// type that no C function has. There are two ways to give it one:
//
//   - A declaration with a contract replaces the types of the parameters. That needs
//     a parameter, and breaks this unit's pointers to the function.
//   - A macro sends the unit's uses to a function that calls the real name, which
//     has a wider result. That needs fixed parameters, and no macro of that name.
//
// If neither works, the model keeps its type. A transformed unit therefore also gives
// its own definitions of library functions a wider result.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_PRECEDENCE_H
#define TRANSVER_PASSES_LINK_PRECEDENCE_H

#include "shared/code/Code.h"
#include "clang/AST/Decl.h"
#include "clang/Lex/Preprocessor.h"

namespace transver {

class Precedence {
public:
  explicit Precedence(const clang::Preprocessor &PP) : PP(PP) {}

  /// Adds the model \p Name with the canonical \p Type. \p Used is the unit's declaration, if its own code uses that.
  void addModel(llvm::StringRef Name, llvm::StringRef Type,
                const clang::FunctionDecl *Used, bool IsAddressTaken);
  /// Adds the user's definition \p F of a library function.
  void addDefinition(const clang::FunctionDecl &F);

  /// Returns the lines for the start of the unit.
  std::string heading() const;
  /// Returns \p Companion with the lines that it needs around it.
  std::string around(llvm::StringRef Companion) const;

private:
  bool canRename(const clang::FunctionDecl &F) const;

  const clang::Preprocessor &PP;
  Codes Heading, Before, After, Contracts;
};

} // namespace transver

#endif
