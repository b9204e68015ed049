//===- Options.h - Options of the plugin ------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The plugin takes arguments of the form `property=NAME` (or just NAME),
// `output=FILE`, `emit=text|object` and so on. They are defined and documented
// in shared/Options.def, which also generates most fields of Options, such as
// `SkipIsRemark` and `Blocks`.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_OPTIONS_OPTIONS_H
#define TRANSVER_SUPPORT_OPTIONS_OPTIONS_H

#include "automaton/Liveness.h"
#include "shared/Profile.h"
#include "support/source/Ignored.h"
#include "clang/Basic/Diagnostic.h"
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clang {
class DeclRefExpr;
class FunctionDecl;

} // namespace clang

namespace transver {

enum class EmitKind { Text, Object };
enum class DumpKind {
  None,
  Text,
  Dot,
  Json,
  Functions, ///< a list of the functions (utils/harness/FunctionIndex.h)
  Variables, ///< unaliased variables (reduce/produce/PlainVariables.h)
  Facts,     ///< the program facts (output/ProgramFacts.h)
  Main,      ///< `yes` if the unit defines main, and otherwise `no`
  Positions  ///< the positions of statements (shared/SourceMap.h)
};

/// What is printed about the unit's public functions
/// (utils/harness/api/Interface.h).
enum class HarnessKind { None, Source };

/// The reducer that generates the residual program (docs/reducers.md).
enum class ReducerKind {
  Identity,
  Product,
  Ghost,
  FoldLocation,
  FoldLoops,
  FoldBound,
  FoldContext,
  FoldExceptLoops
};

/// How loops are abstracted (passes/induction/LoopAbstraction.h).
enum class LoopAbstractionKind {
  None, ///< loops are unchanged
  /// Each loop is replaced by one iteration from an arbitrary state. The output
  /// is plain C, which any verifier can check.
  Induction,
  /// Like Induction, but with placeholders for the driver to fill with inferred
  /// invariants (shared/sketch/Sketch.h).
  Search,
  /// Like Search, but also tracks the contents of arrays and leaves loops with
  /// few iterations unchanged.
  Exact,
  /// Each loop gets placeholders for a recurrent set, which proves
  /// non-termination.
  RecurrentSet,
  /// Loops are left for CBMC to unwind, and no automaton is woven.
  Plain
};

/// The language in which the found clauses are printed (passes/modular/Patch.cpp).
enum class ClauseDialect { None, ACSL, CBMC };

/// The properties that the shape analysis checks when it runs instead of a
/// transformation (utils/engines/shapes/ShapeAnalysis.h).
enum class ShapesKind { None, Safety, All };
/// The loops that get a diagnostic (frontend/LoopDiagnostics.h).
enum class LoopDiagnosticsKind { None, Unknown, All };

/// How reaching a limit of the library models is encoded in the output
/// (weave/ModelBounds.h).
enum class BoundsKind { Open, Pass, Error };

/// How the residual program ends an execution that the condition automaton
/// marks as already verified.
enum class CutKind { Assume, Abort, Exit };

/// Whether the output keeps the user's source text
/// (output/readable/Readable.h).
enum class OutputForm { Auto, Readable, Preprocessed };
/// Whether the output is parsed again. parseOptions() resolves Auto.
enum class VerifyMode : unsigned char { No, Yes, Auto };

/// What the slicer prints (passes/slice/Rewrite.h).
enum class SliceKind { None, Slice, Guide };

struct Outline;

/// The executions to omit from the residual program. At most one of File, Base
/// and Parts is set.
struct Covered {
  /// condition=FILE: omit the executions that this condition automaton covers.
  std::string File;
  /// base=FILE: omit the executions shared with this earlier version.
  std::string Base;
  /// The control-flow automata of the earlier version, as computed by
  /// readBase().
  std::shared_ptr<const Outline> BaseOutline;
  /// part=I/N: split the executions into N parts and keep only part I.
  unsigned Part = 0, Parts = 0;

  bool empty() const { return File.empty() && Base.empty() && !Parts; }
  void clear() { *this = {}; }
};

/// Returns the index of Value in the list `a|b|c`, or -1 if it is absent.
constexpr int indexOfChoice(std::string_view Values, std::string_view Value) {
  for (int Place = 0;; ++Place) {
    const size_t End = Values.find('|');
    if (Values.substr(0, End) == Value)
      return Place;
    if (End == Values.npos)
      return -1;
    Values.remove_prefix(End + 1);
  }
}

/// How the output treats other units, unless `program=parts` is given.
enum class OtherUnits {
  None,       ///< The user has stated that this is the whole program.
  Unobserved, ///< There may be others, but the output is self-contained.
  Linked      ///< There may be others, whose output is linked with this one.
};

struct Options {
  // Fields generated from Options.def, one for each option that needs no custom
  // parser.
#define CHOICE(TYPE, FIELD, W, VALUES, DEFAULT, FOR, HELP)                     \
  static_assert(indexOfChoice(VALUES, DEFAULT) >= 0);                          \
  TYPE FIELD = TYPE(indexOfChoice(VALUES, DEFAULT));
#define NUMBER(FIELD, W, VALUES, DEFAULT, LEAST, MOST, FOR, HELP)              \
  unsigned FIELD = DEFAULT;
#define TEXT(FIELD, W, VALUES, FOR, HELP) std::string FIELD;
#define LIST(FIELD, W, VALUES, FOR, HELP) std::vector<std::string> FIELD;
#include "shared/Options.def"

  // Options with a custom parser.
  struct Source {
    /// True if Name is the path of an automaton file, false if it is the name
    /// of a built-in property.
    bool IsFile = false;
    std::string Name;
  };
  std::vector<Source> Automata;
  DumpKind DumpCfa = DumpKind::None;
  DumpKind DumpCondition = DumpKind::None;
  DumpKind DumpProduct = DumpKind::None;
  Profile Prof = Profile::SvComp;
  bool ProfileGiven = false;
  /// program=parts: the unit shares the state of monitors with other units.
  bool IsPart = false;
  OtherUnits Others = OtherUnits::None;
  /// The C constructs to eliminate from the output, as a bit mask of Avoided
  /// values. Combines the option avoid= with the output profile.
  unsigned Avoids = 0;
  /// explain=yes: pass the reason for a violation to the runtime library.
  bool Explain = false;
  /// explain=branches: like explain=yes. In addition, when an automaton calls
  /// the built-in function TELL on a branch, the outcome of the statement's
  /// whole condition is reported. Subconditions that do not decide the outcome
  /// are not reported.
  bool ExplainBranches = false;
  std::string Loops; ///< loops=function:NAME|line:N; empty for all loops
  /// Rules that suppress the checks of a property in parts of the program. They
  /// come from the option ignore= and from comments in the program.
  std::vector<Ignored> IgnoreRules;
  /// The function preconditions that the user has stated, with the option
  /// requires= or in comments in the program.
  std::vector<StatedPrecondition> Preconditions;
  /// The executions to omit from the program. If this is not empty, the plugin
  /// generates the residual program, which has only the other executions.
  Covered Condition;
  /// slice-part=I/N: the slice has group I of N groups of checks.
  unsigned SlicePart = 1, SliceParts = 1;

  /// models=, entry= and input-size=. Empty if they are not given.
  std::vector<std::string> Models;
  std::string Entry;
  std::optional<uint64_t> InputSize;
  BoundsKind Bounds = BoundsKind::Open;
  bool PrintsHelp = false;

  /// What a standalone output asks its verifier, for all stages together.
  struct {
    std::string Properties; ///< Their names; empty for a reducer alone.
    bool RecordsStates = false, ChecksAccesses = false, ChecksExit = false;
    bool IsLiveness = false, IsResidual = false;
    /// The output has more executions than the program: it is a slice, or its
    /// loops are abstracted.
    bool OverApproximates = false;
  } Question;
  /// True if each violation names its place and its message, through a macro of
  /// output/Boilerplate.h.
  bool NamesViolations = false;
  /// The library functions that the verifier will know nothing about.
  std::vector<const clang::DeclRefExpr *> Unmodeled;
  /// The library functions that the unit defines for other units.
  std::vector<const clang::FunctionDecl *> Replaced;
  /// The directives that CBMC evaluates differently.
  std::vector<clang::SourceLocation> VerifierTests;
  /// The functions after which the generated entry point ends the program.
  std::vector<const clang::FunctionDecl *> LastCalls;

  // Settings that come from the compiler or from an earlier stage.
  /// Set by `-w`, which Clang does not apply to a plugin's diagnostics.
  bool IsQuiet = false;
  /// True if the loops are to be proved to end function by function (passes/modular/Modular.h).
  bool IsModular = false;
  /// True if this stage writes the readable form.
  bool IsReadable = false;
  /// Information that the first stage, which weaves the automata, passes to the
  /// second stage, which transforms the instrumented program again
  /// (SecondStage.h).
  struct {
    bool ChecksReachability = false, ChecksTermination = true;
    Liveness Waiting;
    std::string Report; ///< the report of the first stage
  } Woven;
  /// True if code unreachable from the entry function was removed. The names
  /// that automata refer to were looked up before the removal.
  bool IsPruned = false;
  /// True if the harness in main keeps a pointer to every allocation, so that
  /// nothing can leak.
  bool CannotLeak = false;
  /// A stated precondition that the generated main does not check, as a caveat.
  std::string UncheckedRequirement;
  /// The rules of -fdebug-prefix-map and -ffile-prefix-map.
  std::vector<std::pair<std::string, std::string>> PrefixMap;
  /// More `#undef` lines for the top of the output.
  std::vector<std::string> Undefinitions;

  /// Returns true if the output defines `reach_error`. With a profile, the
  /// verifier's own conventions apply.
  bool definesError() const { return IsStandalone && !ProfileGiven; }
  /// Returns true if the output may define and use macros.
  bool mayUseMacros() const {
    return definesError() && llvm::StringRef(Output).take_back(2) != ".i";
  }

  bool isDump() const {
    return DumpCfa != DumpKind::None || !DumpAnalysis.empty() ||
           isReducerDump() || !Findings.empty() || Harness != HarnessKind::None;
  }
  /// Returns true if the user asked for a dump of the condition automaton or of
  /// its product with the program. The reducer produces both dumps.
  bool isReducerDump() const {
    return DumpCondition != DumpKind::None || DumpProduct != DumpKind::None;
  }
};

/// Returns the directories whose automata replace or extend the built-in
/// properties.
std::vector<std::string> propertyDirectories();

/// Prints the options that users can pass to the plugin.
void printPluginHelp();

/// Parses the plugin's arguments. Reports every error, with a spelling
/// suggestion where possible, and returns false if there was one.
bool parseOptions(const std::vector<std::string> &Args,
                  clang::DiagnosticsEngine &Diags, Options &Opts);

/// Returns true if \p Opts ask for neither a check nor a particular output.
bool lacksProperty(const Options &Opts);

/// Starts a diagnostic with the prefix "transver: ". \p Loc may be invalid.
clang::DiagnosticBuilder diagnose(clang::DiagnosticsEngine &Diags,
                                  clang::DiagnosticsEngine::Level Level,
                                  clang::SourceLocation Loc,
                                  llvm::StringRef Format);
inline clang::DiagnosticBuilder errorAt(clang::DiagnosticsEngine &Diags,
                                        clang::SourceLocation Loc,
                                        llvm::StringRef Format) {
  return diagnose(Diags, clang::DiagnosticsEngine::Error, Loc, Format);
}

/// Reports an error without a source location.
void error(clang::DiagnosticsEngine &Diags, const llvm::Twine &Text);

/// Reports a warning that `-Werror` does not turn into an error, or a note on
/// it. An invalid \p Loc stands for the start of the main file.
void advise(clang::DiagnosticsEngine &Diags,
            clang::DiagnosticsEngine::Level Level, clang::SourceLocation Loc,
            const llvm::Twine &Text);

} // namespace transver

#endif
