//===- InstrumentedProgram.h - The transformed program ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

/// The plugin options that make the failure of each allocation an input, or only that
/// of `p = realloc(p, n)`. See plugin/passes/link/AllocationFailures.h.
constexpr char FailuresAreInputs[] = "allocations=all-fail",
               TestedReallocFails[] = "allocations=fail";

/// An instrumented program, and the guarantees of its transformation.
struct InstrumentedProgram {
  std::vector<std::string> PluginArgs; ///< Plugin options, except output paths.
  Task T;
  reported::Report Report;
  Claim Alarms, Proofs;
  double Seconds = 0; ///< The duration of the transformation.
  /// An assumption about the environment on which alarms depend, and which the
  /// user has accepted, so that replay need not confirm it. Empty if there is
  /// none.
  std::string AlarmAssumption;
};

/// Copies the estimated trip counts of loops from \p Report to T.TripCounts,
/// except those too large for a bounded model checker to unwind at once.
void readTripCounts(const reported::Report &Report, Task &T);

/// Instruments \p Source with the options P.PluginArgs, writes the result to \p
/// Dir, and fills in \p P. Returns 0, or an exit status after an error.
int prepare(const ProgramOptions &Source, bool MallocMayFail,
            const TemporaryDirectory &Dir, InstrumentedProgram &P);

/// Returns an InstrumentedProgram that holds only plugin options: those of \p P
/// followed by \p PluginArgs. If \p PluginArgs names a property or an
/// automaton, the properties and automata of \p P are dropped.
InstrumentedProgram withOptions(const InstrumentedProgram &P,
                                llvm::ArrayRef<std::string> PluginArgs);

/// Transforms the program again into \p Output, with the additional options \p
/// More. Returns false on error.
bool transformAgain(const ProgramOptions &Source, const InstrumentedProgram &P,
                    llvm::ArrayRef<std::string> More, llvm::StringRef Output);

/// Writes a separate instrumented program for each subproperty and each
/// automaton file of \p P, next to the file \p Output, and returns their paths.
/// Returns an empty list if there would be only one program, or on error.
/// Some engines check the parts in a fraction of the time that the whole takes.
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

/// Returns the words after the tool's name in the `NATIVE "TOOL ..."`
/// declaration that the automaton \p A has for \p Tool, or nothing if it has no
/// such declaration.
std::optional<llvm::SmallVector<llvm::StringRef, 4>>
nativeOf(const reported::Automaton &A, llvm::StringRef Tool);

/// Returns true if \p File, as spelled in line markers and debug information,
/// belongs to a library model.
bool isModelCode(llvm::StringRef File);

/// Describes \p File, which the plugin has derived from the program of \p T, as
/// an input for the plugin.
ProgramOptions derivedProgram(const Task &T, const std::string &File);

} // namespace transver

#endif
