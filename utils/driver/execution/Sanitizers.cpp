//===- Sanitizers.cpp - Which sanitizers a build gets ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/Sanitizers.h"
#include "driver/support/Clang.h"
#include "driver/support/Defaults.h"

using namespace llvm;

namespace transver {

std::vector<std::string> sanitizerFlags(ArrayRef<StringRef> Purposes,
                                        std::vector<std::string> Flags) {
  for (const StringRef Purpose : Purposes)
    for (const StringRef Flag : split(Purpose, " "))
      Flags.push_back(Flag.str());
  return Flags;
}

std::string checkFlag(StringRef Checks, bool WithAddresses) {
  return (WithAddresses ? "-fsanitize=address," : "-fsanitize=") + Checks.str();
}

std::string ignoreListFlag(StringRef File, bool FromCoverage) {
  return (FromCoverage ? "-fsanitize-coverage-ignorelist="
                       : "-fsanitize-ignorelist=") +
         File.str();
}

std::vector<std::string> memorySanitizerFlags() {
  std::vector<std::string> Flags = {
      "-fsanitize=memory", "-ftrivial-auto-var-init=uninitialized",
      "-Dscandir=transver_scandir", "-DTRANSVER_SHOWS_PRINTED"};
  for (const std::string Kind : {"", "f", "d", "s", "sn", "as"})
    Flags.push_back("-Wl,--wrap=" + Kind + "printf,--wrap=v" + Kind + "printf");
  return Flags;
}

std::vector<std::string> minimalMemorySanitizerFlags() {
  std::vector<std::string> Flags = {"-O0", "-Xclang", "-fsanitize=memory",
                                    "-ftrivial-auto-var-init=uninitialized"};
  for (const std::string Option :
       {"shadow-base=0", "xor-mask=0x80000000", "eager-checks",
        "instrumentation-with-call-threshold=-1"})
    Flags.insert(Flags.end(), {"-mllvm", "-msan-" + Option});
  return Flags;
}

/// Each check, and the name of its fault as in `NATIVE "clang ..."`.
static constexpr std::pair<StringRef, StringRef> OptionalChecks[] = {
    {"alignment", "misaligned-pointer-use"},
    {"bool", "invalid-bool-load"},
    {"builtin", "invalid-builtin-use"},
    {"float-cast-overflow", "float-cast-overflow"},
    {"function", "function-type-mismatch"},
    {"integer-divide-by-zero", "integer-divide-by-zero"},
    {"pointer-overflow", "pointer-overflow"},
    {"shift-exponent", "invalid-shift-exponent"},
    {"signed-integer-overflow", "signed-integer-overflow"},
    {"unreachable", "unreachable-call"}};

/// This check also fails before an invalid access in the C library, so it cannot
/// confirm or contradict a verdict on one property.
static constexpr std::pair<StringRef, StringRef> NullArgumentCheck = {
    "nonnull-attribute", "invalid-null-argument"};

StringRef checkOfFault(StringRef Fault) {
  if (Fault == NullArgumentCheck.second)
    return NullArgumentCheck.first;
  if (Fault.contains("shift"))
    return "shift";
  for (const auto &[Check, Its] : OptionalChecks)
    if (Fault == Its)
      return Check;
  return Fault == "out-of-bounds-index" ? "array-bounds" : "undefined";
}

std::string undefinedChecks(ArrayRef<std::string> Flags,
                            function_ref<bool(StringRef)> Wanted) {
  std::vector<StringRef> Checks;
  for (const auto &[Check, Fault] : OptionalChecks)
    if (Wanted(Fault) &&
        !(Check == "signed-integer-overflow" && definesOverflow(Flags)))
      Checks.push_back(Check);
  return join(Checks, ",");
}

std::string libraryChecks(ArrayRef<std::string> Flags,
                          function_ref<bool(StringRef)> Wanted) {
  std::string Checks = undefinedChecks(Flags, Wanted);
  if (!Wanted(NullArgumentCheck.second))
    return Checks;
  return (Checks + (Checks.empty() ? "" : ",") + NullArgumentCheck.first).str();
}

StringRef propertyOfFault(StringRef Fault) {
  static const std::vector<DefaultProperty> All = defaultProperties();
  for (const DefaultProperty &P : All)
    if (any_of(P.Faults, [&](StringRef Part) { return Fault.contains(Part); }))
      return P.Name;
  return "";
}

} // namespace transver
