//===- Arguments.cpp - Command-line parsing -------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Arguments.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {

StringRef Arguments::get(StringRef Name, StringRef Otherwise) const {
  for (auto It = Options.rbegin(); It != Options.rend(); ++It)
    if (It->first == Name)
      return It->second;
  return Otherwise;
}

bool Arguments::has(StringRef Name) const {
  return is_contained(make_first_range(Options), Name);
}

std::vector<OptionInfo> optionsOf(unsigned Groups) {
  static constexpr std::pair<unsigned, OptionInfo> Table[] = {
#define PLUGIN_OPTION(W, VALUES, DEFAULT, FOR, HELP)                           \
  {FOR, {"--" W, VALUES, HELP, DEFAULT, /*IsPluginArg=*/true}},
#define FORWARDED(W, VALUES, FOR, HELP) PLUGIN_OPTION(W, VALUES, "", FOR, HELP)
#define REPEATED(NAME, FOR) {FOR, NAME##Option},
#define OPTION(NAME, W, VALUES, FOR, HELP) REPEATED(NAME, FOR)
#include "shared/Options.def"
  };
  std::vector<OptionInfo> All;
  for (unsigned Group = 1; Group <= Groups; Group <<= 1)
    for (const auto &[For, Option] : Table)
      if (For & Group & Groups)
        All.push_back(Option);
  return All;
}

std::vector<OptionInfo>
CommandInfo::documentedOptions(const OptionSection *Only) const {
  std::vector<OptionInfo> All = optionsOf(Groups), Listed;
  for (const OptionSection &Section :
       Only ? ArrayRef<OptionSection>(*Only) : Sections)
    for (const StringRef Name : split(Section.Names, " "))
      copy_if(All, std::back_inserter(Listed),
              [&](const OptionInfo &O) { return Name == O.Name; });
  return Sections.empty() ? All : Listed;
}

void addPluginOptions(OptionGroup Group, const Arguments &Args,
                      std::vector<std::string> &PluginArgs) {
  for (const OptionInfo &O : optionsOf(Group))
    if (O.IsPluginArg && Args.has(O.Name))
      PluginArgs.push_back(
          (O.Name + 2 + ("=" + (O.Value ? Args.get(O.Name) : "yes"))).str());
}

void printOptionHelp(ArrayRef<OptionInfo> Options) {
  for (const OptionInfo &O : Options)
    printHelpRow(O.Value ? (Twine(O.Name) + " " + O.Value).str() : O.Name,
                 O.help());
}

Parsed parseArguments(const CommandInfo &Command, ArrayRef<const char *> Argv,
                      Arguments &Result) {
  const std::vector<OptionInfo> Options = optionsOf(Command.Groups);
  std::vector<std::string> Names = {"--help", "--help-all"};
  for (const OptionInfo &Option : Options)
    Names.push_back(Option.Name);

  for (size_t I = 0; I != Argv.size(); ++I) {
    StringRef Arg = Argv[I];
    if (Arg == "--") {
      Result.ClangFlags.assign(Argv.begin() + I + 1, Argv.end());
      break;
    }
    if (Arg == "-h" || Arg == "--help")
      return Parsed::Help;
    if (Arg == "--help-all")
      return Parsed::HelpAll;
    if (Arg == "-" || Arg.empty() || Arg.front() != '-') {
      Result.Files.push_back(Arg.str());
      continue;
    }

    // `--name value` and `--name=value`; `-o value`, `-ovalue` and `-o=value`
    // are the same.
    bool Long = Arg.substr(0, 2) == "--";
    size_t Equals = Arg.find('=');
    StringRef Name = Long ? Arg.substr(0, Equals) : Arg.substr(0, 2);
    bool HasValue = Long ? Equals != StringRef::npos : Arg.size() > 2;
    StringRef Value = !HasValue ? ""
                      : Long    ? Arg.substr(Equals + 1)
                                : Arg.substr(2);
    const std::string AsLong = (Long ? "" : "-") + Arg.split('=').first.str();
    // `-pthread` and `-property` do not mean `-p` with a value.
    const bool IsMistaken =
        !Long && (is_contained(Names, AsLong) ||
                  Regex("^-p(thread|edantic.*|ipe|ie|g)$").match(Arg));
    const OptionInfo *Known = nullptr;
    for (const OptionInfo &Option : Options)
      if (Name == Option.Name && !IsMistaken)
        Known = &Option;

    if (!Known) {
      std::string Hint = didYouMean(AsLong, Names);
      if (Command.Groups & ForProgram &&
          (Long ? Regex("^--(std|sysroot|target)$").match(Name)
                : !is_contained(Names, AsLong)))
        Hint = "; compiler flags go after '--'";
      if (Long && HasValue && Command.ForwardsPluginArgs && Hint.empty() &&
          Name.size() > 2) {
        Result.PluginArgs.push_back(Arg.substr(2).str());
        continue;
      }
      fail("'" + Twine(Command.Name) + "' has no option '" +
           (Long ? Name : Arg) + "'" +
           (Hint.empty() ? ", see 'transver " + Twine(Command.Name) + " --help'"
                         : Twine(Hint)));
      return Parsed::Error;
    }
    if (!Known->Value && HasValue) {
      fail("option '" + Name + "' takes no value");
      return Parsed::Error;
    }
    if (Known->Value && !HasValue && I + 1 < Argv.size() &&
        StringRef(Argv[I + 1]) != "--")
      Value = Argv[++I];
    if (Known->Value && Value.empty()) {
      fail("option '" + Name + "' needs a value: " + Known->Value);
      return Parsed::Error;
    }
    Result.Options.emplace_back(Name.str(), Value.str());
  }
  return Parsed::Arguments;
}

} // namespace transver
