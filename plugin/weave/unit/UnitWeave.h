//===- UnitWeave.h - State shared by all parts of the weave -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The weave is divided into these directories:
//
//   discharge  decides whether a site needs instrumentation at all
//   place      finds where the instrumentation can be inserted
//   write      generates the instrumentation of a site
//   ghost      maintains the ghost state that the instrumentation reads
//   runtime    C code that is added to the output
//
// This directory holds what they share: the translation unit and its edits,
// fresh names, file-scope helper definitions and the verifier primitives.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_UNITWEAVE_H
#define TRANSVER_WEAVE_UNIT_UNITWEAVE_H

#include "output/Report.h"
#include "product/Product.h"
#include "shared/code/Unroll.h"
#include "support/Fits.h"
#include "support/Types.h"
#include "support/options/Options.h"
#include "support/source/Edits.h"
#include "support/source/Ranges.h"
#include "weave/unit/Gaps.h"
#include "weave/unit/Ghosts.h"
#include "weave/unit/Helpers.h"
#include "weave/unit/UsedCaptures.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include <vector>

namespace transver {

class AssignedFlags;
class Blocks;
class ElementSets;
class OriginMarks;
class Shadows;
struct SourceText;
struct InferredFacts;

/// The function whose reachability the verifier checks.
constexpr const char *ReachError = "reach_error";
/// The function that implements an automaton's nondeterministic choice,
/// NONDET(), in output that is executed rather than verified. These choices are
/// separate from the program's inputs.
constexpr const char *ChooseFunction = "__transver_choose";

/// Generates calls of the primitives that report a violation, choose
/// nondeterministically and end a path. Also records which primitives the
/// output uses, so that they can be declared.
class PrimitiveEmitter {
public:
  explicit PrimitiveEmitter(const Options &Opts)
      : IsNative(Opts.Prof == Profile::Native),
        NamesViolations(Opts.NamesViolations) {}

  /// Returns the call that reports a violation. \p Where, a string with the
  /// source location, is passed only in output that is executed (the native
  /// profile). With Options::NamesViolations, it is the whole call.
  Code error(const Code &Where) const;
  Code choice() const;
  Code stop() const;
  /// Makes stop(), which returns the code that ends an execution path, use \p
  /// Call instead of `assume(0)`.
  void setStopCall(const Code &Call) { Stop = Call; }

  /// Records that the output uses the primitives in \p Uses, a bit set of
  /// c::Use values.
  void markUsed(unsigned Uses) { Used |= Uses; }
  bool isUsed(c::Use Uses) const { return Used & Uses; }

private:
  bool IsNative, NamesViolations;
  Code Stop;
  unsigned Used = 0;
};

/// State for detecting the end of the program.
struct ProgramEnd {
  /// The ghost variable that counts the active calls of `main`.
  Code MainDepth;
  bool CountsMain = false; ///< True if MainDepth is needed.
  /// The library functions, such as `atexit`, with which the end-of-program
  /// handler is registered.
  std::vector<std::string> Registers;
};

/// The state that is shared while the functions of a unit are woven.
struct UnitWeave {
  clang::ASTContext &Context;
  const TokenBuffer &Tokens;
  EditSet &Edits;
  const Options &Opts;
  const std::vector<const Automaton *> &Automata;
  std::vector<std::string> Names; ///< The user-visible name of each automaton.
  std::vector<Ghosts> GhostsOf;   ///< Indexed by automaton.
  class Names &Fresh;
  Helpers &Shared;
  Ranges &RangeOf;
  ReportBuilder &Report;
  /// The spelling of `uintptr_t` for the target.
  const Code AddressType = typeName(Context.getUIntPtrType(), Context);
  PrimitiveEmitter Prims{Opts};
  bool Failed = false; ///< True if an error was reported.
  // The generators of the different kinds of ghost state (weave/ghost). Each
  // pointer is null if no automaton needs that kind.
  Shadows *Shadow = nullptr;
  Blocks *BlockSets = nullptr;
  ElementSets *Elements = nullptr;
  AssignedFlags *Flags = nullptr;
  /// The results of the value analysis, or null if that analysis is disabled.
  const KnownValues *Known = nullptr;
  /// The loops that the value analysis proves to terminate, or null if that
  /// analysis is disabled.
  const llvm::DenseSet<const clang::Stmt *> *TerminatingLoops = nullptr;
  /// Null unless an automaton refers to the results of the analyses.
  const InferredFacts *Inferred = nullptr;
  /// True if some site iterates over a set of configurations.
  bool HasConfigurations = false;
  std::vector<Gap> Gaps = {};
  /// The array members whose bounds a site checks (discharge/MemberPointers.h).
  llvm::DenseSet<const clang::Expr *> MeasuredMembers{};
  /// True if the output shares ghost state with other units (OtherUnits.h).
  bool IsOpen = false;
  /// The source text of each automaton that the user wrote.
  llvm::DenseMap<const Automaton *, const SourceText *> TextOf{};
  OriginMarks *Marks = nullptr; ///< Set only to locate an error (Origins.h).
  unsigned NumGoals = 0;        ///< The coverage goals are numbered from 1.
  ProgramEnd End = {};
  llvm::DenseMap<const Transition *, UsedCaptures> Captures{};
  /// The functions that callOverflows() has defined, by operation and operand types.
  std::map<std::tuple<ArithKind, const clang::Type *, const clang::Type *>,
           Code>
      OverflowTests{};

  /// Returns true if the output is compiled and executed rather than verified.
  bool isNative() const { return Opts.Prof == Profile::Native; }
  /// Returns true if the output calls the monitors' runtime library.
  bool isMonitor() const { return isNative() && Opts.IsPart; }

  /// Returns true if the instrumentation is shaped for a human reader. Otherwise it is shaped for later passes and engines, which prefer fewer calls.
  bool isForReader() const {
    return Opts.IsReadable && Opts.Prof == Profile::SvComp && !Opts.Explain &&
           !Opts.Avoids && Opts.Slice == SliceKind::None;
  }

  /// Returns \p Text with its loops of at most \p Max iterations unrolled, if the
  /// user chooses the bound (shared/code/Unroll.h).
  Code unroll(const Code &Text, uint64_t Max) const {
    return Opts.mayUseMacros() ? c::unroll(Text, Max) : Text;
  }

  /// Returns true if the verifier can test pointer validity itself, so that the
  /// instrumentation need not track allocations.
  bool hasValidityTest() const {
    return Opts.QueriesValidity ||
           getProfileInfo(Opts.Prof).Syntax.Valid != nullptr;
  }

  /// Returns the captured operands (`$1`, `$2`, ...) that the transition \p T
  /// uses. The result is cached.
  const UsedCaptures &capturesOf(const Transition &T) {
    auto [Known, IsNew] = Captures.try_emplace(&T);
    if (IsNew)
      Known->second = transver::capturesOf(T);
    return Known->second;
  }

  /// If \p E is an integer operation that can overflow, describes it in \p A
  /// and returns true. Calls getArith() with the semantics of shifts that the
  /// options select.
  bool getArithmetic(const clang::Expr *E, Arith &A) const {
    A.ShiftIsValue = Opts.ShiftIsValue;
    return getArith(E, Context, A);
  }

  /// Returns the report entry for site \p S of function \p F.
  ReportBuilder::Operation describe(const Site &S, const clang::FunctionDecl &F,
                                    const char *Outcome) const;
};

/// Returns the first token of the external declaration containing token \p At.
TokenIndex findExternalDeclStart(const TokenBuffer &Tokens, TokenIndex At);

/// Returns a block-scope declaration of \p Name with type \p Type, giving a tag
/// to an unnamed struct if necessary. Returns an empty string if the type
/// cannot be spelled.
std::string declareValue(clang::QualType Type, llvm::StringRef Name,
                         UnitWeave &Unit);

/// Defines a helper function that takes a null-terminated string with the
/// element type \p Character and returns its length plus \p Extra. Returns the
/// helper's name, which is derived from \p Stem.
Code lengthFunction(UnitWeave &Unit, llvm::StringRef Stem,
                    const Code &Character, const Code &Extra = {});

} // namespace transver

#endif
