//===- Parsing.h - Inputs for the tests of the core -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_UNIT_PLUGIN_PARSING_H
#define TRANSVER_UNIT_PLUGIN_PARSING_H

#include "automaton/Parser.h"
#include "product/Product.h"
#include "support/source/TokenBuffer.h"
#include "clang/Frontend/CompilerInstance.h"
#include "clang/Tooling/Tooling.h"
#include "gtest/gtest.h"

namespace transver {

using UnitCallback = llvm::function_ref<void(UnitCFAs &, const TokenBuffer &)>;

/// Parses the C code \p Source, and passes it to \p Use.
inline void withUnit(const std::string &Source, UnitCallback Use) {
  struct Action : clang::ASTFrontendAction {
    explicit Action(UnitCallback Use) : Use(Use) {}
    std::unique_ptr<clang::ASTConsumer>
    CreateASTConsumer(clang::CompilerInstance &CI, llvm::StringRef) override {
      Tokens = TokenBuffer::attach(CI.getPreprocessor());
      return std::make_unique<clang::ASTConsumer>();
    }
    void ExecuteAction() override {
      ASTFrontendAction::ExecuteAction();
      Tokens->finish();
      UnitCFAs Unit(getCompilerInstance().getASTContext());
      Use(Unit, *Tokens);
    }
    UnitCallback Use;
    std::unique_ptr<TokenBuffer> Tokens;
  };
  EXPECT_TRUE(clang::tooling::runToolOnCodeWithArgs(
      std::make_unique<Action>(Use), Source, {"-w"}, "input.c"));
}

/// An automaton with the initial state A, parsed from its \p States.
struct TestAutomaton {
  explicit TestAutomaton(const std::string &States) {
    Text.Buffers.push_back(llvm::MemoryBuffer::getMemBufferCopy(
        "INSTRUMENTATION AUTOMATON Test\nINITIAL STATE A;\n" + States +
        "\nEND AUTOMATON\n"));
    Parsed = parseAutomata(Text);
  }
  SourceText Text;
  ParsedAutomata Parsed;
};

} // namespace transver

#endif
