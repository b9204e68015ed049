//===- Patch.cpp - The clauses as a patch ---------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Modular.h"
#include "passes/modular/Printer.h"
#include "support/ast/Children.h"
#include "support/source/CBMCDialect.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver::modular {
namespace {

/// Returns \p Text without the names that need <stdint.h>.
std::string withoutHeader(std::string Text) {
  static const llvm::Regex Limit("(U?)INT(8|16|32|64|PTR)_(MAX|MIN)"),
      Type("uint(8|16|32|64|ptr)_t");
  for (SmallVector<StringRef> Parts; Limit.match(Text, &Parts);) {
    unsigned Bits = 0;
    Parts[2].getAsInteger(10, Bits);
    const std::string Max =
        Bits ? "0x" +
                   llvm::utohexstr(llvm::maxUIntN(Bits - Parts[1].empty()),
                                   true) +
                   (Parts[1].empty() ? "ll" : "ull")
             : "(uintptr_t)-1";
    Text = Limit.sub(Parts[3] == "MAX" ? Max : "(-" + Max + " - 1)", Text);
  }
  for (SmallVector<StringRef> Parts; Type.match(Text, &Parts);)
    Text = Type.sub(Parts[1] == "8"    ? "unsigned char"
                    : Parts[1] == "16" ? "unsigned short"
                    : Parts[1] == "32" ? "unsigned"
                    : Parts[1] == "64" ? "unsigned long long"
                                       : "unsigned long",
                    Text);
  return Text;
}

class PatchWriter {
public:
  PatchWriter(const Program &P, const TokenBuffer &Tokens, Dialect In)
      : P(P), SM(P.Context.getSourceManager()), Tokens(Tokens), In(In) {}

  void addLoop(const Function &F, const Cycle &L) {
    if (!L.IsRanked || !loopBody(L.Head) ||
        hasClause(*loopBody(L.Head), "decreases"))
      return;
    std::vector<std::string> Lines;
    for (const Clause &C : L.Invariants)
      if (C.IsChosen && C.From != Clause::Annotation && isExpressible(C, F))
        Lines.push_back(
            spell("loop invariant", "loop_invariant", describe(C, F, In)));
    const auto IsNew = [&](unsigned I) {
      return L.Measures[I].From != Clause::Annotation;
    };
    const std::vector<std::string> Ranking = describeRanking(L, F, In);
    if (llvm::any_of(L.Ranking, IsNew) &&
        llvm::all_of(L.Ranking, [&](unsigned I) {
          return isExpressible(L.Measures[I], F);
        })) {
      // CBMC wants an invariant with each variant, and takes the components of a tuple together.
      if (In == Dialect::CBMC && Lines.empty() && !Tokens.HasContracts)
        Lines.push_back(spell("", "loop_invariant", "1"));
      if (In == Dialect::CBMC)
        Lines.push_back(spell("", "decreases", llvm::join(Ranking, ", ")));
      else
        for (const std::string &Each : Ranking)
          Lines.push_back(spell("loop variant", "", Each));
    }
    insert(Lines, L.At, *loopBody(L.Head));
  }

  void addContract(const Function &F) {
    // CBMC cannot parse a contract after old-style declarations of parameters.
    if (hasContract(F.Decl) ||
        (In == Dialect::CBMC && !F.Decl.hasWrittenPrototype() &&
         F.Decl.getNumParams()))
      return;
    std::vector<std::string> Lines;
    // Other files may call the function of a header in other ways.
    for (const Clause &C : F.Requires)
      if (C.IsChosen && C.At.isInvalid() &&
          SM.isInMainFile(F.Decl.getLocation()) && isExpressible(C, F))
        Lines.push_back(spell("requires", "requires", describe(C, F, In)));
    if (In == Dialect::ACSL && F.Recursion.IsRanked)
      for (const std::string &Each : describeRanking(F.Recursion, F, In))
        Lines.push_back(spell("decreases", "", Each));
    for (const Clause &C : F.Ensures)
      if (C.IsChosen && isExpressible(C, F))
        Lines.push_back(spell("ensures", "ensures", describe(C, F, In)));
    insert(Lines, F.Decl.getBeginLoc(), *F.Decl.getBody());
  }

  std::string write() const {
    std::string Text;
    for (const auto &[File, Inserted] : Insertions) {
      SmallString<128> Path(SM.getBufferName(SM.getLocForStartOfFile(File))),
          Here;
      llvm::sys::path::remove_dots(Path);
      if (!llvm::sys::fs::current_path(Here))
        llvm::sys::path::replace_path_prefix(Path, (Here + "/").str(), "");
      Text += ("--- a/" + Path + "\t\n+++ b/" + Path + "\t\n").str() +
              hunks(SM.getBufferData(File), Inserted);
    }
    return Text;
  }

private:
  using Edits = std::map<unsigned, std::string>;

  /// Returns false if \p C mentions a ghost, or something whose text means another thing in \p F.
  bool isExpressible(const Clause &C, const Function &F) const {
    bool IsPlain = true;
    forEachAtom(C.Text, [&](Atom A) {
      const Location &Where = F.Code.Places[A.Place].Where;
      IsPlain &= A.Place != F.Code.Apart && Where.Root != P.Input &&
                 !Where.IsCast &&
                 (!Where.Root || !Where.Root->hasGlobalStorage() ||
                  isInScope(*Where.Root, F.Decl));
    });
    return IsPlain;
  }

  bool isInScope(const VarDecl &Global, const FunctionDecl &F) const {
    if (Global.isStaticLocal())
      return Global.getParentFunctionOrMethod() == &F;
    const auto Hides = [&](const VarDecl *V) {
      return V->getDeclName() == Global.getDeclName();
    };
    return SM.isBeforeInTranslationUnit(Global.getLocation(),
                                        F.getLocation()) &&
           llvm::none_of(F.parameters(), Hides) &&
           !anyIn(F.getBody(), [&](const Stmt *S) {
             return llvm::any_of(variablesDeclaredBy(S), Hides);
           });
  }

  bool hasClause(const Stmt &Body, StringRef Name) const {
    return findClause(Tokens, Tokens.indexOf(Body.getBeginLoc()), Name)
        .has_value();
  }

  bool hasContract(const FunctionDecl &F) const {
    const auto [File, Offset] = SM.getDecomposedExpansionLoc(F.getBeginLoc());
    StringRef Before = SM.getBufferData(File).take_front(Offset).rtrim();
    return hasClause(*F.getBody(), "requires") ||
           hasClause(*F.getBody(), "ensures") ||
           (Before.consume_back("*/") &&
            Before.substr(Before.rfind("/*")).take_front(3) == "/*@");
  }

  std::string spell(StringRef ACSL, StringRef CBMC,
                    const std::string &Text) const {
    return (In == Dialect::ACSL
                ? ACSL + " " + commented(withoutHeader(Text)) + ";"
                : "__CPROVER_" + CBMC + "(" + withoutHeader(Text) + ")")
        .str();
  }

  /// ACSL precedes a loop or function, which starts at \p Start. CBMC's clauses precede its \p Body.
  void insert(ArrayRef<std::string> Lines, SourceLocation Start,
              const Stmt &Body) {
    const clang::Token &Before = Tokens[Tokens.indexOf(Body.getBeginLoc()) - 1];
    // A loop of a macro has no text of its own, but a function may start with a macro.
    if (Lines.empty() || Body.getBeginLoc().isInvalid() ||
        SM.isInSystemHeader(Start) ||
        (In == Dialect::ACSL && Start.isMacroID() &&
         SM.getExpansionLoc(Start) ==
             SM.getExpansionLoc(Before.getLocation())) ||
        (In == Dialect::CBMC && Before.getLocation().isMacroID() &&
         SM.getExpansionLoc(Before.getLocation()) ==
             SM.getExpansionLoc(Body.getBeginLoc())))
      return;
    const auto [File, Offset] = SM.getDecomposedExpansionLoc(Start);
    const StringRef Source = SM.getBufferData(File),
                    Prefix = Source.take_front(Offset);
    const std::string Break =
        (Source.split('\n').first.contains('\r') ? "\r\n" : "\n") +
        Prefix.substr(Prefix.rfind('\n') + 1).take_while(llvm::isSpace).str();
    if (In == Dialect::ACSL) {
      Insertions[File].emplace(
          Offset, "/*@ " + llvm::join(Lines, Break + "    ") + " */" + Break);
      return;
    }
    const SourceLocation Last =
        SM.getExpansionRange(Before.getLocation()).getEnd();
    if (SM.getFileID(Last) == File)
      Insertions[File].emplace(SM.getFileOffset(Last) +
                                   clang::Lexer::MeasureTokenLength(
                                       Last, SM, P.Context.getLangOpts()),
                               Break + "  " + llvm::join(Lines, Break + "  "));
  }

  static std::string hunks(StringRef Source, const Edits &Inserted) {
    constexpr size_t Context = 3;
    std::vector<StringRef> Old;
    std::map<size_t, std::string> New;
    for (size_t Begin = 0; Begin < Source.size(); Begin += Old.back().size()) {
      Old.push_back(Source.slice(
          Begin, std::min(Source.find('\n', Begin), Source.size() - 1) + 1));
      size_t Added = 0;
      for (auto At = Inserted.lower_bound(Begin);
           At != Inserted.lower_bound(Begin + Old.back().size());
           Added += (At++)->second.size())
        New.try_emplace(Old.size() - 1, Old.back())
            .first->second.insert(At->first - Begin + Added, At->second);
    }
    std::string Text;
    size_t Growth = 0;
    for (auto Next = New.begin(); Next != New.end();) {
      const size_t Begin = Next->first - std::min(Next->first, Context);
      size_t End = 0, Count = 0;
      for (; Next != New.end() && (!End || Next->first <= End + Context);
           ++Next)
        End = std::min(Next->first + Context + 1, Old.size());
      std::string Hunk;
      const auto Add = [&](char Mark, StringRef Line) {
        Count += Mark != '-';
        Hunk += Mark + Line.str() +
                (Line.back() == '\n' ? "" : "\n\\ No newline at end of file\n");
      };
      for (size_t I = Begin; I < End; ++I) {
        StringRef Rest = New.count(I) ? New[I] : Old[I];
        bool IsKept = Rest.take_front(Old[I].size()) == Old[I] ||
                      Rest.take_back(Old[I].size() + 1) == "\n" + Old[I].str();
        if (!IsKept)
          Add('-', Old[I]);
        for (StringRef Line; !Rest.empty();
             Rest = Rest.drop_front(Line.size())) {
          Line =
              Rest.take_front(std::min(Rest.find('\n'), Rest.size() - 1) + 1);
          Add(Line == Old[I] && std::exchange(IsKept, false) ? ' ' : '+', Line);
        }
      }
      Text += llvm::formatv("@@ -{0},{1} +{2},{3} @@\n", Begin + 1, End - Begin,
                            Begin + 1 + Growth, Count)
                  .str() +
              Hunk;
      Growth += Count - (End - Begin);
    }
    return Text;
  }

  const Program &P;
  const SourceManager &SM;
  const TokenBuffer &Tokens;
  const Dialect In;
  std::map<FileID, Edits> Insertions;
};

} // namespace

std::string writePatch(const Program &P, const TokenBuffer &Tokens,
                       ClauseDialect Kind) {
  PatchWriter Writer(
      P, Tokens, Kind == ClauseDialect::ACSL ? Dialect::ACSL : Dialect::CBMC);
  for (const Function *F : P.Functions) {
    Writer.addContract(*F);
    for (const Cycle &L : F->Loops)
      Writer.addLoop(*F, L);
  }
  return Writer.write();
}

} // namespace transver::modular
