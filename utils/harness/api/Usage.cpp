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

void Usage::addClient(const Interface &Client, const StringSet<> &Public,
                      bool IsCompiled) {
  constexpr size_t MaxCalls = 200, MaxDepth = 2;
  StringMap<const Function *> Local;
  StringSet<> LibraryFiles; // A test may include the library's sources.
  for (const Function &F : Client.Functions) {
    Local[F.Name] = &F;
    if (Public.count(F.Name))
      LibraryFiles.insert(F.File);
  }
  const std::function<void(const Function &, size_t, Sequence &)> Append =
      [&](const Function &F, size_t Depth, Sequence &To) {
        for (const CallSite &Call : F.Calls)
          if (Public.count(Call.Callee))
            To.push_back(Call);
          else if (Local.count(Call.Callee) && Depth < MaxDepth &&
                   To.size() < MaxCalls)
            Append(*Local[Call.Callee], Depth + 1, To);
      };
  for (const Function &F : Client.Functions) {
    for (const CallSite &Call : F.Calls) {
      if (!IsCompiled || !Public.count(Call.Callee))
        continue;
      Callers[Call.Callee].insert(F.Name);
      for (StringRef Argument : Call.Arguments)
        if (Argument.consume_front("&")) {
          Callbacks.insert(Argument);
          if (const Function *Body = Local.lookup(Argument))
            Append(*Body, 0, CallbackBodies[Call.Callee].emplace_back());
        }
    }
    Sequence Calls;
    if (!Public.count(F.Name))
      Append(F, 0, Calls);
    if (Calls.empty())
      continue;
    // A function with a parameter usually continues what its caller has begun.
    const bool IsContinued = any_of(F.Parameters, [](const Variable &P) {
      return pointsTo(P.Ty, TypeKind::Record);
    });
    if (!LibraryFiles.count(F.File)) {
      Fragments.push_back({{}, IsContinued});
      for (const CallSite &Call : Calls)
        Fragments.back().Calls.push_back(
            Called.insert(Call.Callee).first->getKey());
    }
    Calls.resize(std::min(Calls.size(), MaxCalls));
    if (IsCompiled && !IsContinued)
      Examples.push_back(std::move(Calls));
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

bool Usage::hasPair(const Step &First, const Step &Second,
                    const Harness &H) const {
  const auto IsFirst = [&](const Fragment &F, size_t End) {
    bool HasOwnObject = false;
    for (const StringRef Name :
         reverse(ArrayRef<StringRef>(F.Calls).take_front(End))) {
      if (Name == First.Name)
        return true;
      const Step *Between = H.findStep(Name);
      // The second call may depend on what a predicate returns.
      if (!Between || mentions(Name, "is has equal type kind valid") ||
          (!Between->startsAfresh() &&
           (Between->ModifiesObjects || Between->IsStateful)))
        return false;
      HasOwnObject |= Between->startsAfresh();
    }
    // A test may get its object from a fixture.
    return First.startsAfresh() && !F.IsContinued && !HasOwnObject;
  };
  return any_of(Fragments, [&](const Fragment &F) {
    for (size_t I = 0; I < F.Calls.size(); ++I)
      if (F.Calls[I] == Second.Name && IsFirst(F, I))
        return true;
    return false;
  });
}

std::string Usage::findUnseenCall(const Sequence &Calls, const Harness &H,
                                  bool MayRepeat) const {
  const Step *Previous = nullptr;
  for (const CallSite &Call : Calls) {
    const Step &S = *H.findStep(Call.Callee);
    if (S.Function.empty() || S.IsSetup)
      continue;
    if (!calls(S.Name))
      return "no test calls " + S.Name + "()";
    if (S.DestroyedType)
      continue;
    if (Previous && !S.startsAfresh() &&
        (Previous != &S || S.IsParser || !MayRepeat) &&
        !hasPair(*Previous, S, H))
      return "no test calls " + S.Name + "() after " + Previous->Name + "()";
    Previous = &S;
  }
  return "";
}

} // namespace transver::api
