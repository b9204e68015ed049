//===- SanitizerLog.cpp - The reports of sanitizers -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/SanitizerLog.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {

/// \p Text follows `ERROR: AddressSanitizer: ` or the like.
static SanitizerReport readFatalReport(StringRef Tool, StringRef Text) {
  const StringRef Fault = Text.split(" on ").first.split(": ").first;
  SanitizerReport R = {Tool == "Address"  ? SanitizerReport::Address
                       : Tool == "Memory" ? SanitizerReport::Memory
                                          : SanitizerReport::Undefined,
                       Fault.str(), ""};
  if (uint64_t At; Fault == "SEGV" &&
                   !Text.split(" address ").second.consumeInteger(0, At)) {
    R.CrashAddress = At;
    R.IsNull = At + 4096 < 8192;
    R.IsNullCall = Text.contains("pc 0x000000000000");
  }
  R.Message = R.IsNullCall ? "call of a null function pointer"
              : R.IsNull
                  ? "null pointer dereference"
                  : StringSwitch<StringRef>(Fault)
                        .Case("SEGV", "invalid memory access")
                        .Case("BUS", "invalid memory access")
                        .Case("stack-overflow", "stack overflow")
                        .Case("attempting double-free", "double free")
                        .Case("attempting free",
                              "free() of a pointer that is not an allocation")
                        .Default(Fault)
                        .str();
  return R;
}

/// Returns the report that begins with \p Line, if any.
static std::optional<SanitizerReport> readHeading(StringRef Line,
                                                  bool WithMonitors) {
  static const Regex Fatal(
      "(ERROR|WARNING): (Address|Memory|UndefinedBehavior)Sanitizer: (.*)"),
      Leak("^(Direct|Indirect) leak of "),
      Assertion(": Assertion `(.*)' failed"),
      Monitor("^[^:]+:[0-9]+:[0-9]+: ([^ :]+)(: .*)?$"),
      Location("([^:]+):([0-9]+):([0-9]*):? ");
  SmallVector<StringRef, 4> Groups;
  if (Line.contains("Sanitizer: ") && Fatal.match(Line, &Groups))
    return readFatalReport(Groups[2], Groups[3]);
  if (Line.contains(" leak of ") && Leak.match(Line))
    return SanitizerReport{SanitizerReport::Leak, "leaked", "memory leak"};
  if (Line.contains("Assertion ") && Assertion.match(Line, &Groups))
    return SanitizerReport{SanitizerReport::Assertion, "assertion",
                           "the assertion '" + Groups[1].str() + "' fails"};
  const StringRef Error = Line.split(": runtime error: ").second;
  SanitizerReport R = {SanitizerReport::Undefined, "undefined-behavior",
                       Error.split(';').first.str()};
  R.IsNull = Error.contains("null pointer");
  if (Error.empty()) {
    if (!WithMonitors || !Monitor.match(Line, &Groups) || Groups[1] == "note")
      return std::nullopt;
    R = {SanitizerReport::Monitor, Groups[1].str(),
         ("violation of " + Groups[1] + Groups[2]).str()};
  }
  if (Location.match(Line, &Groups)) {
    R.File = Groups[1].str();
    to_integer(Groups[2], R.Line, 10);
    to_integer(Groups[3], R.Column, 10);
  }
  return R;
}

/// If `c <<= 31` overflows int, the sanitizer blames the amount, because it is
/// told the type of c before the promotion.
static void correctNarrowShift(SanitizerReport &R) {
  StringRef Text = R.Message;
  unsigned Amount = 0;
  if (!Text.consume_front("shift exponent ") ||
      Text.consumeInteger(10, Amount) || Amount >= 32 ||
      Text.contains("_BitInt"))
    return;
  R.Fault = "invalid-shift-base";
  R.Message = "left shift by " + utostr(Amount) +
              " places cannot be represented in type 'int'";
}

static void readContinuation(StringRef Line, SanitizerReport &R) {
  if (Line.consume_front("#")) { // #0 0x4f5c2a (/tmp/program+0x4f5c2a)
    const auto [Address, Rest] = getToken(getToken(Line).second);
    auto [Module, Offset] = Rest.split('(').second.rsplit("+0x");
    SanitizerReport::Frame Frame;
    if (!Offset.consumeInteger(16, Frame.Offset))
      Frame.Module = Module.str();
    if (to_integer(Address, Frame.Address))
      R.Stacks.back().second.push_back(Frame);
  } else if (Line.consume_front("SUMMARY: UndefinedBehaviorSanitizer: ")) {
    const StringRef Fault = Line.split(' ').first;
    if (R.Tool != SanitizerReport::Undefined)
      return;
    // It takes a _Bool for an enumeration unless that is spelled `bool`.
    R.Fault = Fault == "invalid-enum-load" ? "invalid-bool-load" : Fault.str();
    correctNarrowShift(R);
    // Unlike the heading, this line never begins with the program's output.
    if (R.Line)
      R.File = Line.split(' ').second.split(':').first.str();
  } else if (R.Tool == SanitizerReport::Monitor &&
             Line.contains(": TransVer: ")) {
    R.Message = R.Fault == "stack-overflow"
                    ? "stack overflow"
                    : Line.split(": TransVer: ").second.str();
    R.IsWarning = Line.contains("==WARNING");
  } else if (Line.contains(" of size ") && Line.contains(" thread T")) {
    R.Message += " in a " + Line.split(" at ").first.lower();
  } else if (!R.frames().empty() &&
             (Line.contains(" by thread ") || Line.contains(" in frame"))) {
    R.Stacks.emplace_back().first =
        Line.contains("freed by") ? "freed" : "allocated";
  }
}

std::vector<SanitizerReport> parseSanitizerLog(StringRef Log,
                                               bool WithMonitors) {
  std::vector<SanitizerReport> Reports;
  for (const StringRef Text : split(Log, "\n")) {
    // The program's own output may precede a report on its line.
    const StringRef Line = Text.trim().take_back(4096);
    SanitizerReport *Last = Reports.empty() ? nullptr : &Reports.back();
    // After the hang detector's report, the program is aborted. An indirect leak
    // is reported only if it is part of a cycle.
    if (Last && (Line.contains("SUMMARY: TransVer") ||
                 (Last->IsWarning && Line.contains("Sanitizer: ")) ||
                 (Last->Tool == SanitizerReport::Leak &&
                  Line.contains("Indirect leak"))))
      break;
    std::optional<SanitizerReport> New = readHeading(Line, WithMonitors);
    // An assertion or an automaton gets its stack from the abort.
    const bool AwaitsStack = Last && Last->Tool >= SanitizerReport::Assertion &&
                             Last->frames().empty();
    if (New && !(AwaitsStack && New->Fault == "ABRT"))
      Reports.push_back(std::move(*New));
    else if (Last)
      readContinuation(Line, *Last);
  }
  return Reports;
}

bool mayHaveReported(StringRef Log, SanitizerReport::ToolKind Tool) {
  return Log.contains(Tool == SanitizerReport::Address
                          ? "ERROR: AddressSanitizer"
                      : Tool == SanitizerReport::Memory ? "MemorySanitizer"
                                                        : " runtime error: ");
}

std::string lastFaultIn(StringRef Log) {
  const std::vector<SanitizerReport> Reports = parseSanitizerLog(Log);
  // Without a summary, the report was cut short or is the program's own output.
  return Reports.empty() || !Log.contains("SUMMARY: ") ? ""
                                                       : Reports.back().Fault;
}

} // namespace transver
