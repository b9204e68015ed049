//===- ProjectFile.cpp - The rules in `.transver` -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/project/ProjectFile.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/LineIterator.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

std::string projectFileOf(const Compilation &Source) {
  SmallString<256> Dir(Source.Files.empty() ? "." : Source.Files[0]), Path;
  if (sys::fs::make_absolute(Dir))
    return "";
  do {
    Dir.resize(sys::path::parent_path(Dir).size());
    Path = Dir;
    sys::path::append(Path, ".transver");
  } while (!sys::fs::is_regular_file(Path) &&
           sys::path::has_relative_path(Dir));
  return Path.str().str();
}

/// Adds \p Rule to \p Rules. If it is invalid, returns what was expected.
static StringRef parseProjectRule(StringRef Rule, ProjectRules &Rules) {
  if (Rule.split(' ').second.ltrim().take_front(9) == "requires ") {
    Rules.PluginArgs.push_back(("requires=" + Rule).str());
  } else if (Rule.consume_front("harness ")) {
    Rules.PluginArgs.push_back(("convention=" + Rule).str());
  } else if (Rule.consume_front("ignore ")) {
    Rules.PluginArgs.push_back(("ignore=" + Rule).str());
  } else if (Rule.consume_front("project ")) {
    const auto [Patterns, Name] = Rule.rsplit(" is ");
    const auto Role = StringSwitch<std::optional<UnitRole>>(Name.trim())
                          .Case("library", UnitRole::Library)
                          .Case("program", UnitRole::Program)
                          .Case("vendored", UnitRole::Vendored)
                          .Case("test", UnitRole::Test)
                          .Case("ignored", UnitRole::Ignored)
                          .Default(std::nullopt);
    if (!Role)
      return "'project PATTERN is library|program|vendored|test|ignored'";
    Rules.Roles.emplace_back(Patterns.trim(), *Role);
  } else {
    return "'ignore PROPERTY... in FILE' or 'ignore PROPERTY... in function "
           "NAME' or 'FUNCTION requires CONDITION'";
  }
  return "";
}

std::optional<ProjectRules> readProjectFile(const std::string &Path) {
  ProjectRules Rules;
  const auto Text = MemoryBuffer::getFile(Path);
  if (!Text)
    return Rules;
  for (line_iterator Line(**Text, /*SkipBlanks=*/true, '#'); !Line.is_at_eof();
       ++Line)
    if (const StringRef Expected = parseProjectRule(Line->trim(), Rules);
        !Expected.empty()) {
      fail(Path + ":" + Twine(Line.line_number()) + ": expected " + Expected +
           ", not '" + Line->trim() + "'");
      return std::nullopt;
    }
  return Rules;
}

bool addProjectOptions(const Compilation &Source,
                       std::vector<std::string> &PluginArgs) {
  const std::optional<ProjectRules> Rules =
      readProjectFile(projectFileOf(Source));
  if (Rules)
    append_range(PluginArgs, Rules->PluginArgs);
  return Rules.has_value();
}

} // namespace transver
