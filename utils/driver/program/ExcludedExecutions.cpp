//===- ExcludedExecutions.cpp - Verdicts about a subset of executions -----===//

#include "driver/program/ExcludedExecutions.h"
#include "driver/support/Files.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

std::string describeExcluded(const Arguments &Args) {
  if (Args.has(BaseOption.Name))
    return ("the executions shared with " + Args.get(BaseOption.Name)).str();
  if (Args.has(PartOption.Name))
    return ("the executions outside part " + Args.get(PartOption.Name)).str();
  return Args.has("--condition") ? "the executions that the condition covers"
                                 : "";
}

bool excludesExecutions(StringRef Arg) {
  return is_contained(ArrayRef<StringRef>({"condition", "base", "part"}),
                      Arg.split('=').first);
}

/// Returns a machine-independent description of the query, without engines,
/// limits, outputs and paths. A file named by an option is represented by its
/// hash.
static std::string questionOf(const Arguments &Args) {
  constexpr StringRef OfMachine[] = {
      "--part",  "--engine",    "--engine-command", "--first",
      "--then",  "--timelimit", "--memlimit",       "-j",
      "--clang", "--reducer",   "--keep",           "--json",
      "--sarif", "--junit",     "--report",         "--witness",
      "-p",      "--write-test"};
  std::vector<std::string> PluginArgs = Args.PluginArgs;
  for (const auto &[Name, Value] : Args.Options)
    if (!is_contained(OfMachine, Name))
      PluginArgs.push_back(Name + "=" + hashOfFile(Value).value_or(Value));
  for (StringRef Flag : Args.ClangFlags)
    if (Flag.take_front(2) == "-D" || !Flag.contains('/'))
      PluginArgs.push_back(Flag.str());
  return join(PluginArgs, " ");
}

void printLeftOut(const Arguments &Args, json::OStream &JSON) {
  if (const std::string Description = describeExcluded(Args);
      !Description.empty())
    JSON.attribute("leftOut", utf8(Description));
  unsigned Part = 0, Parts = 0;
  const auto [Index, Count] = Args.get(PartOption.Name).split('/');
  if (Index.getAsInteger(10, Part) || Count.getAsInteger(10, Parts))
    return;
  JSON.attributeObject("part", [&] {
    JSON.attribute("index", Part);
    JSON.attribute("of", Parts);
    JSON.attribute("sha256", hashOfFile(Args.Files[0]).value_or(""));
    JSON.attribute("question", utf8(questionOf(Args)));
  });
}

} // namespace transver
