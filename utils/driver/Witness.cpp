//===- Witness.cpp - SV-COMP's witnesses ----------------------------------===//

#include "Witness.h"
#include "Files.h"
#include "OriginalLines.h"
#include "automaton/Liveness.h"
#include "transver/Config.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/RandomNumberGenerator.h"
#include "llvm/Support/SourceMgr.h"
#include "llvm/Support/YAMLParser.h"
#include <ctime>
#include <optional>

using namespace llvm;

namespace transver {
namespace {

//===----------------------------------------------------------------------===//
// Writing
//===----------------------------------------------------------------------===//

std::string quoted(StringRef Text) {
  std::string Result;
  raw_string_ostream OS(Result);
  json::OStream(OS).value(Text); // JSON's strings are YAML's
  return OS.str();
}

StringRef usersName(StringRef Function) {
  return Function == "main_of_program" ? "main" : Function;
}

std::string uuid() {
  uint8_t Bytes[16] = {};
  // Without a source of randomness it is a valid one still.
  std::error_code Ignored = getRandomBytes(Bytes, sizeof Bytes);
  (void)Ignored;
  Bytes[6] = (Bytes[6] & 0x0f) | 0x40;
  Bytes[8] = (Bytes[8] & 0x3f) | 0x80;
  std::string Text = toHex(ArrayRef<uint8_t>(Bytes), /*LowerCase=*/true);
  for (unsigned At : {8, 13, 18, 23})
    Text.insert(At, "-");
  return Text;
}

/// All that stands before the content; false if an input cannot be read.
bool printHead(StringRef EntryType, const WitnessTask &Task, raw_ostream &OS) {
  std::string Files, Hashes;
  for (const std::string &Input : Task.Inputs) {
    std::optional<std::string> Hash = hashOfFile(Input);
    if (!Hash)
      return false;
    Files += "        - " + quoted(Input) + "\n";
    Hashes += "        " + quoted(Input) + ": \"" + *Hash + "\"\n";
  }
  char Time[32] = "";
  std::time_t Now = std::time(nullptr);
  std::strftime(Time, sizeof Time, "%Y-%m-%dT%H:%M:%SZ", std::gmtime(&Now));
  OS << "- entry_type: \"" << EntryType
     << "\"\n  metadata:\n    format_version: \""
     << (Task.Specification == EndFormula ? "2.1" : "2.0") << "\"\n    uuid: \""
     << uuid() << "\"\n    creation_time: \"" << Time
     << "\"\n    producer:\n      name: \"TransVer\"\n      version: "
     << quoted(TRANSVER_VERSION) << "\n    task:\n      input_files:\n"
     << Files << "      input_file_hashes:\n"
     << Hashes << "      specification: "
     << quoted("CHECK( init(main()), LTL(" + Task.Specification + ") )")
     << "\n      data_model: \"" << (Task.Is32 ? "ILP32" : "LP64")
     << "\"\n      language: \"C\"\n";
  return true;
}

//===----------------------------------------------------------------------===//
// Reading an engine's
//===----------------------------------------------------------------------===//

/// A node of YAML can be read once only, and in order. All scalars become strings.
json::Value asJSON(yaml::Node *N) {
  SmallString<64> Storage;
  if (auto *Scalar = dyn_cast_or_null<yaml::ScalarNode>(N))
    return json::fixUTF8(Scalar->getValue(Storage));
  if (auto *Block = dyn_cast_or_null<yaml::BlockScalarNode>(N))
    return json::fixUTF8(Block->getValue());
  if (auto *Sequence = dyn_cast_or_null<yaml::SequenceNode>(N)) {
    json::Array Items;
    for (yaml::Node &Item : *Sequence)
      Items.push_back(asJSON(&Item));
    return Items;
  }
  json::Object Members;
  if (auto *Mapping = dyn_cast_or_null<yaml::MappingNode>(N))
    for (yaml::KeyValueNode &Pair : *Mapping)
      if (const json::Value Key = asJSON(Pair.getKey()); Key.getAsString())
        Members[Key.getAsString()->str()] = asJSON(Pair.getValue());
  return Members;
}

/// A part of a witness; of one that is not there all is empty.
struct Part {
  const json::Value *V;

  Part operator[](StringRef Key) const {
    return {V && V->getAsObject() ? V->getAsObject()->get(Key) : nullptr};
  }
  std::string text() const {
    return V && V->getAsString() ? V->getAsString()->trim().str() : "";
  }
  unsigned number() const {
    unsigned N = 0;
    return to_integer(text(), N, 10) ? N : 0;
  }
  std::vector<Part> items() const {
    std::vector<Part> Items;
    if (const json::Array *All = V ? V->getAsArray() : nullptr)
      for (const json::Value &Each : *All)
        Items.push_back({&Each});
    return Items;
  }
};

/// The conjuncts of a C expression, without parentheses around each.
void addConjuncts(StringRef Text, std::vector<StringRef> &Into) {
  Text = Text.trim();
  int Depth = 0;
  size_t Begin = 0;
  bool Encloses = Text.size() > 1 && Text.front() == '(';
  std::vector<StringRef> Parts;
  for (size_t At = 0; At < Text.size(); ++At) {
    char C = Text[At];
    if (C == '\'' || C == '"') { // nobody's invariant; take it as it is
      Into.push_back(Text);
      return;
    }
    Depth += C == '(' || C == '[';
    Depth -= C == ')' || C == ']';
    if (Depth == 0 && At + 1 < Text.size())
      Encloses = false;
    StringRef Two = Text.substr(At, 2);
    if (Depth)
      continue;
    if (Two == "||" || C == '?' || C == ',' ||
        (C == '=' && Two != "==" &&
         (!At || !StringRef("=!<>").contains(Text[At - 1])))) {
      Into.push_back(Text); // binds less than `&&`
      return;
    }
    if (Two == "&&") {
      Parts.push_back(Text.substr(Begin, At - Begin));
      Begin = ++At + 1;
    }
  }
  if (Encloses)
    return addConjuncts(Text.drop_front().drop_back(), Into);
  if (Parts.empty()) {
    Into.push_back(Text);
    return;
  }
  for (StringRef Part : Parts)
    addConjuncts(Part, Into);
  addConjuncts(Text.substr(Begin), Into);
}

/// The words of a C text that may be names.
void forEachWord(StringRef Text, function_ref<void(StringRef)> On) {
  auto IsPart = [](char C) { return isAlnum(C) || C == '_'; };
  while (!Text.empty()) {
    StringRef Word = Text.take_while(IsPart);
    if (!Word.empty() && !isDigit(Word[0]))
      On(Word);
    Text = Text.drop_front(std::max<size_t>(1, Word.size()));
  }
}

/// What the user has written.
class UserText {
public:
  explicit UserText(ArrayRef<std::string> Inputs) {
    for (const std::string &Input : Inputs) {
      auto Read = MemoryBuffer::getFile(Input);
      Files.push_back({Input, Read ? (*Read)->getBuffer().str() : ""});
      forEachWord(Files.back().second, [&](StringRef W) { Words.insert(W); });
    }
  }

  /// The input that File means; empty if it is none.
  StringRef inputNamed(StringRef File) const {
    StringRef Found;
    for (const auto &[Name, Text] : Files) {
      if (Name == File)
        return Name;
      if (sys::path::filename(Name) == sys::path::filename(File))
        Found = Found.empty() ? StringRef(Name) : StringRef("?");
    }
    return Found == "?" ? StringRef() : Found;
  }

  /// Whether an expression names nothing but what the user names.
  bool speaks(StringRef Expression) const {
    bool Known = true;
    forEachWord(Expression, [&](StringRef Word) {
      constexpr const char *CWords[] = {"int",      "char",   "short", "long",
                                        "unsigned", "signed", "float", "double",
                                        "_Bool",    "sizeof"};
      Known &= Words.count(Word) || is_contained(CWords, Word);
      // Of the transformation or of an engine.
      Known &= !Word.contains("__transver") && !Word.contains("__VERIFIER") &&
               !Word.contains("__CPAchecker");
    });
    return Known && !Expression.contains('\\') && !Expression.contains('@');
  }

  /// The column of the only loop that begins on a line; 0 if there is none, or
  /// more.
  unsigned loopAt(StringRef File, unsigned Line) const {
    for (const auto &[Name, Text] : Files) {
      if (Name != File)
        continue;
      StringRef Rest = Text;
      for (unsigned I = 1; I < Line; ++I)
        Rest = Rest.split('\n').second;
      StringRef Here = Rest.split('\n').first;
      unsigned Column = 0, Count = 0;
      forEachWord(Here, [&](StringRef Word) {
        if (Word != "while" && Word != "for" && Word != "do")
          return;
        ++Count;
        Column = Word.data() - Here.data() + 1;
      });
      return Count == 1 ? Column : 0;
    }
    return 0;
  }

private:
  std::vector<std::pair<std::string, std::string>> Files;
  StringSet<> Words;
};

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

/// C text with blanks for comments, strings and directives, as long as before.
std::string codeOf(StringRef Text) {
  std::string Code = Text.str();
  auto Blank = [&](size_t From, size_t To) {
    for (size_t I = From; I < To && I < Code.size(); ++I)
      if (Code[I] != '\n')
        Code[I] = ' ';
    return To;
  };
  for (size_t I = 0; I < Code.size();) {
    const char C = Code[I];
    if (Text.substr(I, 2) == "/*") {
      size_t End = Text.find("*/", I + 2);
      I = Blank(I, End == StringRef::npos ? Code.size() : End + 2);
    } else if (Text.substr(I, 2) == "//" ||
               (C == '#' &&
                Text.take_front(I).rsplit('\n').second.trim().empty())) {
      I = Blank(I, std::min(Text.find('\n', I), Code.size()));
    } else if (C == '"' || C == '\'') {
      size_t End = I + 1;
      while (End < Code.size() && Text[End] != C && Text[End] != '\n')
        End += Text[End] == '\\' ? 2 : 1;
      // A literal is something that a statement can begin with.
      Blank(I + 1, End + 1);
      I = End + 1;
    } else {
      ++I;
    }
  }
  return Code;
}

bool isOneOf(StringRef Word, std::initializer_list<StringRef> Words) {
  return is_contained(Words, Word);
}

/// Where the innermost statement or full expression begins that has the character
/// At: validators know no other places.
size_t beginOfStatement(StringRef Code, size_t At) {
  auto WordBefore = [&](size_t End) {
    StringRef Text = Code.take_front(End).rtrim();
    size_t Length = 0;
    while (Length < Text.size() && (isAlnum(Text[Text.size() - Length - 1]) ||
                                    Text[Text.size() - Length - 1] == '_'))
      ++Length;
    return Text.take_back(Length);
  };
  auto FirstFrom = [&](size_t I) {
    while (I < At && isSpace(Code[I]))
      ++I;
    return I;
  };
  for (size_t I = At; I > 0; --I) {
    const char C = Code[I - 1];
    if (C == ';' || C == '{' || C == '}')
      return FirstFrom(I);
    if (C == '(' &&
        isOneOf(WordBefore(I - 1), {"if", "while", "for", "switch"}))
      return FirstFrom(I);
    StringRef Word = WordBefore(I);
    if (isSpace(Code[I]) && isOneOf(Word, {"else", "do"}))
      return FirstFrom(I);
    if (C != ')')
      continue;
    size_t Depth = 1, Open = I - 1;
    while (Open > 0 && Depth)
      if (char D = Code[--Open]; D == ')' || D == '(')
        Depth += D == ')' ? 1 : -1;
    if (isOneOf(WordBefore(Open), {"if", "while", "for", "switch"}))
      return FirstFrom(I);
    I = Open + 1;
  }
  return FirstFrom(0);
}

/// The text of a file from a line on.
std::string codeFrom(StringRef File, unsigned Line) {
  auto Read = MemoryBuffer::getFile(File);
  StringRef Rest = Read ? (*Read)->getBuffer() : "";
  for (; Line > 1 && !Rest.empty(); --Line)
    Rest = Rest.split('\n').second;
  return Rest.str();
}

Waypoint readWaypoint(Part From, const UserText &User) {
  Waypoint W;
  W.Type = From["type"].text();
  W.Action = From["action"].text();
  W.Value = From["constraint"]["value"].text();
  W.File = User.inputNamed(From["location"]["file_name"].text()).str();
  W.Line = From["location"]["line"].number();
  const unsigned Column = From["location"]["column"].number(),
                 Loop = User.loopAt(W.File, W.Line);
  W.IsAtLoop = Loop && (!Column || Column == Loop);
  const std::string Text = codeFrom(W.File, W.Line), Code = codeOf(Text);
  const StringRef Line = StringRef(Code).split('\n').first;
  forEachWord(Column ? Line.take_front(Column) : Line, [&](StringRef Word) {
    if (Word.contains("nondet"))
      W.Callee = Word.str();
  });
  if (W.Type != "branching" || W.IsAtLoop)
    return W;
  StringRef Rest = StringRef(Code).substr(Column ? Column - 1 : 0).ltrim();
  const std::string Outcome = std::exchange(W.Value, "");
  // The condition is looked at before all else of its line.
  const StringRef Before =
      Line.take_front(Column ? Column - 1 : 0).trim(" \t{}");
  if ((!Before.empty() && Before != "else") || !Rest.consume_front("if"))
    return W;
  for (size_t I = 0, Depth = 0; I < Rest.size() && W.Value.empty(); ++I)
    if (Depth += Rest[I] == '('; Rest[I] == ')' && !--Depth)
      W.Value = (Outcome == "false" ? "!" : "") +
                Text.substr(Rest.data() - Code.data(), I + 1);
  return W;
}

/// What an engine says of the innermost saved state, as said of any earlier round; if
/// Plainly, as if of the present one.
std::string withoutCopies(StringRef Value, StringRef Whole, bool Plainly) {
  unsigned Instance = 0;
  forEachWord(Whole, [&](StringRef Word) {
    if (unsigned N = 0;
        Word.consume_front("__transver_saved_") && to_integer(Word, N, 10))
      Instance = std::max(Instance, N);
  });
  std::string Text;
  const char *Done = Value.begin();
  forEachWord(Value, [&](const StringRef Word) {
    StringRef Name = Word;
    if (!Name.consume_front("__transver_") ||
        !(Name == "saving" || Name.consume_back("_" + utostr(Instance))))
      return;
    Text.append(std::exchange(Done, Word.end()), Word.begin());
    Text += Name == "saved" || Name == "saving" ? "1"
            : Plainly                           ? Name.str()
                      : "\\at(" + Name.str() + ", AnyPrev)";
  });
  return Text.append(Done, Value.end());
}

void printWaypoint(StringRef Type, bool IsOfCycle,
                   const Counterexample::Event &At, StringRef Value,
                   StringRef Format, raw_ostream &OS) {
  OS << "  - segment:\n    - waypoint:\n        type: " << quoted(Type)
     << "\n        action: " << quoted(IsOfCycle ? "cycle" : "follow")
     << "\n        location:\n          file_name: " << quoted(At.Where.File)
     << "\n          line: " << At.Where.Line << '\n';
  if (At.Column)
    OS << "          column: " << At.Column << '\n';
  if (!At.Where.Function.empty())
    OS << "          function: " << quoted(usersName(At.Where.Function))
       << '\n';
  if (!Value.empty())
    OS << "        constraint:\n          value: " << quoted(Value) << '\n';
  if (!Format.empty())
    OS << "          format: " << quoted(Format) << '\n';
}

/// Moves the place of a function, or of a label, to the statement behind it.
void moveBehindHead(Counterexample::Event &E) {
  const std::string Code = codeOf(codeFrom(E.Where.File, E.Where.Line));
  const size_t End = Code.find_first_of("{:;", E.Column ? E.Column - 1 : 0);
  if (End == std::string::npos || Code[End] == ';')
    return;
  const StringRef Before =
      StringRef(Code).take_front(Code.find_first_not_of(" \t\r\n{", End + 1));
  E.Where.Line += Before.count('\n');
  E.Column = Before.size() - Before.rfind('\n');
}

/// Moves a place to the beginning of its statement.
void moveToStatement(SourceLine &Where, unsigned &Column) {
  auto Read = MemoryBuffer::getFile(Where.File);
  if (!Read || !Column)
    return;
  const std::string Code = codeOf((*Read)->getBuffer());
  size_t At = 0;
  for (unsigned Line = 1; Line < Where.Line; ++Line)
    At = Code.find('\n', At) + 1;
  At += Column - 1;
  if (At >= Code.size())
    return;
  StringRef Before = StringRef(Code).take_front(beginOfStatement(Code, At));
  Where.Line = Before.count('\n') + 1;
  Column = Before.size() - (Before.rfind('\n') + 1) + 1;
}

} // namespace

bool printWitness(const Counterexample &C, const WitnessTask &Task,
                  raw_ostream &OS) {
  using Kind = Counterexample::Event::Kind;
  if (C.Events.empty() || C.Events.back().K != Kind::Violation ||
      !C.Events.back().Where.Line || !printHead("violation_sequence", Task, OS))
    return false;
  OS << "  content:\n";
  const bool IsEndless = Task.Specification == EndFormula;
  bool IsOfCycle = false; // the state that recurs has been saved
  for (Counterexample::Event E : C.Events) {
    if (E.K == Kind::Choice) {
      IsOfCycle |= IsEndless && E.Value != "0";
    } else if (E.K == Kind::Input) {
      if (E.Where.Line && E.Where.Within.empty() && E.Where.Variable.empty())
        printWaypoint("function_return", IsOfCycle, E, "\\result == " + E.Value,
                      IsEndless ? "ext_c_expression" : "acsl_expression", OS);
    } else if (!IsEndless) {
      moveToStatement(E.Where, E.Column);
      printWaypoint("target", false, E, "", "", OS);
    } else if (const unsigned Loop =
                   UserText(E.Where.File).loopAt(E.Where.File, E.Where.Line)) {
      E.Column = Loop;
      printWaypoint("branching", true, E, "true", "", OS);
    } else {
      moveBehindHead(E);
      printWaypoint("assumption", true, E, "1", "c_expression", OS);
    }
  }
  return true;
}

Expected<Witness> readWitness(MemoryBufferRef Text,
                              ArrayRef<std::string> Inputs) {
  const auto Bad = [](const Twine &Why) {
    return createStringError(inconvertibleErrorCode(), Why);
  };
  // (The parser goes as deep as the text does.)
  long Depth = 0;
  for (const char *C = Text.getBufferStart(), *Line = C;
       C != Text.getBufferEnd(); ++C) {
    Depth = std::max(0l, Depth + (*C == '[' || *C == '{') -
                             (*C == ']' || *C == '}'));
    Line = StringRef(" -?").contains(*C) ? Line : C;
    if (Depth > 500 || C - Line > 1000)
      return Bad("'" + Text.getBufferIdentifier() + "' is nested too deeply");
  }
  std::string Complaint;
  SourceMgr SM;
  SM.setDiagHandler(
      [](const SMDiagnostic &D, void *To) {
        raw_string_ostream OS(*static_cast<std::string *>(To));
        D.print(nullptr, OS, /*ShowColors=*/false, /*ShowKindLabel=*/false);
      },
      &Complaint);
  yaml::Stream Stream(Text, SM);
  const json::Value Root = asJSON(Stream.begin()->getRoot());
  if (Stream.failed())
    return Bad(StringRef(Complaint).rtrim());
  const UserText User(Inputs);
  Witness W;
  bool IsOne = false;
  for (Part Entry : Part{&Root}.items()) {
    const std::string Kind = Entry["entry_type"].text();
    W.IsOfViolation |= Kind == "violation_sequence";
    IsOne |= W.IsOfViolation || Kind == "invariant_set";
    const Part Task = Entry["metadata"]["task"];
    for (Part File : Task["input_files"].items())
      if (const std::string Hash =
              Task["input_file_hashes"][File.text()].text();
          Hash.size() == 64)
        W.IsOfOtherProgram |= none_of(Inputs, [&](StringRef Input) {
          return hashOfFile(Input) == StringRef(Hash).lower();
        });
    for (Part Item : Entry["content"].items()) {
      for (Part Each : Item["segment"].items())
        W.Waypoints.push_back(readWaypoint(Each["waypoint"], User));
      const Part I = Item["invariant"], At = I["location"];
      const std::string Type = I["type"].text();
      if (isOneOf(Type, {"loop_invariant", "loop_transition_invariant"}) &&
          isOneOf(I["format"].text(), {"c_expression", "ext_c_expression"}))
        W.Invariants.push_back({At["file_name"].text(), At["line"].number(), 0,
                                At["function"].text(), I["value"].text()});
      else if (!Item["segment"].V)
        W.Others.push_back(
            Type.empty() ? Kind : Type + " (line " + At["line"].text() + ")");
    }
  }
  if (!IsOne)
    return Bad("'" + Text.getBufferIdentifier() +
               "' has no 'invariant_set' and no 'violation_sequence'");
  return W;
}

std::vector<Invariant> readInvariants(StringRef Text,
                                      ArrayRef<std::string> Inputs,
                                      StringRef Program) {
  std::vector<Invariant> All;
  auto Transformed = MemoryBuffer::getFile(Program);
  if (!Transformed || Inputs.empty())
    return All;
  const OriginalLines Lines((*Transformed)->getBuffer(), Program);
  const UserText User(Inputs);
  auto Keep = [&](Invariant I) {
    // The engine has counted the lines of its text, or believed its markers.
    if (sys::path::filename(I.File) == sys::path::filename(Program)) {
      OriginalLines::Place Place = Lines.at(I.Line);
      I.File = Place.File;
      I.Line = Place.Line;
    }
    I.File = User.inputNamed(I.File).str();
    I.Column = I.File.empty() || !I.Line ? 0 : User.loopAt(I.File, I.Line);
    // Between operations of the transformed program the user has no place.
    if (!I.Column)
      return;
    std::vector<StringRef> Conjuncts;
    std::vector<std::string> Plain, Earlier;
    addConjuncts(I.Value, Conjuncts);
    for (StringRef Each : Conjuncts)
      if (Each.empty() || Each == "1")
        continue;
      else if (User.speaks(Each))
        Plain.push_back(Each.str());
      else if (std::string Value = withoutCopies(Each, I.Value, false);
               StringRef(Value).contains("\\at") &&
               User.speaks(withoutCopies(Each, I.Value, true)))
        Earlier.push_back(std::move(Value));
    for (const std::vector<std::string> &Parts : {Plain, Earlier})
      if (!Parts.empty())
        All.emplace_back(I).Value =
            Parts.size() == 1 ? Parts[0] : "(" + join(Parts, ") && (") + ")";
  };
  if (auto Read = expectedToOptional(readWitness({Text, "witness"}, Inputs)))
    for_each(Read->Invariants, Keep);
  return All;
}

bool printWitness(ArrayRef<Invariant> Invariants, const WitnessTask &Task,
                  raw_ostream &OS) {
  if (!printHead("invariant_set", Task, OS))
    return false;
  OS << (Invariants.empty() ? "  content: []\n" : "  content:\n");
  for (const Invariant &I : Invariants) {
    OS << "  - invariant:\n      type: "
       << quoted(I.isTransition() ? "loop_transition_invariant"
                                  : "loop_invariant")
       << "\n      location:\n        file_name: " << quoted(I.File)
       << "\n        line: " << I.Line << '\n';
    if (const unsigned Column =
            I.Column ? I.Column : UserText(I.File).loopAt(I.File, I.Line))
      OS << "        column: " << Column << '\n';
    if (!I.Function.empty())
      OS << "        function: " << quoted(usersName(I.Function)) << '\n';
    OS << "      value: " << quoted(I.Value) << "\n      format: "
       << quoted(I.isTransition() ? "ext_c_expression" : "c_expression")
       << '\n';
  }
  return true;
}

} // namespace transver
