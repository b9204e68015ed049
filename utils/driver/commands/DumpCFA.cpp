//===- DumpCFA.cpp - transver dump-cfa ------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/commands/Commands.h"
#include "driver/support/Clang.h"

using namespace llvm;

namespace transver {

static int dumpCFA(const Arguments &Args) {
  if (Args.Files.size() != 1)
    return fail(
        "expected exactly one input file, see 'transver dump-cfa --help'");
  if (Args.has("--dot") && Args.has("--json"))
    return fail("--dot and --json are mutually exclusive");
  return runOnInput(Args,
                    {Args.has("--dot")    ? "dump-cfa=dot"
                     : Args.has("--json") ? "dump-cfa=json"
                                          : "dump-cfa"},
                    {"-fsyntax-only"});
}

const CommandInfo DumpCFACommand = {
    "dump-cfa",
    "[--dot | --json] FILE [-- CLANG-FLAG...]",
    "Prints the control-flow automata of the functions in FILE.",
    ForDumpCFA | ForProgram,
    /*ForwardsPluginArgs=*/false,
    dumpCFA};

} // namespace transver
