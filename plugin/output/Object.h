//===- Object.h - Compiling the instrumented program ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// With emit=object, a nested compiler first parses and transforms the unit. The
// outer compiler, which has not read a token yet, then gets the result as its
// main file. The rest is an ordinary compilation, so debug information,
// dependency files and -save-temps work as usual.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_OBJECT_H
#define TRANSVER_OUTPUT_OBJECT_H

#include "clang/AST/ASTConsumer.h"
#include "clang/Frontend/CompilerInstance.h"
#include "clang/Frontend/FrontendOptions.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/FunctionExtras.h"
#include <functional>
#include <memory>
#include <string>

namespace transver {

/// Creates the AST consumer for a nested compiler.
using ConsumerFactory = llvm::function_ref<std::unique_ptr<clang::ASTConsumer>(
    clang::CompilerInstance &)>;

/// Returns a consumer that calls \p Run once the unit is parsed.
std::unique_ptr<clang::ASTConsumer>
afterParsing(llvm::unique_function<void(clang::ASTContext &)> Run);

/// Creates a consumer that transforms what a compiler parses and stores the
/// result in Text.
using TransformerFactory = std::function<std::unique_ptr<clang::ASTConsumer>(
    clang::CompilerInstance &, std::string &Text)>;

/// Makes Outer, which is about to parse Input, compile the transformed unit
/// instead, or the original if Transformer produces no text. Returns the
/// consumer to install in Outer. MoreFiles are additional dependencies of the
/// object file.
///
/// After an error, Outer compiles nothing. With FallsBack, a valid unit that
/// cannot be transformed causes only a warning: it is compiled unchanged, and
/// its name and the reason are recorded in the section `.transver.plain`.
std::unique_ptr<clang::ASTConsumer> compileTransformed(
    clang::CompilerInstance &Outer, const clang::FrontendInputFile &Input,
    llvm::ArrayRef<std::string> MoreFiles,
    const TransformerFactory &Transformer, bool FallsBack = false);

/// Parses a unit with the consumer that the callback creates. Returns false after
/// reporting an error.
using UnitParser =
    llvm::function_ref<bool(const clang::FrontendInputFile &, ConsumerFactory)>;

/// Like compileTransformed(), for several units, of which Input is the first. Join parses and
/// combines them, or returns false after reporting an error.
std::unique_ptr<clang::ASTConsumer>
compileJoined(clang::CompilerInstance &Outer,
              const clang::FrontendInputFile &Input,
              llvm::ArrayRef<std::string> MoreFiles,
              llvm::function_ref<bool(UnitParser, std::string &Text)> Join);

/// Returns a string that identifies the options with which a UnitParser parses.
std::string describeProgramFlags(clang::CompilerInstance &Outer);

/// Parses Input with Outer's options in a nested compiler. Returns false after
/// reporting an error.
bool parseInNestedCompiler(clang::CompilerInstance &Outer,
                           const clang::FrontendInputFile &Input,
                           ConsumerFactory Consumer);

/// Returns Clang's name for the input file Input.
inline llvm::StringRef unitName(llvm::StringRef Input) {
  return Input == "-" ? "<stdin>" : Input;
}

/// Parses Text, a preprocessed unit as printed by this plugin, as the file Name
/// in a nested compiler with Outer's options. Diagnostics go to Listener if it
/// is given. Returns false after an error.
bool parseText(clang::CompilerInstance &Outer, llvm::StringRef Text,
               llvm::StringRef Name, ConsumerFactory Consumer,
               clang::DiagnosticConsumer *Listener = nullptr);

/// Sets up a preprocessor with Outer's options for the source code Text, as the
/// file Name, and calls Run. `-D`, `-U` and `-include` do not apply. Returns
/// false, without a diagnostic, after an error.
bool preprocessText(clang::CompilerInstance &Outer, const std::string &Text,
                    llvm::StringRef Name,
                    llvm::function_ref<void(clang::Preprocessor &)> Run);

/// Like parseText(), for source that needs Outer's predefined macros and
/// include paths.
void parseSource(clang::CompilerInstance &Outer, llvm::StringRef Text,
                 llvm::StringRef Name, ConsumerFactory Consumer,
                 clang::DiagnosticConsumer &Listener);

/// Parses the library model Path in a nested compiler, for Outer's target and
/// system headers. Line markers present it as the system header ShownAs. It is
/// compiled with Macros and with the command line's reserved macros, which
/// system headers may test. Returns false, without a diagnostic, if it does not
/// compile. Read receives the files on which the result depends.
bool parseModelFile(clang::CompilerInstance &Outer, llvm::StringRef Path,
                    llvm::StringRef ShownAs, llvm::ArrayRef<std::string> Macros,
                    ConsumerFactory Consumer, std::vector<std::string> &Read);

/// Makes \p CI compile an empty translation unit. \p CI must not have read a
/// token yet.
void compileNothing(clang::CompilerInstance &CI);

/// Returns a string that identifies the flags with which parseModelFile() would
/// compile a model.
std::string describeModelFlags(clang::CompilerInstance &Outer,
                               llvm::ArrayRef<std::string> Macros);

} // namespace transver

#endif
