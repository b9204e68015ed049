//===- Documents.h - Parsing untrusted JSON and YAML ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// LLVM's parsers recurse once for each level of nesting, so a small file can
// overflow the stack. These wrappers report an error instead.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_DOCUMENTS_H
#define TRANSVER_SHARED_DOCUMENTS_H

#include "llvm/Support/JSON.h"
#include <string>
#include <vector>

namespace transver {

/// Like llvm::json::parse(), but fails if \p Text is nested too deeply.
llvm::Expected<llvm::json::Value> parseJSON(llvm::StringRef Text);

/// A string and the byte offsets in a document to which it refers.
struct LocatedText {
  std::string Text;
  unsigned Begin = 0, End = 0;
};

/// A YAML node with random access. LLVM's nodes can be read only once, and in
/// order. Only a scalar has text, which is valid UTF-8.
struct YAMLNode : LocatedText {
  enum { Absent, Scalar, Sequence, Mapping } Kind = Absent;
  std::string Key; ///< The key in the parent mapping.
  std::vector<YAMLNode> Children;

  /// Returns the value for the key \p Wanted, or an absent node.
  const YAMLNode &operator[](llvm::StringRef Wanted) const;
};

/// Returns the roots of the documents in \p Text. After a syntax error, appends
/// to \p Errors and returns none. Aliases are not supported, and are absent.
std::vector<YAMLNode> parseYAML(llvm::StringRef Text,
                                std::vector<LocatedText> &Errors);

} // namespace transver

#endif
