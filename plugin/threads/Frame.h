//===- Frame.h - The variables and the turns of one function ----*- C++ -*-===//
//
// The part of Resumable.cpp that knows nothing of expressions and statements: the text so
// far, where a turn is due, and what each thread keeps of its activation.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_THREADS_FRAME_H
#define TRANSVER_THREADS_FRAME_H

#include "support/OfWorld.h"
#include "threads/Resumable.h"
#include <optional>

namespace transver::threads {

constexpr const char *Self = "[__transver_self]", *Nothing = "(void)0";

class Frame {
public:
  bool UsesHeap = false;

protected:
  Frame(LoweredUnit &Unit, const Plan &P, const Plan::Function &F,
        Spelling &Spelled)
      : Unit(Unit), P(P), F(F), Spelled(Spelled), IsLibrary(isOfWorld(*F.Decl)),
        IsMain(F.Decl->isMain() || F.Decl->getName() == OwnMain ||
               F.Decl->getName() == HandlersMain),
        Each(IsMain && !F.OfOthers ? "[1]" : "[__transver_threads]") {}

  /// A block, and the variables on the heap that it has declared so far.
  struct Scope {
    TokenRange Tokens;
    std::vector<std::string> Blocks;
    size_t Statement; ///< where the text of its current one begins
  };

  void add(std::string Text) { Out.emplace_back(At, std::move(Text)); }
  std::string text(const clang::Stmt *S) const {
    return Spelled.of(Unit.rangeOf(*S));
  }
  static std::string pc() { return std::string("__transver_pc") + Self; }
  static std::string place(unsigned N) {
    return "__transver_at" + std::to_string(N);
  }

  // Steps, and the turns between them.

  /// Lets others have a turn, if they have had none since the last step.
  void turn() {
    if (!std::exchange(IsDue, false))
      return;
    ++Places;
    add("if (__transver_yields()) { " + pc() + " = " + std::to_string(Places) +
        "; __transver_away = 1; " + Leave + " " + place(Places) +
        ": __transver_away = 0; }");
  }
  /// Adds what leads control, or may never come back.
  void control(std::string Text) { turn(), add(std::move(Text)); }
  void step(std::string Text, Notice How) {
    if (How == Notice::Takes || How == Notice::Both)
      turn();
    add(std::move(Text));
    IsDue |= IsActive && (How == Notice::Gives || How == Notice::Both);
  }
  Notice noticeOf(const clang::Expr *LValue) const {
    return !IsLibrary && P.isShared(LValue) ? Notice::Both : Notice::None;
  }

  // Variables.

  const std::string &nameOf(const clang::VarDecl &V) {
    std::string &Name = Names[&V];
    return Name.empty() ? Name = Unit.Fresh.fresh("v_" + V.getName().str())
                        : Name;
  }
  bool isOnHeap(const void *Object) const { return P.escapes(Object); }
  std::string use(const void *Object, const std::string &Name) const {
    return isOnHeap(Object) ? "(*" + Name + Self + ")" : Name + Self;
  }
  static std::string allocate(const std::string &Block,
                              const std::string &Times = "") {
    return "{ " + Block + " = (void *)malloc(" + Times + "sizeof *" + Block +
           "); __VERIFIER_assume(" + Block + " != 0); }";
  }

  /// Declares a variable or a literal, and gives it Init, or no value.
  void define(const void *Object, clang::QualType T, const std::string &Name,
              const std::optional<std::string> &Init, bool IsDeclared = false) {
    if (!IsDeclared)
      declare(Object, T, Name);
    const std::string To = use(Object, Name);
    if (!Init &&
        (isOnHeap(Object) || llvm::StringRef(Name).contains("___transver_")))
      return;
    if (Init && T->isScalarType() && Init->front() != '{')
      return add(To + " = " + *Init + ";");
    // An array can be assigned as a member.
    const std::string Whole = "struct __transver_whole";
    if (T->isArrayType())
      add("{ " + Whole + " { " + Spelled.declare(T, "all") +
          "; } __transver_new" + (Init ? " = { " + *Init + " }" : "") + "; *(" +
          Whole + " *)&" + To + " = __transver_new; }");
    else
      add("{ " + Spelled.declare(T, "__transver_new") +
          (Init ? " = " + *Init : "") + "; " + To + " = __transver_new; }");
  }
  void declare(const void *Object, clang::QualType T, const std::string &Name,
               bool IsAhead = false) {
    const bool Lasts = IsMain && Scopes.size() == 1 && !F.Exits;
    const std::string Block = Name + Self;
    std::string Text =
        "static " +
        Spelled.declare(T, isOnHeap(Object) ? "(*" + Name + Each + ")"
                                            : Name + Each) +
        ";";
    if (isOnHeap(Object) && Lasts)
      Text += " static " + Spelled.declare(T, Name + "_itself") + ";";
    // A literal outlives the braces that are written around a part of its statement.
    if (IsAhead)
      Out.insert(Out.begin() + Scopes.back().Statement, {At, Text});
    else
      add(Text);
    if (!isOnHeap(Object))
      return;
    if (Lasts)
      return add(Block + " = &" + Name + "_itself;");
    UsesHeap = true;
    add((IsAhead || F.FirstLabel != Plan::Many ? "if (!" + Block + ") " : "") +
        allocate(Block));
    Scopes.back().Blocks.push_back(Block);
  }
  /// What ends the variables of all scopes but the first Staying.
  std::string release(size_t Staying) const {
    std::string Text;
    for (const Scope &S : llvm::drop_begin(Scopes, Staying))
      for (const std::string &Block : S.Blocks)
        Text += "free((void *)" + Block + "); " + Block + " = 0; ";
    return Text;
  }
  void endScopes(size_t Staying) {
    if (std::string Text = release(Staying); !Text.empty())
      step(std::move(Text), IsLibrary ? Notice::None : Notice::Both);
  }
  void leave(const std::string &Return) {
    // (Behind main's return nobody has a turn any more.)
    if (!IsMain)
      endScopes(0);
    // The end of a thread only gives.
    IsDue &= F.IsCalled || IsMain;
    control(Return);
  }

  /// A new variable for the value of E.
  std::string temporary(const clang::Expr *E, clang::QualType T = {}) {
    if (T.isNull())
      T = Unit.Context.isPromotableBitField(const_cast<clang::Expr *>(E));
    if (T.isNull())
      T = E->getType();
    if (const auto *Atomic = T->getAs<clang::AtomicType>())
      T = Atomic->getValueType();
    const std::string Name = Unit.Fresh.fresh("s");
    add("static " + Spelled.declare(T, Name + Each) + ";");
    return Name + Self;
  }
  /// Does Operation, which is E, as a step; its value.
  std::string perform(const clang::Expr *E, const std::string &Operation,
                      Notice How, bool IsUsed) {
    IsUsed &= !E->getType()->isVoidType();
    const std::string Result = IsUsed ? temporary(E) : Nothing;
    step(IsUsed ? Result + " = (" + Operation + ");" : Operation + ";", How);
    return Result;
  }

  LoweredUnit &Unit;
  const Plan &P;
  const Plan::Function &F;
  Spelling &Spelled;
  const bool IsLibrary, IsMain;
  const std::string Each;
  std::string Leave = "return;";
  std::vector<std::pair<TokenIndex, std::string>> Out; ///< on the token's line
  TokenIndex At = 0;
  unsigned Places = 0;   ///< at which it can be entered again
  bool IsActive = false; ///< there may be other threads
  bool IsDue = false;    ///< there has been a step since the last turn
  std::vector<Scope> Scopes;
  std::map<const clang::VarDecl *, std::string> Names;
};

} // namespace transver::threads

#endif
