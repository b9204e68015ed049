//===- Solver.cpp - Satisfiability of terms -------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/term/Solver.h"
#include "llvm/ADT/StringRef.h"

using namespace llvm;

namespace transver::loops {

Solver::Solver(unsigned MaxWork) {
  // Models are only evaluated, so simplifying them is wasted time.
  Z3_global_param_set("model.compact", "false");
  Z3_config Config = Z3_mk_config();
  // With reference counting, cached ASTs survive pop().
  Z = Z3_mk_context_rc(Config);
  Z3_del_config(Config);
  Own = Z3_mk_simple_solver(Z);
  Z3_solver_inc_ref(Z, Own);
  Z3_params Options = Z3_mk_params(Z);
  Z3_params_inc_ref(Z, Options);
  // Relevancy pays off, because each query concerns few of the assumptions.
  const std::pair<const char *, unsigned> Numbers[] = {
      {"rlimit", MaxWork}, {"arith.solver", 2}, {"relevancy", 2}};
  for (const auto &[Name, Value] : Numbers)
    Z3_params_set_uint(Z, Options, Z3_mk_string_symbol(Z, Name), Value);
  Z3_solver_set_params(Z, Own, Options);
  Z3_params_dec_ref(Z, Options);
}

/// Retains \p A for the lifetime of the context.
static Z3_ast kept(Z3_context Z, Z3_ast A) {
  Z3_inc_ref(Z, A);
  return A;
}
#define MAKE(WHAT, ...) kept(Z, Z3_mk_##WHAT(Z, __VA_ARGS__))
#define MAKE_OF(WHAT, A, B) MAKE(WHAT, 2, std::array<Z3_ast, 2>{A, B}.data())

Z3_ast Solver::constant(Int N) {
  return MAKE(numeral, decimal(N).c_str(), Z3_mk_int_sort(Z));
}

/// Encodes \p A modulo \p Period as a Z3 term. If the range of \p A covers only
/// a few multiples of \p Period, uses a case split instead of the modulo
/// operator.
Z3_ast Solver::residue(Ref A, Int Period) {
  const Int First = floorOf(A->Low, Period), Last = floorOf(A->High, Period);
  const Z3_ast Whole = translate(A);
  if (Last - First > 3)
    return MAKE(mod, Whole, constant(Period));
  Z3_ast Result = translate(add(A, -Last * Period));
  for (Int Turn = Last - 1; Turn >= First; --Turn)
    Result = MAKE(ite, MAKE(lt, Whole, constant((Turn + 1) * Period)),
                  translate(add(A, -Turn * Period)), Result);
  return Result;
}

/// Encodes `A & Mask`. Returns null if the mask has more than two runs of ones.
Z3_ast Solver::masked(Ref A, Int Mask) {
  std::vector<Z3_ast> Runs;
  while (Mask) {
    const Int Lowest = Mask & -Mask, Carry = (Mask + Lowest) & ~Mask;
    Runs.push_back(MAKE_OF(sub, residue(A, Carry),
                           Lowest > 1 ? residue(A, Lowest) : constant(0)));
    Mask &= Mask + Lowest;
  }
  return Runs.size() > 2 ? nullptr : MAKE(add, Runs.size(), Runs.data());
}

/// Encodes a function of the power of two \p Power by a case split on the
/// exponent. \p Of builds the Z3 term for each possible value of the power.
Z3_ast Solver::byPower(Ref Power, function_ref<Z3_ast(Int)> Of) {
  Z3_ast Result = Of(Power->High);
  for (unsigned N = 63; N-- > 0;)
    if (powerOfTwo(N) >= Power->Low && powerOfTwo(N) < Power->High)
      Result = MAKE(ite, MAKE(le, translate((*Power)[0]), constant(N)),
                    Of(powerOfTwo(N)), Result);
  return Result;
}

Z3_ast Solver::translate(Ref T) {
  if (Z3_ast Done = Translated.lookup(T))
    return Done;
  Z3_ast New = translateAnew(T);
  if (!New)
    New = MAKE(const, Z3_mk_int_symbol(Z, T->Id),
               isCondition(T) ? Z3_mk_bool_sort(Z) : Z3_mk_int_sort(Z));
  return Translated[T] = New;
}

/// Translates \p T to a Z3 term without looking it up in the cache. Returns
/// null if \p T has no encoding in linear arithmetic and must be represented by
/// a fresh constant.
Z3_ast Solver::translateAnew(Ref T) {
  std::vector<Z3_ast> O;
  for (Ref Each : T->Operands)
    O.push_back(translate(Each));
  const Int By = O.size() == 2 && (*T)[1]->isConstant() ? (*T)[1]->Constant : 0;
  switch (T->Kind) {
  case Op::Sum:
    O.push_back(constant(T->Constant));
    for (const auto &[Part, Factor] : T->Parts)
      O.push_back(Factor == 1
                      ? translate(Part)
                      : MAKE_OF(mul, constant(Factor), translate(Part)));
    return O.size() == 1 ? O[0] : MAKE(add, O.size(), O.data());
  case Op::Choice:
    return MAKE(ite, O[0], O[1], O[2]);
  case Op::Wrap:
    return MAKE_OF(add,
                   residue(add((*T)[0], -T->Low), powerOfTwo(T->Type.Bits)),
                   constant(T->Low));
  case Op::Floor:
    return MAKE(div, O[0], constant(T->Constant));
  case Op::Quotient:
  case Op::Remainder: {
    if (By <= 0)
      return nullptr;
    const auto Of = [&](Z3_ast A) {
      return T->Kind == Op::Quotient ? MAKE(div, A, O[1]) : MAKE(mod, A, O[1]);
    };
    return (*T)[0]->Low >= 0
               ? Of(O[0])
               : MAKE(ite, MAKE(ge, O[0], constant(0)), Of(O[0]),
                      MAKE(unary_minus, Of(MAKE(unary_minus, O[0]))));
  }
  case Op::BitAnd:
    return By > 0 ? masked((*T)[0], By) : nullptr;
  case Op::Power:
    return byPower(T, [&](Int Power) { return constant(Power); });
  case Op::Product:
    for (const unsigned I : {0, 1})
      if ((*T)[I]->Kind == Op::Power)
        return byPower((*T)[I], [&](Int Power) {
          return MAKE_OF(mul, constant(Power), O[!I]);
        });
    return nullptr;
  case Op::AtMost:
    return MAKE(le, O[0], constant(0));
  case Op::Zero:
    return MAKE(eq, O[0], constant(0));
  case Op::Not:
    return MAKE(not, O[0]);
  case Op::All:
    return O.empty() ? kept(Z, Z3_mk_true(Z)) : MAKE(and, O.size(), O.data());
  case Op::Any:
    return O.empty() ? kept(Z, Z3_mk_false(Z)) : MAKE(or, O.size(), O.data());
  default:
    return nullptr;
  }
}

void Solver::introduce(Ref T) {
  if (!Known.insert(T))
    return;
  for (Ref Each : T->Operands)
    introduce(Each);
  for (Ref Each : make_first_range(T->Parts))
    introduce(Each);
  if (!isCondition(T) && T->Kind != Op::Sum && T->Kind != Op::Choice &&
      T->Kind != Op::Wrap) {
    if (T->Low > -Unbounded)
      Z3_solver_assert(Z, Own, MAKE(ge, translate(T), constant(T->Low)));
    if (T->High < Unbounded)
      Z3_solver_assert(Z, Own, MAKE(le, translate(T), constant(T->High)));
  }
  assume(axiomOf(T));
}

void Solver::assume(Ref Condition) {
  if (isTrue(Condition))
    return;
  HasNewModel = false;
  introduce(Condition);
  Z3_solver_assert(Z, Own, translate(Condition));
}

void Solver::push() {
  Levels.push_back(Known.size());
  Z3_solver_push(Z, Own);
}

void Solver::pop() {
  while (Known.size() > Levels.back())
    Known.pop_back();
  Levels.pop_back();
  Z3_solver_pop(Z, Own, 1);
}

Solver::Answer Solver::checkSat(ArrayRef<Ref> Conditions) {
  if ((IsRefutedAtOnce = any_of(Conditions, isFalse)))
    return Unsat;
  if (isOutOfWork())
    return Undecided;
  std::vector<Z3_ast> Query;
  for (Ref C : Conditions) {
    introduce(C);
    Query.push_back(translate(C));
  }
  const Z3_lbool Result =
      Z3_solver_check_assumptions(Z, Own, Query.size(), Query.data());
  HasNewModel = Result == Z3_L_TRUE;
  return HasNewModel ? Sat : Result == Z3_L_FALSE ? Unsat : Undecided;
}

DenseSet<Ref> Solver::core(ArrayRef<Ref> Conditions) {
  DenseSet<Ref> Needed;
  if (IsRefutedAtOnce)
    return Needed;
  const Z3_ast_vector Core = Z3_solver_get_unsat_core(Z, Own);
  Z3_ast_vector_inc_ref(Z, Core);
  DenseSet<Z3_ast> Members;
  for (unsigned I = Z3_ast_vector_size(Z, Core); I--;)
    Members.insert(Z3_ast_vector_get(Z, Core, I));
  Z3_ast_vector_dec_ref(Z, Core);
  for (Ref C : Conditions)
    if (Members.count(translate(C)))
      Needed.insert(C);
  return Needed;
}

uint64_t Solver::workDone() const {
  const Z3_stats All = Z3_solver_get_statistics(Z, Own);
  Z3_stats_inc_ref(Z, All);
  uint64_t Work = 0;
  for (unsigned I = Z3_stats_size(Z, All); I-- && !Work;)
    if (StringRef(Z3_stats_get_key(Z, All, I)) == "rlimit count")
      Work = Z3_stats_is_uint(Z, All, I)
                 ? Z3_stats_get_uint_value(Z, All, I)
                 : uint64_t(Z3_stats_get_double_value(Z, All, I));
  Z3_stats_dec_ref(Z, All);
  return Work;
}

Z3_ast Solver::evaluate(Ref T) {
  // Models are fetched lazily, because most are never inspected.
  if (std::exchange(HasNewModel, false)) {
    if (Model)
      Z3_model_dec_ref(Z, Model);
    Model = Z3_solver_get_model(Z, Own);
    Z3_model_inc_ref(Z, Model);
  }
  Z3_ast Value = nullptr;
  Z3_model_eval(Z, Model, translate(T), /*model_completion=*/true, &Value);
  return kept(Z, Value);
}

Int Solver::valueOf(Ref Number) {
  StringRef Text = Z3_get_numeral_string(Z, evaluate(Number));
  const bool IsNegative = Text.consume_front("-");
  Int N = 0;
  for (char Digit : Text)
    N = std::min(10 * N + (Digit - '0'), Unbounded);
  return IsNegative ? -N : N;
}

bool Solver::holds(Ref Condition) {
  return Z3_get_bool_value(Z, evaluate(Condition)) == Z3_L_TRUE;
}

#undef MAKE
#undef MAKE_OF

} // namespace transver::loops
