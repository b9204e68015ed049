//===- ProjectFile.h - The rules in `.transver` -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Each line of the file is a comment or one of:
//
//   ignore PROPERTY... in FILE     suppresses checks
//   FUNCTION requires CONDITION    states a precondition
//   assume CLAUSE                  accepts a condition (support/StatedCondition.h)
//   harness ...                    see harness/api/Overrides.h
//   project PATTERN is ROLE        corrects the role of files or build targets
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_PROJECTFILE_H
#define TRANSVER_DRIVER_PROJECT_PROJECTFILE_H

#include "driver/support/Request.h"
#include "driver/support/StatedCondition.h"

namespace transver {

/// What a translation unit is to its project.
enum class UnitRole {
  Library,
  Program,
  Vendored, ///< Another project's code. It is linked, but not checked.
  FuzzTarget,
  Example,    ///< It is run like a program, but only to test the library.
  FuzzHelper, ///< It is linked with the fuzz targets and examples that need it.
  Test,       ///< A test or an example. It shows how to call the library.
  Ignored
};

struct ProjectRules {
  std::vector<std::string> PluginArgs;
  /// Patterns for the names of targets, or for paths relative to the file.
  std::vector<std::pair<std::string, UnitRole>> Roles;
  std::vector<StatedCondition> Conditions;
};

/// Returns the path of the nearest `.transver` above the first file of \p Source.
/// If there is none, the path does not exist.
std::string projectFileOf(const Compilation &Source);

/// Reads \p Path, which need not exist. Returns nothing after reporting an error.
std::optional<ProjectRules> readProjectFile(const std::string &Path);

/// Returns the conditions that \p Request or the rules for \p Source accept.
std::vector<StatedCondition> projectConditions(const CheckRequest &Request,
                                               const Compilation &Source);

/// Returns those of the lines `// transver: assume CLAUSE` in the files of \p Source.
std::vector<StatedCondition> conditionsInComments(const Compilation &Source);

/// Returns both.
std::vector<StatedCondition> acceptedConditions(const CheckRequest &Request,
                                                const Compilation &Source);

/// Appends the plugin options for the rules that apply to \p Source. Returns false
/// after reporting an error.
bool addProjectOptions(const Compilation &Source,
                       std::vector<std::string> &PluginArgs);

} // namespace transver

#endif
