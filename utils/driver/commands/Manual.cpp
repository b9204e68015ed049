//===- Manual.cpp - The manual page ---------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/commands/Manual.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {
namespace {

/// Escapes \p Text for mdoc(7), so that no line starts a macro.
std::string text(StringRef Text) {
  std::string Result;
  for (char C : Text) {
    if ((C == '.' || C == '\'') && (Result.empty() || Result.back() == '\n'))
      Result += "\\&";
    Result += C == '\\' ? "\\e" : std::string(1, C);
  }
  return Result;
}

void printOptions(ArrayRef<OptionInfo> Options, raw_ostream &OS) {
  OS << ".Bl -tag -width Ds\n";
  for (const OptionInfo &Option : Options) {
    OS << ".It Fl " << Option.Name + 1;
    if (Option.Value)
      OS << " Ar \"" << text(Option.Value) << '"';
    OS << '\n' << text(Option.help()) << '\n';
  }
  OS << ".El\n";
}

void printCommandSections(CommandList Commands, raw_ostream &OS) {
  const std::vector<OptionInfo> Shared = optionsOf(ForWeaving);
  for (const CommandInfo *C : Commands) {
    std::vector<OptionInfo> Own = C->documentedOptions();
    const size_t Count = Own.size();
    erase_if(Own, [&](const OptionInfo &O) {
      return any_of(Shared, [&](const OptionInfo &S) {
        return StringRef(S.Name) == O.Name;
      });
    });
    OS << ".Ss transver " << C->Name << '\n' << text(C->Help) << '\n';
    if (Own.size() != Count)
      OS << "It also takes the options of the transformation, below.\n";
    printOptions(Own, OS);
    if (!C->ListEngines)
      continue;
    OS << ".Pp\nThe engines are:\n.Bl -tag -width Ds\n";
    for (const auto &[Name, Description] : C->ListEngines())
      OS << ".It Cm " << Name << '\n' << text(Description) << '\n';
    OS << ".El\n";
  }
  OS << ".Ss Options of the transformation\n";
  printOptions(Shared, OS);
}

} // namespace

int printManual(StringRef Path, CommandList Commands) {
  auto Frame = MemoryBuffer::getFile(Path);
  if (!Frame)
    return fail("cannot read '" + Path + "': " + Frame.getError().message());
  for (StringRef Line : split((*Frame)->getBuffer().rtrim(), '\n')) {
    if (Line == "@SYNOPSIS@")
      for (const CommandInfo *C : Commands)
        outs() << ".Nm\n.Cm " << C->Name << '\n' << text(C->Usage) << '\n';
    else if (Line == "@COMMANDS@")
      printCommandSections(Commands, outs());
    else if (Line == "@CC@")
      printOptions(optionsOf(ForCC), outs());
    else
      outs() << Line << '\n';
  }
  return 0;
}

} // namespace transver
