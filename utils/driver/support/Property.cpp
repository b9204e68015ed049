//===- Property.cpp - Resolving property names and files ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Property.h"
#include "automaton/Embedded.h"
#include "automaton/Parser.h"
#include "automaton/PropertyFinder.h"
#include "driver/support/Clang.h"
#include "driver/support/Messages.h"
#include "shared/TextFile.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

std::vector<std::string> allProperties() {
  return propertyNames(automataDirectories(DriverPath));
}

std::unique_ptr<MemoryBuffer> propertyText(StringRef Name) {
  return loadProperty(Name, automataDirectories(DriverPath));
}

ParsedAutomata parseProperty(StringRef Name, bool IsFile) {
  SourceText Text;
  if (!IsFile)
    Text.Buffers.push_back(propertyText(Name));
  else if (auto File = readTextFile(Name))
    Text.Buffers.push_back(std::move(*File));
  if (Text.Buffers.empty() || !Text.Buffers[0])
    return {};
  return parseAutomata(Text);
}

std::string aboutProperty(StringRef Text) {
  std::string About;
  Text = Text.ltrim();
  if (Text.consume_front("/*"))
    for (const StringRef Line : split(Text.split("*/").first, '\n'))
      About += Line.trim().ltrim('*').trim().str() + '\n';
  while (Text.consume_front("//")) {
    StringRef Line;
    std::tie(Line, Text) = Text.split('\n');
    About += Line.trim().str() + '\n';
  }
  return StringRef(About).trim().str();
}

std::vector<std::string> partsOfProperty(StringRef Name) {
  return PropertyFinder{automataDirectories(DriverPath)}.partsOf(Name);
}

bool resolveProperty(StringRef Given, std::vector<std::string> &Names,
                     std::vector<std::string> &Options) {
  if (sys::path::extension(Given) == ".prp") {
    Error E = PropertyFinder{automataDirectories(DriverPath)}.readFile(
        Given, Names, Options);
    return !E || reportFailure(toString(std::move(E)));
  }
  std::vector<std::string> Known = allProperties();
  if (!is_contained(Known, Given)) {
    std::string Hint = didYouMean(Given, Known);
    return reportFailure(
        "unknown property '" + Given + "'" +
        (!Hint.empty() ? Hint
         : Known.empty()
             ? ""
             : "; the available " +
                   std::string(Known.size() == 1 ? "property is "
                                                 : "properties are ") +
                   listOf(Known)));
  }
  Names.push_back(Given.str());
  return true;
}

} // namespace transver
