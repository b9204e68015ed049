//===- CodeUnderTest.h - The code under test, and how to run it -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Code is reached in three ways: through the project's fuzz targets, through the
// main() of its programs, and through generated calls of its public functions.
// Each is a step of one harness, so that they share one build and its coverage.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_CODEUNDERTEST_H
#define TRANSVER_DRIVER_FUZZING_CODEUNDERTEST_H

#include "driver/project/Project.h"
#include "driver/support/Paths.h"
#include "harness/api/Usage.h"

namespace transver {

/// A project without the units that are never linked, such as tests.
struct Library : Project {
  api::Interface Interface;
  api::Harness Harness;
  api::Usage Usage;
  /// For the step of each fuzz target and program, the indices of its own units.
  std::map<std::string, std::vector<size_t>> EntryUnits;
  /// The step of a program whose symbols the library uses, once it is built.
  std::string Host;
  /// The flags that switch on the assertions that the build disables.
  std::vector<std::string> AssertionFlags;
  /// The names of the functions and files that a change under review edits.
  std::string Topic;
  /// No struct seems to be allocated with more room for its last array.
  bool HasExactArrays = true;

  /// Returns true if the user has named the file of a fuzz target, and so asks for
  /// that alone.
  bool namesFuzzTarget() const {
    return !IsWholeBuild && llvm::any_of(Units, [](const ProjectUnit &U) {
      return U.Role == UnitRole::FuzzTarget;
    });
  }
  /// Returns the indices of the units of the step \p Entry, if it is not empty,
  /// followed by those that are linked with each client.
  std::vector<size_t> unitsFor(const std::string &Entry = "") const;
  /// Returns the units of Host that \p Entry lacks. They must be linked last.
  std::vector<size_t> hostUnitsFor(const std::string &Entry) const;
  /// Returns true if the step \p Entry runs an example.
  bool isExample(const std::string &Entry) const {
    return !Entry.empty() &&
           Units[EntryUnits.at(Entry)[0]].Role == UnitRole::Example;
  }
  /// Returns the compiler's arguments that build unitsFor(Entry), and \p Client
  /// unless it is empty, in one command.
  std::vector<std::string> buildArguments(const std::string &Client = "",
                                          const std::string &Entry = "") const;
};

/// What the harness learns from a change under review.
struct EditedCode {
  /// Of its functions and files. They select further tests to learn from.
  std::vector<std::string> Names;
  /// The parameters that may have been optional before.
  llvm::StringSet<> LostNullTests;
};

/// Plans the harness for \p P, which may have no steps. Unless \p IsForSandbox, it
/// only has calls that seem harmless. Returns nothing after reporting an error.
/// The library is empty if \p Deadline passes.
std::optional<Library> loadLibrary(const CheckRequest &Request,
                                   const Project &P, bool IsForSandbox,
                                   Clock::time_point Deadline,
                                   const EditedCode &Edited = {});

} // namespace transver

#endif
