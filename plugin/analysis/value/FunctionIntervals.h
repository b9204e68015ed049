//===- FunctionIntervals.h - Interval analysis of one function --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The intraprocedural part of the interval analysis (IntervalAnalysis.h): runs
// the dataflow solver on one function and extracts results from the fixpoint.
//
// Nothing is inferred for a function that uses blocks, OpenMP regions, setjmp,
// __builtin_addressof, __real__ or __imag__, or whose states would need too
// much memory.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_FUNCTIONINTERVALS_H
#define TRANSVER_ANALYSIS_VALUE_FUNCTIONINTERVALS_H

#include "analysis/dataflow/Dataflow.h"
#include "analysis/value/IntervalAnalysis.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/MemoryFacts.h"
#include "analysis/value/Widening.h"
#include <optional>

namespace transver {

/// The facts about a function's arguments that hold at all of its call sites.
struct CallContext {
  /// The abstract value of each parameter. If the vector is shorter than the
  /// parameter list, the remaining parameters may have any value.
  std::vector<AbstractValue> Arguments;
  /// The function is `main`, and its parameters are the real argc and argv.
  bool IsProgramEntry = false;
  /// The strings in argv keep their terminators until the program ends.
  bool StringsIntact = false;
};

using GlobalIntervals = llvm::DenseMap<const clang::VarDecl *, AbstractValue>;

class FunctionIntervals {
public:
  /// Analyzes \p F. All arguments must outlive this object. \p Memory may be null.
  FunctionIntervals(const clang::FunctionDecl &F, const GlobalValues &Globals,
                    const ReturnedValues &Returned, const CallContext &Caller,
                    const MemoryRules *Memory);

  /// Returns the possible return values, or std::nullopt if the function never
  /// returns.
  std::optional<AbstractValue> returnValue() const;

  /// Joins into \p Into the values that mutable globals have wherever another
  /// function may read them: at calls and returns, or everywhere if there are signal handlers.
  void joinVisibleGlobals(GlobalIntervals &Into) const;

  using CallHandler = llvm::function_ref<void(const clang::CallExpr &,
                                              llvm::ArrayRef<AbstractValue>)>;

  /// Calls \p OnCall for each reachable call. The arguments are empty if they are unknown.
  void forEachCall(CallHandler OnCall) const;

  /// Adds the results to \p Known, and calls \p OnCall with the arguments of each reachable call.
  /// Prints the states to \p Dump unless that is null.
  void record(KnownValues &Known, CallHandler OnCall,
              llvm::raw_ostream *Dump) const;

  // The interface to the dataflow solver.
  using State = ValueState;
  bool transfer(const Edge &E, State &S) const { return Values.apply(E, S); }
  bool join(State &Into, const State &From) const;
  bool widen(State &Into, const State &From,
             const dataflow::MergePoint &At) const;
  void narrow(State &Into, const State &From) const;
  void print(llvm::raw_ostream &OS, const State &S) const;

private:
  class Scanner;
  friend WideningThresholds
      thresholdsFor(llvm::ArrayRef<const clang::FunctionDecl *>);

  State trackVariables(const Scanner &Body);
  void recordLoopHeads(KnownValues &Known) const;
  llvm::DenseSet<const clang::Stmt *> findInputLoops() const;

  const clang::FunctionDecl &F;
  clang::ASTContext &Context;
  const GlobalValues &Globals;
  const CallContext &Caller;
  const std::unique_ptr<CFA> C;
  IntervalTransfer Values;
  /// The tracked variables, in the order of their values in a State.
  std::vector<const clang::VarDecl *> Variables;
  std::optional<WideningThresholds> Thresholds;
  bool ReadsInput = false;
  /// The fixpoint. Empty if the function is not supported.
  dataflow::Solution<State> States;
};

/// Joins into \p Known the values, in the state \p S, of the variables and
/// calls that are operands of \p E. \p InModel means that \p E belongs to a
/// library model.
void recordOperands(const Edge &E, const IntervalTransfer &Values,
                    const ValueState &S, bool InModel, KnownValues &Known);

/// Returns widening thresholds made from the constants in \p Functions.
WideningThresholds
thresholdsFor(llvm::ArrayRef<const clang::FunctionDecl *> Functions);

} // namespace transver

#endif
