//===- Documents.cpp - Parsing untrusted JSON and YAML --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/Documents.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/SourceMgr.h"
#include "llvm/Support/YAMLParser.h"

using namespace llvm;

namespace transver {
namespace {

constexpr int MaxDocumentDepth = 500;
constexpr char DocumentTooDeep[] = "the document is nested too deeply";

struct YAMLConverter {
  StringRef Text;
  std::vector<LocatedText> &Errors;
  bool HasFailed = false;

  unsigned offsetOf(SMLoc Loc) const {
    const char *At = Loc.getPointer();
    return At && At >= Text.begin() && At <= Text.end() ? At - Text.begin() : 0;
  }

  bool fail(StringRef Message, unsigned At) {
    Errors.push_back({Message.str(), At, At});
    HasFailed = true;
    return false;
  }

  /// Returns false after an error. No iterator may then be advanced, because it
  /// would skip the rest of its node recursively.
  bool convert(yaml::Node *Node, YAMLNode &To, int Depth) {
    if (!Node || HasFailed)
      return !HasFailed;
    To.Begin = offsetOf(Node->getSourceRange().Start);
    To.End = std::max(To.Begin, offsetOf(Node->getSourceRange().End));
    if (Depth > MaxDocumentDepth)
      return fail(DocumentTooDeep, To.Begin);
    const auto SetScalar = [&](StringRef Value) {
      To.Kind = YAMLNode::Scalar;
      Value = Value.trim();
      To.Text = json::isUTF8(Value) ? Value.str() : json::fixUTF8(Value);
    };
    if (auto *Scalar = dyn_cast<yaml::ScalarNode>(Node)) {
      SmallString<64> Storage;
      SetScalar(Scalar->getValue(Storage));
    } else if (auto *Block = dyn_cast<yaml::BlockScalarNode>(Node)) {
      SetScalar(Block->getValue());
    } else if (auto *Sequence = dyn_cast<yaml::SequenceNode>(Node)) {
      To.Kind = YAMLNode::Sequence;
      for (yaml::Node &Item : *Sequence)
        if (!convert(&Item, To.Children.emplace_back(), Depth + 1))
          return false;
    } else if (auto *Mapping = dyn_cast<yaml::MappingNode>(Node)) {
      To.Kind = YAMLNode::Mapping;
      for (yaml::KeyValueNode &Pair : *Mapping) {
        YAMLNode Key;
        if (!convert(Pair.getKey(), Key, Depth + 1) ||
            !convert(Pair.getValue(), To.Children.emplace_back(), Depth + 1))
          return false;
        To.Children.back().Key = std::move(Key.Text);
      }
    }
    return !HasFailed;
  }
};

} // namespace

Expected<json::Value> parseJSON(StringRef Text) {
  bool IsInString = false;
  int Depth = 0;
  for (size_t I = 0; I < Text.size() && Depth >= 0; ++I) {
    const char C = Text[I];
    if (C == '"')
      IsInString = !IsInString;
    else if (IsInString)
      I += C == '\\';
    else
      Depth += (C == '[' || C == '{') - (C == ']' || C == '}');
    if (Depth <= MaxDocumentDepth)
      continue;
    const StringRef Before = Text.take_front(I);
    return make_error<json::ParseError>(DocumentTooDeep, Before.count('\n') + 1,
                                        I - Before.rfind('\n'), I);
  }
  return json::parse(Text);
}

const YAMLNode &YAMLNode::operator[](StringRef Wanted) const {
  static const YAMLNode Missing;
  for (const YAMLNode &Child : Children)
    if (Kind == Mapping && Child.Key == Wanted)
      return Child;
  return Missing;
}

std::vector<YAMLNode> parseYAML(StringRef Text,
                                std::vector<LocatedText> &Errors) {
  YAMLConverter Converter{Text, Errors};
  SourceMgr SM;
  SM.setDiagHandler(
      [](const SMDiagnostic &D, void *Context) {
        auto &Self = *static_cast<YAMLConverter *>(Context);
        Self.fail(D.getMessage(), Self.offsetOf(D.getLoc()));
      },
      &Converter);
  yaml::Stream Stream(MemoryBufferRef(Text, "document"), SM);
  std::vector<YAMLNode> Roots;
  for (yaml::Document &Document : Stream)
    if (!Converter.convert(Document.getRoot(), Roots.emplace_back(), 0))
      break;
  if (Converter.HasFailed)
    Roots.clear();
  return Roots;
}

} // namespace transver
