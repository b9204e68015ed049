//===- GraphML.cpp - Witnesses in the format 1.0 --------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/witness/Formats.h"
#include "transver/Config.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

static void printData(StringRef Key, StringRef Value, raw_ostream &OS) {
  OS << "<data key=\"" << Key << "\">";
  printHTMLEscaped(Value, OS);
  OS << "</data>";
}

static void printKeys(raw_ostream &OS) {
  const auto Key = [&](StringRef Name, StringRef For, StringRef Type) {
    OS << " <key id=\"" << Name << "\" attr.name=\"" << Name
       << "\" attr.type=\"" << Type << "\" for=\"" << For
       << (Type == "boolean" ? "\"><default>false</default></key>\n"
                             : "\"/>\n");
  };
  for (StringRef Name :
       {"witness-type", "sourcecodelang", "producer", "specification",
        "programfile", "programhash", "architecture", "creationtime"})
    Key(Name, "graph", "string");
  Key("entry", "node", "boolean");
  Key("violation", "node", "boolean");
  Key("startline", "edge", "int");
  Key("assumption", "edge", "string");
  Key("assumption.resultfunction", "edge", "string");
}

/// Prints a path of states that starts at the entry state, N0.
static void printStates(const WitnessRun &Run, raw_ostream &OS) {
  unsigned State = 0;
  const auto Step = [&](bool IsViolation, unsigned Line,
                        const WitnessRun::Return *By) {
    OS << "  <node id=\"N" << ++State << "\">";
    if (IsViolation)
      printData("violation", "true", OS);
    OS << "</node>\n  <edge source=\"N" << State - 1 << "\" target=\"N" << State
       << "\">";
    if (Line)
      printData("startline", utostr(Line), OS);
    if (By) {
      printData("assumption", "\\result == " + By->Value + ";", OS);
      printData("assumption.resultfunction", By->Callee, OS);
    }
    OS << "</edge>\n";
  };
  // A violation that TransVer detects at program exit may be detected earlier
  // by a validator, even before the last input. So every state after the entry
  // is a violation state.
  if (Run.IsLate)
    Step(true, 0, nullptr);
  // A validator may treat input and violation as one step: `*p = nondet();`.
  const bool EndsWithInput =
      !Run.Returns.empty() && Run.Returns.back().Where.Line == Run.Where.Line;
  for (const WitnessRun::Return &R : Run.Returns)
    Step(Run.IsLate || (EndsWithInput && &R == &Run.Returns.back()),
         R.Where.Line, &R);
  if (!Run.IsLate && !EndsWithInput)
    Step(true, Run.Where.Line, nullptr);
}

void printGraphML(const WitnessRun *Run, const WitnessTask &Task,
                  raw_ostream &OS) {
  OS << "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
        "<graphml xmlns=\"http://graphml.graphdrawing.org/xmlns\" "
        "xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\">\n";
  printKeys(OS);
  OS << " <graph edgedefault=\"directed\">\n";
  const auto Line = [&](StringRef Key, StringRef Value) {
    printData(Key, Value, OS << "  ");
    OS << '\n';
  };
  Line("witness-type", Run ? "violation_witness" : "correctness_witness");
  Line("sourcecodelang", "C");
  Line("producer", "TransVer " TRANSVER_VERSION);
  Line("specification", Task.specification());
  for (const auto &[Input, Hash] : Task.Inputs) {
    Line("programfile", Input);
    Line("programhash", Hash);
  }
  Line("architecture", Task.Is32 ? "32bit" : "64bit");
  Line("creationtime", Task.Time);
  OS << "  <node id=\"N0\"><data key=\"entry\">true</data></node>\n";
  if (Run)
    printStates(*Run, OS);
  OS << " </graph>\n</graphml>\n";
}

} // namespace transver
