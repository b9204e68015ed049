//===- Task.h - The input of an engine --------------------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_PROGRAM_TASK_H
#define TRANSVER_DRIVER_PROGRAM_TASK_H

#include "shared/Reported.h"
#include "llvm/ADT/StringRef.h"
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace transver {

/// A word of Task::Unlike.
constexpr char CharIsUnsigned[] = "char is unsigned";

/// An instrumented program, and what can be said of it for every engine.
struct Task {
  std::string Program; ///< the path of its text
  /// For engines that ask in parts: the same program for each part of the
  /// property. Empty: it has no parts.
  std::vector<std::string> Parts;
  std::string Clang;              ///< a compiler for it
  std::vector<std::string> Flags; ///< the user's, for that compiler
  std::string RuntimeFolder;      ///< of the harnesses' sources
  bool Is32 = false;              ///< pointers have 32 bits
  /// What the target or the user's flags make otherwise than verifiers take it
  /// (plugin/support/DataModel.h).
  std::vector<std::string> Unlike;
  /// Why silence of this engine is no proof, if it gets a text of its own: empty
  /// if it is one. Else what is said of the text that everybody gets counts.
  std::optional<std::string> NoProof;
  /// Not empty: an alarm of this engine may be none, and has to be seen in a run.
  std::string NoAlarm;
  bool FailsAtBounds = false; ///< of the world, too (Skipped.h)
  /// A run that goes on for ever is no proof.
  bool MustEnd = false;
  /// The property is that runs end, and one that overflows need not: C leaves it
  /// undefined, unless a flag says that numbers wrap.
  bool OverflowMayNotEnd = false;
  /// What the program does depends on the folder that it is started in.
  bool NamesFiles = false;
  /// A property is that runs end; all are; one is, or that no run waits for ever.
  bool AsksForEnd = false, AsksOnlyForEnd = false, AsksForProgress = false;
  /// A proof of that may take for granted that nothing overflows, if it says so.
  bool MayAssumeFits = false;
  bool HasCandidates = false; ///< somebody has said what falls or holds
  std::string Property;       ///< the name of the one that runs end
  std::string Guide; ///< not empty: an automaton that keeps runs to a witness
  /// Writes the program once more, with further words for the plugin, into a file;
  /// if they name an automaton, that is the only one.
  std::function<bool(std::vector<std::string> Words, llvm::StringRef Output)>
      Transform;
  /// The properties that are asked, each with the checks of the analysis of shapes that
  /// it describes (`NATIVE "shapes …"`); with none if these do not say all of it.
  struct Described {
    std::string Property;
    std::vector<std::string> Words;
  };
  std::vector<Described> ForShapes;
  /// The command that gives the program without automata to the plugin, with these
  /// words; empty if there is none. (For the engine `sequentialize` it has the automata.)
  std::function<std::vector<std::string>(std::vector<std::string> Words)>
      Analyse;
  /// Memory that is not there is the violation, or one of them.
  bool FaultIsError = false;
  /// The same, or what is released without being there.
  bool KnowsBlocks = false;
  /// Features of the program, as the plugin reports them.
  reported::ProgramFacts Facts;
  /// The facts of this engine's own version of the program, if it has one. They
  /// differ from Facts where its profile lowers a construct.
  std::optional<reported::ProgramFacts> ProfileFacts;
  reported::LinkedCode Linked; ///< The models, stubs and harness in it.
  bool MallocMayFail = false;
  uint64_t InputSize =
      1 << 30; ///< bytes of the standard input, and of each file
  /// That memory without a value decides something is the violation, which
  /// MemorySanitizer finds where the program is run.
  bool UnsetIsError = false;
  /// Not empty: it calls no reach_error(), and these options make the engine look
  /// for the violation by itself (OwnChecks.h).
  std::vector<std::string> OwnChecks;
  /// Another engine goes on with what this one leaves (Session::Done).
  bool IsFollowed = false;
  /// Integer constants of its text, to be tried as inputs.
  std::vector<std::string> Constants;
  /// How often its loops are likely to go round, by function and line.
  std::map<std::pair<std::string, unsigned>, unsigned> Rounds;
  /// Its string and character literals, as strings of C: what it may look for in
  /// what it reads.
  std::vector<std::string> Words;
};

} // namespace transver

#endif
