//===- StatedConditions.cpp - Parsing stated preconditions ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/StatedConditions.h"
#include "support/options/Options.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver {

static std::vector<Token> preprocess(StringRef Text, Preprocessor &PP) {
  std::vector<Token> Tokens;
  PP.EnterSourceFile(PP.getSourceManager().createFileID(
                         llvm::MemoryBuffer::getMemBufferCopy(Text)),
                     nullptr, {});
  for (Token Next; PP.Lex(Next), Next.isNot(tok::eof);)
    Tokens.push_back(Next);
  return Tokens;
}

/// Returns \p Text as an expression of a Requirement of \p F. Reports errors at \p At.
static std::string expand(StringRef Text, const FunctionDecl &F,
                          SourceLocation At, Preprocessor &PP) {
  std::string Result;
  bool IsMemberOrTag = false;
  for (const Token &Next : preprocess(Text, PP)) {
    std::string Spelling = PP.getSpelling(Next);
    if (Next.is(tok::identifier) && !IsMemberOrTag) {
      const auto *P =
          llvm::find_if(F.parameters(), [&](const ParmVarDecl *Each) {
            return Each->getName() == Spelling;
          });
      if (P != F.param_end())
        Spelling = "$" + std::to_string(P - F.param_begin());
      else if (Spelling[0] != '_' && F.getTranslationUnitDecl()
                                         ->lookup(Next.getIdentifierInfo())
                                         .empty())
        errorAt(PP.getDiagnostics(), At,
                "use of undeclared identifier '%0' in a precondition")
            << Spelling;
    }
    IsMemberOrTag = Next.isOneOf(tok::period, tok::arrow, tok::kw_struct,
                                 tok::kw_union, tok::kw_enum);
    Result += Spelling;
    if (Next.isNot(tok::period) && Next.isNot(tok::arrow))
      Result += ' ';
  }
  return Result;
}

/// Sets the Kind of \p R, and its expressions as \p Text spells them.
static void matchPhrase(StringRef Text, Requirement &R) {
  const std::string Pointer =
      R"((\*?[[:alnum:]_]+(->[[:alnum:]_]+|\.[[:alnum:]_]+|\[[^]]*\])*)$)";
  SmallVector<StringRef> Parts;
  const auto Is = [&](const std::string &Pattern) {
    return llvm::Regex(Pattern).match(Text, &Parts);
  };
  if (Is("^([^|?]+) (<= the number of|< the number of|or more) "
         "(elements|bytes) (at|before) " +
         Pointer)) {
    R.Kind = Parts[3] == "bytes" ? Requirement::Bytes : Requirement::Elements;
    R.Value = ("(" + Parts[1] + (Parts[2][1] == ' ' ? ") + 1" : ")")).str();
    R.IsBefore = Parts[4] == "before";
    R.Pointer = Parts[5].str();
  } else if (Is(R"(^a (string|block of malloc\(\)) at )" + Pointer)) {
    R.Kind = Parts[1] == "string" ? Requirement::String : Requirement::Block;
    R.Pointer = Parts[2].str();
  } else if (!Is(R"( (at|before|of) |strlen *\()")) {
    R.Kind = Requirement::Holds;
    R.Value = Text.str();
  }
}

std::vector<Requirement> parseRequirements(ArrayRef<StatedPrecondition> Stated,
                                           ASTContext &Context,
                                           Preprocessor &PP) {
  std::vector<Requirement> All;
  if (!Stated.empty())
    preprocess(
        "#include <limits.h>\n#include <stddef.h>\n#include <stdint.h>\n", PP);
  for (const StatedPrecondition &N : Stated) {
    const FunctionDecl *F = declarationFor(N, Context);
    if (!F && N.Function.empty())
      errorAt(PP.getDiagnostics(), N.At,
              "a precondition must precede a function declaration");
    if (!F)
      continue;
    const auto [Holds, Guard] = StringRef(N.Condition).split(" if ");
    const bool IsConjunction = Holds.find_first_of("(|?") == StringRef::npos;
    for (const StringRef Part :
         llvm::split(Holds, IsConjunction ? "&&" : ";")) {
      Requirement &R = All.emplace_back();
      R.Function = F->getNameAsString();
      R.Text = N.Condition;
      matchPhrase(Guard.empty() ? "1" : Guard, R);
      R.Guard = std::exchange(R.Value, "");
      if (std::exchange(R.Kind, Requirement::Other) != Requirement::Holds)
        continue;
      matchPhrase(Part.trim(), R);
      for (std::string *Each : {&R.Guard, &R.Value, &R.Pointer})
        *Each = expand(*Each, *F, N.At.isValid() ? N.At : F->getLocation(), PP);
    }
  }
  return All;
}

} // namespace transver
