//===- Blocks.cpp - Ghost sets of memory blocks ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Blocks.h"
#include "automaton/Monitors.h"
#include "product/Nodes.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "weave/discharge/UntrackedPointers.h"
#include "weave/ghost/Arrays.h"
#include "weave/ghost/Watched.h"
#include "weave/runtime/NativeRuntime.h"
#include "weave/unit/Names.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

constexpr c::Fixed OneGuessC{
#include "transver/one-guess.inc"
};
constexpr c::Fixed LateGuessC{
#include "transver/late-guess.inc"
};
constexpr c::Fixed OneBlockC{
#include "transver/one-block.inc"
};
constexpr c::Fixed EachBlockC{
#include "transver/each-block.inc"
};
constexpr c::Fixed KnownC{
#include "transver/known-blocks.inc"
};
constexpr c::Fixed TableC{
#include "transver/table-of-blocks.inc"
};
constexpr c::Fixed SharedGlobalsC{
#include "transver/shared-globals.inc"
};
constexpr c::Fixed OwnedC{
#include "transver/owned-block.inc"
};
constexpr c::Fixed AllBlocksC{
#include "transver/all-blocks.inc"
};
constexpr c::Fixed SortedC{
#include "transver/sorted-blocks.inc"
};

/// The functions with which the instrumentation makes nondeterministic choices
/// under CBMC, which treats any undefined function named `nondet_*` as
/// nondeterministic. Unlike program inputs, their results are not extracted
/// from a counterexample trace, because replaying the counterexample does not
/// need them.
constexpr const char *CBMCChoice = "nondet_transver_choice";
constexpr const char *CBMCAddress = "nondet_transver_address";

/// If the leak check tracks only a single allocation, it searches at most this
/// many memory blocks owned by the C library for pointers to that allocation.
constexpr unsigned MaxHolders = 8;
/// If the leak check tracks only a single allocation, it examines at most this
/// many pointer-sized words of each global variable or library-owned block.
constexpr uint64_t MaxScannedWords = 8;

/// The words that one iteration of the leak search examines, if it is unrolled.
constexpr unsigned Stride = 16;
/// How much of an object it examines if the size is not constant, and at most.
constexpr uint64_t UsualBytes = 256, MaxBytes = 16384;

constexpr const char *TableMayOverflow =
    "paths with more live allocations than the table can hold are not checked";

bool hasHolders(const UnitWeave &Unit) {
  return functionNamed("__model_hands", Unit.Context);
}

/// Returns the substitutions for the placeholders in the C templates
/// (weave/runtime) that implement the set named \p Stem.
SmallVector<c::Substitution, 12> holesOfSet(const std::string &Stem,
                                            bool IsSequentialized,
                                            const UnitWeave &Unit) {
  const Options &Opts = Unit.Opts;
  const bool IsCBMC = Opts.Prof == Profile::CBMC;
  // Output that is executed to confirm a counterexample can afford a large
  // table.
  constexpr unsigned ReplayTableSize = 2000;
  SmallVector<c::Substitution, 12> Substitutions = {
      {"SET", Stem},
      {"LINKAGE", Unit.IsOpen ? WeakVariable : "static"},
      {"WORD", Unit.AddressType},
      {"SIZE", typeName(Unit.Context.getSizeType(), Unit.Context)},
      {"OWN", IsSequentialized ? "__thread" : ""},
      {"ROOM",
       Opts.Explain || Opts.ChoosesNothing ? ReplayTableSize : Opts.Blocks},
      {"ADDRESS", IsCBMC ? CBMCAddress : "__VERIFIER_nondet_ulong"},
      {"CHOICE", IsCBMC ? CBMCChoice : "__VERIFIER_nondet_bool"},
      {"VALID", ValidMemory},
      {"HOLDERS", MaxHolders},
      {"STRIDE", Opts.mayUseMacros() ? Stride : 1},
      {"ASKED", Opts.Explain
                    ? c::statements("extern void __transver_asked($0); "
                                    "__transver_asked(($0)($1)($2_$3));",
                                    explainInteger(false, Unit.Context),
                                    Unit.AddressType, Stem,
                                    Unit.isNative() ? "sorted[i]->at" : "at[i]")
                    : Code()}};
  Substitutions.push_back(
      {"OTHERS", c::list(LateGuessC.lines("others", Substitutions), " ")});
  return Substitutions;
}

/// Returns the sizes in bytes of the largest allocation and the largest local
/// variable. \p Otherwise stands for each size that is not constant.
///
/// A search without a loop has a fixed reach. These sizes make it cover the
/// objects whose sizes are constant, and no more, since a verifier pays for
/// each word.
std::pair<uint64_t, uint64_t> findLargestObjects(const ASTContext &Context,
                                                 uint64_t Otherwise) {
  uint64_t Block = 0, Variable = 0;
  const auto SizeOf = [&](const CallExpr &Call, unsigned First, unsigned Last) {
    uint64_t Product = 1;
    for (unsigned I = First; I <= Last; ++I) {
      Expr::EvalResult Factor;
      if (I >= Call.getNumArgs() ||
          !Call.getArg(I)->EvaluateAsInt(Factor, Context))
        return Otherwise;
      Product *= Factor.Val.getInt().getLimitedValue(UINT32_MAX);
    }
    return Product;
  };
  const auto Visit = [&](const Stmt *S) {
    for (const VarDecl *V : variablesDeclaredBy(S))
      if (!V->getType()->isIncompleteType())
        Variable = std::max<uint64_t>(
            Variable,
            V->getType()->isConstantSizeType()
                ? Context.getTypeSizeInChars(V->getType()).getQuantity()
                : Otherwise);
    const auto *Call = dyn_cast<CallExpr>(S);
    const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
    if (!F)
      return;
    Block = std::max(Block,
                     has(*F, Trait::SizedBy1)      ? SizeOf(*Call, 0, 0)
                     : has(*F, Trait::SizedBy2)    ? SizeOf(*Call, 1, 1)
                     : has(*F, Trait::SizedByBoth) ? SizeOf(*Call, 0, 1)
                     : !F->hasBody() && (has(*F, Trait::AllocatesAt1) ||
                                         (F->getReturnType()->isPointerType() &&
                                          externalOf(*F) != External::Pure))
                         ? Otherwise
                         : 0);
  };
  for (const FunctionDecl *F : definedFunctions(Context))
    forEachIn(F->getBody(), Visit);
  return {Block, Variable};
}

/// Returns true if \p Root reads one of the automaton variables \p Locals.
bool reads(const CExpr &Root, llvm::ArrayRef<Local> Locals) {
  return hasNode(Root, [&](const CExpr &E) {
    return E.K == CExpr::Kind::Name &&
           llvm::any_of(Locals,
                        [&](const Local &L) { return L.Name == E.Text; });
  });
}

} // namespace

bool usesBuildingBlock(const Action &Act, StringRef Keyword) {
  const auto IsCall = [&](const CExpr &E) { return calleeName(&E) == Keyword; };
  return llvm::any_of(expressionsOf(Act),
                      [&](const CExpr *E) { return hasNode(*E, IsCall); });
}

bool usesBuildingBlock(const Automaton &A, StringRef Keyword) {
  return A.anyTransition([&](const Transition &T) {
    return llvm::any_of(T.Actions, [&](const Action &Act) {
      return usesBuildingBlock(Act, Keyword);
    });
  });
}

bool checksLeaks(const Automaton &A) { return usesBuildingBlock(A, "LOST"); }

bool Blocks::canDropUpdates(const Automaton &A) const {
  // With threads, each update is a scheduling point. Replaying a counterexample
  // needs the same scheduling points in every output profile.
  if (Unit.Opts.Avoids & AvoidThreads)
    return false;
  return (isWatched() ||
          (Unit.hasValidityTest() && !usesBuildingBlock(A, "HAS"))) &&
         !A.BlockSets.empty() && !usesBuildingBlock(A, "LOST") &&
         !A.anyTransition([&](const Transition &T) {
           return llvm::any_of(T.Actions, [&](const Action &Act) {
             return Act.K != Action::Kind::Do && Act.Expr &&
                    reads(*Act.Expr, A.Locals);
           });
         });
}

bool Blocks::tracksOneBlock() const {
  return Unit.Opts.Blocks == 1 && Unit.Opts.Prof != Profile::Native &&
         !Unit.Opts.Explain;
}

Codes Blocks::linesOf(const c::Fixed &File, StringRef Part, const Set &S,
                      ArrayRef<c::Substitution> More) const {
  auto Substitutions = holesOfSet(S.Stem, isSequentialized(), Unit);
  llvm::append_range(Substitutions, More);
  Substitutions.append(
      {{"PERBLOCK", S.BlockStrides},
       {"PERVARIABLE", S.VariableStrides},
       {"LIMIT", Unit.Opts.mayUseMacros() ? c::statement(c::call(c::LimitMacro))
                                          : Code()}});
  Codes Lines = File.lines(Part, Substitutions);
  if (S.K == Kind::Table && !Unit.Opts.Explain && !Unit.Opts.ChoosesNothing)
    for (Code &Line : Lines)
      Line = Unit.unroll(Line, Part == "scan"
                                   ? std::max(S.BlockStrides, S.VariableStrides)
                                   : std::max(Unit.Opts.Blocks, Stride));
  return Lines;
}

Blocks::Kind Blocks::kindOf(const Automaton &A) const {
  return checksLeaks(A) ? tracksOneBlock() ? Kind::Owned : Kind::Table
         : usesBuildingBlock(A, "WITHIN") && Unit.hasValidityTest()
             ? Kind::Known
         : Unit.Opts.ChoosesNothing && !Unit.isNative() ? Kind::EachBlock
         : usesBuildingBlock(A, "WITHIN")               ? Kind::OneBlock
                                                        : Kind::OneGuess;
}

bool Blocks::missesArrays(const Automaton &A) const {
  return Unit.Opts.Prof != Profile::Native && !isWatched() &&
         kindOf(A) == Kind::OneBlock &&
         llvm::is_contained(A.Native, MonitorsHeap);
}

Blocks::Set &Blocks::get(unsigned Index, StringRef Name) {
  for (Set &S : Sets)
    if (S.Automaton == Index && S.Name == Name)
      return S;
  const Automaton &A = *Unit.Automata[Index];
  Sets.push_back({Index, Name.str(),
                  Unit.Fresh.fresh(A.Name + "_" + Name.str()), kindOf(A)});
  Set &S = Sets.back();
  if (S.K == Kind::Table && Unit.Opts.mayUseMacros()) {
    const uint64_t Least = Unit.IsOpen ? UsualBytes : 1,
                   Step = Stride *
                          Unit.Context.getTypeSize(Unit.Context.VoidPtrTy) / 8;
    const auto Strides = [&](uint64_t Bytes) -> unsigned {
      return llvm::divideCeil(
          std::max<uint64_t>(std::clamp(Bytes, Least, MaxBytes),
                             Unit.Opts.ScanBytes),
          Step);
    };
    const auto [Block, Variable] = findLargestObjects(Unit.Context, UsualBytes);
    S.BlockStrides = Strides(Block);
    S.VariableStrides = Strides(Variable);
  }
  return S;
}

void Blocks::declare(Set &S) {
  const bool IsCBMC = Unit.Opts.Prof == Profile::CBMC;
  switch (S.K) {
  case Kind::OneGuess:
    if (IsCBMC)
      Unit.Shared.line(
          c::statements("extern unsigned long $0(void);", CBMCAddress));
    else
      Unit.Prims.markUsed(c::UsesNumber);
    break;
  case Kind::Owned:
    if (IsCBMC)
      Unit.Shared.line(c::statements("extern int $0(void);", CBMCChoice));
    Unit.Report.addAlarmCaveat(S.Automaton,
                               "no other pointer refers to the allocation");
    [[fallthrough]];
  case Kind::OneBlock:
    Unit.Prims.markUsed(c::UsesChoice);
    break;
  case Kind::Table:
    Unit.Report.addCaveat(S.Automaton, TableMayOverflow);
    addGap(Unit, TableMayOverflow, "enlarge the table with 'blocks=N'");
    break;
  case Kind::EachBlock:
  case Kind::Known:
    break;
  }
}

Code Blocks::function(unsigned Automaton, StringRef Name, StringRef Keyword) {
  for (const Known &K : Functions)
    if (K.Automaton == Automaton && K.Keyword == Keyword && K.Set == Name)
      return K.Function;
  const auto Defined = [&]() -> Code {
    if (isWatched())
      return watchedFunction(Keyword);
    Set &S = get(Automaton, Name);
    if (Keyword != "LOST" || !(neverReportsLeaks() || isSequentialized()))
      return define(S, Keyword);
    if (!Unit.Opts.WaitsAreErrors || neverReportsLeaks())
      Unit.Report.addCaveat(
          Automaton,
          "pointers in the local variables of threads are not tracked");
    if (!neverReportsLeaks())
      define(S, Keyword);
    const char *Instead = neverReportsLeaks() ? "never" : "at_last";
    Unit.Shared.line(linesOf(TableC, Instead, S));
    return S.Stem + "_" + Instead;
  };
  Functions.push_back({Automaton, Name.str(), Keyword.str(), Defined()});
  return Functions.back().Function;
}

Code Blocks::define(Set &S, StringRef Keyword) {
  // The C template for each representation of a set, indexed by Blocks::Kind.
  const c::Fixed Files[] = {OneGuessC, OneBlockC, EachBlockC,
                            OwnedC,    TableC,    KnownC};
  const c::Fixed &File = Files[static_cast<unsigned>(S.K)];
  const bool IsLate = S.K == Kind::OneGuess && Unit.Opts.OthersAllocate,
             HasHolders = S.K == Kind::Owned && hasHolders(Unit);
  const auto Define = [&](const c::Fixed &From, StringRef Part) {
    Unit.Shared.line(linesOf(From, Part, S));
  };
  if (!Unit.isNative() && !std::exchange(S.Declared, true)) {
    declare(S);
    Define(File, "state");
    if (HasHolders)
      Define(File, "holders");
    if (IsLate)
      Define(LateGuessC, "state");
  }
  if (Keyword == "WITHIN" && S.K == Kind::OneBlock)
    if (const LocatedReason Reason =
            findUntrackedPointer(Unit.Context, Unit.IsOpen);
        !Reason.empty()) {
      Unit.Report.addCaveat(S.Automaton, Reason.str());
      addGap(Unit, Reason,
             Unit.IsOpen
                 ? std::string(MergeUnits) + ", and add '--profile cbmc'"
                 : "use 'profile=cbmc'");
    }
  const std::string Function = S.Stem + "_" + Keyword.str();
  if (Unit.isNative())
    return Function;
  if (Keyword == "WITHIN" && S.K == Kind::Known)
    return ValidMemory;
  if (!File.has(Keyword))
    // The chosen representation of the set needs no code for this operation.
    return {};
  if (S.K == Kind::Table && (Keyword == "LOST" || Keyword == "ROOT" ||
                             Keyword == "PUSH" || Keyword == "LEAVE"))
    Define(File, "roots");
  if (S.K == Kind::Table && Keyword == "LOST")
    Define(File, "scanners");
  Define(IsLate && LateGuessC.has(Keyword) ? LateGuessC : File, Keyword);
  if (HasHolders && Keyword != "LOST") {
    Define(File, Keyword.str() + "_TOO");
    return Function + "_TOO";
  }
  return Keyword == "WITHIN" && TrackedArrays &&
                 missesArrays(*Unit.Automata[S.Automaton])
             ? TrackedArrays->extendWithin(Function)
             : Function;
}

llvm::ArrayRef<Code> Blocks::rootFunctions(StringRef Keyword) {
  auto [Found, New] = RootFunctions.try_emplace(Keyword);
  if (New)
    for (unsigned A = 0; A < Unit.Automata.size(); ++A)
      if (checksLeaks(*Unit.Automata[A]))
        for (const BlockSet &B : Unit.Automata[A]->BlockSets)
          Found->second.push_back(function(A, B.Name, Keyword));
  return Found->second;
}

Codes Blocks::prologue() {
  Codes Texts;
  if (Unit.isNative())
    for (const Set &S : Sets)
      Texts.push_back(
          (S.K == Kind::OneBlock ? SortedC : AllBlocksC)
              .part("all", holesOfSet(S.Stem, isSequentialized(), Unit)));
  if (isWatched() && !Functions.empty())
    Texts.push_back(watchedDefinitions(Unit));
  return Texts;
}

Code Blocks::scan(const Set &S, const Global &G) const {
  const uint64_t Parts = llvm::divideCeil(G.SizeInPointers, Stride);
  if (Parts < 2 || Parts > c::MaxUnrolled || G.Name == "i0" ||
      !Unit.Opts.mayUseMacros())
    return c::statements("$0_scan(&$1, sizeof $1);", S.Stem, G.Name);
  // The last part overlaps the one before it.
  return Unit.unroll(
      c::statements(
          "{ unsigned i0; for (i0 = 0; i0 < $2; i0++) "
          "$0_scan((void *const volatile *)&$1 + (i0 + 1 < $2 ? i0 * $3 "
          ": $4), $3 * sizeof(void *)); }",
          S.Stem, G.Name, Parts, Stride, G.SizeInPointers - Stride),
      Parts);
}

Codes Blocks::epilogue(llvm::ArrayRef<Global> Globals) {
  // The leak check of another unit scans these variables too.
  const bool SharesGlobals =
      Unit.IsOpen && !Globals.empty() && !neverReportsLeaks();
  if (SharesGlobals)
    (void)rootFunctions("state");
  Codes Texts;
  for (const Set &S : Sets) {
    if (S.K == Kind::Owned) {
      const auto PointsThere = [&](const Code &Pointer) {
        return c::quote("($0)$1 - $2_at <= $2_size", Unit.AddressType, Pointer,
                        S.Stem);
      };
      Codes Any = {"0"}, Drops;
      for (const Global &G : Globals)
        for (uint64_t I = 0; I < std::min(G.SizeInPointers, MaxScannedWords);
             ++I)
          Any.push_back(PointsThere(
              c::quote("((void *const volatile *)&$0)[$1]", G.Name, I)));
      for (unsigned H = 0; hasHolders(Unit) && H < MaxHolders; ++H) {
        const Code Own = c::quote("$0_holder[$1]", S.Stem, H);
        Drops.push_back(c::statements("if (($0)$1.at == at) $1.size = 0;",
                                      Unit.AddressType, Own));
        for (uint64_t I = 0; I < MaxScannedWords; ++I)
          Any.push_back(c::quote("($0.size >= $1 * sizeof(void *) && $2)", Own,
                                 I + 1,
                                 PointsThere(c::quote("$0.at[$1]", Own, I))));
      }
      Texts.append(linesOf(OwnedC, "globals", S,
                           c::Substitution{"GLOBALS", c::list(Any, " || ")}));
      if (Unit.Shared.hasLine(linesOf(OwnedC, "REMOVE_TOO", S)[0]))
        Texts.append(linesOf(OwnedC, "drop", S,
                             c::Substitution{"DROPS", c::list(Drops, " ")}));
    }
    if (S.K != Kind::Table)
      continue;
    const bool HasCheck =
        Unit.isNative() || Unit.Shared.hasLine(linesOf(TableC, "LOST", S)[0]);
    if (!HasCheck && !SharesGlobals)
      continue;
    if (!Unit.isNative())
      for (const char *Part : {"stride", "scan"})
        Texts.append(linesOf(TableC, Part, S));
    Codes Scans;
    for (const Global &G : Globals)
      Scans.push_back(scan(S, G));
    const c::Substitution ScanAll{"GLOBALS", c::list(Scans, " ")};
    if (Unit.IsOpen)
      Texts.append(linesOf(SharedGlobalsC, "units", S));
    if (SharesGlobals)
      Texts.append(linesOf(SharedGlobalsC, "register", S, ScanAll));
    if (HasCheck)
      Texts.append(linesOf(Unit.IsOpen ? SharedGlobalsC : TableC, "globals", S,
                           ScanAll));
    if (Unit.isNative())
      Texts.append(linesOf(AllBlocksC, "register", S));
  }
  return Texts;
}

} // namespace transver
