//===- SliceCalls.cpp - The calls of a slice ------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/KnownCalls.h"
#include "engines/loops/analysis/Slice.h"
#include "shared/LibraryTable.h"
#include "llvm/Analysis/ValueTracking.h"

using namespace llvm;

namespace transver::loops {

void Slice::noteFailure(Activation &A, const CallBase &Call, Ref Result) {
  const Function *Callee = P.targetOf(Call);
  if (!Callee || !Callee->isDeclaration() || Callee->onlyReadsMemory() ||
      widthOf(Call) < 32 || !Call.getType()->isIntegerTy() ||
      !isInside(A, *Call.getParent()))
    return;
  // EOF is no failure, and leaves errno as it was.
  if (const LibraryModel Model = modelOf(Call, P);
      Model.Input != InputUse::Consumes || Model.Result == LibraryModel::Count)
    Failures.push_back(
        all({reaches(A, *Call.getParent()),
             less(wrap(Result, {widthOf(Call), true}), number(0))}));
}

Ref Slice::stalls() const {
  // errno is stale unless a library call of this iteration has failed.
  return any({any(Stalls), all({any(Interruptions), any(Failures)})});
}

/// Returns the byte at \p Address of the string that is the first argument of \p Call.
Ref Slice::readCharacter(Activation &A, const CallBase &Call, Ref Address) {
  const Value &String = *Call.getArgOperand(0);
  Location Where = locate(A, String, Type::getInt8Ty(Call.getContext()));
  Where.Offset.reset();
  const Spelling Name = P.spellPointee(String);
  return wrap(readBefore(A, Call,
                         internCell({Address,
                                     Where,
                                     Name,
                                     {8, true},
                                     false,
                                     !Where.IsMember && isConst(Name.Type)})),
              {8, true});
}

void Slice::assumeSpan(Activation &A, const CallBase &Call,
                       const LibraryModel &Model, Ref Length) {
  constexpr size_t MaxSetSize = 12;
  StringRef Set;
  if (Model.Argument &&
      (!getConstantStringInfo(Call.getArgOperand(Model.Argument), Set) ||
       Set.size() > MaxSetSize))
    return;
  const auto StopsAt = [&](Ref Address) {
    const Ref Read = readCharacter(A, Call, Address);
    std::vector<Ref> Matches;
    for (const char Each : Set)
      Matches.push_back(equal(Read, number(int8_t(Each))));
    return Model.Result == LibraryModel::Span
               ? negate(any(Matches))
               : any({isZero(Read), any(Matches)});
  };
  const Ref Start = valueOf(A, *Call.getArgOperand(0)),
            IsEmpty = StopsAt(Start);
  assume(A, Call,
         all({choice(isZero(Length), IsEmpty, negate(IsEmpty)),
              StopsAt(add(Start, Length))}));
}

/// Returns the condition that a success of \p Call, which has a LibraryModel::Status, is progress.
Ref Slice::advancesStream(Activation &A, const CallBase &Call) {
  if (Call.arg_size() != 2 || widthOf(*Call.getArgOperand(1)) != 32)
    return truth(false);
  // The loop may offer the same data again.
  for (Activation *In = &A; In; In = In->Caller)
    for (const BasicBlock *B : In->G.Order)
      for (const Instruction &I : *B)
        if (isa<StoreInst>(I) && isInside(*In, *B) &&
            StringRef(P.spellPointee(*I.getOperand(1)).Text)
                .contains("avail_in"))
          if (const Ref Size = valueOf(*In, *I.getOperand(0));
              Size != number(0) && isInvariant(Size, *Main))
            return truth(false);
  if (!hasExactly(P.targetOf(Call)->getName(), Trait::MayFlushForever))
    return truth(true);
  // The other modes may write flush markers forever.
  constexpr Int NoFlush = 0, Finish = 4;
  const Ref Mode = valueOf(A, *Call.getArgOperand(1));
  return any({equal(Mode, number(NoFlush)), equal(Mode, number(Finish))});
}

Ref Slice::evaluateCall(Activation &A, const CallBase &Call) {
  if (Activation *Callee = inlineCall(A, Call)) {
    const Value *Result = Callee->G.Return->getReturnValue();
    return Result && widthOf(*Result) == widthOf(Call)
               ? valueOf(*Callee, *Result)
               : nullptr;
  }
  const LibraryModel Model = modelOf(Call, P);
  if (Model.Result == LibraryModel::Anything ||
      Model.Result == LibraryModel::Option || widthOf(Call) < 16)
    return nullptr;
  const auto Between = [&](Int Low, Int High) {
    return record(symbol(Low, High), {A.at(&Call), &Call});
  };
  if (Model.Result == LibraryModel::Character)
    return Between(-1, 255);
  if (Model.Result == LibraryModel::BitCount)
    return Between(0, widthOf(Call));
  const bool IsInside = isInside(A, *Call.getParent());
  if (Model.Result == LibraryModel::Status) {
    const Ref Status = arbitrary(A, Call);
    if (IsInside)
      StreamSteps.push_back(all({reaches(A, *Call.getParent()), isZero(Status),
                                 advancesStream(A, Call)}));
    return Status;
  }
  if (Model.Argument >= Call.arg_size() || dependsOnOrder(Call) ||
      widthOf(*Call.getArgOperand(Model.Argument)) <= 1)
    return nullptr;
  const bool ReadsString = IsInside && Within.Reach > Scope::LoopOnly &&
                           Call.getArgOperand(0)->getType()->isPointerTy();
  if (Model.Result == LibraryModel::Length ||
      Model.Result == LibraryModel::Span ||
      Model.Result == LibraryModel::ComplementSpan) {
    const Ref Length = Between(0, MaxAddress);
    assumeSmall(A, Call, Length);
    if (ReadsString && Model.Result != LibraryModel::Length)
      assumeSpan(A, Call, Model, Length);
    return Length;
  }
  const Value &Operand = *Call.getArgOperand(Model.Argument);
  const Ref Given = wrap(valueOf(A, Operand), {widthOf(Operand), false});
  if (Model.Result == LibraryModel::Identity)
    return Given;
  if (Model.Result == LibraryModel::Pure) {
    Ref &Known = PureResults[{P.targetOf(Call), Given}];
    return Known ? Known
                 : Known = record(symbol(0, powerOfTwo(widthOf(Call)) - 1),
                                  {birthOf(Given), &Call});
  }
  const IntType Signed = {widthOf(Call), true};
  if (Model.Result == LibraryModel::Class) {
    const Ref IsMember = arbitrary(A, Call);
    assume(A, Call,
           any({isZero(IsMember),
                all({less(number(0), Given),
                     less(Given,
                          number(IntType{widthOf(Operand), false}.max()))})}));
    return IsMember;
  }
  const bool IsCount = Model.Result == LibraryModel::Count ||
                       Model.Result == LibraryModel::Written;
  const Ref Result =
      IsCount ? Between(Signed.min(), Signed.max()) : Between(0, MaxAddress);
  assume(A, Call,
         IsCount ? all({atMost(number(-2), Result), atMost(Result, Given)})
                 : any({isZero(Result), atMost(Given, Result)}));
  if (Model.Result == LibraryModel::Written && IsInside)
    Stalls.push_back(all({reaches(A, *Call.getParent()), isZero(Result),
                          less(number(0), Given)}));
  if (Model.Result == LibraryModel::Occurrence && ReadsString &&
      Call.arg_size() > 1 && widthOf(*Call.getArgOperand(1)) > 1) {
    const Ref Sought = wrap(valueOf(A, *Call.getArgOperand(1)), {8, true});
    assume(
        A, Call,
        any({isZero(Result), equal(readCharacter(A, Call, Result), Sought)}));
  }
  if (!IsCount)
    OrderedPointers.push_back(Given);
  return Result;
}

bool Slice::opensInput() {
  return any_of(Main->In->G.Calls, [&](const CallBase *Call) {
    return isInside(*Main->In, *Call->getParent()) &&
           Writes.of(*Call).Input >= InputUse::Opens;
  });
}

Ref Slice::readInputAfter(Activation &A, const CallBase &Call) {
  const Ref Left = readUnknown(A.at(&Call), &Call, InputCell);
  if (Writes.of(Call).Input == InputUse::Rewinds)
    return Left;
  const LibraryModel Model = modelOf(Call, P);
  Ref Succeeds = truth(false);
  if (Model.Input == InputUse::Consumes && widthOf(Call) > 1)
    Succeeds = atMost(number(Model.Result != LibraryModel::Character),
                      wrap(valueOf(A, Call),
                           {widthOf(Call), !Call.getType()->isPointerTy()}));
  if (Model.Result == LibraryModel::Option && widthOf(Call) == 32)
    Succeeds = negate(equal(wrap(valueOf(A, Call), {32, true}), number(-1)));
  // fgets() reads nothing if the buffer only holds the terminator.
  if (Call.getType()->isPointerTy())
    for (const Value *Size : Call.args())
      if (Size->getType()->isIntegerTy(32))
        Succeeds = all(
            {Succeeds, less(number(1), wrap(valueOf(A, *Size), {32, true}))});
  // A stream that the loop has opened is no part of the input that was left before.
  // A file descriptor may be reused for it.
  if (!isFalse(Succeeds) && opensInput() &&
      !(Model.Stream && Model.Stream->getType()->isPointerTy() &&
        !isa<Constant>(Model.Stream) &&
        isInvariant(valueOf(A, *Model.Stream), *Main)))
    Succeeds = truth(false);
  const Ref Before = readBefore(A, Call, InputCell);
  assume(A, Call,
         all({atMost(Left, Before), implies(Succeeds, less(Left, Before))}));
  return Left;
}

} // namespace transver::loops
