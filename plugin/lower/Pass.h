//===- Pass.h - One step of writing a unit otherwise ------------*- C++ -*-===//
//
// What a front end cannot take is written otherwise by passes, each of which
// knows one thing that it replaces. The woven unit is parsed; a pass looks at
// its AST and makes edits; the new text is parsed for the next. So a pass sees
// what the one before it wrote as it sees what the user wrote, and none has to
// know the others.
//
// A pass never changes what the program does. What it cannot write otherwise
// exactly it leaves, and says so.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_LOWER_PASS_H
#define TRANSVER_LOWER_PASS_H

#include "shared/Profile.h"
#include "source/Edits.h"
#include "source/TokenBuffer.h"
#include "weave/unit/Names.h"
#include "clang/AST/ASTContext.h"
#include <string>
#include <vector>

namespace transver {

/// What stays although the front end cannot take it.
struct Kept {
  std::string File;
  unsigned Line = 0, Column = 0;
  std::string What, Why;
  enum {
    Stays,
    Doubt,  ///< it is written otherwise, and silence is no proof then
    Refused ///< the same, and only with skip=remark
  } Kind = Stays;

  /// All of it, for a person.
  std::string text() const;
};

/// The unit that a pass works on.
struct LoweredUnit {
  clang::ASTContext &Context;
  const TokenBuffer &Tokens;
  unsigned Avoids;
  unsigned Threads;    ///< as in Options
  bool WaitsAreErrors; ///< the same
  const Primitives &Says;
  Names Fresh;
  EditSet Edits;
  Codes Prologue, Epilogue; ///< lines for the top of the text, and for its end
  std::vector<Kept> Left;
  bool Again = false; ///< this pass has more to do in the text that it made

  /// What stands at Loc stays as it is.
  void keep(clang::SourceLocation Loc, llvm::StringRef What,
            llvm::StringRef Why);
  /// The tokens of Node; empty if it has none.
  template <typename T> TokenRange rangeOf(const T &Node) const {
    return Tokens.rangeOf(Node.getSourceRange());
  }
};

/// Whether E, which stands directly in Parent, is a statement.
bool isStatementOf(const clang::Expr *E, const clang::Stmt *Parent);

/// Whether the weave has made F for itself.
bool isOwnFunction(const clang::FunctionDecl &F);

using Pass = void (*)(LoweredUnit &);

/// Several operations in one statement become several statements, and calls of
/// the weave's functions what these do (Sequences.cpp).
void splitSequences(LoweredUnit &Unit);
/// Functions of the weave that nobody needs any more go (Helpers.cpp).
void dropHelpers(LoweredUnit &Unit);
/// Assignments of structures become those of their members (Copies.cpp).
void spellCopies(LoweredUnit &Unit);
/// `_Bool` becomes `unsigned char` (Bools.cpp).
void replaceBools(LoweredUnit &Unit);
/// What is read before a call is read before it (Order.cpp).
void keepOrder(LoweredUnit &Unit);
/// The same, for a text that no further pass writes otherwise.
void keepOrder(clang::ASTContext &Context, const TokenBuffer &Tokens,
               Names &Fresh, EditSet &Edits);
/// The program calls its exit handlers itself (Handlers.cpp), by a function of this name
/// that takes the status.
constexpr const char
    *HandlersStem = "at_exit",
    *RunsHandlers = "__transver_at_exit_run",
    *HandlersMain = "__transver_at_exit_main"; ///< what main is called then
void runHandlers(LoweredUnit &Unit);
/// Whether functions run before main, and all of them can be called there.
bool hasConstructors(clang::ASTContext &Context);
/// Compound literals that end before their function become variables (Literals.cpp).
void nameLiterals(LoweredUnit &Unit);
bool hasInnerLiterals(clang::ASTContext &Context);
/// Parameters whose address is taken are copied to variables (Parameters.cpp).
void copyParameters(LoweredUnit &Unit);
bool hasPointedParameters(clang::ASTContext &Context);
/// `&((T *)0)->m` becomes a number (Literals.cpp).
void writeOffsets(LoweredUnit &Unit);
bool hasOffsets(clang::ASTContext &Context);
/// A run crashes where it asks for an argument behind the last (Arguments.cpp).
void guardArguments(LoweredUnit &Unit);
bool takesArguments(clang::ASTContext &Context);
/// Threads take turns in one (threads/Turns.cpp).
void takeTurns(LoweredUnit &Unit);
/// Words that say nothing to a verifier go (Words.cpp).
void dropWords(LoweredUnit &Unit);
/// What a declaration converts by itself is converted in words
/// (Initialisers.cpp).
void writeConversions(LoweredUnit &Unit);
/// Who lays structures out otherwise is told how they are (Layouts.cpp).
void spellLayouts(LoweredUnit &Unit);
/// What CBMC reads otherwise than C means it is written so that it cannot
/// (Misread.cpp). Returns a line for the end of the text that makes it refuse what had
/// to stay; empty if nothing had.
std::string spellMisread(clang::ASTContext &Context, const TokenBuffer &Tokens,
                         EditSet &Edits);
/// Arguments that no parameter takes go (Arguments.cpp).
void dropSurplusArguments(LoweredUnit &Unit);
/// The error, the end of a path and the inputs get the verifier's own form
/// (Primitives.cpp).
void writePrimitives(LoweredUnit &Unit);

} // namespace transver

#endif
