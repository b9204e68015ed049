//===- Arguments.cpp - Command-line parsing -------------------------------===//

#include "driver/support/Arguments.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

StringRef Arguments::get(StringRef Name, StringRef Otherwise) const {
  for (auto It = Options.rbegin(); It != Options.rend(); ++It)
    if (It->first == Name)
      return It->second;
  return Otherwise;
}

bool Arguments::has(StringRef Name) const {
  for (const auto &Option : Options)
    if (Option.first == Name)
      return true;
  return false;
}

int fail(const Twine &Message) {
  errs() << "transver: error: " << Message << '\n';
  return 1;
}

bool hasOneInput(const Arguments &Args, StringRef Command) {
  if (Args.Files.empty())
    fail("no input file, see 'transver " + Command + " --help'");
  else if (Args.Files.size() > 1)
    fail("expected one input file, but got '" + Args.Files[0] + "' and '" +
         Args.Files[1] + "' (flags for clang go after '--')");
  return Args.Files.size() == 1;
}

bool checkInputFiles(const Arguments &Args) {
  // An explicit language (`-x c` or `-xc`) overrides the file extensions.
  bool HasLanguageFlag = llvm::any_of(Args.ClangFlags, [](StringRef Flag) {
    return Flag.substr(0, 2) == "-x";
  });
  for (StringRef File : Args.Files) {
    if (sys::fs::is_directory(File))
      return !fail(
          "'" + File +
          "' is a directory: specify C files, or the 'compile_commands.json' "
          "of a build");
    if (!HasLanguageFlag && File != "-" && sys::fs::exists(File) &&
        !StringSwitch<bool>(sys::path::extension(File).lower())
             .Cases(".c", ".i", ".h", ".m", ".s", ".ll", ".bc", true)
             .Cases(".yml", ".yaml", true) // SV-COMP task definitions
             .Cases(".cc", ".cpp", ".cxx", ".c++", ".ii", ".mm", ".hpp", true)
             .Default(false))
      return !fail(
          "'" + File +
          "' does not have a C file extension; '-- -x c' reads it as one");
  }
  return true;
}

/// Returns the candidate with the least edit distance, if that is small
/// relative to the length of \p Arg, or else one that contains \p Arg.
static std::string nearest(StringRef Arg, ArrayRef<std::string> Candidates) {
  std::string Best;
  StringRef Letters = Arg.ltrim('-');
  unsigned Least = Letters.size() / 3;
  for (const std::string &Candidate : Candidates) {
    unsigned Distance = Arg.edit_distance(Candidate, true, Least);
    if (Distance <= Least && (Best.empty() || Distance < Least)) {
      Best = Candidate;
      Least = Distance;
    }
  }
  if (Best.empty() && Letters.size() >= 4)
    for (const std::string &Candidate : Candidates)
      if (StringRef(Candidate).contains(Letters))
        return Candidate;
  return Best;
}

std::string didYouMean(StringRef Arg, ArrayRef<std::string> Candidates) {
  std::string Best = nearest(Arg, Candidates);
  return Best.empty() ? "" : ", did you mean '" + Best + "'?";
}

std::string listOf(ArrayRef<std::string> Names) {
  std::string List;
  for (size_t I = 0; I != Names.size(); ++I)
    List += (I == 0                  ? "'"
             : I + 1 == Names.size() ? " and '"
                                     : ", '") +
            Names[I] + "'";
  return List;
}

std::string OptionInfo::help() const {
  std::string Text = Help;
  const size_t At = Text.find("{}");
  return At == Text.npos ? Text : Text.replace(At, 2, Default);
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

void addPluginOptions(OptionGroup Group, const Arguments &Args,
                      std::vector<std::string> &PluginArgs) {
  for (const OptionInfo &O : optionsOf(Group))
    if (O.IsPluginArg && Args.has(O.Name))
      PluginArgs.push_back(
          (O.Name + 2 + ("=" + (O.Value ? Args.get(O.Name) : "yes"))).str());
}

void printWrapped(StringRef Head, StringRef Text, unsigned Indent) {
  constexpr size_t Width = 80;
  std::string Line = Head.str();
  SmallVector<StringRef, 32> Words;
  SplitString(Text, Words);
  bool IsFirst = true;
  for (const StringRef Word : Words) {
    if (IsFirst ? Line.size() > Indent
                : Line.size() + 1 + Word.size() > Width) {
      outs() << StringRef(Line).rtrim() << '\n';
      Line.clear();
    }
    Line.resize(Line.size() > Indent ? Line.size() + 1 : Indent, ' ');
    Line += Word;
    IsFirst = false;
  }
  outs() << Line << '\n';
}

void printHelpRow(StringRef Term, StringRef Description) {
  printWrapped(("  " + Term + "  ").str(), Description, /*Indent=*/24);
}

void printOptionHelp(unsigned Groups) {
  for (const OptionInfo &O : optionsOf(Groups))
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
    const OptionInfo *Known = nullptr;
    for (const OptionInfo &Option : Options)
      if (Name == Option.Name)
        Known = &Option;

    if (!Known) {
      std::string Hint = didYouMean(Name, Names);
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
    if (Known->Value && !HasValue) {
      if (I + 1 == Argv.size() || StringRef(Argv[I + 1]) == "--") {
        fail("option '" + Name + "' needs a value: " + Known->Value);
        return Parsed::Error;
      }
      Value = Argv[++I];
    }
    // Accept `needs` as an undocumented alias of the engine `preconditions`,
    // because benchmark scripts use it.
    if (Name == EngineOption.Name && Value == "needs")
      Value = "preconditions";
    Result.Options.emplace_back(Name.str(), Value.str());
  }
  return Parsed::Arguments;
}

} // namespace transver
