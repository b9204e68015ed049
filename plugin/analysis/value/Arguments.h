//===- Arguments.h - What becomes of a program's arguments ------*- C++ -*-===//
//
// `argv[i]` is a text if `i < argc`. That is worth to be known (Values.h), since
// most programs begin with it; but only as long as nobody changes `argc`, puts
// something else into the array, or writes over the end of a text.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_ARGUMENTS_H
#define TRANSVER_ANALYSIS_VALUE_ARGUMENTS_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// Whether Main, which has two parameters or more, only reads its arguments one by
/// one, and does not change how many there are. (They are no one else's.)
bool onlyReadsArguments(const clang::FunctionDecl &Main);

/// Whether no function of the program writes anything but 0 to characters that are in
/// no array of its own: so every text that it is given keeps an end.
bool keepsTexts(clang::ASTContext &Unit);

} // namespace transver

#endif
