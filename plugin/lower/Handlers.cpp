//===- Handlers.cpp - What runs behind main, for who does not know it -----===//
//
// A verifier whose library has no `atexit` gets a program that calls its exit
// handlers itself: `atexit` and its like note the function in a table, `exit`
// calls what is noted there, the last one first, and main is called by another
// main, which does the same when it returns. `_Exit`, `abort` and the error
// function end the program without them, as they always do. Functions with the
// attribute `constructor` or `destructor` are called by that main, too: the first
// ones before the program's own, the others as its first handlers, which run last.
//
//===----------------------------------------------------------------------===//

#include "Compat.h"
#include "lower/Pass.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/Visitor.h"
#include "llvm/ADT/StringSwitch.h"

using namespace clang;

namespace transver {
namespace {

/// The function that stands for one of the library, without `@`, which begins all
/// names that are made here; null if it may stay. (`exit` does if there is no
/// handler for it.)
const char *standsFor(StringRef Name, bool HasPlain, bool HasQuick) {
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
      OfMain.push_back(E);
    else if (!F->hasBody() && standsFor(F->getName(), true, true))
      OfLibrary.push_back({E, F});
    HasPlain |= !F->hasBody() &&
                (F->getName() == "atexit" || F->getName() == "on_exit");
    HasFull |= !F->hasBody() && F->getName() == "on_exit";
    if (!F->hasBody() && has(*F, Trait::EndsThread))
      EndsThread = E;
    HasQuick |= !F->hasBody() && F->getName() == "at_quick_exit";
    return true;
  }

  llvm::SmallVector<const FunctionDecl *, 2> Mains;
  llvm::SmallVector<const DeclRefExpr *, 2> OfMain;
  llvm::SmallVector<std::pair<const DeclRefExpr *, const FunctionDecl *>, 8>
      OfLibrary;
  const DeclRefExpr *EndsThread = nullptr;
  bool HasPlain = false, HasFull = false, HasQuick = false;

  /// A function that runs around main, with its priority.
  struct Around {
    const FunctionDecl *F;
    int Priority;
  };
  std::vector<Around> Constructors, Destructors;
  std::vector<const Attr *> Attributes; ///< that say so

private:
  template <typename T>
  void note(const FunctionDecl *F, const T *A, std::vector<Around> &Into) {
    if (!A || A->isInherited())
      return;
    Attributes.push_back(A);
    if (llvm::none_of(Into, [&](const Around &Known) {
          return Known.F->getCanonicalDecl() == F->getCanonicalDecl();
        }))
      Into.push_back({F, compat::priorityOf(*A, F->getASTContext())});
  }
};

/// `@` is the beginning of each name. C promises 32 handlers; one more is refused.
constexpr const char *Declarations[] = {
    "extern int @atexit(void (*)(void));",
    "extern int @at_quick_exit(void (*)(void));",
    "extern int @on_exit(void (*)(int, void *), void *);",
    "extern void @exit(int);", "extern void @quick_exit(int);"};
constexpr const char *Plain = R"(
static void (*@handlers[32])(void);
static unsigned @count = 0;
int @atexit(void (*handler)(void)) { if (@count == 32) return -1; @handlers[@count] = handler; @count++; return 0; }
static void @run(int status) { while (@count > 0) { @count--; @handlers[@count](); } }
void @exit(int status) { @run(status); exit(status); }
)";
// With some that get the status. (A call through a pointer for which the program has no
// function is one that verifiers warn of.)
constexpr const char *Full = R"(
static struct { void (*plain)(void); void (*full)(int, void *); void *what; } @handlers[32];
static unsigned @count = 0;
int @atexit(void (*handler)(void)) { if (@count == 32) return -1; @handlers[@count].plain = handler; @count++; return 0; }
int @on_exit(void (*handler)(int, void *), void *what) { if (@count == 32) return -1; @handlers[@count].plain = 0; @handlers[@count].full = handler; @handlers[@count].what = what; @count++; return 0; }
static void @run(int status) { while (@count > 0) { @count--; if (@handlers[@count].plain) @handlers[@count].plain(); else @handlers[@count].full(status, @handlers[@count].what); } }
void @exit(int status) { @run(status); exit(status); }
)";
constexpr const char *Quick = R"(
static void (*@quick_handlers[32])(void);
static unsigned @quick_count = 0;
int @at_quick_exit(void (*handler)(void)) { if (@quick_count == 32) return -1; @quick_handlers[@quick_count] = handler; @quick_count++; return 0; }
void @quick_exit(int status) { while (@quick_count > 0) { @quick_count--; @quick_handlers[@quick_count](); } quick_exit(status); }
)";

class HandlerWriter {
public:
  explicit HandlerWriter(LoweredUnit &Unit) : Unit(Unit) {}

  void run() {
    HandlerFinder Found;
    Found.TraverseDecl(Unit.Context.getTranslationUnitDecl());
    // Who knows no handlers may know what runs before main, by a plain attribute.
    const bool HasPriority =
        llvm::any_of(Found.Constructors, [](const HandlerFinder::Around &Each) {
          return Each.Priority != ConstructorAttr::DefaultPriority;
        });
    Found.HasPlain |= HasPriority || !Found.Destructors.empty() ||
                      Unit.Avoids & AvoidConstructors;
    if (!Found.HasPlain && !Found.HasQuick)
      return;
    Stem = Unit.Fresh.fresh(HandlersStem) + "_";
    for (auto [E, F] : Found.OfLibrary)
      if (const char *Own =
              standsFor(F->getName(), Found.HasPlain, Found.HasQuick))
        rename(*E, Stem + Own);
    for (const char *Line : Declarations)
      Unit.Prologue.push_back(named(Line));
    if (Found.HasPlain) {
      define(Found.HasFull ? Full : Plain, "extern void exit(int);");
      callMain(Found);
      // Who lets them take turns knows which is the last.
      if (Found.EndsThread && !(Unit.Avoids & AvoidThreads)) {
        Unit.keep(Found.EndsThread->getLocation(),
                  "the last thread may end here",
                  "what is done at the end of the program is not done then");
        Unit.Left.back().Kind = Kept::Doubt;
      }
    }
    if (Found.HasQuick)
      define(Quick, "extern void quick_exit(int);");
  }

private:
  std::string named(StringRef Text) const {
    std::string Result;
    for (char C : Text)
      if (C == '@')
        Result += Stem;
      else
        Result += C;
    return Result;
  }

  void rename(const DeclRefExpr &E, std::string Name) {
    if (TokenRange Range = Unit.rangeOf(E); !Range.empty())
      Unit.Edits.replace(Range, {Piece::text(std::move(Name))});
  }

  /// Declared: what the text calls, which the program may not declare.
  void define(const char *Text, const char *Declared) {
    StringRef Name = StringRef(Declared).split('(').first.rsplit(' ').second;
    if (Unit.Context.getTranslationUnitDecl()
            ->lookup(DeclarationName(&Unit.Context.Idents.get(Name)))
            .empty())
      Unit.Epilogue.push_back(Declared);
    Unit.Epilogue.push_back(StringRef(named(Text)).trim().str());
  }

  /// Main gets another name, and one of that name calls it.
  void callMain(const HandlerFinder &Found) {
    const FunctionDecl *Main = nullptr;
    const std::string Own = Stem + "main";
    for (const FunctionDecl *F : Found.Mains) {
      TokenIndex Name = Unit.Tokens.indexOf(F->getLocation());
      if (Name == Unit.Tokens.size())
        return;
      Unit.Edits.replace({Name, Name + 1}, {Piece::text(Own)});
      if (F->doesThisDeclarationHaveABody())
        Main = F;
    }
    for (const DeclRefExpr *E : Found.OfMain)
      rename(*E, Own);
    if (!Main)
      return;
    std::string Parameters, Arguments;
    const char *Names[] = {"argc", "argv", "envp"};
    for (unsigned I = 0; I < Main->getNumParams() && I < std::size(Names);
         ++I) {
      const char *Comma = I ? ", " : "";
      Parameters += Comma + transver::declare(Main->getParamDecl(I)->getType(),
                                              Names[I], Unit.Context);
      Arguments += std::string(Comma) + Names[I];
    }
    const std::string Call = Own + "(" + Arguments + ")",
                      Begin = callsAround(Found);
    const bool IsVoid = Main->getReturnType()->isVoidType();
    Unit.Epilogue.push_back(
        "int main(" + (Parameters.empty() ? "void" : Parameters) + ") { " +
        Begin +
        (IsVoid ? Call + "; int status = 0; " : "int status = " + Call + "; ") +
        Stem + "run(status); return status; }");
  }

  /// What main does first for the functions that run around it. The attributes go.
  std::string callsAround(const HandlerFinder &Found) {
    for (const Attr *A : Found.Attributes)
      if (TokenRange Range = Unit.Tokens.rangeOf(A->getRange()); !Range.empty())
        Unit.Edits.replace(Range, {Piece::text("__unused__")});
    // The smaller a priority, the earlier a constructor and the later a destructor
    // runs; what is registered first runs last.
    const auto InOrder = [](std::vector<HandlerFinder::Around> All) {
      llvm::sort(All, [](const HandlerFinder::Around &A,
                         const HandlerFinder::Around &B) {
        return std::pair(A.Priority, A.F->getLocation().getRawEncoding()) <
               std::pair(B.Priority, B.F->getLocation().getRawEncoding());
      });
      return All;
    };
    std::string Text;
    for (const HandlerFinder::Around &Each : InOrder(Found.Destructors))
      Text += Stem + "atexit(" + Each.F->getNameAsString() + "); ";
    for (const HandlerFinder::Around &Each : InOrder(Found.Constructors))
      Text += Each.F->getNameAsString() + "(); ";
    return Text;
  }

  LoweredUnit &Unit;
  std::string Stem;
};

} // namespace

bool hasConstructors(ASTContext &Context) {
  bool Has = false;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && (F->hasAttr<ConstructorAttr>() || F->hasAttr<DestructorAttr>())) {
      if (F->getNumParams() || !F->getReturnType()->isVoidType())
        return false;
      Has |= F->hasAttr<ConstructorAttr>();
    }
  const FunctionDecl *Main = functionNamed("main", Context);
  return Has && Main && Main->hasBody();
}

void runHandlers(LoweredUnit &Unit) { HandlerWriter(Unit).run(); }

} // namespace transver
