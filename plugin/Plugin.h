//===- Plugin.h - Running the transformation from a tool --------*- C++ -*-===//
//
// The interface for programs that run their own compiler instance, such as
// fuzzers, and want to transform the translation unit that it parses.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PLUGIN_H
#define TRANSVER_PLUGIN_H

#include "Options.h"
#include "Transform.h"
#include "clang/AST/ASTConsumer.h"
#include "clang/Frontend/CompilerInstance.h"
#include <memory>
#include <string>

namespace transver {

/// Creates a consumer that transforms the translation unit that CI is about to
/// parse. Must be called before the first token is read. Input is the name of
/// the main file. The output is written to Opts.Output and, if Result is not
/// null, also stored there.
std::unique_ptr<clang::ASTConsumer>
createTransformer(clang::CompilerInstance &CI, Options Opts,
                  std::shared_ptr<LoadedAutomata> Automata, std::string Input,
                  std::string *Result);

} // namespace transver

#endif
