//===- Counterexample.cpp - Counterexamples in source terms ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/replay/Counterexample.h"
#include "driver/program/InstrumentedProgram.h"
#include "driver/program/SourceCache.h"
#include "driver/support/Files.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Terminal.h"
#include "llvm/ADT/StringExtras.h"
#include <cstring>

using namespace llvm;

namespace transver {

namespace {

/// Returns the column of the closing parenthesis of the input call on \p Line,
/// or 0 unless there is exactly one such call.
unsigned endOfCall(StringRef Line) {
  size_t At = Line.find("__VERIFIER_nondet_");
  if (At == StringRef::npos ||
      Line.find("__VERIFIER_nondet_", At + 1) != StringRef::npos)
    return 0;
  size_t End = Line.find(')', At);
  return End == StringRef::npos ? 0 : End + 1;
}

/// Fills in the column, operation and automaton of the violation \p E from the
/// plugin's \p Report, if exactly one operation on the violation's line is
/// instrumented.
void findOperation(const reported::Report &Report, Counterexample::Event &E) {
  unsigned Count = 0;
  for (const reported::Automaton &A : Report.Automata)
    for (const reported::Operation &O : A.Operations)
      if (O.Line == E.Where.Line && O.File == E.Where.File &&
          O.Outcome == "woven") {
        ++Count;
        E.Column = O.Column;
        E.Operation = O.Text;
        E.Automaton = A.Name;
      }
  if (Count == 1)
    return;
  E.Column = 0;
  E.Operation.clear();
  E.Automaton.clear();
}

} // namespace

/// Replaces each source location in the message \p Text that lies inside a
/// library model by the name of the modeled function.
static std::string withoutModels(StringRef Text) {
  std::string Result;
  for (constexpr StringRef Begin = "at <models>/"; Text.contains(Begin);) {
    auto [Before, Rest] = Text.split(Begin);
    const StringRef File = Rest.split(':').first;
    const StringRef Name = File.take_until([](char C) { return C == '('; });
    Result += Before;
    Result += Name == File ? std::string("by a library function")
                           : "by " + Name.str() + "()";
    Text = Rest.drop_front(File.size()).drop_while([](char C) {
      return C == ':' || isDigit(C);
    });
  }
  return Result + Text.str();
}

/// Maps the column of the violation \p E to its source \p Line.
static void adjustColumn(const reported::Report &Report, StringRef Line,
                         Counterexample::Event &E) {
  E.PreprocessedColumn = E.Column;
  StringRef Before, After;
  for (const reported::Automaton &A : Report.Automata)
    for (const reported::Operation &O : A.Operations)
      if (O.Line == E.Where.Line && O.Column == E.Column &&
          O.File == E.Where.File && !O.After.empty()) {
        Before = O.Before;
        After = O.After;
      }
  E.Column = findSourceColumn(Line, E.Column, Before, After);
}

/// Fills in the violation \p E from \p Text, the JSON description that the
/// runtime library wrote. Returns false if \p Text holds no description.
static bool readExplanation(StringRef Text, Counterexample::Event &E) {
  const json::Object Root = parseObject(Text);
  if (textOf(Root, "text").empty())
    return false;
  E.IsExplained = true;
  E.Operation = withoutModels(textOf(Root, "text"));
  E.Automaton = textOf(Root, "property");
  // Attribute a violation inside a library model to the call.
  if (!isModelCode(textOf(Root, "file"))) {
    E.Where.File = textOf(Root, "file");
    E.Where.Line = numberOf(Root, "line");
    E.Column = numberOf(Root, "column");
  } else if (!E.Where.Within.empty()) {
    E.Operation = "in " + E.Where.Within + "(): " + E.Operation;
  }
  const auto AddNote = [&](const json::Object &At, const std::string &Note) {
    E.Notes.push_back({{textOf(At, "file"), "", numberOf(At, "line")}, Note});
  };
  for (const json::Object *Note : objectsOf(Root, "notes"))
    if (!isModelCode(textOf(*Note, "file")))
      AddNote(*Note, textOf(*Note, "text"));
  if (const json::Object *Saved = Root.getObject("saved"))
    AddNote(*Saved, "the same state occurred here " +
                        countOf(integerOf(*Saved, "loop"), "iteration") +
                        " earlier; the repetition starts within " +
                        countOf(integerOf(*Saved, "stem"), "iteration"));
  return true;
}

Counterexample explain(const Replayed &Run, const reported::Report &Report) {
  Counterexample C;
  C.Explanation = Run.Explanation;
  C.Trace = Run.Trace;
  SourceCache Files;
  for (const Step &S : Run.Steps) {
    Counterexample::Event E;
    E.Type = S.Given.Type;
    E.Value = S.Given.Value;
    E.Where = S.Where;
    if (S.isViolation()) {
      E.K = Counterexample::Event::Kind::Violation;
      if (!readExplanation(Run.Explanation, E))
        findOperation(Report, E);
      adjustColumn(Report, Files.line(E.Where.File, E.Where.Line), E);
    } else {
      // Distinguish the program's inputs from the instrumentation's
      // nondeterministic choices. A choice is a Boolean or an address, and is
      // made on a line that has no input call in the source.
      StringRef Line = Files.line(S.Where.File, S.Where.Line);
      if (S.Where.IsShape || S.Where.IsContextSwitch)
        E.K = Counterexample::Event::Kind::Choice;
      else if (!S.Where.Argument.empty())
        ;
      else if ((E.Type == "_Bool" || E.Type == "unsigned long") &&
               S.Where.Line && S.Where.Within.empty() &&
               S.Where.Variable.empty() &&
               !(Line.contains("nondet") &&
                 (E.Type != "_Bool" || Line.contains_insensitive("bool"))))
        E.K = Counterexample::Event::Kind::Choice;
      else
        E.Column = endOfCall(Line);
    }
    C.Events.push_back(std::move(E));
  }
  return C;
}

/// Returns the consecutive inputs that one library call reads, starting at
/// Events[I].
static ArrayRef<Counterexample::Event>
inputsOfCall(ArrayRef<Counterexample::Event> Events, size_t I) {
  const SourceLine &A = Events[I].Where;
  return Events.drop_front(I).take_while([&](const Counterexample::Event &E) {
    const SourceLine &B = E.Where;
    return E.K == Counterexample::Event::Kind::Input && A.Line == B.Line &&
           A.Within == B.Within && A.File == B.File &&
           A.Argument == B.Argument && A.IsSignal == B.IsSignal;
  });
}

static bool isByteInput(const Counterexample::Event &E) {
  return E.Type == "unsigned char" || E.Type == "char";
}

/// Formats inputsOfCall(), and advances \p I to the last of them. If some of
/// the inputs are bytes, only the bytes are shown, as a string.
static std::string givenByCall(ArrayRef<Counterexample::Event> Events,
                               size_t &I) {
  const ArrayRef<Counterexample::Event> Inputs = inputsOfCall(Events, I);
  I += Inputs.size() - 1;
  std::string Result;
  raw_string_ostream OS(Result);
  if (none_of(Inputs, isByteInput)) {
    interleaveComma(Inputs, OS, [&](const auto &E) { OS << E.Value; });
    return OS.str();
  }
  constexpr size_t MaxShown = 60;
  size_t Count = 0;
  for (const Counterexample::Event &E : Inputs) {
    if (!isByteInput(E) || Count++ >= MaxShown)
      continue;
    int Byte = 0;
    StringRef(E.Value).getAsInteger(10, Byte);
    printEscapedString(StringRef(reinterpret_cast<char *>(&Byte), 1), OS);
  }
  return '"' + OS.str() + (Count > MaxShown ? "...\"" : "\"");
}

/// Returns ", N times" if Events[I] repeats, and advances \p I to the last
/// repetition.
static std::string oftenSame(ArrayRef<Counterexample::Event> Events,
                             size_t &I) {
  const size_t First = I;
  const auto IsSame = [&](const Counterexample::Event &E) {
    const Counterexample::Event &A = Events[First];
    return E.K == A.K && E.Type == A.Type && E.Value == A.Value &&
           E.Where.Line == A.Where.Line && E.Where.File == A.Where.File &&
           E.Where.Within.empty() && E.Where.Variable.empty() &&
           E.Where.Argument.empty();
  };
  while (I + 1 < Events.size() && IsSame(Events[I + 1]))
    ++I;
  return I == First ? "" : ", " + std::to_string(I - First + 1) + " times";
}

/// Returns the signal that Events[I] delivers, or 0. utils/models/iso/signal.c
/// reads the signal number first and then whether to deliver it.
static int signalAt(ArrayRef<Counterexample::Event> Events, size_t I) {
  long long Number = 0;
  if (Events[I].Type != "_Bool" || Events[I].Value == "0" || I == 0 ||
      StringRef(Events[I - 1].Value).getAsInteger(10, Number))
    return 0;
  return Number < 1 ? 1 : Number < 64 ? Number : 64;
}

raw_ostream &printDiagnosticPrefix(raw_ostream &OS, const SourceLine &Where,
                                   unsigned Column, bool IsError) {
  return OS << styled(OS, TextStyle::Bold,
                      Where.File + ":" + Twine(Where.Line) +
                          (Column ? ":" + std::to_string(Column) : "") + ": ")
            << (IsError ? styled(OS, TextStyle::Error, "error: ")
                        : styled(OS, TextStyle::Note, "note: "));
}

void printText(const Counterexample &C, bool HasReproducer, raw_ostream &OS) {
  using Kind = Counterexample::Event::Kind;
  for (size_t I = 0; I < C.Events.size(); ++I) {
    const Counterexample::Event &E = C.Events[I];
    if (E.Where.IsContextSwitch && E.Where.Line && E.Value != "0")
      OS << E.Where.File << ':' << E.Where.Line
         << ": note: context switch to another thread\n";
    // Omit the instrumentation's choices and events that did not happen.
    if (E.K == Kind::Choice || (E.Where.isFailure() && E.Value == "0") ||
        (E.Where.IsSignal && !signalAt(C.Events, I)))
      continue;
    if (HasReproducer && E.K == Kind::Input && E.Where.Argument.empty() &&
        E.Where.Variable.empty() && !E.Where.IsSignal) {
      const auto Inputs = inputsOfCall(C.Events, I);
      if (none_of(Inputs, isByteInput)) {
        I += Inputs.size() - 1;
        continue;
      }
    }
    if (E.Where.Line) {
      printDiagnosticPrefix(OS, E.Where, E.K == Kind::Violation ? E.Column : 0,
                            E.K == Kind::Violation);
    } else {
      OS << "  ";
    }
    switch (E.K) {
    case Kind::Input:
      if (!E.Where.Argument.empty())
        OS << E.Where.Argument << " is " << givenByCall(C.Events, I);
      else if (E.Where.IsSignal)
        OS << "signal " << signalAt(C.Events, I) << " is delivered ("
           << strsignal(signalAt(C.Events, I)) << ')';
      else if (E.Where.isVolatile())
        OS << E.Where.Variable << " reads as " << E.Value;
      else if (E.Where.isFailure())
        OS << E.Where.Variable << " fails";
      else if (!E.Where.Variable.empty())
        OS << '\'' << E.Where.Variable
           << "' is uninitialized; its value here is " << E.Value;
      else if (E.Where.Within.empty())
        OS << "input " << E.Type << ' ' << E.Value << oftenSame(C.Events, I);
      else
        OS << "input of " << E.Where.Within
           << "(): " << givenByCall(C.Events, I);
      break;
    case Kind::Choice:
      break;
    case Kind::Violation:
      if (E.Operation.empty())
        OS << "the property is violated";
      else if (E.IsExplained)
        OS << E.Operation << " [" << E.Automaton << ']';
      else
        OS << E.Automaton << ": " << E.Operation;
      break;
    }
    OS << '\n';
    if (E.K == Kind::Violation && E.Where.Line)
      printSourceLine(OS, SourceCache().line(E.Where.File, E.Where.Line),
                      E.Where.Line, E.Column);
    for (const auto &[Where, Text] : E.Notes)
      printDiagnosticPrefix(OS, Where) << Text << '\n';
  }
}

} // namespace transver
