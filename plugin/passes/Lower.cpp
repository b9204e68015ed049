//===- Lower.cpp - Lowering a woven unit for a verifier -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/Lower.h"
#include "output/Object.h"
#include "shared/LineMarker.h"
#include "shared/Reported.h"
#include "support/Compat.h"
#include "support/ast/HostedScope.h"
#include "support/ast/Temporaries.h"
#include "support/source/CBMCDialect.h"
#include "support/source/LineMarkers.h"
#include "support/source/Printer.h"

using namespace clang;

namespace transver {

namespace {

/// A lowering pass, and the `Avoid...` bits of Options::Avoids that enable it.
struct Step {
  Pass Run;
  unsigned For; ///< 0 if the pass always runs.
};
constexpr Step Steps[] = {
    {respellC23, AvoidC23},
    {replaceInnerLiterals, AvoidLiterals},
    {copyParameters, AvoidParameters},
    {foldOffsetofIdioms, AvoidOffsets},
    {runHandlers, AvoidExitHandlers | AvoidConstructors},
    {sequentializeThreads, AvoidThreads},
    {sliceProgram, AvoidIrrelevantCode},
    {sortStatements, AvoidBackwardJumps},
    {annotateInputDomains, AvoidEquivalentInputs},
    {dropExtensions, AvoidExtensions},
    {splitSequences, AvoidSequences | AvoidHelpers},
    {dropHelpers, AvoidHelpers},
    {expandStructCopies, AvoidStructCopies},
    {replaceBools, AvoidBool},
    {enforceEvalOrder, AvoidLateReads},
    {writeConversions, AvoidConversions},
    {guardVAArgs, AvoidMissingArguments},
    {writePrimitives, 0},
};
/// The maximum number of times that one pass is run. A pass may have to run
/// again on its own output, for example when an inlined helper function calls
/// another helper.
constexpr unsigned MaxRepetitions = 8;

/// Returns the leading `#undef` lines of \p Text, which reparsing would drop.
std::vector<std::string> undefinitionsOf(StringRef Text) {
  std::vector<std::string> Lines;
  while (compat::startsWith(Text, "#undef ")) {
    auto [Line, Rest] = Text.split('\n');
    Lines.push_back(Line.str());
    Text = Rest;
  }
  return Lines;
}

/// Returns \p Text with the "enter file" flag removed from all but the first
/// line marker for the main file \p Name. The duplicates arise because each
/// lowering pass adds such a marker.
std::string dedupEnterMarkers(StringRef Text, StringRef Name) {
  std::string Result, Last;
  bool IsEntered = false;
  while (!Text.empty()) {
    auto [Line, Rest] = Text.split('\n');
    std::string New = Line.str();
    Text = Rest;
    std::optional<LineMarker> Marker = parseLineMarker(Line);
    if (Marker && Marker->EntersFile && Marker->file() == Name) {
      Marker->EntersFile = !std::exchange(IsEntered, true);
      New = Marker->str();
    }
    if (Marker && New == Last)
      continue;
    Result += New + "\n";
    Last = std::move(New);
  }
  return Result;
}

/// The state of lowering between two parses.
struct LoweringState {
  ArrayRef<Step> Remaining = Steps;
  unsigned Repetition = 0; ///< Of the first remaining step.
  std::vector<Unlowered> Left;
};

/// Appends the edited \p Unit to \p Text.
void printLowered(const LoweredUnit &Unit, PrintOptions Print,
                  std::string &Text) {
  for (const Code &Line : Unit.Prologue)
    Print.Prologue.push_back(Line.str());
  for (const Code &Line : Unit.Epilogue)
    Print.Epilogue.push_back(Line.str());
  if (!Print.Offsets)
    return printUnit(Text, Unit.Tokens, Unit.Edits, Print);
  std::vector<size_t> Own, &Earlier = *std::exchange(Print.Offsets, &Own);
  printUnit(Text, Unit.Tokens, Unit.Edits, Print);
  Own.push_back(NotPrinted);
  const SourceManager &SM = Unit.Context.getSourceManager();
  for (size_t &Offset : Earlier)
    if (Offset != NotPrinted)
      Offset = Own[Unit.Tokens.indexOf(
          SM.getComposedLoc(SM.getMainFileID(), Offset))];
}

/// Runs lowering passes on a parsed unit until one changes it, and prints the
/// rewritten source to \p Text.
void runPasses(ASTContext &Context, TokenBuffer &Tokens, const Options &Opts,
               LoweringState &State, PrintOptions Print, std::string &Text) {
  const DiagnosticsEngine &Diags = Context.getDiagnostics();
  if (Diags.hasErrorOccurred() || Diags.hasUncompilableErrorOccurred())
    return;
  Tokens.finish();
  dropTemporaries(Context);
  const HostedScope Hosted(Context);
  while (!Diags.hasErrorOccurred()) {
    State.Remaining = State.Remaining.drop_while(
        [&](const Step &S) { return S.For && !(S.For & Opts.Avoids); });
    const Pass Run = State.Remaining.front().Run;
    EditSet Edits;
    LoweredUnit Unit{Context, Tokens, Opts, Edits, State.Repetition};
    Run(Unit);
    if (!Unit.Again || ++State.Repetition == MaxRepetitions) {
      llvm::append_range(State.Left, Unit.Left);
      State.Remaining = State.Remaining.drop_front();
      State.Repetition = 0;
    }
    Print.LineMarkers = Opts.LineMarkers || Run != writePrimitives;
    if (State.Remaining.empty() || !Edits.empty() || !Unit.Prologue.empty() ||
        !Unit.Epilogue.empty())
      return printLowered(Unit, std::move(Print), Text);
  }
}

} // namespace

unsigned dropAbsentConstructs(unsigned Avoids, ASTContext &Context) {
  const std::pair<unsigned, bool (*)(ASTContext &)> Rare[] = {
      {AvoidLiterals, hasInnerLiterals},
      {AvoidParameters, hasAddressTakenParameters},
      {AvoidBackwardJumps, hasNeedlessBackwardJumps},
      {AvoidOffsets, hasOffsetofIdioms},
      {AvoidConstructors, hasConstructors},
      {AvoidMissingArguments, usesVAArg}};
  for (const auto &[Bit, Has] : Rare)
    if (Avoids & Bit && !Has(Context))
      Avoids &= ~Bit;
  return Avoids;
}

bool lower(CompilerInstance &CI, StringRef Name, const Options &Opts,
           std::string &Text, std::vector<Unlowered> &Left,
           DiagnosticConsumer &Listener, std::vector<size_t> *Offsets) {
  LoweringState State;
  while (!State.Remaining.empty()) {
    PrintOptions Print;
    Print.Prologue = undefinitionsOf(Text);
    Print.Offsets = Offsets;
    std::string New;
    std::unique_ptr<TokenBuffer> Tokens;
    const auto CreateConsumer = [&](CompilerInstance &Nested) {
      Tokens = TokenBuffer::attach(Nested.getPreprocessor());
      if (Opts.IsStandalone)
        acceptCBMCDialect(Nested, *Tokens);
      return afterParsing([&](ASTContext &Context) {
        runPasses(Context, *Tokens, Opts, State, Print, New);
      });
    };
    if (!parseText(CI, Text, Name, CreateConsumer, &Listener))
      return false;
    Text = std::move(New);
  }
  llvm::append_range(Left, State.Left);
  if (Opts.LineMarkers && !Offsets)
    Text = dedupEnterMarkers(tidyLineMarkers(Text), Name);
  return true;
}

void addToReport(std::string &Report, const Options &Opts,
                 const std::vector<Unlowered> &Left) {
  reported::Report R = cantFail(reported::parse(Report));
  R.Profile = getProfileInfo(Opts.Prof).Name;
  R.Unlowered.emplace();
  for (const Unlowered &K : Left)
    R.Unlowered->push_back({K.File, K.Line, K.Column, K.Description, K.Reason});
  const auto Caveat = llvm::find_if(
      Left, [](const Unlowered &K) { return K.Kind >= Unlowered::Unsound; });
  for (reported::Automaton &A : R.Automata) {
    if (Opts.Slice == SliceKind::Slice) {
      A.NativeChecksUnsound = true;
      A.Claims.NoFalseAlarms = {false, "a slice may have more executions"};
      if (Opts.SliceParts > 1)
        A.Claims.Sound = {false, "the slice has only some of the checks"};
    }
    for (const Unlowered &K : Left)
      if (K.CausesFalseAlarms)
        A.Claims.NoFalseAlarms = {false, K.text()};
    if (Caveat != Left.end()) {
      A.NativeChecksUnsound = true;
      A.Claims.Sound = {false, Caveat->text()};
    }
  }
  Report = printSorted(R);
}

} // namespace transver
