//===- SharedHandlers.cpp - Exit handlers of several units ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/SharedHandlers.h"
#include "shared/code/Fixed.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "weave/runtime/NativeRuntime.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

constexpr c::Fixed SharedHandlersC{
#include "transver/shared-handlers.inc"
};

SharedHandlers::SharedHandlers(UnitWeave &Unit, UnitCFAs &CFAs)
    : Unit(Unit), CallsMain(CFAs.CallsMain) {
  CFAs.HasExitHandlers = false;
  redirectRegistrations(Normal);
  redirectRegistrations(Quick);
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls())
    if (D->hasAttr<DestructorAttr>())
      redirectDestructor(*cast<FunctionDecl>(D));
}

const NamedDecl *SharedHandlers::findUnsupported(const ASTContext &Context) {
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (F && F->isMain())
      for (const Decl *Local : F->decls())
        if (const auto *Cleanup = Local->getAttr<CleanupAttr>())
          return Cleanup->getFunctionDecl();
    if (F && F->isReferenced() && !F->hasBody() &&
        (has(*F, Trait::ExitsThread) ||
         (has(*F, Trait::RegistersExitHandler) &&
          F->getName() != Normal.Register && F->getName() != Quick.Register)))
      return F;
  }
  return nullptr;
}

Code SharedHandlers::define(const List &L, StringRef Part, Codes &To) {
  // C guarantees 32 handlers.
  constexpr unsigned MaxHandlers = 64;
  const std::string Stem = std::string("__transver_") + L.Register,
                    Function = Stem + "_" + Part.str();
  if (Defined.insert(Function).second)
    To.push_back(Unit.unroll(
        SharedHandlersC.part(
            Part, {{"LIST", Stem},
                   {"WEAK", WeakVariable},
                   {"ROOM", MaxHandlers},
                   // A constant lets symbolic execution skip the empty slots.
                   {"TOP", Unit.Opts.mayUseMacros() ? Code(MaxHandlers - 1)
                                                    : Code(Stem + "_count")},
                   {"REGISTER", L.Register},
                   {"EXIT", L.Exit}}),
        MaxHandlers));
  return Function;
}

Code SharedHandlers::defineAdd(const List &L) {
  if (!llvm::is_contained(Unit.End.Registers, L.Register))
    Unit.End.Registers.push_back(L.Register);
  define(L, "run", Prologue);
  return define(L, "add", Prologue);
}

void SharedHandlers::redirectRegistrations(const List &L) {
  const FunctionDecl *F = functionNamed(L.Register, Unit.Context);
  if (!F || !F->isReferenced() || F->hasBody())
    return;
  llvm::SetVector<const DeclRefExpr *> Uses;
  forEachVisited(Unit.Context.getTranslationUnitDecl(), [&](const Stmt *S) {
    if (declaresSameEntity(declOf<Decl>(S), F))
      Uses.insert(cast<DeclRefExpr>(S));
  });
  for (const DeclRefExpr *E : Uses)
    if (const TokenIndex At = Unit.Tokens.indexOf(E->getLocation());
        At != Unit.Tokens.size()) {
      const Code Add = defineAdd(L);
      Unit.Edits.replace({At, At + 1}, Add);
      Unit.Fresh.rename(At, Add.str());
    }
}

void SharedHandlers::redirectDestructor(const FunctionDecl &F) {
  const auto &Attribute = *F.getAttr<DestructorAttr>();
  if (const TokenRange Range = Unit.Tokens.rangeOf(Attribute.getRange());
      !Range.empty() && !Unit.Edits.isReplaced(Range))
    Unit.Edits.replace(Range, "__unused__");
  if (!F.doesThisDeclarationHaveABody())
    return;
  defineAdd(Normal);
  // Destructors run in the reverse order of constructors with their priorities.
  const int Priority = compat::priorityOf(Attribute, Unit.Context);
  Epilogue.push_back(c::statements(
      "__attribute__((constructor$0)) static void $1(void) {\n  $2((void "
      "(*)(void))$3);\n}",
      Priority == DestructorAttr::DefaultPriority ? Code()
                                                  : c::parens(Priority),
      Unit.Fresh.fresh("register_" + F.getNameAsString()),
      define(Normal, "add_destructor", Prologue),
      Unit.Fresh.renamed(F.getNameAsString())));
}

std::function<Code(const OperandText &)>
SharedHandlers::runBefore(const Site &End, const List &L) {
  const auto *Call = End.E->Op.K == Operation::Kind::Call
                         ? cast<CallExpr>(End.E->Op.Node)
                         : nullptr;
  if (Call && !Call->getDirectCallee()) {
    if (!llvm::is_contained(End.Reactions[0].Alternatives[0].Guards, L.Exit))
      return nullptr;
    define(L, "run", Prologue);
    define(L, "declare_run_before", Prologue);
    return [Call,
            Run = define(L, "run_before", Epilogue)](const OperandText &Text) {
      return c::call(Run, c::cast("void (*)(void)", Text(Call->getCallee())));
    };
  }
  if ((Call ? Call->getDirectCallee()->getName() : Normal.Exit) != L.Exit)
    return nullptr;
  Code Run = c::call(define(L, "run", Prologue));
  if (!Call && CallsMain)
    Run = c::quote("($0 == 1 ? $1 : (void)0)", Unit.End.MainDepth, Run);
  return [Run](const OperandText &) { return Run; };
}

/// Returns true if \p S, a site in \p F, may react to the end of the program.
/// CPAchecker's automata have no separate sites for that.
static bool mayReactToEnd(const Site &S, const FunctionDecl &F) {
  const Operation::Kind K = S.E->Op.K;
  if (S.AtProgramEnd)
    return true;
  if (!S.Before ||
      (K == Operation::Kind::FunctionReturn ? !F.isMain()
                                            : K != Operation::Kind::Call))
    return false;
  return S.anyAlternative([](const Alternative &Alt) {
    return mentions(*Alt.T->When, Trigger::Kind::Exit);
  });
}

void SharedHandlers::prepare(const FunctionDecl &F, std::vector<Site> &Sites) {
  const Edge *Done = nullptr;
  for (size_t I = 0; I < Sites.size(); ++I) {
    if (!mayReactToEnd(Sites[I], F) || Sites[I].E == Done)
      continue;
    Done = Sites[I].E;
    for (const List &L : {Normal, Quick})
      if (const auto Run = runBefore(Sites[I], L))
        Sites.insert(Sites.begin() + I++,
                     Site::upkeep(*Done, /*Before=*/true, Run));
  }
}

} // namespace transver
