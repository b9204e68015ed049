//===- YAML.cpp - Witnesses in the formats 2.0 and 2.1 --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/witness/Formats.h"
#include "driver/witness/UserText.h"
#include "transver/Config.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/RandomNumberGenerator.h"
#include <set>

using namespace llvm;

namespace transver {
namespace {

std::string quoted(StringRef Text) {
  return formatv("{0}", json::Value(Text)); // JSON strings are valid YAML.
}

std::string uuid() {
  uint8_t Bytes[16] = {};
  // The UUID is valid even without a source of randomness.
  std::error_code Ignored = getRandomBytes(Bytes, sizeof Bytes);
  (void)Ignored;
  Bytes[6] = (Bytes[6] & 0x0f) | 0x40;
  Bytes[8] = (Bytes[8] & 0x3f) | 0x80;
  std::string Text = toHex(ArrayRef<uint8_t>(Bytes), /*LowerCase=*/true);
  for (unsigned At : {8, 13, 18, 23})
    Text.insert(At, "-");
  return Text;
}

/// Prints the entry type and the metadata.
void printHead(StringRef EntryType, const WitnessTask &Task, raw_ostream &OS) {
  std::string Files, Hashes;
  for (const auto &[Input, Hash] : Task.Inputs) {
    Files += "        - " + quoted(Input) + "\n";
    Hashes += "        " + quoted(Input) + ": \"" + Hash + "\"\n";
  }
  OS << "- entry_type: \"" << EntryType
     << "\"\n  metadata:\n    format_version: \""
     << (Task.isTermination() ? "2.1" : "2.0") << "\"\n    uuid: \"" << uuid()
     << "\"\n    creation_time: \"" << Task.Time
     << "\"\n    producer:\n      name: \"TransVer\"\n      version: "
     << quoted(TRANSVER_VERSION) << "\n    task:\n      input_files:\n"
     << Files << "      input_file_hashes:\n"
     << Hashes << "      specification: " << quoted(Task.specification())
     << "\n      data_model: \"" << (Task.Is32 ? "ILP32" : "LP64")
     << "\"\n      language: \"C\"\n";
}

std::string waypoint(StringRef Type, StringRef Action, const SourceLine &Where,
                     unsigned Column, StringRef Value = "",
                     StringRef Format = "") {
  std::string Text;
  raw_string_ostream OS(Text);
  OS << "    - waypoint:\n        type: " << quoted(Type)
     << "\n        action: " << quoted(Action)
     << "\n        location:\n          file_name: " << quoted(Where.File)
     << "\n          line: " << Where.Line << '\n';
  if (Column)
    OS << "          column: " << Column << '\n';
  if (!Where.Function.empty())
    OS << "          function: " << quoted(sourceNameOf(Where.Function))
       << '\n';
  if (!Value.empty())
    OS << "        constraint:\n          value: " << quoted(Value) << '\n';
  if (!Format.empty())
    OS << "          format: " << quoted(Format) << '\n';
  return OS.str();
}

StringRef actionOf(bool IsOfCycle) { return IsOfCycle ? "cycle" : "follow"; }

} // namespace

void printYAML(const WitnessRun &Run, const UserText &User,
               const WitnessTask &Task, raw_ostream &OS) {
  struct Segment {
    std::set<std::string> Avoided;
    std::string Last;
  };
  std::vector<Segment> All(1);
  const auto End = [&](std::string Last) {
    All.back().Last = std::move(Last);
    All.emplace_back();
  };
  const bool IsEndless = Task.isTermination();
  bool HasCycle = false;
  ArrayRef<WitnessRun::Branch> Left = Run.Branches;
  const auto BranchesUpTo = [&](size_t Input) {
    for (; !Left.empty() && Left[0].Input <= Input; Left = Left.drop_front()) {
      const WitnessRun::Branch &B = Left[0];
      if (B.Idles)
        All.back().Avoided.insert(
            waypoint("branching", "avoid", B.Where, B.Column, "true"));
      else
        End(waypoint("branching", actionOf(B.IsOfCycle), B.Where, B.Column,
                     B.Holds ? "true" : "false"));
      HasCycle |= B.IsOfCycle && !B.Idles;
    }
  };
  for (const WitnessRun::Return &R : Run.Returns) {
    BranchesUpTo(R.Input);
    const bool IsOfCycle = IsEndless && R.IsOfCycle;
    End(waypoint("function_return", actionOf(IsOfCycle), R.Where, R.Column,
                 "\\result == " + R.Value,
                 IsEndless ? "ext_c_expression" : "acsl_expression"));
  }
  BranchesUpTo(SIZE_MAX);
  SourceLine Where = Run.Where;
  unsigned Column = Run.Column;
  if (!IsEndless) {
    if (const SourceNode *Target = User.statementAt(Where, Column);
        Target && Target->K != SourceNode::Function)
      std::tie(Where.Line, Column) = Target->Begin;
    End(waypoint("target", "follow", Where, Column));
  } else if (!HasCycle || !All.back().Avoided.empty()) {
    const bool IsLoop = User.moveIntoCycle(Where, Column);
    End(IsLoop ? waypoint("branching", "cycle", Where, Column, "true")
               : waypoint("assumption", "cycle", Where, Column, "1",
                          "c_expression"));
  }

  printHead("violation_sequence", Task, OS);
  OS << "  content:\n";
  All.pop_back();
  for (const Segment &S : All)
    OS << "  - segment:\n" << join(S.Avoided, "") << S.Last;
}

void printYAML(ArrayRef<Invariant> Invariants, const WitnessTask &Task,
               raw_ostream &OS) {
  printHead("invariant_set", Task, OS);
  OS << (Invariants.empty() ? "  content: []\n" : "  content:\n");
  for (const Invariant &I : Invariants) {
    OS << "  - invariant:\n      type: "
       << quoted(I.isTransition() ? "loop_transition_invariant"
                                  : "loop_invariant")
       << "\n      location:\n        file_name: " << quoted(I.File)
       << "\n        line: " << I.Line << "\n        column: " << I.Column
       << '\n';
    if (!I.Function.empty())
      OS << "        function: " << quoted(sourceNameOf(I.Function)) << '\n';
    OS << "      value: " << quoted(I.Value) << "\n      format: "
       << quoted(I.isTransition() ? "ext_c_expression" : "c_expression")
       << '\n';
  }
}

} // namespace transver
