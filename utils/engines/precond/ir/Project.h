//===- Project.h - The LLVM modules of a project ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Each translation unit is unoptimized LLVM IR from Clang. The IR fixes the
// semantics of C, including bit-fields and unprototyped calls, and its
// sanitizer checks mark undefined behavior. The modules are not linked, because
// a build may contain several programs; symbols are resolved on use.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_IR_PROJECT_H
#define TRANSVER_ENGINES_PRECOND_IR_PROJECT_H

#include "engines/precond/ir/Types.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Analysis/LoopInfo.h"
#include "llvm/IR/Dominators.h"
#include "llvm/IR/Instructions.h"
#include "llvm/IR/Module.h"
#include "llvm/Support/MemoryBufferRef.h"
#include <map>
#include <optional>

namespace transver::precond {

/// Control-flow and variable information about a function definition.
struct Body {
  explicit Body(const llvm::Function &F);

  llvm::DominatorTree Dominators;
  llvm::LoopInfo Loops;
  /// The basic blocks in reverse post-order.
  std::vector<const llvm::BasicBlock *> Order;
  /// The index of each block in Order.
  llvm::DenseMap<const llvm::BasicBlock *, unsigned> Places;
  /// Maps each scalar variable whose address is not taken to its index in
  /// Numbered. The values of these variables are kept in the Frame instead of
  /// in Memory.
  llvm::DenseMap<const llvm::Value *, unsigned> Variables;
  std::vector<const llvm::AllocaInst *> Numbered;
  llvm::DenseMap<const llvm::Value *, const llvm::DILocalVariable *> Names;
  /// The variables that are declared immediately before each instruction.
  std::multimap<const llvm::Instruction *, const llvm::Value *> Declared;
  /// The entries of Declared in program order.
  std::vector<std::pair<const llvm::Instruction *, const llvm::Value *>>
      Declarations;

  CType typeOf(const llvm::Value *Variable) const {
    return Names.count(Variable) ? Names.lookup(Variable)->getType() : nullptr;
  }
  bool isDeclaredIn(const llvm::Value *Variable, const llvm::Loop &L) const;
};

class Project {
public:
  /// Adds a module. The last one added must hold the library contracts.
  llvm::Error add(llvm::MemoryBufferRef Bitcode);
  llvm::ArrayRef<std::unique_ptr<llvm::Module>> units() const { return Units; }
  bool isLibrary(const llvm::GlobalValue &G) const {
    return G.getParent() == Units.back().get();
  }

  /// Returns the definition of \p G if it is unambiguous, otherwise a
  /// declaration that is the same for all modules.
  const llvm::GlobalValue &resolve(const llvm::GlobalValue &G) const;
  const Body &bodyOf(const llvm::Function &F);
  /// Returns true if \p V always holds its initializer.
  bool isConstant(const llvm::GlobalVariable &V) const;
  /// Returns the C type of an IR struct type, or null.
  CType typeOf(const llvm::StructType &T, const llvm::Module &In);
  /// Returns a typedef for \p T if it is an anonymous struct or union,
  /// otherwise T.
  CType named(CType T, const llvm::Module &In);

  /// Returns the definition of the incomplete type \p T from any module, or T
  /// if there is none or it is ambiguous.
  CType completed(CType T);

  /// Returns the modules that define the functions and variables that \p F
  /// transitively refers to. The module of \p F comes first.
  llvm::SetVector<const llvm::Module *>
  reachedBy(const llvm::Function &F) const;
  /// Returns the instruction count of \p F with all direct calls inlined, or
  /// Endless if it may reach a recursive function.
  uint64_t costOf(const llvm::Function &F);
  static constexpr uint64_t Endless = uint64_t(1) << 40;
  /// Returns true if a chain of direct calls leads from \p From to \p To.
  bool callsTransitively(const llvm::Function &From, const llvm::Function &To);
  /// Returns true if \p F is declared noreturn, or cannot return because its
  /// paths end in calls that never return.
  bool neverReturns(const llvm::Function &F);
  /// Returns true if a module that \p F reaches converts a pointer to an
  /// integer, other than to subtract two pointers.
  bool exposesAddresses(const llvm::Function &F);

private:
  /// Returns the resolved direct callee of \p I, or null.
  const llvm::Function *calledBy(const llvm::Instruction &I) const;
  const llvm::StringMap<CType> &recordsOf(const llvm::Module &In);

  llvm::LLVMContext Context;
  std::vector<std::unique_ptr<llvm::Module>> Units;
  llvm::StringMap<std::vector<const llvm::GlobalValue *>> ByName;
  std::map<const llvm::Function *, Body> Bodies;
  llvm::DenseMap<const llvm::Function *, uint64_t> Costs;
  llvm::DenseMap<const llvm::Function *, bool> Fatal, Exposing;
  std::map<const llvm::Module *, llvm::StringMap<CType>> Records;
};

/// Returns the direct callee of \p Call, or null.
const llvm::Function *calleeOf(const llvm::CallBase &Call);

} // namespace transver::precond

#endif
