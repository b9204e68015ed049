//===- CExpr.h - C expressions in automata ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An automaton contains C in three places: patterns (`MATCH {$1 + $2}`),
// conditions (`ASSERT {x <= 136}`) and operations (`DO {if (c) n = n + 1;}`).
// All three are parsed into the small trees below, which keep only what
// matching and printing need: operator, operands and source range.
//
// Captures are the paper's match identifiers (TransVer, section 4). `$1` binds
// an operand. `$?` matches one operand without binding it; as the last argument
// of a call it matches any number of arguments. `$0` is the whole matched
// expression.
//
// This directory depends only on LLVM's Support library, not on Clang.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_CEXPR_H
#define TRANSVER_AUTOMATON_CEXPR_H

#include <memory>
#include <string>
#include <vector>

namespace transver {

/// A range of byte offsets in one buffer of an automaton's SourceText.
struct TextRange {
  unsigned Buffer = 0;
  unsigned Begin = 0, End = 0;
};

/// A node of the syntax tree of a C expression that occurs in an automaton.
struct CExpr {
  enum class Kind {
    Capture, ///< A capture `$n`, which binds an operand. Number holds n.
    Any,     ///< The wildcard `$?`, which matches without binding.
    Name,    ///< an identifier; Text is its spelling
    Number,  ///< an integer, floating or character constant; Text is its
             ///< spelling
    String,  ///< a string literal, Text with its quotes
    Prefix,  ///< Text is one of + - ! ~ * & ++ -- sizeof
    Postfix, ///< Text is one of ++ --
    Binary,  ///< Text is any binary operator, assignment or `,`
    /// `c ? a : b`, with three operands, or the GNU form `c ?: b`, with two.
    Conditional,
    Call,      ///< operand 0 is the callee, the others are arguments
    Subscript, ///< `a[i]`
    /// A member access. Text is `.` or `->`, and MemberName is the name of the
    /// member or the wildcard `$?`.
    Member,
    Cast,       ///< `(type)e`; Text is the type's spelling
    SizeofType, ///< `sizeof(type)`; Text is the type's spelling
    Element,    ///< `set[e]`: membership test on the set variable Text
    Empty,      ///< `set.empty` on the set variable Text
  };
  Kind K;
  TextRange Range;
  std::string Text;
  std::string MemberName;
  unsigned Number = 0;
  /// For a membership test `set[e]`: true if the set holds strings. The element
  /// looked up is then the source text of e, not its value.
  bool HoldsStrings = false;
  /// True if written in parentheses. They never prevent a match, but may turn
  /// out to be a cast; see printExprAsWritten().
  bool Parenthesized = false;
  std::vector<std::unique_ptr<CExpr>> Operands;

  CExpr(Kind K, TextRange Range) : K(K), Range(Range) {}
};

/// A statement in a `DO {...}` action. Actions may be inserted into any
/// expression, so there are no loops, jumps or declarations.
struct CStmt {
  enum class Kind { Expression, If, Block };
  Kind K;
  TextRange Range;
  /// The expression of an expression statement, or the condition of an `if`.
  std::unique_ptr<CExpr> Expr;
  /// For an `if`, the then branch and the optional else branch. For a block,
  /// its statements.
  std::vector<std::unique_ptr<CStmt>> Children;

  CStmt(Kind K, TextRange Range) : K(K), Range(Range) {}
};

/// The C pattern in a `MATCH {...}` trigger. It matches an expression, a
/// `return` statement or a declaration.
struct CPattern {
  enum class Kind {
    Expression,
    Return, ///< A pattern such as `return $1;`. Expr is null for `return;`.
    /// A pattern such as `int $1;` or `int x = $2;`. Text is the type, Expr is
    /// the declared name (an identifier, a capture or `$?`), and Init is the
    /// initializer or null.
    Declaration,
  };
  Kind K = Kind::Expression;
  TextRange Range;
  /// For a declaration, its type; otherwise the pattern's whole text between
  /// the braces.
  std::string Text;
  std::unique_ptr<CExpr> Expr;
  std::unique_ptr<CExpr> Init;
};

} // namespace transver

#endif
