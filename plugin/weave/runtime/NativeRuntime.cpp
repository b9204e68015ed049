//===- NativeRuntime.cpp - Runtime of the native profile ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/runtime/NativeRuntime.h"
#include "support/Compat.h"
#include "shared/code/Fixed.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "weave/unit/UnitWeave.h"
#include "clang/AST/Decl.h"
#include "llvm/ADT/MapVector.h"

using namespace clang;

namespace transver {
namespace {

constexpr c::Fixed NativeC{
#include "transver/native.inc"
};

/// The attributes for a function of the generated runtime. They make it a weak
/// symbol that can be overridden, and exempt it from the compiler's function
/// instrumentation.
constexpr const char *Weak =
    "__attribute__((weak, visibility(\"default\"), noinline, cold, "
    "no_instrument_function))";

Code nativePart(StringRef Part, const ASTContext &Context) {
  const auto IfBare = [&](const char *Text) {
    return Context.getLangOpts().Freestanding ? Text : "";
  };
  return NativeC.part(Part, {{"WEAK", Weak},
                             {"SHARED", WeakVariable},
                             {"OPTIONAL", IfBare("__attribute__((weak))")},
                             {"IFWRITE", IfBare("if (__transver_rt_write)")},
                             {"IFGETENV", IfBare("if (__transver_rt_getenv)")},
                             {"IFABORT", IfBare("if (__transver_rt_abort)")}});
}

/// The signature of a runtime function that helps explain a violation
/// (utils/runtime/replay/explain.h). The parameters are named a, b, and so on. In
/// Parameters, `$0` stands for `long long` and `$1` for `unsigned long long`.
struct ExplainFunction {
  const char *Result, *Name, *Parameters;
};
constexpr ExplainFunction ExplainFunctions[] = {
    {"int", "explain",
     "const char *a, int b, int c, const char *d, const char *e"},
    {"void", "note", "const char *a, int b, int c, const char *d"},
    {"void", "value_signed", "const char *a, $0 b"},
    {"void", "value_unsigned", "const char *a, $1 b"},
    {"void", "value_wide", "const char *a, int b, $1 c, $1 d"},
    {"void", "value_double", "const char *a, double b"},
    {"void", "value_pointer", "const char *a, const volatile void *b"},
    {"void", "assigned",
     "const char *a, const char *b, const char *c, int d, int e"},
    {"void", "entered",
     "const char *a, const char *b, const char *c, int d, int e"},
    {"void", "saved", "const char *a, const char *b, int c, int d"},
    {"void", "added",
     "const char *a, const char *b, $1 c, $1 d, const char *e, "
     "int f, int g"},
    {"void", "removed",
     "const char *a, const char *b, $1 c, const char *d, int e, int f"},
    {"void", "asked", "$1 a"},
    {"void", "round", "const char *a"},
    {"void", "step",
     "const char *a, int b, int c, const char *d, const char *e, "
     "const char *f"},
};

/// Returns declarations of the runtime functions that explain a violation. If
/// \p Defined is true, the functions that the unit does not define get weak,
/// empty definitions instead.
Code explainFunctions(bool Defined, const ASTContext &Context) {
  Codes Lines;
  if (!Context.getLangOpts().C99)
    Lines.push_back(nativePart("integers", Context));
  for (const ExplainFunction &F : ExplainFunctions) {
    const std::string Name = std::string("__transver_") + F.Name;
    const Code Head =
        c::quote("$0 $1($2)", F.Result, Name,
                 c::quote(F.Parameters, explainInteger(true, Context),
                          explainInteger(false, Context)));
    const FunctionDecl *Existing = functionNamed(Name, Context);
    if (!Defined || (Existing && Existing->isDefined())) {
      Lines.push_back(c::statements("extern $0;", Head));
      continue;
    }
    Codes Steps;
    for (size_t I = 0; I <= StringRef(F.Parameters).count(','); ++I)
      Steps.push_back(c::cast("void", std::string(1, char('a' + I))));
    if (StringRef(F.Result) == "int")
      Steps.push_back("return 0");
    Lines.push_back(c::list({Weak, Head, c::braces(c::sequence(Steps))}, " "));
  }
  return c::list(Lines, "\n");
}


} // namespace

void reserveExplainNames(Names &Fresh) {
  for (const ExplainFunction &F : ExplainFunctions)
    Fresh.fresh(F.Name);
}

const char *explainInteger(bool Signed, const ASTContext &Context) {
  if (!Context.getLangOpts().C99)
    return Signed ? "__transver_signed" : "__transver_unsigned";
  return Signed ? "long long" : "unsigned long long";
}

Code explainDeclarations(const ASTContext &Context) {
  return explainFunctions(/*Defined=*/false, Context);
}

bool listsWovenSymbols(const ASTContext &Context) {
  return lookupGlobal("__transver_violation", Context).find_first<VarDecl>();
}

bool isUndefined(StringRef Name, const ASTContext &Context) {
  const FunctionDecl *F = functionNamed(Name, Context);
  return F && !F->isDefined() && F->isReferenced();
}

void addNativeRuntime(const RuntimeParts &Used, const ASTContext &Context,
                      const Names &Fresh, std::vector<std::string> &Prologue,
                      std::vector<std::string> &Epilogue) {
  if (Used.Error)
    Prologue.push_back(nativePart("error", Context).str());
  if (Used.Explain)
    Prologue.push_back(explainFunctions(/*Defined=*/true, Context).str());
  if (Used.Choose) {
    const FunctionDecl *Choose = functionNamed(ChooseFunction, Context);
    Prologue.push_back(nativePart("unchosen", Context).str());
    Prologue.push_back(Choose && Choose->isDefined()
                           ? "extern int __transver_choose(void);"
                           : nativePart("choose", Context).str());
  }
  if (Used.Error && Used.Monitor)
    Prologue.push_back(nativePart("monitor", Context).str());
  if (Used.Error && Used.Choose && Used.Configurations)
    Prologue.push_back(nativePart("configurations", Context).str());
  constexpr const char *Assume = "__VERIFIER_assume";
  bool NeedsExit = false;
  llvm::MapVector<StringRef, const FunctionDecl *> Last;
  for (const FunctionDecl *F : fileScopeDecls<FunctionDecl>(Context)) {
    if (!F->getIdentifier() || Fresh.isRenamed(F->getName()) ||
        !F->isExternallyVisible())
      continue;
    if (F->getName() == Assume ||
        compat::startsWith(F->getName(), "__VERIFIER_nondet_"))
      Last[F->getName()] = F;
  }
  const Code Ends =
      c::statements(Context.getLangOpts().Freestanding
                        ? "if (!__transver_p0) { if (__transver_rt__exit) "
                          "__transver_rt__exit(0); "
                          "__builtin_trap(); }"
                        : "if (!__transver_p0) __transver_rt__exit(0);");
  for (const auto &[Name, Declared] : Last) {
    const FunctionDecl &F = *Declared;
    const QualType Result = F.getReturnType();
    const bool IsAssume = Name == Assume;
    // A stub can return only 0 or nothing.
    if (F.isDefined() || !(Result->isVoidType() || Result->isScalarType()) ||
        (!F.isReferenced() && !(IsAssume && Used.Assume)))
      continue;
    if (IsAssume && F.hasPrototype() &&
        (F.getNumParams() != 1 ||
         !F.getParamDecl(0)->getType()->isScalarType()))
      continue;
    NeedsExit |= IsAssume;
    const Code Body =
        c::sequence({IsAssume ? Ends : Code(),
                     Result->isVoidType() ? "" : "return 0"});
    const Code Defined = defineAsDeclared(
        F, Name, Body, IsAssume ? "int __transver_p0" : "void");
    Epilogue.push_back(Fresh.renamed(c::list({Weak, Defined}, " ").str()));
  }
  if (Used.Assume && !Last.count(Assume)) {
    NeedsExit = true;
    Epilogue.push_back(c::statements("$0 void $1(int __transver_p0) { $2 }",
                                     Weak, Assume, Ends)
                           .str());
  }
  if (NeedsExit)
    Epilogue.insert(Epilogue.begin(),
                    c::quote("$0\n", nativePart("exit", Context)).str());
}

} // namespace transver
