//===- InstrumentedProgram.h - The transformed program ----------*- C++ -*-===//
//
// Runs the plugin on the user's program, and keeps the result together with
// the plugin's report and options, so that variants of it can be generated.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROGRAM_INSTRUMENTEDPROGRAM_H
#define TRANSVER_DRIVER_PROGRAM_INSTRUMENTEDPROGRAM_H

#include "driver/program/Claims.h"
#include "driver/program/ProgramOptions.h"
#include "driver/program/Task.h"
#include "driver/support/Process.h"
#include "driver/support/Status.h"
#include "llvm/ADT/SmallVector.h"

namespace transver {

/// A program as the engines get it, and what may be concluded.
struct InstrumentedProgram {
  std::vector<std::string> Words; ///< for the plugin, but for outputs
  Task T;
  reported::Report Report;
  Claim Alarms, Proofs;
  /// What alarms rest on that an option allows, and no run need show; may be empty.
  std::string Granted;
};

/// Adds to T.Rounds the loops of a report whose rounds can be paid for at once.
void readRounds(const reported::Report &Report, Task &T);

/// Transforms the program of Source, as P.Words say, into Folder; an exit status
/// that is not 0 if there is nothing to go on with.
int prepare(const ProgramOptions &Source, bool MallocMayFail,
            const TemporaryFolder &Folder, InstrumentedProgram &P);

/// P with further words; if they name an automaton, that is the only one.
InstrumentedProgram asking(const InstrumentedProgram &P,
                           llvm::ArrayRef<std::string> Words);

/// Transforms the program once more, with further words, into the file Output;
/// false if that fails.
bool transformAgain(const ProgramOptions &Source, const InstrumentedProgram &P,
                    llvm::ArrayRef<std::string> More, llvm::StringRef Output);

/// Transforms the program for each part of what P.Words ask, into files beside
/// Output, and returns these; none if it has one part only.
std::vector<std::string> transformParts(const ProgramOptions &Source,
                                        const InstrumentedProgram &P,
                                        llvm::ArrayRef<std::string> More,
                                        llvm::StringRef Output);

/// What the report of P says of each automaton but those whose violations are
/// assumed away: they are not looked for.
std::vector<const reported::Automaton *> askedOf(const InstrumentedProgram &P);

/// The name of the automaton of P that describes what AddressSanitizer calls
/// Fault: its file has a part of that (`NATIVE "clang use-after"`). Empty if none
/// does.
std::string describes(llvm::StringRef Fault, const InstrumentedProgram &P);

/// Returns the arguments of A's `NATIVE "Tool ..."` declaration, if it has one.
std::optional<llvm::SmallVector<llvm::StringRef, 4>>
nativeOf(const reported::Automaton &A, llvm::StringRef Tool);

/// Whether a file, as line markers and debug information name it, is one of the
/// world's.
bool isModelCode(llvm::StringRef File);

} // namespace transver

#endif
