//===- Program.h - What the slicer knows about a program --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Collects the code that main can reach, resolves and classifies its calls, and
// finds the variables that can be accessed only by name.
//
// Only the listed kinds of statements and expressions are supported. So is only
// control flow that calls express: no threads, signal handlers, longjmp, exit
// handlers, constructors or cleanup functions.
//
// The unit is taken to be the whole program. An undefined function may access
// exposed memory and the globals that are declared `extern`. It may call back
// once any such function has an argument whose type can lead to a function.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_SLICE_PROGRAM_H
#define TRANSVER_PASSES_SLICE_PROGRAM_H

#include "analysis/effects/CallGraph.h"
#include "passes/slice/StatementGraph.h"
#include "support/ast/LValue.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include <map>

namespace transver::slice {

/// What a call means for the reachability of an error. A void function whose
/// only possible effect is to fail or to halt, such as __VERIFIER_assert(), is
/// a *guard*, and has the strongest role of its callees.
enum class Role {
  Ordinary,
  Halt, ///< May end the execution: abort(), or an assumption.
  Check ///< May report an error.
};

/// Returns the operands that \p E may evaluate, in Clang's order. For a
/// short-circuit operator the first one decides about the others. \p E must be
/// the result of IgnoreParens().
llvm::SmallVector<const clang::Expr *, 4>
operandsOf(const clang::Expr *E, const clang::ASTContext &Context);
bool isShortCircuit(const clang::Expr *E);

/// Returns the variable sizes in the declarator of the array \p V.
llvm::SmallVector<const clang::Expr *, 1> arraySizesOf(const clang::VarDecl &V);

/// Returns the last statement of \p E if that is its value, or else null.
const clang::Expr *resultOf(const clang::StmtExpr &E);

class Program {
public:
  using Functions = llvm::SmallVector<const clang::FunctionDecl *, 1>;

  /// An abstract slice (Relevance.h) needs an input for every branch.
  Program(clang::ASTContext &Context, bool IsAbstract);

  /// The first unsupported construct. If there is one, no other member may be
  /// used.
  std::string Unsupported;
  clang::SourceLocation UnsupportedAt;

  clang::ASTContext &Context;
  UnitCFAs Unit;
  /// The reachable definitions in source order, except the error function.
  std::vector<const clang::FunctionDecl *> Definitions;
  /// The definitions whose address reachable code takes.
  Functions Callbacks;
  llvm::DenseSet<const clang::LabelDecl *> AddressTakenLabels;
  const bool IsAbstract;
  /// A pointer may come from assembly code or from an integer.
  bool ForgesPointers = false;

  const StatementGraph &graphOf(const clang::FunctionDecl &Definition);

  struct Callees {
    Functions Defined;
    bool MayBeExternal = false;
    bool MayBeUnknown = false; ///< The library table does not describe it.
    bool MayCallBack = false;  ///< The external code may call any of Callbacks.
  };
  /// A pointer may hold the address-taken functions of its type. If that type
  /// may be reinterpreted, it may also hold those of other such types.
  Callees calleesOf(const clang::CallExpr &Call);

  Role roleOf(const clang::CallExpr &Call);
  Role roleOf(const clang::FunctionDecl &F);

  /// Returns true if a pointer, assembly code or external code may access \p V.
  bool isExposed(const clang::VarDecl &V) const;

  /// Returns the name of a function that returns any value of type \p T, or an
  /// empty string.
  llvm::StringRef inputFor(clang::QualType T);
  /// Returns true if an abstract slice can keep \p V.
  bool isScalar(const clang::VarDecl &V) {
    return !isExposed(V) && !inputFor(V.getType()).empty();
  }
  /// Returns true if an abstract slice can keep the top-level operation of \p E:
  /// it computes a number from numbers, or calls a defined function by name.
  bool isScalar(const clang::Expr *E);

private:
  void refuse(llvm::StringRef Construct, clang::SourceLocation At);
  void scan(const clang::Stmt *S);
  void scanDeclaration(const clang::Decl &D);
  void scanCast(const clang::CastExpr &Cast);
  void markPunned(clang::QualType T);
  void scanReference(const clang::DeclRefExpr &Ref);
  void scanAssembly(const clang::GCCAsmStmt &Asm);
  Role classifyGuard(const clang::FunctionDecl &Definition);

  /// Callees and casts whose parent does not let an address escape.
  llvm::DenseSet<const clang::Expr *> Harmless;
  llvm::SetVector<const clang::VarDecl *> AddressTaken;
  AddressCollector Addresses{AddressTaken, Exposure::References};
  llvm::SetVector<const clang::FunctionDecl *> TakenFunctions;
  /// The function types whose pointers are cast, and the types whose pointers
  /// lie in a union or in memory whose address is cast.
  llvm::DenseSet<const clang::Type *> CastFunctionTypes, PunnedTypes;
  llvm::DenseSet<const clang::Decl *> DeclaredTags;
  std::vector<const clang::CallExpr *> Calls;
  bool CallsUnknownCode = false;
  /// Unknown code may obtain the address of one of Callbacks, or return that of
  /// a function of its own.
  bool LeaksCallbacks = false, ImportsFunctions = false;
  llvm::DenseMap<const clang::FunctionDecl *, std::unique_ptr<StatementGraph>>
      Graphs;
  llvm::DenseMap<const clang::FunctionDecl *, Role> Roles;
  std::map<const clang::Type *, std::string> Inputs;
};

} // namespace transver::slice

#endif
