//===- Requirements.cpp - Stated preconditions in a task ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/entry/Requirements.h"
#include "support/Reached.h"
#include "support/Types.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace {

/// Returns \p Expression of a Requirement for the parameters \p Names.
std::string substituteParameters(StringRef Expression,
                                 ArrayRef<std::string> Names) {
  std::string Text;
  for (size_t At; (At = Expression.find('$')) != StringRef::npos;) {
    Text += Expression.take_front(At);
    Expression = Expression.drop_front(At + 1);
    unsigned I = 0;
    Text +=
        Expression.consumeInteger(10, I) || I >= Names.size() ? "$" : Names[I];
  }
  return Text + Expression.str();
}

/// Returns the statement that checks \p R for the arguments \p Names.
Code checkOf(const Requirement &R, ArrayRef<std::string> Names,
             ModelDeclarations &Before) {
  const std::string Value = substituteParameters(R.Value, Names),
                    Pointer = substituteParameters(R.Pointer, Names);
  switch (R.Kind) {
  case Requirement::Holds:
    Before.add("extern void __assert_fail(const char *, const char *, "
               "unsigned int, const char *) __attribute__((noreturn));");
    return c::quote("if (!($0)) __assert_fail($1, \"\", 0, \"\")", Value,
                    c::literal(R.Function + "() needs " + R.Text));
  case Requirement::String:
    return c::quote(
        "for (const char *__next = (const char *)($0); *__next;) ++__next",
        Pointer);
  case Requirement::Block:
    Before.add("extern void free(void *);");
    return c::quote("free((void *)($0))", Pointer);
  default:
    return c::quote(R.IsBefore ? "if (($0) > 0) { char __byte = ((const char "
                                 "*)($1))[-(long)(($0) * $2)]; }"
                               : "if (($0) > 0) { char __byte = ((const char "
                                 "*)($1))[($0) * $2 - 1]; }",
                    Value, Pointer,
                    R.Kind == Requirement::Bytes
                        ? Code("1")
                        : c::quote("sizeof *($0)", Pointer));
  }
}

} // namespace

Code conditionOnInputs(const Requirement &R, const FunctionDecl &F,
                       const Arguments &Inputs) {
  if (R.Function != F.getName())
    return {};
  std::vector<std::string> Names, Texts;
  Codes If;
  const std::string Whole = R.Guard + R.Value;
  for (const ParmVarDecl *P : F.parameters()) {
    const std::string Own = "$" + std::to_string(Names.size()) + " ";
    Texts.push_back(P->getNameAsString());
    Names.push_back("__entry_" + std::to_string(Texts.size()));
    if (P->getType()->isPointerType() &&
        (StringRef(Whole).contains(Own + "->") ||
         StringRef(Whole).contains(Own + "[") ||
         StringRef(Whole).contains("* " + Own)))
      If.push_back(Names.back());
  }
  const auto Evaluate = [&](StringRef Text) {
    return c::quote("($0)", substituteParameters(Text, Names));
  };
  std::string Path = substituteParameters(R.Pointer, Texts);
  llvm::erase_if(Path, llvm::isSpace);
  const auto P = llvm::find_if(Inputs.Pointers, [&](const Pointer &Each) {
    return Each.S.Text == Path;
  });
  Code Holds;
  if (R.Kind == Requirement::Holds) {
    Holds = Evaluate(R.Value);
  } else if (P == Inputs.Pointers.end() || R.Kind >= Requirement::Block) {
    return {};
  } else if (R.Kind == Requirement::String) {
    Holds = c::list({P->S.LValue, P->Count.empty()
                                      ? Code()
                                      : c::quote("$1 > 0 && !$0[$1 - 1]",
                                                 P->S.LValue, P->Count)},
                    " && ");
  } else if (const Code &Count = R.IsBefore ? P->Ahead : P->Count;
             !Count.empty()) {
    Holds = c::quote("$0 <= 0 || ($1 && (unsigned long long)$0 <= $2 * $3)",
                     Evaluate(R.Value), P->S.LValue, Count,
                     R.Kind == Requirement::Bytes
                         ? c::quote("sizeof *$0", P->S.LValue)
                         : Code("1"));
  } else {
    return {};
  }
  if (R.Kind != Requirement::Holds)
    If.push_back(P->S.If);
  If.push_back(Evaluate(R.Guard));
  return c::quote("!($0) || ($1)", c::list(If, " && "), Holds);
}

InputUsage usageWithConditions(const FunctionDecl &F,
                               ArrayRef<Requirement> Stated) {
  ASTContext &Context = F.getASTContext();
  std::vector<const FunctionDecl *> Functions = {&F};
  std::vector<const VarDecl *> Globals;
  llvm::StringSet<> Words;
  for (const Requirement &R : Stated)
    for (const std::string &Text : {R.Guard, R.Value, R.Pointer})
      for (const StringRef Token : llvm::split(Text, ' '))
        Words.insert(Token.ltrim("->."));
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    const auto *Named = dyn_cast<ValueDecl>(D);
    if (!Named || !Named->getIdentifier() || !Words.count(Named->getName()))
      continue;
    if (const auto *Called = dyn_cast<FunctionDecl>(D);
        Called && Called->doesThisDeclarationHaveABody())
      Functions.push_back(Called);
    if (const auto *V = dyn_cast<VarDecl>(D);
        V && !V->getType().isConstant(Context))
      Globals.push_back(V->getDefinition() ? V->getDefinition() : V);
  }
  InputUsage Usage(Functions);
  for (const VarDecl *V : Globals)
    if (llvm::none_of(Usage.MutableGlobals, [&](const VarDecl *Each) {
          return Each->getName() == V->getName();
        }))
      Usage.MutableGlobals.insert(V);
  Usage.OtherMembers = std::move(Words);
  Usage.IndexesNumbers = llvm::any_of(Stated, [](const Requirement &R) {
    return !R.Pointer.empty() || StringRef(R.Value).contains('[');
  });
  return Usage;
}

const Requirement *checkRequirements(const FunctionDecl &Entry,
                                     const TokenBuffer &Tokens,
                                     ArrayRef<Requirement> All,
                                     ModelDeclarations &Before,
                                     Replacements &Edits) {
  const Requirement *Unchecked = nullptr;
  const auto TokensOf = [&](const Expr *E) {
    return c::tokens(Tokens.rangeOf(E->getSourceRange()));
  };
  const auto CheckCall = [&](const Stmt *S) {
    const auto *E = dyn_cast<CallExpr>(S);
    const FunctionDecl *F = E ? E->getDirectCallee() : nullptr;
    if (!F || !F->getIdentifier())
      return;
    std::vector<std::string> Names;
    for (unsigned I = 0; I < F->getNumParams() && I < E->getNumArgs(); ++I)
      Names.push_back("__argument_" + std::to_string(Edits.size()) + "_" +
                      std::to_string(I));
    Codes Checks, Copies, Passed;
    for (const Requirement &R : All) {
      if (R.Function != F->getName())
        continue;
      if (R.Kind == Requirement::Other || !F->hasPrototype())
        Unchecked = &R;
      else
        Checks.push_back(c::statements(
            "if ($0 && ($1)) { $2; __VERIFIER_assume(0); } ", Before.choice(),
            substituteParameters(R.Guard, Names), checkOf(R, Names, Before)));
    }
    if (Checks.empty())
      return;
    Before.add("extern void __VERIFIER_assume(int);");
    for (unsigned I = 0; I < E->getNumArgs(); ++I) {
      const Code Text = TokensOf(E->getArg(I));
      Passed.push_back(I < Names.size() ? Code(Names[I]) : Text);
      if (I < Names.size())
        Copies.push_back(c::statements("$0 = $1; ",
                                       declare(F->getParamDecl(I)->getType(),
                                               Names[I], F->getASTContext()),
                                       Text));
    }
    Edits.emplace_back(Tokens.rangeOf(E->getSourceRange()),
                       c::quote("({ $0$1$2; })", c::paste(Copies),
                                c::paste(Checks),
                                c::call(TokensOf(E->getCallee()), Passed)));
  };
  for (const Decl *D : reachedFrom(Entry))
    forEachVisited(D->getBody(), CheckCall);
  return Unchecked;
}

} // namespace transver
