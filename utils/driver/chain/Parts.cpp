//===- Parts.cpp - Joining the verdicts on a program's parts --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/chain/Parts.h"
#include "driver/result/Result.h"
#include "driver/support/Files.h"
#include "driver/support/StringUtils.h"
#include <map>

using namespace llvm;

namespace transver {

namespace {

/// The verdict for one part of the program.
struct PartVerdict {
  std::string File, Text, Property;
  json::Object Part;
  bool isViolation() const { return Text == nameOf(IsFalse); }
};

bool readPartVerdict(const std::string &File, PartVerdict &Read) {
  const json::Object Root = objectIn(File);
  const json::Object *Part = Root.getObject("part");
  if (!Part || numberOf(*Part, "index") == 0 ||
      numberOf(*Part, "index") > numberOf(*Part, "of"))
    return reportFailure("'" + File +
                         "' was not written by 'check --part I/N --json FILE'");
  Read = {File, textOf(Root, "verdict"), textOf(Root, "property"), *Part};
  return true;
}

} // namespace

int joinParts(ArrayRef<std::string> Files) {
  std::vector<PartVerdict> All(Files.size());
  std::map<unsigned, const PartVerdict *> Proved, Violated;
  for (size_t I = 0; I < All.size(); ++I) {
    if (!readPartVerdict(Files[I], All[I]))
      return IsError;
    for (const auto &[Key, Description] : {std::pair("sha256", "program"),
                                           {"question", "question"},
                                           {"of", "number of parts"}}) {
      const json::Value *Its = All[I].Part.get(Key),
                        *First = All[0].Part.get(Key);
      if (!Its || !First || *Its != *First)
        return reportErrorStatus("'" + All[I].File +
                                 "' was produced for a different " +
                                 Description + " than '" + All[0].File + "'");
    }
    if (All[I].Text == nameOf(IsTrue) || All[I].isViolation())
      (All[I].isViolation() ? Violated : Proved)
          .try_emplace(numberOf(All[I].Part, "index"), &All[I]);
  }
  const unsigned Parts = numberOf(All[0].Part, "of");
  for (const auto &[Index, V] : Violated)
    if (Proved.count(Index)) {
      outs() << "unknown\n  the verdicts contradict each other: "
             << Proved[Index]->File << " says proved, " << V->File
             << " says violated\n";
      return IsUnknown;
    }
  if (!Violated.empty()) {
    const std::string &Property = Violated.begin()->second->Property;
    outs() << "violated" << (Property.empty() ? "" : "(" + Property + ")")
           << '\n';
    for (const auto &[Index, V] : Violated)
      outs() << "  in part " << Index << '/' << Parts << ", see " << V->File
             << '\n';
    return IsFalse;
  }
  outs() << (Proved.size() == Parts ? "proved" : "unknown")
         << "\n  proved: " << Proved.size() << " of " << Parts << " parts\n";
  constexpr unsigned MaxPrinted = 20;
  for (unsigned Index = 1, Printed = 0; Index <= Parts && Printed < MaxPrinted;
       ++Index)
    if (!Proved.count(Index)) {
      outs() << "  unknown: --part " << Index << '/' << Parts << '\n';
      ++Printed;
    }
  return Proved.size() == Parts ? IsTrue : IsUnknown;
}

} // namespace transver
