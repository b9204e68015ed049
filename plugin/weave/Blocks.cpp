//===- Blocks.cpp - Sets of blocks of memory as C text --------------------===//

#include "weave/Blocks.h"
#include "automaton/Monitors.h"
#include "support/Types.h"
#include "weave/Arrays.h"
#include "weave/Names.h"
#include "weave/NativeRuntime.h"
#include "weave/Strays.h"
#include "weave/Watched.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

// In all texts `@` is the name of the set, `WORD` the type of an address as a
// number, `ROOM` the length of a table, and `CHOICE` a function that returns any
// truth value; `ASKED(block)` says which one is lost, if somebody wants to know.
// Of what is `OWN` each thread has one.

/// What was never added may be a block of somebody else's, as of the C library, if it
/// is neither on the stack nor in a variable. (Only programs that run ask.)
#define MAY_BE_OTHERS                                                          \
  "extern char __executable_start[], _end[]; static int @_may_be_others(WORD " \
  "at) { return at + (1 << 20) < (WORD)__builtin_frame_address(0) && at - "    \
  "(WORD)__executable_start >= (WORD)(_end - __executable_start); } "

/// One guessed address.
constexpr const char *OneGuess = R"(
static WORD @_guess; static int @_guessed = 0, @_has_it = 0;
static int @_is(WORD at) { if (!@_guessed) { @_guessed = 1; @_guess = (WORD)ADDRESS(); } return at == @_guess; }
)";
/// The same where others allocate, too.
constexpr const char *LateGuess = R"(
static int @_was_added = 0;
)";
constexpr const char *LateGuessAdd =
    "static void @_ADD(void *at, WORD size) { (void)size; if (@_is((WORD)at)) "
    "@_has_it = @_was_added = 1; }";
constexpr const char *LateGuessHas =
    MAY_BE_OTHERS "static int @_HAS(WORD at) { return !@_is(at) || @_has_it || "
                  "(!@_was_added && @_may_be_others(at)); }";
constexpr const char *OneGuessAdd =
    "static void @_ADD(void *at, WORD size) { (void)size; if (@_is((WORD)at)) "
    "@_has_it = 1; }";
constexpr const char *OneGuessRemove =
    "static void @_REMOVE(WORD at) { if (@_is(at)) @_has_it = 0; }";
constexpr const char *OneGuessHas =
    "static int @_HAS(WORD at) { return !@_is(at) || @_has_it; }";

/// One block, chosen where it is added. It is followed when it is removed, too,
/// until another one takes its place.
constexpr const char *OneBlock = R"(
static WORD @_at, @_size; static int @_chosen = 0, @_gone = 0;
)";
constexpr const char *OneBlockAdd =
    "static void @_ADD(void *at, WORD size) { if (@_chosen && @_gone && "
    "((WORD)at - @_at < @_size || @_at - (WORD)at < size)) @_chosen = 0; if "
    "(!@_chosen && __VERIFIER_nondet_bool()) { @_chosen = 1; @_gone = 0; @_at "
    "= "
    "(WORD)at; @_size = size; } }";
constexpr const char *OneBlockRemove =
    "static void @_REMOVE(WORD at) { if (@_chosen && at == @_at) @_gone = 1; }";
constexpr const char *OneBlockWithin =
    "static int @_WITHIN(WORD base, WORD at, WORD size) { if (!@_chosen || "
    "!(base - @_at <= @_size || at - @_at < @_size || at + size - 1 - @_at < "
    "@_size)) return 1; return !@_gone && size <= @_size && at - @_at <= "
    "@_size "
    "- size; }";

/// The same of each block, for who runs the program. A new one takes the place of
/// whatever was there: the library may have released it.
constexpr const char *EachBlock = R"(
static struct { WORD at, size; int gone; } @_block[ROOM]; static unsigned @_n = 0;
)";
constexpr const char *EachBlockAdd =
    "static void @_ADD(void *at, WORD size) { unsigned i = 0; while (i < @_n) "
    "if ((WORD)at - @_block[i].at < @_block[i].size || "
    "@_block[i].at - (WORD)at < size) @_block[i] = @_block[--@_n]; else i++; "
    "if (@_n < ROOM) { @_block[@_n].at = (WORD)at; @_block[@_n].size = size; "
    "@_block[@_n++].gone = 0; } }";
constexpr const char *EachBlockRemove =
    "static void @_REMOVE(WORD at) { unsigned i; for (i = 0; i < @_n; i++) if "
    "(@_block[i].at == at) @_block[i].gone = 1; }";
constexpr const char *EachBlockHas = MAY_BE_OTHERS
    "static int @_HAS(WORD at) { unsigned i; for (i = 0; i < @_n; i++) if "
    "(@_block[i].at == at) return !@_block[i].gone; return "
    "@_may_be_others(at); }";
constexpr const char *EachBlockWithin =
    "static int @_WITHIN(WORD base, WORD at, WORD size) { unsigned i; for (i = "
    "0; i < @_n; i++) if ((base - @_block[i].at <= @_block[i].size || at - "
    "@_block[i].at < @_block[i].size || at + size - 1 - @_block[i].at < "
    "@_block[i].size) && (@_block[i].gone || size > @_block[i].size || at - "
    "@_block[i].at > @_block[i].size - size)) return 0; return 1; }";

/// Nothing is followed, as the verifier knows what is valid: it is asked.
constexpr const char *NothingAdd =
    "static void @_ADD(void *at, WORD size) { (void)at; (void)size; }";
constexpr const char *NothingRemove =
    "static void @_REMOVE(WORD at) { (void)at; }";

/// A table. Pointers stay pointers, which verifiers can follow.
constexpr const char *Table = R"(
static struct { char *at; WORD size; int kept, reached; } @_block[ROOM]; static unsigned @_n = 0; static int @_full = 0;
)";
/// A function that allocates may have a body that does: a block is there once.
constexpr const char *TableAdd =
    "static void @_ADD(void *at, WORD size) { unsigned i; for (i = 0; i < @_n; "
    "i++) if ((WORD)@_block[i].at == (WORD)at) break; if (i == ROOM) { @_full "
    "= "
    "1; return; } @_block[i].at = (char *)at; @_block[i].size = size; "
    "@_block[i].kept = 0; @_block[i].reached = 0; if (i == @_n) @_n++; }";
constexpr const char *TableRemove =
    "static void @_REMOVE(WORD at) { unsigned i; for (i = 0; i < @_n; i++) if "
    "((WORD)@_block[i].at == at) { @_n--; @_block[i] = @_block[@_n]; return; } "
    "}";
constexpr const char *TableHas =
    "static int @_HAS(WORD at) { unsigned i; for (i = 0; i < @_n; i++) if "
    "((WORD)@_block[i].at == at) return 1; return @_full; }";
constexpr const char *TableKeep =
    "static void @_KEEP(WORD at) { unsigned i; for (i = 0; i < @_n; i++) if "
    "(at - (WORD)@_block[i].at <= @_block[i].size) @_block[i].kept = 1; }";
/// The places where the search begins: those for good (static variables of
/// functions), and those of activations, each with a null before it.
constexpr const char *TableRoots = R"(
static struct @_range { const volatile void *at; WORD size; } @_root[ROOM]; static unsigned @_roots = 0;
static OWN struct @_range @_frame[ROOM];
static OWN unsigned @_frames;
static void @_scan(const volatile void *p, WORD size);
static void @_globals(void);
)";
constexpr const char *TableLost =
    "static int @_LOST(void) { unsigned i; int again = 1; if (@_full) return "
    "0; for (i = 0; i < @_n; i++) @_block[i].reached = @_block[i].kept; "
    "@_globals(); for (i = 0; i < @_roots; i++) @_scan(@_root[i].at, "
    "@_root[i].size); for (i = 0; i < @_frames; i++) if (@_frame[i].at) "
    "@_scan(@_frame[i].at, @_frame[i].size); while (again) { again = 0; for (i "
    "= 0; i < @_n; i++) if (@_block[i].reached == 1) { @_block[i].reached = 2; "
    "again = 1; @_scan(@_block[i].at, @_block[i].size); } } for (i = 0; i < "
    "@_n; i++) if (!@_block[i].reached) { ASKED(@_block[i].at)return 1; } "
    "return 0; }";
constexpr const char *TableScan =
    "static void @_scan(const volatile void *p, WORD size) { WORD k; unsigned "
    "i; for (k = 0; k + sizeof(void *) <= size; k += sizeof(void *)) { WORD v "
    "= (WORD)*(void *const volatile *)((const volatile char *)p + k); for (i = "
    "0; i < @_n; i++) if (!@_block[i].reached && v - (WORD)@_block[i].at <= "
    "@_block[i].size) @_block[i].reached = 1; } }";
constexpr const char *TableRoot =
    "static void @_ROOT(const volatile void *p, WORD size) { unsigned i; for "
    "(i = 0; i < @_roots; i++) if (@_root[i].at == p) return; if (@_roots == "
    "ROOM) { @_full = 1; return; } @_root[@_roots].at = p; "
    "@_root[@_roots].size = size; @_roots++; }";
constexpr const char *TablePush =
    "static void @_PUSH(const volatile void *p, WORD size) { unsigned i; for "
    "(i = @_frames; p && i > 0 && @_frame[i - 1].at; i--) if (@_frame[i - "
    "1].at == p) { @_frame[i - 1].size = size; return; } if (@_frames == ROOM) "
    "{ @_full = 1; return; } @_frame[@_frames].at = p; @_frame[@_frames].size "
    "= size; @_frames++; }";
constexpr const char *TableLeave =
    "static void @_LEAVE(void) { while (@_frames > 0 && @_frame[@_frames - "
    "1].at) @_frames--; if (@_frames > 0) @_frames--; }";

/// CBMC takes any value from a function that is called so. Unlike an input it is
/// not in the trace, from which the program is run without such choices.
constexpr const char *CBMCChoice = "nondet_transver_choice";
constexpr const char *CBMCAddress = "nondet_transver_address";

/// One block, until it is removed.
constexpr const char *Owned = R"(
static WORD @_at = 0, @_size; static int @_kept = 0;
)";
constexpr const char *OwnedAdd =
    "static void @_ADD(void *at, WORD size) { if "
    "(@_at == (WORD)at) @_size = size; else if (!@_at && CHOICE()) { @_at = "
    "(WORD)at; @_size = size; @_kept = 0; } }";
constexpr const char *OwnedRemove =
    "static void @_REMOVE(WORD at) { if (@_at == at) @_at = 0; }";
constexpr const char *OwnedKeep =
    "static void @_KEEP(WORD at) { if (at - @_at <= @_size) @_kept = 1; }";
constexpr const char *OwnedLost = R"(
static int @_globals(void);
static int @_LOST(void) { return @_at && !@_kept && !@_globals(); }
)";

/// What functions give of which nothing is known may point to that block: the first few
/// that are kept as soon as they are added. (Who is not among them holds nothing.)
constexpr unsigned MostHolders = 8;
constexpr const char *Holders = R"(
static struct { void **at; WORD size; } @_last, @_holder[8]; static unsigned @_holders = 0;
)";
constexpr const char *HolderAdd =
    "static void @_ADD_TOO(void *at, WORD size) { @_last.at = (void **)at; "
    "@_last.size = size; @_ADD(at, size); }";
constexpr const char *HolderKeep =
    "static void @_KEEP_TOO(WORD at) { if (at && at == (WORD)@_last.at && "
    "@_holders < 8) @_holder[@_holders++] = @_last; @_last.at = 0; @_KEEP(at); "
    "}";
constexpr const char *HolderRemove =
    "static void @_drop(WORD at);\n"
    "static void @_REMOVE_TOO(WORD at) { @_drop(at); @_REMOVE(at); }";

/// For execution; `SET` is `@` there.
constexpr const char *Hash =
#include "transver/all-blocks.inc"
    ;

constexpr const char *Sorted =
#include "transver/sorted-blocks.inc"
    ;

bool asks(const CExpr &E, StringRef Word) {
  if (E.K == CExpr::Kind::Call && E.Operands[0]->K == CExpr::Kind::Name &&
      E.Operands[0]->Text == Word)
    return true;
  return llvm::any_of(E.Operands,
                      [&](const auto &Part) { return asks(*Part, Word); });
}

/// Whether E reads one of the automaton's own variables.
bool reads(const CExpr &E, llvm::ArrayRef<Local> Locals) {
  return (E.K == CExpr::Kind::Name &&
          llvm::any_of(Locals,
                       [&](const Local &L) { return L.Name == E.Text; })) ||
         llvm::any_of(E.Operands,
                      [&](const auto &Part) { return reads(*Part, Locals); });
}

bool asks(const CStmt &S, StringRef Word) {
  return (S.Expr && asks(*S.Expr, Word)) ||
         llvm::any_of(S.Children,
                      [&](const auto &Part) { return asks(*Part, Word); });
}

} // namespace

bool asks(const Action &Act, StringRef Word) {
  return (Act.Expr && asks(*Act.Expr, Word)) ||
         (Act.Body && asks(*Act.Body, Word));
}

bool asks(const Automaton &A, StringRef Word) {
  return llvm::any_of(A.States, [&](const State &S) {
    return llvm::any_of(S.Transitions, [&](const Transition &T) {
      return llvm::any_of(T.Actions,
                          [&](const Action &Act) { return asks(Act, Word); });
    });
  });
}

bool asksForLost(const Automaton &A) { return asks(A, "LOST"); }

bool Blocks::forgetsAll(const Automaton &A) const {
  // Each reaction is a step then, and the run that repeats an alarm must count the same.
  if (Unit.Opts.Avoids & AvoidThreads)
    return false;
  return (isWatched() || (Unit.knowsValid() && !asks(A, "HAS"))) &&
         !A.BlockSets.empty() && !asks(A, "LOST") &&
         llvm::none_of(A.States, [&](const State &S) {
           return llvm::any_of(S.Transitions, [&](const Transition &T) {
             return llvm::any_of(T.Actions, [&](const Action &Act) {
               return Act.K != Action::Kind::Do && Act.Expr &&
                      reads(*Act.Expr, A.Locals);
             });
           });
         });
}

bool Blocks::followsOne() const {
  return Unit.Opts.Blocks == 1 && Unit.Opts.Prof != Profile::Native &&
         !Unit.Opts.Explain;
}

bool Blocks::anyLost() const {
  return llvm::any_of(Unit.Automata,
                      [](const Automaton *A) { return asksForLost(*A); });
}

std::string Blocks::word() const { return Unit.AddressType; }

std::string Blocks::fill(StringRef Text, const Set &S) const {
  std::string Out;
  while (!Text.empty()) {
    // The words are looked up where they stand only.
    if (Text.consume_front("@") || Text.consume_front("SET")) {
      Out += S.Stem;
    } else if (Text.consume_front("WORD")) {
      Out += word();
    } else if (Text.consume_front("OWN ")) {
      Out += takesTurns() ? "__thread " : "";
    } else if (Text.consume_front("SIZE")) {
      Out += typeName(Unit.Context.getSizeType(), Unit.Context);
    } else if (Text.consume_front("ASKED")) {
      size_t End = Text.find(')') + 1;
      const std::string Number = explainInteger(false, Unit.Context);
      if (Unit.Opts.Explain)
        Out += "extern void __transver_asked(" + Number +
               "); __transver_asked((" + Number + ")(" + word() + ")" +
               fill(Text.take_front(End), S) + "); ";
      Text = Text.drop_front(End);
    } else if (Text.consume_front("ROOM")) {
      // What explains is run, and judges what was found in other texts.
      constexpr unsigned RoomToRun = 1000;
      Out += std::to_string(Unit.Opts.Explain || Unit.Opts.ChoosesNothing
                                ? RoomToRun
                                : Unit.Opts.Blocks);
    } else if (Text.consume_front("ADDRESS")) {
      Out += Unit.Opts.Prof == Profile::CBMC ? CBMCAddress
                                             : "__VERIFIER_nondet_ulong";
    } else if (Text.consume_front("CHOICE")) {
      Out += Unit.Opts.Prof == Profile::CBMC ? CBMCChoice
                                             : "__VERIFIER_nondet_bool";
    } else {
      size_t Next = std::min(Text.find_first_of("@WSRACO", 1), Text.size());
      Out += Text.take_front(Next);
      Text = Text.drop_front(Next);
    }
  }
  return Out;
}

Blocks::Kind Blocks::kindOf(const Automaton &A) const {
  return asksForLost(A) ? followsOne() ? Kind::Owned : Kind::Table
         : asks(A, "WITHIN") && Unit.knowsValid() ? Kind::Known
         : Unit.Opts.ChoosesNothing               ? Kind::EachBlock
         : asks(A, "WITHIN")                      ? Kind::OneBlock
                                                  : Kind::OneGuess;
}

bool Blocks::missesArrays(const Automaton &A) const {
  return Unit.Opts.Prof != Profile::Native && !isWatched() &&
         kindOf(A) == Kind::OneBlock &&
         llvm::is_contained(A.Native, MonitorsHeap);
}

bool Blocks::hasHolders() const {
  return functionNamed("__world_hands", Unit.Context);
}

Blocks::Set &Blocks::get(unsigned Index, StringRef Name) {
  for (Set &S : Sets)
    if (S.Automaton == Index && S.Name == Name)
      return S;
  const Automaton &A = *Unit.Automata[Index];
  Sets.push_back({Index, Name.str(),
                  Unit.Fresh.fresh(A.Name + "_" + Name.str()), kindOf(A)});
  return Sets.back();
}

void Blocks::declare(Set &S) {
  if (S.Declared)
    return;
  S.Declared = true;
  if (Unit.Opts.Prof == Profile::Native)
    return;
  if (S.K == Kind::Known) {
    Unit.Shared.line("extern int " + std::string(ValidMemory) +
                     "(const void *, " + word() + ");");
    return;
  }
  const bool IsCBMC = Unit.Opts.Prof == Profile::CBMC;
  Unit.UsesNondetAddress |= S.K == Kind::OneGuess && !IsCBMC;
  Unit.UsesNondet |= S.K == Kind::OneBlock || S.K == Kind::Owned;
  if (S.K == Kind::Owned && IsCBMC)
    Unit.Shared.line("extern int " + std::string(CBMCChoice) + "(void);");
  if (S.K == Kind::OneGuess && IsCBMC)
    Unit.Shared.line("extern unsigned long " + std::string(CBMCAddress) +
                     "(void);");
  if (S.K == Kind::Table)
    Unit.Report.addDoubt(S.Automaton, "paths with more blocks than the table "
                                      "has are not judged");
  if (S.K == Kind::Owned)
    Unit.Report.addAlarmDoubt(S.Automaton, "nothing else points to the block");
  llvm::SmallVector<StringRef, 4> Lines;
  std::string Text = fill(S.K == Kind::Table       ? Table
                          : S.K == Kind::Owned     ? Owned
                          : S.K == Kind::OneBlock  ? OneBlock
                          : S.K == Kind::EachBlock ? EachBlock
                                                   : OneGuess,
                          S);
  if (S.K == Kind::Owned && hasHolders())
    Text += fill(Holders, S).substr(1);
  if (S.K == Kind::OneGuess && Unit.Opts.OthersAllocate)
    Text += fill(LateGuess, S).substr(1);
  StringRef(Text).trim().split(Lines, '\n');
  for (StringRef Line : Lines)
    Unit.Shared.line(Line);
}

std::string Blocks::function(unsigned Automaton, StringRef Name,
                             StringRef Word) {
  for (const Known &K : Functions)
    if (K.Automaton == Automaton && K.Word == Word && K.Set == Name)
      return K.Function;
  Functions.push_back(
      {Automaton, Name.str(), Word.str(), define(Automaton, Name, Word)});
  return Functions.back().Function;
}

std::string Blocks::define(unsigned Automaton, StringRef Name, StringRef Word) {
  if (isWatched())
    return Watched::function(Word);
  Set &S = get(Automaton, Name);
  if (Word != "LOST" || !(neverLoses() || takesTurns()))
    return define(S, Word);
  if (!Unit.Opts.WaitsAreErrors || neverLoses())
    Unit.Report.addDoubt(Automaton,
                         "what the variables of threads point to is not known");
  if (neverLoses()) {
    Unit.Shared.line(fill("static int @_never(void) { return 0; }", S));
    return S.Stem + "_never";
  }
  define(S, Word);
  Unit.Shared.line(fill("extern int __transver_is_alone(void); static int "
                        "@_at_last(void) { return __transver_is_alone() && "
                        "@_LOST(); }",
                        S));
  return S.Stem + "_at_last";
}

std::string Blocks::define(Set &S, StringRef Word) {
  const unsigned Automaton = S.Automaton;
  declare(S);
  std::string Function = S.Stem + "_" + Word.str();
  if (Word == "WITHIN" && S.K == Kind::OneBlock)
    if (const std::string Why = whyStray(Unit.Context); !Why.empty())
      Unit.Report.addDoubt(Automaton, Why);
  if (Unit.Opts.Prof == Profile::Native)
    return Function;
  if (Word == "WITHIN" && S.K == Kind::Known)
    return ValidMemory;
  auto Define = [&](const char *Lines) {
    llvm::SmallVector<StringRef, 4> All;
    std::string Text = fill(Lines, S);
    StringRef(Text).trim().split(All, '\n');
    for (StringRef Line : All)
      Unit.Shared.line(Line);
    return Function;
  };
  if (S.K == Kind::Owned && hasHolders() && Word != "LOST") {
    Define(Word == "ADD" ? OwnedAdd : Word == "KEEP" ? OwnedKeep : OwnedRemove);
    Define(Word == "ADD"    ? HolderAdd
           : Word == "KEEP" ? HolderKeep
                            : HolderRemove);
    return Function + "_TOO";
  }
  if (S.K == Kind::Owned)
    return Define(Word == "ADD"      ? OwnedAdd
                  : Word == "REMOVE" ? OwnedRemove
                  : Word == "KEEP"   ? OwnedKeep
                                     : OwnedLost);
  if (S.K == Kind::EachBlock)
    return Define(Word == "ADD"      ? EachBlockAdd
                  : Word == "REMOVE" ? EachBlockRemove
                  : Word == "HAS"    ? EachBlockHas
                                     : EachBlockWithin);
  if (Word == "LOST" || Word == "ROOT" || Word == "PUSH" || Word == "LEAVE")
    Define(TableRoots);
  auto Of = [&](const char *InTable, const char *InBlock, const char *InGuess,
                const char *IfKnown) {
    return S.K == Kind::Table      ? InTable
           : S.K == Kind::OneBlock ? InBlock
           : S.K == Kind::Known    ? IfKnown
                                   : InGuess;
  };
  const bool IsLate = Unit.Opts.OthersAllocate;
  const char *Text =
      Word == "ADD" ? Of(TableAdd, OneBlockAdd,
                         IsLate ? LateGuessAdd : OneGuessAdd, NothingAdd)
      : Word == "REMOVE"
          ? Of(TableRemove, OneBlockRemove, OneGuessRemove, NothingRemove)
      : Word == "HAS"
          ? Of(TableHas, nullptr, IsLate ? LateGuessHas : OneGuessHas, nullptr)
      : Word == "WITHIN" ? Of(nullptr, OneBlockWithin, nullptr, nullptr)
      : Word == "KEEP"   ? Of(TableKeep, nullptr, nullptr, nullptr)
      : Word == "LOST"   ? TableLost
      : Word == "ROOT"   ? TableRoot
      : Word == "PUSH"   ? TablePush
                         : TableLeave;
  if (!Text)
    return {}; // nobody asks
  Unit.Shared.line(fill(Text, S));
  if (Word == "WITHIN" && Beside && missesArrays(*Unit.Automata[Automaton]))
    return Beside->beside(Function);
  return Function;
}

llvm::ArrayRef<std::string> Blocks::rootFunctions(StringRef Word) {
  auto [Found, New] = RootFunctions.try_emplace(Word);
  if (New)
    for (unsigned A = 0; A < Unit.Automata.size(); ++A)
      if (asksForLost(*Unit.Automata[A]))
        for (const BlockSet &B : Unit.Automata[A]->BlockSets)
          Found->second.push_back(function(A, B.Name, Word));
  return Found->second;
}

std::vector<std::string> Blocks::prologue() {
  std::vector<std::string> Texts;
  if (Unit.Opts.Prof == Profile::Native)
    for (const Set &S : Sets)
      Texts.push_back(
          StringRef(fill(StringRef(S.K == Kind::OneBlock ? Sorted : Hash)
                             .split("*/")
                             .second,
                         S))
              .trim()
              .str());
  return Texts;
}

/// An array of pointers is looked at as far as costs little.
static constexpr uint64_t WordsLookedAt = 8;

std::vector<std::string> Blocks::epilogue(llvm::ArrayRef<Global> Globals) {
  std::vector<std::string> Texts;
  bool IsNative = Unit.Opts.Prof == Profile::Native;
  for (const Set &S : Sets) {
    if (S.K == Kind::Owned) {
      std::string Body = "static int @_globals(void) { return 0";
      for (const Global &G : Globals)
        for (uint64_t I = 0; I < std::min(G.Words, WordsLookedAt); ++I)
          Body += " || (WORD)((void *const volatile *)&" + G.Name + ")[" +
                  std::to_string(I) + "] - @_at <= @_size";
      std::string Drop = "static void @_drop(WORD at) { if (at == "
                         "(WORD)@_last.at) @_last.at = 0;";
      for (unsigned H = 0; hasHolders() && H < MostHolders; ++H) {
        const std::string Own = "@_holder[" + std::to_string(H) + "]";
        Drop += " if ((WORD)" + Own + ".at == at) " + Own + ".size = 0;";
        for (uint64_t I = 0; I < WordsLookedAt; ++I)
          Body += " || (" + Own + ".size >= " + std::to_string(I + 1) +
                  " * sizeof(void *) && (WORD)" + Own + ".at[" +
                  std::to_string(I) + "] - @_at <= @_size)";
      }
      Texts.push_back(fill(Body + "; }", S));
      if (Unit.Shared.knows(fill("static void @_drop(WORD at);", S)))
        Texts.push_back(fill(Drop + " }", S));
    }
    if (S.K != Kind::Table)
      continue;
    std::string Body = "static void @_globals(void) { ";
    for (const Global &G : Globals)
      Body += "@_scan(&" + G.Name + ", sizeof " + G.Name + "); ";
    Body += "}";
    if (IsNative)
      Body += "\n__attribute__((constructor)) static void @_register(void) { "
              "static struct @_unit unit; unit.globals = @_globals; unit.next "
              "= @_units; @_units = &unit; }";
    else if (Unit.Shared.knows(fill(TableLost, S)))
      Texts.push_back(fill(TableScan, S));
    else
      continue;
    Texts.push_back(fill(Body, S));
  }
  return Texts;
}

} // namespace transver
