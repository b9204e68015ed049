//===- Calls.cpp - Calls, and the first of them ---------------------------===//

#include "Descent.h"
#include "Frame.h"
#include "TermPrinter.h"
#include "llvm/IR/InlineAsm.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// How many instructions are executed at most, calls included.
constexpr int64_t MaxSteps = 30000;
/// Who looks for faults follows callees that are as small as this, with all that they call; and
/// those near by that are no larger than that by themselves.
constexpr int64_t MaxSmall = 400, MaxNear = 2000;
/// A callee that does not return is followed if it is as small as this.
constexpr uint64_t MaxFatal = 300;
/// One that may come to a recursion is followed so deep.
constexpr unsigned MaxDepth = 8;

/// What Call returns if nothing is known of the function. Type: its result's, if known.
Datum anyResult(Frame &In, const CallBase &Call, CType Type) {
  if (Call.getType()->isPointerTy())
    return Datum::pointer(In.M.Store.foreign(pointeeOf(Type), false, now()));
  const unsigned Bits = bitsOf(Call.getType());
  if (Bits <= 1 || Bits > 64)
    return In.anything(Call.getType());
  const Range Own = rangeOf(Type, Bits);
  return {symbol(Own.least(), Own.most())};
}

/// A call of a function that is not followed. Type: the function's, if known.
Datum unknown(Frame &In, const CallBase &Call, ArrayRef<Datum> Arguments,
              CType Type) {
  const auto *Own = dyn_cast_or_null<DISubroutineType>(plain(Type));
  const auto TypeOf = [&](unsigned I) -> CType {
    return Own && I < Own->getTypeArray().size() ? Own->getTypeArray()[I]
                                                 : nullptr;
  };
  for (unsigned I = 0; I < Arguments.size(); ++I) {
    // Who is handed a pointer may use it.
    In.M.forEachTarget(Arguments[I], [&](const Target &T) {
      if (isa_and_nonnull<Function>(T.Of->Symbol))
        In.M.doubt("'" + T.Of->Name + "' may be called back");
      In.M.checkOwn(MayAccessInvalid, In.M.Store.isAlive(T.Of, In.M.Where),
                    FreedArgument);
    });
    const CType To = pointeeOf(TypeOf(I + 1));
    In.M.handOn(Arguments[I], !isConst(To) || isRecord(To));
  }
  if (Call.doesNotReturn() ||
      isa_and_nonnull<UnreachableInst>(Call.getNextNode()))
    In.M.stop();
  return anyResult(In, Call, TypeOf(0));
}

Datum callFunction(Frame &In, const CallBase &Call, const Function &Named,
                   ArrayRef<Datum> Arguments);

/// Whether the member or variable by which O is found has one of Words in its name.
bool isNamed(const Object &O, std::initializer_list<StringRef> Words) {
  const std::string Way = phrase(O);
  const std::string Name =
      StringRef(Way).substr(Way.find_last_of(".>") + 1).lower();
  return any_of(Words,
                [&](StringRef Word) { return StringRef(Name).contains(Word); });
}

/// Whether the pointer with this Number among the parameters of Hook is declared to lead to a record
/// like the one that holds Hook.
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

/// Which of the Pointers that Hook is passed is the block: the last, unless that looks more than the
/// first like what the owner of the hook keeps beside it for its own use.
size_t blockAmong(ArrayRef<Datum> Pointers, const Object &Hook) {
  const auto Likeness = [&](size_t Number) {
    int Most = 0;
    for (const Target &T : Pointers[Number].Targets) {
      const bool IsBeside =
          T.Of && (T.Of->LeftIn ? T.Of->LeftIn : T.Of->Parent) == Hook.Parent;
      if (IsBeside && isNamed(*T.Of, {"user", "opaque"}))
        return 3;
      Most |= IsBeside ? isNamed(*T.Of, {"ctx", "context"})
                       : T.Of && T.Of == Hook.Parent;
    }
    // Who frees the owner itself passes a copy of it for that.
    return takesOwner(Hook, Number) ? 2 : Most;
  };
  const size_t Last = Pointers.size() - 1;
  return Likeness(Last) > Likeness(0) ? 0 : Last;
}

/// A hook whose name and type are those of malloc(), realloc() or free() is taken for that
/// function, and the verdict says so.
std::optional<Datum> allocatorHook(Frame &In, const CallBase &Call,
                                   const Object &Hook,
                                   ArrayRef<Datum> Arguments) {
  const auto Has = [&](StringRef Word) { return isNamed(Hook, {Word}); };
  std::vector<Datum> Pointers, Sizes;
  for (const Use &Each : Call.args())
    if (const Datum &D = Arguments[Each.getOperandNo()];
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
  In.M.Done.Assumes.insert("assuming that " + phrase(Hook) + " works as " +
                           Like.str() + "()");
  return Frame(In.M, *In.M.Units.units().back()->getFunction(Like), Sizes, &In)
      .run();
}

Datum callPointer(Frame &In, const CallBase &Call, const Target &T,
                  ArrayRef<Datum> Arguments) {
  Machine &M = In.M;
  if (const auto *F = dyn_cast_or_null<Function>(T.Of->Symbol))
    return callFunction(In, Call, *F, Arguments);
  M.check(MayAccessInvalid, negate(isZero(T.Of->Address)), NullCall);
  const Object *Hook = T.Of->hook();
  if (!Hook) {
    M.doubt("it is not known which function is called");
    return unknown(In, Call, Arguments, T.Of->Type);
  }
  if (std::optional<Datum> Result = allocatorHook(In, Call, *Hook, Arguments))
    return *Result;
  M.Done.Unknown.insert(phrase(*Hook));
  return unknown(In, Call, Arguments, T.Of->Type);
}

/// Whether Call passes what F takes, and takes what it returns.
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

/// Whether a callee may be led astray by what it is passed, or by what has been freed.
bool mayMislead(const Machine &M, ArrayRef<Datum> Arguments) {
  const auto IsOwn = [&](const Target &T) {
    return !T.Of ? !T.IsUnknown
                 : T.Of->What != Object::Foreign ||
                       M.Where->has(isZero(T.Of->Address));
  };
  return any_of(Arguments,
                [&](const Datum &D) {
                  return D.Number == number(0) || any_of(D.Targets, IsOwn);
                }) ||
         any_of(M.Store.Events, [&](const Event &E) {
           return E.What == Event::Free && !isFalse(E.Where->given(M.Where));
         });
}

/// Why a call of F from In is not followed; empty if it is.
std::string whyNotFollowed(Frame &In, const Function &F,
                           ArrayRef<Datum> Arguments) {
  unsigned Depth = 0;
  for (const Frame *Above = &In; Above; Above = Above->Caller, ++Depth)
    if (&Above->F == &F)
      return "is recursive";
  if (In.M.Units.isLibrary(F))
    return "";
  const Machine &M = In.M;
  const uint64_t Cost = M.Units.costOf(F);
  const int64_t Own = F.getInstructionCount();
  // Few calls keep such a function from coming to its recursion, and these are soon seen.
  if (M.For == Aim::Proof && Cost == Project::Endless && Depth > MaxDepth)
    return "may come to a recursion";
  const bool IsWorthIt = M.For == Aim::Proof || Cost <= MaxSmall ||
                         (Depth <= 3 && Own <= MaxNear >> (Depth - 1) &&
                          (M.For == Aim::LongRuns || mayMislead(M, Arguments)));
  return IsWorthIt && (Own <= M.Left || (Depth == 1 && M.For != Aim::Proof))
             ? ""
             : "is too large to be followed";
}

/// Asks for what the author of F says that it needs (plugin/source/StatedPreconditions.h); of the first
/// call, which has no Caller, that is taken for granted.
void askStated(Machine &M, const Function &F, ArrayRef<Datum> Arguments,
               Frame *Caller) {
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

Datum callFunction(Frame &In, const CallBase &Call, const Function &Named,
                   ArrayRef<Datum> Arguments) {
  Machine &M = In.M;
  const StringRef Name = Named.getName();
  if (M.Q.Checks.count((MayCall + Name).str())) {
    // The last branch of its function is what callers have to avoid.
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
  askStated(M, F, Arguments, &In);
  if (!M.Where)
    return In.anything(Call.getType());
  if (F.isDeclaration()) {
    if (std::optional<Datum> Result = primitive(In, Call, Name, Arguments))
      return *Result;
    const bool HasPointers = any_of(Call.args(), [](const Value *V) {
      return V->getType()->isPointerTy();
    });
    if (F.hasExternalWeakLinkage())
      M.doubt("'" + Name + "' may not be there");
    else if (Call.hasFnAttr(Attribute::ReturnsTwice))
      M.doubt("'" + Name + "' returns twice");
    else if (F.isIntrinsic()
                 ? HasPointers
                 : M.Q.Library.count(Name) &&
                       (HasPointers || Call.getType()->isPointerTy()))
      M.doubt("what '" + Name + "' needs is not known");
    else if (!F.isIntrinsic() && !M.Q.Library.count(Name) &&
             (HasPointers || !Call.doesNotReturn()))
      M.Done.Unknown.insert(Name.str());
    return unknown(In, Call, Arguments, nullptr);
  }
  // How a program tells its last words is checked where that is defined.
  if (M.Units.costOf(F) > MaxFatal && !M.Units.isLibrary(F) &&
      (Call.doesNotReturn() || M.Units.neverReturns(F))) {
    M.Done.GuessesCallee = true;
    M.Done.Assumes.insert(
        ("assuming that '" + Name + "', which does not return, needs nothing")
            .str());
    M.stop();
    return In.anything(Call.getType());
  }
  if (M.For == Aim::Proof && fitsCall(F, Call) && descend(M, F, Arguments))
    return In.anything(Call.getType());
  const std::string Why = fitsCall(F, Call) ? whyNotFollowed(In, F, Arguments)
                                            : "is called with other types";
  if (Why.empty())
    return Frame(M, F, Arguments, &In).run();
  if (M.For == Aim::Proof || M.For == Aim::ShortRuns) {
    M.For == Aim::Proof &&M.isPossible() ? M.abandon("'" + Name + "' " + Why)
                                         : M.stop();
    return In.anything(Call.getType());
  }
  M.Done.LeavesOutCall = true;
  M.doubt("'" + Name + "' " + Why);
  Event Anything = {Event::Havoc, M.Where, nullptr};
  Anything.IsDeep = true;
  M.Store.Events.push_back(Anything);
  return unknown(In, Call, Arguments,
                 F.getSubprogram() ? F.getSubprogram()->getType() : nullptr);
}

/// The variable, or the part of one, that the argument A is put into.
std::pair<std::string, CType> parameterOf(const Argument &A, const Body &Code,
                                          const DataLayout &Layout) {
  std::vector<const Value *> Copies = {&A};
  for (size_t I = 0; I < Copies.size(); ++I)
    for (const User *U : Copies[I]->users()) {
      // (Old-style parameters and truth values are converted first.)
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
        Text += Index ? "[" + phrase(Index) + "]" : "." + Name.str();
      return {Part.IsFound ? Text : "", Part.Type};
    }
  return {"", nullptr};
}

Datum anyArgument(Machine &M, const Argument &A) {
  const Body &Code = M.Units.bodyOf(*A.getParent());
  const auto [Name, Type] = parameterOf(A, Code, M.Layout);
  if (A.hasByValAttr() || A.hasStructRetAttr()) {
    // Nobody else has it: it is like a variable.
    Object *O = M.Store.make(
        Object::Global, number(M.Layout.getTypeAllocSize(
                            A.hasByValAttr() ? A.getParamByValType()
                                             : A.getParamStructRetType())));
    O->Type = Code.typeOf(&A);
    O->IsGiven = Code.Names.count(&A);
    Event Empty = {Event::Havoc, M.Where, O};
    Empty.Does = Event::Unsets;
    if (A.hasStructRetAttr())
      M.Store.record(Empty);
    O->Name = O->IsGiven ? Code.Names.lookup(&A)->getName().str() : "";
    return Datum::pointer(O);
  }
  if (A.getType()->isPointerTy()) {
    Object *O = M.Store.foreign(pointeeOf(Type), !Name.empty(), 0,
                                !A.hasAttribute(Attribute::NonNull));
    O->Name = Name;
    return Datum::pointer(O);
  }
  const unsigned Bits = bitsOf(A.getType());
  const Range Own = Bits == 1 ? Range{1, false}
                              : rangeOf(Type, Bits && Bits <= 64 ? Bits : 64);
  const Ref Value = symbol(Own.least(), Own.most(), {Meaning::Named, Name},
                           Bits && !Name.empty());
  return {Bits == 1 ? negate(isZero(Value)) : Value};
}

} // namespace

Datum Frame::call(const CallBase &Call) {
  std::vector<Datum> Passed;
  for (const Value *Each : Call.args())
    Passed.push_back(valueOf(Each));
  if (const auto *Assembly = dyn_cast<InlineAsm>(Call.getCalledOperand())) {
    if (!StringRef(Assembly->getAsmString()).empty() || !Passed.empty())
      M.doubt("assembly code is not followed");
    return unknown(*this, Call, Passed, nullptr);
  }
  if (const Function *Named = calleeOf(Call))
    return callFunction(*this, Call, *Named, Passed);
  const Datum Called = valueOf(Call.getCalledOperand());
  for (const Target &T : Called.Targets)
    if (!T.Of && T.Offset == number(0))
      M.check(MayAccessInvalid, negate(T.If), NullCall);
    else if (!T.Of)
      M.doubt("it is not known which function is called", T.If);
  std::optional<Datum> Returned;
  M.forEachTarget(Called, [&](const Target &T) {
    const Datum Own = callPointer(*this, Call, T, Passed);
    if (M.Where && !Call.use_empty())
      Returned =
          Returned ? choose(T.If, Own, *Returned, bitsOf(Call.getType())) : Own;
  });
  return Returned ? *Returned : anything(Call.getType());
}

void execute(Machine &M) {
  const Function &F = M.Entry;
  std::vector<Datum> &Arguments = M.Arguments;
  for (const auto &[Place, Variable] : M.Units.bodyOf(F).Names)
    if (Variable->isParameter())
      M.Store.Hidden.insert(Variable->getName());
  for (const Argument &A : F.args())
    Arguments.push_back(anyArgument(M, A));
  M.Left = MaxSteps;
  askStated(M, F, Arguments, nullptr);
  const Datum Result = Frame(M, F, Arguments, nullptr).run();
  M.checkBlocks(0, &Result);
  M.Done.Returns = M.Where;
}

} // namespace transver::precond
