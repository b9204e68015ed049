//===- Primitives.cpp - Built-in functions of the analysis ----------------===//

#include "analysis/shape/transfer/Primitives.h"
#include "Compat.h"
#include "analysis/shape/transfer/Arithmetic.h"
#include "analysis/shape/transfer/Memory.h"
#include "analysis/shape/abstraction/GarbageCollect.h"
#include "support/Library.h"
#include "support/ModelCode.h"

using namespace clang;

namespace transver::shape {
namespace {

/// A call of a primitive, with its evaluated arguments.
struct Called {
  Path &On;
  const CallExpr &Call;
  llvm::ArrayRef<Value> Arguments;

  const Value &operator[](size_t I) const { return Arguments[I]; }
  const Linear &number(size_t I) const { return Arguments[I].N; }
};

Value onStack(const Called &C) {
  Path &On = C.On;
  // Leaving the scope of a variable-length array would also release the block.
  if (!On.require(!On.S.top().Of->HasVaryingArrays,
                  "this block is not followed") ||
      !On.require(On.known().isAtMost(C.number(0), MaxOnStack),
                  "a block may be too large for the stack"))
    return Value::any();
  const Value Block = allocate(On, C.number(0), Storage::Variable, false);
  unsigned Slot = Code::Blocks;
  while (On.S.top().find(Slot))
    ++Slot;
  On.S.editTop().set(Slot, Block);
  return Block;
}

Value setBytes(const Called &C) {
  const Linear Byte = wrap(C.On, C.number(1), {-128, 127});
  fillBytes(C.On, C[0], C.number(2),
            {C.On.known().range(Byte), C.On.known().isNotZero(Byte)});
  return C[0];
}

Value copy(const Called &C) {
  return copyBytes(C.On, C[0], C[1], C.number(2)), C[0];
}

/// Implements memcpy(), whose operands must not overlap.
Value copyApart(const Called &C) {
  if (mayOverlap(C.On, C[0], C[1])) {
    const std::optional<Linear> Apart =
        distance(C.On, C[0], C[1], plain(C.On.P.Context.CharTy));
    C.On.require(Apart && (*Apart == 0 ||
                           C.On.known().isAtMost(C.number(2), *Apart) ||
                           C.On.known().isAtMost(C.number(2), -*Apart)),
                 "what is copied may overlap");
  }
  return copy(C);
}

Value putText(const Called &C) {
  Path &On = C.On;
  const Type *const Char = plain(On.P.Context.CharTy);
  requireBytes(On, C[0], C.number(1) + 1, /*IsRead=*/false);
  const Value At = target(On, typed(On, C[0], Char));
  if (On.require(On.S[At.To].K == Node::Flat && On.S[At.To].T->isCharType(),
                 "a text is written to other memory"))
    writeText(On, At.To, At.N, At.N + C.number(1));
  return Value();
}

Value anyBytes(const Called &C) {
  return fillBytes(C.On, C[0], C.number(1), {}), Value();
}

Value startList(const Called &C) {
  const Value *Surplus = C.On.S.top().find(Code::Surplus);
  const Value First = Surplus ? *Surplus : Value::any();
  if (const NodeId Cell = cellOfList(C.On, C[0]))
    C.On.S.edit(Cell).V = First;
  return Value();
}

Value copyList(const Called &C) {
  const Value Next = C.On.S[cellOfList(C.On, C[1])].V;
  if (const NodeId Cell = cellOfList(C.On, C[0]))
    C.On.S.edit(Cell).V = Next;
  return Value();
}

Value assume(const Called &C) {
  // Library models express blocking as an assumption.
  if (const FunctionDecl &In = C.On.S.top().Of->Function;
      isModelCode(In) && !compat::startsWith(In.getName(), "__world___"))
    C.On.doubt(MayNotEnd, "it may wait for ever");
  if (C[0].K == Value::Number
          ? C.On.decideZero(C.number(0))
          : C[0].K == Value::Pointer && decideSame(C.On, C[0], Value::null()))
    C.On.end();
  return Value();
}

Value endProgram(const Called &C) {
  // Inside a recursive call, the callers' blocks are not in the state.
  if (C.On.S.depth() > 1 && !C.On.S.frame(1).Of)
    C.On.doubt(MayKeep, "a block may not be freed at the end");
  if (!C.On.isOver())
    judgeEnd(C.On.S, C.On.P);
  C.On.end();
  return Value();
}

Value anyOption(const Called &C) {
  const Value Letters = target(C.On, C[0]);
  const StringLiteral *const Literal = C.On.S[Letters.To].Has.Literal;
  if (!C.On.require(Literal && Literal->getCharByteWidth() == 1 &&
                        Letters.N == 0 &&
                        !compat::startsWith(Literal->getString(), "-") &&
                        !Literal->containsNonAsciiOrNull(),
                    "these options are not followed"))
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
  return Value::number(All[C.On.choose(All.size())]);
}

/// Implements `__builtin_add_overflow` and its siblings.
template <BinaryOperatorKind Op> Value checked(const Called &C) {
  const Type *const T = plain(C.Call.getArg(2)->getType()->getPointeeType());
  if (!C.On.require(T->isIntegerType() && C.On.P.sizeOf(T) <= 8 &&
                        !T->isBooleanType(),
                    "values of this type are not followed"))
    return Value::any();
  const Linear Exact = Op == BO_Add   ? C.number(0) + C.number(1)
                       : Op == BO_Sub ? C.number(0) - C.number(1)
                                      : product(C.On, C.number(0), C.number(1));
  const Range All = C.On.P.rangeOf(T);
  const bool Fits =
      C.On.decideAtMost(All.Lo, Exact) && C.On.decideAtMost(Exact, All.Hi);
  store(C.On, C[2], T, Fits ? Value::number(Exact) : anyOf(C.On, T));
  return Value::number(!Fits);
}

Value within(const Called &C) {
  if (C.On.decideAtMost(C.number(0), C.number(1)))
    return Value::number(C.On.between(C.number(0), C.number(1)));
  return C[C.On.choose(2)];
}

Value anyResult(const Called &C) {
  return anyOf(C.On, plain(C.Call.getType()));
}

Value anyOfText(const Called &C) {
  return lengthOfText(C.On, C[0]), anyResult(C);
}

struct Primitive {
  StringRef Name;
  /// One letter per parameter: `p` for a pointer, `s` for a size, `n` for
  /// another integer, `?` for anything.
  StringRef Takes;
  Value (*Run)(const Called &);
};

// clang-format off
const Primitive Primitives[] = {
  {"malloc", "s", [](const Called &C) { return allocate(C.On, C.number(0), Storage::Heap, false); }},
  {"calloc", "ss", [](const Called &C) {
     return allocate(C.On, product(C.On, C.number(0), C.number(1)), Storage::Heap, true); }},
  {"realloc", "ps", [](const Called &C) { return resize(C.On, C[0], C.number(1)); }},
  {"free", "p", [](const Called &C) { return release(C.On, C[0], Storage::Heap), Value(); }},
  {"alloca", "s", onStack},
  {"memcpy", "pps", copyApart},
  {"memmove", "pps", copy},
  {"memset", "pns", setBytes},
  {"expect", "nn", [](const Called &C) { return C[0]; }},
  {"add_overflow", "nnp", checked<BO_Add>},
  {"sub_overflow", "nnp", checked<BO_Sub>},
  {"mul_overflow", "nnp", checked<BO_Mul>},
  {"va_start", "?", startList},
  {"c23_va_start", "?", startList},
  {"va_copy", "??", copyList},
  {"va_end", "", [](const Called &) { return Value(); }},
  {"isnan", "", anyResult}, {"isinf", "", anyResult}, {"isinf_sign", "", anyResult},
  {"isfinite", "", anyResult}, {"signbit", "", anyResult}, {"huge_val", "", anyResult},
  {"inf", "", anyResult}, {"inff", "", anyResult},
  {"nan", "p", anyOfText}, {"nanf", "p", anyOfText},
  {"__errno_location", "", [](const Called &C) {
     const NodeId New = makeBlank(C.On, plain(C.On.P.Context.IntTy), false);
     C.On.S.edit(New).V = Value::any();
     C.On.S.edit(New).Lives = Storage::Forever;
     return Value::pointer(New); }},
  {"__VERIFIER_assume", "?", assume},
  // Declared in utils/models/models.h.
  {"__VERIFIER_nondet_memory", "ps", anyBytes},
  {"__world_within", "nn", within},
  {"__world_bytes", "ps", anyBytes},
  {"__world_reads", "ps", [](const Called &C) { return requireBytes(C.On, C[0], C.number(1), true), Value(); }},
  {"__world_reads_text", "p", [](const Called &C) { return lengthOfText(C.On, C[0]), Value(); }},
  // Declared in utils/models/contracts/contracts.h.
  {"__shape_between", "nn", [](const Called &C) { return Value::number(C.On.between(C.number(0), C.number(1))); }},
  {"__shape_require", "n", [](const Called &C) {
     return C.On.require(C.On.known().isNotZero(C.number(0)), "a library function may be used in a way that is not followed"), Value(); }},
  {"__shape_length", "p", [](const Called &C) { return Value::number(lengthOfText(C.On, C[0])); }},
  {"__shape_length_up_to", "ps", [](const Called &C) { return Value::number(lengthOfText(C.On, C[0], C.number(1))); }},
  {"__shape_room", "ps", [](const Called &C) { return requireBytes(C.On, C[0], C.number(1), false), Value(); }},
  {"__shape_may_write", "ps", [](const Called &C) {
     return fillBytes(C.On, C[0], C.number(1), {{}, false, /*IsSure=*/false}), Value(); }},
  {"__shape_write_text", "ps", putText},
  {"__shape_permute", "pss", [](const Called &C) { return permute(C.On, C[0], C.number(1), C.number(2)), Value(); }},
  {"__shape_text", "s", [](const Called &C) { return makeText(C.On, C.On.known().most(C.number(0)), true); }},
  {"__shape_printed", "ppp", [](const Called &C) {
     return Value::number(lengthOfPrinted(C.On, C[0], C[1], C[2])); }},
  {"__shape_option", "p", anyOption},
  {"__shape_open", "s", [](const Called &C) { return allocate(C.On, C.number(0), Storage::Library, true); }},
  {"__shape_close", "p", [](const Called &C) { return release(C.On, C[0], Storage::Library), Value(); }},
  {"__shape_apart", "pp", [](const Called &C) {
     return C.On.require(!mayOverlap(C.On, C[0], C[1]), "what is copied may overlap"), Value(); }},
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
      compat::startsWith(Name, "__world_") && Stem.consume_back("__"))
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

Value callPrimitive(Path &On, const FunctionDecl &F, const CallExpr &Call,
                    llvm::ArrayRef<Value> Arguments) {
  const Primitive &Own = *primitiveOf(F);
  bool Fits = Arguments.size() >= Own.Takes.size();
  for (size_t I = 0; Fits && I < Own.Takes.size(); ++I) {
    const QualType T = Call.getArg(I)->getType();
    const char Wanted = Own.Takes[I];
    Fits = Wanted == '?' ||
           (Wanted == 'p' ? T->isPointerType()
                          : T->isIntegerType() &&
                                (Wanted == 'n' ||
                                 On.known().isAtMost(0, Arguments[I].N)));
  }
  const llvm::StringRef Name = F.getName();
  if (!On.require(Fits,
                  "'" + Name + "' is called with other types than it has"))
    return Value::any();
  const Value Result = Own.Run({On, Call, Arguments});
  const QualType T = Call.getType();
  // The program may have declared the function with a different return type.
  On.require(T->isVoidType() || Result.K < Value::Number ||
                 (T->isPointerType()
                      ? Result.K != Value::Number || Result.isNull()
                      : T->isIntegerType() && Result.K == Value::Number),
             "'" + Name + "' is called with other types than it has");
  if (T->isIntegerType() && Result.K == Value::Number)
    return Value::number(wrap(On, Result.N, On.P.rangeOf(plain(T))));
  return T->isPointerType() || Result.K == Value::Unset ? Result
                                                        : anyOf(On, plain(T));
}

} // namespace transver::shape
