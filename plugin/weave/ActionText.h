//===- ActionText.h - The actions of a transition as C text -----*- C++ -*-===//

#ifndef TRANSVER_WEAVE_ACTIONTEXT_H
#define TRANSVER_WEAVE_ACTIONTEXT_H

#include "weave/Operations.h"

namespace transver {

/// E with the names of the ghosts G, and the captures as Program has them. Out learns what the text needs.
std::string expressionText(const Automaton &A, const Ghosts &G,
                           const ProgramText &Program, OperationText &Out,
                           const CExpr &E);

/// Appends to Text the statements of Alt, which is taken in one of the states From.
void addAlternative(const Automaton &A, const Ghosts &G,
                    const ProgramText &Program, OperationText &Out,
                    const Alternative &Alt, llvm::ArrayRef<unsigned> From,
                    std::string &Text);

/// The same as one expression.
std::string alternativeExpression(const Automaton &A, const Ghosts &G,
                                  const ProgramText &Program,
                                  OperationText &Out, const Alternative &Alt,
                                  llvm::ArrayRef<unsigned> From);

} // namespace transver

#endif
