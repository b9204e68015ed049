//===- StepBuilder.h - From conventions to C code ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Turns the role of each parameter into the draws that produce its argument.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_STEPBUILDER_H
#define TRANSVER_HARNESS_API_STEPBUILDER_H

#include "harness/api/Conventions.h"
#include "harness/api/Harness.h"

namespace transver::api {

/// Builds one step. Adds the types and callbacks that it needs to the harness.
class StepBuilder {
public:
  /// Draws the arguments of \p F, all of which must have a supported role.
  StepBuilder(const Function &F, const CallConvention &Call,
              const PublicInterface &API, Harness &H);

  /// Returns a step that calls the function.
  Step buildCall() &&;
  /// Returns a step that assigns each argument to the member of \p R of the
  /// same name, in a zeroed object if \p IsNew and otherwise in an existing
  /// one.
  Step buildAssignment(const Record &R, bool IsNew) &&;

private:
  /// Adds a draw and returns a reference to it of the form `$name`.
  std::string draw(Draw::Kind K, std::string Name, std::string Spelling,
                   std::string Initializer, char Field = 0);
  std::string drawChoice(const Variable &V, std::vector<std::string> Choices);
  std::string drawZeroed(const Variable &V, int64_t Bytes,
                         bool IsNullable = false);
  std::string drawArgument(const Convention &C);
  std::string drawObject(const Convention &C);
  std::string drawArray(const Convention &C);
  std::string drawString(const Convention &C);
  std::string drawStrings(const Convention &C);
  std::string drawCallback(const Convention &C);
  std::string drawNumber(const Convention &C);
  unsigned typeIndex(const Type &T);
  void addProduct(const Type &T, std::string Expression, std::string Condition,
                  bool IsInPlace);

  const Function &F;
  const CallConvention &Call;
  const PublicInterface &API;
  Harness &H;
  Step S;
  std::vector<std::string> Arguments;
  llvm::StringSet<> Taken; ///< The names that a new variable must not have.
};

} // namespace transver::api

#endif
