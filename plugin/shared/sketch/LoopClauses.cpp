//===- LoopClauses.cpp - ACSL clauses before a loop -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/sketch/LoopClauses.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {

std::vector<LoopClause> findLoopClauses(StringRef Before) {
  std::vector<LoopClause> All;
  static const Regex Clause("loop[ \t]+(in)?variant[ \t]+([^;]*)");
  for (;;) {
    Before = Before.rtrim();
    const size_t Start = Before.consume_back("*/")
                             ? Before.rfind("/*")
                             : Before.find("//", Before.rfind('\n') + 1);
    if (Start == StringRef::npos)
      return All;
    StringRef Comment = Before.substr(Start + 2);
    Before = Before.take_front(Start);
    if (!Comment.consume_front("@"))
      continue;
    auto Next = All.begin();
    for (SmallVector<StringRef> Parts; Clause.match(Comment, &Parts);
         Comment = Comment.substr(Parts[0].end() - Comment.begin()))
      Next = ++All.insert(Next, {Parts[1].empty(), Parts[2].trim()});
  }
}

} // namespace transver
