//===- Lowering.h - From the AST to integer code ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Integers keep their types and operators, and pointers become addresses. Every
// execution of the function without undefined behavior is one of the result:
//
//   - Memory that is no place, floating point and wider integers are arbitrary.
//   - So is the result of a signed overflow, or of an invalid shift or division.
//   - So is whatever depends on the order in which operands are evaluated.
//   - An index or a cursor is assumed to stay within the bounds of any object.
//
// Nothing here is shared with the loop prover's slices of LLVM IR, so that the one
// can confirm the other.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_MODULAR_LOWERING_H
#define TRANSVER_PASSES_MODULAR_LOWERING_H

#include "passes/modular/Structure.h"
#include "support/source/TokenBuffer.h"

namespace transver::modular {

/// An expression of the output. It has no side effect: those are earlier nodes.
struct Value {
  std::string Text = {}; ///< With markers; empty if Type is not represented.
  Scalar Type = {};
  /// As for binaryPrecedence(), with Unary and Primary above the binary operators.
  unsigned Precedence = Primary;
  unsigned Magnitude = 64; ///< Its absolute value is at most 2^Magnitude.
  std::optional<Linear> Form = std::nullopt;
  std::optional<int64_t> Constant = std::nullopt;
  bool MayOverflow = false;
  const clang::VarDecl *Variable =
      nullptr;          ///< Set if it is just that variable.
  Location Target = {}; ///< Where a pointer points.

  static constexpr unsigned Unary = 14, Primary = 15;
  /// Returns Text, in parentheses if it binds less tightly than \p Least.
  std::string operand(unsigned Least = Unary) const {
    return Precedence < Least ? "(" + Text + ")" : Text;
  }
};

/// Lowers the body of one function into Function::Code.
class Lowering {
public:
  /// \p Known must be that of \p F, and the callees must have their interfaces.
  Lowering(Program &P, Function &F, const CallStructure &Calls,
           const Aliasing &Known, const TokenBuffer &Tokens);

  /// Sets Function::IsOpaque if something cannot be lowered.
  void run();

private:
  struct LValue {
    Location Where;
    Value Address;
    bool IsOpaque =
        false; ///< Its value is not tracked, as for a volatile object.
  };
  using Values = llvm::SmallVector<Value, 4>;

  // LowerStatements.cpp
  void statement(const clang::Stmt *S);
  void declare(const clang::VarDecl &V);
  void initialize(const Location &Where, const clang::InitListExpr &List);
  void lowerLoop(const clang::Stmt &S);
  void lowerSwitch(const clang::SwitchStmt &S);
  void lowerLabel(const clang::LabelStmt &S);
  void lowerReturn(const clang::ReturnStmt &S);
  void lowerAssembly(const clang::GCCAsmStmt &S);
  void beginLoop(unsigned Index);
  void endLoop(unsigned Index);
  std::string labelOf(const clang::LabelDecl &Label);
  void add(Node N);
  void giveUp(const clang::Stmt &S);

  // LowerValues.cpp
  Value value(const clang::Expr *E);
  /// Like value(), but for an expression that is tested against zero.
  Value condition(const clang::Expr *E);
  Value lowerCast(const clang::CastExpr &E);
  Value lowerUnary(const clang::UnaryOperator &E);
  Value lowerBinary(const clang::BinaryOperator &E);
  Value lowerLogical(const clang::BinaryOperator &E);
  Value lowerConditional(const clang::AbstractConditionalOperator &E);
  Value lowerAssignment(const clang::BinaryOperator &E);
  Value lowerStep(const clang::UnaryOperator &E);
  Value lowerBlock(const clang::StmtExpr &E);
  Value lowerOther(const clang::Expr &E);
  Value compare(clang::BinaryOperatorKind Op, const Value &Left,
                const Value &Right);
  /// Returns the value of \p E if it is the same under any compiler.
  std::optional<Value> fold(const clang::Expr &E) const;
  /// Lowers \p Count operands, which C may evaluate in any order.
  void unsequenced(const clang::Stmt &Parent, unsigned Count,
                   llvm::function_ref<void(unsigned)> Lower);
  Values values(const clang::Stmt &Parent,
                llvm::ArrayRef<const clang::Expr *> Operands);

  // LowerArithmetic.cpp
  static Value any(Scalar Type);
  static Value number(int64_t N, Scalar Type);
  static Value between(int64_t Low, int64_t High, Scalar Type);
  static Value convert(Value V, Scalar To, bool IsImplicit = false);
  static Value infix(llvm::StringRef Op, const Value &Left, const Value &Right,
                     Scalar Type);
  /// \p Left and \p Right must have undergone the usual conversions.
  Value arithmetic(clang::BinaryOperatorKind Op, const Value &Left,
                   const Value &Right, Scalar Type) const;
  Value advance(const Value &Pointer, const Value &Index, int Sign) const;

  // LowerMemory.cpp
  LValue lvalue(const clang::Expr *E, bool IsAccessed = true);
  LValue lowerElement(const clang::Expr &E, const clang::Expr *Base,
                      const clang::Expr *Index, bool IsAccessed);
  LValue lowerMember(const clang::MemberExpr &E, bool IsAccessed);
  LValue dereference(const Value &Pointer, bool IsAccessed);
  Value addressOf(const clang::VarDecl &V);
  Value load(const clang::Expr &E, const LValue &From);
  Value read(const Location &Where, Scalar Type);
  /// Returns the value of the assignment.
  Value store(const LValue &To, const Value &V);
  void clobber(const Location &Where, std::vector<unsigned> Spared = {});
  std::optional<unsigned> placeOf(const Location &Where, Scalar Type);
  Value valueOf(unsigned Place) const;
  unsigned temporary(Scalar Type, llvm::StringRef Name = "t");
  /// Copies \p V, so that later nodes do not change it.
  Value save(const Value &V, llvm::StringRef Name = "t");
  void assume(const std::string &Condition, const Value &About,
              std::vector<unsigned> Unless = {}, bool NeedsSmallArrays = false);
  bool isUnstable(const Location &Where) const;
  Scalar scalarOf(clang::QualType T) const { return Scalar::of(T, Context); }
  int64_t sizeOf(clang::QualType T) const;

  // LowerCalls.cpp
  Value lowerCall(const clang::CallExpr &E);
  Value callDefined(Function &Callee, const Values &Arguments);
  std::string apartness(const Function &Callee,
                        llvm::function_ref<Location(const Location &)> Map);
  Value callLibrary(const clang::CallExpr &E, const Values &Arguments);
  Value libraryResult(const clang::CallExpr &E, const Values &Arguments);
  bool consumesInput(const clang::CallExpr &E, const Values &Arguments,
                     const Value &Result);

  Program &P;
  Function &F;
  Function::Body &Code;
  const CallStructure &Calls;
  const Aliasing &Known;
  const TokenBuffer &Tokens;
  const clang::ASTContext &Context;

  std::map<const clang::VarDecl *, std::vector<unsigned>> PlacesByRoot;
  llvm::DenseMap<const clang::Stmt *, unsigned> LoopAt;
  std::multimap<const clang::Stmt *, unsigned> LoopsEndingWith;
  llvm::DenseMap<const clang::LabelDecl *, unsigned> Labels;
  llvm::DenseSet<const clang::LabelStmt *> Passed;
  llvm::DenseMap<const clang::Expr *, Value> Opaque;
  llvm::DenseMap<const clang::VarDecl *, std::vector<unsigned>> DeclaredIn;
  std::vector<unsigned> OpenLoops;
  /// The statements that stand for `break` and `continue`.
  std::string Break, Continue;
  unsigned NumBlocks = 0;
  bool IsInCondition = false, IsInGuard = false;
  /// The assumptions that hold at the current node.
  llvm::StringSet<> Assumed;
  /// The accesses so far, from which unsequenced() tells conflicts.
  std::vector<Location> Reads, Writes;
  /// What another operand may write before or after the current one is evaluated.
  std::vector<Location> Unstable;
};

/// Drops the nodes and places of \p F on which no jump, result or visible cell
/// depends. Resolves the clobbers, and returns the interface without its Captures.
Interface slice(Function &F, const Aliasing &Known);

} // namespace transver::modular

#endif
