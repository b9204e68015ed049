//===- ShapeAnalysis.cpp - Whole-program shape analysis -------------------===//

#include "analysis/shape/ShapeAnalysis.h"
#include "analysis/shape/abstraction/Summarize.h"
#include "analysis/shape/abstraction/Fold.h"
#include "analysis/shape/Interpreter.h"
#include "analysis/shape/transfer/Memory.h"
#include "analysis/shape/transfer/Objects.h"
#include "analysis/shape/abstraction/GarbageCollect.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "clang/AST/Attr.h"
#include "llvm/Support/JSON.h"

using namespace clang;

namespace transver::shape {

/// Returns `main`. Gives up and returns null if there is none, or if code may
/// run outside it.
static const FunctionDecl *mainOf(Program &P) {
  const FunctionDecl *Main = nullptr;
  for (const Decl *D : P.Context.getTranslationUnitDecl()->decls()) {
    P.Where = D->getLocation();
    if (D->hasAttr<ConstructorAttr>() || D->hasAttr<DestructorAttr>() ||
        D->hasAttr<SectionAttr>() || D->hasAttr<IFuncAttr>() ||
        isa<FileScopeAsmDecl>(D))
      P.giveUp("what runs beside main is not followed");
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && F->isMain() && F->doesThisDeclarationHaveABody())
      Main = F;
  }
  P.Where = Main ? Main->getLocation() : SourceLocation();
  if (!Main || P.Context.getLangOpts().OpenMP)
    P.giveUp(Main ? "threads are not followed" : "there is no main");
  return P.isOver() ? nullptr : Main;
}

/// Creates an array like `argv`: Count strings followed by a null pointer.
static Value makeWords(Path &On, const Linear &Count) {
  constexpr Int MaxCharacters = 131071; // Linux's limit for one argument.
  const QualType Word = On.P.Context.getPointerType(On.P.Context.CharTy);
  const NodeId Row = makeArray(On, plain(Word), Count + 1, /*IsZero=*/true),
               One = makeBlank(On, plain(Word), false);
  store(On, Value::pointer(One), plain(Word),
        makeText(On, MaxCharacters, false));
  std::vector<NodeId> None;
  std::vector<Run> &Runs = On.S.edit(Row).Runs;
  Runs.insert(Runs.begin(),
              {Count, 0, *References(On.S, On.P).describe(One, false, None)});
  return Value::pointer(Row);
}

static void begin(Path &On, const FunctionDecl &Main) {
  makeStatics(On);
  On.P.Where = Main.getLocation();
  if (On.isOver())
    return;
  const ASTContext &Context = On.P.Context;
  const QualType Words =
      Context.getPointerType(Context.getPointerType(Context.CharTy));
  // Each argument needs a pointer, and these take less than 2 GiB in total.
  constexpr Int MaxWords = 1 << 28;
  const Linear Count = On.any({1, MaxWords});
  enter(On, Main,
        {Value::number(Count), makeWords(On, Count),
         makeWords(On, On.any({0, MaxWords}))},
        {Context.IntTy, Words, Words});
}

/// Runs the analysis with a budget of Steps, restarting whenever it discovers a
/// recursive function or a back link.
static Shapes attempt(Program &P, const FunctionDecl &Main, size_t Steps) {
  P.StepsLeft = Steps;
  do {
    P.IsOutdated = false;
    P.Found = {};
    std::vector<State> Entries;
    Path::explore(P, State(), [&](Path &On) { begin(On, Main); }, Entries);
    llvm::erase_if(Entries, [&](State &S) { return !tidy(S, P); });
    for (State &S : Entries)
      fold(S, P, nullptr);
    Ranking Ranks(P);
    std::optional<Invariants> Seen;
    if (P.Asked.TellsInvariants)
      Seen.emplace(P);
    for (State &Exit : Interpreter(P, P.Asked.AsksEnd ? &Ranks : nullptr,
                                   Seen ? &*Seen : nullptr)
                           .run(P.codeOf(Main), std::move(Entries))) {
      Exit.pop();
      judgeEnd(std::move(Exit), P);
    }
    if (P.Asked.AsksEnd)
      Ranks.conclude(Seen ? &Seen->Heads : nullptr);
    else
      P.Found.Open[MayNotEnd] = "nobody asked whether runs end";
    if (Seen)
      P.Found.Loops = Seen->conclude();
  } while (P.IsOutdated);
  return P.Found;
}

/// Combines two results. A check is proved if either of them proves it.
static Shapes better(const Shapes &One, const Shapes &Other) {
  if (!One.Stopped.empty() || !Other.Stopped.empty())
    return Other.Stopped.empty() ? Other : One;
  Shapes Both;
  for (const auto &Doubt : One.Open)
    if (Other.Open.count(Doubt.first))
      Both.Open.insert(Doubt);
  Both.Ending = One.Open.count(MayNotEnd) ? Other.Ending : One.Ending;
  // Prefer the invariants of the second attempt, which is more precise.
  Both.Loops = Other.Open.count(MayNotEnd) && !One.Open.count(MayNotEnd)
                   ? One.Loops
                   : Other.Loops;
  return Both;
}

/// Returns true if a more precise attempt is worthwhile. Alarms about calls
/// count only for functions that report an error.
static bool isOpen(const Shapes &Found, const Question &Asked) {
  return !Found.Stopped.empty() ||
         llvm::any_of(Found.Open, [&](const auto &Doubt) {
           StringRef Word = Doubt.first;
           if (Word.consume_front(MayCall))
             return has(Word, Trait::Aborts) && Word != "abort";
           return !Word.contains(':') && (Asked.AsksEnd || Word != MayNotEnd);
         });
}

Shapes followShapes(ASTContext &Unit, Question Asked) {
  Program P(Unit, Asked);
  const FunctionDecl *const Main = mainOf(P);
  if (!Main)
    return P.Found;
  P.Statics.All = P.Statics.namedBy(*Main);
  for (const VarDecl *V : P.Statics.All)
    P.Statics.IsOfLibrary.push_back(isModelCode(*V));
  // Limit steps rather than time, so that the result does not depend on the
  // machine.
  constexpr size_t MaxSteps = 2'000'000, FewSteps = 60'000;
  const Shapes First = attempt(P, *Main, MaxSteps);
  const size_t Spent = MaxSteps - P.StepsLeft;
  if (isOpen(First, Asked) && Spent < FewSteps) {
    P.Care = 2;
    P.Found = better(First, attempt(P, *Main, 4 * FewSteps));
    // A heap that cannot be folded may be small enough to be analyzed without
    // folding.
    if (const Shapes Second = P.Found;
        !Second.Stopped.empty() || Second.Open.count(MayLose)) {
      P.Unrolls = true;
      P.Found = better(Second, attempt(P, *Main, 4 * FewSteps));
    }
    P.Care = 1;
    P.Unrolls = false;
  }
  if (const Shapes SoFar = P.Found;
      isOpen(SoFar, Asked) && Spent < 4 * FewSteps && P.Constants.keepModes())
    P.Found = better(SoFar, attempt(P, *Main, 8 * FewSteps));
  // Linking has rewritten the calls of these functions (link/Scans.h), so their
  // absence proves nothing.
  for (const StringRef Name : {"scanf", "fscanf", "sscanf"})
    P.Found.Open[(MayCall + Name).str()] = "calls of it are not told apart";
  if (hasOverflowed())
    P.giveUp("its numbers grew too large");
  return P.Found;
}

std::string Shapes::asJSON() const {
  std::string Text;
  llvm::raw_string_ostream Stream(Text);
  llvm::json::OStream JSON(Stream, 2);
  JSON.object([&] {
    if (!Stopped.empty())
      return JSON.attribute("stopped", llvm::json::fixUTF8(Stopped));
    JSON.attributeObject("open", [&] {
      for (const auto &[Word, Why] : Open)
        JSON.attribute(Word, llvm::json::fixUTF8(Why));
    });
    if (!Loops.empty())
      JSON.attribute("loops", llvm::json::Array(Loops));
    JSON.attributeArray("ending", [&] {
      for (const std::string &Why : Ending)
        JSON.value(llvm::json::fixUTF8(Why));
    });
  });
  Stream << '\n';
  return Stream.str();
}

} // namespace transver::shape
