//===- Baseline.cpp - The findings that a project has accepted ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/result/Baseline.h"
#include "driver/support/StringUtils.h"
#include "shared/TextFile.h"

using namespace llvm;

namespace transver {

static constexpr char Version[] = "version 1";

bool Baseline::read() {
  // readTextFile() would forbid write() to replace it.
  const auto Bytes = MemoryBuffer::getFile(Path);
  if (!Bytes)
    return reportFailure("cannot read '" + Path +
                         "': " + Bytes.getError().message());
  const std::vector<TextLine> Lines =
      contentLines(cleanText(**Bytes)->getBuffer());
  const auto Expected = [&](const TextLine &Line, const Twine &What) {
    return reportFailure(Path + ":" + Twine(Line.Number) + ": expected " +
                         What + ", not '" + Line.Text + "'");
  };
  if (Lines.empty() || withoutBlanks(Lines[0].Text) != withoutBlanks(Version))
    return Expected(Lines.empty() ? TextLine{1, ""} : Lines[0],
                    "a baseline of '" + Twine(Version) + "'");
  for (const TextLine &Line : drop_begin(Lines)) {
    StringRef Name = Line.Text;
    if (const std::optional<FindingName> F = FindingName::parse(Line.Text))
      Findings.emplace(F->key(), *F);
    else if (Name.consume_front("commit ") && all_of(Name.trim(), isHexDigit))
      Commit = Name.trim().str();
    else
      return Expected(Line,
                      "'FILE: FUNCTION: PROPERTY: CODE' or 'commit HASH'");
  }
  return true;
}

bool Baseline::write(ArrayRef<TargetResult> All) const {
  std::map<std::string, FindingName> Merged = Findings;
  for (const TargetResult &Target : All)
    for (const PropertyResult *V : Target.violations())
      for (const FindingName &F : findingsOf(Target, *V, Root))
        Merged.insert_or_assign(F.key(), F);
  std::vector<std::string> Lines;
  for (const FindingName &F : make_second_range(Merged))
    Lines.push_back(F.str() + "\n");
  if (!writeFile(Path,
                 "# The known findings, written by TransVer with `transver "
                 "check --write-baseline`.\n# Each is FILE: FUNCTION: "
                 "PROPERTY: CODE. Only other findings fail a run.\n" +
                     std::string(Version) + "\n" +
                     (Commit.empty() ? "" : "commit " + Commit + "\n") + "\n" +
                     join(Lines, "")))
    return false;
  outs() << "baseline: " << Path << ", with " << countOf(Lines.size(), "place")
         << '\n';
  return true;
}

std::vector<FindingName>
Baseline::missingFrom(ArrayRef<TargetResult> All) const {
  std::map<std::string, FindingName> Rest = Findings;
  for (const auto &[Target, V] : distinctFindings(All))
    for (const FindingName &F : findingsOf(*Target, *V, Root))
      Rest.erase(F.key());
  std::vector<FindingName> Missing;
  append_range(Missing, make_second_range(Rest));
  return Missing;
}

} // namespace transver
