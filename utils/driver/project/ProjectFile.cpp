//===- ProjectFile.cpp - The rules in `.transver` -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/project/ProjectFile.h"
#include "driver/support/Paths.h"
#include "driver/support/Property.h"
#include "shared/Patterns.h"
#include "shared/TextFile.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"
#include <mutex>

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

static StatedCondition parseCondition(StringRef Text) {
  const auto [Clause, Function] = Text.rsplit(" in function ");
  return {Clause.trim().str(), Function.trim().str()};
}

/// Adds \p Rule to \p Rules. If it is invalid, returns what was expected.
static StringRef parseProjectRule(StringRef Rule, ProjectRules &Rules) {
  if (Rule.split(' ').second.ltrim().take_front(9) == "requires ") {
    Rules.PluginArgs.push_back(("requires=" + Rule).str());
  } else if (Rule.consume_front("assume ")) {
    Rules.Conditions.push_back(parseCondition(Rule));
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
    Rules.Roles.emplace_back(Patterns.trim().drop_front(
                                 Patterns.trim().take_front(2) == "./" ? 2 : 0),
                             *Role);
  } else {
    return "'ignore PROPERTY... in FILE' or 'ignore PROPERTY... in function "
           "NAME' or 'FUNCTION requires CONDITION' or 'assume CONDITION'";
  }
  return "";
}

/// Returns why the rule `ignore` \p Rule in the directory \p Dir has no effect, or an empty string.
static std::string whyUnused(StringRef Rule, const std::string &Dir) {
  SmallVector<StringRef> Words;
  SplitString(Rule.split(',').first.split(" #").first, Words);
  const std::vector<std::string> Files = filesBelow(Dir);
  auto *const In = find(Words, "in");
  for (const StringRef Name : make_range(Words.begin() + 1, In))
    if (!is_contained(allProperties(), Name) &&
        none_of(Files, [&](StringRef File) {
          return sys::path::extension(File) == ".ia" &&
                 (sys::path::stem(File) == Name ||
                  StringRef(readTrustedFile(File)).contains(" " + Name.str()));
        }))
      return ("'" + Name + "' is no property" +
              didYouMean(Name, allProperties()))
          .str();
  if (Words.end() - In < 2)
    return "";
  const StringRef Subject = Words.back().rtrim('.');
  const bool IsFunction = In[1] == "function";
  return Subject.take_front() == "/" ||
                 any_of(Files,
                        [&](StringRef File) {
                          return IsFunction
                                     ? matchesAny(File, "*.c *.h *.i *.inc") &&
                                           StringRef(readTrustedFile(File))
                                               .contains(Subject)
                                     : matchesPath(relativeTo(Dir, File),
                                                   Subject);
                        })
             ? ""
             : ("no " + Twine(IsFunction ? "function" : "file") + " matches '" +
                Subject + "'")
                   .str();
}

std::optional<ProjectRules> readProjectFile(const std::string &Path) {
  static std::mutex Lock;
  static StringSet<> Warned;
  ProjectRules Rules;
  const auto Text = readTextFile(Path);
  if (!Text && sys::fs::exists(Path)) {
    fail("cannot read '" + Path + "': " + Text.getError().message());
    return std::nullopt;
  }
  if (!Text)
    return Rules;
  const std::string Dir = realPath(sys::path::parent_path(Path));
  const std::lock_guard<std::mutex> Held(Lock);
  const bool Warns = Warned.insert(Dir).second;
  for (const auto &[Number, Rule] : contentLines((*Text)->getBuffer())) {
    const bool IsIgnore = StringRef(Rule).split(' ').first == "ignore";
    if (IsIgnore && !is_contained(Rules.PluginArgs, "ignore-root=" + Dir))
      Rules.PluginArgs.push_back("ignore-root=" + Dir);
    if (const StringRef Expected = parseProjectRule(Rule, Rules);
        !Expected.empty()) {
      fail(Path + ":" + Twine(Number) + ": expected " + Expected + ", not '" +
           Rule + "'");
      return std::nullopt;
    }
    if (const std::string Why = Warns && IsIgnore ? whyUnused(Rule, Dir) : "";
        !Why.empty())
      errs() << Path << ':' << Number << ": warning: " << Why << '\n';
  }
  return Rules;
}

std::vector<StatedCondition> conditionsInComments(const Compilation &Source) {
  static const Regex Rule(
      "^[ \t]*(//+|/\\*+)[ \t]*transver:[ \t]*assume[ \t](.*)");
  std::vector<StatedCondition> All;
  for (const std::string &File : Source.Files)
    if (const auto Text = readTextFile(File);
        Text && (*Text)->getBuffer().contains("transver:"))
      for (const StringRef Line : split((*Text)->getBuffer(), '\n'))
        if (SmallVector<StringRef, 3> Parts; Rule.match(Line, &Parts))
          All.push_back(parseCondition(Parts[2].split("*/").first));
  return All;
}

std::vector<StatedCondition> projectConditions(const CheckRequest &Request,
                                               const Compilation &Source) {
  if (Request.AllowsAnyPrecondition || Request.Output.UsesCompetitionWords)
    return {{"*", ""}};
  return readProjectFile(projectFileOf(Source))
      .value_or(ProjectRules())
      .Conditions;
}

std::vector<StatedCondition> acceptedConditions(const CheckRequest &Request,
                                                const Compilation &Source) {
  std::vector<StatedCondition> All = projectConditions(Request, Source);
  append_range(All, conditionsInComments(Source));
  return All;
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
