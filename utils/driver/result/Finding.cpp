//===- Finding.cpp - The identity of a bug --------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/result/Finding.h"
#include "driver/program/SourceCache.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

static std::string codeOf(StringRef Line) {
  constexpr size_t MaxLength = 200;
  Line = Line.trim();
  SmallVector<StringRef> Words;
  SplitString(Line.take_front(std::min(
                  {Line.find("//", 1), Line.find("/*", 1), MaxLength})),
              Words);
  return json::fixUTF8(join(Words, " "));
}

FindingName FindingName::at(const SourceLine &Where, StringRef Property,
                            StringRef Root) {
  return {relativeTo(Root, realPath(Where.File)), Where.Function,
          Property.str(), codeOf(SourceCache().line(Where.File, Where.Line))};
}

std::optional<FindingName> FindingName::parse(StringRef Text) {
  const std::string Padded = Text.str() + " ";
  SmallVector<StringRef, 4> Parts;
  StringRef(Padded).split(Parts, ": ", 3);
  if (Parts.size() < 4)
    return std::nullopt;
  return FindingName{Parts[0].str(), Parts[1].str(), Parts[2].str(),
                     Parts[3].trim().str()};
}

std::string FindingName::str() const {
  // A name must neither end its line nor make it a comment.
  std::string Text = (StringRef(File).take_front() == "#" ? "./" : "") + File +
                     ": " + Function + ": " + Property + ": " + Code;
  std::replace(Text.begin(), Text.end(), '\n', ' ');
  return StringRef(Text).rtrim().str();
}

std::string FindingName::key() const { return withoutBlanks(str()); }

bool FindingName::hasLine(StringRef Root) const {
  return StringRef(withoutBlanks(json::fixUTF8(
                       readTrustedFile(absolutePath(File, Root)))))
      .contains(withoutBlanks(Code));
}

std::string rootOfFindings(StringRef Dir) {
  std::string Start = realPath(Dir);
  for (StringRef Each = Start; sys::path::has_relative_path(Each);
       Each = sys::path::parent_path(Each))
    for (const char *Name : {BaselineName, ".transver", ".git"})
      if (sys::fs::exists(Each + "/" + Name))
        return Each.str();
  return Start;
}

std::vector<FindingName> findingsOf(const TargetResult &Target,
                                    const PropertyResult &V, StringRef Root) {
  std::vector<SourceLine> Places = V.Alarm.SimilarPlaces;
  if (V.Alarm.Events.empty() || !V.Alarm.Events.back().Where.Line)
    Places.push_back({Target.File, Target.Name, Target.Line});
  else
    Places.push_back(V.Alarm.Events.back().Where);
  const StringRef Property =
      V.violatedAutomaton().empty() ? V.Property : V.violatedAutomaton();
  std::vector<FindingName> All;
  for (const SourceLine &Where : Places)
    All.push_back(FindingName::at(Where, Property, Root));
  llvm::sort(All, [](const FindingName &A, const FindingName &B) {
    return A.key() < B.key();
  });
  return All;
}

std::vector<ReportedFinding> distinctFindings(ArrayRef<TargetResult> All) {
  std::vector<ReportedFinding> Found;
  StringSet<> Seen;
  for (const TargetResult &Target : All) {
    std::vector<const PropertyResult *> Faults = Target.violations();
    append_range(Faults, make_pointer_range(Target.Warnings));
    for (const PropertyResult *R : Faults)
      if (Seen.insert(R->Property + R->summary().str()).second)
        Found.push_back({&Target, R});
  }
  return Found;
}

} // namespace transver
