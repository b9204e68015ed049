//===- Loops.cpp - The invariants of a proof, for a witness ---------------===//

#include "Loops.h"
#include "UserText.h"

using namespace llvm;

namespace transver {

static std::vector<const json::Object *> loopsIn(const json::Object &Found) {
  std::vector<const json::Object *> All;
  if (const json::Array *Loops = Found.getArray("loops"))
    for (const json::Value &Each : *Loops)
      All.push_back(Each.getAsObject());
  return All;
}

std::vector<Invariant> invariantsIn(const json::Object &Found, bool OfEnd) {
  std::vector<Invariant> All;
  for (const json::Object *Loop : loopsIn(Found)) {
    json::Array Values = *Loop->getArray(OfEnd ? "supports" : "holds");
    if (OfEnd)
      Values.push_back(*Loop->get("moves"));
    for (const json::Value &Value : Values)
      if (!Value.getAsString()->empty())
        All.push_back({Loop->getString("file")->str(),
                       unsigned(*Loop->getInteger("line")), 0,
                       Loop->getString("function")->str(),
                       Value.getAsString()->str()});
  }
  return All;
}

/// Whether Relation speaks of no variable but these.
static bool speaksOnlyOf(StringRef Relation, const json::Array &Names) {
  bool Does = true;
  forEachWord(Relation, [&](StringRef Word) {
    Does &= isOneOf(Word, {"at", "AnyPrev", "long", "__int128"}) ||
            is_contained(Names, json::Value(Word));
  });
  return Does;
}

void lookBackFurther(std::vector<Invariant> &All, const json::Object &Report) {
  // (The plugin's own argument holds anywhere in the loop, and comes first.)
  std::vector<Invariant> Own = invariantsIn(Report, /*OfEnd=*/true);
  append_range(Own, All);
  for (const json::Object *Loop : loopsIn(Report)) {
    const auto IsAt = [&](const Invariant &I, const json::Object &Place) {
      return I.isTransition() && Place.getInteger("line") == int64_t(I.Line) &&
             Loop->getString("file") == StringRef(I.File);
    };
    bool IsSaid = !*Loop->getBoolean("comesAgain");
    std::string Earlier;
    for (const json::Value &Each : *Loop->getArray("around")) {
      const json::Object &Outer = *Each.getAsObject();
      const auto Its =
          find_if(Own, [&](const Invariant &I) { return IsAt(I, Outer); });
      IsSaid &=
          Its != Own.end() && speaksOnlyOf(Its->Value, *Outer.getArray("kept"));
      if (IsSaid)
        Earlier += "(" + Its->Value + ") || ";
    }
    erase_if(All,
             [&](const Invariant &I) { return !IsSaid && IsAt(I, *Loop); });
    for (Invariant &I : All)
      if (IsAt(I, *Loop) && !Earlier.empty())
        I.Value = Earlier + "(" + I.Value + ")";
  }
}

} // namespace transver
