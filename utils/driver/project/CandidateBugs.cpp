//===- CandidateBugs.cpp - Inadmissible preconditions ---------------------===//

#include "driver/project/CandidateBugs.h"
#include "driver/project/Modular.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/StringUtils.h"

using namespace llvm;

namespace transver {

/// Takes the place of the engine's name in a note.
static constexpr StringLiteral CandidateBugPrefix = "inference: ";

bool allowsAnyPrecondition(const Arguments &Args) {
  return Args.get(PreconditionsOption.Name) == "any";
}

bool checkPreconditionsOption(const Arguments &Args) {
  const StringRef Value = Args.get(PreconditionsOption.Name, "admissible");
  return Value == "admissible" || Value == "any" ||
         bad("--preconditions must be 'admissible' or 'any', not '" + Value +
             "'");
}

std::optional<std::vector<std::string>>
findAdmissibleCandidates(const Arguments &Args) {
  if (allowsAnyPrecondition(Args))
    return std::nullopt;
  for (const std::string &File : Args.Files) {
    std::deque<ListedUnit> Units;
    if (!listUnits(forOneFile(Args, File), 1, /*Complains=*/false, Units) ||
        Units.empty())
      continue;
    const json::Object *F = Units[0].function(Args.get(EntryOption.Name));
    if (!F)
      continue;
    const json::Object *Conventions = F->getObject("conventions");
    if (!Conventions)
      return std::nullopt;
    std::vector<std::string> Admissible = textsOf(*Conventions, "admissible");
    append_range(Admissible, textsOf(*F, "requires"));
    return Admissible;
  }
  return std::vector<std::string>();
}

std::string describeCandidateBug(StringRef Condition, StringRef Failure) {
  const std::string File = leadingPlace(Failure).first;
  const size_t Start = File.empty() ? 0 : Failure.find(' ', File.size()) + 1;
  return (Failure.take_front(Start) + "candidate bug: fails unless " +
          Condition + " (" + Failure.drop_front(Start) + ")")
      .str();
}

std::string makeCandidateBugNote(StringRef Message) {
  return (CandidateBugPrefix + Message).str();
}

std::string findCandidateBug(ArrayRef<std::string> Notes) {
  for (StringRef Note : Notes)
    if (Note.consume_front(CandidateBugPrefix))
      return Note.str();
  return "";
}

} // namespace transver
