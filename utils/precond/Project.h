//===- Project.h - All units of a build -------------------------*- C++ -*-===//
//
// Each unit comes as Clang's own code for it, not optimised: that says exactly what C
// means, bit-fields and old-style calls included, and the sanitizers' checks in it say where
// an operation is undefined. Units are not linked, since a build may have many programs: a
// name is looked up when it is used.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_PROJECT_H
#define TRANSVER_PRECOND_PROJECT_H

#include "Types.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Analysis/LoopInfo.h"
#include "llvm/IR/Dominators.h"
#include "llvm/IR/Instructions.h"
#include "llvm/IR/Module.h"
#include "llvm/Support/MemoryBufferRef.h"
#include <map>

namespace transver::precond {

/// What is worth knowing of a function before it is executed.
struct Body {
  explicit Body(const llvm::Function &F);

  llvm::DominatorTree Dominators;
  llvm::LoopInfo Loops;
  std::vector<const llvm::BasicBlock *>
      Order; ///< each behind those that lead to it
  llvm::DenseMap<const llvm::BasicBlock *, unsigned> Places; ///< in Order
  /// The variables of which nobody has the address, numbered: they need no memory.
  llvm::DenseMap<const llvm::Value *, unsigned> Variables;
  std::vector<const llvm::AllocaInst *> Numbered;
  llvm::DenseMap<const llvm::Value *, const llvm::DILocalVariable *> Names;
  /// The variables whose declarations stand right before an instruction.
  std::multimap<const llvm::Instruction *, const llvm::Value *> Declared;
  /// The same, in the order of the code.
  std::vector<std::pair<const llvm::Instruction *, const llvm::Value *>>
      Declarations;

  CType typeOf(const llvm::Value *Variable) const {
    return Names.count(Variable) ? Names.lookup(Variable)->getType() : nullptr;
  }
  bool isDeclaredIn(const llvm::Value *Variable, const llvm::Loop &L) const;
};

class Project {
public:
  /// The last one that is added has the contracts of the library.
  llvm::Error add(llvm::MemoryBufferRef Bitcode);
  llvm::ArrayRef<std::unique_ptr<llvm::Module>> units() const { return Units; }
  bool isLibrary(const llvm::GlobalValue &G) const {
    return G.getParent() == Units.back().get();
  }

  /// What G stands for: its definition, if there is exactly one to choose; else the same
  /// declaration for all units.
  const llvm::GlobalValue &resolve(const llvm::GlobalValue &G) const;
  const Body &bodyOf(const llvm::Function &F);
  /// Whether V has its first value for ever.
  bool isConstant(const llvm::GlobalVariable &V) const;
  /// The type of C for a structure of the code; may be null.
  CType typeOf(const llvm::StructType &T, const llvm::Module &In);
  /// T by a `typedef`, if it is a record without a name.
  CType named(CType T, const llvm::Module &In);

  /// The definition of a record that is only declared, from whichever unit has it; else T.
  CType completed(CType T);

  /// The units that F can come to, its own first.
  llvm::SetVector<const llvm::Module *>
  reachedBy(const llvm::Function &F) const;
  /// How many instructions a call of F is if all calls in it are followed; Endless if it
  /// may come to a recursion.
  uint64_t costOf(const llvm::Function &F);
  static constexpr uint64_t Endless = uint64_t(1) << 40;
  /// Whether From calls To by name, or through others.
  bool leadsTo(const llvm::Function &From, const llvm::Function &To);
  /// Whether each way through F leads to a call that does not return, said or not.
  bool neverReturns(const llvm::Function &F);

private:
  /// What I calls, resolved; may be null.
  const llvm::Function *calledBy(const llvm::Instruction &I) const;
  const llvm::StringMap<CType> &recordsOf(const llvm::Module &In);

  llvm::LLVMContext Context;
  std::vector<std::unique_ptr<llvm::Module>> Units;
  llvm::StringMap<std::vector<const llvm::GlobalValue *>> ByName;
  std::map<const llvm::Function *, Body> Bodies;
  llvm::DenseMap<const llvm::Function *, uint64_t> Costs;
  llvm::DenseMap<const llvm::Function *, bool> Fatal;
  std::map<const llvm::Module *, llvm::StringMap<CType>> Records;
};

/// The function that Call names, or null.
const llvm::Function *calleeOf(const llvm::CallBase &Call);

} // namespace transver::precond

#endif
