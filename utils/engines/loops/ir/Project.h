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
#include "llvm/ADT/StringMap.h"
#include "llvm/IR/Instructions.h"
#include "llvm/IR/Module.h"
#include "llvm/Support/MemoryBufferRef.h"
#include <map>

namespace transver::loops {

class Project {
public:
  llvm::Error add(llvm::MemoryBufferRef Bitcode);
  llvm::ArrayRef<std::unique_ptr<llvm::Module>> units() const { return Units; }

  /// Returns the definition of \p G if it is unambiguous, otherwise a
  /// declaration that is the same for all modules.
  const llvm::GlobalValue &resolve(const llvm::GlobalValue &G) const;
  /// Returns the direct callee of \p Call, defined if possible. Returns null if
  /// there is none, or if \p Call is not a call.
  const llvm::Function *targetOf(const llvm::Value &Call) const;
  /// Returns true if \p V always holds its initializer.
  bool isConstant(const llvm::GlobalVariable &V) const;
  /// Returns the C type of an IR struct type, or null.
  CType typeOf(const llvm::StructType &T, const llvm::Module &In);
  /// Returns true if \p F is declared noreturn, or cannot return because its
  /// paths end in calls that never return.
  bool neverReturns(const llvm::Function &F);

private:
  llvm::LLVMContext Context;
  std::vector<std::unique_ptr<llvm::Module>> Units;
  /// A declaration for each weak function.
  llvm::Module Replacements{"replacements", Context};
  llvm::StringMap<std::vector<const llvm::GlobalValue *>> ByName;
  llvm::DenseMap<const llvm::Function *, bool> Fatal;
  /// The complete structs and unions of each module, by tag or typedef.
  std::map<const llvm::Module *, llvm::StringMap<CType>> Records;
};

/// Returns the direct callee of \p Call, or null.
const llvm::Function *calleeOf(const llvm::CallBase &Call);

} // namespace transver::loops

#endif
