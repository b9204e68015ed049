//===- Engine.h - Verifiers and testers that answer a task ------*- C++ -*-===//
//
// An engine is a program of somebody else that decides whether reach_error()
// can be called. Its adapter is one small file of this folder: where the
// program is, the command line, the profile in which it reads the text (how
// reach_error, __VERIFIER_assume and __VERIFIER_nondet_* are said to it), and
// how its answer is read.
//
// An adapter says no more than the engine did: an engine that was bounded, that
// cut paths, or that took a function without a body to do nothing, has proved
// nothing.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ENGINE_H
#define TRANSVER_DRIVER_ENGINE_H

#include "driver/support/ProgramInputs.h"
#include "driver/engines/Invariant.h"
#include "driver/program/Task.h"
#include "driver/support/Process.h"
#include "shared/Findings.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace transver {

/// What one call of __VERIFIER_nondet_*() gave, as the replay file has it. The
/// type may be `@NAME` for __VERIFIER_nondet_NAME; then all are, and they are in
/// order for each function alone.
struct Input {
  std::string Type, Value;
};

struct Answer {
  enum class Kind {
    True,    ///< reach_error() cannot be called
    False,   ///< it can: Inputs is how, if HasInputs. With a Reason, it may
             ///< be none, and only counts if a run confirms it
    Unknown, ///< the engine did not decide: Reason
    Failed   ///< it did not do what was asked of it: Reason
  };
  Kind K = Kind::Unknown;
  std::string Reason;
  std::vector<Input> Inputs;
  bool HasInputs = false;
  /// Asks for the inputs of this alarm once more, where some may be missing; empty
  /// if there is no more to know.
  std::function<ProcessStatus(class Session &, Answer &)> Again;
  /// What else the program was given, if it reads more than Inputs.
  std::optional<ProgramInputs> World;
  bool RanNatively = false; ///< the call was seen in a run of the program
  /// That run goes on for ever: all that decides about it has recurred.
  bool IsEndless = false;
  bool HasNoSay = false; ///< the program is none for this engine
  /// Of a proof: nothing is left open that the property leaves open for others.
  bool JudgesAll = false;
  /// The properties that hold, also if not all do.
  std::vector<std::string> Proved;
  /// Its reason says little of the program, and is told behind those of provers.
  bool IsAside = false;
  /// Of a proof: the file with the engine's own witness, and the program that
  /// the engine was given; empty if it writes none.
  std::string Witness, Program;
  /// Of a proof: why it holds and what it takes for granted, a line each.
  std::vector<std::string> Notes;
  /// Of a proof: what it has shown of the user's loops, and the candidates that it has not.
  std::vector<Invariant> Invariants;
  std::vector<std::string> Unproved;
  /// Of an alarm: the words of the automaton that its run violates, if that is another
  /// one than was asked for.
  std::vector<std::string> Instead;

  static Answer unknown(std::string Why) {
    Answer A;
    A.Reason = std::move(Why);
    return A;
  }
  static Answer failed(std::string Why) {
    Answer A = unknown(std::move(Why));
    A.K = Kind::Failed;
    return A;
  }
  static Answer proof() {
    Answer A;
    A.K = Kind::True;
    return A;
  }
  static Answer alarm() {
    Answer A;
    A.K = Kind::False;
    return A;
  }
};

/// Flags for a program that runs in a harness, and is alone there
/// (runtime/single-process.h).
std::vector<std::string> underHarness();
/// Flags for one whose long jumps are looked at like rounds (runtime/jumps.h).
std::vector<std::string> watchingJumps();
/// Flags for a program whose blocks stay when it releases them (runtime/no-reuse.h).
std::vector<std::string> keepingBlocks();
/// Flags with which MemorySanitizer sees what has no value (the same file, and
/// runtime/printf-msan.h).
std::vector<std::string> followingValues();

/// Why one run of a program, compiled to the file Object, does not speak for all
/// that give the same answers; empty if it does, as far as can be seen.
/// HasInput: all that the program is given is known, too.
std::string findNondeterminism(const Task &T, const std::string &Object,
                      bool HasInput = false);

/// What an engine has done that has not decided. It is kept up to date, since the
/// time may end at any moment; at most one of these is not empty.
struct PartialResult {
  Findings Found;
  std::string Condition;            ///< a file, about the text that it got
  std::vector<std::string> Corpora; ///< folders with a fuzzer's inputs
  std::vector<std::string> Tests;   ///< files for replay

  /// No run violates the property that unwinds each of Bounds at most Unwound
  /// times, as CBMC counts.
  void setBounds(std::vector<Finding> Bounds, unsigned Unwound);
};

/// One run of one engine: its folder, and its limits.
class Session {
public:
  Session(const Task &T, std::string Folder, Limits Within)
      : T(T), Folder(std::move(Folder)), Within(Within) {}
  /// One for another task, in the folder of Outer and with Seconds of its time.
  Session(const Task &T, const Session &Outer, double Seconds);

  /// Runs a program; what it prints is in log() then. Seconds: less time than
  /// is left, if not 0.
  ProcessStatus run(llvm::ArrayRef<std::string> Command,
            llvm::ArrayRef<std::string> Environment = {}, double Seconds = 0);
  /// The same in the user's folder, where the paths of the command line begin.
  ProcessStatus runHere(llvm::ArrayRef<std::string> Command);
  /// The same for what executes the user's program: where it can do no harm
  /// (Sandbox.h), with no other variables than Environment. Of our files it can
  /// only write those that written() names. HasShadow: it reserves most of the
  /// address space, as some sanitizers do.
  ProcessStatus runProgram(llvm::ArrayRef<std::string> Command,
                   llvm::ArrayRef<std::string> Environment = {},
                   double Seconds = 0, bool HasShadow = false);
  /// A file that the user's program may write; its folder is there.
  std::string written(llvm::StringRef Name) const;
  const std::string &log() const { return Log; }
  /// The last line of the log that is not empty.
  llvm::StringRef lastLine() const;
  /// A file of this session's own.
  std::string file(llvm::StringRef Name) const;
  /// Writes one; false (and the answer to give in Failure) if it cannot.
  bool write(llvm::StringRef Name, llvm::StringRef Text, Answer &Failure);
  /// Compiles the program to be run (Native.h), with flags before and after the
  /// user's, to a file of the session; false, and the answer in Failure, if that
  /// fails.
  bool compile(llvm::StringRef Compiler, llvm::ArrayRef<std::string> Before,
               llvm::ArrayRef<std::string> After, llvm::StringRef Output,
               Answer &Failure);
  /// Runs a command that links; a program that cannot be linked is no failure
  /// of the engine.
  bool link(llvm::ArrayRef<std::string> Command, Answer &Failure);
  /// Seconds until the deadline.
  double left() const;
  const WorkLimits &workLimits() const { return Within.Work; }
  /// The answer of an engine whose program ended otherwise than it should.
  Answer ended(llvm::StringRef Program, const ProcessStatus &E) const;

  const Task &T;
  PartialResult Done;

private:
  ProcessStatus runWithin(llvm::ArrayRef<std::string> Command,
                  llvm::ArrayRef<std::string> Environment, Limits L,
                  double Seconds, bool IsHere = false);

  std::string Folder;
  Limits Within;
  std::string Log;
};

/// Flags for the program that runtime/fuzz.c runs.
std::vector<std::string> underFuzzer();
/// Compiles that for program.o, which is compiled so, to harness.o; false, and
/// the answer in Failure, if that fails.
bool compileHarness(Session &S, llvm::StringRef Compiler,
                    llvm::ArrayRef<std::string> More, Answer &Failure);

struct Engine {
  const char *Name;
  const char *Help;
  /// The path of its program, empty if it is not there.
  std::string (*Find)();
  Answer (*Run)(llvm::StringRef Program, Session &S);
  /// The profile of the text that it gets; null: what everybody gets.
  const char *Profile = nullptr;
  /// Whether it is asked when nobody names an engine.
  bool IsDefault = true;
  /// Whether it can prove that there is no violation.
  bool Proves = true;
  /// Whether it only runs the program.
  bool Tests = false;
  /// Which of Task::Unlike it can be told, `|` between them; `*`: all, since it
  /// gets what the compiler made of the program.
  const char *Knows = "";
  /// Whether it has seen each run end when it proves something.
  bool SeesEnds = false;
  /// Whether it asks for each part of a property by itself.
  bool InParts = false;
  /// Not null: it gets the sketch that the plugin writes with this word.
  const char *Word = nullptr;
  /// Not null: it is asked about such tasks only.
  bool (*IsFor)(const Task &) = nullptr;

  /// It cannot guess which block of memory is to be followed, and needs not: its
  /// runs follow all.
  bool followsAll() const { return Tests && !Proves; }
};

extern const Engine Explore, LibFuzzer, AFL, CBMC, FramaC, ESBMC, CPAchecker,
    KLEE, OneRound, Invariants, ClosedSet, Shapes, Turns;
/// Those that need a command line only.
llvm::ArrayRef<Engine> externalEngines();
/// Runs a user's command line, in which `{file}` is the program.
Answer runUserCommand(llvm::StringRef Command, Session &S);

/// Why E is not asked about T: it would take the program for another one. Empty
/// if it is. (Who names a command, E is null, says there what it has to know.)
std::string whyNotAsked(const Engine *E, const Task &T);

/// The path of the first of Names that is on $PATH, or $Variable names; empty
/// if none is.
std::string findProgram(llvm::ArrayRef<llvm::StringRef> Names,
                        const char *Variable = nullptr);

/// The C type of the values of `__VERIFIER_nondet_Name`; empty if it is not
/// known.
llvm::StringRef typeOfNondet(llvm::StringRef Name);

/// A line of a replay file, `TYPE VALUE`, and the text of a whole one.
Input readInput(llvm::StringRef Line);
std::string replayText(llvm::ArrayRef<Input> Inputs);
/// A value as that file has it. Bits are its binary digits, and what is between
/// them; of a truth value Text counts.
std::string valueFromBits(llvm::StringRef Type, llvm::StringRef Text,
                          llvm::StringRef Bits);

} // namespace transver

#endif
