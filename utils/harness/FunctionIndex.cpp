//===- FunctionIndex.cpp - Function index for per-function checking -------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/FunctionIndex.h"
#include "automaton/Embedded.h"
#include "harness/HandOver.h"
#include "harness/ParameterConventions.h"
#include "shared/Serialize.h"
#include "support/Reached.h"
#include "support/ast/BitFields.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "support/options/Options.h"
#include "clang/AST/Attr.h"
#include "clang/AST/Expr.h"
#include "clang/AST/ExprCXX.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/xxhash.h"
#include <set>

using namespace clang;

namespace transver {
namespace {

class Lister {
public:
  Lister(ASTContext &Context, const TokenBuffer &Tokens,
         llvm::ArrayRef<Ignored> Suppressions)
      : Context(Context), Tokens(Tokens), Suppressions(Suppressions) {}

  std::string run(const std::vector<Requirement> &Requirements) {
    std::vector<const FunctionDecl *> Functions;
    std::string Around;
    TokenIndex At = 0;
    for (const FunctionDecl *F : definedFunctions(Context)) {
      // Tokens outside all function bodies may affect every function.
      const TokenRange Body = Tokens.rangeOf(F->getBody()->getSourceRange());
      if (Body.Begin >= At && !Body.empty()) {
        Around += Tokens.text({At, Body.Begin});
        At = Body.End;
      }
      TextOf[F] = llvm::xxHash64(Body.empty() ? "" : Tokens.text(Body));
      if (F->getIdentifier() &&
          !Context.getSourceManager().isInSystemHeader(F->getLocation()))
        Functions.push_back(F);
    }
    const uint64_t AroundHash =
        llvm::xxHash64(Around + Tokens.text({At, Tokens.size()}));

    std::string Text;
    llvm::raw_string_ostream OS(Text);
    llvm::json::OStream JSON(OS);
    JSON.objectBegin();
    JSON.attribute("stated", serialization::write(Requirements));
    std::string Whole = llvm::utohexstr(AroundHash);
    for (const FunctionDecl *F : Functions)
      addIgnored(*F, Whole += llvm::utohexstr(TextOf[F]));
    JSON.attribute("key", llvm::utohexstr(llvm::xxHash64(Whole)));
    JSON.attributeArray("exports", [&] {
      for (const Decl *D : Context.getTranslationUnitDecl()->decls())
        if (isExported(*D))
          JSON.object([&] {
            JSON.attribute("name", cast<NamedDecl>(D)->getName());
            addLinkage(*D, JSON);
          });
    });
    addDisputedBitField(JSON);
    JSON.attribute("mistakes",
                   serialization::write(mistakesIn(
                       Suppressions, propertyNames(propertyDirectories()))));
    llvm::MapVector<const Decl *, int64_t> Bodies;
    JSON.attributeArray("functions", [&] {
      for (const FunctionDecl *F : Functions)
        JSON.object([&] {
          PresumedLoc Place =
              Context.getSourceManager().getPresumedLoc(F->getLocation());
          JSON.attribute("name", F->getName());
          JSON.attribute("file",
                         serialization::write(std::string(
                             Place.isValid() ? Place.getFilename() : "")));
          JSON.attribute("line",
                         Place.isValid() ? int64_t(Place.getLine()) : 0);
          JSON.attribute("key", keyOf(*F, AroundHash));
          JSON.attribute("code", keyOf(*F, hashUsedDeclarations(*F)));
          JSON.attribute("ignores", ignoresOf(*F));
          addLinkage(*F, JSON);
          JSON.attribute("returnsPointer", mayReturnPointer(*F));
          JSON.attribute(hasUnknownCallers(*F) ? "conventions"
                                               : "privateConventions",
                         describeParameterConventions(*F, Requirements));
          // Incremental checking compares these ranges with the changed lines.
          JSON.attributeArray("reaches", [&] {
            for (const Decl *D : reachedBy(*F))
              if (isa<FunctionDecl>(D))
                JSON.value(Bodies.insert({D, Bodies.size()}).first->second);
          });
        });
    });
    JSON.attributeArray("bodies", [&] {
      for (const auto &Entry : Bodies)
        addPlace(*Entry.first, JSON);
    });
    JSON.objectEnd();
    OS << '\n';
    return OS.str();
  }

private:
  const Decls &namedBy(const Decl *D) {
    auto [Known, IsNew] = Named.try_emplace(D);
    if (IsNew)
      Known->second = std::make_unique<Decls>(namedIn(*D));
    return *Known->second;
  }

  static bool isExported(const Decl &D) {
    if (const auto *F = dyn_cast<FunctionDecl>(&D))
      return F->doesThisDeclarationHaveABody() && F->getIdentifier() &&
             F->isExternallyVisible() &&
             (!F->isInlined() || F->isInlineDefinitionExternallyVisible());
    const auto *V = dyn_cast<VarDecl>(&D);
    return V && V->isExternallyVisible() && V->isThisDeclarationADefinition();
  }

  void addLinkage(const Decl &Root, llvm::json::OStream &JSON) {
    std::set<StringRef> Imports;
    bool Leaves = false;
    for (const Decl *D : reachedBy(Root)) {
      const auto [Known, IsNew] = Needs.try_emplace(D);
      if (IsNew)
        Known->second = {importsOf(*D),
                         isa<FunctionDecl>(D) &&
                             mayLeavePointer(*cast<FunctionDecl>(D))};
      Imports.insert(Known->second.first.begin(), Known->second.first.end());
      Leaves |= Known->second.second;
    }
    JSON.attribute("imports", llvm::json::Array(Imports));
    JSON.attribute("leavesPointer", Leaves);
  }

  void addDisputedBitField(llvm::json::OStream &JSON) const {
    anyInUserCode(Context, [&](const Stmt *S) {
      if (!usesDisputedBitField(*S, Context))
        return false;
      const PresumedLoc At =
          Context.getSourceManager().getPresumedLoc(S->getBeginLoc());
      JSON.attributeObject("disputed", [&] {
        JSON.attribute("file",
                       serialization::write(std::string(At.getFilename())));
        JSON.attribute("line", int64_t(At.getLine()));
        JSON.attribute(
            "text",
            Twine("no prover supports ").concat(DisputedBitField).str());
      });
      return true;
    });
  }

  /// Returns the names in \p D that the linker may resolve to another unit.
  static std::vector<StringRef> importsOf(const Decl &D) {
    std::vector<StringRef> Names;
    const auto *Var = dyn_cast<VarDecl>(&D);
    forEachIn(Var ? Var->getAnyInitializer() : D.getBody(), [&](const Stmt *S) {
      const auto *Name = dyn_cast<DeclRefExpr>(S);
      const ValueDecl *Used = Name ? Name->getDecl() : nullptr;
      if (!Used || !isa<FunctionDecl, VarDecl>(Used) ||
          !Used->isExternallyVisible())
        return;
      if (Used->isWeak() ||
          llvm::none_of(Used->redecls(),
                        [](const Decl *Each) { return isExported(*Each); }))
        Names.push_back(Used->getName());
    });
    return Names;
  }

  Decls reachedBy(const Decl &F) {
    Decls Reached;
    Reached.insert(&F);
    for (unsigned I = 0; I < Reached.size(); ++I) {
      const auto &Next = namedBy(Reached[I]);
      Reached.insert(Next.begin(), Next.end());
    }
    return Reached;
  }

  /// Appends to \p Facts what \p E takes from declarations: types, layouts, constants.
  void addFacts(const Expr &E, llvm::raw_ostream &Facts) const {
    if (const QualType T = E.getType();
        !T.isNull() && (T->isScalarType() || T->isConstantArrayType()))
      Facts << ' ' << Context.getTypeSize(T) << T->isSignedIntegerType()
            << T->isFloatingType();
    if (const auto *Member = dyn_cast<MemberExpr>(&E))
      if (const auto *Field = dyn_cast<FieldDecl>(Member->getMemberDecl()))
        Facts << '@' << Context.getFieldOffset(Field) << '/'
              << Context.getTypeSize(
                     Member->isArrow()
                         ? Member->getBase()->getType()->getPointeeType()
                         : Member->getBase()->getType());
    if (const FieldDecl *Field = E.getSourceBitField())
      Facts << ':' << Field->getBitWidth()->EvaluateKnownConstInt(Context);
    if (Expr::EvalResult Value;
        isa<DeclRefExpr, IntegerLiteral, CharacterLiteral, CXXBoolLiteralExpr,
            UnaryExprOrTypeTraitExpr, OffsetOfExpr>(E) &&
        E.isPRValue() && E.EvaluateAsInt(Value, Context))
      Facts << '=' << Value.Val.getInt();
  }

  /// Hashes what may differ between the units that include the same text of \p F.
  uint64_t hashUsedDeclarations(const FunctionDecl &F) {
    uint64_t Sum = 0;
    for (const Decl *D : reachedBy(F)) {
      if (const auto [Known, IsNew] = FactsOf.try_emplace(D); IsNew) {
        const auto *Var = dyn_cast<VarDecl>(D);
        const Stmt *Code = Var && !Var->isExternallyVisible()
                               ? Var->getAnyInitializer()
                               : D->getBody();
        std::string Text;
        llvm::raw_string_ostream Facts(Text);
        if (Var && Code)
          Code->printPretty(Facts, nullptr, Context.getPrintingPolicy());
        forEachIn(Code, [&](const Stmt *S) {
          if (const auto *E = dyn_cast<Expr>(S))
            addFacts(*E, Facts);
        });
        Known->second = llvm::xxHash64(Facts.str());
      }
      Sum = Sum * 31 + FactsOf[D];
    }
    return Sum;
  }

  std::string keyOf(const FunctionDecl &F, uint64_t Around) {
    std::string All = F.getNameAsString() + llvm::utohexstr(Around);
    for (const Decl *D : reachedBy(F)) {
      All += llvm::utohexstr(TextOf.lookup(D)) + " ";
      addIgnored(*D, All);
    }
    return llvm::utohexstr(llvm::xxHash64(All));
  }

  void addPlace(const Decl &D, llvm::json::OStream &JSON) const {
    const SourceManager &SM = Context.getSourceManager();
    const PresumedLoc Begin = SM.getPresumedLoc(D.getBeginLoc()),
                      End = SM.getPresumedLoc(D.getEndLoc());
    if (Begin.isInvalid() || End.isInvalid())
      return JSON.object([] {});
    JSON.object([&] {
      JSON.attribute("file",
                     serialization::write(std::string(Begin.getFilename())));
      JSON.attribute("first", int64_t(Begin.getLine()));
      JSON.attribute("last", int64_t(End.getLine()));
    });
  }

  /// Returns the suppressions in \p F, each with its line (0 for the whole
  /// function) and the properties or sanitizers that it disables.
  llvm::json::Array ignoresOf(const FunctionDecl &F) const {
    llvm::json::Array Rules;
    for (const auto *Off : F.specific_attrs<NoSanitizeAttr>())
      for (StringRef Name : Off->sanitizers())
        Rules.push_back(
            llvm::json::Object{{"sanitizers", llvm::json::Array{Name}}});
    const SourceManager &SM = Context.getSourceManager();
    const PresumedLoc Begin = SM.getPresumedLoc(F.getBeginLoc()),
                      Body = SM.getPresumedLoc(F.getBody()->getBeginLoc()),
                      End = SM.getPresumedLoc(F.getEndLoc());
    if (Begin.isInvalid() || Body.isInvalid() || End.isInvalid())
      return Rules;
    for (const Ignored &Rule : Suppressions) {
      const bool IsWhole =
          Rule.covers(Rule.Properties.empty() ? "" : Rule.Properties[0], Begin,
                      F.getName(), Begin.getLine(), Body.getLine());
      if (IsWhole ||
          (Rule.File == Begin.getFilename() && Begin.getLine() <= Rule.Line &&
           Rule.Line <= End.getLine()))
        Rules.push_back(llvm::json::Object{
            {"line", IsWhole ? 0 : Rule.Line},
            {"properties", llvm::json::Array(Rule.Properties)}});
    }
    return Rules;
  }

  /// Appends the comments in \p D that suppress checks to the hash input \p To.
  /// Such comments affect the verdict but are not among the hashed tokens.
  void addIgnored(const Decl &D, std::string &To) const {
    const SourceManager &SM = Context.getSourceManager();
    const PresumedLoc Begin = SM.getPresumedLoc(D.getBeginLoc()),
                      End = SM.getPresumedLoc(D.getEndLoc());
    for (const Ignored &Rule : Suppressions)
      if (Begin.isValid() && End.isValid() &&
          Rule.File == Begin.getFilename() && Begin.getLine() <= Rule.Line &&
          Rule.Line <= End.getLine())
        To += std::to_string(Rule.Line - Begin.getLine()) + " " +
              llvm::join(Rule.Properties, " ") + ";";
  }

  ASTContext &Context;
  const TokenBuffer &Tokens;
  const llvm::ArrayRef<Ignored> Suppressions;
  /// The hashes of the tokens of each body, and of its output of addFacts().
  llvm::DenseMap<const Decl *, uint64_t> TextOf, FactsOf;
  llvm::DenseMap<const Decl *, std::unique_ptr<Decls>> Named;
  /// The results of importsOf() and mayLeavePointer().
  llvm::DenseMap<const Decl *, std::pair<std::vector<StringRef>, bool>> Needs;
};

} // namespace

std::string listFunctions(ASTContext &Context, const TokenBuffer &Tokens,
                          llvm::ArrayRef<Ignored> Suppressions,
                          const std::vector<Requirement> &Requirements) {
  return Lister(Context, Tokens, Suppressions).run(Requirements);
}

} // namespace transver
