//===- PrintDot.cpp - Automata as graphs ----------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Follows the usual notation: an arrow into the initial state, annotations
// below state names, a double border for target states, and edges labeled with
// trigger, placement and actions. ERROR, STOP and BREAK appear only if used.
//
//===----------------------------------------------------------------------===//

#include "automaton/Keywords.h"
#include "automaton/print/PrintParts.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace transver {

namespace {

/// Escapes Text for a Graphviz string, preserving line breaks.
std::string escaped(StringRef Text) {
  std::string Result;
  for (char C : Text) {
    if (C == '\n') {
      Result += "\\n";
      continue;
    }
    if (C == '"' || C == '\\')
      Result += '\\';
    Result += C == '\t' || C == '\r' ? ' ' : C;
  }
  return Result;
}

std::string targetNode(const Automaton &A, const Transition &T) {
  if (T.To != Transition::Target::State)
    return TargetWords[unsigned(T.To)].lower();
  return T.ToState < A.States.size() ? "s" + std::to_string(T.ToState)
                                     : "residual";
}

} // namespace

std::string transitionLabel(const Transition &T) {
  std::string Label;
  raw_string_ostream OS(Label);
  printHead(OS, T);
  for (const Action &A : T.Actions) {
    OS << '\n';
    printAction(OS, A);
  }
  if (T.To == Transition::Target::Error && !T.ErrorMessage.empty())
    OS << '\n' << T.ErrorMessage;
  return OS.str();
}

void printAutomatonAsDot(raw_ostream &OS, const Automaton &A) {
  OS << "digraph \"" << escaped(A.Name) << "\" {\n"
     << "  rankdir=LR;\n"
     << "  node [shape=ellipse, fontname=\"Helvetica\"];\n"
     << "  edge [fontname=\"Courier\", fontsize=10];\n"
     << "  start [shape=point];\n";
  for (size_t I = 0; I != A.States.size(); ++I) {
    const State &S = A.States[I];
    OS << "  s" << I << " [label=\"" << escaped(S.Name);
    if (S.Where != At::True)
      OS << "\\nAT " << nameOf(S.Where);
    OS << '"'
       << (S.IsTarget || S.IsAccepting ? ", peripheries=2"
           : S.IsPending               ? ", style=dashed"
                                       : "")
       << "];\n";
  }
  std::string Edges;
  raw_string_ostream EdgeStream(Edges);
  StringSet<> Targets;
  for (size_t I = 0; I != A.States.size(); ++I) {
    for (const Transition &T : A.States[I].Transitions) {
      Targets.insert(targetNode(A, T));
      EdgeStream << "  s" << I << " -> " << targetNode(A, T) << " [label=\""
                 << escaped(transitionLabel(T)) << "\"];\n";
    }
  }
  if (Targets.count("error"))
    OS << "  error [label=\"ERROR\", peripheries=2];\n";
  for (StringRef Box : {"stop", "break", "goal"})
    if (Targets.count(Box))
      OS << "  " << Box << " [label=\"" << Box.upper() << "\", shape=box];\n";
  if (Targets.count("residual"))
    OS << "  residual [label=\"residual\", style=dashed];\n";
  if (A.Initial < A.States.size())
    OS << "  start -> s" << A.Initial << ";\n";
  OS << EdgeStream.str() << "}\n";
}

} // namespace transver
