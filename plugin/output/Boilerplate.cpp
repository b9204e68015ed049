//===- Boilerplate.cpp - What makes a violation fail in any verifier ------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/Boilerplate.h"
#include "shared/code/Unroll.h"
#include "support/Compat.h"
#include "support/Types.h"
#include "clang/Basic/TargetInfo.h"
#include "clang/Lex/Lexer.h"
#include <set>

using namespace clang;

namespace transver {

/// CBMC gives a variable with this prefix its initial value even under `--nondet-static`.
constexpr const char *HasFailed = "__CPROVER_has_violated";
/// Eva prints the arguments of a function with this prefix.
constexpr const char *ShowInEva = "Frama_C_show_each_violation";

constexpr StringRef OwnLine = "\nextern void reach_error(void);\n";

/// Returns true if \p Text admits a `reach_error` that returns `int`. Among C files,
/// CBMC prefers a strong definition to a weak one only if their types differ.
static bool admitsResult(StringRef Text) {
  return Text.count("void reach_error(") ==
             Text.count(OwnLine) +
                 compat::startsWith(Text, OwnLine.substr(1)) &&
         !Text.contains(": reach_error(") && !Text.contains("? reach_error(");
}

static Code defineReachError(const Code &Result, const ASTContext &Context) {
  const FunctionDecl *Fail = functionNamed("__assert_fail", Context);
  const Code Line = Fail && Fail->getNumParams() == 4
                        ? typeName(Fail->getParamDecl(2)->getType(), Context)
                        : "unsigned";
  return c::quote(
      "extern void __assert_fail(const char *, const char *, $0, const char "
      "*)$1;\nextern $2 reach_error(void); "
      "__attribute__((weak)) int $3;\n"
      "__attribute__((weak)) $2 reach_error(void) { $3 = 1; /*@ check "
      "violation: \\false; */ "
      "__assert_fail(\"reach_error\", \"\", 0, \"\");$4 }\n",
      // Other C libraries lack the function, and a program with its own reach_error must still link.
      Line,
      Context.getTargetInfo().getTriple().isOSLinux()
          ? ""
          : " __attribute__((weak))",
      Result, HasFailed, Result.str() == "void" ? "" : " return 0;");
}

static Code defineReachError(StringRef Text, const ASTContext &Context,
                             const Options &Opts, std::string &Heading) {
  const FunctionDecl *Own = functionNamed("reach_error", Context);
  if ((!Own ||
       (!Own->hasBody() && !Opts.IsReadable &&
        Own->getReturnType()->isVoidType() && Text.contains(OwnLine))) &&
      admitsResult(Text))
    return defineReachError("int", Context);
  if (!Own || Own->hasBody())
    return defineReachError("void", Context);
  const QualType T = Own->getReturnType();
  const Code Result = T->isIntegerType() ? typeName(T, Context) : "void";
  if (!Opts.mayUseMacros())
    return defineReachError(Result, Context);
  // The unit's declaration fixes the type, so CBMC must not see it.
  Heading += c::quote("#ifdef __CPROVER__\n$0static $1 __transver_call(void) "
                      "{ return ($1)reach_error(); }\n"
                      "#define reach_error __transver_call\n#endif\n",
                      defineReachError("signed char", Context), Result)
                 .str();
  return c::quote("#ifndef __CPROVER__\n$0#endif\n",
                  defineReachError(Result, Context));
}

std::string writeBoilerplate(StringRef Text, const ASTContext &Context,
                             bool DefinesError, const Options &Opts,
                             std::string &Heading) {
  Codes Lines;
  if (DefinesError && Text.contains("reach_error"))
    Lines.push_back(defineReachError(Text, Context, Opts, Heading));
  if (!Opts.mayUseMacros())
    return c::paste(Lines).str();
  const auto Uses = [&](StringRef Macro) {
    return Text.contains((Macro + "(\"").str());
  };
  if (Uses(ViolationMacro) || Uses(ReportMacro))
    // The input may be an output of ours.
    Lines.push_back(
        c::quote(functionNamed(ShowInEva, Context)
                     ? "static void $0(const char *);\n"
                     : "static void $0(const char *why) { (void)why; }\n",
                 ShowInEva));
  for (const auto &[Macro, Call] :
       {std::pair(ViolationMacro, "reach_error(), "),
        std::pair(ReportMacro, "")})
    if (Uses(Macro))
      Lines.push_back(c::quote("#define $0(why) ($1(why), $2$3 ? "
                               "__assert_fail(why, \"\", 0, \"\") : (void)0)\n",
                               Macro, ShowInEva, Call, HasFailed));
  for (const auto &[Macro, Body] : c::unrollingMacros(Text))
    Lines.push_back(c::quote(
        compat::startsWith(Macro, c::LimitMacro)
            ? "#ifdef __CPROVER__\n#define $0 (__CPROVER_assert(0, \"unwinding "
              "assertion: raise the plugin's option scan-bytes\"), "
              "__CPROVER_assume(0))\n#else\n#define $0 $1\n#endif\n"
            : "#define $0 $1\n",
        Macro, Body));
  return c::paste(Lines).str();
}

std::string hideGhostsFromContracts(const std::string &Text,
                                    const LangOptions &Language) {
  Lexer Raw(SourceLocation(), Language, Text.data(), Text.data(),
            Text.data() + Text.size());
  std::set<StringRef> Ghosts;
  Token Tok, Next;
  int Depth = 0;
  for (Raw.LexFromRawLexer(Next); Next.isNot(tok::eof);) {
    Tok = Next;
    Raw.LexFromRawLexer(Next);
    Depth += Tok.isOneOf(tok::l_paren, tok::l_brace) -
             Tok.isOneOf(tok::r_paren, tok::r_brace);
    if (!Depth && Tok.is(tok::raw_identifier) &&
        Next.isOneOf(tok::equal, tok::comma, tok::semi, tok::l_square) &&
        compat::startsWith(Tok.getRawIdentifier(), "__transver_"))
      Ghosts.insert(Tok.getRawIdentifier());
  }
  // The prefix keeps the initial value, and dynamic frames ignore the suffix.
  Codes Lines;
  for (const StringRef Name : Ghosts)
    Lines.push_back(c::quote("#define $0 __CPROVER$0$$object\n", Name));
  return Lines.empty()
             ? ""
             : c::quote("#ifdef __CPROVER__\n$0#endif\n", c::paste(Lines))
                   .str();
}

std::string exemptHelpersFromChecks(std::string &Text,
                                    const LangOptions &Language) {
  Lexer Raw(SourceLocation(), Language, Text.data(), Text.data(),
            Text.data() + Text.size());
  Token Tok;
  const auto Skip = [&](tok::TokenKind Open, tok::TokenKind Close) {
    for (int Depth = 1; Depth && Tok.isNot(tok::eof);) {
      Raw.LexFromRawLexer(Tok);
      Depth += Tok.is(Open) - Tok.is(Close);
    }
  };
  const auto Takes = [&](tok::TokenKind Kind) {
    Raw.LexFromRawLexer(Tok);
    return Tok.is(Kind);
  };
  std::string Result;
  const char *Copied = Text.data();
  const auto Insert = [&](const char *At, StringRef Word) {
    Result.append(Copied, At) += Word;
    Copied = At;
  };
  for (Raw.LexFromRawLexer(Tok); Tok.isNot(tok::eof);) {
    if (Tok.isNot(tok::raw_identifier) ||
        !compat::startsWith(Tok.getRawIdentifier(), "__transver_")) {
      Raw.LexFromRawLexer(Tok);
    } else if (Takes(tok::l_paren) &&
               (Skip(tok::l_paren, tok::r_paren), Takes(tok::l_brace))) {
      Insert(Raw.getBufferLocation(), " __transver_unchecked ");
      Skip(tok::l_brace, tok::r_brace);
      Insert(Raw.getBufferLocation() - 1, " __transver_checked ");
    }
  }
  if (Result.empty())
    return "";
  Text = Result + Copied;
  return R"c(#ifdef __CPROVER__
#define __transver_unchecked _Pragma("CPROVER check push") _Pragma("CPROVER check disable \"unsigned-overflow\"") \
  _Pragma("CPROVER check disable \"conversion\"") _Pragma("CPROVER check disable \"pointer-overflow\"")
#define __transver_checked _Pragma("CPROVER check pop")
#else
#define __transver_unchecked
#define __transver_checked
#endif
)c";
}

/// Removes the lines of \p Text that consist of \p Line.
static void removeLines(std::string &Text, StringRef Line) {
  for (size_t At = 0; (At = StringRef(Text).find(Line, At)) != Text.npos;) {
    const StringRef Rest = StringRef(Text).substr(At + Line.size()).ltrim('\r');
    if ((!At || Text[At - 1] == '\n') && compat::startsWith(Rest, "\n"))
      Text.erase(At, Rest.data() + 1 - &Text[At]);
    else
      ++At;
  }
}

void insertBoilerplate(std::string &Text, StringRef Definitions) {
  if (Definitions.contains("reach_error(void) {"))
    removeLines(Text, OwnLine.trim());
  removeLines(Text, MacroPlaceholders);
  // CBMC would go on after the assertion, and report what the program never does.
  if (const size_t At = Text.find(AssertionMarker); At != Text.npos)
    Text.replace(
        At, strlen(AssertionMarker),
        "#define __assert_fail(...) (__assert_fail(__VA_ARGS__), abort())");
  const size_t Begin = Text.find("/* begin of TransVer's support code */");
  Text.insert(Begin == Text.npos ? 0 : Text.find('\n', Begin) + 1,
              Definitions.str());
}

} // namespace transver
