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

/// An instrumented program, and the guarantees of its transformation.
struct InstrumentedProgram {
  std::vector<std::string> PluginArgs; ///< Plugin options, except output paths.
  Task T;
  reported::Report Report;
  Claim Alarms, Proofs;
  /// An assumption behind alarms that the user has accepted, so that replay
  /// need not confirm it. May be empty.
  std::string Granted;
};

/// Adds to T.TripCounts the trip counts that are small enough to unwind in one
/// step.
void readTripCounts(const reported::Report &Report, Task &T);

/// Instruments \p Source with the options P.PluginArgs, writes the result to \p
/// Dir, and fills in \p P. Returns 0, or an exit status after an error.
int prepare(const ProgramOptions &Source, bool MallocMayFail,
            const TemporaryDirectory &Dir, InstrumentedProgram &P);

/// Returns the options of \p P extended by \p PluginArgs. If these name a property
/// or an automaton, they replace those of \p P.
InstrumentedProgram withOptions(const InstrumentedProgram &P,
                                llvm::ArrayRef<std::string> PluginArgs);

/// Transforms the program again into \p Output, with the additional options \p
/// More. Returns false on error.
bool transformAgain(const ProgramOptions &Source, const InstrumentedProgram &P,
                    llvm::ArrayRef<std::string> More, llvm::StringRef Output);

/// Writes one program for each part of the properties next to \p Output, and
/// returns their paths. Returns none if there is only one part, or on error.
std::vector<std::string> transformParts(const ProgramOptions &Source,
                                        const InstrumentedProgram &P,
                                        llvm::ArrayRef<std::string> More,
                                        llvm::StringRef Output);

/// Returns the automata that are checked, as opposed to assumed.
std::vector<const reported::Automaton *>
checkedAutomata(const InstrumentedProgram &P);

/// Returns the name of the automaton that corresponds to the sanitizer error \p
/// Fault, or an empty string. An automaton declares a substring of the error's
/// name, as in `NATIVE "clang use-after"`.
std::string automatonForFault(llvm::StringRef Fault,
                              const InstrumentedProgram &P);

/// Returns the arguments of A's `NATIVE "Tool ..."` declaration, if it has one.
std::optional<llvm::SmallVector<llvm::StringRef, 4>>
nativeOf(const reported::Automaton &A, llvm::StringRef Tool);

/// Returns true if \p File, as spelled in line markers and debug information,
/// belongs to a library model.
bool isModelCode(llvm::StringRef File);

} // namespace transver

#endif
