//===- JUnit.cpp - Results as JUnit XML -----------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/report/Reports.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver {

/// Escapes \p Text for XML, which does not allow control characters.
static std::string xml(StringRef Text) {
  std::string Clean = json::fixUTF8(Text), Result;
  for (char &C : Clean)
    if (static_cast<unsigned char>(C) < ' ' && C != '\n' && C != '\t')
      C = '?';
  for (const char *NoCharacter : {"\uFFFE", "\uFFFF"})
    for (size_t At; (At = Clean.find(NoCharacter)) != Clean.npos;)
      Clean.replace(At, 3, "?");
  raw_string_ostream OS(Result);
  printHTMLEscaped(Clean, OS);
  return OS.str();
}

static void printTestCase(const CheckRequest &Request, StringRef Suite,
                          const PropertyResult &R, raw_ostream &OS) {
  OS << formatv(R"(<testcase classname="{0}" name="{1}" time="{2:f3}">)"
                "\n",
                Suite, xml(R.Property), R.Seconds);
  std::string Text;
  raw_string_ostream Lines(Text);
  printResult(Request, R, Lines);
  if (R.S == IsFalse)
    OS << formatv(R"(<failure type="{0}" message="{1}">{2}</failure>)"
                  "\n",
                  xml(R.Property), xml(R.summary().Text), xml(Text));
  else if (R.S != IsTrue)
    OS << formatv("<{0} message=\"{1}\"/>\n",
                  R.S == IsError ? "error" : "skipped",
                  xml(join(R.noteTexts(), "; ")));
  if (R.S != IsFalse && !R.details().empty())
    OS << "<system-out>" << xml(Text) << "</system-out>\n";
  OS << "</testcase>\n";
}

std::string asJUnit(const CheckRequest &Request, ArrayRef<TargetResult> All) {
  std::string Text;
  raw_string_ostream OS(Text);
  OS << "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n";
  for (const TargetResult &Target : All) {
    std::vector<const PropertyResult *> Cases;
    std::map<Status, size_t> Count;
    double Seconds = 0;
    for (const PropertyResult &R : Target.Properties) {
      Cases.push_back(&R);
      append_range(Cases, make_pointer_range(R.MoreViolations));
      Count[R.S] += 1 + R.MoreViolations.size();
      Seconds += R.Seconds;
    }
    const std::string Suite =
        xml(Target.Name.empty() ? join(Request.Files, " ")
                                : Target.File + " " + Target.Name);
    OS << formatv(R"(<testsuite name="transver check {0}" tests="{1}" )"
                  R"(failures="{2}" errors="{3}" skipped="{4}" time="{5:f3}">)"
                  "\n",
                  Suite, Cases.size(), Count[IsFalse], Count[IsError],
                  Count[IsUnknown], Seconds);
    if (const size_t Conditional = count_if(
            Cases, [](const PropertyResult *R) { return R->isConditional(); }))
      OS << formatv(
          R"(<properties><property name="conditional" value="{0}"/></properties>)"
          "\n",
          Conditional);
    for (const PropertyResult *R : Cases)
      printTestCase(Request, Suite, *R, OS);
    OS << "</testsuite>\n";
  }
  return Text + "</testsuites>\n";
}

} // namespace transver
