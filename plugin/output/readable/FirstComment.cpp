//===- FirstComment.cpp - How to verify the output ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/readable/FirstComment.h"
#include "output/readable/Wrap.h"
#include "shared/Shell.h"
#include "support/Compat.h"
#include "support/TripCountEstimate.h"
#include "support/ast/Children.h"
#include "clang/Basic/TargetInfo.h"
#include "clang/Lex/HeaderSearchOptions.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace clang;

namespace transver {
namespace {

constexpr unsigned DefaultBound = 10, MaxConstantBound = 1024;

bool isStream(const Options &Opts) {
  return Opts.Output == "-" || compat::startsWith(Opts.Output, "/dev/");
}

/// Paths are relative only if the compiler ran in the output's directory.
std::string spellPath(StringRef Path, const Options &Opts) {
  SmallString<128> Spelled(Path);
  const StringRef Directory = llvm::sys::path::parent_path(Opts.Output);
  if (!isStream(Opts) && !Directory.empty() && Directory != ".")
    (void)llvm::sys::fs::make_absolute(Spelled);
  return (compat::startsWith(Spelled, "-") ? "./" : "") + Spelled.str().str();
}

class CommandWriter {
public:
  CommandWriter(const CompilerInstance &CI, const Options &Opts)
      : CI(CI), Opts(Opts), Context(CI.getASTContext()) {}

  /// Returns the user's `-I` flags, each after a space.
  std::string includeFlags() const {
    const HeaderSearchOptions &Search = CI.getHeaderSearchOpts();
    std::string Flags;
    // The compiler's own directories follow those of the user.
    bool IsCompilers = false;
    for (const HeaderSearchOptions::Entry &E : Search.UserEntries) {
      IsCompilers |= !Search.ResourceDir.empty() &&
                     compat::startsWith(E.Path, Search.ResourceDir);
      if (Opts.IsReadable &&
          (!IsCompilers || E.Group == frontend::Angled ||
           E.Group == frontend::Quoted) &&
          E.Group != frontend::ExternCSystem)
        Flags += " -I " + shellWord(spellPath(E.Path, Opts));
    }
    return Flags;
  }

  std::string command(const EntryPoint &Start, bool AllocationsFail) const {
    std::string Line =
        "cbmc " + spellOutput(Opts) + includeFlags() + targetFlags();
    if (!Start.Function.empty())
      Line += " --function " + shellWord(Start.Function);
    Line += " --unwind " + std::to_string(DefaultBound) + constantBounds() +
            " --unwinding-assertions --no-standard-checks";
    if (Opts.Question.RecordsStates)
      Line += " --no-self-loops-to-assumptions";
    if (AllocationsFail)
      Line += " --malloc-may-fail --malloc-fail-null";
    if (endsAtInvalidAccess())
      Line += " --pointer-check --bounds-check --assert-to-assume";
    return Line + " --drop-unused-functions --slice-formula";
  }

  /// The pointers of an over-approximation are not the program's.
  bool endsAtInvalidAccess() const {
    return !Opts.Question.ChecksAccesses && !Opts.Question.OverApproximates &&
           !Opts.Question.Properties.empty() && !Opts.ProfileGiven;
  }

private:
  std::string targetFlags() const {
    const LangOptions &Language = CI.getLangOpts();
    const bool IsNarrow = Context.getTypeSize(Context.VoidPtrTy) < 64;
    std::string Flags = Context.getTypeSize(Context.IntTy) == 16 ? " --16"
                        : IsNarrow                               ? " --32"
                                   : " --object-bits 12";
    if (!Language.CharIsSigned)
      Flags += " --unsigned-char";
    if (CI.getTarget().isBigEndian())
      Flags += " --big-endian";
    if (!Language.C99)
      Flags += " --c89";
    if (compat::isC23(Language) && Opts.IsReadable)
      Flags += " --c23";
    if (!Language.GNUMode && Opts.IsReadable)
      Flags += " -D__STRICT_ANSI__";
    return Flags;
  }

  /// Returns the bounds of the loops that have more iterations than the default in any case.
  std::string constantBounds() const {
    std::vector<std::string> Bounds;
    for (const TripCount &Loop : Opts.Question.OverApproximates ||
                                         Opts.Question.IsResidual ||
                                         !Opts.Models.empty()
                                     ? std::vector<TripCount>()
                                     : estimateTripCounts(Context))
      if (const std::optional<unsigned> Number =
              Loop.HasConstantLimit && Loop.Iterations >= DefaultBound &&
                      Loop.Altogether <= MaxConstantBound
                  ? numberInCBMC(Loop)
                  : std::nullopt)
        Bounds.push_back(Loop.Function->getNameAsString() + "." +
                         std::to_string(*Number) + ":" +
                         std::to_string(Loop.Iterations + 1));
    return Bounds.empty()
               ? ""
               : " --unwindset " + shellWord(llvm::join(Bounds, ","));
  }

  /// CBMC numbers the backward jumps of a function, and rejects a function that it has dropped.
  std::optional<unsigned> numberInCBMC(const TripCount &Loop) const {
    const SourceManager &SM = Context.getSourceManager();
    const Stmt *Own = nullptr;
    std::vector<const Stmt *> Loops;
    bool IsPlain =
        !Loop.Function->isInlined() &&
        !llvm::is_contained(Opts.Replaced, Loop.Function) &&
        (Loop.Function->isExternallyVisible() || Loop.Function->isUsed());
    forEachIn(Loop.Function->getBody(), [&](const Stmt *S) {
      IsPlain &= !isa<GotoStmt, IndirectGotoStmt, DoStmt>(S);
      if (isa<ForStmt, WhileStmt>(S))
        Loops.push_back(S);
      if (isa<ForStmt, WhileStmt>(S) && S->getBeginLoc() == Loop.Where)
        Own = S;
    });
    if (!IsPlain || !Own)
      return std::nullopt;
    return llvm::count_if(Loops, [&](const Stmt *Other) {
      return Other->getEndLoc() == Own->getEndLoc()
                 ? SM.isBeforeInTranslationUnit(Own->getBeginLoc(),
                                                Other->getBeginLoc())
                 : SM.isBeforeInTranslationUnit(Other->getEndLoc(),
                                                Own->getEndLoc());
    });
  }

  const CompilerInstance &CI;
  const Options &Opts;
  const ASTContext &Context;
};

/// Says what a failure and a success of the verifier mean.
std::vector<std::string> explainAnswers(const Options &Opts,
                                        bool EndsAtInvalidAccess) {
  const auto &Q = Opts.Question;
  const std::string Property =
      Q.Properties.empty() ? "that the program's own reach_error is not called"
                           : "the property";
  if (Opts.LoopAbstraction != LoopAbstractionKind::None)
    return {"Each loop runs once, from an arbitrary state. Success proves " +
            Property +
            " without a bound. A failure may only mean that a candidate is "
            "wrong or missing."};
  std::vector<std::string> Lines = {
      std::string(
          Q.OverApproximates ? "A failure of this slice may be a false alarm"
          : Q.IsLiveness
              ? "A failure is a violation, or a cycle that waits forever"
              : "A failure is a violation") +
      ", but a failed unwinding assertion only asks for a larger bound. "
      "Success proves " +
      Property + (EndsAtInvalidAccess ? " up to any invalid access." : ".")};
  if (Q.RecordsStates && !Q.IsResidual && !Q.OverApproximates)
    Lines[0] += " For a proof without a bound, add loop-abstraction=induction.";
  if (Q.IsResidual)
    Lines.push_back(
        "Success covers only the executions that the reducer has kept.");
  if (Opts.SliceParts > 1)
    Lines.push_back(
        "Success covers only the checks in this part of the slice.");
  if (Opts.Bounds != BoundsKind::Open)
    Lines.push_back(Opts.Bounds == BoundsKind::Pass
                        ? "Success does not cover what exceeds a limit of the "
                          "library models."
                        : "Exceeding a limit of the library models fails too.");
  return Lines;
}

} // namespace

std::string escapeForComment(std::string Text) {
  for (const char *Delimiter : {"*/", "/*", "?/"})
    for (size_t At; (At = Text.find(Delimiter)) != Text.npos;)
      Text.insert(At + 1, "''");
  return Text;
}

std::string spellOutput(const Options &Opts) {
  return isStream(Opts) ? "FILE" : shellWord(spellPath(Opts.Output, Opts));
}

std::string writeFirstComment(const CompilerInstance &CI, const Options &Opts,
                              StringRef Input, const EntryPoint &Start,
                              bool IsCompetitionTask) {
  const CommandWriter Writer(CI, Opts);
  const std::string &Properties = Opts.Question.Properties;
  std::string Text = shellWord(llvm::sys::path::filename(Input)) +
                     (Properties.empty() ? ", reduced by TransVer."
                                         : ", instrumented by TransVer for " +
                                               Properties + ".");
  if (Opts.Prof == Profile::Native)
    return "/* " + escapeForComment(Text) +
           " To run it, compile it in place of the original. */\n";
  const auto AddProse = [&](const std::string &Line) {
    Text += "\n" + wrapLine("   " + Line, 0, "\n");
  };
  if (!Start.Coverage.empty())
    Text += " " + Start.Coverage;
  if (Opts.Prof == Profile::SvComp || Opts.Prof == Profile::CBMC)
    Text =
        wrapLine("   " + Text + " Run, with any other units appended:", 0, "\n")
            .substr(3) +
        "\n   " +
        Writer.command(Start, !IsCompetitionTask && !Properties.empty());
  else
    Text += " To verify it, use the tool of the profile " +
            std::string(getProfileInfo(Opts.Prof).Name) + ".";
  llvm::for_each(explainAnswers(Opts, Writer.endsAtInvalidAccess()), AddProse);
  if (Opts.Prof == Profile::SvComp && Start.Coverage.empty() &&
      !Opts.Question.OverApproximates) {
    const std::string Flags = Writer.includeFlags();
    Text += "\n   To run it on generated inputs: transver check --property "
            "unreach-call " +
            spellOutput(Opts) + (Flags.empty() ? "" : " --" + Flags);
  }
  return "/* " + escapeForComment(Text) + " */\n";
}

} // namespace transver
