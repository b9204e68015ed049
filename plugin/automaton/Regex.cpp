//===- Regex.cpp - Regular expressions in automata ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/Regex.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {

namespace {

/// The limit on counted repetitions in a regular expression. LLVM's matcher
/// copies a subexpression once per repetition, so nested repetitions multiply
/// its memory use.
constexpr uint64_t MaxRepetitions = 10000;

/// Returns the product of all repetition counts `{m,n}` in \p Regex. This is an
/// upper bound on how often LLVM's matcher copies a subexpression.
uint64_t repetitions(StringRef Regex) {
  uint64_t Product = 1;
  for (size_t I = Regex.find('{'); I != StringRef::npos;
       I = Regex.find('{', I + 1)) {
    StringRef Bound =
        Regex.substr(I + 1).take_until([](char C) { return C == '}'; });
    uint64_t Number;
    StringRef Upper = Bound.substr(Bound.find(',') + 1);
    if (Upper.getAsInteger(10, Number) &&
        Bound.split(',').first.getAsInteger(10, Number))
      continue;
    Product *=
        std::max<uint64_t>(1, std::min<uint64_t>(Number, MaxRepetitions + 1));
    if (Product > MaxRepetitions)
      break;
  }
  return Product;
}

/// Translates a Java character class escape, such as the `d` of `\d`, to the
/// contents of a POSIX bracket expression, such as `0-9`. Returns an empty
/// string for other escapes.
StringRef classOf(char Escape) {
  switch (Escape) {
  case 'd':
  case 'D':
    return "0-9";
  case 'w':
  case 'W':
    return "A-Za-z0-9_";
  case 's':
  case 'S':
    return " \t\n\r\f\v";
  default:
    return "";
  }
}

} // namespace

std::string unescapeRegex(StringRef Written) {
  std::string Regex;
  for (size_t I = 0; I != Written.size(); ++I) {
    StringRef Pair = Written.substr(I, 2);
    I += Pair == "\\\\" || Pair == "\\]";
    Regex += Written[I];
  }
  return Regex;
}

std::string posixRegex(StringRef Regex) {
  std::string Result = "^(";
  bool InBrackets = false;
  for (size_t I = 0; I != Regex.size(); ++I) {
    char C = Regex[I];
    if (C == '\\' && I + 1 != Regex.size()) {
      char Escape = Regex[++I];
      StringRef Class = classOf(Escape);
      bool Negated = Escape >= 'A' && Escape <= 'Z';
      if (size_t Control = StringRef("tnrf").find(Escape);
          Control != StringRef::npos) {
        Result += "\t\n\r\f"[Control];
      } else if (Class.empty() && InBrackets) {
        // POSIX has no escapes in brackets; a backslash would be literal.
        Result += Escape;
      } else if (Class.empty()) {
        Result += '\\';
        Result += Escape;
      } else if (InBrackets) {
        Result += Class;
      } else {
        Result += Negated ? "[^" : "[";
        Result += Class;
        Result += ']';
      }
      continue;
    }
    if (!InBrackets && C == '(' && Regex.substr(I, 3) == "(?:") {
      Result += '(';
      I += 2;
      continue;
    }
    // For a full match, a lazy quantifier is equivalent to the greedy one.
    bool Quantified = I > 0 && StringRef("*+?}").contains(Regex[I - 1]);
    if (!InBrackets && C == '?' && Quantified &&
        (I < 2 || Regex[I - 2] != '\\'))
      continue;
    if (!InBrackets && C == '[') {
      InBrackets = true;
      Result += C;
      // A leading `]` in brackets is literal.
      if (I + 1 != Regex.size() && Regex[I + 1] == '^')
        Result += Regex[++I];
      if (I + 1 != Regex.size() && Regex[I + 1] == ']')
        Result += Regex[++I];
      continue;
    }
    if (InBrackets && C == ']')
      InBrackets = false;
    Result += C;
  }
  return Result + ")$";
}

std::string checkRegex(StringRef Regex) {
  std::string Error;
  if (Regex.empty())
    return "the expression is empty";
  if (repetitions(Regex) > MaxRepetitions)
    return "too many repetitions";
  // Reject the escaped letters that are not translated, since POSIX would read,
  // for example, Java's `\b` as `b`.
  for (size_t I = Regex.find('\\'); I < Regex.size() - 1;
       I = Regex.find('\\', I + 2))
    if (char Escape = Regex[I + 1]; isAlpha(Escape) &&
                                    classOf(Escape).empty() &&
                                    !StringRef("tnrf").contains(Escape))
      return ("'" + Regex.substr(I, 2) + "' is not supported").str();
  llvm::Regex Compiled(posixRegex(Regex));
  return Compiled.isValid(Error) ? std::string() : Error;
}

} // namespace transver
