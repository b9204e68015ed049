//===- CParser.h - The C text inside automata -------------------*- C++ -*-===//
//
// A recursive-descent parser for C expressions (operators by precedence
// climbing), for the statements of operations, and for patterns. It knows no
// declarations: a name is a name, and only what cannot be anything but a type
// is read as a type (C's keywords, `(T *)x`, `(T)x` where x cannot continue an
// expression).
//
// The trees are bounded in depth and in size, so that no input, however
// strange, makes this parser or a later recursive walk run out of stack.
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

/// Reads expressions; statements and patterns are read with one (CStatements.cpp).
class CParser {
public:
  enum class Mode {
    Pattern,   ///< `MATCH {...}`: `$?` may stand, names are the program's
    Operation, ///< `ASSERT`, `ASSUME`, `DO`: `true` and `false` are 1 and 0
  };

  CParser(Lexer &L, DiagnosticSink &Diags, Mode M) : L(L), Diags(Diags), M(M) {}

  Lexer &L;
  DiagnosticSink &Diags;

  // Each returns null or false after an error, which has then been reported.

  /// An expression that may contain the comma operator.
  std::unique_ptr<CExpr> parseExpression();
  /// An expression without a comma outside parentheses.
  std::unique_ptr<CExpr> parseAssignment() { return parseBinary(2); }
  /// An operand of `&&` and `||` in a trigger, which ends before `->`.
  std::unique_ptr<CExpr> parseTest();
  /// All that is left of the text: an expression.
  std::unique_ptr<CExpr> parseWholeExpression();
  /// All that is left of the text: conditions separated by `;`, each of which
  /// must hold. AssignmentsCompare: `x = 1` is the condition `x == 1`.
  std::unique_ptr<CExpr> parseConditions(bool AssignmentsCompare);
  const std::vector<DollarName> &dollarNames() const { return DollarNames; }

  /// Counts the levels of recursion for as long as it lives.
  class Nesting {
  public:
    explicit Nesting(CParser &P) : P(P) { ++P.Depth; }
    ~Nesting() { --P.Depth; }
    Nesting(const Nesting &) = delete;
    Nesting &operator=(const Nesting &) = delete;
    /// Reports it if so.
    bool tooDeep() const;

  private:
    CParser &P;
  };
  using ExprPtr = std::unique_ptr<CExpr>;

  /// A node, unless there are too many.
  ExprPtr make(CExpr::Kind K, TextRange Range, llvm::StringRef Text = "");
  /// Reports that something else should stand here. Always null.
  ExprPtr unexpected(llvm::StringRef Expected);
  bool expectPunct(llvm::StringRef P, llvm::StringRef Opened = "");
  TextRange since(TextRange Begin) const;

private:
  ExprPtr parseBinary(unsigned MinPrecedence);
  ExprPtr parseConditionalTail(ExprPtr Condition);
  ExprPtr parseUnary();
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
  bool ArrowEnds = false; ///< `->` is no operator
  std::vector<DollarName> DollarNames;
};

/// All that is left of P's text: statements, as a block.
std::unique_ptr<CStmt> parseStatements(CParser &P, TextRange Body);
/// All that is left of P's text: a pattern.
bool parsePattern(CParser &P, CPattern &Pattern);

/// Keywords that begin a type or continue it (`int`, `const`, `struct`).
bool isTypeKeyword(llvm::StringRef Word);
inline bool startsType(const Token &T) {
  return T.is(Token::Kind::Word) && isTypeKeyword(T.Text);
}
/// Qualifiers and storage classes: part of a type, but no type by themselves.
bool isTypeQualifier(llvm::StringRef Word);
/// The storage class of variables that each thread has for itself.
inline bool isPerThread(llvm::StringRef Word) {
  return Word == "_Thread_local" || Word == "__thread";
}
/// Words of the automata language that end C text written without braces.
bool isActionKeyword(llvm::StringRef Word);

/// The precedence of a binary, conditional or assignment operator in C, from 1
/// for the comma to 13 for `*`; 0 if Op is none.
unsigned binaryPrecedence(llvm::StringRef Op);
/// Whether Op is `=` or a compound assignment.
bool isAssignmentOperator(llvm::StringRef Op);

/// What a building block is about (BuildingBlocks.def).
enum class BlockSubject { Set, Place, Object, Type, Other };
BlockSubject getBlockSubject(llvm::StringRef Word);
inline bool isBlockSetWord(llvm::StringRef Word) {
  return getBlockSubject(Word) == BlockSubject::Set;
}
inline bool isObjectWord(llvm::StringRef Word) {
  return getBlockSubject(Word) == BlockSubject::Place || getBlockSubject(Word) == BlockSubject::Object;
}

/// A part of the text with each white space and comment between tokens as one
/// space.
std::string joinTokens(llvm::ArrayRef<Token> Tokens);

/// Whether the form of E shows that its value is 0 or 1.
bool isTruthValue(const CExpr &E);

} // namespace transver

#endif
