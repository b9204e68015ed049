//===- Check.h - Semantic checks of automata --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_AUTOMATON_CHECK_H
#define TRANSVER_AUTOMATON_CHECK_H

#include "automaton/Automaton.h"
#include "automaton/CParser.h"
#include "automaton/DiagnosticSink.h"

namespace transver {

/// Names and expressions that the parser collects for the semantic checks.
struct PendingNames {
  struct Goto {
    /// The index of the state, and of the transition within that state, that
    /// contains the GOTO.
    unsigned State, Transition;
    TextRange Range; ///< location of the name
    std::string Name;
  };
  std::vector<Goto> Gotos;
  /// The name after INITIAL STATE, empty if that is missing.
  std::string Initial;
  TextRange InitialRange;
  std::vector<DollarName> Dollars;
  /// The initializers of LOCAL variables, except brace-enclosed ones.
  std::vector<std::unique_ptr<CExpr>> Initializers;
  /// True if a state header failed to parse. Errors about undefined states are
  /// then suppressed, since that state's name is unknown.
  bool HasUnparsedState = false;
  /// True if the file includes a C header, so that any name may be a macro.
  bool HasHeaders = false;
};

/// Returns the first of the declarations \p Items that has \p Name, or null.
template <typename T>
const T *findNamed(const std::vector<T> &Items, llvm::StringRef Name) {
  for (const T &Item : Items)
    if (Item.Name == Name)
      return &Item;
  return nullptr;
}

/// Returns the name in one of the \p Lists of declarations that is closest to
/// \p Word, or an empty string if none is close.
template <typename... T>
llvm::StringRef nearestName(llvm::StringRef Word,
                            const std::vector<T> &...Lists) {
  std::vector<llvm::StringRef> Names;
  const auto Add = [&](const auto &Item) { Names.push_back(Item.Name); };
  (llvm::for_each(Lists, Add), ...);
  return nearestWord(Word, Names);
}

/// Resolves the state names in A and reports its semantic errors.
void checkAutomaton(Automaton &A, const PendingNames &Pending,
                    ParseOptions Options, DiagnosticSink &Diags);

/// Reports conflicts between the automata of one file.
void checkFile(const std::vector<Automaton> &Automata, DiagnosticSink &Diags);

/// The part of checkAutomaton() that checks captures and operations.
void checkTransitions(Automaton &A, const PendingNames &Pending,
                      ParseOptions Options, DiagnosticSink &Diags);

/// Where in a transition an expression stands.
enum class ExprRole { Pattern, Test, Assertion, Action };

/// Checks a test or operation \p E of \p A again after its macros have been
/// expanded. checkTransitions() tolerates names that may be macros.
void checkExpanded(const Automaton &A, const CExpr &E, ExprRole Role,
                   DiagnosticSink &Diags);

/// Returns the names of the building blocks.
llvm::ArrayRef<llvm::StringRef> buildingBlockNames();

} // namespace transver

#endif
