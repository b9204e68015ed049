//===- ExcludedExecutions.cpp - Verdicts about a subset of executions -----===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/program/ExcludedExecutions.h"
#include "driver/support/Files.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

std::string describeExcluded(const CheckRequest &Request) {
  if (const StringRef Base = Request.pluginArg("base"); !Base.empty())
    return "the executions shared with " + Base.str();
  if (const StringRef Part = Request.pluginArg("part"); !Part.empty())
    return "the executions outside part " + Part.str();
  return Request.pluginArg("condition").empty()
             ? ""
             : "the executions that the condition covers";
}

bool excludesExecutions(StringRef Arg) {
  return is_contained(ArrayRef<StringRef>({"condition", "base", "part"}),
                      Arg.split('=').first);
}

/// Returns a machine-independent description of the query, without engines,
/// limits, outputs and paths. A file named by an option is represented by its
/// hash.
static std::string questionOf(const CheckRequest &Request) {
  Specification Portable = Request.specification();
  Portable.setPluginArg("part", "");
  Portable.setPluginArg("reducer", "");
  const auto Hash = [](StringRef Text) {
    return hashOfFile(Text).value_or(Text.str());
  };
  for (Specification::Property &P : Portable.Properties)
    P.Name = Hash(P.Name);
  for (std::string &Model : Portable.Models)
    Model = Hash(Model);
  for (std::string &Arg : Portable.PluginArgs)
    Arg.replace(Arg.find('=') + 1, Arg.npos,
                Hash(StringRef(Arg).split('=').second));
  std::string Text = serialize(Portable);
  for (StringRef Flag : Request.ClangFlags)
    if (Flag.take_front(2) == "-D" || !Flag.contains('/'))
      Text += " " + Flag.str();
  return Text;
}

void addExcluded(const CheckRequest &Request, json::Object &To) {
  if (const std::string Text = describeExcluded(Request); !Text.empty())
    To["leftOut"] = utf8(Text);
  unsigned Part = 0, Parts = 0;
  const auto [Index, Count] = Request.pluginArg("part").split('/');
  if (!Index.getAsInteger(10, Part) && !Count.getAsInteger(10, Parts))
    To["part"] =
        json::Object{{"index", Part},
                     {"of", Parts},
                     {"sha256", hashOfFile(Request.Files[0]).value_or("")},
                     {"question", utf8(questionOf(Request))}};
}

} // namespace transver
