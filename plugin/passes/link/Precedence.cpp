//===- Precedence.cpp - The user's definitions win in CBMC ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/Precedence.h"
#include "support/Compat.h"
#include "support/Types.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

/// Returns a type to which \p T converts without loss, and which differs from it for CBMC.
static Code widerThan(QualType T, bool IsModel) {
  return T->isVoidType() ? Code(IsModel ? "short" : "int")
         : T->isPointerType()
             ? c::quote("struct __transver_$0 *", IsModel ? "model" : "own")
         : T->isIntegerType()
             ? c::quote("signed __CPROVER_bitvector[$0]", 129u + IsModel)
         : T->isRealFloatingType()
             ? c::quote("__CPROVER_floatbv[$0][120]", 160u + IsModel)
             : Code();
}

/// Returns a declaration that gives the function \p Name of the canonical \p Type other parameters, if it has any.
static Code redeclare(StringRef Name, StringRef Type) {
  auto [Result, Rest] = Type.split(" __attribute__").first.split('(');
  if (!Rest.consume_back(")") || Rest.empty() || Rest == "void" ||
      Rest[0] == '*')
    return {};
  Codes Parameters;
  int Depth = 0;
  for (const StringRef Part : llvm::split(Rest, ',')) {
    if (!Depth)
      Parameters.push_back(Part.trim() == "..."
                               ? Code("...")
                               : Code("struct __transver_model *"));
    Depth += Part.count('(') - Part.count(')');
  }
  return c::quote("#undef $0\n$1 $0($2) __CPROVER_requires(1);\n", Name, Result,
                  c::list(Parameters));
}

/// Returns a function \p Name with the parameters of \p F, which converts the result of \p Callee to \p Result.
static Code forwarder(const FunctionDecl &F, const Code &Result,
                      const Code &Name, const Code &Callee) {
  Codes Parameters, Arguments;
  for (const ParmVarDecl *P : F.parameters()) {
    Arguments.push_back(c::quote("__transver_$0", Arguments.size()));
    Parameters.push_back(
        declare(P->getType(), Arguments.back().str(), F.getASTContext()));
  }
  const Code Call = c::call(Callee, Arguments);
  return c::quote("$0 $1($2) { return ($0)($3$4); }\n", Result, Name,
                  Parameters.empty() ? "void" : c::list(Parameters), Call,
                  F.getReturnType()->isVoidType() ? ", 0" : "");
}

/// A renamed member would make its struct differ from that of other units.
static bool hasMemberNamed(const DeclContext &Scope,
                           const IdentifierInfo *Name) {
  return llvm::any_of(Scope.decls(), [&](const Decl *D) {
    const auto *Field = dyn_cast<FieldDecl>(D);
    return Field ? Field->getIdentifier() == Name
                 : isa<RecordDecl>(D) &&
                       hasMemberNamed(*cast<RecordDecl>(D), Name);
  });
}

bool Precedence::canRename(const FunctionDecl &F) const {
  const QualType Result = F.getReturnType();
  return !F.isVariadic() && F.hasPrototype() && !F.isImplicit() &&
         !F.hasAttr<AsmLabelAttr>() && !Result->isFunctionPointerType() &&
         !widerThan(Result, false).empty() &&
         !PP.getIdentifierInfo(F.getName())->hadMacroDefinition() &&
         !hasMemberNamed(*F.getTranslationUnitDecl(), F.getIdentifier());
}

void Precedence::addModel(StringRef Name, StringRef Type,
                          const FunctionDecl *Used, bool IsAddressTaken) {
  if (compat::startsWith(Name, "__"))
    return;
  if (const Code Redeclared = redeclare(Name, Type);
      !Redeclared.empty() && !IsAddressTaken)
    return Contracts.push_back(Redeclared);
  if (!Used || !canRename(*Used))
    return;
  const Code Call = c::quote("__transver_call_$0", Name),
             Model = c::quote("__transver_model_$0", Name);
  const QualType Result = Used->getReturnType();
  Heading.push_back(c::quote("#define $0 $1\n", Name, Call));
  Before.push_back(c::quote(
      "#ifdef $0\n#undef $0\n#define $0 $2\n__typeof__($1) $2;\n#endif\n", Name,
      Call, Model));
  After.push_back(c::quote(
      "#ifdef $0\n#undef $0\n__attribute__((weak)) $1__attribute__((weak)) "
      "$2#endif\n",
      Name, forwarder(*Used, widerThan(Result, true), Name, Model),
      forwarder(*Used, typeName(Result, Used->getASTContext()), Call, Name)));
}

void Precedence::addDefinition(const FunctionDecl &F) {
  const StringRef Name = F.getName();
  if (!canRename(F))
    return;
  const Code Own = c::quote("__transver_own_$0", Name);
  Heading.push_back(c::quote("#define $0 $1\n", Name, Own));
  After.push_back(
      c::quote("#ifdef $0\n#undef $0\n$1#endif\n", Name,
               forwarder(F, widerThan(F.getReturnType(), false), Name, Own)));
}

std::string Precedence::heading() const {
  return Heading.empty()
             ? ""
             : c::quote("#ifdef __CPROVER__\n$0#endif\n", c::paste(Heading))
                   .str();
}

std::string Precedence::around(StringRef Companion) const {
  std::string Text = c::paste(Before).str() + Companion.str();
  if (!After.empty() || !Contracts.empty())
    Text += "struct __transver_model;\n" + c::paste(After).str();
  // Among goto binaries `weak` works, and the user may have a contract of the same name.
  if (!Contracts.empty())
    Text +=
        "#ifndef __TRANSVER_GOTO_CC\n" + c::paste(Contracts).str() + "#endif\n";
  return Text;
}

} // namespace transver
