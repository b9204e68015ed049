//===- Automata.cpp - transver automata -----------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/Parser.h"
#include "automaton/print/Print.h"
#include "automaton/print/ShowDiagnostics.h"
#include "driver/commands/Commands.h"
#include "driver/support/Defaults.h"
#include "driver/support/Property.h"
#include "shared/TextFile.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

static int list() {
  for (const std::string &Name : allProperties())
    if (auto Buffer = propertyText(Name))
      outs() << left_justify(Name, 20) << ' '
             << StringRef(aboutProperty(Buffer->getBuffer())).split('\n').first
             << '\n';
  outs() << "\n'transver check' without --property looks for";
  StringRef Last;
  const std::vector<DefaultProperty> Defaults = defaultProperties();
  for (const DefaultProperty &P : Defaults) {
    if (P.Finds == Last)
      outs() << ", " << P.Name;
    else
      outs() << "\n  " << left_justify(P.Finds, 24) << ' ' << P.Name;
    if (P.IsOnlyForThreads)
      outs() << " (in programs with threads)";
    Last = P.Finds;
  }
  outs() << '\n';
  return 0;
}

static int automata(const Arguments &Args) {
  StringRef Dump = Args.get("--dump");
  if (Args.has("--dump") && Dump != "text" && Dump != "dot")
    return fail("--dump must be 'text' or 'dot', not '" + Dump + "'");
  if (!Args.ClangFlags.empty())
    return fail("'automata' does not accept compiler flags");
  if (Args.Files.size() > 1)
    return fail("expected one automaton, but got '" + Args.Files[0] +
                "' and '" + Args.Files[1] + "'");
  if (Args.Files.empty())
    return Args.has("--dump")
               ? fail("--dump needs the name or the file of an automaton")
               : list();

  StringRef Given = Args.Files[0];
  SourceText Text;
  if (auto Buffer = propertyText(Given)) {
    if (Dump.empty()) {
      outs() << Buffer->getBuffer();
      return 0;
    }
    Text.Buffers.push_back(std::move(Buffer));
  } else {
    auto File = readTextFile(Given);
    if (!File) {
      std::vector<std::string> Known = allProperties();
      if (Given.find_first_of("/.") == StringRef::npos)
        return fail("no such property or file: '" + Given + "'" +
                    didYouMean(Given, Known));
      return fail("cannot read '" + Given + "': " + File.getError().message());
    }
    Text.Buffers.push_back(std::move(*File));
  }

  ParsedAutomata Parsed = parseAutomata(Text);
  showDiagnostics(errs(), Text, Parsed.Diagnostics, errs().has_colors());
  if (Parsed.hasErrors())
    return 1;
  for (const Automaton &A : Parsed.Automata) {
    if (Dump == "text") {
      printAutomaton(outs(), A);
    } else if (Dump == "dot") {
      printAutomatonAsDot(outs(), A);
    } else {
      size_t Transitions = 0;
      for (const State &S : A.States)
        Transitions += S.Transitions.size();
      outs() << Given << ": " << A.Name << ": " << A.States.size()
             << " states, " << Transitions << " transitions\n";
    }
  }
  return 0;
}

const CommandInfo AutomataCommand = {
    "automata",
    "[NAME | FILE] [--dump text|dot]",
    "Lists the built-in properties; prints the automaton of one; checks an "
    "automaton file.",
    ForAutomata,
    /*ForwardsPluginArgs=*/false,
    automata};

} // namespace transver
