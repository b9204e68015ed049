//===- Calls.cpp - Function calls and the entry function ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/exec/Conventions.h"
#include "engines/precond/exec/Frame.h"
#include "engines/precond/exec/Recursion.h"
#include "engines/precond/memory/TermPrinter.h"
#include "shared/Targets.h"
#include "llvm/IR/InlineAsm.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// The number of instructions that one symbolic execution of a function may
/// execute, including those of inlined callees.
constexpr int64_t MaxSteps = 30000;
/// Size limits, in instructions, for inlining during the search for bugs.
/// MaxSmall applies at any call depth and counts a callee together with all
/// functions that it calls. MaxNear applies only near the top of the call stack
/// and counts the callee's own body.
constexpr int64_t MaxSmall = 400, MaxNear = 2000;
/// The maximum number of instructions, including those of its callees, for
/// which a function that never returns is inlined.
constexpr uint64_t MaxFatal = 300;
/// The maximum inlining depth for callees that may reach a recursive function.
constexpr unsigned MaxDepth = 8;

/// Returns an arbitrary result for \p Call. \p Type is the C result type, if
/// known.
SymValue anyResult(Frame &In, const CallBase &Call, CType Type) {
  if (Call.getType()->isPointerTy())
    return SymValue::pointer(In.M.Store.foreign(pointeeOf(Type), false, now()));
  const unsigned Bits = bitsOf(Call.getType());
  if (Bits <= 1 || Bits > 64)
    return In.makeNondet(Call.getType());
  const IntType Own = rangeOf(Type, Bits);
  return {symbol(Own.min(), Own.max())};
}

/// Models a call that is not inlined. \p Type is the function type, if known.
SymValue unknown(Frame &In, const CallBase &Call, ArrayRef<SymValue> Arguments,
                 CType Type) {
  const auto *Own = dyn_cast_or_null<DISubroutineType>(plain(Type));
  const auto TypeOf = [&](unsigned I) -> CType {
    return Own && I < Own->getTypeArray().size() ? Own->getTypeArray()[I]
                                                 : nullptr;
  };
  for (unsigned I = 0; I < Arguments.size(); ++I) {
    // The callee may dereference any pointer argument.
    In.M.forEachTarget(Arguments[I], [&](const Target &T) {
      forbid(In.M, truth(!isInScope(*T.Of, In.M.At)),
             "a variable is passed on after its lifetime has ended");
      In.M.checkOwn(MayAccessInvalid, In.M.Store.isAlive(T.Of, In.M.Where),
                    FreedArgument);
    });
    // The IR does not show whether a declaration has the attribute `nonnull`.
    for (const Target &T : Arguments[I].Targets)
      if (!T.Of && !T.IsUnknown && calleeOf(Call))
        In.M.assume(T.If,
                    "'" + calleeOf(Call)->getName() +
                        "' accepts NULL as argument ",
                    Twine(I + 1));
    const CType To = pointeeOf(TypeOf(I + 1));
    In.M.escape(Arguments[I], !isConst(To) || isRecord(To));
  }
  if (Call.doesNotReturn() ||
      isa_and_nonnull<UnreachableInst>(Call.getNextNode()))
    In.M.stop();
  return anyResult(In, Call, TypeOf(0));
}

SymValue callFunction(Frame &In, const CallBase &Call, const Function &Named,
                      ArrayRef<SymValue> Arguments);

/// Returns true if the name of the variable or member that points to \p O
/// contains one of \p Fragments. The name is converted to lowercase first.
bool isNamed(const Object &O, std::initializer_list<StringRef> Fragments) {
  const std::string Way = toSource(O);
  const std::string Name =
      StringRef(Way).substr(Way.find_last_of(".>") + 1).lower();
  return any_of(Fragments, [&](StringRef Fragment) {
    return StringRef(Name).contains(Fragment);
  });
}

/// Returns true if a pointer parameter of the callback \p Hook points to the
/// type of the struct in which the callback is stored. \p Number selects the
/// parameter by its index among the pointer parameters.
bool takesOwner(const Object &Hook, size_t Number) {
  const auto *Type = dyn_cast_or_null<DISubroutineType>(plain(Hook.Type));
  if (!Type || !Hook.Parent || !isRecord(Hook.Parent->Type))
    return false;
  const auto Types = Type->getTypeArray();
  for (unsigned I = 1; I < Types.size(); ++I)
    if (isPointer(Types[I]) && !Number--)
      return isSame(pointeeOf(Types[I]), Hook.Parent->Type);
  return false;
}

/// Guesses which of the \p Pointers passed to the deallocation callback \p Hook
/// is freed, and returns its index. The guess is the last pointer, or the first
/// one if the last looks more like a user-data argument.
size_t blockAmong(ArrayRef<SymValue> Pointers, const Object &Hook) {
  const auto Likeness = [&](size_t Number) {
    int Max = 0;
    for (const Target &T : Pointers[Number].Targets) {
      const bool IsBeside =
          T.Of && (T.Of->LeftIn ? T.Of->LeftIn : T.Of->Parent) == Hook.Parent;
      if (IsBeside && isNamed(*T.Of, {"user", "opaque"}))
        return 3;
      Max |= IsBeside ? isNamed(*T.Of, {"ctx", "context"})
                      : T.Of && T.Of == Hook.Parent;
    }
    // An argument with the type of the struct that holds the callback is
    // probably user data. It may be a copy, because code that frees the struct
    // itself passes a copy as the user data.
    return takesOwner(Hook, Number) ? 2 : Max;
  };
  const size_t Last = Pointers.size() - 1;
  return Likeness(Last) > Likeness(0) ? 0 : Last;
}

/// If the name and signature of the callback \p Hook resemble malloc(),
/// calloc(), realloc() or free(), executes \p Call as a call of that function
/// and records this assumption for the report. Otherwise returns std::nullopt.
std::optional<SymValue> allocatorHook(Frame &In, const CallBase &Call,
                                      const Object &Hook,
                                      ArrayRef<SymValue> Arguments) {
  const auto Has = [&](StringRef Fragment) {
    return isNamed(Hook, {Fragment});
  };
  std::vector<SymValue> Pointers, Sizes;
  for (const Use &Each : Call.args())
    if (const SymValue &D = Arguments[Each.getOperandNo()];
        bitsOf(Each->getType()) > 1)
      Sizes.push_back({D.as({bitsOf(Each->getType()), false})});
    else if (Each->getType()->isPointerTy())
      Pointers.push_back(D);
  const auto Block = [&] {
    size_t &Which =
        In.M.Done.BlockOfHook.try_emplace(&Hook, SIZE_MAX).first->second;
    return Pointers[Which = std::min(Which, blockAmong(Pointers, Hook))];
  };
  const bool Gives = Call.getType()->isPointerTy();
  StringRef Like;
  if (!Gives && (Has("free") || Has("dealloc")) && Sizes.empty() &&
      !Pointers.empty()) {
    Like = "free";
    Sizes = {Block()};
  } else if (Gives && Has("realloc") && Sizes.size() == 1 &&
             !Pointers.empty()) {
    Like = "realloc";
    Sizes.insert(Sizes.begin(), Block());
  } else if (Gives && Has("calloc") && Sizes.size() == 2 &&
             Pointers.size() <= 1) {
    Like = "calloc";
  } else if (Gives && Has("alloc") && !Has("realloc") && !Sizes.empty() &&
             Sizes.size() <= 2 && Pointers.size() <= 1) {
    Like = "malloc";
    Sizes = {{multiply(Sizes[0].Number,
                       Sizes.size() > 1 ? Sizes[1].Number : number(1))}};
  } else {
    return std::nullopt;
  }
  In.M.Done.GuessesCallee = true;
  In.M.Done.Assumes.insert("assuming that " + toSource(Hook) + " works as " +
                           Like.str() + "()");
  return Frame(In.M, *In.M.Units.units().back()->getFunction(Like), Sizes, &In)
      .run();
}

SymValue callPointer(Frame &In, const CallBase &Call, const Target &T,
                     ArrayRef<SymValue> Arguments) {
  SymbolicExecutor &M = In.M;
  if (const auto *F = dyn_cast_or_null<Function>(T.Of->Symbol))
    return callFunction(In, Call, *F, Arguments);
  M.check(MayAccessInvalid, negate(isZero(T.Of->Address)), NullCall);
  const Object *Hook = T.Of->hook();
  if (!Hook) {
    M.markUnsupported("the target of an indirect call is unknown");
    return unknown(In, Call, Arguments, T.Of->Type);
  }
  if (std::optional<SymValue> Result =
          allocatorHook(In, Call, *Hook, Arguments))
    return *Result;
  M.Done.Unknown.insert(toSource(*Hook));
  return unknown(In, Call, Arguments, T.Of->Type);
}

/// Returns true if the argument and result types of \p Call match \p F.
bool fitsCall(const Function &F, const CallBase &Call) {
  const auto IsLike = [](Type *A, Type *B) {
    return A == B || (A->isPointerTy() && B->isPointerTy());
  };
  return Call.arg_size() >= F.arg_size() &&
         (Call.use_empty() || IsLike(Call.getType(), F.getReturnType())) &&
         all_of(F.args(), [&](const Argument &A) {
           return IsLike(A.getType(),
                         Call.getArgOperand(A.getArgNo())->getType());
         });
}

/// Returns true if inlining a callee may expose a bug: an argument is zero,
/// null or an object of known size, or some memory has been freed.
bool mayExposeFault(const SymbolicExecutor &M, ArrayRef<SymValue> Arguments) {
  const auto IsOwn = [&](const Target &T) {
    return !T.Of ? !T.IsUnknown
                 : T.Of->K != Object::Foreign ||
                       M.Where->has(isZero(T.Of->Address));
  };
  return any_of(Arguments,
                [&](const SymValue &D) {
                  return D.Number == number(0) || any_of(D.Targets, IsOwn);
                }) ||
         any_of(M.Store.Events, [&](const Event &E) {
           return E.K == Event::Free && !isFalse(E.Where->given(M.Where));
         });
}

/// Returns why a call of \p F from \p In is not inlined, or an empty string if
/// it is.
std::string getReasonNotToInline(Frame &In, const Function &F,
                                 ArrayRef<SymValue> Arguments) {
  unsigned Depth = 0;
  for (const Frame *Above = &In; Above; Above = Above->Caller, ++Depth)
    if (&Above->F == &F)
      return "is recursive";
  if (In.M.Units.isLibrary(F))
    return "";
  const SymbolicExecutor &M = In.M;
  const uint64_t Cost = M.Units.costOf(F);
  const int64_t Own = F.getInstructionCount();
  // Limit the inlining depth for callees that may recurse. Arguments that avoid
  // the recursion are rare, and usually do so within a few calls.
  if (M.For == ExecutionMode::Proof && Cost == Project::Endless &&
      Depth > MaxDepth)
    return "may reach a recursive function";
  const bool IsWorthIt =
      M.For == ExecutionMode::Proof || Cost <= MaxSmall ||
      (Depth <= 3 && Own <= MaxNear >> (Depth - 1) &&
       (M.For == ExecutionMode::LongRuns || mayExposeFault(M, Arguments)));
  return IsWorthIt && (Own <= M.Left ||
                       (Depth == 1 && M.For != ExecutionMode::Proof))
             ? ""
             : "is too large to inline";
}

/// Checks the user-stated preconditions of \p F
/// (plugin/support/source/StatedPreconditions.h). For the entry function, which
/// has no \p Caller, assumes them instead.
void checkStatedPreconditions(SymbolicExecutor &M, const Function &F,
                              ArrayRef<SymValue> Arguments, Frame *Caller) {
  const std::string Name = ("__transver_needs_" + F.getName()).str();
  const Function *Stated = F.getParent()->getFunction(Name);
  if (!Stated && Caller && !F.hasLocalLinkage())
    Stated = Caller->F.getParent()->getFunction(Name);
  if (!Stated || !M.Where || Arguments.size() < Stated->arg_size())
    return;
  const SaveAndRestore<StringRef> Text(M.Stated);
  const SaveAndRestore<const Site *> Call(M.StatedFor, M.At);
  Frame(M, *Stated, Arguments, Caller).run();
}

SymValue callFunction(Frame &In, const CallBase &Call, const Function &Named,
                      ArrayRef<SymValue> Arguments) {
  SymbolicExecutor &M = In.M;
  const StringRef Name = Named.getName();
  if (M.Q.Checks.count((MayCall + Name).str())) {
    // The property forbids calling this function. Express this as a check that
    // the branch leading to the call is not taken, because the branch condition
    // can be turned into a precondition.
    const SaveAndRestore<const Path *> Whole(M.Where);
    Ref IsAvoided = truth(false);
    if (M.Where->Depth > In.CalledOn->Depth) {
      IsAvoided = negate(M.Where->Last);
      M.Where = M.Where->Before;
    }
    M.check((MayCall + Name).str(), IsAvoided,
            Name.contains("assert") ? "an assertion fails"
                                    : Name + "() is called");
  }
  const auto &F = cast<Function>(M.Units.resolve(Named));
  checkStatedPreconditions(M, F, Arguments, &In);
  if (!M.Where)
    return In.makeNondet(Call.getType());
  if (F.isDeclaration()) {
    if (std::optional<SymValue> Result = primitive(In, Call, Name, Arguments))
      return *Result;
    const bool HasPointers = any_of(Call.args(), [](const Value *V) {
      return V->getType()->isPointerTy();
    });
    if (F.hasExternalWeakLinkage())
      M.markUnsupported("'" + Name + "' is a weak symbol and may be undefined");
    else if (Call.hasFnAttr(Attribute::ReturnsTwice))
      M.markUnsupported("'" + Name + "' returns twice");
    else if (F.isIntrinsic()
                 ? HasPointers
                 : M.Q.Library.count(Name) &&
                       (HasPointers || Call.getType()->isPointerTy()))
      M.markUnsupported("library function '" + Name + "' has no contract");
    else if (!F.isIntrinsic() && !M.Q.Library.count(Name) &&
             (HasPointers || !Call.doesNotReturn()))
      M.Done.Unknown.insert(Name.str());
    return unknown(In, Call, Arguments, nullptr);
  }
  // Do not inline a large function that never returns, such as a fatal-error
  // handler. It is analyzed separately instead of at each call.
  if (M.Units.costOf(F) > MaxFatal && !M.Units.isLibrary(F) &&
      (Call.doesNotReturn() || M.Units.neverReturns(F))) {
    M.Done.GuessesCallee = true;
    M.Done.Assumes.insert(("assuming that '" + Name +
                           "', which does not return, has no preconditions")
                              .str());
    M.stop();
    return In.makeNondet(Call.getType());
  }
  if (M.For == ExecutionMode::Proof && fitsCall(F, Call) &&
      summarizeRecursiveCall(M, F, Arguments))
    return In.makeNondet(Call.getType());
  const std::string Reason = fitsCall(F, Call)
                                 ? getReasonNotToInline(In, F, Arguments)
                                 : "is called with mismatched types";
  if (Reason.empty())
    return Frame(M, F, Arguments, &In).run();
  if (M.For == ExecutionMode::Proof || M.For == ExecutionMode::ShortRuns) {
    M.For == ExecutionMode::Proof &&M.isPossible()
        ? M.abandon("'" + Name + "' " + Reason)
        : M.stop();
    return In.makeNondet(Call.getType());
  }
  M.Done.SkipsCall = true;
  M.markUnsupported("'" + Name + "' " + Reason);
  Event Anything = {Event::Havoc, M.Where, nullptr};
  Anything.IsDeep = true;
  M.Store.Events.push_back(Anything);
  return unknown(In, Call, Arguments,
                 F.getSubprogram() ? F.getSubprogram()->getType() : nullptr);
}

/// Returns the name and type of the source parameter, or parameter member, that
/// the IR argument \p A is stored to.
std::pair<std::string, CType> parameterOf(const Argument &A, const Body &Code,
                                          const DataLayout &Layout) {
  std::vector<const Value *> Copies = {&A};
  for (size_t I = 0; I < Copies.size(); ++I)
    for (const User *U : Copies[I]->users()) {
      // Look through casts, because K&R-style parameters and booleans are
      // converted before they are stored in their variables.
      if (isa<CastInst>(U))
        Copies.push_back(U);
      const auto *Store = dyn_cast<StoreInst>(U);
      if (!Store || Store->getValueOperand() != Copies[I])
        continue;
      APInt Offset(Layout.getPointerSizeInBits(), 0);
      const DILocalVariable *V = Code.Names.lookup(
          Store->getPointerOperand()->stripAndAccumulateConstantOffsets(
              Layout, Offset, true));
      if (!V)
        continue;
      if (!isRecord(V->getType()))
        return {V->getName().str(), V->getType()};
      const Member Part =
          memberAt(V->getType(), false, number(Offset.getSExtValue()),
                   uint64_t(Layout.getTypeStoreSize(A.getType())),
                   A.getType()->isPointerTy());
      std::string Text = V->getName().str();
      for (const auto &[Name, Index] : Part.Way)
        Text += Index ? "[" + toSource(Index) + "]" : "." + Name.str();
      return {Part.IsFound ? Text : "", Part.Type};
    }
  return {"", nullptr};
}

SymValue anyArgument(SymbolicExecutor &M, const Argument &A) {
  const Body &Code = M.Units.bodyOf(*A.getParent());
  const auto [Name, Type] = parameterOf(A, Code, M.Layout);
  if (A.hasByValAttr() || A.hasStructRetAttr()) {
    // A byval or sret argument has no aliases, so model it as a variable.
    Object *O = M.Store.make(
        Object::Global, number(M.Layout.getTypeAllocSize(
                            A.hasByValAttr() ? A.getParamByValType()
                                             : A.getParamStructRetType())));
    O->Type = Code.typeOf(&A);
    O->IsInput = Code.Names.count(&A);
    Event Empty = {Event::Havoc, M.Where, O};
    Empty.Does = Event::Deinitializes;
    if (A.hasStructRetAttr())
      M.Store.record(Empty);
    O->Name = O->IsInput ? Code.Names.lookup(&A)->getName().str() : "";
    return SymValue::pointer(O);
  }
  if (A.getType()->isPointerTy()) {
    Object *O = M.Store.foreign(pointeeOf(Type), !Name.empty(), 0,
                                !A.hasAttribute(Attribute::NonNull));
    O->Name = Name;
    // A buffer that comes with a length or an end may be empty.
    if (&M.Entry == M.Q.Public && M.For == ExecutionMode::Proof &&
        !isRecord(O->Type) && M.Q.Bounds.count(Name))
      O->Capacity =
          symbol(0, O->Capacity->High, *O->Capacity->Means, O->IsInput);
    return SymValue::pointer(O);
  }
  const unsigned Bits = bitsOf(A.getType());
  const IntType Own = Bits == 1 ? IntType{1, false}
                                : rangeOf(Type, Bits && Bits <= 64 ? Bits : 64);
  const Ref Value = symbol(Own.min(), Own.max(), {Meaning::Named, Name},
                           Bits && !Name.empty());
  return {Bits == 1 ? negate(isZero(Value)) : Value};
}

} // namespace

SymValue Frame::call(const CallBase &Call) {
  std::vector<SymValue> Passed;
  for (const Value *Each : Call.args())
    Passed.push_back(valueOf(Each));
  if (const auto *Assembly = dyn_cast<InlineAsm>(Call.getCalledOperand())) {
    if (!onlyWritesOutputs(Assembly->getAsmString()) ||
        any_of(Call.args(), [](const Value *Each) {
          return !Each->getType()->isIntegerTy();
        }))
      M.markUnsupported("inline assembly is not supported");
    return unknown(*this, Call, Passed, nullptr);
  }
  if (const Function *Named = calleeOf(Call))
    return callFunction(*this, Call, *Named, Passed);
  const SymValue Called = valueOf(Call.getCalledOperand());
  for (const Target &T : Called.Targets)
    if (!T.Of && T.Offset == number(0))
      M.check(MayAccessInvalid, negate(T.If), NullCall);
    else if (!T.Of)
      M.markUnsupported("the target of an indirect call is unknown", T.If);
  std::optional<SymValue> Returned;
  M.forEachTarget(Called, [&](const Target &T) {
    const SymValue Own = callPointer(*this, Call, T, Passed);
    if (M.Where && !Call.use_empty())
      Returned =
          Returned ? choose(T.If, Own, *Returned, bitsOf(Call.getType())) : Own;
  });
  return Returned ? *Returned : makeNondet(Call.getType());
}

void execute(SymbolicExecutor &M) {
  const Function &F = M.Entry;
  std::vector<SymValue> &Arguments = M.Arguments;
  for (const auto &[Place, Variable] : M.Units.bodyOf(F).Names)
    if (Variable->isParameter())
      M.Store.Hidden.insert(Variable->getName());
  for (const Argument &A : F.args())
    Arguments.push_back(anyArgument(M, A));
  M.Left = MaxSteps;
  checkStatedPreconditions(M, F, Arguments, nullptr);
  M.NumStatedSteps = M.Done.Steps.size();
  const SymValue Result = Frame(M, F, Arguments, nullptr).run();
  M.checkLeaks(0, &Result);
  checkStateOnReturn(M, Result);
  resolveCursors(M);
  M.Done.Returns = M.Where;
  const SaveAndRestore<const Path *> Everywhere(M.Where, Path::start());
  for (const auto &[Passed, Other] : M.Store.AssumedUnreachable)
    M.assume(truth(true),
             "undefined functions do not use " + describe(*Passed) +
                 " to change ",
             describe(*Other));
}

} // namespace transver::precond
