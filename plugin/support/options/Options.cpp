//===- Options.cpp - Options of the plugin --------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/options/Options.h"
#include "automaton/DiagnosticSink.h"
#include "automaton/Embedded.h"
#include "automaton/PropertyFinder.h"
#include "shared/OptionInfo.h"
#include "shared/TextFile.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"
#include <climits>
#include <dlfcn.h>

using namespace clang;

namespace transver {
namespace {
namespace option_parser {

/// The `Key=Value` argument being parsed. Methods that return false have
/// reported an error.
struct OptionReader {
  DiagnosticsEngine &Diags;
  const std::vector<std::string> Properties;
  /// The single-valued options seen so far.
  llvm::StringMap<std::string> Seen = {};
  StringRef Key = {}, Value = {};

  bool fail(const Twine &Text) const { return error(Diags, Text), false; }
  bool invalid(const Twine &Hint) const {
    return fail("invalid value '" + Value + "' for option '" + Key + "'" +
                Hint);
  }
  bool expect(const Twine &Description) const {
    return invalid("; expected " + Description);
  }

  bool checkUnique() {
    auto [Before, New] = Seen.try_emplace(Key, Value.str());
    return New || Before->second == Value ||
           fail("option '" + Key + "' is given twice: '" + Before->second +
                "' and '" + Value + "'");
  }

  /// Parses the value of an option that has a fixed set of choices. \p Values
  /// lists the choices as `a|b|c`, in the order of the enumerators of T.
  template <typename T> bool choice(StringRef Values, T &Result) {
    if (const int Place = indexOfChoice(Values, Value); Place >= 0)
      return Result = T(Place), checkUnique();
    SmallVector<StringRef, 8> Names;
    Values.split(Names, '|');
    if (Names.size() == 2)
      return expect("'" + Names[0] + "' or '" + Names[1] + "'");
    if (Key == "profile" || Key == "bounds")
      return expect("one of " + llvm::join(Names, ", "));
    return invalid(didYouMean(nearestWord(Value, Names)));
  }

  bool number(unsigned Min, unsigned Max, unsigned &Result) {
    if (Value.getAsInteger(10, Result) || Result < Min || Result > Max)
      return expect(
          "a number from " + Twine(Min) +
          (Max == UINT_MAX ? " upward" : " to " + std::to_string(Max)));
    return checkUnique();
  }

  bool fraction(unsigned &Part, unsigned &Parts) {
    constexpr unsigned Max = 1000000;
    const auto [Left, Right] = Value.split('/');
    if (Left.getAsInteger(10, Part) || Right.getAsInteger(10, Parts) ||
        Part == 0 || Part > Parts || Parts > Max)
      return expect("'I/N', from '1/N' to 'N/N'");
    return checkUnique();
  }

  bool text(std::string &Result, bool IsName = false) {
    if (IsName && !all_of(Value, [](char C) {
          return llvm::isAlnum(C) || C == '_' || C == '$';
        }))
      return expect("an identifier");
    Result = Value.str();
    return checkUnique();
  }

  bool dump(DumpKind &Result) {
    bool IsDot = false;
    const bool Good = choice("text|dot", IsDot);
    Result = IsDot ? DumpKind::Dot : DumpKind::Text;
    return Good;
  }
};

//===----------------------------------------------------------------------===//
// Parsers for the CUSTOM options of Options.def
//===----------------------------------------------------------------------===//

/// Adds a property or an automaton file to \p Opts. Ignores duplicates, since
/// build flags often name a property more than once.
bool addAutomaton(bool IsFile, StringRef Name, Options &Opts) {
  if (llvm::none_of(Opts.Automata, [&](const Options::Source &S) {
        return S.IsFile == IsFile &&
               (S.Name == Name ||
                (IsFile && llvm::sys::fs::equivalent(S.Name, Name)));
      }))
    Opts.Automata.push_back({IsFile, Name.str()});
  return true;
}

bool readOption(StringRef Text, OptionReader &W, Options &Opts);

bool readProperty(OptionReader &W, Options &Opts) {
  if (llvm::sys::path::extension(W.Value) == ".prp") {
    std::vector<std::string> Implied, Names;
    if (llvm::Error E = PropertyFinder{propertyDirectories()}.readFile(
            W.Value, Names, Implied))
      return W.fail(toString(std::move(E)));
    return llvm::all_of(
        llvm::concat<std::string>(Names, Implied),
        [&](StringRef Text) { return readOption(Text, W, Opts); });
  }
  if (is_contained(W.Properties, W.Value))
    return addAutomaton(false, W.Value, Opts);
  const std::vector<StringRef> Names(W.Properties.begin(), W.Properties.end());
  return W.fail("unknown property '" + W.Value + "'" +
                didYouMean(nearestWord(W.Value, Names)));
}

bool readAutomaton(OptionReader &W, Options &Opts) {
  return addAutomaton(true, W.Value, Opts);
}

bool readRankingFunction(OptionReader &W, Options &Opts) {
  Opts.Candidates.push_back(spellCandidate(W.Key, W.Value));
  return true;
}
constexpr auto readInvariant = readRankingFunction;

bool readCandidates(OptionReader &W, Options &Opts) {
  const auto File = readTextFile(W.Value);
  if (!File)
    return W.fail("cannot read '" + W.Value +
                  "': " + File.getError().message());
  if ((*File)->getBuffer().contains("entry_type"))
    return W.fail(
        "'" + W.Value +
        "' is a witness; pass it to 'transver transform --candidates'");
  for (const TextLine &Line : contentLines((*File)->getBuffer()))
    Opts.Candidates.push_back(Line.Text);
  return true;
}

bool readModels(OptionReader &W, Options &Opts) {
  Opts.Models.push_back(W.Value.str());
  return true;
}

bool readEntry(OptionReader &W, Options &Opts) { return W.text(Opts.Entry); }

bool readInputSize(OptionReader &W, Options &Opts) {
  return parseBytes(W.Value, Opts.InputSize.emplace()) ||
         W.expect("a size such as '64K'");
}

bool readBounds(OptionReader &W, Options &Opts) {
  return W.choice("open|pass|error", Opts.Bounds);
}

bool readProfile(OptionReader &W, Options &Opts) {
  Opts.ProfileGiven = true;
  return W.choice(llvm::join(profileNames(), "|"), Opts.Prof);
}

bool readAvoid(OptionReader &W, Options &Opts) {
  SmallVector<StringRef, 16> Listed, Names;
  W.Value.split(Listed, ',');
  for (const AvoidableConstruct &A : avoidableConstructs())
    Names.push_back(A.Keyword);
  for (StringRef Each : Listed) {
    const auto *Found = find(Names, Each);
    if (Found == Names.end())
      return W.fail("invalid value '" + Each + "' for option '" + W.Key +
                    "'; expected a list of " + llvm::join(Names, ", "));
    Opts.Avoids |= avoidableConstructs()[Found - Names.begin()].Bit;
  }
  return true;
}

bool readExplain(OptionReader &W, Options &Opts) {
  if (W.Value == "branches")
    return Opts.Explain = Opts.ExplainBranches = W.checkUnique();
  return W.choice("no|yes", Opts.Explain);
}

bool readLoops(OptionReader &W, Options &Opts) {
  if (W.Value == "all")
    return W.checkUnique();
  auto [Kind, Which] = W.Value.split(':');
  unsigned Line;
  if (Which.empty() || (Kind != "function" && Kind != "line") ||
      (Kind == "line" && Which.getAsInteger(10, Line)))
    return W.expect("'all', 'function:NAME' or 'line:NUMBER'");
  return W.text(Opts.Loops);
}

bool readIgnore(OptionReader &W, Options &Opts) {
  Ignored &Rule = Opts.IgnoreRules.emplace_back();
  Rule.Root = Opts.IgnoreRoot;
  return (readIgnored(("ignore " + W.Value).str(), Rule) &&
          Rule.File.empty() != Rule.Function.empty()) ||
         W.expect("'PROPERTY... in FILE' or 'PROPERTY... in function NAME'");
}

bool readRequires(OptionReader &W, Options &Opts) {
  const auto [Function, Condition] = W.Value.split(" requires ");
  Opts.Preconditions.push_back({Condition.str(), Function.trim().str()});
  return !Condition.empty() || W.expect("'FUNCTION requires CONDITION'");
}

bool readCondition(OptionReader &W, Options &Opts) {
  return W.text(Opts.Condition.File);
}
bool readBase(OptionReader &W, Options &Opts) {
  return W.text(Opts.Condition.Base);
}

bool readPart(OptionReader &W, Options &Opts) {
  return W.fraction(Opts.Condition.Part, Opts.Condition.Parts);
}
bool readSlicePart(OptionReader &W, Options &Opts) {
  return W.fraction(Opts.SlicePart, Opts.SliceParts);
}

bool readDumpCfa(OptionReader &W, Options &Opts) {
  const int More =
      indexOfChoice("json|functions|variables|facts|main|positions", W.Value);
  if (More < 0)
    return W.dump(Opts.DumpCfa);
  Opts.DumpCfa = DumpKind(int(DumpKind::Json) + More);
  return true;
}
bool readProgram(OptionReader &W, Options &Opts) {
  enum class Program { Auto, Whole, Parts } Kind = Program::Auto;
  if (!W.choice("auto|whole|parts", Kind))
    return false;
  Opts.IsPart = Kind == Program::Parts;
  return true;
}
bool readDumpCondition(OptionReader &W, Options &Opts) {
  return W.dump(Opts.DumpCondition);
}
bool readDumpProduct(OptionReader &W, Options &Opts) {
  return W.dump(Opts.DumpProduct);
}

//===----------------------------------------------------------------------===//
// The table of all options
//===----------------------------------------------------------------------===//

struct Reader {
  StringRef Key;
  bool (*Read)(OptionReader &, Options &);
};

constexpr Reader Readers[] = {
#define READ(KEY, HOW)                                                         \
  {KEY, [](OptionReader &W, Options &Opts) { return HOW; }},
#define CHOICE(TYPE, FIELD, KEY, VALUES, DEFAULT, FOR, HELP)                   \
  READ(KEY, W.choice(VALUES, Opts.FIELD))
#define NUMBER(FIELD, KEY, VALUES, DEFAULT, LEAST, MOST, FOR, HELP)            \
  READ(KEY, W.number(LEAST, MOST, Opts.FIELD))
#define TEXT(FIELD, KEY, VALUES, FOR, HELP)                                    \
  READ(KEY, W.text(Opts.FIELD, StringRef(VALUES) == "NAME"))
#define LIST(FIELD, KEY, VALUES, FOR, HELP)                                    \
  READ(KEY, (Opts.FIELD.push_back(W.Value.str()), true))
#define CUSTOM(NAME, KEY, VALUES, FOR, HELP) {KEY, read##NAME},
#define SHARED CUSTOM
#include "shared/Options.def"
#undef READ
};

bool readOption(StringRef Text, OptionReader &W, Options &Opts) {
  if (is_contained(W.Properties, Text))
    return addAutomaton(false, Text, Opts);
  if (Text == "help")
    return Opts.PrintsHelp = true;
  std::tie(W.Key, W.Value) = Text.split('=');
  if (Text == "explain" || Text == "slice")
    W.Value = "yes";
  std::vector<StringRef> Candidates;
  for (const Reader &R : Readers) {
    Candidates.push_back(R.Key);
    if (R.Key != W.Key)
      continue;
    const bool IsDump = W.Key.take_front(5) == "dump-";
    if (IsDump && W.Key == Text)
      W.Value = "text";
    if (!IsDump && W.Value.empty())
      return W.fail("option '" + W.Key + "' needs a value: '" + W.Key +
                    "=...'");
    return R.Read(W, Opts);
  }
  Candidates.insert(Candidates.end(), W.Properties.begin(), W.Properties.end());
  return W.fail("unknown option or property '" + W.Key + "'" +
                didYouMean(nearestWord(W.Key, Candidates)));
}

/// Returns true if `verify=auto` parses the output again.
/// That doubles the time, so it is for options with which the user can cause
/// a compile error: by writing C, or by using a name that a verifier reserves.
bool verifiesByDefault(const Options &Opts) {
  if (const char *Value = std::getenv("TRANSVER_VERIFY");
      Value && StringRef(Value) == "yes")
    return true;
  return !Opts.Rank.empty() || !Opts.Condition.empty() ||
         !Opts.Proved.empty() || !Opts.Library.empty() ||
         Opts.LoopAbstraction != LoopAbstractionKind::None ||
         needsLowering(Opts.Prof, Opts.Avoids) ||
         llvm::any_of(Opts.Automata, [](const Options::Source &S) {
           return S.IsFile || !isBuiltInProperty(S.Name, propertyDirectories());
         });
}

/// Returns true if the output defines what a program may have only once, or
/// results from an analysis of the whole program.
bool isSelfContained(const Options &Opts) {
  return Opts.Prof != Profile::SvComp ||
         needsLowering(Opts.Prof, Opts.Avoids) ||
         Opts.LoopAbstraction != LoopAbstractionKind::None ||
         !Opts.Condition.empty() || Opts.Explain || Opts.Blocks == 1 ||
         Opts.ChoosesNothing || Opts.OthersAllocate;
}

/// Checks combinations of options and computes derived settings.
bool finish(const OptionReader &Last, Options &Opts) {
  const auto &Seen = Last.Seen;
  const auto Fail = [&](const Twine &Text) { return Last.fail(Text); };
  if (Opts.isDump() && Opts.Emit == EmitKind::Object)
    return Fail("a dump cannot be combined with 'emit=object'");
  if (Opts.isDump() && !Opts.Report.empty())
    return Fail("a dump cannot be combined with 'report'");
  if (!Opts.OutputDir.empty() && (Opts.isDump() || !Opts.Output.empty()))
    return Fail("'output-dir' cannot be combined with 'output' or a dump");
  if (!Opts.SourceDir.empty() && Opts.OutputDir.empty())
    return Fail("'source-dir' needs 'output-dir'");
  if (Seen.count("condition") + Seen.count("base") + Seen.count("part") > 1)
    return Fail("'condition', 'base' and 'part' are mutually exclusive");
  const bool Slices = Opts.Slice != SliceKind::None;
  for (const char *Key : {"slice-depth", "slice-part", "slice-loops"})
    if (Seen.count(Key) && !Slices)
      return Fail("'" + Twine(Key) + "' needs 'slice=yes'");
  if (Slices && (Opts.Emit == EmitKind::Object || Opts.IsPart ||
                 Opts.Prof == Profile::Native ||
                 Opts.LoopAbstraction != LoopAbstractionKind::None))
    return Fail("'slice' cannot be combined with 'emit=object', "
                "'program=parts', 'profile=native' or 'loop-abstraction'");
  for (const StringRef Key : {"reducer", "cut", "bound", "stats"})
    if (Seen.count(Key) && Opts.Condition.empty() &&
        !(Slices && Key == "stats"))
      return Fail("'" + Twine(Key) +
                  "' needs a condition; use 'condition=FILE', 'base=FILE' or "
                  "'part=I/N'");
  if (Opts.isReducerDump() && Opts.Condition.empty())
    return Fail("'dump-condition' and 'dump-product' need a condition; use "
                "'condition=FILE', 'base=FILE' or 'part=I/N'");
  if (Opts.Emit == EmitKind::Object && !Opts.Condition.empty() &&
      !Opts.Automata.empty())
    return Fail("'emit=object' cannot be combined with both a condition and an "
                "automaton");
  if (Opts.Shapes != ShapesKind::None &&
      (Opts.Output.empty() || !Opts.Automata.empty() || Opts.isDump() ||
       !Opts.Condition.empty() || Opts.Emit == EmitKind::Object ||
       Opts.ProfileGiven || Opts.Avoids))
    return Fail("'shapes' requires 'output' and cannot be combined with "
                "automata, conditions, dumps, profiles or 'emit=object'");
  if (!Opts.With.empty() &&
      (Opts.Emit == EmitKind::Object || !Opts.Condition.empty()))
    return Fail("a program of several units cannot be combined with "
                "'emit=object', 'condition', 'base' or 'part'");
  if (!Opts.With.empty() && Opts.IsPart)
    return Fail("'with' cannot be combined with 'program=parts'");
  if (Seen.count("bound") && Opts.Reducer != ReducerKind::FoldBound)
    return Fail("'bound' requires 'reducer=fold-bound'");
  for (const std::string &Name : Opts.Assumed)
    if (llvm::none_of(Opts.Automata, [&](const Options::Source &S) {
          return !S.IsFile && S.Name == Name;
        }))
      return Fail("'assume=" + Twine(Name) + "' needs 'property=" + Name +
                  "' as well");
  if (Opts.LoopAbstraction != LoopAbstractionKind::None &&
      (Opts.Automata.empty() || Opts.Emit == EmitKind::Object))
    return Fail("'loop-abstraction' needs a property or an automaton, and "
                "cannot be combined with 'emit=object'");
  if (!Opts.Report.empty() && Opts.Automata.empty())
    return Fail("'report' needs a property or an automaton");
  if (!Opts.Report.empty() && Opts.Report == Opts.Output)
    return Fail("'output' and 'report' both name '" + Opts.Output + "'");
  if (Opts.LoopAbstraction == LoopAbstractionKind::None &&
      !Opts.Candidates.empty() && Seen.lookup("standalone") != "no")
    return Fail("candidates require 'loop-abstraction=induction'");
  Opts.IsStandalone &=
      Opts.Emit == EmitKind::Text && !Opts.IsPart && !Opts.isDump() &&
      Opts.LoopAbstraction <= LoopAbstractionKind::Induction &&
      (!Opts.Automata.empty() || !Opts.Condition.empty() || Slices);
  if (Opts.Emit == EmitKind::Object && !Opts.ProfileGiven)
    Opts.Prof = Profile::Native;
  if (Opts.Form == OutputForm::Auto &&
      ((Opts.ProfileGiven && Opts.Prof != Profile::Native) || Opts.Avoids ||
       Seen.count("line-markers") ||
       StringRef(Opts.Output).take_back(2) == ".i"))
    Opts.Form = OutputForm::Preprocessed;
  if (Slices)
    Opts.Avoids |= AvoidIrrelevantCode;
  Opts.Avoids |= getProfileInfo(Opts.Prof).Avoids;
  // When threads are sequentialized, exit handlers must be turned into explicit
  // calls too, because they run in the thread that calls exit().
  if (Opts.Avoids & AvoidThreads)
    Opts.Avoids |= AvoidExitHandlers;
  if (Opts.Avoids & AvoidLineMarkers)
    Opts.LineMarkers = false;
  if (!Opts.IsPart && Seen.lookup("program") != "whole" && Opts.With.empty())
    Opts.Others =
        isSelfContained(Opts) ? OtherUnits::Unobserved : OtherUnits::Linked;
  if (Opts.Verify == VerifyMode::Auto)
    Opts.Verify = verifiesByDefault(Opts) ? VerifyMode::Yes : VerifyMode::No;
  if (Opts.Emit == EmitKind::Object && needsLowering(Opts.Prof, Opts.Avoids))
    return Fail(
        "verifier profiles and 'avoid' cannot be combined with 'emit=object'");
  if (Opts.Prof == Profile::Native && Opts.Avoids & ~AvoidLineMarkers)
    return Fail("'avoid' cannot be combined with 'profile=native'");
  return true;
}

} // namespace option_parser
} // namespace

std::vector<std::string> propertyDirectories() {
  // Locate the plugin through the address of one of its functions.
  Dl_info Info;
  llvm::SmallString<256> Plugin;
  if (dladdr(reinterpret_cast<void *>(&propertyDirectories), &Info) &&
      Info.dli_fname)
    if (llvm::sys::fs::real_path(Info.dli_fname, Plugin))
      Plugin = Info.dli_fname;
  std::vector<std::string> Directories = automataDirectories(Plugin);
  // Drop empty directory names, which would denote the working directory.
  llvm::erase_if(Directories, [](const std::string &F) { return F.empty(); });
  return Directories;
}

void printPluginHelp() {
  static constexpr std::pair<unsigned, OptionInfo> Table[] = {
#define PLUGIN_OPTION(W, VALUES, DEFAULT, FOR, HELP)                           \
  {FOR, {W, VALUES, HELP, DEFAULT}},
#define SHARED(NAME, W, VALUES, FOR, HELP)                                     \
  PLUGIN_OPTION(W, VALUES, "", FOR, HELP)
#define FORWARDED(W, VALUES, FOR, HELP) PLUGIN_OPTION(W, VALUES, "", FOR, HELP)
#define REPEATED(NAME, FOR)
#include "shared/Options.def"
  };
  llvm::outs() << "usage: clang -fplugin=libtransver.so "
                  "-fplugin-arg-transver-OPTION... -c FILE.c\n\n";
  printHelpRow("PROPERTY",
               "one of " +
                   llvm::join(propertyNames(propertyDirectories()), ", "));
  llvm::StringSet<> Listed;
  for (const auto &[For, O] : Table)
    if (For & (ForTransform | ForWeaving | ForReduce | ForPluginOnly) &&
        Listed.insert(O.Name).second)
      printHelpRow(O.Name + (O.Value ? std::string("=") + O.Value : ""),
                   O.help());
  printHelpRow("help", "print this list");
  llvm::outs().flush();
}

bool parseOptions(const std::vector<std::string> &Args,
                  DiagnosticsEngine &Diags, Options &Opts) {
  option_parser::OptionReader W{Diags, propertyNames(propertyDirectories())};
  bool Good = true;
  for (const std::string &Text : Args)
    Good &= option_parser::readOption(Text, W, Opts);
  return Good && option_parser::finish(W, Opts);
}

bool lacksProperty(const Options &Opts) {
  return Opts.Automata.empty() && Opts.Output.empty() && !Opts.isDump() &&
         Opts.Others == OtherUnits::Linked;
}

clang::DiagnosticBuilder diagnose(DiagnosticsEngine &Diags,
                                  DiagnosticsEngine::Level Level,
                                  clang::SourceLocation Loc, StringRef Format) {
  return Diags.Report(Loc, Diags.getDiagnosticIDs()->getCustomDiagID(
                               clang::DiagnosticIDs::Level(Level),
                               ("transver: " + Format).str()));
}

void error(DiagnosticsEngine &Diags, const Twine &Text) {
  errorAt(Diags, {}, "%0") << Text.str();
}

void advise(DiagnosticsEngine &Diags, DiagnosticsEngine::Level Level,
            clang::SourceLocation Loc, const Twine &Text) {
  const clang::SourceManager &SM = Diags.getSourceManager();
  if (Loc.isInvalid())
    Loc = SM.getLocForStartOfFile(SM.getMainFileID());
  // Unlike other diagnostics, a stored one keeps its level under all flags.
  Diags.Report(clang::StoredDiagnostic(
      Level, Diags.getCustomDiagID(Level, "%0"), Text.str(),
      clang::FullSourceLoc(Loc, SM), {}, {}));
}

} // namespace transver
