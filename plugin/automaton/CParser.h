//===- CParser.h - Parser for the C inside automata -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A recursive-descent parser, with precedence climbing for operators, for C
// expressions, the statements of operations, and patterns. It has no symbol
// table, so it parses a type only where the syntax is unambiguous: C's type
// keywords, `(T *)x`, and `(T)x` where x cannot continue an expression.
//
// The depth and size of trees are limited, so that no input can overflow the
// stack in this parser or in a later recursive traversal.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_CPARSER_H
#define TRANSVER_AUTOMATON_CPARSER_H

#include "automaton/CExpr.h"
#include "automaton/Lexer.h"

namespace transver {

/// `$$name`: CPAchecker's spelling of an automaton variable inside C text.
struct DollarName {
  TextRange Range;
  std::string Name;
};

/// Parses the C expressions in an automaton. The parsers for statements and
/// patterns (CStatements.cpp) are built on this class.
class CParser {
public:
  enum class Mode {
    Pattern,   ///< `MATCH {...}`: `$?` is allowed; names refer to the program
    Operation, ///< `ASSERT`, `ASSUME`, `DO`: `true` and `false` are 1 and 0
  };

  CParser(Lexer &L, DiagnosticSink &Diags, Mode M) : L(L), Diags(Diags), M(M) {}

  Lexer &L;
  DiagnosticSink &Diags;

  // Each function returns null or false after reporting an error.

  /// Parses an expression that may contain the comma operator.
  std::unique_ptr<CExpr> parseExpression();
  /// Parses an expression without a comma outside parentheses.
  std::unique_ptr<CExpr> parseAssignment() { return parseBinary(2); }
  /// Parses a test of automaton variables in a trigger. The test ends before
  /// `&&`, `||` or the transition's arrow `->`.
  std::unique_ptr<CExpr> parseTest();
  /// Parses the rest of the input as one expression.
  std::unique_ptr<CExpr> parseWholeExpression();
  /// Parses the rest of the input as a conjunction of conditions separated by
  /// `;`. If AssignmentsCompare is set, `x = 1` means `x == 1`.
  std::unique_ptr<CExpr> parseConditions(bool AssignmentsCompare);
  const std::vector<DollarName> &dollarNames() const { return DollarNames; }

  /// RAII guard that counts one level of recursion.
  class Nesting {
  public:
    explicit Nesting(CParser &P) : P(P) { ++P.Depth; }
    ~Nesting() { --P.Depth; }
    Nesting(const Nesting &) = delete;
    Nesting &operator=(const Nesting &) = delete;
    /// Reports an error and returns true if the depth limit is exceeded.
    bool tooDeep() const;

  private:
    CParser &P;
  };
  using ExprPtr = std::unique_ptr<CExpr>;

  /// Creates an expression node with up to two operands. Reports an error and
  /// returns null if the limit on the number of nodes is exceeded.
  ExprPtr make(CExpr::Kind K, TextRange Range, llvm::StringRef Text = "",
               ExprPtr First = nullptr, ExprPtr Second = nullptr);
  /// Reports that Expected was expected at the current token.
  ParseFailure unexpected(llvm::StringRef Expected);
  bool expectPunct(llvm::StringRef P, llvm::StringRef Opened = "");
  TextRange since(TextRange Begin) const;

private:
  ExprPtr parseBinary(unsigned MinPrecedence);
  ExprPtr parseConditionalTail(ExprPtr Condition);
  ExprPtr parseUnary();
  /// Parses the operand of the prefix operator or cast that starts at \p Begin.
  ExprPtr parsePrefixed(CExpr::Kind K, TextRange Begin, llvm::StringRef Text);
  ExprPtr parsePostfix();
  ExprPtr parsePrimary();
  ExprPtr parseParenthesized();
  ExprPtr parseSizeof();
  ExprPtr parseArguments(ExprPtr Callee);
  bool parseTypeName(std::string &Spelling);
  ExprPtr makeBinary(llvm::StringRef Op, ExprPtr Left, ExprPtr Right);
  bool expectEnd();

  Mode M;
  unsigned Depth = 0;
  unsigned Nodes = 0;
  bool ArrowEnds = false; ///< If true, `->` ends the expression.
  std::vector<DollarName> DollarNames;
};

/// Parses the rest of P's input as a block of statements.
std::unique_ptr<CStmt> parseStatements(CParser &P, TextRange Body);
/// Parses the rest of P's input as a pattern.
bool parsePattern(CParser &P, CPattern &Pattern);

/// Returns true for the keywords that begin or continue a type (`int`, `const`,
/// `struct`).
bool isTypeKeyword(llvm::StringRef Word);
inline bool startsType(const Token &T) {
  return T.is(Token::Kind::Word) && isTypeKeyword(T.Text);
}
/// Returns true for qualifiers and storage classes, which do not name a type.
bool isTypeQualifier(llvm::StringRef Word);
/// Returns true for the thread-local storage class specifiers.
inline bool isPerThread(llvm::StringRef Word) {
  return Word == "_Thread_local" || Word == "__thread";
}
/// Returns true for the keywords of the automata language, such as GOTO, that
/// end a C expression written without braces.
bool isActionKeyword(llvm::StringRef Word);

/// The precedence of a binary, conditional or assignment operator in C, from 1
/// for the comma to 13 for `*`; 0 if Op is none.
unsigned binaryPrecedence(llvm::StringRef Op);
/// Whether Op is `=` or a compound assignment.
bool isAssignmentOperator(llvm::StringRef Op);

/// Whether \p E is an assignment, `++` or `--`.
inline bool writesOperand(const CExpr &E) {
  return E.Text == "++" || E.Text == "--" ||
         (E.K == CExpr::Kind::Binary && isAssignmentOperator(E.Text));
}

/// Validates a number, character constant or string literal token. Returns an
/// error message, or an empty string if the token is well formed.
std::string checkConstant(llvm::StringRef Text);

/// What a built-in function of the automata language operates on
/// (BuildingBlocks.def).
enum class BlockSubject { Set, Place, Object, Type, Other };
BlockSubject getBlockSubject(llvm::StringRef Word);
inline bool isBlockSetWord(llvm::StringRef Word) {
  return getBlockSubject(Word) == BlockSubject::Set;
}
inline bool isObjectWord(llvm::StringRef Word) {
  return getBlockSubject(Word) == BlockSubject::Place ||
         getBlockSubject(Word) == BlockSubject::Object;
}

/// Concatenates Tokens, with one space wherever the source has white space or a
/// comment.
std::string joinTokens(llvm::ArrayRef<Token> Tokens);

/// Returns true if E is syntactically known to evaluate to 0 or 1.
bool isTruthValue(const CExpr &E);

} // namespace transver

#endif
