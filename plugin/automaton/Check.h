//===- Check.h - What grammar cannot say about automata ---------*- C++ -*-===//

#ifndef TRANSVER_AUTOMATON_CHECK_H
#define TRANSVER_AUTOMATON_CHECK_H

#include "automaton/Automaton.h"
#include "automaton/CParser.h"
#include "automaton/DiagnosticSink.h"

namespace transver {

/// What the parser of one automaton leaves to the checks.
struct PendingNames {
  struct Goto {
    unsigned State, Transition; ///< whose ToState it is
    TextRange Range;            ///< of the name
    std::string Name;
  };
  std::vector<Goto> Gotos;
  /// The name after INITIAL STATE, empty if that is missing.
  std::string Initial;
  TextRange InitialRange;
  std::vector<DollarName> Dollars;
  /// Of LOCALs, where they are expressions.
  std::vector<std::unique_ptr<CExpr>> Initializers;
  /// The header of a state could not be read: its name is unknown, and
  /// complaints about states that do not exist would be noise.
  bool HasUnparsedState = false;
};

/// Resolves the names of states in A and reports what is wrong with it.
void checkAutomaton(Automaton &A, const PendingNames &Pending,
                    ParseOptions Options, DiagnosticSink &Diags);

/// Reports what is wrong between the automata of one run.
void checkFile(const std::vector<Automaton> &Automata, DiagnosticSink &Diags);

/// The part of checkAutomaton that is about captures and operations.
void checkTransitions(Automaton &A, const PendingNames &Pending,
                      ParseOptions Options, DiagnosticSink &Diags);

} // namespace transver

#endif
