//===- WitnessFile.cpp - Reader for YAML witnesses ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/WitnessFile.h"

using namespace llvm;

namespace transver::witness {
namespace {

class Reader {
public:
  File read(StringRef Text) {
    for (const YAMLNode &Root : parseYAML(Text, Result.SyntaxErrors))
      for (const YAMLNode &Each : items(Root, "entries"))
        Result.Entries.push_back(readEntry(Each));
    return std::move(Result);
  }

private:
  void error(const YAMLNode &At, const Twine &Message) {
    Result.FormatErrors.push_back({Message.str(), At.Begin, At.End});
  }

  ArrayRef<YAMLNode> items(const YAMLNode &List, StringRef Of) {
    if (List.Kind == YAMLNode::Sequence)
      return List.Children;
    if (List.Kind != YAMLNode::Absent)
      error(List, "expected a list of " + Of);
    return {};
  }

  const YAMLNode &member(const YAMLNode &T, StringRef Key) {
    if (T.Kind != YAMLNode::Mapping && T.Kind != YAMLNode::Absent)
      error(T, "expected a mapping");
    return T[Key];
  }

  unsigned number(const YAMLNode &T) {
    unsigned Value = 0;
    if (T.Kind != YAMLNode::Absent && StringRef(T.Text).getAsInteger(10, Value))
      error(T, "expected a number");
    return Value;
  }

  Location readLocation(const YAMLNode &T) {
    return {member(T, "file_name").Text, T["function"].Text, number(T["line"]),
            number(T["column"])};
  }

  std::vector<Waypoint> readSegment(const YAMLNode &Segment) {
    std::vector<Waypoint> Waypoints;
    for (const YAMLNode &Item : items(Segment, "waypoints")) {
      const YAMLNode &W = Item["waypoint"];
      if (W.Kind != YAMLNode::Mapping) {
        error(Item, "expected a waypoint");
        continue;
      }
      Waypoints.push_back({W["type"], W["action"],
                           member(W["constraint"], "value").Text,
                           readLocation(W["location"]), W.Begin, W.End});
    }
    return Waypoints;
  }

  Entry readEntry(const YAMLNode &T) {
    Entry E;
    E.Type = member(T, "entry_type");
    const YAMLNode &Task = T["metadata"]["task"];
    for (const YAMLNode &Input : Task["input_files"].Children)
      if (const YAMLNode &Hash = Task["input_file_hashes"][Input.Text];
          Hash.Kind == YAMLNode::Scalar)
        E.InputHashes.push_back(Hash.Text);
    for (const YAMLNode &Item : items(T["content"], "segments or invariants")) {
      if (Item["segment"].Kind != YAMLNode::Absent) {
        E.Segments.push_back(readSegment(Item["segment"]));
        continue;
      }
      if (E.Type.Text == "violation_sequence")
        error(Item, "expected a segment");
      const YAMLNode &I = Item["invariant"];
      E.Invariants.push_back({I["type"].Text, I["format"].Text, I["value"].Text,
                              readLocation(I["location"])});
    }
    return E;
  }

  File Result;
};

} // namespace

File parse(StringRef Text) { return Reader().read(Text); }

} // namespace transver::witness
