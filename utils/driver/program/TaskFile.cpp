//===- TaskFile.cpp - Verification tasks of SV-COMP -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/program/TaskFile.h"
#include "driver/support/Request.h"
#include "shared/Documents.h"
#include "shared/TextFile.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/SourceMgr.h"

using namespace llvm;

namespace transver {
namespace {

class Reader {
public:
  Reader(TaskFile &Task, std::unique_ptr<MemoryBuffer> Buffer) : Task(Task) {
    Text = Buffer->getBuffer();
    SM.AddNewSourceBuffer(std::move(Buffer), SMLoc());
  }

  bool read() {
    std::vector<LocatedText> Errors;
    const std::vector<YAMLNode> Roots = parseYAML(Text, Errors);
    if (!Errors.empty())
      return error(Errors[0], Errors[0].Text);
    if (Roots.empty())
      return reportFailure("'" + Task.Path + "' is not a task file");
    const YAMLNode &Root = Roots[0];
    if (Root.Kind != YAMLNode::Mapping)
      return error(Root,
                   "expected a YAML mapping at the top level of the task file");
    for (const YAMLNode &Value : Root.Children) {
      if (Value.Key == "format_version") {
        const StringRef Major = text(Value).split('.').first;
        if (Major != "1" && Major != "2")
          error(Value, "unsupported format version; expected 1.0 or 2.0");
      } else if (Value.Key == "input_files") {
        readInputs(Value);
      } else if (Value.Key == "properties") {
        readProperties(Value);
      } else if (Value.Key == "options") {
        readOptions(Value);
      }
    }
    for (const StringRef Key : {"format_version", "input_files"})
      if (IsGood && Root[Key].Kind == YAMLNode::Absent)
        error(Root, "'" + Key + "' is missing");
    return IsGood;
  }

private:
  bool error(const LocatedText &At, const Twine &Message) {
    const SMRange Range(SMLoc::getFromPointer(Text.data() + At.Begin),
                        SMLoc::getFromPointer(Text.data() + At.End));
    SM.PrintMessage(Range.Start, SourceMgr::DK_Error, Message, Range, {},
                    /*ShowColors=*/false);
    return IsGood = false;
  }

  /// Returns the value of the scalar \p N. Reports an error for other nodes.
  StringRef text(const YAMLNode &N) {
    if (N.Kind != YAMLNode::Scalar)
      error(N, "expected a string here");
    return N.Text;
  }

  /// Resolves \p Name relative to the task file's directory.
  std::string pathOf(StringRef Name) {
    SmallString<256> Path;
    if (!sys::path::is_absolute(Name))
      Path = sys::path::parent_path(Task.Path);
    sys::path::append(Path, Name);
    return Path.str().str();
  }

  void readInputs(const YAMLNode &N) {
    if (N.Kind == YAMLNode::Sequence)
      for (const YAMLNode &Each : N.Children)
        Task.Inputs.push_back(pathOf(text(Each)));
    else if (!text(N).empty())
      Task.Inputs.push_back(pathOf(N.Text));
  }

  void readProperties(const YAMLNode &List) {
    if (List.Kind != YAMLNode::Sequence) {
      error(List, "expected a list of properties here");
      return;
    }
    for (const YAMLNode &Map : List.Children) {
      if (Map.Kind != YAMLNode::Mapping) {
        error(Map, "expected a YAML mapping for the property");
        continue;
      }
      TaskFile::Property &P = Task.Properties.emplace_back();
      for (const YAMLNode &Value : Map.Children) {
        if (Value.Key == "property_file")
          P.File = pathOf(text(Value));
        if (Value.Key != "expected_verdict")
          continue;
        if (Value.Text != "true" && Value.Text != "false")
          error(Value, "the expected verdict must be 'true' or 'false'");
        P.Expected = Value.Text == "true" ? TaskFile::Verdict::True
                                          : TaskFile::Verdict::False;
      }
      if (P.File.empty())
        error(Map, "'property_file' is missing");
    }
  }

  void readOptions(const YAMLNode &Map) {
    if (Map.Kind != YAMLNode::Mapping)
      error(Map, "expected a YAML mapping for 'options'");
    for (const YAMLNode &Value : Map.Children) {
      if (Value.Key == "language") {
        Task.IsC = text(Value) == "C";
      } else if (Value.Key == "data_model") {
        Task.Is32 = Value.Text == "ILP32";
        if (!Task.Is32 && Value.Text != "LP64")
          error(Value, "the data model must be 'ILP32' or 'LP64'");
      }
    }
  }

  TaskFile &Task;
  SourceMgr SM;
  StringRef Text;
  bool IsGood = true;
};

} // namespace

bool isTaskFile(StringRef Path) {
  StringRef Extension = sys::path::extension(Path);
  return Extension == ".yml" || Extension == ".yaml";
}

bool readTaskFile(StringRef Path, TaskFile &Task) {
  Task.Path = Path.str();
  auto Buffer = readTextFile(Path);
  if (!Buffer)
    return reportFailure("cannot read '" + Path +
                         "': " + Buffer.getError().message());
  return Reader(Task, std::move(*Buffer)).read();
}

} // namespace transver
