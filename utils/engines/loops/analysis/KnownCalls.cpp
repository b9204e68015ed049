//===- KnownCalls.cpp - What loops need to know about library calls ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/KnownCalls.h"
#include "shared/LibraryTable.h"
#include "llvm/Analysis/ValueTracking.h"
#include "llvm/IR/IntrinsicInst.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver::loops {

static LibraryModel modelOfIntrinsic(const Function &F) {
  if (!F.getReturnType()->isIntegerTy() ||
      F.getReturnType()->getIntegerBitWidth() > 64)
    return {};
  switch (F.getIntrinsicID()) {
  case Intrinsic::bswap:
    return {LibraryModel::Pure, 0, InputUse::None, true};
  case Intrinsic::ctlz:
  case Intrinsic::cttz:
  case Intrinsic::ctpop:
    return {LibraryModel::BitCount, 0, InputUse::None, true};
  case Intrinsic::expect:
    return {LibraryModel::Identity, 0, InputUse::None, true};
  default:
    return {};
  }
}

/// Translates the table's description of the function \p Name. The `_chk` variants
/// have other argument positions, and so stay unknown.
static LibraryModel translateTraits(StringRef Name) {
  using M = LibraryModel;
  const auto Is = [&](Trait T) { return libraryTable().has(Name, T); };
  // The first entry that applies is the most precise.
  static constexpr std::tuple<Trait, M::ResultKind, unsigned, bool> Results[] =
      {{Trait::ReturnsNextByte, M::Character, 0, false},
       {Trait::ReturnsNextOption, M::Option, 0, false},
       {Trait::TransfersSomeOf2, M::Written, 1, false},
       {Trait::TransfersSomeOf3, M::Written, 2, false},
       {Trait::ReturnsAtMostArg3, M::Count, 2, false},
       {Trait::CountsAtMostArg3, M::Count, 2, false},
       {Trait::ProcessesStream, M::Status, 0, false},
       {Trait::SpansSet, M::Span, 1, true},
       {Trait::SpansComplement, M::ComplementSpan, 1, true},
       {Trait::MeasuresString, M::Length, 0, true},
       {Trait::MeasuresWideString, M::Length, 0, true},
       {Trait::FindsCharacter, M::Occurrence, 0, true},
       {Trait::SearchesString, M::Position, 0, true},
       {Trait::SearchesArray, M::Position, 0, true},
       {Trait::SwapsBytes, M::Pure, 0, true},
       {Trait::RejectsTerminator, M::Class, 0, true},
       {Trait::ReturnsErrnoAddress, M::Errno, 0, true}};
  M Model;
  for (const auto &[Class, Result, Argument, WritesNothing] : Results)
    if (Model.Result == M::Anything && Is(Class))
      Model = {Result, Argument, InputUse::None, WritesNothing};

  if (Is(Trait::ReturnsNextByte) || Is(Trait::ReturnsNextOption) ||
      Is(Trait::ConsumesInputUnlessEOF) || Is(Trait::ConsumesInputIfPositive) ||
      Is(Trait::YieldsNextItem))
    Model.Input = InputUse::Consumes;
  else if (Model.Result == M::Anything &&
           (Is(Trait::RewindsInput) || Is(Trait::RestartsItems)))
    Model.Input = InputUse::Rewinds;
  else if (Is(Trait::OpensStream) || Is(Trait::OpensWithFlags) ||
           Is(Trait::OpensInput))
    Model.Input = InputUse::Opens;

  const std::optional<External> Effect = libraryTable().getEffect(Name);
  // Flushing a memory stream updates the program's variables.
  const bool OnlyPrints =
      Effect == External::Output &&
      (Is(Trait::FormatsLikePrintf) || !Is(Trait::UsesStream1));
  Model.WritesNothing |=
      OnlyPrints || Is(Trait::Aborts) || Effect == External::Pure ||
      Effect == External::Allocates || Effect == External::Resizes ||
      Effect == External::Frees;
  Model.WaitsForever = Is(Trait::WaitsIndefinitely);
  return Model;
}

/// Returns true if \p Call, which takes a printf() format, may have a `%n`.
static bool mayStoreCount(const CallBase &Call) {
  const FunctionType &Type = *Call.getFunctionType();
  if (!Type.isVarArg() || !Type.getNumParams())
    return true;
  StringRef Format;
  return Call.arg_size() > Type.getNumParams() &&
         (!getConstantStringInfo(Call.getArgOperand(Type.getNumParams() - 1),
                                 Format) ||
          Regex("%[0-9$hljzt]*n").match(Format));
}

static LibraryModel modelOfLibraryCall(const CallBase &Call, StringRef Name) {
  (void)(Name.consume_front("__isoc99_") || Name.consume_front("__isoc23_"));
  const auto Is = [&](Trait T) { return libraryTable().has(Name, T); };
  if (Is(Trait::TakesMessageFlags) &&
      !(Call.arg_size() > 3 && isa<ConstantInt>(Call.getArgOperand(3)) &&
        cast<ConstantInt>(Call.getArgOperand(3))->isZero()))
    return {};
  static thread_local StringMap<LibraryModel> Translated;
  const auto [Entry, IsNew] = Translated.try_emplace(Name);
  if (IsNew)
    Entry->second = translateTraits(Name);
  LibraryModel Model = Entry->second;
  if (Model.WritesNothing && Is(Trait::TakesPrintfFormat) &&
      mayStoreCount(Call))
    return {};
  // With no set of characters, only the terminator ends the span.
  if (Model.Result == LibraryModel::Length && Is(Trait::MeasuresString) &&
      Call.arg_size() == 1)
    Model.Result = LibraryModel::ComplementSpan;
  if (Model.Input != InputUse::Consumes || Call.arg_empty())
    return Model;
  Model.Stream = Call.getArgOperand(
      Is(Trait::UsesStream3) || Is(Trait::UsesStream4) ? Call.arg_size() - 1
                                                       : 0);
  if (Is(Trait::SplitsString) && !isa<ConstantPointerNull>(Model.Stream))
    Model.Input = InputUse::Rewinds;
  return Model;
}

LibraryModel modelOf(const CallBase &Call, const Program &P) {
  LibraryModel Model;
  if (const Function *Callee = P.targetOf(Call))
    return Callee->isIntrinsic() ? modelOfIntrinsic(*Callee)
           : Callee->isDeclaration()
               ? modelOfLibraryCall(Call, Callee->getName())
               : Model;
  const std::string Text =
      StringRef(P.spell(*Call.getCalledOperand()).Text).lower();
  const StringRef Name = StringRef(Text).substr(Text.find_last_of(">.") + 1);
  Model.IsAllocatorHook = Name.contains("free") || Name.contains("alloc");
  if (Name.contains("seek") || Name.contains("rewind") || Name.contains("open"))
    Model.Input = InputUse::Rewinds;
  return Model;
}

SmallVector<const Value *, 2> accessesOf(const Instruction &I,
                                         const Program &P) {
  if (const Value *Pointer = getLoadStorePointerOperand(&I))
    return {Pointer};
  const auto *Call = dyn_cast<CallBase>(&I);
  const Function *Callee = Call ? P.targetOf(*Call) : nullptr;
  if (!Callee || !Callee->isDeclaration() ||
      !(isa<MemIntrinsic>(Call) ||
        libraryTable().has(Callee->getName(), Trait::AccessesEachPointer)))
    return {};
  if (Call->arg_size() > 2)
    if (const auto *Size = dyn_cast<ConstantInt>(Call->getArgOperand(2));
        !Size || Size->isZero())
      return {};
  SmallVector<const Value *, 2> Pointers;
  copy_if(Call->args(), std::back_inserter(Pointers),
          [](const Value *Each) { return Each->getType()->isPointerTy(); });
  return Pointers;
}

bool isErrno(const Value &Pointer, const Program &P) {
  const auto *Call = dyn_cast<CallBase>(skipCopies(&Pointer));
  return Call && modelOf(*Call, P).Result == LibraryModel::Errno;
}

} // namespace transver::loops
