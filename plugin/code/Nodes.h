//===- Nodes.h - The inside of a tree, for who builds and prints -*- C++ -*-==//

#ifndef TRANSVER_CODE_NODES_H
#define TRANSVER_CODE_NODES_H

#include "code/Code.h"

namespace transver::c {

struct Nodes {
  /// A node with the children First, if that is given, and Rest. SkipsEmpty:
  /// those of Rest that are nothing are left out.
  static Code make(Kind K, const Code *First, llvm::ArrayRef<Code> Rest,
                   bool SkipsEmpty = false, const char *Form = nullptr);
  static Code leaf(Kind K, TokenRange Range);
  /// Tree, which has parts, with others.
  static Code withParts(const Code &Tree, llvm::ArrayRef<Code> Parts);
  static Code withUse(Use What, const Code &E);
  static Kind kind(const Code &Tree) { return Tree.N->K; }
  static const char *form(const Code &Tree) { return Tree.N->Form; }
};

} // namespace transver::c

#endif
