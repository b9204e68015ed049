//===- Project.h - The LLVM modules of a project ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Each translation unit is unoptimized LLVM IR from Clang. The IR fixes the
// semantics of C, including bit-fields and unprototyped calls. The modules are not
// linked, because a build may contain several programs; symbols are resolved on use.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_IR_PROJECT_H
#define TRANSVER_ENGINES_LOOPS_IR_PROJECT_H

#include "engines/loops/ir/Types.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Analysis/LoopInfo.h"
#include "llvm/IR/Dominators.h"
#include "llvm/IR/Instructions.h"
#include "llvm/IR/Module.h"
#include "llvm/Support/MemoryBufferRef.h"
#include <map>
#include <optional>

namespace transver::loops {

/// Control-flow and variable information about a function definition.
struct Body {
  explicit Body(const llvm::Function &F);

  llvm::DominatorTree Dominators;
  llvm::LoopInfo Loops;
  /// The basic blocks in reverse post-order.
  std::vector<const llvm::BasicBlock *> Order;
  /// The index of each block in Order.
  llvm::DenseMap<const llvm::BasicBlock *, unsigned> Places;
  /// The scalar variables whose address is not taken.
  llvm::DenseSet<const llvm::Value *> Variables;
  llvm::DenseMap<const llvm::Value *, const llvm::DILocalVariable *> Names;
};

class Project {
public:
  llvm::Error add(llvm::MemoryBufferRef Bitcode);
  llvm::ArrayRef<std::unique_ptr<llvm::Module>> units() const { return Units; }

  /// Returns the definition of \p G if it is unambiguous, otherwise a
  /// declaration that is the same for all modules.
  const llvm::GlobalValue &resolve(const llvm::GlobalValue &G) const;
  /// Returns true if \p V always holds its initializer.
  bool isConstant(const llvm::GlobalVariable &V) const;
  /// Returns the C type of an IR struct type, or null.
  CType typeOf(const llvm::StructType &T, const llvm::Module &In);
  /// Returns true if \p F is declared noreturn, or cannot return because its
  /// paths end in calls that never return.
  bool neverReturns(const llvm::Function &F);

private:
  /// Returns the resolved direct callee of \p I, or null.
  const llvm::Function *calledBy(const llvm::Instruction &I) const;
  const llvm::StringMap<CType> &recordsOf(const llvm::Module &In);

  llvm::LLVMContext Context;
  std::vector<std::unique_ptr<llvm::Module>> Units;
  /// A declaration for each weak function.
  llvm::Module Replacements{"replacements", Context};
  llvm::StringMap<std::vector<const llvm::GlobalValue *>> ByName;
  llvm::DenseMap<const llvm::Function *, bool> Fatal;
  std::map<const llvm::Module *, llvm::StringMap<CType>> Records;
};

/// Returns the direct callee of \p Call, or null.
const llvm::Function *calleeOf(const llvm::CallBase &Call);

} // namespace transver::loops

#endif
