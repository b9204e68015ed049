//===- Usage.cpp - How a project calls its own library --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/api/Usage.h"
#include "harness/api/Names.h"
#include "harness/api/PublicInterface.h"
#include "llvm/ADT/StringExtras.h"
#include <set>

using namespace llvm;

namespace transver::api {

/// The number of examples that make a rule.
static constexpr unsigned MinSupport = 3;

void Usage::addClient(const Interface &Client, const Harness &H) {
  constexpr size_t MaxCalls = 200, MaxDepth = 2;
  StringMap<const Function *> Local;
  for (const Function &F : Client.Functions)
    Local[F.Name] = &F;
  const auto IsPublic = [&](const CallSite &Call) {
    return H.findStep(Call.Callee) || H.Skipped.count(Call.Callee);
  };
  const std::function<void(const Function &, size_t)> Append =
      [&](const Function &F, size_t Depth) {
        for (const CallSite &Call :
             ArrayRef<CallSite>(F.Calls).take_front(MaxCalls))
          if (IsPublic(Call))
            Examples.back().push_back(Call);
          else if (Local.count(Call.Callee) && Depth < MaxDepth &&
                   Examples.back().size() < MaxCalls)
            Append(*Local[Call.Callee], Depth + 1);
      };
  for (const Function &F : Client.Functions) {
    for (const CallSite &Call : F.Calls) {
      if (!IsPublic(Call))
        continue;
      Callers[Call.Callee].insert(F.Name);
      for (StringRef Argument : Call.Arguments)
        if (Argument.consume_front("&"))
          Callbacks.insert(Argument);
    }
    // A function with a parameter usually continues what its caller has begun.
    if (H.findStep(F.Name) || any_of(F.Parameters, [](const Variable &P) {
          return pointsTo(P.Ty, TypeKind::Record);
        }))
      continue;
    Examples.emplace_back();
    Append(F, 0);
    if (Examples.back().empty())
      Examples.pop_back();
  }
}

std::string Usage::findMissingCall(ArrayRef<CallSite> Prefix) const {
  const std::string &Last = Prefix.back().Callee;
  std::map<StringRef, unsigned> Before;
  unsigned Support = 0;
  for (const Sequence &Example : Examples) {
    const auto Earlier = ArrayRef<CallSite>(Example).take_until(
        [&](const CallSite &C) { return C.Callee == Last; });
    if (Earlier.size() == Example.size())
      continue;
    // Only what all earlier examples have can become a rule.
    for (const CallSite &Call : Earlier)
      if (unsigned &Count = Before[Call.Callee]; Count == Support)
        ++Count;
    ++Support;
  }
  for (const CallSite &Call : Prefix)
    Before.erase(Call.Callee);
  // Tests also fill a container before they read it, but that is no rule.
  for (const auto &[Name, Count] : Before)
    if (Count == Support && Support >= MinSupport &&
        (isConstructorName(Name) ||
         mentions(Name, "start begin bind connect attach configure")))
      return "the project always calls " + Name.str() + "() before " + Last +
             "()";
  return "";
}

std::string Usage::findUnusualArgument(const CallSite &Call) const {
  for (size_t I = 0; I < Call.Arguments.size(); ++I) {
    std::multiset<int64_t> Values;
    bool IsConstant = true;
    for (const Sequence &Example : Examples)
      for (const CallSite &Other : Example)
        if (int64_t Value = 0; Other.Callee == Call.Callee) {
          IsConstant &= I < Other.Arguments.size() &&
                        to_integer(Other.Arguments[I], Value);
          Values.insert(Value);
        }
    // Tests use small numbers where slightly larger ones are just as legal.
    if (int64_t Value; IsConstant && Values.size() >= MinSupport &&
                       to_integer(Call.Arguments[I], Value) &&
                       (Value < std::min<int64_t>(0, *Values.begin()) ||
                        Value / 64 > std::max<int64_t>(16, *Values.rbegin())))
      return "the project passes nothing like " + Call.Arguments[I] + " to " +
             Call.Callee + "()";
  }
  return "";
}

std::string Usage::findMissingCallback(const CallSite &Call) const {
  const auto It = Callers.find(Call.Callee);
  if (It == Callers.end() || It->second.size() < MinSupport ||
      !all_of(It->second.keys(),
              [&](StringRef Caller) { return Callbacks.contains(Caller); }))
    return "";
  return "the project calls " + Call.Callee + "() only from callbacks";
}

std::string Usage::findDeviation(const Sequence &Calls) const {
  for (size_t I = 0; I < Calls.size(); ++I)
    for (const std::string &Reason :
         {findMissingCall(ArrayRef<CallSite>(Calls).take_front(I + 1)),
          findUnusualArgument(Calls[I]), findMissingCallback(Calls[I])})
      if (!Reason.empty())
        return Reason;
  return "";
}

bool Usage::hasExampleOf(const Sequence &Calls) const {
  return any_of(Examples, [&](const Sequence &Example) {
    return Calls.size() <= Example.size() &&
           std::equal(Calls.begin(), Calls.end(), Example.begin(),
                      [](const CallSite &A, const CallSite &B) {
                        return A.Callee == B.Callee;
                      });
  });
}

} // namespace transver::api
