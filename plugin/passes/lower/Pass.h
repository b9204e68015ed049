//===- Pass.h - The lowering passes -----------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Each pass replaces one construct that some verifier's front end does not
// support. The woven unit is parsed, a pass edits its tokens based on the AST,
// and a changed result is parsed again for the next pass. A pass thus sees generated
// code just like user code, and the passes are independent of each other.
//
// Passes preserve the program's behavior. A construct that cannot be replaced
// exactly is left in place and reported.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LOWER_PASS_H
#define TRANSVER_PASSES_LOWER_PASS_H

#include "shared/Profile.h"
#include "support/options/Options.h"
#include "support/source/Edits.h"
#include "support/source/TokenBuffer.h"
#include "weave/unit/Names.h"
#include "clang/AST/ASTContext.h"
#include <string>
#include <vector>

namespace transver {

/// A construct that could not be lowered exactly.
struct Unlowered {
  std::string File;
  unsigned Line = 0, Column = 0;
  std::string Description, Reason;
  enum Consequence {
    Stays,
    Note,    ///< A remark that is not about one construct.
    Unsound, ///< The construct may cause violations to be missed.
    /// The construct may cause violations to be missed, and is reported as an
    /// error unless the option skip=remark is given.
    Refused
  } Kind = Stays;
  bool CausesFalseAlarms = false;

  /// Returns the diagnostic text, including the location.
  std::string text() const;
};

/// The input and output of a pass.
struct LoweredUnit {
  clang::ASTContext &Context;
  const TokenBuffer &Tokens;
  const Options &Opts;
  EditSet &Edits;
  unsigned Repetition = 0; ///< How often the pass has already run; see Again.
  Names Fresh{Tokens};
  /// Lines for the top and the end of the output.
  Codes Prologue = {}, Epilogue = {};
  std::vector<Unlowered> Left = {};
  bool Again = false; ///< Set by a pass to be run again on its own output.

  /// Records that the construct at \p Loc was left unchanged. \p Description
  /// names the construct, and \p Reason says why it could not be lowered.
  void keep(clang::SourceLocation Loc, const llvm::Twine &Description,
            const llvm::Twine &Reason,
            Unlowered::Consequence Kind = Unlowered::Stays);
  /// Returns the tokens of \p Node; the range is empty if it has none.
  template <typename T> TokenRange rangeOf(const T &Node) const {
    return Tokens.rangeOf(Node.getSourceRange());
  }
};

/// Returns true if \p E, a direct child of \p Parent, is an expression
/// statement.
bool isStatementOf(const clang::Expr *E, const clang::Stmt *Parent);

/// Returns true if \p F is a helper function that the instrumentation
/// generated, rather than a function of the input program.
bool isGeneratedHelper(const clang::FunctionDecl &F);

/// A lowering pass. Lower.cpp lists the passes in the order in which they run.
using Pass = void (*)(LoweredUnit &);

/// Splits comma expressions into statements and inlines generated helpers
/// (SplitStatements.cpp).
void splitSequences(LoweredUnit &Unit);
/// Removes unused generated helpers (DeadHelpers.cpp).
void dropHelpers(LoweredUnit &Unit);
/// Expands struct assignments to member assignments (StructCopies.cpp).
void expandStructCopies(LoweredUnit &Unit);
/// Replaces `_Bool` by `unsigned char` (Bools.cpp).
void replaceBools(LoweredUnit &Unit);
/// Enforces Clang's evaluation order where it matters (EvalOrder.cpp).
void enforceEvalOrder(LoweredUnit &Unit);
/// Translates a multithreaded program into a sequential one that simulates the
/// threads (passes/threads).
void sequentializeThreads(LoweredUnit &Unit);
/// Removes the code on which no check depends (passes/slice).
void sliceProgram(LoweredUnit &Unit);
/// The names of the generated functions with which a program calls its exit
/// handlers itself (ExitHandlers.cpp). RunHandlersFunction runs all handlers
/// and takes the exit status as its argument. AtExitMain is the new name of the
/// input program's `main` function.
constexpr const char *HandlersStem = "at_exit",
                     *RunHandlersFunction = "__transver_at_exit_run",
                     *AtExitMain = "__transver_at_exit_main";
void runHandlers(LoweredUnit &Unit);
/// Returns true if the unit defines `main` and has functions with the
/// `constructor` attribute that a generated `main` can call explicitly.
bool hasConstructors(clang::ASTContext &Context);
/// Replaces compound literals in inner blocks by variables (Literals.cpp).
void replaceInnerLiterals(LoweredUnit &Unit);
bool hasInnerLiterals(clang::ASTContext &Context);
/// Copies address-taken parameters to local variables (Parameters.cpp).
void copyParameters(LoweredUnit &Unit);
bool hasAddressTakenParameters(clang::ASTContext &Context);
/// Replaces `&((T *)0)->m` by its value (Literals.cpp).
void foldOffsetofIdioms(LoweredUnit &Unit);
bool hasOffsetofIdioms(clang::ASTContext &Context);
/// Makes `va_arg` past the last argument crash at run time (Arguments.cpp).
void guardVAArgs(LoweredUnit &Unit);
bool usesVAArg(clang::ASTContext &Context);
/// Reorders statements so that only loops jump backward (BackwardJumps.cpp).
void sortStatements(LoweredUnit &Unit);
bool hasNeedlessBackwardJumps(clang::ASTContext &Context);
/// Lists the representative values of inputs (InputDomains.cpp).
void annotateInputDomains(LoweredUnit &Unit);
/// Removes language extensions that do not affect behavior (Extensions.cpp).
void dropExtensions(LoweredUnit &Unit);
/// Spells the constructs of C23 as GNU C11 does (C23.cpp).
void respellC23(LoweredUnit &Unit);
bool usesC23(clang::ASTContext &Context, const TokenBuffer &Tokens,
             bool IsReadable);
/// Makes implicit conversions in initializers explicit (Initializers.cpp).
void writeConversions(LoweredUnit &Unit);
/// Adds pragmas and assertions that pin down struct layouts (Layouts.cpp).
/// Returns the lines for the end of the output.
Codes pinLayouts(LoweredUnit &Unit);
/// Rewrites constructs that CBMC misinterprets (CBMCWorkarounds.cpp). If one
/// cannot be rewritten, returns its description, and otherwise null.
const char *applyCBMCWorkarounds(LoweredUnit &Unit);
/// Returns another spelling of \p E if it is a literal that a verifier may
/// misread, and otherwise empty code (Constants.cpp).
Code respellLiteral(const clang::Expr &E, const TokenBuffer &Tokens,
                    clang::ASTContext &Context);
/// Returns an exact literal for the finite \p Value.
Code spellLongDouble(const llvm::APFloat &Value);
/// Returns a line that makes a verifier reject the program because of \p Construct.
std::string refusalOf(llvm::StringRef Construct);
/// Replaces global pointers that are only assigned constant addresses by numbers
/// (SharedPointers.cpp). Returns false if there are none.
bool numberSharedPointers(LoweredUnit &Unit);
/// Removes call arguments that have no parameter (Arguments.cpp).
void dropSurplusArguments(LoweredUnit &Unit);
/// Defines the error, assume and input functions in terms of the verifier's own
/// primitives (Primitives.cpp).
void writePrimitives(LoweredUnit &Unit);

} // namespace transver

#endif
