//===- Split.h - One program as several parts -------------------*- C++ -*-===//
//
// The runs of a program are dealt out to N parts by the first choices that they
// make. A run begins with all parts; each outcome of a choice keeps a share of
// those that are left, until there is one. The condition of a part covers the
// runs that do not keep it.
//
// All conditions name the same steps in the same order, and no share is empty, so
// each run is in some part, whichever branches are taken for choices. That only
// decides how even the parts are. A branch is a choice if it may depend on the
// input, and if there is more to decide behind at least two of its outcomes.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_PRODUCE_SPLIT_H
#define TRANSVER_REDUCE_PRODUCE_SPLIT_H

#include "source/TokenBuffer.h"
#include "clang/AST/ASTContext.h"

namespace transver {

/// The text of the condition that leaves part Part, from 1, of Parts. Warns if
/// each part is the whole program.
std::string conditionOfPart(unsigned Part, unsigned Parts,
                            clang::ASTContext &Context,
                            const TokenBuffer &Tokens);

} // namespace transver

#endif
