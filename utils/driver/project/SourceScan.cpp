//===- SourceScan.cpp - Quick looks at source text ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/project/SourceScan.h"
#include "harness/api/Names.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver {

namespace {

bool isIdentifierChar(char C) { return isAlnum(C) || C == '_'; }

struct Directive {
  StringRef Name, Operands;

  /// Returns X if this tests only that X is defined or, with \p IsNegated, that
  /// it is not.
  StringRef testedMacro(bool IsNegated = false) const {
    if (Name == (IsNegated ? "ifndef" : "ifdef"))
      return Operands.take_while(isIdentifierChar);
    StringRef Rest = Operands;
    if (Name != "if" || Rest.contains("&&") ||
        Rest.consume_front("!") != IsNegated)
      return "";
    Rest = Rest.ltrim();
    Rest.consume_front("defined");
    return Rest.ltrim("( \t").take_while(isIdentifierChar);
  }
};

std::vector<Directive> directivesIn(StringRef Source) {
  std::vector<Directive> All;
  while (!Source.empty()) {
    size_t End = Source.find('\n');
    while (End != StringRef::npos &&
           Source.take_front(End).rtrim('\r').take_back() == "\\")
      End = Source.find('\n', End + 1);
    if (StringRef Line = Source.take_front(End).ltrim();
        Line.consume_front("#")) {
      const StringRef Name = Line.ltrim().take_while(isIdentifierChar);
      All.push_back({Name, Line.ltrim().drop_front(Name.size()).trim()});
    }
    Source = Source.substr(End).substr(1);
  }
  return All;
}

/// Consumes an identifier, a number or another character. Skips comments, literals
/// and directives. Returns an empty string at the end.
StringRef takeToken(StringRef &Text) {
  const auto SkipTo = [&](StringRef Ends) {
    size_t I = 1;
    while (I < Text.size() && !Ends.contains(Text[I]))
      I += Text[I] != '\\' ? 1 : Text.substr(I + 1, 2) == "\r\n" ? 3 : 2;
    Text = Text.substr(I + 1);
  };
  while (!(Text = Text.ltrim()).empty())
    if (Text.consume_front("/*"))
      Text = Text.split("*/").second;
    else if (Text[0] == '#' || Text.take_front(2) == "//")
      SkipTo("\n");
    else if (Text[0] == '"' || Text[0] == '\'')
      SkipTo(Text[0] == '"' ? "\"\n" : "'\n");
    else
      break;
  const StringRef Token = Text.take_front(
      std::max<size_t>(1, Text.take_while(isIdentifierChar).size()));
  Text = Text.drop_front(Token.size());
  return Token;
}

/// Consumes the rest of a function's body, and adds its calls to \p F.
void scanBody(StringRef &Text, api::Function &F) {
  constexpr size_t MaxRepeatedCalls = 16;
  std::vector<StringRef> Pending;
  std::vector<size_t> LoopStarts = {SIZE_MAX};
  bool IsLoopNext = false;
  for (StringRef Token, Last;
       !LoopStarts.empty() && !(Token = takeToken(Text)).empty();
       Last = Token) {
    if (Token == "(") {
      Pending.push_back(Last);
    } else if (Token == ")" && !Pending.empty()) {
      IsLoopNext = Pending.back() == "for" || Pending.back() == "while";
      if (Pending.back().size() > 1)
        F.Calls.push_back({Pending.back().str(), {}});
      Pending.pop_back();
    } else if (Token == "{") {
      LoopStarts.push_back(Last == "do" || (Last == ")" && IsLoopNext)
                               ? F.Calls.size()
                               : SIZE_MAX);
    } else if (Token == "}") {
      if (const size_t Start = LoopStarts.back(), End = F.Calls.size();
          Start < End && End - Start <= MaxRepeatedCalls)
        for (size_t I = Start; I < End; ++I)
          F.Calls.push_back(F.Calls[I]);
      LoopStarts.pop_back();
    }
  }
}

/// Returns the names that \p Source seems to declare.
StringSet<> declaredNames(StringRef Source) {
  StringSet<> Names;
  for (const Directive &D : directivesIn(Source))
    if (D.Name == "define")
      Names.insert(D.Operands.take_while(isIdentifierChar));
  for (StringRef Token, Last; !(Token = takeToken(Source)).empty();
       Last = Token)
    if (isIdentifierChar(Token[0]) && !isDigit(Token[0]) && !Last.empty() &&
        (Last == "*" || isIdentifierChar(Last[0])) &&
        !matchesAny(Last, "return case else"))
      Names.insert(Token);
  return Names;
}

/// Consumes the rest of a list in braces, and returns its tokens.
std::vector<StringRef> takeInitializer(StringRef &Text) {
  std::vector<StringRef> Tokens;
  for (int Depth = 1; Depth && !Text.empty();) {
    const StringRef Token = Tokens.emplace_back(takeToken(Text));
    Depth += (Token == "{") - (Token == "}");
  }
  return Tokens;
}

} // namespace

std::vector<api::ClientTable> scanTables(StringRef Source) {
  constexpr size_t MaxBytes = 16 << 10;
  struct Table {
    StringRef ElementType;
    std::vector<std::string> Definitions; ///< Its own is the last.
  };
  const StringSet<> Declared = declaredNames(Source);
  StringMap<Table> Defined;
  std::vector<api::ClientTable> Passed;
  std::vector<StringRef> Tokens(6), Callees;
  while (!Tokens.emplace_back(takeToken(Source)).empty()) {
    const StringRef Token = Tokens.back(), Last = Tokens.end()[-2];
    if (Token == "(")
      Callees.push_back(Last);
    if (const auto It = Defined.find(Token);
        It != Defined.end() && !Callees.empty())
      Passed.push_back({Callees.back().str(), It->second.ElementType.str(),
                        Token.str(), join(It->second.Definitions, " ")});
    if (Token == ")" && !Callees.empty())
      Callees.pop_back();
    if (Token != "{" || join(Tokens.end() - 4, Tokens.end(), "") != "[]={")
      continue;
    const StringRef Name = Tokens.end()[-5], Start = Source;
    Table New = {Tokens.end()[-6], {}};
    bool IsPortable = true;
    for (const StringRef Part : takeInitializer(Source))
      if (const auto It = Defined.find(Part); It != Defined.end())
        copy_if(It->second.Definitions, std::back_inserter(New.Definitions),
                [&](const std::string &Each) {
                  return !is_contained(New.Definitions, Each);
                });
      else
        IsPortable &= !Declared.count(Part);
    std::string Body = Start.drop_back(Source.size()).str();
    IsPortable &= !matchesAny(Body, "*//* *\n#* *\\\n*");
    std::replace_if(Body.begin(), Body.end(), isSpace, ' ');
    New.Definitions.push_back(
        formatv("static {0}{1} {2}[] = {{{3};",
                Tokens.end()[-7] == "struct" ? "struct " : "", New.ElementType,
                Name, Body));
    Defined.erase(Name);
    if (IsPortable && join(New.Definitions, "").size() <= MaxBytes)
      Defined[Name] = std::move(New);
  }
  return Passed;
}

api::Interface scanCalls(StringRef Source) {
  api::Interface Unit;
  api::Function F;
  for (StringRef Token, Last; !(Token = takeToken(Source)).empty();
       Last = Token) {
    if (Token == "(" && F.Name.empty()) {
      F.Name = Last.str();
    } else if (Token == "*" && !F.Name.empty() &&
               !matchesAny(Last, "char void *int8_t const") && Last != "*") {
      F.Parameters = {{"", {api::TypeKind::Pointer}}};
      F.Parameters[0].Ty.Parts = {{api::TypeKind::Record}};
    } else if (Token == "{" && Last == ")") {
      scanBody(Source, Unit.Functions.emplace_back(std::exchange(F, {})));
    } else if (Token == ";" || Token == "{") {
      F = {};
    }
  }
  return Unit;
}

bool mayDefine(StringRef Source, StringRef Function) {
  for (size_t At = 0; (At = Source.find(Function, At)) != StringRef::npos;
       ++At) {
    StringRef Rest = Source.substr(At + Function.size()).ltrim();
    if ((At && isIdentifierChar(Source[At - 1])) || !Rest.consume_front("("))
      continue;
    // Declarations follow the parameters of a K&R definition.
    if (Rest.substr(Rest.find_first_of(";{")).take_front() == "{" ||
        Rest.split(')').second.ltrim().take_front(4) == "int ")
      return true;
  }
  return false;
}

std::string implementationMacro(StringRef Header) {
  for (Directive D : directivesIn(Header)) {
    D.Operands = D.Operands.split("&&").first;
    if (matchesAny(D.testedMacro(), "*_IMPL *_IMPLEMENTATION"))
      return D.testedMacro().str();
  }
  return "";
}

std::vector<std::string> requiredMacros(StringRef Source) {
  std::vector<std::string> Macros;
  StringRef Missing;
  for (const Directive &D : directivesIn(Source)) {
    if (D.Name == "error" && !Missing.empty())
      Macros.push_back(Missing.str());
    Missing = D.testedMacro(/*IsNegated=*/true);
  }
  return Macros;
}

std::vector<std::string> assertionSwitches(StringRef Source) {
  std::vector<std::string> Macros;
  // The macros that enable this branch, the next one and the previous one.
  struct Conditional {
    StringRef This, Next, Previous;
  };
  std::vector<Conditional> Open;
  for (const Directive &D : directivesIn(Source)) {
    if (matchesAny(D.Name, "if*"))
      Open.push_back({D.testedMacro(), D.testedMacro(/*IsNegated=*/true), ""});
    if (Open.empty())
      continue;
    if (matchesAny(D.Name, "el*"))
      Open.back() = {Open.back().Next, "", Open.back().This};
    if (D.Name == "endif")
      Open.pop_back();
    const auto [Name, Rest] = D.Operands.split('(');
    const StringRef Body = Rest.split(')').second.split("/*").first;
    const bool Checks =
        api::mentions(Body, "assert") || (Name.contains_insensitive("assert") &&
                                          api::mentions(Body, "if abort"));
    if (D.Name != "define" || !all_of(Name, isIdentifierChar) ||
        api::mentions(D.Operands, "static") || (!Checks && Name != "assert"))
      continue;
    // A stub of assert() stands in for the previous branch's <assert.h>.
    for (const Conditional &C : Open)
      if (const StringRef Macro = Checks ? C.This : C.Previous;
          api::mentions(Macro, "*debug* *assert* *check*") &&
          !api::mentions(Macro, "ndebug no* disable* omit have has") &&
          Macro[0] != '_' && Macro == Macro.upper() && Macro != Name &&
          !Body.contains(Macro) && !is_contained(Macros, Macro))
        Macros.push_back(Macro.str());
  }
  return Macros;
}

} // namespace transver
