//===- Conditions.cpp - Candidate preconditions from templates ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/entry/Conditions.h"
#include "shared/ModelLimits.h"
#include "support/Types.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

/// The maximum number of integer inputs for which candidate preconditions that
/// relate two inputs, such as `a < b`, are generated.
constexpr size_t MaxPaired = 4;

Code both(const Code &A, const Code &B) {
  return A.str() == B.str() ? A : c::list({A, B}, " && ");
}

/// Returns the C condition that the integer input \p S of type \p T is either
/// negative or below \p Limit. \p Less is the comparison operator, `<` or `<=`.
Code fits(const InputPath &S, QualType T, StringRef Less, const Code &Limit) {
  return c::quote(T->isSignedIntegerType()
                      ? "$0 < 0 || (unsigned long long)$0$1$2"
                      : "(unsigned long long)$0$1$2",
                  S.LValue, Less, Limit);
}

} // namespace

std::vector<Precondition> instantiateTemplates(const Arguments &Made,
                                               const ASTContext &Context) {
  std::vector<Precondition> All;
  // Adds the candidate precondition that consists of the input S followed by
  // Relation, such as " != 0".
  const auto Compare = [&](unsigned Cost, const InputPath &S,
                           const char *Relation) {
    All.emplace_back(Cost, S.Text + Relation, c::paste({S.LValue, Relation}),
                     S.If);
  };
  for (const auto &[S, Count, To, Ahead, MayBeEmpty] : Made.Pointers)
    All.emplace_back(1, nonNullCondition(S.Text), c::quote("$0 != 0", S.LValue),
                     S.If);
  for (const Pointer &P : Made.Pointers)
    if (!P.Ahead.empty())
      for (const unsigned Least : {1, 2, 4, 8, 16, 32})
        All.emplace_back(2,
                         Twine(Least) + " or more elements before " + P.S.Text,
                         c::quote("$0 >= $1", P.Ahead, Least), P.S.isNonNull());
  for (const auto &[S, T] : Made.Numbers)
    Compare(1, S, " != 0");
  for (const auto &[S, T] : Made.Numbers)
    if (T->isSignedIntegerType())
      Compare(1, S, " != -1");
  for (const auto &[S, T] : Made.Numbers)
    if (const unsigned Width = Context.getIntWidth(T);
        T->isSignedIntegerType() &&
        Width >= Context.getIntWidth(Context.IntTy)) {
      const std::string Max =
          llvm::toString(llvm::APInt::getSignedMaxValue(Width), 10, false);
      const std::string Name = Context.hasSameType(T, Context.IntTy) ? "INT_"
                               : Context.hasSameType(T, Context.LongTy)
                                   ? "LONG_"
                                   : "LLONG_";
      All.emplace_back(1, S.Text + " != " + Name + "MAX",
                       c::quote("$0 != $1", S.LValue, Max), S.If);
      All.emplace_back(1, S.Text + " != " + Name + "MIN",
                       c::quote("$0 != -$1 - 1", S.LValue, Max), S.If);
    }
  for (const auto &[S, T] : Made.Numbers)
    for (const auto &[P, Count, To, Ahead, MayBeEmpty] : Made.Pointers)
      if (!Count.empty()) {
        const Code Where = both(S.If, P.isNonNull());
        for (const char *Less : {" <= ", " < "})
          All.emplace_back(2, capacityCondition(S.Text + Less, P.Text),
                           fits(S, T, Less, Count), Where);
        // Also require a few spare elements, for functions that access elements
        // past the index.
        for (const char *More : {"1", "3", "7"})
          All.emplace_back(
              3, capacityCondition(S.Text + " + " + More + " < ", P.Text),
              c::quote("$0 > $1 && ($2)", Count, More,
                       fits(S, T, " < ", c::quote("$0 - $1", Count, More))),
              Where);
      }
  for (const auto &[S, T] : Made.Numbers)
    for (uint64_t Length : Made.Lengths)
      for (const char *Less : {" <= ", " < "})
        All.emplace_back(2, S.Text + Less + std::to_string(Length),
                         fits(S, T, Less, c::quote("$0ul", Length)), S.If);
  for (size_t I = 0; I < Made.Numbers.size() && I < MaxPaired; ++I)
    for (size_t J = 0; J < Made.Numbers.size() && J < MaxPaired; ++J) {
      const auto &[A, T] = Made.Numbers[I];
      const auto &[B, U] = Made.Numbers[J];
      if (I != J && Context.hasSameType(T, U))
        for (const char *Less : {" <= ", " < "})
          All.emplace_back(5, A.Text + Less + B.Text,
                           c::paste({A.LValue, Less, B.LValue}),
                           both(A.If, B.If));
    }
  for (size_t I = 0; I < Made.Numbers.size() && I < MaxPaired; ++I)
    for (size_t J = 0; J < Made.Numbers.size() && J < MaxPaired; ++J) {
      const auto &[A, T] = Made.Numbers[I];
      const auto &[B, U] = Made.Numbers[J];
      if (!T->isSignedIntegerType() || !Context.hasSameType(T, U) ||
          Context.getIntWidth(T) != 32)
        continue;
      for (const char *Operator : {" + ", " - ", " * "})
        if (StringRef(Operator) == " - " ? I != J : I <= J) {
          const Code Wide = c::quote("((long long)$0$1(long long)$2)", A.LValue,
                                     Operator, B.LValue);
          All.emplace_back(3,
                           A.Text + Operator + B.Text + " fits into " +
                               typeName(T, Context),
                           c::quote("$0 == (int)$0", Wide), both(A.If, B.If));
          All.back().ExpressionLength = (A.Text + Operator + B.Text).size();
        }
    }
  for (const auto &[S, T] : Made.Numbers)
    if (T->isSignedIntegerType())
      Compare(2, S, NonNegativeRelation);
  for (const auto &[S, T] : Made.Numbers)
    if (T->isSignedIntegerType())
      Compare(3, S, " > 0");
  for (const auto &[P, Count, To, Ahead, MayBeEmpty] : Made.Pointers)
    if (!Count.empty() && To->isCharType())
      All.emplace_back(2, stringCondition(P.Text),
                       c::quote("$1 > 0 && $0[$1 - 1] == 0", P.LValue, Count),
                       P.isNonNull());
  for (const Pointer &P : Made.Pointers)
    for (const uint64_t Least : Made.Extents)
      if (!P.Count.empty() && (Least > 1 || P.MayBeEmpty))
        All.emplace_back(3, extentCondition(Twine(Least), P.S.Text),
                         c::quote("$0 >= $1ul", P.Count, Least),
                         P.S.isNonNull());
  if (Made.MayAlias)
    All.emplace_back(3, NoAliasCondition, "!__entry_shares", Code());
  return All;
}

} // namespace transver
