//===- Results.cpp - SARIF and JUnit output -------------------------------===//

#include "driver/report/Results.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {

/// Returns the name of the property that \p A violates. If several were checked
/// together and the violated one is unknown, returns their combined name.
static std::string violated(const QueryResult &A) {
  const auto &Events = A.V.Alarm.Events;
  if (A.Properties.size() > 1 && !Events.empty() &&
      is_contained(A.Properties, Events.back().Automaton))
    return Events.back().Automaton;
  return A.V.Property;
}

static std::vector<Result> resultsOf(ArrayRef<QueryResult> All) {
  std::vector<Result> Results;
  for (const QueryResult &A : All) {
    const std::string Notes = join(A.V.Notes, "; ");
    const std::string Found = A.V.S == IsFalse ? violated(A) : "";
    if (!Found.empty())
      Results.push_back({Found, IsFalse, &A.V, Notes});
    for (const std::string &Property : A.Properties)
      if (Found.empty())
        Results.push_back({Property, A.V.S, &A.V, Notes});
      else if (Property != Found && A.Properties.size() > 1)
        Results.push_back({Property, IsUnknown, &A.V,
                           Found + " is violated, so checking stopped"});
  }
  return Results;
}

/// Matches the line and column after a file name.
static const char LineAndColumn[] = ":([0-9]+)(:[0-9]+)?: ";

std::string withoutLocationSyntax(StringRef Text) {
  const Regex Place(LineAndColumn);
  std::string Result = Text.str();
  while (Place.match(Result))
    Result = Place.sub(", line \\1: ", Result);
  return Result;
}

std::pair<std::string, unsigned> leadingPlace(StringRef Text) {
  SmallVector<StringRef, 3> Numbers;
  unsigned Line = 0;
  if (!Regex(LineAndColumn).match(Text, &Numbers) ||
      Numbers[1].getAsInteger(10, Line))
    return {};
  return {Text.take_front(Numbers[0].begin() - Text.begin()).str(), Line};
}

std::string lineWithPlace(StringRef File, unsigned Line, StringRef Message,
                          StringRef Description) {
  const std::string Named = leadingPlace(Description).first;
  if (!sys::fs::exists(Named))
    return (File + ":" + Twine(Line) + ": " + Message +
            withoutLocationSyntax(Description))
        .str();
  const auto [Numbers, Rest] = Description.drop_front(Named.size()).split(' ');
  // Editors prefer a location that has a column, wherever it is in the line. So
  // unless the leading location has a column, rewrite the later locations to
  // keep editors from matching them.
  const bool HasColumn = Numbers.count(':') == 3;
  return (Named + Numbers + " " + Message +
          (HasColumn ? Rest.str() : withoutLocationSyntax(Rest)))
      .str();
}

/// Escapes \p Text for XML, which does not allow control characters.
static std::string xml(StringRef Text) {
  std::string Clean = json::fixUTF8(Text), Result;
  for (char &C : Clean)
    if (static_cast<unsigned char>(C) < ' ' && C != '\n' && C != '\t')
      C = '?';
  raw_string_ostream OS(Result);
  printHTMLEscaped(Clean, OS);
  return OS.str();
}

std::string asJUnit(const Arguments &Args, ArrayRef<Result> Results) {
  auto Count = [&](Status S) {
    return count_if(Results, [&](const Result &R) { return R.S == S; });
  };
  double Seconds = 0;
  for (const Result &R : Results)
    Seconds += R.V->Seconds;
  std::string Text;
  raw_string_ostream OS(Text);
  std::string Name = xml(join(Args.Files, " "));
  if (Args.has("--entry"))
    Name += " " + xml(Args.get("--entry"));
  OS << "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
     << "<testsuite name=\"transver check " << Name << "\" tests=\""
     << Results.size() << "\" failures=\"" << Count(IsFalse) << "\" errors=\""
     << Count(IsError) << "\" skipped=\"" << Count(IsUnknown) << "\" time=\""
     << format("%.3f", Seconds) << "\">\n";
  for (const Result &R : Results) {
    OS << "<testcase classname=\"" << Name << "\" name=\"" << xml(R.Property)
       << "\" time=\"" << format("%.3f", R.V->Seconds) << '"';
    if (R.S == IsFalse) {
      std::string Details;
      raw_string_ostream Lines(Details);
      printVerdict(*R.V, Lines);
      const auto &Events = R.V->Alarm.Events;
      OS << ">\n<failure type=\"" << xml(R.Property) << "\" message=\""
         << xml(Events.empty() || Events.back().Operation.empty()
                    ? "the property is violated"
                    : Events.back().Operation)
         << "\">" << xml(Lines.str()) << "</failure>\n</testcase>\n";
    } else if (R.S == IsTrue) {
      OS << "/>\n";
    } else {
      const char *Kind = R.S == IsError ? "error" : "skipped";
      OS << ">\n<" << Kind << " message=\"" << xml(R.Reason)
         << "\"/>\n</testcase>\n";
    }
  }
  OS << "</testsuite>\n</testsuites>\n";
  return OS.str();
}

bool writeResults(const Arguments &Args, ArrayRef<QueryResult> All) {
  const std::vector<Result> Results = resultsOf(All);
  for (const auto &[Option, Write] :
       {std::pair("--sarif", &asSARIF), std::pair("--junit", &asJUnit)})
    if (Args.has(Option) && !writeFile(Args.get(Option), Write(Args, Results)))
      return false;
  return true;
}

} // namespace transver
