//===- EdgeText.cpp - The source text of an edge --------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/EdgeText.h"
#include "clang/Lex/Lexer.h"

using namespace clang;

namespace transver {

std::string EdgeText::textOf(const Edge &E, bool AsWritten) const {
  std::string Text;
  llvm::raw_string_ostream OS(Text);
  const PrintingPolicy &Policy = Context.getPrintingPolicy();
  // Returns the source text of a statement. The result is empty if AsWritten is
  // false or the statement covers only part of a macro expansion.
  auto Spelling = [&](const Stmt *S) {
    return AsWritten ? clang::Lexer::getSourceText(
                           CharSourceRange::getTokenRange(S->getSourceRange()),
                           Context.getSourceManager(), Context.getLangOpts())
                     : StringRef();
  };
  auto Print = [&](const Stmt *S) {
    if (StringRef Spelled = Spelling(S); !Spelled.empty())
      OS << Spelled;
    else
      S->printPretty(OS, nullptr, Policy);
  };
  switch (E.Op.K) {
  case Operation::Kind::Assume: {
    const auto *Cond = dyn_cast_or_null<Expr>(E.Op.Node);
    if (!Cond)
      break;
    OS << (E.Op.Truth ? "[" : "[!(");
    Print(Cond->IgnoreParenImpCasts());
    OS << (E.Op.Truth ? "]" : ")]");
    break;
  }
  case Operation::Kind::Declare:
    if (StringRef Spelled = Spelling(E.Op.Node); !Spelled.empty())
      OS << Spelled.rtrim(';');
    else
      E.Op.Var->print(OS, Policy);
    OS << ';';
    break;
  case Operation::Kind::FunctionReturn:
    if (const auto *R = dyn_cast_or_null<ReturnStmt>(E.Op.Node)) {
      OS << "return";
      if (R->getRetValue()) {
        OS << ' ';
        Print(R->getRetValue());
      }
      OS << ';';
    }
    break;
  case Operation::Kind::Evaluate:
  case Operation::Kind::Call:
  case Operation::Kind::Return:
    if (E.Op.Node) {
      Print(E.Op.Node);
      OS << ';';
    }
    break;
  default:
    break;
  }
  return Text;
}

} // namespace transver
