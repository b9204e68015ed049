//===- Transform.cpp - transver transform ---------------------------------===//

#include "driver/support/Clang.h"
#include "driver/commands/Commands.h"
#include "driver/portfolio/LeftOut.h"
#include "driver/support/Property.h"
#include "driver/commands/Validate.h"
#include "driver/portfolio/Models.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/LineIterator.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

bool addProjectWords(const Arguments &Args, std::vector<std::string> &Words) {
  SmallString<256> Folder(Args.Files.empty() ? "." : Args.Files[0]), Path;
  if (sys::fs::make_absolute(Folder))
    return true;
  do {
    Folder.resize(sys::path::parent_path(Folder).size());
    Path = Folder;
    sys::path::append(Path, ".transver");
  } while (!sys::fs::is_regular_file(Path) &&
           sys::path::has_relative_path(Folder));
  auto Text = MemoryBuffer::getFile(Path);
  if (!Text)
    return true;
  for (line_iterator Line(**Text, /*SkipBlanks=*/true, '#'); !Line.is_at_eof();
       ++Line) {
    StringRef Rule = Line->trim();
    if (Rule.split(' ').second.ltrim().take_front(9) == "requires ") {
      Words.push_back(("requires=" + Rule).str());
      continue;
    }
    if (!Rule.consume_front("ignore ")) {
      fail(Path + ":" + Twine(Line.line_number()) +
           ": a line is 'ignore PROPERTY... in FILE' or 'ignore PROPERTY... in "
           "function NAME' or 'FUNCTION needs CONDITION', not '" +
           Rule + "'");
      return false;
    }
    Words.push_back(("ignore=" + Rule).str());
  }
  return true;
}

bool transformWords(const Arguments &Args, std::vector<std::string> &Words,
                    std::vector<std::string> &Names) {
  // The instances of several automata run in the order given.
  for (const auto &[Name, Value] : Args.Options) {
    if (Name == "--property") {
      size_t First = Names.size();
      if (!resolveProperty(Value, Names, Words))
        return false;
      for (size_t I = First; I < Names.size(); ++I)
        Words.push_back("property=" + Names[I]);
    } else if (Name == "--automaton") {
      Words.push_back("automaton=" + Value);
      Names.push_back(sys::path::stem(Value).str());
    }
  }
  if (Names.empty()) {
    fail("what is to be checked? --property or --automaton says it");
    return false;
  }
  if (!addProjectWords(Args, Words) || !candidateWords(Args, Words))
    return false;
  // The first file is clang's input; the plugin reads the others.
  for (const std::string &Other :
       ArrayRef<std::string>(Args.Files).drop_front()) {
    if (Other == "-" || Args.Files[0] == "-") {
      fail("the standard input cannot be one of several units");
      return false;
    }
    Words.push_back("with=" + Other);
  }
  addWordsOf(ForWeaving, Args, Words);
  Words.insert(Words.end(), Args.Words.begin(), Args.Words.end());
  return true;
}

static int transform(const Arguments &Args) {
  if (Args.Files.empty())
    return fail("no input file, see 'transver transform --help'");
  const std::string &File = Args.Files[0];
  std::vector<std::string> PluginWords, Names;
  if (!transformWords(Args, PluginWords, Names))
    return 1;
  if (!Args.has("--loop-abstraction") &&
      (Args.has(RankingFunctionOption.Name) || Args.has(InvariantOption.Name) ||
       Args.has(CandidatesOption.Name)))
    return fail("candidates are for '--loop-abstraction induction'");
  bool HasModels;
  addModelOptions(Args, /*Otherwise=*/false, PluginWords, HasModels);
  if (HasModels)
    PluginWords.push_back(("bounds=" + Args.get("--bounds", "pass")).str());
  else if (Args.has("--bounds"))
    return fail("--bounds is for the bodies of '--models yes'");
  std::string Suffix;
  for (const std::string &Name : Names)
    Suffix += "." + Name;

  StringRef Emit = Args.get("--emit", "text");
  if (Emit != "text" && Emit != "object")
    return fail("--emit is 'text' or 'object', not '" + Emit + "'");
  bool Object = Emit == "object";
  if (Args.Files.size() > 1 && Object)
    return fail("several units become one text; transver-cc makes objects");
  std::string Output = Args.get("-o").str();
  if (Output.empty())
    Output = (File == "-" ? "stdin" : sys::path::stem(File).str()) + Suffix +
             (Object ? ".o" : ".c");

  std::vector<std::string> Flags;
  if (Object) {
    Flags = {"-c", "-o", Output};
  } else {
    PluginWords.push_back("output=" + Output);
    Flags = {"-fsyntax-only"};
  }
  addWordsOf(ForTransform, Args, PluginWords);
  return runOnInput(Args, withVerify(PluginWords, true), std::move(Flags));
}

const CommandInfo TransformCommand = {
    "transform",
    "(--property NAME | --automaton FILE)... [OPTION]... FILE... [-- "
    "CLANG-FLAG...]",
    "Writes FILE with calls of reach_error() where it violates the property; "
    "several FILEs, one program, become one.",
    ForTransform | ForWeaving | ForProgram,
    /*PassesWordsOn=*/true,
    transform};

} // namespace transver
