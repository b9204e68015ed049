//===- Read.cpp - Reading SV-COMP witnesses -------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Files.h"
#include "driver/support/OriginalLines.h"
#include "driver/witness/UserText.h"
#include "driver/witness/Witness.h"
#include "shared/WitnessFile.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/SourceMgr.h"

using namespace llvm;

namespace transver {
namespace {

/// Appends the conjuncts of a C expression, without enclosing parentheses.
/// Those nested more than \p Levels deep stay joined.
void addConjuncts(StringRef Text, std::vector<StringRef> &Into,
                  unsigned Levels = 200) {
  Text = Text.trim();
  if (!Levels--)
    return Into.push_back(Text);
  int Depth = 0;
  size_t Begin = 0;
  bool Encloses = Text.size() > 1 && Text.front() == '(';
  std::vector<StringRef> Parts;
  for (size_t At = 0; At < Text.size(); ++At) {
    char C = Text[At];
    // Do not split an expression that contains a string or character literal.
    if (C == '\'' || C == '"')
      return Into.push_back(Text);
    Depth += C == '(' || C == '[';
    Depth -= C == ')' || C == ']';
    if (Depth == 0 && At + 1 < Text.size())
      Encloses = false;
    StringRef Two = Text.substr(At, 2);
    if (Depth)
      continue;
    // These operators have lower precedence than `&&`, so Text is no conjunction.
    if (Two == "||" || C == '?' || C == ',' ||
        (C == '=' && Two != "==" &&
         (!At || !StringRef("=!<>").contains(Text[At - 1]))))
      return Into.push_back(Text);
    if (Two == "&&") {
      Parts.push_back(Text.substr(Begin, At - Begin));
      Begin = ++At + 1;
    }
  }
  if (Encloses)
    return addConjuncts(Text.drop_front().drop_back(), Into, Levels);
  if (Parts.empty())
    return Into.push_back(Text);
  for (StringRef Part : Parts)
    addConjuncts(Part, Into, Levels);
  addConjuncts(Text.substr(Begin), Into, Levels);
}

Waypoint readWaypoint(const witness::Waypoint &From, const UserText &User) {
  Waypoint W;
  W.Type = From.Type.Text;
  W.Action = From.Action.Text;
  W.Value = From.Constraint;
  W.File = User.inputNamed(From.At.File).str();
  W.Line = From.At.Line;
  const unsigned Column = From.At.Column, Loop = User.loopAt(W.File, W.Line);
  W.IsAtLoop = Loop && (!Column || Column == Loop);
  // A trivial assumption at the start of a loop body means that the loop
  // condition is true.
  if (const unsigned Head = W.Type == "assumption" && W.Value == "1"
                                ? User.loopBefore({W.File, "", W.Line}, Column)
                                : 0)
    return {"branching", W.Action, W.File, "true", Head, true, ""};
  for (const SourceNode *Call : User.inputCallsOn({W.File, "", W.Line}))
    if (!Column || Call->Begin <= std::pair(W.Line, Column))
      W.Callee = Call->Name;
  if (W.Type != "branching" || W.IsAtLoop)
    return W;
  const SourceNode *If = User.branchAt({W.File, "", W.Line}, Column);
  W.Value = If && If->K == SourceNode::If
                ? (W.Value == "false" ? "!(" : "(") + If->Text + ")"
                : "";
  return W;
}

/// Translates the conjunct \p Value of the invariant \p Whole from ghost
/// variables to witness syntax. A variable that holds the saved value of x for
/// the innermost loop becomes `\at(x, AnyPrev)`, and a flag that records that
/// the state was saved becomes 1.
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

Expected<Witness> readWitness(MemoryBufferRef Text, const UserText &User) {
  const auto Bad = [](const Twine &Reason) {
    return createStringError(inconvertibleErrorCode(), Reason);
  };
  const witness::File File = witness::parse(Text.getBuffer());
  if (!File.SyntaxErrors.empty()) {
    const witness::Located &Error = File.SyntaxErrors.front();
    SourceMgr SM;
    SM.AddNewSourceBuffer(MemoryBuffer::getMemBuffer(Text, false), SMLoc());
    std::string Message;
    raw_string_ostream OS(Message);
    SM.GetMessage(SMLoc::getFromPointer(Text.getBufferStart() + Error.Begin),
                  SourceMgr::DK_Error, Error.Text)
        .print(nullptr, OS, /*ShowColors=*/false, /*ShowKindLabel=*/false);
    return Bad(StringRef(OS.str()).rtrim());
  }
  // Format errors are tolerated: a witness only guides the validation.
  Witness W;
  bool IsOne = false;
  for (const witness::Entry &Entry : File.Entries) {
    const std::string &Kind = Entry.Type.Text;
    W.IsOfViolation |= Kind == "violation_sequence";
    IsOne |= W.IsOfViolation || Kind == "invariant_set";
    for (StringRef Hash : Entry.InputHashes)
      if (Hash.size() == 64)
        W.IsOfOtherProgram |= none_of(User.inputs(), [&](StringRef Input) {
          return hashOfFile(Input) == Hash.lower();
        });
    for (const auto &Segment : Entry.Segments)
      for (const witness::Waypoint &Each : Segment)
        W.Waypoints.push_back(readWaypoint(Each, User));
    for (const witness::Invariant &I : Entry.Invariants)
      if (isOneOf(I.Type, {"loop_invariant", "loop_transition_invariant"}) &&
          isOneOf(I.Format, {"c_expression", "ext_c_expression"}))
        W.Invariants.push_back(
            {I.At.File, I.At.Line, 0, I.At.Function, I.Value});
      else
        W.Others.push_back(I.Type.empty()
                               ? Kind
                               : I.Type + " (line " + utostr(I.At.Line) + ")");
  }
  if (!IsOne)
    return Bad("'" + Text.getBufferIdentifier() +
               "' has no 'invariant_set' and no 'violation_sequence'");
  return W;
}

std::vector<Invariant> readInvariants(StringRef Text, const UserText &User,
                                      StringRef Program) {
  std::vector<Invariant> All;
  auto Transformed = MemoryBuffer::getFile(Program);
  if (!Transformed)
    return All;
  const OriginalLines Lines((*Transformed)->getBuffer(), Program);
  auto Keep = [&](Invariant I) {
    // The engine's line numbers may ignore the line markers.
    if (sys::path::filename(I.File) == sys::path::filename(Program)) {
      OriginalLines::Place Place = Lines.at(I.Line);
      I.File = Place.File;
      I.Line = Place.Line;
    }
    I.File = User.inputNamed(I.File).str();
    I.Column = I.File.empty() || !I.Line ? 0 : User.loopAt(I.File, I.Line);
    // Drop invariants that are not at a loop of the original program.
    if (!I.Column)
      return;
    std::vector<StringRef> Conjuncts;
    std::vector<std::string> Plain, Earlier;
    addConjuncts(I.Value, Conjuncts);
    for (StringRef Each : Conjuncts)
      if (Each.empty() || Each == "1")
        continue;
      else if (!Each.contains('\\') && User.usesOnlySourceNames(Each))
        Plain.push_back(Each.str());
      else if (std::string Value = withoutCopies(Each, I.Value);
               StringRef(Value).contains("\\at") &&
               User.usesOnlySourceNames(Value))
        Earlier.push_back(std::move(Value));
    for (const std::vector<std::string> &Parts : {Plain, Earlier})
      if (!Parts.empty())
        All.emplace_back(I).Value =
            Parts.size() == 1 ? Parts[0] : "(" + join(Parts, ") && (") + ")";
  };
  if (auto Read = expectedToOptional(readWitness({Text, "witness"}, User)))
    for_each(Read->Invariants, Keep);
  return All;
}

} // namespace transver
