//===- Effects.h - What an instruction may modify ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A flow-insensitive mod analysis of the whole project. It has two answers besides
// "yes". "No" is sound, and rests only on the identity of variables. "Not by type"
// means that nothing of the same struct member or scalar type is written. A plain
// pointer counts for a member only if the project keeps that member's address. C
// programs pun types, and foreign code may pass any pointer, so a proof that uses
// this answer must state it as an assumption.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_EFFECTS_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_EFFECTS_H

#include "engines/loops/analysis/Program.h"
#include "llvm/ADT/SparseBitVector.h"

namespace transver::loops {

/// A set of struct members, structs, global variables and scalar types.
using AliasClasses = llvm::SparseBitVector<>;

/// The memory that a pointer refers to, as far as the code shows it.
struct Location {
  const llvm::Value *Base = nullptr; ///< The pointer without its offsets.
  std::optional<int64_t> Offset;     ///< From Base, in bytes.
  uint64_t Size = 0;                 ///< In bytes; 0 if unknown.
  unsigned Class = 0;                ///< The most specific one.
  bool IsMember = false;
  /// The classes that a write of it modifies, and those that contain it.
  AliasClasses Modifies, PartOf;
};

/// How a call affects the amount of input that is left.
enum class InputUse {
  None,
  Consumes,
  Opens, ///< It may also provide new input, but only under a new handle.
  Rewinds
};

struct Effect {
  /// The pointers that are written through. In the summary of a function, these
  /// are its parameters.
  llvm::SmallSetVector<const llvm::Value *, 2> Pointers;
  bool WritesElsewhere = false;
  AliasClasses Classes; ///< Of what the project's code writes elsewhere.
  /// Those Classes in which a pointer may be redirected, except by onlyUnlinks(). The many
  /// targets that match a call only by their type are left out, since they would hide every list.
  AliasClasses Relinked;
  InputUse Input = InputUse::None;
};

/// Returns the values that \p Pointer may be, or be an offset from.
llvm::SmallVector<const llvm::Value *> basesOf(const llvm::Value &Pointer);

/// Returns true if the member access \p Name is called like `p->prev` or `p->parent`.
bool isBackLink(llvm::StringRef Name);

enum class Overlap { No, NotByType, Possible };

class Effects {
public:
  explicit Effects(Program &P);

  /// Describes an access of a \p Scalar, or of unknown extent if that is null.
  const Location &locate(const llvm::Value &Pointer, llvm::Type *Scalar);
  /// Returns the effect of \p I, including that of its callees.
  const Effect &of(const llvm::Instruction &I);
  Overlap overlap(const Location &Read, const Location &Written);
  /// Returns true if \p Base is a local variable whose address is only used for
  /// accesses and as an argument, in its callees too.
  bool isPrivate(const llvm::Value &Base) {
    return llvm::isa<llvm::AllocaInst>(Base) && !escapes(Base);
  }
  /// Returns the definitions that \p Call may enter: its callee, the functions of
  /// a matching type whose address may reach it, or the callbacks of a library.
  const std::vector<const llvm::Function *> &
  targetsOf(const llvm::CallBase &Call);

  /// Returns true if the write \p I clears a link, or makes it skip a node. Back links are taken to be consistent.
  bool onlyUnlinks(const llvm::Instruction &I);

  /// Returns the calls of \p F, or none if there may be others.
  std::vector<const llvm::CallBase *> allCallsOf(const llvm::Function &F) const;

private:
  class PointerFlow;
  void traceFunctionPointers();
  bool mayReach(const llvm::Function &F, const llvm::CallBase &Call) const {
    return Untraced.count(&F) || Opaque.count(&Call) ||
           Flows.count({&F, &Call});
  }
  unsigned memberClass(llvm::StructType &Record, unsigned Index);
  unsigned classOf(const llvm::Twine &Name);
  unsigned memberClass(llvm::StringRef Record, uint64_t RecordSize,
                       uint64_t Offset);
  void addMembersAt(CType T, uint64_t Offset, Location &To);
  void addRecords(CType T, AliasClasses &To);
  bool escapes(const llvm::Value &Pointer);
  Effect compute(const llvm::Instruction &I);
  void addForeignCall(const llvm::CallBase &Call, Effect &To);
  /// Updates the summary of \p F, and returns true if it has grown.
  bool summarize(const llvm::Function &F);

  Program &P;
  const llvm::DataLayout &Layout;
  llvm::StringMap<unsigned> ClassNumbers;
  AliasClasses Exposed; ///< The members whose address is kept somewhere.
  llvm::SetVector<const llvm::Function *> AddressTaken;
  /// The calls that the address of a function reaches, unless it is Untraced.
  llvm::DenseSet<std::pair<const llvm::Function *, const llvm::CallBase *>>
      Flows;
  llvm::DenseSet<const llvm::Function *> Untraced;
  /// The calls that some address reaches, and those that a pointer of unknown origin does.
  llvm::DenseSet<const llvm::CallBase *> Resolved, Opaque;
  llvm::DenseMap<const llvm::Value *, bool> Escapes;
  std::map<std::pair<const llvm::Value *, llvm::Type *>, Location> Locations;
  std::map<const llvm::Value *, Effect>
      Known; ///< Of functions and instructions.
  std::map<const llvm::CallBase *, std::vector<const llvm::Function *>> Targets;
};

} // namespace transver::loops

#endif
