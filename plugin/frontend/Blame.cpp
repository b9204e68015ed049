//===- Blame.cpp - Type errors in the user's automata ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/Job.h"
#include "output/Object.h"
#include "weave/Origins.h"
#include "weave/unit/Ghosts.h"

using namespace clang;

namespace transver {
namespace {

/// Finds the marked error that explains the others: that of a variable's
/// declaration, or else the first.
struct MarkedError : DiagnosticConsumer {
  MarkedError(const OriginMarks &Marks, StringRef Text, const char *Builtins)
      : Marks(Marks), Text(Text), Builtins(Builtins) {}

  void HandleDiagnostic(DiagnosticsEngine::Level Level,
                        const Diagnostic &Info) override {
    if (Level < DiagnosticsEngine::Error || Info.getLocation().isInvalid())
      return;
    const SourceManager &SM = Info.getSourceManager();
    const Origin *Here = Marks.originAfter(
        Text.take_front(SM.getFileOffset(SM.getFileLoc(Info.getLocation()))));
    SmallString<128> Said;
    Info.FormatDiagnostic(Said);
    if (!Here || (Builtins && Said.str().contains(Builtins)) ||
        (From && (From->Site.isInvalid() || Here->Site.isValid())))
      return;
    From = Here;
    Message = Said;
  }

  const OriginMarks &Marks;
  const StringRef Text;
  const char *const Builtins; ///< The prefix of names that need no declaration.
  const Origin *From = nullptr;
  SmallString<128> Message;
};

/// Returns the woven program of \p J with marks.
std::string weaveWithMarks(const Job &J, OriginMarks &Marks) {
  Options Quiet = J.Opts;
  Quiet.IsQuiet = true;
  EditSet Edits;
  DiagnosticsEngine &Diags = J.CI.getDiagnostics();
  Diags.setSuppressAllDiagnostics(true);
  const WeaveResult Woven = weave(*J.Context, *J.Tokens, J.Automata->all(),
                                  Quiet, J.Input, Edits, &Marks);
  Diags.setSuppressAllDiagnostics(false);
  PrintOptions Print;
  Print.Prologue = Woven.Prologue;
  // Each variable is declared once more, because its real declaration has many
  // forms and places.
  for (const WovenAutomaton &W : J.Automata->all())
    for (const Local &L :
         W.Text ? ArrayRef<Local>(W.A->Locals) : ArrayRef<Local>())
      Print.Epilogue.push_back(
          c::quote("void __transver_local_$0(void) { $1 $2 $3 $4 }",
                   Print.Epilogue.size(),
                   Marks.begin({W.Text, L.Range, W.A->Name, {}}),
                   L.Storage == "auto" ? "auto" : "static",
                   defineLocal(L, L.Name), OriginMarks::End)
              .str());
  std::string Text =
      J.Automata->Then ? J.Automata->Then->Woven.Waiting.Declarations : "";
  std::string Unit;
  printUnit(Unit, *J.Tokens, Edits, Print);
  return Text + Unit;
}

} // namespace

/// Call this when the output does not compile. If C in a user's automaton is at
/// fault, reports Clang's error there with \p Level and returns true.
/// weave/Origins.h describes how it is found.
bool Job::blameAutomaton(DiagnosticsEngine::Level Level) const {
  if (!Automata->hasCustom())
    return false;
  OriginMarks Marks;
  const std::string Text = weaveWithMarks(*this, Marks);
  MarkedError Found(Marks, Text, getProfileInfo(Opts.Prof).Syntax.Builtins);
  parseText(
      CI, Text, unitName(Input),
      [](CompilerInstance &) { return std::make_unique<ASTConsumer>(); },
      &Found);
  if (Found.From)
    Found.From->report(CI.getDiagnostics(), Level,
                       (Found.Message + (Level == DiagnosticsEngine::Warning
                                             ? "; writing the program unchanged"
                                             : ""))
                           .str());
  return Found.From;
}

} // namespace transver
