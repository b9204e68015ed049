//===- Structure.h - The calls, loops and escapes of functions --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PASSES_MODULAR_STRUCTURE_H
#define TRANSVER_PASSES_MODULAR_STRUCTURE_H

#include "passes/modular/Program.h"
#include "product/Product.h"

namespace transver::modular {

/// What a call expression runs.
struct Target {
  enum Kind {
    Defined, ///< The body of Callee, with the arguments as its parameters.
    Library, ///< A function that returns, with the effect in the library table.
    Unknown ///< Code with any effect. Function::Callees, Foreign or Problems have it.
  } Is = Unknown;
  Function *Callee = nullptr;
};

/// Finds the functions of a program, and how they call each other.
class CallStructure {
public:
  /// Fills in Program::Functions and Roots, starting from \p Entry or, if that is
  /// null, from each function of the unit.
  CallStructure(Program &P, UnitCFAs &Unit, const clang::FunctionDecl *Entry);

  Target targetOf(const clang::CallExpr &Call) const {
    return Targets.lookup(&Call);
  }

private:
  Function &functionOf(const clang::FunctionDecl &Definition);
  void addRoot(const clang::FunctionDecl &Definition);
  void addImplicitRoots();
  void scan(Function &F);
  Target classify(Function &F, const clang::CallExpr &Call);
  Target classifyExternal(Function &F, const clang::CallExpr &Call,
                          const clang::FunctionDecl &Callee);
  void addIndirectCall(Function &F, const clang::FunctionDecl &Definition,
                       clang::SourceLocation At);
  unsigned order(Function &F);

  Program &P;
  UnitCFAs &Unit;
  bool IsClosed;      ///< All code that runs starts from the unit's `main`.
  bool IsTask;        ///< It declares the C library itself.
  bool SetsErrorHook; ///< error() may call a function of the program.
  /// The unit's own `malloc` and its like, which the library calls too.
  std::vector<const clang::FunctionDecl *> Allocators;
  llvm::DenseMap<const clang::FunctionDecl *, Function *> ByDecl;
  llvm::DenseMap<const clang::CallExpr *, Target> Targets;
  /// The calls for which no ranking function can be checked.
  std::vector<std::tuple<Function *, Function *, clang::SourceLocation>>
      Indirect;
  /// The state of Tarjan's algorithm.
  llvm::DenseMap<const Function *, unsigned> Numbers;
  std::vector<Function *> Stack;
};

/// Returns true if \p E has a side effect, or may run a loop or even a pure function.
bool runsCode(const clang::Expr &E, const clang::ASTContext &Context);

/// Returns true if \p Call is a builtin that runs the code of only the operand it selects.
bool maySkipOperand(const clang::CallExpr &Call,
                    const clang::ASTContext &Context);

/// Returns true if a call of \p Definition may run that of another unit instead.
bool isInlineOnly(const clang::FunctionDecl &Definition);

/// Returns true if the loader runs or selects a function that is no constructor, or if
/// the library calls the unit's own allocator. A task for verifiers has no such library.
bool hasHiddenCalls(const clang::ASTContext &Context);

/// Fills in Function::Loops: the loop statements, and the labels of backward jumps.
void findLoops(Function &F);

/// Fills in Aliasing::EscapedLocals and Stable for \p F. Returns Interface::Captures.
std::set<unsigned> findEscapes(const Function &F, const CallStructure &Calls,
                               Aliasing &Known);

} // namespace transver::modular

#endif
