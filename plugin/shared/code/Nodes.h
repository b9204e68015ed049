//===- Nodes.h - Private access to the nodes of Code ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SHARED_CODE_NODES_H
#define TRANSVER_SHARED_CODE_NODES_H

#include "shared/code/Code.h"

namespace transver::c {

struct Nodes {
  /// Creates a node whose children are First, if not null, and Rest. SkipsEmpty
  /// omits the empty elements of Rest.
  static Code make(Kind K, const Code *First, llvm::ArrayRef<Code> Rest,
                   bool SkipsEmpty = false, const char *Form = nullptr);
  static Code leaf(Kind K, TokenRange Range);
  /// Returns a copy of the inner node Tree with Parts as its children.
  static Code withParts(const Code &Tree, llvm::ArrayRef<Code> Parts);
  static Code withUse(Use Usage, const Code &E);
  static Kind kind(const Code &Tree) { return Tree.N->K; }
  static const char *form(const Code &Tree) { return Tree.N->Form; }
};

} // namespace transver::c

#endif
