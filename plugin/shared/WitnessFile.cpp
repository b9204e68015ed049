//===- WitnessFile.cpp - Reader for YAML witnesses ------------------------===//

#include "shared/WitnessFile.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/SourceMgr.h"
#include "llvm/Support/YAMLParser.h"

using namespace llvm;

namespace transver::witness {
namespace {

/// A YAML node with random access. LLVM's nodes can be read only once, and in
/// order.
struct Tree : Located {
  enum { Absent, Scalar, Sequence, Mapping } Kind = Absent;
  std::string Key; ///< The key in the parent mapping.
  std::vector<Tree> Children;

  const Tree &operator[](StringRef Wanted) const {
    static const Tree Missing;
    for (const Tree &Child : Children)
      if (Kind == Mapping && Child.Key == Wanted)
        return Child;
    return Missing;
  }
};

/// Returns the offset at which \p Text is nested too deeply for LLVM's
/// recursive parser, or StringRef::npos.
size_t findExcessiveNesting(StringRef Text) {
  constexpr long MaxBrackets = 500;
  constexpr size_t MaxIndentation = 1000;
  long Brackets = 0;
  size_t Indentation = 0;
  for (size_t I = 0; I < Text.size(); ++I) {
    const char C = Text[I];
    Brackets = std::max(0l, Brackets + (C == '[' || C == '{') -
                                (C == ']' || C == '}'));
    Indentation = StringRef(" -?").contains(C) ? Indentation + 1 : 0;
    if (Brackets > MaxBrackets || Indentation > MaxIndentation)
      return I;
  }
  return StringRef::npos;
}

class Reader {
public:
  explicit Reader(StringRef Text) : Text(Text) {}

  File read() {
    if (const size_t At = findExcessiveNesting(Text); At != StringRef::npos) {
      Result.SyntaxErrors.push_back(
          {"the witness is nested too deeply", unsigned(At), unsigned(At)});
      return Result;
    }
    SourceMgr SM;
    SM.setDiagHandler(
        [](const SMDiagnostic &D, void *Context) {
          auto &Self = *static_cast<Reader *>(Context);
          const unsigned At = Self.offsetOf(D.getLoc());
          Self.Result.SyntaxErrors.push_back({D.getMessage().str(), At, At});
        },
        this);
    yaml::Stream Stream(MemoryBufferRef(Text, "witness"), SM);
    std::vector<Tree> Documents;
    for (yaml::Document &Document : Stream)
      Documents.push_back(convert(Document.getRoot()));
    if (!Result.SyntaxErrors.empty())
      return Result;
    for (const Tree &Root : Documents)
      for (const Tree &Each : items(Root, "entries"))
        Result.Entries.push_back(readEntry(Each));
    return std::move(Result);
  }

private:
  unsigned offsetOf(SMLoc Loc) const {
    const char *At = Loc.getPointer();
    return At && At >= Text.begin() && At <= Text.end() ? At - Text.begin() : 0;
  }

  Tree convert(yaml::Node *Node) const {
    Tree T;
    if (!Node)
      return T;
    T.Begin = offsetOf(Node->getSourceRange().Start);
    T.End = std::max(T.Begin, offsetOf(Node->getSourceRange().End));
    const auto SetScalar = [&](StringRef Value) {
      T.Kind = Tree::Scalar;
      Value = Value.trim();
      T.Text = json::isUTF8(Value) ? Value.str() : json::fixUTF8(Value);
    };
    if (auto *Scalar = dyn_cast<yaml::ScalarNode>(Node)) {
      SmallString<64> Storage;
      SetScalar(Scalar->getValue(Storage));
    } else if (auto *Block = dyn_cast<yaml::BlockScalarNode>(Node)) {
      SetScalar(Block->getValue());
    } else if (auto *Sequence = dyn_cast<yaml::SequenceNode>(Node)) {
      T.Kind = Tree::Sequence;
      for (yaml::Node &Item : *Sequence)
        T.Children.push_back(convert(&Item));
    } else if (auto *Mapping = dyn_cast<yaml::MappingNode>(Node)) {
      T.Kind = Tree::Mapping;
      for (yaml::KeyValueNode &Pair : *Mapping) {
        std::string Key = convert(Pair.getKey()).Text;
        T.Children.push_back(convert(Pair.getValue()));
        T.Children.back().Key = std::move(Key);
      }
    }
    return T;
  }

  void error(const Tree &At, const Twine &Message) {
    Result.FormatErrors.push_back({Message.str(), At.Begin, At.End});
  }

  ArrayRef<Tree> items(const Tree &List, StringRef Of) {
    if (List.Kind == Tree::Sequence)
      return List.Children;
    if (List.Kind != Tree::Absent)
      error(List, "expected a list of " + Of);
    return {};
  }

  const Tree &mapping(const Tree &T) {
    if (T.Kind != Tree::Mapping && T.Kind != Tree::Absent)
      error(T, "expected a mapping");
    return T;
  }

  unsigned number(const Tree &T) {
    unsigned Value = 0;
    if (T.Kind != Tree::Absent && StringRef(T.Text).getAsInteger(10, Value))
      error(T, "expected a number");
    return Value;
  }

  Location readLocation(const Tree &T) {
    return {mapping(T)["file_name"].Text, T["function"].Text, number(T["line"]),
            number(T["column"])};
  }

  std::vector<Waypoint> readSegment(const Tree &Segment) {
    std::vector<Waypoint> Waypoints;
    for (const Tree &Item : items(Segment, "waypoints")) {
      const Tree &W = Item["waypoint"];
      if (W.Kind != Tree::Mapping) {
        error(Item, "expected a waypoint");
        continue;
      }
      Waypoints.push_back({W["type"], W["action"],
                           mapping(W["constraint"])["value"].Text,
                           readLocation(W["location"]), W.Begin, W.End});
    }
    return Waypoints;
  }

  Entry readEntry(const Tree &T) {
    Entry E;
    E.Type = mapping(T)["entry_type"];
    const Tree &Task = T["metadata"]["task"];
    for (const Tree &Input : Task["input_files"].Children)
      if (const Tree &Hash = Task["input_file_hashes"][Input.Text];
          Hash.Kind == Tree::Scalar)
        E.InputHashes.push_back(Hash.Text);
    for (const Tree &Item : items(T["content"], "segments or invariants")) {
      if (Item["segment"].Kind != Tree::Absent) {
        E.Segments.push_back(readSegment(Item["segment"]));
        continue;
      }
      if (E.Type.Text == "violation_sequence")
        error(Item, "expected a segment");
      const Tree &I = Item["invariant"];
      E.Invariants.push_back({I["type"].Text, I["format"].Text, I["value"].Text,
                              readLocation(I["location"])});
    }
    return E;
  }

  const StringRef Text;
  File Result;
};

} // namespace

File parse(StringRef Text) { return Reader(Text).read(); }

} // namespace transver::witness
