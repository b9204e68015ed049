//===- Primitives.cpp - Built-in functions of the analysis ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/transfer/Primitives.h"
#include "engines/shapes/abstraction/GarbageCollect.h"
#include "engines/shapes/transfer/Arithmetic.h"
#include "engines/shapes/transfer/MemoryAccess.h"
#include "engines/shapes/transfer/Objects.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"

using namespace clang;

namespace transver::shape {
namespace {

/// A call of a primitive, with its evaluated arguments.
struct PrimitiveCall {
  Path &Exec;
  const CallExpr &Call;
  llvm::ArrayRef<Value> Arguments;

  const Value &operator[](size_t I) const { return Arguments[I]; }
  const LinearExpr &number(size_t I) const { return Arguments[I].N; }
};

Value allocateOnStack(const PrimitiveCall &C) {
  Path &Exec = C.Exec;
  // In compiled code, leaving the scope of a variable-length array also
  // releases the alloca blocks created in that scope. This is not modeled.
  if (!Exec.require(
          !Exec.S.top().Func->HasVLAs,
          "unsupported: alloca in a function with a variable-length array") ||
      !Exec.require(
          Exec.numbers().isAtMost(C.number(0), maxStackObject(Exec.Ctx.AST)),
          "an alloca may be too large for the stack"))
    return Value::any();
  const Value Block = allocate(Exec, C.number(0), Storage::Variable, false);
  unsigned Slot = FunctionInfo::Allocas;
  while (Exec.S.top().find(Slot))
    ++Slot;
  Exec.S.editTop().set(Slot, Block);
  return Block;
}

Value setBytes(const PrimitiveCall &C) {
  const LinearExpr Byte = wrap(C.Exec, C.number(1), {-128, 127});
  fillBytes(C.Exec, C[0], C.number(2),
            {C.Exec.numbers().bounds(Byte), C.Exec.numbers().isNotZero(Byte)});
  return C[0];
}

Value copy(const PrimitiveCall &C) {
  return copyBytes(C.Exec, C[0], C[1], C.number(2)), C[0];
}

/// Implements memcpy(), whose operands must not overlap.
Value copyDisjoint(const PrimitiveCall &C) {
  if (mayOverlap(C.Exec, C[0], C[1])) {
    const std::optional<LinearExpr> Apart =
        distance(C.Exec, C[0], C[1], canonicalType(C.Exec.Ctx.AST.CharTy));
    C.Exec.require(Apart && (*Apart == 0 ||
                             C.Exec.numbers().isAtMost(C.number(2), *Apart) ||
                             C.Exec.numbers().isAtMost(C.number(2), -*Apart)),
                   "source and destination of a copy may overlap");
  }
  return copy(C);
}

Value putString(const PrimitiveCall &C) {
  Path &Exec = C.Exec;
  const Type *const Char = canonicalType(Exec.Ctx.AST.CharTy);
  requireBytes(Exec, C[0], C.number(1) + 1, /*IsRead=*/false);
  const Value At = dereference(Exec, assignType(Exec, C[0], Char));
  if (Exec.require(Exec.S[At.To].K == Node::NumericArray &&
                       Exec.S[At.To].T->isCharType(),
                   "unsupported: writing a string to an object that is not a "
                   "character array"))
    writeString(Exec, At.To, At.N, At.N + C.number(1));
  return Value();
}

Value anyBytes(const PrimitiveCall &C) {
  return fillBytes(C.Exec, C[0], C.number(1), {}), Value();
}

Value vaStart(const PrimitiveCall &C) {
  const Value *VarArgs = C.Exec.S.top().find(FunctionInfo::VarArgs);
  const Value First = VarArgs ? *VarArgs : Value::any();
  if (const NodeId Cell = vaListCell(C.Exec, C[0]))
    C.Exec.S.edit(Cell).V = First;
  return Value();
}

Value vaCopy(const PrimitiveCall &C) {
  const Value Next = C.Exec.S[vaListCell(C.Exec, C[1])].V;
  if (const NodeId Cell = vaListCell(C.Exec, C[0]))
    C.Exec.S.edit(Cell).V = Next;
  return Value();
}

Value assume(const PrimitiveCall &C) {
  // A library model expresses a blocking call as an assumption, so the call may
  // never return.
  if (const FunctionDecl &In = C.Exec.S.top().Func->Function;
      isModelCode(In) && !compat::startsWith(In.getName(), "__model___"))
    C.Exec.reportAlarm(MayDiverge, "a library call may block forever");
  if (C[0].K == Value::Number
          ? C.Exec.decideZero(C.number(0))
          : C[0].K == Value::Pointer && decideSame(C.Exec, C[0], Value::null()))
    C.Exec.end();
  return Value();
}

Value endProgram(const PrimitiveCall &C) {
  // Inside a recursive call, the callers' allocations are not part of the
  // state, so they cannot be proved to have been freed.
  if (C.Exec.S.depth() > 1 && !C.Exec.S.frame(1).Func)
    C.Exec.reportAlarm(
        MayLeaveUnfreed,
        "an allocation may not be freed before the program exits");
  if (!C.Exec.isOver())
    checkExit(C.Exec.S, C.Exec.Ctx);
  C.Exec.end();
  return Value();
}

Value anyOption(const PrimitiveCall &C) {
  const Value Letters = dereference(C.Exec, C[0]);
  const StringLiteral *const Literal = C.Exec.S[Letters.To].Elements.Literal;
  if (!C.Exec.require(Literal && Literal->getCharByteWidth() == 1 &&
                          Letters.N == 0 &&
                          !compat::startsWith(Literal->getString(), "-") &&
                          !Literal->containsNonAsciiOrNull(),
                      "unsupported form of getopt option string"))
    return Value::any();
  constexpr int Colon = 256;
  llvm::SmallVector<int, 16> All = {'?'};
  for (const char Letter : Literal->getString().substr(
           compat::startsWith(Literal->getString(), "+")))
    if (Letter != ':')
      All.push_back(Letter);
    else if (All.back() == '?' && All.size() == 1)
      All.insert(All.begin(), ':');
    else
      All.back() += Colon;
  return Value::number(All[C.Exec.choose(All.size())]);
}

/// Implements `__builtin_add_overflow` and its siblings.
template <BinaryOperatorKind Op> Value checked(const PrimitiveCall &C) {
  const Type *const T =
      canonicalType(C.Call.getArg(2)->getType()->getPointeeType());
  if (!C.Exec.require(T->isIntegerType() && C.Exec.Ctx.sizeOf(T) <= 8 &&
                          !T->isBooleanType(),
                      "unsupported: value of this type"))
    return Value::any();
  const LinearExpr Exact = Op == BO_Add ? C.number(0) + C.number(1)
                           : Op == BO_Sub
                               ? C.number(0) - C.number(1)
                               : product(C.Exec, C.number(0), C.number(1));
  const Interval All = C.Exec.Ctx.rangeOf(T);
  const bool Fits =
      C.Exec.decideAtMost(All.Lo, Exact) && C.Exec.decideAtMost(Exact, All.Hi);
  store(C.Exec, C[2], T, Fits ? Value::number(Exact) : anyOf(C.Exec, T));
  return Value::number(!Fits);
}

Value within(const PrimitiveCall &C) {
  if (C.Exec.decideAtMost(C.number(0), C.number(1)))
    return Value::number(C.Exec.between(C.number(0), C.number(1)));
  return C[C.Exec.choose(2)];
}

Value anyResult(const PrimitiveCall &C) {
  return anyOf(C.Exec, canonicalType(C.Call.getType()));
}

Value anyResultOfString(const PrimitiveCall &C) {
  return stringLength(C.Exec, C[0]), anyResult(C);
}

struct Primitive {
  StringRef Name;
  /// One letter per parameter: `p` for a pointer, `s` for a size, `n` for
  /// another integer, `?` for anything.
  StringRef Signature;
  Value (*Run)(const PrimitiveCall &);
};

// clang-format off
const Primitive Primitives[] = {
  {"malloc", "s", [](const PrimitiveCall &C) { return allocate(C.Exec, C.number(0), Storage::Heap, false); }},
  {"calloc", "ss", [](const PrimitiveCall &C) {
     return allocate(C.Exec, product(C.Exec, C.number(0), C.number(1)), Storage::Heap, true); }},
  {"realloc", "ps", [](const PrimitiveCall &C) { return resize(C.Exec, C[0], C.number(1)); }},
  {"free", "p", [](const PrimitiveCall &C) { return release(C.Exec, C[0], Storage::Heap), Value(); }},
  {"alloca", "s", allocateOnStack},
  {"memcpy", "pps", copyDisjoint},
  {"memmove", "pps", copy},
  {"memset", "pns", setBytes},
  {"expect", "nn", [](const PrimitiveCall &C) { return C[0]; }},
  {"add_overflow", "nnp", checked<BO_Add>},
  {"sub_overflow", "nnp", checked<BO_Sub>},
  {"mul_overflow", "nnp", checked<BO_Mul>},
  {"va_start", "?", vaStart},
  {"c23_va_start", "?", vaStart},
  {"va_copy", "??", vaCopy},
  {"va_end", "", [](const PrimitiveCall &) { return Value(); }},
  {"isnan", "", anyResult}, {"isinf", "", anyResult}, {"isinf_sign", "", anyResult},
  {"isfinite", "", anyResult}, {"signbit", "", anyResult}, {"huge_val", "", anyResult},
  {"inf", "", anyResult}, {"inff", "", anyResult},
  {"nan", "p", anyResultOfString}, {"nanf", "p", anyResultOfString},
  {"__errno_location", "", [](const PrimitiveCall &C) {
     const NodeId New = makeBlank(C.Exec, canonicalType(C.Exec.Ctx.AST.IntTy), false);
     C.Exec.S.edit(New).V = Value::any();
     C.Exec.S.edit(New).Lifetime = Storage::Immortal;
     return Value::pointer(New); }},
  {"__VERIFIER_assume", "?", assume},
  // Declared in utils/models/models.h.
  {"__VERIFIER_nondet_memory", "ps", anyBytes},
  {"__model_within", "nn", within},
  {"__model_bytes", "ps", anyBytes},
  {"__model_reads", "ps", [](const PrimitiveCall &C) { return requireBytes(C.Exec, C[0], C.number(1), true), Value(); }},
  {"__model_reads_text", "p", [](const PrimitiveCall &C) { return stringLength(C.Exec, C[0]), Value(); }},
  // Declared in utils/models/contracts/contracts.h.
  {"__shape_between", "nn", [](const PrimitiveCall &C) { return Value::number(C.Exec.between(C.number(0), C.number(1))); }},
  {"__shape_require", "n", [](const PrimitiveCall &C) {
     return C.Exec.require(C.Exec.numbers().isNotZero(C.number(0)), "a precondition of a library function's contract may not hold"), Value(); }},
  {"__shape_length", "p", [](const PrimitiveCall &C) { return Value::number(stringLength(C.Exec, C[0])); }},
  {"__shape_length_up_to", "ps", [](const PrimitiveCall &C) { return Value::number(stringLength(C.Exec, C[0], C.number(1))); }},
  {"__shape_room", "ps", [](const PrimitiveCall &C) { return requireBytes(C.Exec, C[0], C.number(1), false), Value(); }},
  {"__shape_may_write", "ps", [](const PrimitiveCall &C) {
     return fillBytes(C.Exec, C[0], C.number(1), {{}, false, /*IsSure=*/false}), Value(); }},
  {"__shape_write_text", "ps", putString},
  {"__shape_permute", "pss", [](const PrimitiveCall &C) { return permute(C.Exec, C[0], C.number(1), C.number(2)), Value(); }},
  {"__shape_text", "s", [](const PrimitiveCall &C) { return makeImmortalString(C.Exec, C.Exec.numbers().upperBound(C.number(0)), true); }},
  {"__shape_printed", "ppp", [](const PrimitiveCall &C) {
     return Value::number(printedLength(C.Exec, C[0], C[1], C[2])); }},
  {"__shape_option", "p", anyOption},
  {"__shape_open", "s", [](const PrimitiveCall &C) { return allocate(C.Exec, C.number(0), Storage::Library, true); }},
  {"__shape_close", "p", [](const PrimitiveCall &C) { return release(C.Exec, C[0], Storage::Library), Value(); }},
  {"__shape_apart", "pp", [](const PrimitiveCall &C) {
     return C.Exec.require(!mayOverlap(C.Exec, C[0], C[1]), "source and destination of a copy may overlap"), Value(); }},
};
// clang-format on

const Primitive *primitiveOf(const FunctionDecl &F) {
  static const Primitive Nondet = {"", "", anyResult},
                         End = {"", "", endProgram};
  if (!F.getIdentifier() || hasOwnBody(F))
    return nullptr;
  StringRef Name = F.getName();
  // Linking adds a numeric suffix to the static helpers of each model file.
  if (StringRef Stem = Name.rtrim("0123456789");
      compat::startsWith(Name, "__model_") && Stem.consume_back("__"))
    Name = Stem;
  Name.consume_front("__builtin_");
  const auto *Found = llvm::find_if(
      Primitives, [&](const Primitive &P) { return P.Name == Name; });
  if (Found != std::end(Primitives))
    return Found;
  if (F.hasBody())
    return nullptr;
  return compat::startsWith(Name, "__VERIFIER_nondet_") ? &Nondet
         : isProgramEnd(Name)                           ? &End
                                                        : nullptr;
}

} // namespace

bool isPrimitive(const FunctionDecl &F) { return primitiveOf(F); }

Value callPrimitive(Path &Exec, const FunctionDecl &F, const CallExpr &Call,
                    llvm::ArrayRef<Value> Arguments) {
  const Primitive &Own = *primitiveOf(F);
  bool Fits = Arguments.size() >= Own.Signature.size();
  for (size_t I = 0; Fits && I < Own.Signature.size(); ++I) {
    const QualType T = Call.getArg(I)->getType();
    const char Wanted = Own.Signature[I];
    Fits = Wanted == '?' ||
           (Wanted == 'p' ? T->isPointerType()
                          : T->isIntegerType() &&
                                (Wanted == 'n' ||
                                 Exec.numbers().isAtMost(0, Arguments[I].N)));
  }
  const llvm::StringRef Name = F.getName();
  if (!Exec.require(Fits,
                    "'" + Name +
                        "' is called with unexpected argument or return types"))
    return Value::any();
  const Value Result = Own.Run({Exec, Call, Arguments});
  const QualType T = Call.getType();
  // The program may have declared the function with a different return type.
  Exec.require(T->isVoidType() || Result.K < Value::Number ||
                   (T->isPointerType()
                        ? Result.K != Value::Number || Result.isNull()
                        : T->isIntegerType() && Result.K == Value::Number),
               "'" + Name +
                   "' is called with unexpected argument or return types");
  if (T->isIntegerType() && Result.K == Value::Number)
    return Value::number(
        wrap(Exec, Result.N, Exec.Ctx.rangeOf(canonicalType(T))));
  return T->isPointerType() || Result.K == Value::Uninit
             ? Result
             : anyOf(Exec, canonicalType(T));
}

} // namespace transver::shape
