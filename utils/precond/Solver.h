//===- Solver.h - Whether conditions can hold together ----------*- C++ -*-===//
//
// Z3, which LLVM brings along, with linear arithmetic only. Products and most operations
// on bits are symbols of which a few things are known (axiomOf): what is impossible here
// is impossible, but a model may be no run.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_SOLVER_H
#define TRANSVER_PRECOND_SOLVER_H

#include "Term.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/SetVector.h"
#include <chrono>
#include <z3.h>

namespace transver::precond {

using Deadline = std::chrono::steady_clock::time_point;

inline Deadline halfWayTo(Deadline Until) {
  return Until - (Until - std::chrono::steady_clock::now()) / 2;
}

/// Its memory is not given back: the process ends soon, and taking it apart takes long.
class Solver {
public:
  explicit Solver(Deadline Until);
  Solver(const Solver &) = delete;
  Solver &operator=(const Solver &) = delete;

  void assume(Ref Condition);
  /// What is assumed from push() on is forgotten at pop().
  void push();
  void pop();

  enum Answer { Impossible, Possible, NotKnown };
  /// Whether Conditions can hold besides what is assumed.
  Answer ask(llvm::ArrayRef<Ref> Conditions);
  bool excludes(llvm::ArrayRef<Ref> Conditions) {
    return ask(Conditions) == Impossible;
  }
  /// Takes the model of an answer `Possible`, which holds until the next is taken. The first
  /// question about it does so, too.
  void keepModel();
  Int valueOf(Ref Number);
  bool holds(Ref Condition);

  bool isLate() const { return std::chrono::steady_clock::now() > Until; }
  /// All terms that it has been told of.
  llvm::ArrayRef<Ref> known() const { return Known.getArrayRef(); }

private:
  Z3_ast translate(Ref T);
  Z3_ast translateAnew(Ref T);
  Z3_ast constant(Int N);
  Z3_ast residue(Ref A, Int Period);
  Z3_ast masked(Ref A, Int Mask);
  Z3_ast byPower(Ref Power, llvm::function_ref<Z3_ast(Int)> Of);
  /// Tells the axioms of what is in T, unless they are told.
  void introduce(Ref T);
  Z3_ast evaluate(Ref T);

  const Deadline Until;
  Z3_context Z;
  Z3_solver Own;
  Z3_model Model = nullptr;
  bool HasNewModel = false;
  llvm::DenseMap<Ref, Z3_ast> Translated;
  llvm::SetVector<Ref> Known;
  std::vector<size_t> Levels; ///< sizes of Known
};

} // namespace transver::precond

#endif
