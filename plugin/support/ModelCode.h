//===- ModelCode.h - Library models versus user code ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Library models are linked into the program as ordinary code
// (passes/link/Models.h), but properties must not report what they compute.
// They are recognized by the file names in their line markers.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_MODELCODE_H
#define TRANSVER_SUPPORT_MODELCODE_H

#include "clang/AST/Decl.h"
#include <string>

namespace transver {

/// The prefix of model files in line markers.
constexpr char ModelPrefix[] = "<models>/";

/// In line markers, the generated stub for a function f has the file name
/// `<models>/f` plus a suffix: StubSuffix if the function's behavior is
/// guessed, DeclaredStubSuffix if the user declared its behavior.
constexpr char StubSuffix[] = "()", DeclaredStubSuffix[] = "(*)";

/// The new name of the program's main when a generated main calls it.
constexpr char RenamedMain[] = "main_of_program";

/// Followed by the name of a function, the checks that a generated entry point
/// makes after calling it, as at the end of a program.
constexpr char AfterLastCall[] = "__transver_after_";

/// The name prefix of generated identity functions at which signals may be
/// delivered (passes/link/Signals.h).
constexpr char SignalPointPrefix[] = "__model_then_";

/// Removes from Text the calls of functions named with SignalPointPrefix,
/// restoring the user's spelling.
std::string stripSignalPoints(std::string Text);

/// Returns true if F is a generated stub, whose own behavior is never a
/// violation.
bool isGeneratedStub(const clang::FunctionDecl &F);

/// Returns the link-time name of the model of F.
std::string nameInModel(const clang::FunctionDecl &F);

/// Returns true if F is a library model, or the program's own definition of
/// __VERIFIER_assume.
bool isModelCode(const clang::FunctionDecl &F);
/// Returns true if F is the `main` of a harness that was generated to check a
/// single function. Its own operations are not checked.
bool isHarnessMain(const clang::FunctionDecl &F);
/// Returns true if E is part of a library model.
bool isInLibraryModel(const clang::Expr &E, const clang::ASTContext &Context);
/// The files of utils/models/contracts.
inline const llvm::StringRef ContractFiles[] = {"streams.c", "strings.c",
                                                "tools.c"};
/// Returns true if F is defined in one of ContractFiles.
bool isContract(const clang::FunctionDecl &F);
/// Returns true if a library model defines V.
bool isModelCode(const clang::VarDecl &V);

/// Returns true if F is defined by the program and not by a model.
bool hasOwnBody(const clang::FunctionDecl &F);

/// Returns the name of F in its original unit, without the number that linking
/// appends to static functions with clashing names (passes/link/Link.h).
llvm::StringRef nameInUnit(const clang::FunctionDecl &F);

/// The memory primitives of the library models (utils/models/memory.c).
inline const llvm::StringRef OpaqueNames[] = {
    "__model_block",   "__model_pages",  "__model_keeps",
    "__model_release", "__model_resize", "__model_reads_text"};

/// Returns true if F is one of OpaqueNames. Automata match calls of such a
/// function, but its body is not instrumented.
bool isOpaque(const clang::FunctionDecl &F);

} // namespace transver

#endif
