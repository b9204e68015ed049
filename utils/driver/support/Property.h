//===- Property.h - Resolving property names and files ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `--property` takes a property name or an SV-COMP property file, whose
// formulas are looked up in the automata's PROPERTY declarations.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_PROPERTY_H
#define TRANSVER_DRIVER_SUPPORT_PROPERTY_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/MemoryBuffer.h"
#include <memory>
#include <string>
#include <vector>

namespace transver {

struct ParsedAutomata;

/// Returns the names of all available properties.
std::vector<std::string> allProperties();

/// Returns the automaton file of the property \p Name, or null.
std::unique_ptr<llvm::MemoryBuffer> propertyText(llvm::StringRef Name);

/// Parses the property or, with \p IsFile, the file \p Name. Returns no automata
/// if it cannot be read.
ParsedAutomata parseProperty(llvm::StringRef Name, bool IsFile = false);

/// Returns the leading comment of the automaton file \p Text. Its first line is
/// a summary.
std::string aboutProperty(llvm::StringRef Text);

/// Returns the components of the property \p Name if it has several formulas
/// and each is a property itself. Otherwise returns just \p Name.
std::vector<std::string> partsOfProperty(llvm::StringRef Name);

/// Appends to \p Names the properties denoted by \p Given, a name or a `.prp`
/// file, and to \p Options the plugin options that its formulas imply. Reports
/// an error and returns false on failure.
bool resolveProperty(llvm::StringRef Given, std::vector<std::string> &Names,
                     std::vector<std::string> &Options);

} // namespace transver

#endif
