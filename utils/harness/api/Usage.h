//===- Usage.h - How a project calls its own library ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Tests and examples show legal orders of calls and legal arguments, as in UTopia
// (Jeong et al., IEEE S&P 2023). Their sequences are seeds for the fuzzer. What
// all of them have in common is taken for a rule of the library, as in PR-Miner
// (Li and Zhou, ESEC/FSE 2005), and each pair of neighboring calls for a legal order.
// Control flow and the identity of objects are ignored. So this ranks faults and
// chooses among guesses, but never excludes a call.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_USAGE_H
#define TRANSVER_HARNESS_API_USAGE_H

#include "harness/api/Harness.h"

namespace transver::api {

/// An array of structs that a client defines and passes to a function, such as a schema.
struct ClientTable {
  std::string Callee, ElementType, Name;
  /// One line of C that defines it, and the tables to which it refers.
  std::string Definition;
};

class Usage {
public:
  Usage() = default;
  Usage(Usage &&) = default; // A copy would point into the original.
  Usage &operator=(Usage &&) = default;

  using Sequence = std::vector<CallSite>;

  /// Adds the calls of the functions \p Public in each function of \p Client,
  /// including those in its callees in that unit. Unless \p Client has been
  /// compiled, it has no arguments, and gives no examples.
  void addClient(const Interface &Client, const llvm::StringSet<> &Public,
                 bool IsCompiled);

  void addTable(ClientTable Table) {
    Tables[Table.Callee].push_back(std::move(Table));
  }

  std::vector<ClientTable> tablesFor(llvm::StringRef Function) const {
    return Tables.lookup(Function);
  }
  bool isEmpty() const { return Fragments.empty(); }
  bool calls(llvm::StringRef Function) const { return Called.count(Function); }
  /// Returns the calls in each callback that a client passes to \p Function.
  std::vector<Sequence> callbacksOf(llvm::StringRef Function) const {
    return CallbackBodies.lookup(Function);
  }
  llvm::ArrayRef<Sequence> examples() const { return Examples; }

  /// Returns how \p Calls depart from all examples, or an empty string.
  std::string findDeviation(const Sequence &Calls) const;
  /// Describes the first of \p Calls that no client makes after the one before it.
  /// Returns an empty string if there is none. With \p MayRepeat, each call of a client
  /// is taken to be in a loop, except that of a parser.
  std::string findUnseenCall(const Sequence &Calls, const Harness &H,
                             bool MayRepeat) const;

private:
  bool hasPair(const Step &First, const Step &Second, const Harness &H) const;
  std::string findMissingCall(llvm::ArrayRef<CallSite> Prefix) const;
  std::string findUnusualArgument(const CallSite &Call) const;
  std::string findMissingCallback(const CallSite &Call) const;

  /// The public functions that one function of a client calls, in order.
  struct Fragment {
    std::vector<llvm::StringRef> Calls;
    bool IsContinued; ///< The function gets an object in an unknown state.
  };
  std::vector<Fragment> Fragments;
  llvm::StringSet<> Called;
  std::vector<Sequence> Examples;
  llvm::StringMap<std::vector<ClientTable>> Tables;
  llvm::StringMap<std::vector<Sequence>> CallbackBodies;
  /// The clients' functions that call a public function directly, by its name.
  llvm::StringMap<llvm::StringSet<>> Callers;
  /// The functions that clients pass to public functions.
  llvm::StringSet<> Callbacks;
};

} // namespace transver::api

#endif
