//===- Example.cpp - Test harnesses for failing checks --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/prove/Example.h"
#include "engines/precond/memory/TermPrinter.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/IR/Constants.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// The limit, in bytes, on object sizes in a generated test harness, and on the
/// distance between two objects whose addresses are compared.
constexpr Int MaxBytes = 1 << 16;

const Object *ownerOf(Ref T) {
  return T->Means && T->Means->Of && T->Means->Of->K == Object::Foreign &&
                 (T->Means->K == Meaning::Address ||
                  T->Means->K == Meaning::Index)
             ? T->Means->Of
             : nullptr;
}

/// Returns the two objects whose addresses \p T compares, if any.
std::optional<std::pair<Target, Target>> comparedBy(Ref T) {
  if (T->Kind != Op::AtMost && T->Kind != Op::Zero)
    return std::nullopt;
  std::vector<Target> Both;
  for (const auto &[Part, Factor] : partsOf((*T)[0]))
    if (const Object *O = ownerOf(Part))
      Both.push_back({nullptr, const_cast<Object *>(O), number(0)});
  return Both.size() == 2 ? std::optional(std::pair(Both[0], Both[1]))
                          : std::nullopt;
}

/// Returns groups of soft constraints that make a model more likely to be a
/// real execution, in decreasing priority.
std::vector<std::vector<Ref>> getSoftConstraints(const ProofContext &K,
                                                 ArrayRef<Step> Before) {
  std::vector<Ref> Followed;
  for (const Step &S : Before)
    if (S.K == Step::Unsupported)
      Followed.push_back(implies(S.Where->Condition, S.Condition));
  std::vector<Ref> Small, First, Others, There, Plain;
  for (Ref T : K.S.known()) {
    if (const Ref Entry = K.Entries.lookup(T))
      First.push_back(equal(T, Entry));
    if (const auto Both = comparedBy(T)) {
      const Ref Between = distance(Both->first, Both->second);
      (T->Kind == Op::Zero ? Others : Small)
          .push_back(T->Kind == Op::Zero ? negate(isZero(Between))
                                         : fits(Between, {12, true}));
    }
    if (T->Kind != Op::Symbol || !T->IsInput)
      continue;
    if (T->Means->K == Meaning::Address)
      There.push_back(negate(isZero(T)));
    else if (T->Means->K == Meaning::Length)
      Plain.push_back(equal(T, number(3)));
    if (T->Means->K >= Meaning::Capacity)
      Small.push_back(atMost(T, number(MaxBytes)));
    else if (T->Means->K <= Meaning::Cell)
      Plain.push_back(all({atMost(number(0), T), atMost(T, number(255))}));
  }
  return {Followed, Small, First, Others, There, Plain};
}

/// Adds to \p Query as many of the soft constraints \p Soft as possible while
/// keeping it satisfiable. Finds them by bisection. \p Left is the number of
/// solver calls still allowed, and is decremented for each call.
void addSatisfiable(ProofContext &K, std::vector<Ref> &Query,
                    ArrayRef<Ref> Soft, unsigned &Left) {
  if (Soft.empty() || !Left || K.S.isPastDeadline())
    return;
  --Left;
  Query.push_back(all(Soft));
  if (K.checkSat(Query) == Solver::Sat)
    return K.S.keepModel();
  Query.pop_back();
  if (Soft.size() == 1)
    return;
  addSatisfiable(K, Query, Soft.take_front(Soft.size() / 2), Left);
  addSatisfiable(K, Query, Soft.drop_front(Soft.size() / 2), Left);
}

/// If \p C is a static variable that is only ever assigned constants, returns
/// the condition that it has one of these values. Otherwise returns true.
Ref hasAssignedValue(const Memory::Cell &C) {
  const auto *V = dyn_cast_or_null<GlobalVariable>(C.Of->Symbol);
  if (!V || !V->hasLocalLinkage() || !C.Value.Number)
    return truth(true);
  std::vector<const Value *> Values = {V->getInitializer()};
  for (const User *U : V->users())
    if (!isa<LoadInst>(U))
      Values.push_back(isa<StoreInst>(U) ? U->getOperand(0) : U);
  std::vector<Ref> Cases;
  for (const Value *Each : Values) {
    const auto *N = dyn_cast<ConstantInt>(Each);
    if (!N || N->getBitWidth() != C.Kind.bits())
      return truth(true);
    Cases.push_back(
        equal(C.Value.as({C.Kind.bits(), true}), number(N->getSExtValue())));
  }
  return any(Cases);
}

/// Returns conditions that exclude initial states that no caller can produce.
std::vector<Ref> isPlausibleState(SymbolicExecutor &M) {
  std::vector<Ref> Conditions;
  for (const Memory::Cell &C : std::vector<Memory::Cell>(M.Store.Cells)) {
    Conditions.push_back(hasAssignedValue(C));
    if (!C.Value.Number)
      continue;
    // If a reference count goes up and down and then frees its object, the
    // caller held no reference.
    unsigned Updates = 0;
    for (size_t I = 0; I < M.Store.Events.size(); ++I) {
      const Event E = M.Store.Events[I];
      Updates += E.K == Event::Store && E.Of == C.Of && E.Offset == C.Offset;
      if (E.K != Event::Free || E.Of != C.Of || Updates < 2)
        continue;
      if (const Ref Last =
              M.Store.read(C.Of, C.Offset, C.Kind, E.Where, I).Number)
        Conditions.push_back(
            negate(all({E.Where->Condition, atMost(Last, number(0)),
                        atMost(C.Value.Number, number(0))})));
    }
  }
  return Conditions;
}

std::string literal(Int N) {
  return N == -powerOfTwo(63) ? "(-9223372036854775807 - 1)"
                              : decimal(N) + (N >= powerOfTwo(63) ? "u" : "");
}

class Writer {
public:
  Writer(ProofContext &K, SymbolicExecutor &M, const Function &F)
      : S(K.S), M(M), F(F), Known(K.S.known().begin(), K.S.known().end()) {}
  json::Object write(ArrayRef<SymValue> Arguments);

private:
  Int valueOf(Ref T, Int Otherwise = 0) {
    return T && (T->isConstant() || Known.count(T)) ? S.valueOf(T) : Otherwise;
  }
  /// If \p O stands for the list node that a loop visits in an arbitrary
  /// iteration, returns the node visited in the first iteration. Otherwise
  /// returns \p O.
  static const Object *real(const Object *O) {
    return O->First ? real(O->First) : O;
  }
  void group();
  std::string pointerTo(const Object *O);
  std::string stub(const Object &O);
  void fill(const Memory::Cell &C);

  Solver &S;
  SymbolicExecutor &M;
  const Function &F;
  const DenseSet<Ref> Known;
  /// For each object that the harness places inside the allocation of another
  /// object, that other object and the byte offset within it.
  DenseMap<const Object *, std::pair<const Object *, Int>> Within;
  DenseMap<const Object *, std::string> Made;
  std::string Before, Body;
  unsigned Blocks = 0;
  json::Array Inputs;
};

void Writer::group() {
  const auto Root = [&](const Object *O) {
    Int At = 0;
    for (; Within.count(O); O = Within[O].first)
      At += Within[O].second;
    return std::pair(O, At);
  };
  for (Ref T : S.known()) {
    const auto Both = comparedBy(T);
    if (!Both || (T->Kind == Op::Zero && !S.holds(T)))
      continue;
    const auto [A, AtA] = Root(Both->first.Of);
    const auto [B, AtB] = Root(Both->second.Of);
    const Int Between =
        S.valueOf(distance(Both->first, Both->second)) - AtA + AtB;
    if (A != B && magnitude(Between) <= MaxBytes && valueOf(A->Address, 1) &&
        valueOf(B->Address, 1) && !A->IsNode && !B->IsNode)
      Within[Between >= 0 ? A : B] = {Between >= 0 ? B : A, magnitude(Between)};
  }
}

/// Emits a function that implements the assumed behavior of the callback \p O,
/// and returns a pointer expression for it.
std::string Writer::stub(const Object &O) {
  const auto Types = cast<DISubroutineType>(plain(O.Type))->getTypeArray();
  const std::string Name = "hook_" + std::to_string(Made.size());
  std::vector<std::string> Parameters, Pointers, Sizes;
  for (unsigned I = 1; I < Types.size() && Types[I]; ++I) {
    const std::string Each = "p" + std::to_string(I);
    Parameters.push_back("__typeof__(" + nameOf(Types[I]) + ") " + Each);
    (isPointer(Types[I]) ? Pointers : Sizes).push_back(Each);
  }
  const size_t Block = M.Done.BlockOfHook[&O];
  const std::string Pointer = Block < Pointers.size() ? Pointers[Block] : "0";
  const auto Is = [&](StringRef Like) {
    return M.Done.Assumes.count(
        ("assuming that " + toSource(O) + " works as " + Like + "()").str());
  };
  Before +=
      "static " + (Types.size() ? nameOf(Types[0]) : "void") + " " + Name +
      "(" + (Parameters.empty() ? "void" : join(Parameters, ", ")) + ") { " +
      (Is("malloc")   ? "return __builtin_malloc(" + join(Sizes, " * ") + ");"
       : Is("calloc") ? "return __builtin_calloc(" + join(Sizes, ", ") + ");"
       : Is("realloc")
           ? "return __builtin_realloc(" + Pointer + ", " + Sizes[0] + ");"
       : Is("free")               ? "__builtin_free(" + Pointer + ");"
       : Types.size() && Types[0] ? "return 0;"
                                  : "") +
      " }\n";
  return "(char *)" + Name;
}

/// Returns a C expression that points to \p O, or an empty string for a
/// variable that the harness cannot name.
std::string Writer::pointerTo(const Object *O) {
  O = real(O);
  if (const auto At = Made.find(O); At != Made.end())
    return At->second;
  if (O->K != Object::Foreign) {
    const GlobalValue *G = O->Symbol;
    return G && !G->getName().contains('.') &&
                   (G->getParent() == F.getParent() ||
                    (!G->hasLocalLinkage() &&
                     F.getParent()->getNamedValue(G->getName())))
               ? "(char *)&" + G->getName().str()
               : "";
  }
  std::string Text = "0";
  if (!valueOf(O->Address, 1)) {
  } else if (isa_and_nonnull<DISubroutineType>(plain(O->Type))) {
    Text = stub(*O);
  } else if (Within.count(O)) {
    const auto [Other, At] = Within[O];
    Text = pointerTo(Other) + " + " + decimal(At);
  } else {
    // Allocate generously, so that a failure is not caused by the harness.
    const Int Ahead = std::min(valueOf(O->Before), MaxBytes);
    Text = "given[" + std::to_string(Blocks++) + "]";
    Body += "  " + Text + " = (char *)__builtin_calloc(1, " +
            decimal(Ahead + std::max(sizeOf(O->Type), 3 * MaxBytes)) + ")" +
            (Ahead ? " + " + decimal(Ahead) : "") + "; // " + toSource(*O) +
            "\n";
  }
  if (const Int Length = valueOf(O->Length);
      Text != "0" && Length > 0 && Length <= MaxBytes && sizeOf(O->Type) <= 1)
    Body += "  __builtin_memset(" + Text + ", 'a', " + decimal(Length) + ");\n";
  return Made[O] = Text;
}

void Writer::fill(const Memory::Cell &C) {
  if (!C.Of->IsInput || (C.Of->IsNode && !C.Of->First) || C.Kind.Size > 8 ||
      !isPowerOf2_32(C.Kind.Size) ||
      (real(C.Of)->K == Object::Foreign && !Made.count(real(C.Of))) ||
      (!C.Kind.IsPointer && !Known.count(C.Value.Number)))
    return;
  const Int Offset = S.valueOf(C.Offset);
  const std::string Place = pointerTo(C.Of);
  if (Place.empty() || Place == "0" || Offset > 2 * MaxBytes ||
      Offset < -valueOf(real(C.Of)->Before))
    return;
  const std::string Value = C.Kind.IsPointer ? pointerTo(C.Value.Targets[0].Of)
                                             : literal(valueOf(C.Value.Number));
  const std::string Name =
      toSource(*real(C.Of), number(Offset), C.Kind.Size, C.Kind.IsPointer);
  const char *Types[] = {"char", "short", "int", "long long"};
  Body += std::string("  PUT(") +
          (C.Kind.IsPointer ? "char *" : Types[Log2_32(C.Kind.Size)]) + ", " +
          Place + " + " + decimal(Offset) + ", " + Value + "); // " + Name +
          "\n";
  if (!C.Kind.IsPointer || Value == "0")
    Inputs.push_back(json::Array{Name, C.Kind.IsPointer ? "NULL" : Value});
}

json::Object Writer::write(ArrayRef<SymValue> Arguments) {
  const auto Types = F.getSubprogram()->getType()->getTypeArray();
  // The ABI may split a small struct into several arguments, and returns a
  // large one through a hidden pointer.
  const unsigned Hidden = F.hasStructRetAttr();
  if (Arguments.size() - Hidden + F.isVarArg() + 1 != Types.size())
    return {};
  group();
  std::vector<std::string> Passed;
  for (const SymValue &D : drop_begin(Arguments, Hidden)) {
    if (const CType Type = Types[Passed.size() + 1]; isRecord(Type)) {
      Passed.push_back("argument_" + std::to_string(Passed.size() + 1));
      Before += "static " + nameOf(Type) + " " + Passed.back() + ";\n";
      if (!D.Number && D.Targets[0].Of->K == Object::Global)
        Made[D.Targets[0].Of] = "(char *)&" + Passed.back();
      continue;
    }
    const Object *O = D.Number ? nullptr : D.Targets[0].Of;
    const bool IsTruth = D.Number && isCondition(D.Number);
    const std::string Value =
        O ? pointerTo(O)
          : literal(IsTruth ? S.holds(D.Number) : valueOf(D.Number));
    Passed.push_back(O ? "(void *)(" + Value + ")" : Value);
    if (O ? Value == "0" : !IsTruth && D.Number->IsInput)
      Inputs.push_back(json::Array{O ? toSource(*O) : toSource(D.Number),
                                   O ? "NULL" : Value});
  }
  for (const Memory::Cell &C : M.Store.Cells)
    fill(C);
  const std::string Name =
      F.getName() == "main" ? "main_of_program" : F.getName().str();
  const std::string Main =
      "#define PUT(type, at, value) __builtin_memcpy(at, &(type){value}, "
      "sizeof(type))\n"
      "static char *given[" +
      std::to_string(Blocks + 1) +
      "];\nstatic const void *volatile returned;\n" + Before +
      "\nint main(void) {\n" + Body + "  " +
      (F.getReturnType()->isPointerTy() ? "returned = " : "") + Name + "(" +
      join(Passed, ", ") + ");\n  return 0;\n}\n";
  return json::Object{{"main", json::fixUTF8(Main)},
                      {"inputs", std::move(Inputs)}};
}

} // namespace

json::Object buildExampleCall(ProofContext &K, SymbolicExecutor &M,
                              const Step &Check, Ref Fails) {
  std::vector<Ref> Query = {Check.Where->Condition, Fails,
                            all(isPlausibleState(M))};
  if (K.checkSat(Query) != Solver::Sat)
    return {};
  K.S.keepModel();
  for (const std::vector<Ref> &Each :
       getSoftConstraints(K, ArrayRef<Step>(M.Done.Steps.data(), &Check))) {
    unsigned Left = 24;
    addSatisfiable(K, Query, Each, Left);
  }
  return Writer(K, M, M.Entry).write(M.Arguments);
}

} // namespace transver::precond
