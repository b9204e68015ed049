//===- Frame.h - The state of a resumable function --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The parts of Resumable.cpp that do not depend on the kinds of expressions and
// statements: the generated body with its context switches, and the per-thread
// copies of the function's variables.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_THREADS_FRAME_H
#define TRANSVER_PASSES_THREADS_FRAME_H

#include "passes/threads/Resumable.h"
#include "support/ModelCode.h"

namespace transver::threads {

constexpr const char *Nothing = "(void)0";

/// Returns the running thread's copy of \p Name.
inline Code threadCopyOf(const Code &Name) {
  return c::quote("$0[__transver_self]", Name);
}
/// Returns code that allocates \p Times objects on the heap, or one if \p Times
/// is empty, and stores their address in the pointer \p Block.
inline Code allocate(const Code &Block, const Code &Times = {}) {
  return c::statements(
      "{ $0 = (void *)malloc($1); __VERIFIER_assume($0 != 0); }", Block,
      c::list({Times, c::quote("sizeof *$0", Block)}, " * "));
}

/// The new body of a function: a sequence of steps, with points between them at
/// which it can be suspended and resumed.
class Steps {
public:
  /// Appends \p Text, attributed to the line of the token At.
  void add(const Code &Text) { Lines.emplace_back(At, Text); }
  size_t size() const { return Lines.size(); }
  /// Inserts \p Text at the position where size() was \p Before.
  void insert(size_t Before, const Code &Text) {
    Lines.insert(Lines.begin() + Before, {At, Text});
  }

  /// Emits a point at which the thread may be suspended, if other threads could
  /// observe an operation since the last such point.
  void turn() {
    if (std::exchange(IsDue, false))
      add(c::statements(
          "if (__transver_yields()) { __transver_pc[__transver_self] = $0; "
          "__transver_away = 1; $1 __transver_at$0: __transver_away = 0; }",
          ++Places, Leave));
  }
  /// Emits a point at which the thread is suspended as long as \p IsBlocked
  /// holds.
  void wait(const Code &IsBlocked) {
    turn();
    add(c::statements("__transver_at$0: if (__transver_waits($1)) { "
                      "__transver_pc[__transver_self] = $0; $2 }",
                      ++Places, IsBlocked, Leave));
  }
  /// Appends \p Text, which is a branch or an operation that may not return. If
  /// a context switch is pending, emits the suspension point first.
  void control(const Code &Text) { turn(), add(Text); }
  void step(const Code &Text, StepKind How) {
    if (How == StepKind::Acquire || How == StepKind::Visible)
      turn();
    add(Text);
    IsDue |= IsActive && (How == StepKind::Release || How == StepKind::Visible);
  }
  /// Appends the call \p Call, inside which the thread may be suspended.
  /// \p Ends is the cleanup code that runs if the thread exits inside the call.
  void resumable(const Code &Call, const Code &Ends, StepKind How) {
    step(c::statements("__transver_at$0: $1; if (__transver_away) { $2 "
                       "__transver_pc[__transver_self] = $0; $3 }",
                       ++Places, Call,
                       Ends.empty()
                           ? Code()
                           : c::statement(c::ifThen("__transver_ending", Ends)),
                       Leave),
         How);
  }
  /// Returns the jump to the point at which the thread was suspended.
  Code dispatch() const {
    Codes Jumps;
    for (unsigned I = 1; I <= Places; ++I)
      Jumps.push_back(c::quote(
          I < Places
              ? "if (__transver_pc[__transver_self] == $0) goto __transver_at$0"
              : "goto __transver_at$0",
          I));
    return Places
               ? c::statement(c::ifThen("__transver_away", c::sequence(Jumps)))
               : Code();
  }
  Code text() const {
    Codes All;
    for (const auto &[Token, Text] : Lines)
      All.push_back(c::quote("$0$1 ", c::lineOf(Token), Text));
    return c::paste(All);
  }

  TokenIndex At = 0;
  Code Leave = c::statements("return;");
  /// True if other threads may exist at the statement being translated.
  bool IsActive = false;
  /// True if an operation that other threads can observe has been emitted since
  /// the last point at which the thread may be suspended.
  bool IsDue = false;

private:
  std::vector<std::pair<TokenIndex, Code>> Lines;
  unsigned Places = 0; ///< The number of resumption points.
};

/// The variables of a resumable function.
class Frame {
public:
  bool UsesHeap = false;

protected:
  Frame(LoweredUnit &Unit, const Plan &P, const Plan::Function &F,
        Spelling &Spelled)
      : Unit(Unit), P(P), F(F), Spelled(Spelled),
        IsLibrary(isModelCode(*F.Decl)),
        IsMain(F.Decl->isMain() || F.Decl->getName() == RenamedMain ||
               F.Decl->getName() == AtExitMain),
        Each(IsMain && !F.InOtherThreads ? "1" : "__transver_threads") {}

  /// A compound statement being translated, and the pointers to the
  /// heap-allocated variables that it has declared so far.
  struct Scope {
    TokenRange Tokens;
    Codes Blocks;
    size_t Statement; ///< The position in Out of the block's current statement.
  };

  StepKind stepKindOf(const clang::Expr *LValue) const {
    return !IsLibrary && P.mayConflict(LValue) ? StepKind::Visible
                                               : StepKind::Invisible;
  }

  const std::string &nameOf(const clang::VarDecl &V) {
    std::string &Name = Names[&V];
    return Name.empty() ? Name = Unit.Fresh.fresh("v_" + V.getName().str())
                        : Name;
  }
  bool isOnHeap(const void *Object) const { return P.escapes(Object); }
  Code use(const void *Object, const Code &Name) const {
    return isOnHeap(Object) ? c::quote("(*$0)", threadCopyOf(Name))
                            : threadCopyOf(Name);
  }
  /// Returns the declaration of a static array \p Name with one element per
  /// thread. The elements have type \p T, or pointer to \p T if \p IsPointer is
  /// set.
  Code forEach(clang::QualType T, const Code &Name, bool IsPointer = false) {
    return c::statements(
        "static $0;",
        Spelled.declare(
            T, c::quote(IsPointer ? "(*$0[$1])" : "$0[$1]", Name, Each)));
  }

  /// Emits code that initializes the running thread's copy of a variable or
  /// compound literal with \p Init, which is a braced list if \p IsList is set.
  /// If \p Init is empty, the value is indeterminate.
  void initialize(const void *Object, clang::QualType T, llvm::StringRef Name,
                  const Code &Init, bool IsList) {
    const Code To = use(Object, Name);
    if (Init.empty() && (isOnHeap(Object) || Name.contains("___transver_")))
      return;
    if (!Init.empty() && T->isScalarType() && !IsList)
      return Out.add(c::statements("$0 = $1;", To, Init));
    // Arrays can be assigned only inside a struct.
    if (T->isArrayType())
      Out.add(
          c::statements("{ struct __transver_whole { $0; } __transver_new$1; "
                        "*(struct __transver_whole *)&$2 = __transver_new; }",
                        Spelled.declare(T, "all"),
                        Init.empty() ? Init : c::quote(" = { $0 }", Init), To));
    else
      Out.add(c::statements(
          "{ $0; $1 = __transver_new; }",
          c::list({Spelled.declare(T, "__transver_new"), Init}, " = "), To));
  }
  void declare(const void *Object, clang::QualType T, const Code &Name,
               bool IsAhead = false) {
    const bool Lasts = IsMain && Scopes.size() == 1 && !F.Exits;
    const Code Block = threadCopyOf(Name), Itself = c::quote("$0_itself", Name);
    Code Text = forEach(T, Name, isOnHeap(Object));
    if (isOnHeap(Object) && Lasts)
      Text = c::statements("$0 static $1;", Text, Spelled.declare(T, Itself));
    // Declare a compound literal before the whole statement, so that it
    // outlives the braces generated around parts of that statement.
    Out.insert(IsAhead ? Scopes.back().Statement : Out.size(), Text);
    if (!isOnHeap(Object))
      return;
    if (Lasts)
      return Out.add(c::statements("$0 = &$1;", Block, Itself));
    UsesHeap = true;
    Out.add(IsAhead || F.FirstLabel != Plan::Many
                ? c::statements("if (!$0) $1", Block, allocate(Block))
                : allocate(Block));
    Scopes.back().Blocks.push_back(Block);
  }
  /// Returns code that frees the heap-allocated variables of the open scopes,
  /// except for the outermost \p Staying scopes.
  Code release(size_t Staying) const {
    Codes All;
    for (const Scope &S : llvm::drop_begin(Scopes, Staying))
      for (const Code &Block : S.Blocks)
        All.push_back(c::statements("free((void *)$0); $0 = 0;", Block));
    return c::statement(c::sequence(All));
  }
  void endScopes(size_t Staying) {
    if (const Code Text = release(Staying); !Text.empty())
      Out.step(Text, IsLibrary ? StepKind::Invisible : StepKind::Visible);
  }
  void leave(const Code &Return) {
    // The variables of main need not be freed, because no thread runs after
    // main has returned.
    if (!IsMain)
      endScopes(0);
    // Ending a thread, like releasing a lock, needs no context switch before it
    // (see StepKind).
    Out.IsDue &= F.IsCalled || IsMain;
    Out.control(Return);
  }

  /// Declares a temporary for the value of \p E.
  Code temporary(const clang::Expr *E, clang::QualType T = {}) {
    if (T.isNull())
      T = Unit.Context.isPromotableBitField(const_cast<clang::Expr *>(E));
    if (T.isNull())
      T = E->getType();
    if (const auto *Atomic = T->getAs<clang::AtomicType>())
      T = Atomic->getValueType();
    const Code Name = Unit.Fresh.fresh("s");
    Out.add(forEach(T, Name));
    return threadCopyOf(Name);
  }
  /// Emits \p Operation, the translation of \p E, as one step and returns its
  /// value.
  Code perform(const clang::Expr *E, const Code &Operation, StepKind How,
               bool IsUsed) {
    IsUsed &= !E->getType()->isVoidType();
    const Code Result = IsUsed ? temporary(E) : Nothing;
    Out.step(c::statements(IsUsed ? "$0 = ($1);" : "$1;", Result, Operation),
             How);
    return Result;
  }

  LoweredUnit &Unit;
  const Plan &P;
  const Plan::Function &F;
  Spelling &Spelled;
  const bool IsLibrary, IsMain;
  /// The number of copies of each variable: one per thread, or 1 for a main
  /// function that only the main thread runs.
  const Code Each;
  Steps Out;
  std::vector<Scope> Scopes;
  std::map<const clang::VarDecl *, std::string> Names;
};

} // namespace transver::threads

#endif
