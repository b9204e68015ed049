//===- Help.cpp - The output of --help and --help-all ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/commands/Commands.h"
#include "driver/commands/Manual.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {
namespace {

/// What `--help` shows of a command. test/driver/help.test checks that it fits
/// a screen, and that its options exist.
struct ShortHelp {
  StringRef Command, Summary;
  /// The common options. If there are none, all options are shown.
  std::vector<std::pair<StringRef, StringRef>> Options;
  std::vector<StringRef> Examples;
};

const ShortHelp ShortHelps[] = {
    {"transform",
     "add the checks of a property to a program",
     {{"--property NAME|FILE.prp", "a property that 'transver automata' lists"},
      {"--automaton FILE", "a property of your own"},
      {"-o FILE", "the output file, or '-' (default: FILE.PROPERTY.c)"},
      {"--emit text|object", "write C source or an object file"},
      {"--profile NAME",
       "write for a verifier such as cbmc, or 'native' to run"},
      {"--explain", "make a failing execution print what went wrong"},
      {"--entry FUNCTION", "generate a main that calls this function"},
      {"-p DIR", "take the flags from DIR/compile_commands.json"}},
     {"--property no-overflow prog.c -o -",
      "--property termination --profile cbmc prog.c"}},
    {"check",
     "find bugs in a program or a library, or prove their absence",
     {{"--property NAME", "check only this property; may be repeated"},
      {"--automaton FILE", "check a property of your own"},
      {"--timelimit TIME", "the time limit (default: 60s; 5m for a library)"},
      {"-p DIR", "check the project of DIR/compile_commands.json"},

      {"--entry FUNCTION", "check one function, for all its arguments"},
      {"--changed-since REV",
       "check only what a change since this commit can affect"},
      {"--report html", "show the results on the source, in a web page"},
      {"--sarif FILE", "write the results as SARIF; also --json, --junit"},
      {"--write-test FILE.c", "write a violation as a failing C test"}},
     {"main.c util.c -- -Iinclude",
      "--property no-overflow --timelimit 10s prog.c",
      "-p build --timelimit 2m --report html"}},
    {"harness",
     "write a fuzzing harness for a library",
     {{"-o FILE", "the output file (default: standard output)"},
      {"--oss-fuzz DIR", "write a project for OSS-Fuzz or ClusterFuzzLite"},
      {"--corpus DIR", "more sample inputs"},
      {"-p DIR", "take the flags from DIR/compile_commands.json"}},
     {"parser.c -o harness.c", "-p build --oss-fuzz fuzz"}},
    {"hangs",
     "tell infinite loops from slow inputs among a fuzzer's timeouts",
     {},
     {"./fuzzer timeouts", "./tcpdump out/default/hangs -- -n -r @@"}},
    {"tasks",
     "turn verification tasks into reachability tasks",
     {{"-o DIR", "the directory for the generated tasks"},
      {"--property NAME", "only tasks with the property file NAME.prp"},
      {"--profile NAME", "the verifier to write for, such as cbmc"},
      {"-j N", "the number of parallel transformations"}},
     {"-o out --property no-overflow benchmarks"}},
    {"reduce",
     "remove verified paths or irrelevant code from a program",
     {{"--condition FILE", "remove the executions that FILE marks as verified"},
      {"--base FILE", "keep only what differs from this verified version"},
      {"--part I/N", "split the executions into N parts and keep part I"},
      {"--slice", "remove the code on which no reach_error() depends"},
      {"-o FILE", "the output file, or '-' (default: FILE.residual.c)"},
      {"-p DIR", "take the flags from DIR/compile_commands.json"}},
     {"--base old.c prog.c", "--slice prog.c -o -"}},
    {"condition",
     "record which paths are verified or tested",
     {{"--from TOOL", "'frama-c' for its proofs, or 'coverage' for tests"},
      {"--tests FILE|DIR", "the tests for --from coverage"},
      {"--timelimit TIME", "the time limit of the tool (default: 60s)"},
      {"-o FILE", "the output file, or '-' (default: FILE.condition.txt)"},
      {"-p DIR", "take the flags from DIR/compile_commands.json"}},
     {"--from coverage --tests tests prog.c"}},
    {"chain",
     "run engines in sequence, each on what is still unverified",
     {{"--first ENGINE", "the first engine; 'check --help-all' lists them"},
      {"--then ENGINE", "the next engine; may be repeated"},
      {"--property NAME", "a property that 'transver automata' lists"},
      {"--automaton FILE", "a property of your own"},
      {"--timelimit TIME", "the total time limit (default: 60s)"},
      {"--keep DIR", "keep the conditions and residual programs"},
      {"-p DIR", "take the flags from DIR/compile_commands.json"}},
     {"--first cbmc:10s --then libfuzzer --property shift prog.c"}},
    {"join",
     "combine the verdicts for the parts of a program",
     {},
     {"part1.json part2.json"}},
    {"dump-cfa",
     "print the control-flow automata of a program",
     {},
     {"--dot prog.c"}},
    {"automata",
     "list the built-in properties, or print an automaton",
     {},
     {"no-overflow", "--dump dot rule.ia"}},
};

ShortHelp shortHelpOf(const CommandInfo &Command) {
  for (const ShortHelp &Help : ShortHelps)
    if (Help.Command == Command.Name)
      return Help;
  return {};
}

void printSynopsis(const CommandInfo &Command) {
  const std::string Head = ("usage: transver " + Twine(Command.Name)).str();
  printWrapped(Head, Command.Usage, Head.size() + 1);
  printWrapped("", Command.Help, 0);
  outs() << '\n';
}

void printExamples(const ShortHelp &Help) {
  outs() << "\nexamples:\n";
  for (const StringRef Example : Help.Examples)
    outs() << "  transver " << Help.Command << ' ' << Example << '\n';
}

} // namespace

void printCommands(CommandList Commands, raw_ostream &OS) {
  OS << "usage: transver COMMAND [OPTION]... FILE [-- CLANG-FLAG...]\n"
        "Finds bugs in C code or proves their absence, with verifiers and "
        "fuzzers.\n\neveryday commands:\n";
  for (const CommandInfo *Command : Commands)
    OS << (Command == &TasksCommand ? "\nfor verification research:\n" : "")
       << "  " << left_justify(Command->Name, 12)
       << shortHelpOf(*Command).Summary << '\n';
  OS << R"(
examples:
  transver check prog.c
  transver transform --property no-overflow prog.c -o -

'transver COMMAND --help' lists options, and 'transver --version' the engines.
)";
}

void printShortHelp(const CommandInfo &Command) {
  const ShortHelp Help = shortHelpOf(Command);
  printSynopsis(Command);
  if (Help.Options.empty())
    printOptionHelp(Command.documentedOptions());
  for (const auto &[Usage, Description] : Help.Options)
    printHelpRow(Usage, Description);
  printHelpRow("--help-all", Command.ListEngines
                                 ? "list all options and the engines"
                                 : "list all options");
  printExamples(Help);
}

static void printAllOptions(const CommandInfo &Command) {
  outs() << "options:\n";
  if (Command.Sections.empty())
    printOptionHelp(optionsOf(Command.Groups & ~ForWeaving));
  printHelpRow("-h, --help", "list the common options");
  for (const OptionSection &Section : Command.Sections) {
    outs() << '\n' << Section.Title << ":\n";
    printOptionHelp(Command.documentedOptions(&Section));
  }
  if (!Command.Sections.empty())
    return;
  if (Command.Groups & ForWeaving) {
    outs() << "\noptions of the transformation:\n";
    printOptionHelp(optionsOf(ForWeaving));
  }
  if (Command.ForwardsPluginArgs)
    printHelpRow("--WORD=VALUE", "any other plugin option");
}

void printFullHelp(const CommandInfo &Command) {
  printSynopsis(Command);
  printAllOptions(Command);
  if (Command.ListEngines) {
    outs() << "\nengines:\n";
    for (const auto &[Name, Description] : Command.ListEngines())
      printHelpRow(Name, Description);
  }
  printExamples(shortHelpOf(Command));
}

} // namespace transver
