//===- PropertyFinder.h - Properties by their formulas ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// SV-COMP names a property by a formula, which an automaton declares with
// PROPERTY.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_PROPERTYFINDER_H
#define TRANSVER_AUTOMATON_PROPERTYFINDER_H

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Error.h"
#include <string>
#include <vector>

namespace transver {

inline std::string withoutBlanks(llvm::StringRef Text) {
  std::string Result = Text.str();
  llvm::erase_if(Result, llvm::isSpace);
  return Result;
}

/// Searches the built-in properties and those in \c Directories.
struct PropertyFinder {
  /// Reads an SV-COMP property file. Each line is empty, a `//` comment, `CHECK(
  /// init(main()), LTL(G ! overflow) )`, or the same with COVER and FQL. Appends
  /// its properties to \p Names, and the plugin options that they imply to \p Options.
  llvm::Error readFile(llvm::StringRef Path, std::vector<std::string> &Names,
                       std::vector<std::string> &Options) const;

  /// Returns the components of the property \p Name if it has several formulas
  /// and each is a property itself. Otherwise returns just \p Name.
  std::vector<std::string> partsOf(llvm::StringRef Name) const;

  const std::vector<std::string> Directories;

private:
  std::string propertyOfFormula(std::string Formula,
                                std::vector<std::string> &Options) const;
  std::string propertyOfFormulas(std::vector<std::string> Formulas) const;
  std::vector<std::string> formulasNamed(llvm::StringRef Name) const;
};

} // namespace transver

#endif
