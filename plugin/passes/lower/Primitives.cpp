//===- Primitives.cpp - Verifier-specific primitives ----------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Woven code calls the undefined functions `reach_error()`,
// `__VERIFIER_assume(c)` and `__VERIFIER_nondet_T()`. For a verifier that does
// not recognize them, this pass adds definitions from the profile table
// (shared/Profile.cpp). They match the program's declarations, and the
// program's own definitions are kept.
//
//===----------------------------------------------------------------------===//

#include "analysis/races/Races.h"
#include "passes/lower/Pass.h"
#include "support/Compat.h"
#include "support/Inputs.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {
namespace {

constexpr const char *Assume = "__VERIFIER_assume", *Error = "reach_error",
                     *NondetPrefix = "__VERIFIER_nondet_";

/// Returns true if \p Name ends the program without running `atexit` handlers.
/// Verifiers model `exit`, but not these functions.
bool exitsImmediately(StringRef Name) {
  return libraryTable().has(Name, Trait::SkipsAtexit);
}

/// Returns the signature of \p F as declared, with its parameter named `c`.
Code heading(const FunctionDecl &F, const ASTContext &Context) {
  Codes Parameters;
  for (const ParmVarDecl *P : F.parameters())
    Parameters.push_back(transver::declare(P->getType(), "c", Context));
  std::string Text =
      c::call(F.getName(), F.param_empty() ? Codes{"void"} : Parameters).str();
  PrintingPolicy Policy = Context.getPrintingPolicy();
  Policy.Bool = false;
  F.getReturnType().getAsStringInternal(Text, Policy);
  return Text;
}

/// Collects the last declaration of each verifier primitive (such as
/// `reach_error`), the calls of `__VERIFIER_assume` that are whole statements,
/// and the references to the function that tests whether a pointer is valid.
class PrimitiveFinder : public Visitor {
public:
  bool VisitFunctionDecl(FunctionDecl *F) override {
    if (!F->getIdentifier() || !F->isExternallyVisible())
      return true;
    StringRef Name = F->getName();
    if (Name != Assume && Name != Error && !exitsImmediately(Name) &&
        !compat::startsWith(Name, NondetPrefix))
      return true;
    Functions.insert(F->getMostRecentDecl());
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    if (isa<Expr>(S))
      return true;
    for (const Stmt *Child : S->children()) {
      const auto *Call = dyn_cast_or_null<CallExpr>(Child);
      const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
      if (F && F->getIdentifier() && F->getName() == Assume &&
          Call->getNumArgs() == 1 && isStatementOf(Call, S))
        Assumptions.push_back(Call);
    }
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
    if (F && F->getIdentifier() && F->getName() == ValidMemory)
      ValidityTests.push_back(E);
    return true;
  }
  llvm::SetVector<const FunctionDecl *> Functions;
  std::vector<const CallExpr *> Assumptions;
  std::vector<const DeclRefExpr *> ValidityTests;
};

class PrimitiveWriter {
public:
  explicit PrimitiveWriter(LoweredUnit &Unit) : Unit(Unit) {}

  void run() {
    PrimitiveFinder Found;
    Found.TraverseDecl(Unit.Context.getTranslationUnitDecl());
    for (const FunctionDecl *F : Found.Functions)
      if (F->getName() == Error)
        writeError(*F);
      else if (F->getName() == Assume)
        writeAssume(*F);
      else if (exitsImmediately(F->getName()))
        writeEnd(*F);
      else
        writeInput(*F);
    if (Prims.Valid)
      for (const DeclRefExpr *E : Found.ValidityTests)
        Unit.Edits.replace(Unit.rangeOf(*E), Prims.Valid);
    if (Prims.Stop)
      for (const CallExpr *Call : Found.Assumptions)
        guard(*Call);
    declare(/*TestsValidity=*/!Found.ValidityTests.empty());
    if (Prims.DeclaresInputs)
      renameOtherInputs();
  }

private:
  /// Renames input functions, such as `int nondet_bool(void)`, whose type
  /// conflicts with the verifier's built-in declaration.
  void renameOtherInputs() {
    for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
      const auto *F = dyn_cast<FunctionDecl>(D);
      StringRef Of = F && F == F->getMostRecentDecl() ? F->getName() : "";
      if ((Of.consume_front(NondetPrefix) || Of.consume_front("nondet_")) &&
          Of != "memory" && Of != inputName(F->getReturnType()))
        Unit.Prologue.push_back(
            c::quote("#define $0 $0_of_program", F->getName()));
    }
  }

  /// Declares those functions of the target verifier that the generated
  /// definitions call, unless the program has a conflicting declaration.
  void declare(bool TestsValidity) {
    SmallVector<StringRef, 8> Lines;
    StringRef(Prims.Declarations).split(Lines, '\n', -1, false);
    if (Prims.Valid)
      Lines.push_back(TestsValidity ? Prims.WithValid : Prims.WithoutValid);
    Code Comment;
    for (StringRef Line : Lines) {
      StringRef Name = Line.split('(').first.rsplit(' ').second;
      const auto Calls = [&](StringRef Form) { return Form.contains(Name); };
      if (compat::startsWith(Line, "#"))
        Unit.Prologue.push_back(Line);
      else if (compat::startsWith(Line, "/*"))
        Comment = Line;
      else if (llvm::any_of(UsedTemplates, Calls) && !isDeclared(Name))
        Unit.Prologue.push_back(c::list({Comment, Line}, "\n"));
    }
  }

  /// Returns true if the program declares \p Name in a way that conflicts with
  /// the verifier's function of that name. Also reports an error if the program
  /// declares \p Name as something other than a function.
  bool isDeclared(StringRef Name) const {
    for (const NamedDecl *D : lookupGlobal(Name, Unit.Context)) {
      const auto *F = dyn_cast<FunctionDecl>(D);
      if (!F)
        errorAt(Unit.Context.getDiagnostics(), D->getLocation(),
                "'%0' is not declared as a function, but the profile needs a "
                "function of that name")
            << Name;
      if (!F || (F->getLocation().isValid() && !F->isImplicit() &&
                 !F->getReturnType()->isVoidType()))
        return true;
    }
    return false;
  }

  /// Returns \p Form, a code template from the verifier's profile, with each
  /// `$LETTER` replaced by its entry in \p Values. Records the template as used,
  /// so that the functions it calls get declared.
  Code instantiate(StringRef Form,
                   ArrayRef<std::pair<char, Code>> Values = {}) {
    UsedTemplates.push_back(Form);
    Codes Parts;
    while (!Form.empty()) {
      auto [Before, Rest] = Form.split('$');
      Parts.push_back(Before);
      if (Rest.empty())
        break;
      for (const auto &[Letter, Value] : Values)
        if (Letter == Rest.front())
          Parts.push_back(Value);
      Form = Rest.drop_front();
    }
    return c::paste(Parts);
  }
  void define(const Code &Text) { Unit.Epilogue.push_back(Text); }

  void writeError(const FunctionDecl &F) {
    if (!Prims.Error)
      return;
    const FunctionDecl *Definition = nullptr;
    if (!F.hasBody(Definition)) {
      define(c::statements(F.getReturnType()->isVoidType()
                               ? "$0 { $1 }"
                               : "$0 { $1 for (;;) ; }",
                           heading(F, Unit.Context), instantiate(Prims.Error)));
      return;
    }
    // Any call of `reach_error` is a violation, even if the program defines the
    // function, so insert the verifier's error statement at the start of its
    // body.
    TokenIndex Brace =
        Unit.Tokens.indexOf(Definition->getBody()->getBeginLoc());
    if (Brace == Unit.Tokens.size())
      return;
    Unit.Edits.insertAfter(Brace, c::quote(" $0", instantiate(Prims.Error)));
  }

  void writeAssume(const FunctionDecl &F) {
    if ((!Prims.Assume && !Prims.Stop) || F.hasBody())
      return;
    const bool Fits =
        F.getNumParams() == 1 && F.getParamDecl(0)->getType()->isScalarType();
    if (!Fits && F.hasPrototype())
      return Unit.keep(F.getLocation(), "__VERIFIER_assume",
                       "it is not declared with exactly one scalar parameter");
    const Code Body =
        Prims.Assume ? instantiate(Prims.Assume, {{'C', "c"}})
                     : c::statements("{ if (!c) $0 }", instantiate(Prims.Stop));
    Code Head = heading(F, Unit.Context);
    // An implicit declaration gives the function the return type int.
    if (!Fits)
      Head = transver::declare(F.getReturnType(), "__VERIFIER_assume(int c)",
                               Unit.Context);
    define(c::statements(
        F.getReturnType()->isScalarType() ? "$0 { $1 return 0; }" : "$0 $1",
        Head, Body));
  }

  void writeEnd(const FunctionDecl &F) {
    if (!Prims.Assume || F.hasBody() || !F.isReferenced())
      return;
    define(c::statements("$0 $1", heading(F, Unit.Context),
                         instantiate(Prims.Assume, {{'C', 0}})));
  }

  /// Defines `void __VERIFIER_nondet_memory(void *block, size_t size)`. Returns
  /// false if \p F is a different function.
  bool writeMemory(const FunctionDecl &F) {
    if (F.getName() != "__VERIFIER_nondet_memory" || F.getNumParams() != 2 ||
        !F.getReturnType()->isVoidType() ||
        !F.getParamDecl(0)->getType()->isPointerType() ||
        !F.getParamDecl(1)->getType()->isIntegerType())
      return false;
    const Code Head = c::quote(
        "void __VERIFIER_nondet_memory($0, $1)",
        transver::declare(F.getParamDecl(0)->getType(), "block", Unit.Context),
        transver::declare(F.getParamDecl(1)->getType(), "size", Unit.Context));
    define(instantiate(Prims.NondetMemory, {{'N', "memory"}, {'F', Head}}));
    return true;
  }

  void writeInput(const FunctionDecl &F) {
    if (!Prims.Nondet || F.hasBody() || !F.isReferenced() || writeMemory(F))
      return;
    QualType Type = F.getReturnType();
    if (F.getNumParams() || !Type->isScalarType())
      return Unit.keep(F.getLocation(), F.getName(),
                       "it has parameters or does not return a scalar");
    StringRef Name = F.getName().drop_front(StringRef(NondetPrefix).size());
    bool IsBool = Type->isBooleanType();
    // Avoid a clash with a user function of the same name.
    std::string Suffix = Name.str();
    for (unsigned Number = 2; Unit.Fresh.isUsed("nondet_" + Suffix); ++Number)
      Suffix = (Name + "_" + std::to_string(Number)).str();
    define(instantiate(
        IsBool ? Prims.NondetBool : Prims.Nondet,
        {{'N', Suffix},
         {'O', Name.str()},
         {'T', IsBool ? std::string("_Bool") : typeName(Type, Unit.Context)},
         {'V', IsBool ? std::string("_Bool value")
                      : transver::declare(Type, "value", Unit.Context)},
         {'F', heading(F, Unit.Context)}}));
  }

  /// Rewrites `__VERIFIER_assume(c);` to `{ if (!(c)) STOP }`, where STOP is
  /// the verifier's statement for ending a path.
  void guard(const CallExpr &Call) {
    TokenRange All = Unit.rangeOf(Call),
               Argument = Unit.rangeOf(*Call.getArg(0));
    if (All.empty() || Argument.empty())
      return;
    if (All.End == Unit.Tokens.size() || !Unit.Tokens[All.End].is(tok::semi))
      return;
    ++All.End; // Include the `;`, because an `else` may follow.
    Unit.Edits.replace(All,
                       c::statements("{ if (!($0)) $1 }", c::tokens(Argument),
                                     instantiate(Prims.Stop)));
  }

  LoweredUnit &Unit;
  const Primitives &Prims = getProfileInfo(Unit.Opts.Prof).Syntax;
  std::vector<StringRef> UsedTemplates; ///< Those that were instantiated.
};

} // namespace

void writePrimitives(LoweredUnit &Unit) {
  // Outside of atomic sections, CBMC rejects such a write itself.
  if (Unit.Opts.Avoids & AvoidCBMCBugs && !(Unit.Opts.Avoids & AvoidThreads) &&
      mayWritePointerAtomically(Unit.Context)) {
    Unit.Again = !Unit.Repetition && numberSharedPointers(Unit);
    if (Unit.Again)
      return;
    const FunctionDecl *Main = functionNamed("main", Unit.Context);
    Unit.keep(Main ? Main->getLocation() : SourceLocation(),
              "an atomic section may change a shared pointer",
              "CBMC may overlook its new target", Unlowered::Unsound);
    Unit.Left.back().CausesFalseAlarms = true;
  }
  dropSurplusArguments(Unit);
  if (Unit.Opts.Avoids & AvoidLayouts)
    llvm::append_range(Unit.Epilogue, pinLayouts(Unit));
  if (Unit.Opts.Avoids & AvoidCBMCBugs)
    if (const char *Refused = applyCBMCWorkarounds(Unit))
      Unit.Epilogue.push_back(refusalOf(Refused));
  PrimitiveWriter(Unit).run();
}

} // namespace transver
