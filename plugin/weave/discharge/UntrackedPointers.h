//===- UntrackedPointers.h - Pointers that lead to no block -----*- C++ -*-===//
//
// Who follows one block (Blocks.h) judges the accesses whose pointer leads into it. That is
// all of them if each pointer that the program follows is null or came from an allocator,
// unchanged: so it is with lists, trees and most records. Else silence says nothing of the
// others, and the report names where the first such pointer is made.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_UNTRACKEDPOINTERS_H
#define TRANSVER_WEAVE_DISCHARGE_UNTRACKEDPOINTERS_H

#include "clang/AST/ASTContext.h"
#include <string>

namespace transver {

/// Why the program may follow a pointer that is not the beginning of a block, with the
/// place; empty if it cannot.
std::string whyStray(clang::ASTContext &Context);

/// Why a pointer may outlive a variable although a verifier that knows the object of each
/// pointer is silent: it notes where variables end only if control passes their
/// declaration and leaves their block plainly. Empty if that is so.
std::string whyEndUnseen(clang::ASTContext &Context);

} // namespace transver

#endif
