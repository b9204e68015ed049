//===- UninitializedInputs.cpp - Uninitialized variables as inputs --------===//
// SPDX-License-Identifier: Apache-2.0
//
// Verifiers give an uninitialized variable an arbitrary value, whereas a native
// execution reads whatever was on the stack. To make counterexamples
// replayable, such a variable is initialized with a nondeterministic input.
//
//===----------------------------------------------------------------------===//

#include "passes/link/Rewrites.h"
#include "support/Inputs.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "clang/AST/Attr.h"
#include "clang/Analysis/Analyses/UninitializedValues.h"
#include "clang/Analysis/AnalysisDeclContext.h"
#include "clang/Analysis/CFG.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {
namespace {

class Collector : public UninitVariablesHandler {
public:
  void handleUseOfUninitVariable(const VarDecl *V, const UninitUse &) override {
    Found.insert(V);
  }
  llvm::SetVector<const VarDecl *> Found;
};

void collect(const FunctionDecl &F, Collector &Into) {
  AnalysisDeclContext AC(nullptr, &F);
  // The analysis needs these expressions as separate CFG elements.
  CFG::BuildOptions &Options = AC.getCFGBuildOptions();
  Options.PruneTriviallyFalseEdges = true;
  for (Stmt::StmtClass Class :
       {Stmt::BinaryOperatorClass, Stmt::CompoundAssignOperatorClass,
        Stmt::BlockExprClass, Stmt::CStyleCastExprClass, Stmt::DeclRefExprClass,
        Stmt::ImplicitCastExprClass, Stmt::UnaryOperatorClass})
    Options.setAlwaysAdd(Class);
  UninitVariablesAnalysisStats Stats = {};
  if (CFG *Graph = AC.getCFG())
    runUninitializedVariablesAnalysis(F, *Graph, AC, Into, Stats);
}

/// Whether the unit declares \p Name as anything but a function that takes no
/// arguments and returns \p T.
bool hasConflictingDecl(StringRef Name, QualType T, const ASTContext &Context) {
  return llvm::any_of(lookupGlobal(Name, Context), [&](const NamedDecl *D) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    return !F || !Context.hasSameUnqualifiedType(F->getReturnType(), T) ||
           F->getNumParams();
  });
}

/// Returns the type of the input with which to initialize \p V, or a null type
/// if \p V must be left alone.
QualType getInputType(const VarDecl &V) {
  if (V.getType().isConstQualified() || V.hasAttr<AsmLabelAttr>())
    return {};
  QualType T = V.getType().getCanonicalType().getAtomicUnqualifiedType();
  if (const auto *Enum = dyn_cast_or_null<EnumDecl>(
          // A local enum type is not visible where the helper is defined.
          T->getAsTagDecl()))
    T = Enum->getIntegerType();
  return T;
}

} // namespace

void initializeWithInputs(RewrittenUnit &Unit) {
  const ASTContext &Context = Unit.Context;
  Collector Uninitialized;
  for (const FunctionDecl *F : definedFunctions(Context))
    collect(*F, Uninitialized);
  Initializers &All = Unit.Program.AddedInitializers;
  for (const VarDecl *V : Uninitialized.Found) {
    const QualType T = getInputType(*V);
    const StringRef Input = T.isNull() ? StringRef() : inputName(T);
    const std::string InputFunction = ("__VERIFIER_nondet_" + Input).str();
    if (Input.empty() || hasConflictingDecl(InputFunction, T, Context))
      continue;
    const std::string Name = "__model_" + V->getNameAsString() + "_" +
                             std::to_string(All.size() + 1);
    Unit.addHelper("=" + V->getName(), "unset",
                   {{"TYPE", typeName(T, Context)},
                    {"INPUT", InputFunction},
                    {"UNSET", Name}});
    All.emplace_back(V, c::call(Name));
  }
}

} // namespace transver
