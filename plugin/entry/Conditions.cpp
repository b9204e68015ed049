//===- Conditions.cpp - What callers of a function could keep to ----------===//

#include "entry/Conditions.h"
#include "support/Types.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

constexpr size_t MostPaired = 4; ///< numbers that are compared

std::string both(const std::string &A, const std::string &B) {
  return A.empty() || A == B ? B : B.empty() ? A : A + " && " + B;
}

/// That the number S, of type T, is not negative and Less than Limit.
std::string fits(const Spot &S, QualType T, const std::string &Less,
                 const std::string &Limit) {
  return (T->isSignedIntegerType() ? "" + S.Code + " < 0 || " : "") +
         "(unsigned long long)" + S.Code + Less + Limit;
}

} // namespace

std::vector<Precondition> conditionsOn(const Arguments &Made,
                                       const ASTContext &Context) {
  std::vector<Precondition> All;
  // Text holds if Code does, wherever the pointers of Where lead to it.
  const auto Add = [&](unsigned Cost, const std::string &Text,
                       const std::string &Code, const std::string &Where = "") {
    All.push_back({Cost, Text,
                   Where.empty() ? "(" + Code + ")"
                                 : "(!(" + Where + ") || (" + Code + "))"});
  };
  for (const auto &[S, Count, To, Ahead] : Made.Pointers)
    Add(1, S.Text + " != NULL", S.Code + " != 0", S.If);
  for (const Pointer &P : Made.Pointers)
    if (!P.Ahead.empty())
      for (const char *Least : {"1", "2", "4", "8", "16", "32"})
        Add(2, std::string(Least) + " or more elements before " + P.S.Text,
            P.Ahead + " >= " + Least, both(P.S.If, P.S.Code));
  for (const auto &[S, T] : Made.Numbers)
    Add(1, S.Text + " != 0", S.Code + " != 0", S.If);
  for (const auto &[S, T] : Made.Numbers)
    if (T->isSignedIntegerType())
      Add(1, S.Text + " != -1", S.Code + " != -1", S.If);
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
      Add(1, S.Text + " != " + Name + "MAX", S.Code + " != " + Max, S.If);
      Add(1, S.Text + " != " + Name + "MIN", S.Code + " != -" + Max + " - 1",
          S.If);
    }
  for (const auto &[S, T] : Made.Numbers)
    for (const auto &[P, Count, To, Ahead] : Made.Pointers)
      if (!Count.empty()) {
        const std::string Where = both(S.If, both(P.If, P.Code));
        for (const char *Less : {" <= ", " < "})
          Add(2, S.Text + Less + "the number of elements at " + P.Text,
              fits(S, T, Less, Count), Where);
        // Who writes a few behind it.
        for (const char *More : {"1", "3", "7"})
          Add(3,
              S.Text + " + " + More + " < the number of elements at " + P.Text,
              Count + " > " + More + " && (" +
                  fits(S, T, " < ", Count + " - " + More) + ")",
              Where);
      }
  for (const auto &[S, T] : Made.Numbers)
    for (uint64_t Length : Made.Lengths)
      for (const char *Less : {" <= ", " < "})
        Add(2, S.Text + Less + std::to_string(Length),
            fits(S, T, Less, std::to_string(Length) + "ul"), S.If);
  for (size_t I = 0; I < Made.Numbers.size() && I < MostPaired; ++I)
    for (size_t J = 0; J < Made.Numbers.size() && J < MostPaired; ++J) {
      const auto &[A, T] = Made.Numbers[I];
      const auto &[B, U] = Made.Numbers[J];
      if (I != J && Context.hasSameType(T, U))
        for (const char *Less : {" <= ", " < "})
          Add(5, A.Text + Less + B.Text, A.Code + Less + B.Code,
              both(A.If, B.If));
    }
  for (size_t I = 0; I < Made.Numbers.size() && I < MostPaired; ++I)
    for (size_t J = 0; J < Made.Numbers.size() && J < MostPaired; ++J) {
      const auto &[A, T] = Made.Numbers[I];
      const auto &[B, U] = Made.Numbers[J];
      if (!T->isSignedIntegerType() || !Context.hasSameType(T, U) ||
          Context.getIntWidth(T) != 32)
        continue;
      for (const char *Operator : {" + ", " - ", " * "})
        if (StringRef(Operator) == " - " ? I != J : I <= J) {
          const std::string Wide =
              "((long long)" + A.Code + Operator + "(long long)" + B.Code + ")";
          Add(3,
              A.Text + Operator + B.Text + " fits into " + typeName(T, Context),
              Wide + " == (int)" + Wide, both(A.If, B.If));
        }
    }
  for (const auto &[S, T] : Made.Numbers)
    if (T->isSignedIntegerType())
      Add(2, S.Text + " >= 0", S.Code + " >= 0", S.If);
  for (const auto &[S, T] : Made.Numbers)
    if (T->isSignedIntegerType())
      Add(3, S.Text + " > 0", S.Code + " > 0", S.If);
  for (const auto &[P, Count, To, Ahead] : Made.Pointers)
    if (!Count.empty() && To->isCharType())
      Add(2, "a string at " + P.Text, P.Code + "[" + Count + " - 1] == 0",
          both(P.If, P.Code));
  if (Made.Shares)
    Add(3, "no two pointers to the same object", "!__entry_shares");
  return All;
}

} // namespace transver
