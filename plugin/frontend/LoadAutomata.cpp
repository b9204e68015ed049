//===- LoadAutomata.cpp - Reading the automata ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/LoadAutomata.h"
#include "automaton/Assume.h"
#include "automaton/Embedded.h"
#include "output/Input.h"
#include "shared/TextFile.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/Support/FileSystem.h"

using namespace clang;

namespace transver {

std::vector<WovenAutomaton> LoadedAutomata::all() const {
  std::vector<WovenAutomaton> All;
  for (const auto &E : Entries)
    for (const Automaton &A : E->Parsed.Automata)
      All.push_back({&A, E->Property.empty() ? A.Name : E->Property,
                     E->Property.empty(), E->IsCustom ? &E->Text : nullptr});
  return All;
}

std::vector<std::string> LoadedAutomata::files() const {
  std::vector<std::string> Files;
  for (const auto &E : Entries)
    for (const auto &Buffer : E->Text.Buffers)
      if (llvm::sys::fs::exists(Buffer->getBufferIdentifier()))
        Files.push_back(Buffer->getBufferIdentifier().str());
  return Files;
}

/// A keyword in the source of an automaton, such as `RANK`, that is replaced by
/// the value of a plugin option.
struct Placeholder {
  StringRef Keyword, Option;
  std::string Value; ///< empty if a required option is missing
};

static std::vector<Placeholder> getPlaceholders(const Options &Opts) {
  // The default error functions apply only if the user names neither a function
  // nor a label.
  bool Nothing = Opts.Function.empty() && Opts.Label.empty();
  auto Or = [](const std::string &Name, const char *Default) {
    return Name.empty() ? std::string(Default) : Name;
  };
  return {{"RANK", "rank=EXPRESSION",
           Opts.Rank.empty() ? std::string() : "(" + Opts.Rank + ")"},
          {"FUNCTION_NAME", "function=NAME",
           Or(Opts.Function, Nothing ? "reach_error" : "__transver_none")},
          {"OLD_NAME", "", Nothing ? "__VERIFIER_error" : "__transver_none"},
          {"LABEL_NAME", "label=NAME", Or(Opts.Label, "__transver_none")}};
}

/// Substitutes option values for the placeholders in an automaton's source.
static bool substitutePlaceholders(const Options &Opts, StringRef Name,
                                   LoadedAutomata::Entry &E,
                                   DiagnosticsEngine &Diags) {
  StringRef Text = E.Text.Buffers[0]->getBuffer();
  auto IsPart = [](char C) {
    return isalnum(static_cast<unsigned char>(C)) || C == '_';
  };
  const std::vector<Placeholder> Placeholders = getPlaceholders(Opts);
  std::string New;
  bool Found = false;
  for (size_t I = 0; I < Text.size();) {
    // Placeholders in comments are left alone.
    size_t End = I;
    while (End < Text.size() && IsPart(Text[End]))
      ++End;
    if (compat::startsWith(Text.substr(I), "//"))
      End = std::min(Text.find('\n', I), Text.size());
    End = std::max(End, I + 1);
    StringRef Part = Text.slice(I, End);
    auto Given = llvm::find_if(
        Placeholders, [&](const Placeholder &W) { return W.Keyword == Part; });
    I = End;
    if (Given == Placeholders.end()) {
      New += Part;
      continue;
    }
    if (Given->Value.empty()) {
      error(Diags, "'" + Name + "' needs the option '" + Given->Option + "'");
      return false;
    }
    New += Given->Value;
    Found = true;
  }
  if (Found)
    E.Text.Buffers[0] = llvm::MemoryBuffer::getMemBufferCopy(
        New, E.Text.Buffers[0]->getBufferIdentifier());
  return true;
}

static const Trigger *findBlankEdge(const Trigger &T) {
  for (const std::unique_ptr<Trigger> &Part : T.Operands)
    if (const Trigger *Found = findBlankEdge(*Part))
      return Found;
  return T.K == Trigger::Kind::Text && T.Text.empty() ? &T : nullptr;
}

/// Reports an error if an automaton matches the blank (no-op) edges of
/// CPAchecker's CFA, as the automata exported by CPAchecker do. A woven
/// automaton would wait for such an edge forever and make every program appear
/// safe.
static void rejectBlankEdges(ParsedAutomata &Parsed) {
  for (const Automaton &A : Parsed.Automata)
    for (const State &S : A.States)
      for (const Transition &T : S.Transitions)
        if (const Trigger *Blank = findBlankEdge(*T.When))
          return Parsed.Diagnostics.push_back(
              {AutomatonDiagnostic::Level::Error, Blank->Range,
               "blank edges of CPAchecker's control-flow automaton cannot be "
               "matched in a program, because they execute no operation",
               ""});
}

/// Loads the descriptions of library functions from the file given by the
/// option `library=FILE`, if any.
static bool loadLibrary(const Options &Opts, DiagnosticsEngine &Diags,
                        SourceManager &SM) {
  if (Opts.Library.empty())
    return true;
  auto Buffer = readTextFile(Opts.Library);
  if (!Buffer) {
    error(Diags, "cannot read library '" + Opts.Library +
                     "': " + Buffer.getError().message());
    return false;
  }
  LibraryError Error = addLibrary((*Buffer)->getBuffer());
  if (Error.Message.empty())
    return true;
  SourceLocation Start =
      SM.getLocForStartOfFile(SM.createFileID(std::move(*Buffer)));
  SourceLocation Begin = Start.getLocWithOffset(Error.Begin);
  Diags.Report(Begin, Diags.getCustomDiagID(DiagnosticsEngine::Error, "%0"))
      << Error.Message
      << CharSourceRange::getCharRange(
             SourceRange(Begin, Start.getLocWithOffset(Error.End)));
  return false;
}

bool loadAutomata(const Options &Opts, DiagnosticsEngine &Diags,
                  SourceManager &SM, LoadedAutomata &Into) {
  bool Good = loadLibrary(Opts, Diags, SM);
  std::vector<std::string> Directories = propertyDirectories();
  for (const Options::Source &Source : Opts.Automata) {
    auto E = std::make_unique<LoadedAutomata::Entry>();
    if (!Source.IsFile) {
      E->Property = Source.Name;
      if (auto Buffer = loadProperty(Source.Name, Directories))
        E->Text.Buffers.push_back(std::move(Buffer));
      else
        error(Diags, "cannot read property '" + Source.Name + "'");
    } else if (auto Buffer = readTextFile(Source.Name)) {
      E->Text.Buffers.push_back(std::move(*Buffer));
    } else {
      error(Diags, "cannot read automaton '" + Source.Name +
                       "': " + Buffer.getError().message());
    }
    if (E->Text.Buffers.empty() ||
        !substitutePlaceholders(Opts, Source.Name, *E, Diags)) {
      Good = false;
      continue;
    }
    E->Parsed = parseAutomata(E->Text);
    E->IsCustom = Source.IsFile || !isBuiltInProperty(Source.Name, Directories);
    // A built-in property means the same in every program, apart from RANK.
    E->IsUnbound = E->IsCustom || !Opts.Rank.empty();
    if (!Opts.isDump())
      rejectBlankEdges(E->Parsed);
    showMessages(E->Text, E->Parsed.Diagnostics, Diags, SM);
    Good &= !E->Parsed.hasErrors();
    if (!Source.IsFile && llvm::is_contained(Opts.Assumed, Source.Name))
      for (Automaton &A : E->Parsed.Automata)
        assume(A);
    for (const Automaton &A : E->Parsed.Automata)
      if (A.K == Automaton::Kind::Condition && !Opts.isDump()) {
        error(Diags, "'" + A.Name +
                         "' is a condition automaton and cannot be woven; pass "
                         "it as 'condition=FILE'");
        Good = false;
      }
    Into.Entries.push_back(std::move(E));
  }
  return Good;
}

} // namespace transver
