//===- ShapeAnalysis.cpp - Whole-program shape analysis -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/ShapeAnalysis.h"
#include "engines/shapes/Interpreter.h"
#include "engines/shapes/abstraction/Fold.h"
#include "engines/shapes/abstraction/GarbageCollect.h"
#include "engines/shapes/abstraction/Summarize.h"
#include "engines/shapes/transfer/Alignment.h"
#include "engines/shapes/transfer/MemoryAccess.h"
#include "engines/shapes/transfer/Objects.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "clang/AST/Attr.h"
#include "llvm/Support/JSON.h"

using namespace clang;

namespace transver::shape {

/// Returns the definition of `main`. Abandons the analysis and returns null if
/// there is no definition, or if code that `main` does not call may run, such
/// as a constructor.
static const FunctionDecl *findMain(ShapeContext &Ctx) {
  const FunctionDecl *Main = nullptr;
  for (const Decl *D : Ctx.AST.getTranslationUnitDecl()->decls()) {
    Ctx.CurrentLoc = D->getLocation();
    if (D->hasAttr<ConstructorAttr>() || D->hasAttr<DestructorAttr>() ||
        D->hasAttr<SectionAttr>() || D->hasAttr<IFuncAttr>() ||
        isa<FileScopeAsmDecl>(D))
      Ctx.giveUp("unsupported: constructor, destructor, section or ifunc "
                 "attribute, or file-scope assembly");
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && F->isMain() && F->doesThisDeclarationHaveABody())
      Main = F;
  }
  Ctx.CurrentLoc = Main ? Main->getLocation() : SourceLocation();
  if (!Main || Ctx.AST.getLangOpts().OpenMP)
    Ctx.giveUp(Main ? "unsupported: OpenMP"
                    : "the program does not define 'main'");
  return Ctx.isOver() ? nullptr : Main;
}

/// Creates an array like `argv`: Count strings followed by a null pointer.
static Value makeArgv(Path &Exec, const LinearExpr &Count) {
  constexpr Int MaxCharacters = 131071; // Linux's limit for one argument.
  const QualType CharPtr = Exec.Ctx.AST.getPointerType(Exec.Ctx.AST.CharTy);
  const NodeId Array = makeArray(Exec, canonicalType(CharPtr), Count + 1,
                                 /*IsZero=*/true),
               One = makeBlank(Exec, canonicalType(CharPtr), false);
  store(Exec, Value::pointer(One), canonicalType(CharPtr),
        makeImmortalString(Exec, MaxCharacters, false));
  std::vector<NodeId> None;
  std::vector<ArraySegment> &Segments = Exec.S.edit(Array).Segments;
  Segments.insert(
      Segments.begin(),
      {Count, 0, *References(Exec.S, Exec.Ctx).summarize(One, false, None)});
  return Value::pointer(Array);
}

static void enterMain(Path &Exec, const FunctionDecl &Main) {
  makeStatics(Exec);
  Exec.Ctx.CurrentLoc = Main.getLocation();
  if (Exec.isOver())
    return;
  const ASTContext &Context = Exec.Ctx.AST;
  const QualType ArgvType =
      Context.getPointerType(Context.getPointerType(Context.CharTy));
  // The pointers in argv take less than 2 GiB in total, which bounds argc.
  constexpr Int MaxArguments = 1 << 28;
  const LinearExpr Count = Exec.fresh({1, MaxArguments});
  const Value Arguments = makeArgv(Exec, Count),
              Environment = makeArgv(Exec, Exec.fresh({0, MaxArguments}));
  // The contract of getenv() does not read this array.
  Exec.S.edit(Environment.To).IsReadOnly = true;
  enter(Exec, Main, {Value::number(Count), Arguments, Environment},
        {Context.IntTy, ArgvType, ArgvType});
}

/// Runs the analysis with a budget of \p Steps steps. Restarts whenever the
/// analysis discovers that a function is recursive or that a struct member
/// points back to the previous node of a list or tree.
static ShapeResult attempt(ShapeContext &Ctx, const FunctionDecl &Main,
                           size_t Steps) {
  Ctx.StepsLeft = Steps;
  do {
    Ctx.NeedsRestart = false;
    Ctx.Result = {};
    std::vector<State> Entries;
    Path::explore(
        Ctx, State(), [&](Path &Exec) { enterMain(Exec, Main); }, Entries);
    llvm::erase_if(Entries, [&](State &S) { return !normalize(S, Ctx); });
    for (State &S : Entries)
      fold(S, Ctx, nullptr);
    Ranking Ranks(Ctx);
    std::optional<Invariants> Seen;
    if (Ctx.Opts.ExportInvariants)
      Seen.emplace(Ctx);
    for (State &Exit :
         Interpreter(Ctx, Ctx.Opts.CheckTermination ? &Ranks : nullptr,
                     Seen ? &*Seen : nullptr)
             .run(Ctx.getInfo(Main), std::move(Entries))) {
      Exit.pop();
      checkExit(std::move(Exit), Ctx);
    }
    if (Ctx.Opts.CheckTermination)
      Ranks.conclude(Seen ? &Seen->Heads : nullptr);
    else
      Ctx.Result.Alarms[MayDiverge] = "termination was not checked";
    if (Seen)
      Ctx.Result.Loops = Seen->conclude();
  } while (Ctx.NeedsRestart);
  return Ctx.Result;
}

/// Combines the results of two runs of the analysis. A check counts as proved
/// if either run proves it.
static ShapeResult combine(const ShapeResult &One, const ShapeResult &Other) {
  if (!One.FailureReason.empty() || !Other.FailureReason.empty())
    return Other.FailureReason.empty() ? Other : One;
  ShapeResult Both;
  for (const auto &Alarm : One.Alarms)
    if (Other.Alarms.count(Alarm.first))
      Both.Alarms.insert(Alarm);
  Both.TerminationArguments = One.Alarms.count(MayDiverge)
                                  ? Other.TerminationArguments
                                  : One.TerminationArguments;
  // Prefer the invariants of the second attempt, which is more precise.
  Both.Loops = Other.Alarms.count(MayDiverge) && !One.Alarms.count(MayDiverge)
                   ? One.Loops
                   : Other.Loops;
  return Both;
}

/// Returns true if the analysis should be repeated with more precision, because
/// it gave up or raised a relevant alarm. An alarm that a function may be
/// called is relevant only if that callee signals an error, like
/// `__assert_fail`.
static bool isWorthRefining(const ShapeResult &Found,
                            const ShapeOptions &Opts) {
  return !Found.FailureReason.empty() ||
         llvm::any_of(Found.Alarms, [&](const auto &Alarm) {
           StringRef CheckName = Alarm.first;
           if (!Opts.wants(CheckName))
             return false;
           if (CheckName.consume_front(MayCall))
             return has(CheckName, Trait::Aborts) &&
                    !has(CheckName, Trait::RaisesAbort);
           return !CheckName.contains(':') &&
                  (Opts.CheckTermination || CheckName != MayDiverge);
         });
}

ShapeResult analyzeShapes(ASTContext &Unit, const ShapeOptions &Opts) {
  ShapeContext Ctx(Unit, Opts);
  const FunctionDecl *const Main = findMain(Ctx);
  if (!Main)
    return Ctx.Result;
  Ctx.Statics.All = Ctx.Statics.namedBy(*Main);
  for (const VarDecl *V : Ctx.Statics.All)
    Ctx.Statics.IsLibrary.push_back(isModelCode(*V));
  // Limit steps rather than time, so that the result does not depend on the
  // machine.
  constexpr size_t MaxSteps = 2'000'000, FewSteps = 60'000;
  const ShapeResult First = attempt(Ctx, *Main, MaxSteps);
  const size_t Spent = MaxSteps - Ctx.StepsLeft;
  if (isWorthRefining(First, Opts) && Spent < FewSteps) {
    Ctx.Precision = 2;
    Ctx.Result = combine(First, attempt(Ctx, *Main, 4 * FewSteps));
    // If the heap could not be abstracted precisely enough, try unrolling the
    // loops instead. The heap may be small enough to be analyzed without
    // abstraction.
    if (const ShapeResult Second = Ctx.Result;
        !Second.FailureReason.empty() || Second.Alarms.count(MayLeak)) {
      Ctx.Unrolls = true;
      Ctx.Result = combine(Second, attempt(Ctx, *Main, 4 * FewSteps));
    }
    Ctx.Precision = 1;
    Ctx.Unrolls = false;
  }
  if (const ShapeResult SoFar = Ctx.Result; isWorthRefining(SoFar, Opts) &&
                                            Spent < 4 * FewSteps &&
                                            Ctx.Constants.enableModes())
    Ctx.Result = combine(SoFar, attempt(Ctx, *Main, 8 * FewSteps));
  // The linker pass replaces calls of these functions
  // (passes/link/ScanfCalls.h), so report that they may be called even though
  // no call was seen.
  for (const StringRef Name : functionsOf(Trait::Scans))
    Ctx.Result.Alarms[(MayCall + Name).str()] =
        "unsupported: checking for calls of the scanf family";
  checkDeclaredAlignments(Ctx);
  if (hasOverflowed())
    Ctx.giveUp("integer overflow in the numeric domain");
  return Ctx.Result;
}

std::string ShapeResult::asJSON() const {
  std::string Text;
  llvm::raw_string_ostream Stream(Text);
  llvm::json::OStream JSON(Stream, 2);
  JSON.object([&] {
    if (!FailureReason.empty())
      return JSON.attribute("stopped", llvm::json::fixUTF8(FailureReason));
    JSON.attributeObject("open", [&] {
      for (const auto &[CheckName, Reason] : Alarms)
        JSON.attribute(CheckName, llvm::json::fixUTF8(Reason));
    });
    if (!Loops.empty())
      JSON.attribute("loops", llvm::json::Array(Loops));
    JSON.attributeArray("ending", [&] {
      for (const std::string &Reason : TerminationArguments)
        JSON.value(llvm::json::fixUTF8(Reason));
    });
  });
  Stream << '\n';
  return Stream.str();
}

} // namespace transver::shape
