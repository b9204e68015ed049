//===- Lower.h - A woven unit for a front end -------------------*- C++ -*-===//

#ifndef TRANSVER_LOWER_LOWER_H
#define TRANSVER_LOWER_LOWER_H

#include "lower/Pass.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Avoids without those rare things of which the unit has none: each costs a parse.
unsigned withCause(unsigned Avoids, clang::ASTContext &Context);

/// Writes Text, a unit as it is woven, with line markers, for the reader that
/// Opts names, without what it is to be spared. Name is that of its main file. Returns
/// false if a text is no C, of which Listener has been told; what stays is in Left.
bool lower(clang::CompilerInstance &CI, llvm::StringRef Name,
           const Options &Opts, std::string &Text, std::vector<Kept> &Left,
           clang::DiagnosticConsumer &Listener);

/// Adds to a report, which is JSON, for whom the text is written and what stays
/// in it; and takes back the claims that do not hold of it.
void addToReport(std::string &Report, llvm::StringRef Profile,
                 const std::vector<Kept> &Left);

} // namespace transver

#endif
