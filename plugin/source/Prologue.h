//===- Prologue.h - What the output must forget, and know -------*- C++ -*-===//

#ifndef TRANSVER_SOURCE_PROLOGUE_H
#define TRANSVER_SOURCE_PROLOGUE_H

#include "source/TokenBuffer.h"
#include <string>
#include <vector>

namespace transver {

/// The `#undef` lines that the output needs at its top: one for each identifier
/// among the tokens that a compiler would expand again, because it is a macro
/// on the command line or a predefined one that the input undefined (`linux`,
/// `unix`).
std::vector<std::string> undefinitions(const TokenBuffer &Tokens);

/// A declaration of F, which Clang knows by itself, as Name. (Its numbers are spelled out:
/// some versions have names of their own for `size_t`.)
std::string declarationOf(const clang::FunctionDecl &F, llvm::StringRef Name,
                          clang::ASTContext &Context);

/// Declarations of the library's functions that the unit calls without one, as far as
/// Clang knows their types. Others take `malloc` to return an int then, and lose half
/// of the pointer.
std::vector<std::string> implicitDeclarations(clang::ASTContext &Context);

} // namespace transver

#endif
