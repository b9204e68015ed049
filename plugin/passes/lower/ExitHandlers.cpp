//===- ExitHandlers.cpp - Calling exit handlers explicitly ----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// For verifiers that do not model `atexit`, the program is rewritten to run its
// exit handlers itself. `atexit` and its variants store the handler in a table,
// and `exit` calls the handlers in reverse order. A new `main` calls the
// original one and then runs the handlers. `_Exit`, `abort` and the error
// function still skip them.
//
// The new `main` also calls `constructor` functions first, and registers
// `destructor` functions as the first handlers, so that they run last.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "shared/code/Fixed.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/StringSwitch.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the name suffix of the generated function that replaces the library
/// function \p Name, or null if \p Name is not replaced. `exit` is replaced
/// only if the program has ordinary exit handlers (\p HasPlain), and
/// `quick_exit` only if it has `at_quick_exit` handlers (\p HasQuick).
const char *getReplacement(StringRef Name, bool HasPlain, bool HasQuick) {
  return llvm::StringSwitch<const char *>(Name)
      .Case("atexit", "atexit")
      .Case("on_exit", "on_exit")
      .Case("at_quick_exit", "at_quick_exit")
      .Case("exit", HasPlain ? "exit" : nullptr)
      .Case("quick_exit", HasQuick ? "quick_exit" : nullptr)
      .Default(nullptr);
}

class HandlerFinder : public Visitor {
public:
  bool VisitFunctionDecl(FunctionDecl *F) override {
    if (F->isMain())
      Mains.push_back(F);
    note(F, F->getAttr<ConstructorAttr>(), Constructors);
    note(F, F->getAttr<DestructorAttr>(), Destructors);
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
    if (!F || !F->getIdentifier())
      return true;
    if (F->isMain())
      MainUses.push_back(E);
    if (F->hasBody())
      return true;
    LibraryUses.push_back(E);
    HasFull |= F->getName() == "on_exit";
    HasPlain |= HasFull || F->getName() == "atexit";
    HasQuick |= F->getName() == "at_quick_exit";
    if (has(*F, Trait::ExitsThread))
      ThreadExit = E;
    return true;
  }

  llvm::SmallVector<const FunctionDecl *, 2> Mains;
  std::vector<const DeclRefExpr *> MainUses, LibraryUses;
  const DeclRefExpr *ThreadExit = nullptr;
  bool HasPlain = false, HasFull = false, HasQuick = false;

  /// A constructor or destructor function with its priority.
  struct InitFunction {
    const FunctionDecl *F;
    int Priority;
  };
  std::vector<InitFunction> Constructors, Destructors;
  /// The `constructor` and `destructor` attributes.
  std::vector<const Attr *> Attributes;

private:
  template <typename T>
  void note(const FunctionDecl *F, const T *A,
            std::vector<InitFunction> &Into) {
    if (!A || A->isInherited())
      return;
    Attributes.push_back(A);
    if (llvm::none_of(Into, [&](const InitFunction &Known) {
          return Known.F->getCanonicalDecl() == F->getCanonicalDecl();
        }))
      Into.push_back({F->getDefinition() ? F->getDefinition() : F,
                      compat::priorityOf(*A, F->getASTContext())});
  }
};

constexpr c::Fixed HandlersText{
#include "transver/handlers.inc"
};

class HandlerWriter {
public:
  explicit HandlerWriter(LoweredUnit &Unit) : Unit(Unit) {}

  void run() {
    HandlerFinder Found;
    Found.TraverseDecl(Unit.Context.getTranslationUnitDecl());
    // A verifier that does not model exit handlers may still support
    // constructor functions without a priority, so those alone do not require
    // the rewrite.
    const bool HasPriority = llvm::any_of(
        Found.Constructors, [](const HandlerFinder::InitFunction &Each) {
          return Each.Priority != ConstructorAttr::DefaultPriority;
        });
    Found.HasPlain |= HasPriority || !Found.Destructors.empty() ||
                      Unit.Opts.Avoids & AvoidConstructors;
    if (!Found.HasPlain && !Found.HasQuick)
      return;
    Stem = Unit.Fresh.fresh(HandlersStem);
    for (const DeclRefExpr *E : Found.LibraryUses)
      if (const char *Own = getReplacement(E->getDecl()->getName(),
                                           Found.HasPlain, Found.HasQuick))
        rename(*E, Stem + "_" + Own);
    Unit.Prologue.append(named("declarations"));
    if (Found.HasPlain) {
      define(Found.HasFull ? "full" : "plain", "exit");
      callMain(Found);
      // Exit handlers must also run when the last thread exits. Only the pass
      // that translates threads to sequential code detects that, so report a
      // caveat if that pass is disabled.
      if (Found.ThreadExit && !(Unit.Opts.Avoids & AvoidThreads))
        Unit.keep(Found.ThreadExit->getLocation(),
                  "the last thread may end here",
                  "exit handlers are not run in that case", Unlowered::Unsound);
    }
    if (Found.HasQuick)
      define("quick", "quick_exit");
  }

private:
  Codes named(StringRef Part) const {
    return HandlersText.lines(Part, {{"EXIT", Stem}, {"FULL", Stem}});
  }

  void rename(const DeclRefExpr &E, const Code &Name) {
    if (TokenRange Range = Unit.rangeOf(E); !Range.empty())
      Unit.Edits.replace(Range, Name);
  }

  /// Appends the section \p Part of the C template handlers.c to the output.
  /// Also declares \p Called, the library function that the section calls,
  /// unless the program already declares it.
  void define(StringRef Part, StringRef Called) {
    if (lookupGlobal(Called, Unit.Context).empty())
      Unit.Epilogue.append(named(Called));
    Unit.Epilogue.append(named(Part));
  }

  /// Renames the program's `main`, and defines a new `main` that calls the
  /// renamed function and then runs the exit handlers.
  void callMain(const HandlerFinder &Found) {
    const FunctionDecl *Main = nullptr;
    const Code Own = Stem + "_main";
    for (const FunctionDecl *F : Found.Mains) {
      TokenIndex Name = Unit.Tokens.indexOf(F->getLocation());
      if (Name == Unit.Tokens.size())
        return;
      Unit.Edits.replace({Name, Name + 1}, Own);
      if (F->doesThisDeclarationHaveABody())
        Main = F;
    }
    for (const DeclRefExpr *E : Found.MainUses)
      rename(*E, Own);
    if (!Main)
      return;
    Codes Parameters, Arguments;
    const char *Names[] = {"argc", "argv", "envp"};
    for (unsigned I = 0; I < Main->getNumParams() && I < std::size(Names);
         ++I) {
      Parameters.push_back(transver::declare(Main->getParamDecl(I)->getType(),
                                             Names[I], Unit.Context));
      Arguments.push_back(Names[I]);
    }
    Codes Steps = buildInitCalls(Found);
    Steps.push_back(c::quote(Main->getReturnType()->isVoidType()
                                 ? "$0; int status = 0"
                                 : "int status = $0",
                             c::call(Own, Arguments)));
    Unit.Epilogue.push_back(
        c::statements("int main($0) { $1 $2_run(status); return status; }",
                      Parameters.empty() ? "void" : c::list(Parameters),
                      c::statement(c::sequence(Steps)), Stem));
  }

  /// Returns the statements that register the destructor functions as exit
  /// handlers and call the constructor functions. Also removes the
  /// `constructor` and `destructor` attributes from the program.
  Codes buildInitCalls(const HandlerFinder &Found) {
    for (const Attr *A : Found.Attributes)
      if (TokenRange Range = Unit.Tokens.rangeOf(A->getRange()); !Range.empty())
        Unit.Edits.replace(Range, "__unused__");
    // Constructors run in order of increasing priority, and destructors in the
    // opposite order. Both lists are sorted the same way, because exit handlers
    // run in the reverse order of their registration.
    const auto InOrder = [](std::vector<HandlerFinder::InitFunction> All) {
      llvm::sort(All, [](const HandlerFinder::InitFunction &A,
                         const HandlerFinder::InitFunction &B) {
        return std::pair(A.Priority, A.F->getLocation().getRawEncoding()) <
               std::pair(B.Priority, B.F->getLocation().getRawEncoding());
      });
      return All;
    };
    Codes Calls;
    for (const HandlerFinder::InitFunction &Each : InOrder(Found.Destructors))
      Calls.push_back(c::quote("$0_atexit($1)", Stem, Each.F->getName()));
    for (const HandlerFinder::InitFunction &Each : InOrder(Found.Constructors))
      Calls.push_back(c::call(Each.F->getName()));
    return Calls;
  }

  LoweredUnit &Unit;
  std::string Stem;
};

} // namespace

bool hasConstructors(ASTContext &Context) {
  bool Has = false;
  for (const FunctionDecl *F : fileScopeDecls<FunctionDecl>(Context))
    if (F->hasAttr<ConstructorAttr>() || F->hasAttr<DestructorAttr>()) {
      if (F->getNumParams() || !F->getReturnType()->isVoidType())
        return false;
      Has |= F->hasAttr<ConstructorAttr>();
    }
  const FunctionDecl *Main = functionNamed("main", Context);
  return Has && Main && Main->hasBody();
}

void runHandlers(LoweredUnit &Unit) { HandlerWriter(Unit).run(); }

} // namespace transver
