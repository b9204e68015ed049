//===- Models.cpp - The world outside a program ---------------------------===//

#include "driver/portfolio/Models.h"
#include "driver/support/Clang.h"
#include "driver/program/Inspect.h"
#include "driver/support/Limits.h"
#include "driver/portfolio/Verdict.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

void addModelOptions(const Arguments &Args, bool Otherwise,
                std::vector<std::string> &Words, bool &IsThere) {
  // (Bodies do not answer as before: their input has an end.)
  IsThere = (Otherwise && Args.get("--environment") != "repeats") ||
            Args.has(EntryOption.Name);
  std::vector<std::string> Models;
  for (const auto &[Name, Value] : Args.Options) {
    if (Name != "--models")
      continue;
    IsThere = Value != "no";
    if (Value != "no" && Value != "yes")
      Models.push_back("model-file=" + Value);
  }
  if (Args.has(EntryOption.Name))
    Words.push_back("entry=" + Args.get(EntryOption.Name).str());
  if (!IsThere)
    return;
  SmallString<256> Folder(sys::path::parent_path(runtimeFolder()));
  sys::path::append(Folder, "models");
  Words.push_back(("model-dir=" + Folder).str());
  if (!Args.has("--malloc"))
    Words.push_back("allocations=fail");
  else if (Args.get("--malloc") == "may-fail")
    Words.push_back(FailuresAreInputs);
  if (uint64_t Size = 0; parseBytes(Args.get(InputSizeOption.Name), Size))
    Words.push_back("input-size=" + std::to_string(Size));
  Words.insert(Words.end(), Models.begin(), Models.end());
}

void withRealLibrary(std::vector<std::string> &Words) {
  Words.push_back("library=real");
  Words.push_back("other-blocks=some");
}

bool hasModels(StringRef Program) {
  auto Text = MemoryBuffer::getFile(Program);
  return Text && (*Text)->getBuffer().contains("\"<models>/");
}

/// What stands between Before and After in the line markers of the world that have both
/// (`# 1 "<models>/f()" 3`), each once.
static std::vector<std::string> marked(StringRef Program, StringRef Before,
                                       StringRef After = "") {
  std::vector<std::string> Names;
  auto Text = MemoryBuffer::getFile(Program);
  StringRef Rest = Text ? (*Text)->getBuffer() : "";
  for (constexpr StringRef Begin = "\"<models>/"; Rest.contains(Begin);) {
    StringRef File;
    std::tie(File, Rest) = Rest.split(Begin).second.split('"');
    if (File.consume_front(Before) && File.consume_back(After) &&
        !is_contained(Names, File))
      Names.push_back(File.str());
  }
  return Names;
}

std::vector<std::string> assumedFunctions(StringRef Program) {
  std::vector<std::string> Names = marked(Program, "", "()");
  erase_if(Names, [](StringRef Name) { return Name.consume_front("="); });
  return Names;
}

std::vector<std::string> pointerGivers(StringRef Program) {
  return marked(Program, "+");
}

/// `64 KiB`
static std::string sizeText(uint64_t Bytes) {
  const std::pair<unsigned, const char *> Units[] = {
      {30, " GiB"}, {20, " MiB"}, {10, " KiB"}};
  for (const auto &[Shift, Name] : Units)
    if (Bytes && Bytes % (1ull << Shift) == 0)
      return std::to_string(Bytes >> Shift) + Name;
  return std::to_string(Bytes) + (Bytes == 1 ? " byte" : " bytes");
}

std::string assumptionAbout(ArrayRef<std::string> Names) {
  return "assuming that " + listOf(Names) +
         (Names.size() == 1 ? " returns, frees" : " return, free") +
         " nothing that is still used, and " +
         (Names.size() == 1 ? "changes" : "change") +
         " only what the arguments lead to";
}

/// Tells what V assumes of functions of which nothing is known; with --strict it is no
/// proof because of these.
static void tellAssumed(const Arguments &Args, StringRef Program, Verdict &V) {
  const std::vector<std::string> Names = assumedFunctions(Program);
  if (!Names.empty())
    V.Assumes.push_back(assumptionAbout(Names));
  if (const auto Givers = pointerGivers(Program); !Givers.empty())
    V.Assumes.push_back(
        "assuming that each pointer from " + listOf(Givers) +
        " is null, an argument, or leads to a new object of its "
        "type, and so do the pointers in that");
  if (V.S == IsTrue && !V.Assumes.empty())
    V.Notes.insert(V.Notes.begin(), V.Assumes.begin(), V.Assumes.end());
  if (Names.empty() || !Args.has("--strict"))
    return;
  V.IsSilent = false;
  V.IsAssumed = true;
  if (V.S == IsTrue) {
    V.S = IsUnknown;
    V.Notes.push_back("that is no proof with --strict");
  }
}

void tellAssumptions(const Arguments &Args, StringRef Program, Verdict &V,
                     bool HasEngine) {
  auto Text = MemoryBuffer::getFile(Program);
  StringRef Code = Text ? (*Text)->getBuffer() : "";
  // (These are names of utils/models.)
  if (Code.contains("__world_input_size")) {
    uint64_t Size = 1ull << 30;
    (void)parseBytes(Args.get(InputSizeOption.Name), Size);
    V.Assumes.push_back("for inputs of up to " + sizeText(Size));
  }
  // What is up to the machine and its user; the contracts of `shapes` need less.
  constexpr struct {
    StringRef Name, Text;
    bool HasContract;
  } Granted[] = {
      {"__world_one_locale", "for a user's locale that is like \"C\"", false},
      {"__world_files_stay",
       "for files that can be read again, and that others leave as long", true},
      {"__world_short_entries",
       "for entries of users and groups whose texts are short", false},
      {"__world_most_seconds", "for up to 34 years of processor time", true},
      {"__world_ignores_no_signal",
       "for a program that is started with no signal ignored or blocked",
       false}};
  for (const auto &Each : Granted)
    if (!(Each.HasContract && V.Engine == Shapes.Name) &&
        Code.contains(Each.Name))
      V.Assumes.push_back(Each.Text.str());
  if (HasEngine && startsThreads(Code))
    V.Assumes.push_back("for threads that can be started");
  tellAssumed(Args, Program, V);
}

std::string whatIsCut(StringRef Program) {
  const std::vector<std::string> Reasons = marked(Program, "!");
  return Reasons.empty() ? "" : Reasons.front();
}

void doubtCut(StringRef Program, Verdict &V) {
  const std::string Cut = whatIsCut(Program);
  if (Cut.empty())
    return;
  V.IsSilent = false; // that is no answer about any of the properties
  if (V.S != IsTrue)
    return;
  V.S = IsUnknown;
  V.Notes = {V.Engine + " finds no violation, but that is no proof: " + Cut};
}

} // namespace transver
