//===- Read.cpp - What the witnesses of others say ------------------------===//

#include "driver/support/Files.h"
#include "driver/support/OriginalLines.h"
#include "driver/witness/UserText.h"
#include "driver/witness/Witness.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/SourceMgr.h"
#include "llvm/Support/YAMLParser.h"
#include <optional>

using namespace llvm;

namespace transver {
namespace {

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

Waypoint readWaypoint(Part From, const UserText &User) {
  Waypoint W;
  W.Type = From["type"].text();
  W.Action = From["action"].text();
  W.Value = From["constraint"]["value"].text();
  W.File = User.inputNamed(From["location"]["file_name"].text()).str();
  W.Line = From["location"]["line"].number();
  const unsigned Column = From["location"]["column"].number(),
                 Loop = loopAt(W.File, W.Line);
  W.IsAtLoop = Loop && (!Column || Column == Loop);
  // That a body is entered is all that one can say of a loop that is also left.
  if (const unsigned Head = W.Type == "assumption" && W.Value == "1"
                                ? loopBefore({W.File, "", W.Line}, Column)
                                : 0)
    return {"branching", W.Action, W.File, "true", Head, true, ""};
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
std::string withoutCopies(StringRef Value, StringRef Whole) {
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
    Text += Name == "saved" || Name == "saving"
                ? "1"
                : "\\at(" + Name.str() + ", AnyPrev)";
  });
  return Text.append(Done, Value.end());
}

} // namespace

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
    I.Column = I.File.empty() || !I.Line ? 0 : loopAt(I.File, I.Line);
    // Between operations of the transformed program the user has no place.
    if (!I.Column)
      return;
    std::vector<StringRef> Conjuncts;
    std::vector<std::string> Plain, Earlier;
    addConjuncts(I.Value, Conjuncts);
    for (StringRef Each : Conjuncts)
      if (Each.empty() || Each == "1")
        continue;
      else if (!Each.contains('\\') && User.speaks(Each))
        Plain.push_back(Each.str());
      else if (std::string Value = withoutCopies(Each, I.Value);
               StringRef(Value).contains("\\at") && User.speaks(Value))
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

} // namespace transver
