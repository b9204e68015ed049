//===- SanitizerLog.cpp - Parsing the output of a reproducer --------------===//

#include "driver/fuzzing/SanitizerLog.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {

std::vector<LoggedFault> parseSanitizerLog(StringRef Log) {
  struct Heading {
    Regex Pattern;
    StringRef Property, Message;
  };
  static const Heading Headings[] = {
      {Regex(".*runtime error: (division by zero)"), "division-by-zero", "\\1"},
      {Regex(".*runtime error: (shift exponent.*)"), "shift", "\\1"},
      {Regex(".*runtime error: (.*outside the range.*)"), "float-conversion",
       "\\1"},
      {Regex(".*runtime error: (index .*)"), "valid-deref", "\\1"},
      {Regex(".*runtime error: (.*unreachable.*)"), "builtins", "\\1"},
      {Regex(".*runtime error: ([^;]*).*"), "no-overflow", "\\1"},
      {Regex(".*ERROR: .*SEGV .*pc 0x0{12}.*"), "null-dereference",
       NullCallMessage},
      {Regex(".*ERROR: .*SEGV on unknown address 0x(0{9}|f{13}).*"),
       "null-dereference", "null pointer dereference"},
      {Regex(".*ERROR: AddressSanitizer: (SEGV|BUS).*"), "valid-deref",
       "invalid memory access"},
      {Regex(".*ERROR: AddressSanitizer: stack-overflow.*"), "stack-overflow",
       "stack overflow"},
      {Regex(".*ERROR: .*attempting double-free.*"), "valid-free",
       "double free"},
      {Regex(".*ERROR: .*attempting free.*"), "valid-free",
       "free() of a pointer that is not an allocation"},
      {Regex(".*ERROR: AddressSanitizer: "
             "([a-z-]*(buffer|use-after|param|crash)[a-z-]*).*"),
       "valid-deref", "\\1"},
      {Regex("(Direct|Indirect) leak of .*"), "valid-memtrack", "memory leak"},
      {Regex(".*: Assertion `(.*)' failed.*"), "errors",
       "the assertion '\\1' fails"},
      {Regex("^[^:]+:[0-9]+:[0-9]+: termination(: .*)?$"), "termination",
       "infinite loop"},
      {Regex("^[^:]+:[0-9]+:[0-9]+: stack-overflow$"), "stack-overflow",
       "stack overflow"},
      {Regex("^[^:]+:[0-9]+:[0-9]+: ([^ :]+)(: .*)?$"), "\\1",
       "violation of \\1\\2"}};
  std::vector<LoggedFault> Faults;
  bool HasLeak = false;
  for (const StringRef Text : split(Log, "\n")) {
    const StringRef Line = Text.trim().take_front(1000);
    if (uint64_t Address; Line.take_front() == "#") {
      if (!Faults.empty() &&
          !getToken(getToken(Line).second).first.getAsInteger(0, Address))
        Faults.back().Stacks.back().second.push_back(Address);
      continue;
    }
    // After the hang detector's report, the program is aborted.
    if (Line.contains("SUMMARY: TransVer") ||
        (Line.contains("Sanitizer: ") && !Faults.empty() &&
         Faults.back().IsWarning))
      break;
    // An indirect leak is reported only if it is part of a cycle.
    if (HasLeak && Line.contains("Indirect leak"))
      break;
    HasLeak |= Line.contains("irect leak of");
    const auto *Found = find_if(Headings, [&](const Heading &H) {
      return Line.contains(':') && H.Pattern.match(Line);
    });
    if (Found != std::end(Headings)) {
      Faults.push_back({Found->Pattern.sub(Found->Property, Line),
                        Found->Pattern.sub(Found->Message, Line)});
      if (Found->Property == "termination")
        Line.split(':').second.consumeInteger(10, Faults.back().Line);
      continue;
    }
    if (Faults.empty())
      continue;
    if (Line.contains(": TransVer: ") && Faults.back().Line) {
      Faults.back().Message = Line.split(": TransVer: ").second.str();
      Faults.back().IsWarning = Line.contains("==WARNING");
      continue;
    }
    if (Line.contains(" of size ") && Line.contains(" thread T"))
      Faults.back().Message += " in a " + Line.split(" at ").first.lower();
    else if (!Faults.back().Stacks[0].second.empty() &&
             (Line.contains(" by thread ") || Line.contains(" in frame") ||
              Line.contains("ERROR: ")))
      Faults.back().Stacks.emplace_back().first =
          Line.contains("freed by") ? "freed" : "allocated";
  }
  return Faults;
}

} // namespace transver
