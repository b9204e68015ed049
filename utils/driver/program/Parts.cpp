//===- Parts.cpp - One program for each part of a property ----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Some engines check each automaton separately in a fraction of the time that
// they need for all of them in one program.
//
//===----------------------------------------------------------------------===//

#include "driver/program/InstrumentedProgram.h"
#include "driver/support/Clang.h"
#include "driver/support/Property.h"

using namespace llvm;

namespace transver {

std::vector<std::string> transformParts(const ProgramOptions &Source,
                                        const InstrumentedProgram &P,
                                        ArrayRef<std::string> More,
                                        StringRef Output) {
  std::vector<std::string> Parts, Others, Files;
  for (StringRef Arg : P.PluginArgs)
    if (Arg.consume_front("property="))
      for (const std::string &Part : partsOfProperty(Arg))
        Parts.push_back("property=" + Part);
    else if (Arg.substr(0, 10) == "automaton=")
      Parts.push_back(Arg.str());
    else
      Others.push_back(Arg.str());
  if (Parts.size() < 2)
    return {};
  Others.insert(Others.end(), More.begin(), More.end());
  for (const std::string &Part : Parts) {
    Files.push_back(
        (Output.drop_back(2) + "-" + Twine(Files.size()) + ".c").str());
    std::vector<std::string> PluginArgs = {Part, "output=" + Files.back()};
    PluginArgs.insert(PluginArgs.end(), Others.begin(), Others.end());
    if (Source.withoutWarnings().runPlugin(PluginArgs) != 0)
      return {};
  }
  return Files;
}

} // namespace transver
