//===- Specialize.cpp - Emitting the product as functions -----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Calls are not inlined. A function is specialized if it contains a cut, or if
// a later cut depends on the path through it. It is emitted once for each entry
// state (Unfold.cpp), beside or in place of the original, which serves the
// residual state. A function with several exit states returns its state in a
// variable.
//
//===----------------------------------------------------------------------===//

#include "reduce/Reduce.h"
#include "reduce/unfold/Unfold.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "weave/unit/UnitWeave.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the type of \p F, but keeps array parameters that are declared
/// through a typedef as arrays instead of pointers. This is needed for
/// `va_list`, whose decayed type cannot be spelled in C.
QualType typeAsWritten(const FunctionDecl &F) {
  const auto *Proto = F.getType()->getAs<FunctionProtoType>();
  if (!Proto)
    return F.getType();
  llvm::SmallVector<QualType, 8> Parameters(Proto->param_types().begin(),
                                            Proto->param_types().end());
  for (QualType &T : Parameters)
    if (const auto *Decayed = T->getAs<DecayedType>();
        Decayed && !T->isVariablyModifiedType() &&
        Decayed->getOriginalType()->getAs<TypedefType>())
      T = Decayed->getOriginalType();
  return F.getASTContext().getFunctionType(Proto->getReturnType(), Parameters,
                                           Proto->getExtProtoInfo());
}

class Specializer {
public:
  explicit Specializer(Reduction &R) : R(R) {
    Names.Cut = c::call(R.CutFunction);
    Names.State = R.Fresh.fresh("state");
    Names.LabelStem = R.Fresh.fresh("l");
    Names.FunctionName = [this](unsigned I, Residual::State S) {
      return nameOf(I, S);
    };
  }

  bool run(std::string &Reason, SourceLocation &ReasonLoc) {
    if (R.Unit.calls().hasUnknownCallOrder() || R.Unit.CallsMain) {
      Reason =
          R.Unit.CallsMain
              ? "the program calls 'main'"
              : "the execution order of the program's functions is unknown";
      return false;
    }
    unsigned N = R.Unit.Functions.size();
    std::vector<std::vector<std::pair<Residual::State, Unfolded>>> Texts(N);
    bool UsesState = false;
    for (unsigned I = 0; I < N; ++I)
      for (const auto &[Entry, In] : R.Product.instances(I)) {
        if (Entry == 0)
          continue;
        if (const char *Problem = cannotCopy(I)) {
          Reason = Problem;
          ReasonLoc = R.Unit.Functions[I].Decl->getLocation();
          return false;
        }
        Texts[I].push_back({Entry, unfold(R, I, Entry, Names)});
        const Unfolded &New = Texts[I].back().second;
        if (New.Problem) {
          Reason = New.Problem;
          ReasonLoc = New.ProblemAt;
          return false;
        }
        R.UsesCut |= New.UsesCut;
        UsesState |= New.UsesState;
      }
    for (unsigned I = 0; I < N; ++I) {
      if (Texts[I].empty())
        continue;
      if (std::exchange(UsesState, false))
        declareBefore(I, c::statements("static int $0;", Names.State));
      write(I, std::move(Texts[I]));
    }
    return true;
  }

private:
  const FunctionDecl *firstOf(unsigned I) const {
    return R.Unit.Functions[I].Decl->getFirstDecl();
  }

  /// Inserts \p Declaration before the first declaration of function \p I.
  void declareBefore(unsigned I, const Code &Declaration) {
    const TokenIndex First = R.Tokens.indexOf(firstOf(I)->getBeginLoc());
    R.Edits.insertLine(findExternalDeclStart(R.Tokens, First), Declaration);
  }

  /// Returns true if the unspecialized function may still be called.
  bool keepsOriginal(unsigned I) const {
    return R.Product.instances(I).count(0) ||
           (R.Unit.calls().isEnteredFromOutside(I) &&
            !R.Unit.Functions[I].Decl->isMain());
  }

  /// Returns the automaton state for which the version of function \p I that
  /// keeps the original name is specialized, or 0 if the original is left
  /// unchanged.
  Residual::State inPlace(unsigned I) const {
    return keepsOriginal(I) ? 0 : R.Product.instances(I).begin()->first;
  }

  std::string nameOf(unsigned I, Residual::State S) {
    if (S == 0 || S == inPlace(I))
      return {};
    std::string &Name = CopyNames[{I, S}];
    if (Name.empty())
      Name = R.Fresh.fresh(R.Unit.Functions[I].Decl->getNameAsString());
    return Name;
  }

  /// Returns why function \p I cannot be duplicated, or null if it can be or
  /// need not be.
  const char *cannotCopy(unsigned I) const {
    const FunctionDecl *F = R.Unit.Functions[I].Decl;
    if (R.Product.instances(I).size() == 1 && !keepsOriginal(I))
      return nullptr;
    if (F->hasAttr<WeakAttr>() || isAlias(*F) || F->hasAttr<NakedAttr>())
      return "a function with these attributes cannot be copied";
    const bool HasStatics = anyIn(F->getBody(), [](const Stmt *S) {
      return llvm::any_of(variablesDeclaredBy(S),
                          [](const VarDecl *V) { return V->isStaticLocal(); });
    });
    return HasStatics ? "unfolding would duplicate a static variable" : nullptr;
  }

  /// The copies of function \p I have new names, which would change the value
  /// of `__func__` and similar identifiers. Declares variables that hold the
  /// original values, and returns the variable name to use for each such token.
  std::map<TokenIndex, std::string> functionNames(unsigned I) {
    const FunctionDecl *F = R.Unit.Functions[I].Decl;
    std::map<TokenIndex, std::string> Found;
    TokenRange Body = R.RangeOf.of(F->getBody());
    for (TokenIndex At = Body.Begin; At < Body.End; ++At)
      if (R.Tokens[At].isOneOf(tok::kw___func__, tok::kw___FUNCTION__,
                               tok::kw___PRETTY_FUNCTION__))
        Found[At] = F->getNameAsString();
    if (Found.empty())
      return Found;
    // Prefer the value in the AST, which differs for __PRETTY_FUNCTION__ and in
    // blocks.
    forEachIn(F->getBody(), [&](const Stmt *S) {
      const auto *Name = dyn_cast<PredefinedExpr>(S);
      if (Name && Name->getFunctionName())
        if (auto At = Found.find(R.Tokens.indexOf(Name->getLocation()));
            At != Found.end())
          At->second = Name->getFunctionName()->getString().str();
    });
    std::map<std::string, std::string> Variables;
    for (auto &[At, Text] : Found) {
      std::string &Variable = Variables[Text];
      if (Variable.empty()) {
        Variable = R.Fresh.fresh("func");
        declareBefore(I, c::statements("static const char $0[] = \"$1\";",
                                       Variable, Text));
      }
      Text = Variable;
    }
    return Found;
  }

  /// Returns \p Tree with the tokens in \p With replaced.
  static Code replaced(const Code &Tree,
                       const std::map<TokenIndex, std::string> &With) {
    return c::replaceTokens(Tree, [&](TokenRange Rest) {
      Codes Out;
      for (auto At = With.lower_bound(Rest.Begin);
           At != With.end() && At->first < Rest.End; ++At) {
        Out.push_back(
            c::quote("$0 $1", c::tokens({Rest.Begin, At->first}), At->second));
        Rest.Begin = At->first + 1;
      }
      Out.push_back(c::tokens(Rest));
      return c::paste(Out);
    });
  }

  void write(unsigned I,
             std::vector<std::pair<Residual::State, Unfolded>> Texts) {
    const FunctionDecl *F = R.Unit.Functions[I].Decl;
    const auto *Body = cast<CompoundStmt>(F->getBody());
    TokenIndex Open = R.Tokens.indexOf(Body->getLBracLoc());
    TokenIndex Close = R.Tokens.indexOf(Body->getRBracLoc());
    TokenIndex Begin =
        findExternalDeclStart(R.Tokens, R.Tokens.indexOf(F->getBeginLoc()));
    TokenIndex NameAt = R.Tokens.indexOf(F->getLocation());
    Code Here;
    Codes Copies;
    bool KnowsNames = false;
    // The variables that replace `__func__` and similar tokens in the copies.
    std::map<TokenIndex, std::string> Copied;
    for (auto &[Entry, Text] : Texts) {
      ++R.Sites;
      std::string Name = nameOf(I, Entry);
      if (Name.empty()) {
        Here = std::move(Text.Body);
        continue;
      }
      Codes Head;
      for (TokenIndex At = Begin; At < Open; ++At) {
        if (At == NameAt)
          Head.push_back(Name);
        else if (!R.Tokens[At].isOneOf(tok::kw_static, tok::kw_extern,
                                       tok::kw_inline))
          Head.push_back(c::tokens({At, At + 1}));
      }
      if (!std::exchange(KnowsNames, true))
        Copied = functionNames(I);
      Copies.push_back(c::statements("$0$1static $2 {$0$3}", c::endOfLine(),
                                     c::lineOf(Begin), c::paste(Head),
                                     replaced(Text.Body, Copied)));
      // Declare the copy, since callers may precede its definition.
      std::string Prototype = Name;
      typeAsWritten(*firstOf(I))
          .getAsStringInternal(Prototype, R.Context.getPrintingPolicy());
      declareBefore(I, c::statements("static $0;", R.Fresh.renamed(Prototype)));
    }
    const Code End =
        c::paste({c::tokens({Close, Close + 1}), c::paste(Copies)});
    if (inPlace(I) != 0)
      R.Edits.replace({Open, Close + 1}, c::paste({c::tokens({Open, Open + 1}),
                                                   c::endOfLine(), Here, End}));
    else if (!Copies.empty())
      R.Edits.replace({Close, Close + 1}, End);
  }

  Reduction &R;
  UnfoldNames Names;
  std::map<std::pair<unsigned, Residual::State>, std::string> CopyNames;
};

} // namespace

bool writeProduct(Reduction &R, std::string &Reason,
                  SourceLocation &ReasonLoc) {
  return Specializer(R).run(Reason, ReasonLoc);
}

} // namespace transver
