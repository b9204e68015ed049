//===- Join.cpp - transver join -------------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/chain/Parts.h"
#include "driver/commands/Commands.h"
#include "driver/support/Status.h"

using namespace llvm;

namespace transver {
namespace {

int joinFiles(const Arguments &Args) {
  return Args.Files.empty()
             ? reportErrorStatus("no input file, see 'transver join --help'")
             : joinParts(Args.Files);
}

} // namespace

const CommandInfo JoinCommand = {
    "join",
    "FILE...",
    "Combines the results of 'check --part I/N --json FILE' into one verdict.\n"
    "The exit status is as for 'check'.",
    /*Groups=*/0,
    /*ForwardsPluginArgs=*/false,
    joinFiles,
    IsError};

} // namespace transver
