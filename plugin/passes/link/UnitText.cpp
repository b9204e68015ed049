//===- UnitText.cpp - Relocatable source of a translation unit ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/UnitText.h"
#include "output/ProgramFacts.h"
#include "shared/LineMarker.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "support/options/Options.h"
#include "support/source/Edits.h"
#include "support/source/Printer.h"
#include "support/source/Prologue.h"
#include "clang/AST/Attr.h"
#include "clang/AST/RecordLayout.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/SaveAndRestore.h"
#include <cmath>
#include <map>

using namespace clang;

namespace transver {
namespace {

/// Whether \p D has a file-scope name that is private to this unit.
bool isUnitPrivate(const NamedDecl *D) {
  if (!D->getIdentifier() || D->getLocation().isInvalid())
    return false;
  if (isa<VarDecl, FunctionDecl>(D))
    return D->hasLinkage() && !D->isExternallyVisible();
  const DeclContext *Scope = D->getDeclContext();
  if (isa<EnumConstantDecl>(D))
    Scope = cast<EnumDecl>(Scope)->getDeclContext();
  else if (!isa<TypedefNameDecl>(D) && !isa<TagDecl>(D))
    return false;
  return Scope->getRedeclContext()->isTranslationUnit();
}

/// Whether \p F is an inline definition that does not provide the external
/// definition (C11 6.7.4p7).
bool isInlineDefinitionOnly(const FunctionDecl &F) {
  return F.doesThisDeclarationHaveABody() && F.isExternallyVisible() &&
         F.isInlined() && !F.isInlineDefinitionExternallyVisible();
}

/// Returns a placeholder to embed in the printed source, in the format
/// described in UnitText.h.
Code mark(const char *Kind, unsigned Number, const char *End) {
  return c::paste({StringRef(&Mark, 1), Kind, Number, End});
}

/// Returns the square root of \p Value as a literal that ends in \p Suffix, or an
/// empty string if the host's type \p T has another precision.
template <typename T>
std::string rootLiteral(const llvm::APFloat &Value, StringRef Suffix) {
  if (llvm::APFloat::semanticsPrecision(Value.getSemantics()) !=
      std::numeric_limits<T>::digits)
    return "";
  char Digits[64];
  Value.convertToHexString(Digits, 0, false,
                           llvm::APFloat::rmNearestTiesToEven);
  const long double Root = std::sqrt(T(std::strtold(Digits, nullptr)));
  std::snprintf(Digits, sizeof Digits, "%La", Root);
  return (Digits + Suffix).str();
}

/// Returns the result of \p E as a literal if it is the square root of a positive
/// constant, or else an empty string. Verifiers are too slow at computing square
/// roots, and IEEE 754 makes the result the same on every platform.
std::string foldSquareRoot(const CallExpr &E) {
  const FunctionDecl *F = E.getDirectCallee();
  if (!F || !F->getIdentifier() || F->hasBody() || E.getNumArgs() != 1)
    return "";
  const auto Is = [&](StringRef Suffix, BuiltinType::Kind Type) {
    StringRef Name = F->getName();
    return Name.consume_back(Suffix) &&
           hasExactly(Name, Trait::ReturnsSquareRoot) &&
           E.getType()->isSpecificBuiltinType(Type) &&
           E.getArg(0)->getType()->isSpecificBuiltinType(Type);
  };
  const bool IsFloat = Is("f", BuiltinType::Float),
             IsLong = Is("l", BuiltinType::LongDouble);
  llvm::APFloat Value(0.0);
  if (!(IsFloat || IsLong || Is("", BuiltinType::Double)) ||
      !E.getArg(0)->EvaluateAsFloat(Value, F->getASTContext()) ||
      !Value.isNormal() || Value.isNegative())
    return "";
  return IsFloat  ? rootLiteral<float>(Value, "f")
         : IsLong ? rootLiteral<long double>(Value, "L")
                  : rootLiteral<double>(Value, "");
}

/// The file-scope names that are private to a translation unit
/// (UnitText::Entity), and the tokens that refer to them.
class EntityTable {
public:
  EntityTable(const TokenBuffer &Tokens, UnitText &Unit)
      : Tokens(Tokens), Unit(Unit) {}

  /// Whether \p D is renamed although it has external linkage: a verifier
  /// builtin, or a main that a harness replaces.
  bool isRenamedExternal(const NamedDecl *D) const {
    const auto *F = dyn_cast<FunctionDecl>(D);
    return Unit.IsWhole && F &&
           (isVerifierIntrinsic(*F) ||
            (!Unit.RenamedMain.empty() && F->isMain()));
  }

  unsigned entityOf(const NamedDecl *D) {
    bool IsTag = isa<TagDecl>(D);
    auto [At, New] =
        Index.try_emplace({IsTag, D->getName().str()}, Unit.Entities.size());
    if (New) {
      UnitText::Entity &E = Unit.Entities.emplace_back();
      E.IsTag = IsTag;
      E.Name = D->getName().str();
      E.IsStatic = isa<VarDecl, FunctionDecl>(D);
      E.IsType = isa<TypedefNameDecl>(D);
      if (const auto *F = dyn_cast<FunctionDecl>(D);
          F && isRenamedExternal(D)) {
        E.NewName = F->isMain() ? Unit.RenamedMain : nameInModel(*F);
        if (!F->isMain())
          Unit.VerifierBuiltins.push_back(F);
      }
    }
    return At->second;
  }
  /// Returns the index of the entity called \p Name, or null.
  const unsigned *find(bool IsTag, StringRef Name) const {
    auto Found = Index.find({IsTag, Name.str()});
    return Found == Index.end() ? nullptr : &Found->second;
  }

  void use(unsigned Entity, TokenIndex I, bool IsQuoted) {
    // The location of an anonymous tag is that of its keyword.
    if (I >= Tokens.size() ||
        (!IsQuoted && !(Tokens[I].getIdentifierInfo() &&
                        Tokens[I].getIdentifierInfo()->getName() ==
                            Unit.Entities[Entity].Name)))
      return;
    if (Uses.try_emplace(I, Unit.Uses.size()).second)
      Unit.Uses.push_back({Entity, Tokens.spelling(I), IsQuoted});
  }

  /// Maps a token to an index into Unit.Uses.
  std::map<TokenIndex, unsigned> Uses;

private:
  const TokenBuffer &Tokens;
  UnitText &Unit;
  std::map<std::pair<bool, std::string>, unsigned> Index;
};

/// Resolves each identifier token of the unit to its declaration.
class NameFinder : public Visitor {
public:
  NameFinder(const TokenBuffer &Tokens, UnitText &Unit)
      : Table(Tokens, Unit), Tokens(Tokens), Unit(Unit) {}

  bool VisitNamedDecl(NamedDecl *D) override {
    if (TokenIndex I = Tokens.indexOf(D->getLocation());
        isUnitPrivate(D) && I < Tokens.size())
      Introduced.emplace_back(I, Table.entityOf(D));
    noteMember(D, D->getLocation());
    return noteReference(D, D->getLocation());
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    return noteReference(E->getDecl(), E->getLocation());
  }
  bool VisitVarDecl(VarDecl *V) override {
    // The cleanup function is referenced without a DeclRefExpr.
    const auto *Cleanup = V->getAttr<CleanupAttr>();
    if (TokenIndex I = Tokens.indexOf(V->getLocation());
        Cleanup && I < Tokens.size() &&
        Cleanup->getFunctionDecl()->isExternallyVisible())
      Externals.emplace_back(I, Cleanup->getFunctionDecl()->getName());
    return true;
  }
  bool VisitCallExpr(CallExpr *E) override {
    if (Unit.IsWhole && !Unit.ChangesRounding)
      if (std::string Root = foldSquareRoot(*E); !Root.empty())
        Constants.emplace_back(Tokens.rangeOf(E->getSourceRange()),
                               std::move(Root));
    return true;
  }
  bool VisitTypedefTypeLoc(TypedefTypeLoc T) override {
    return noteReference(T.getTypePtr()->getDecl(), T.getNameLoc());
  }
  bool VisitTagTypeLoc(TagTypeLoc T) override {
    return noteReference(T.getType()->getAsTagDecl(), T.getNameLoc());
  }
  bool VisitMemberExpr(MemberExpr *E) override {
    noteMember(E->getMemberDecl(), E->getMemberLoc());
    return known(E->getMemberLoc());
  }
  bool VisitGotoStmt(GotoStmt *S) override { return known(S->getLabelLoc()); }
  bool VisitLabelStmt(LabelStmt *S) override { return known(S->getIdentLoc()); }
  bool VisitAddrLabelExpr(AddrLabelExpr *E) override {
    return known(E->getLabelLoc());
  }
  bool VisitDesignatedInitExpr(DesignatedInitExpr *E) override {
    for (const DesignatedInitExpr::Designator &D : E->designators())
      if (D.isFieldDesignator()) {
        noteMember(compat::designatedField(D), D.getFieldLoc());
        known(D.getFieldLoc());
      }
    return true;
  }
  bool VisitOffsetOfExpr(OffsetOfExpr *E) override {
    for (unsigned I = 0; I < E->getNumComponents(); ++I) {
      const OffsetOfNode &Node = E->getComponent(I);
      if (Node.getKind() == OffsetOfNode::Field)
        noteMember(Node.getField(), Node.getSourceRange().getEnd());
      known(Node.getSourceRange().getEnd());
    }
    return true;
  }
  bool VisitAttr(Attr *A) override {
    Attributes.push_back(Tokens.rangeOf(A->getRange()));
    return true;
  }
  bool VisitPredefinedExpr(PredefinedExpr *E) override {
    if (Function && isUnitPrivate(Function))
      Table.use(Table.entityOf(Function), Tokens.indexOf(E->getLocation()),
                true);
    return true;
  }
  bool TraverseFunctionDecl(FunctionDecl *F) override {
    const llvm::SaveAndRestore<const FunctionDecl *> Outer(Function, F);
    return Visitor::TraverseFunctionDecl(F);
  }

  /// Handles the identifiers that the AST has no location for. Those in
  /// attributes are resolved by name. Any other might refer to an entity, which
  /// therefore must not be renamed.
  void finish() {
    for (TokenRange Range : Attributes)
      for (TokenIndex I = Range.Begin; I < Range.End; ++I)
        if (const IdentifierInfo *II = Tokens[I].getIdentifierInfo()) {
          if (const unsigned *Entity = Table.find(false, II->getName());
              Entity && !Known.count(I))
            Table.use(*Entity, I, false);
          Known.insert(I);
        }
    for (TokenIndex I = 0; I < Tokens.size(); ++I) {
      const IdentifierInfo *II = Tokens[I].getIdentifierInfo();
      if (!II)
        continue;
      Unit.Identifiers.insert(II->getName());
      if (Known.count(I) || Tokens[I].isNot(tok::identifier))
        continue;
      for (bool IsTag : {false, true})
        if (const unsigned *Entity = Table.find(IsTag, II->getName()))
          Unit.Entities[*Entity].IsFixed = true;
    }
  }

  EntityTable Table;
  /// The tokens that are names with external linkage.
  std::vector<std::pair<TokenIndex, StringRef>> Externals;
  /// Calls that are replaced by their constant result.
  std::vector<std::pair<TokenRange, std::string>> Constants;
  /// The tokens that declare an entity.
  std::vector<std::pair<TokenIndex, unsigned>> Introduced;
  /// Maps a token to an index into Unit.Members.
  std::map<TokenIndex, unsigned> Members;

private:
  void noteMember(const NamedDecl *D, SourceLocation Loc) {
    const auto *Field = dyn_cast_or_null<FieldDecl>(D);
    if (Unit.IsWhole || !Field || !Field->getIdentifier())
      return;
    const SourceManager &SM = Field->getASTContext().getSourceManager();
    const SourceLocation Record = Field->getParent()->getLocation();
    const TokenIndex I = Tokens.indexOf(Loc);
    if (I >= Tokens.size() || Record.isInvalid() ||
        !SM.isInSystemHeader(Record) ||
        !Members.try_emplace(I, Unit.Members.size()).second)
      return;
    const PresumedLoc Place = SM.getPresumedLoc(Record);
    Unit.Members.push_back(
        {llvm::formatv("{0}:{1} {2} {3}", Place.getFilename(), Place.getLine(),
                       Field->getFieldIndex(), Field->getName().ltrim('_'))
             .str(),
         Tokens.spelling(I)});
  }
  bool known(SourceLocation Loc) {
    Known.insert(Tokens.indexOf(Loc));
    return true;
  }
  bool noteReference(const NamedDecl *D, SourceLocation Loc) {
    TokenIndex I = Tokens.indexOf(Loc);
    Known.insert(I);
    if (isa<ParmVarDecl>(D) && D->getIdentifier())
      Unit.Parameters.insert(D->getName());
    if (isUnitPrivate(D) || Table.isRenamedExternal(D)) {
      if (I < Tokens.size())
        Table.use(Table.entityOf(D), I, false);
    } else if (D->getIdentifier() && isa<VarDecl, FunctionDecl>(D) &&
               D->hasLinkage()) {
      Unit.External.insert(D->getName());
      if (I < Tokens.size())
        Externals.emplace_back(I, D->getName());
    }
    return true;
  }

  const TokenBuffer &Tokens;
  UnitText &Unit;
  const FunctionDecl *Function = nullptr;
  llvm::DenseSet<TokenIndex> Known;
  std::vector<TokenRange> Attributes;
};

/// Whether \p D can be dropped if another unit has an equivalent declaration.
bool isMergeable(const Decl *D) {
  if (isa<TypedefNameDecl>(D) || isa<TagDecl>(D))
    return true;
  if (const auto *V = dyn_cast<VarDecl>(D))
    return V->isExternallyVisible() &&
           V->isThisDeclarationADefinition() == VarDecl::DeclarationOnly;
  if (const auto *F = dyn_cast<FunctionDecl>(D))
    return F->isExternallyVisible() &&
           (!F->doesThisDeclarationHaveABody() || F->isInlined());
  return false;
}

/// Whether \p D must be kept even if nothing refers to it. If \p EntryFunction
/// is not null, only that entry function is being checked.
bool isRoot(const Decl *D, const FunctionDecl *EntryFunction) {
  if (EntryFunction)
    return D == EntryFunction || isa<FileScopeAsmDecl>(D) ||
           D->hasAttr<ConstructorAttr>() || D->hasAttr<DestructorAttr>();
  if (const auto *V = dyn_cast<VarDecl>(D))
    return V->isThisDeclarationADefinition() != VarDecl::DeclarationOnly;
  const auto *F = dyn_cast<FunctionDecl>(D);
  return F && F->doesThisDeclarationHaveABody() && !F->isInlined();
}

/// Whether \p D is the definition of its function or variable.
bool isDefinition(const Decl *D) {
  const auto *F = dyn_cast<FunctionDecl>(D);
  return F ? F->doesThisDeclarationHaveABody() && !isInlineDefinitionOnly(*F)
           : isRoot(D, nullptr);
}

std::string layoutOf(const Decl *D, const ASTContext &Context) {
  const auto *R = dyn_cast<RecordDecl>(D);
  if (!R || !R->isThisDeclarationADefinition() || R->isInvalidDecl())
    return "";
  const ASTRecordLayout &Layout = Context.getASTRecordLayout(R);
  return std::to_string(Layout.getSize().getQuantity()) + "/" +
         std::to_string(Layout.getAlignment().getQuantity()) + " ";
}

} // namespace

std::vector<TokenRange> externalDeclarations(const ASTContext &Context,
                                             const TokenBuffer &Tokens) {
  // Maps a function's name to the end of its body. A semicolon in between does
  // not end the declaration, since K&R parameter declarations contain them.
  llvm::DenseMap<TokenIndex, TokenIndex> BodyEnds;
  for (const FunctionDecl *F : definedFunctions(Context))
    BodyEnds[Tokens.indexOf(F->getLocation())] =
        Tokens.indexOf(F->getBody()->getEndLoc());
  std::vector<TokenRange> Ranges;
  TokenIndex BodyEnd = 0;
  TokenIndex Begin = 0;
  int Depth = 0;
  for (TokenIndex I = 0; I < Tokens.size(); ++I) {
    if (auto Found = BodyEnds.find(I); Found != BodyEnds.end())
      BodyEnd = Found->second;
    if (Tokens[I].isOneOf(tok::l_brace, tok::l_paren, tok::l_square))
      ++Depth;
    else if (Tokens[I].isOneOf(tok::r_brace, tok::r_paren, tok::r_square))
      --Depth;
    if (Depth == 0 && (BodyEnd ? I == BodyEnd : Tokens[I].is(tok::semi))) {
      BodyEnd = 0;
      Ranges.push_back({Begin, I + 1});
      Begin = I + 1;
    }
  }
  return Ranges;
}

/// Returns the tokens of the assembler label in \p Declaration, from `asm` to
/// the closing parenthesis, or an empty range.
static TokenRange findAsmLabel(TokenRange Declaration,
                               const TokenBuffer &Tokens) {
  int Depth = 0;
  for (TokenIndex I = Declaration.Begin; I < Declaration.End; ++I) {
    if (Tokens[I].is(tok::l_brace))
      break; // The function body begins.
    if (Tokens[I].is(tok::kw_asm) && Depth == 0) {
      TokenIndex End = I + 1;
      do {
        Depth += Tokens[End].is(tok::l_paren) - Tokens[End].is(tok::r_paren);
        ++End;
      } while (Depth && End < Declaration.End);
      return {I, End};
    }
    Depth += Tokens[I].is(tok::l_paren) - Tokens[I].is(tok::r_paren);
  }
  return {};
}

/// Returns the last token of V's declarator, including its attributes.
static TokenIndex declaratorEnd(const VarDecl &V, const TokenBuffer &Tokens) {
  int Depth = 0;
  TokenIndex I = Tokens.indexOf(V.getEndLoc());
  for (; I + 1 < Tokens.size(); ++I) {
    const Token &Next = Tokens[I + 1];
    if (Depth == 0 && Next.isOneOf(tok::comma, tok::semi, tok::r_paren))
      break;
    Depth += Next.isOneOf(tok::l_paren, tok::l_square);
    Depth -= Next.isOneOf(tok::r_paren, tok::r_square);
  }
  return I;
}

void scanMarks(StringRef Text, llvm::function_ref<void(StringRef)> OnText,
               llvm::function_ref<void(char, unsigned)> OnMark) {
  while (!Text.empty()) {
    auto [Before, Rest] = Text.split(Mark);
    OnText(Before);
    if (Rest.empty())
      return;
    char Kind = Rest.front();
    unsigned Number = 0;
    Rest = Rest.drop_front();
    Rest.consumeInteger(10, Number);
    OnMark(Kind, Number);
    Text = Rest.drop_front();
  }
}

/// Reports an error and returns false if \p Tokens cannot be printed with the
/// embedded placeholders that UnitText.h describes.
static bool checkPrintable(ASTContext &Context, const TokenBuffer &Tokens) {
  DiagnosticsEngine &Diags = Context.getDiagnostics();
  if (!Tokens.Unsupported.empty()) {
    errorAt(Diags, Tokens.UnsupportedAt, "%0 cannot be printed as C source")
        << Tokens.Unsupported;
    return false;
  }
  for (TokenIndex I = 0; I < Tokens.size(); ++I)
    if (Tokens[I].isLiteral() &&
        Tokens.spelling(I).find(Mark) != std::string::npos) {
      errorAt(Diags, Tokens[I].getLocation(),
              "cannot link a literal that contains the raw byte 0x01; write it "
              "as '\\1'");
      return false;
    }

  return true;
}

/// Returns the index of the range that contains the token \p I.
static unsigned declarationAt(ArrayRef<TokenRange> Ranges, TokenIndex I) {
  return llvm::partition_point(Ranges,
                               [&](TokenRange R) { return R.End <= I; }) -
         Ranges.begin();
}

/// Records what each external declaration declares, and marks the source that a
/// library model would override (UnitText::Part). Returns for each of \p Ranges
/// whether it contains a declaration.
static std::vector<bool> describeDeclarations(ASTContext &Context,
                                              const TokenBuffer &Tokens,
                                              ArrayRef<TokenRange> Ranges,
                                              NameFinder &F, UnitText &Unit,
                                              EditSet &Edits) {
  std::vector<bool> Seen(Ranges.size(), false);
  auto Declare = [&](const NamedDecl *D, unsigned At, bool Defines) {
    if (!isUnitPrivate(D) || Tokens.indexOf(D->getLocation()) >= Tokens.size())
      return;
    unsigned E = F.Table.entityOf(D);
    UnitText::Entity &Entity = Unit.Entities[E];
    Unit.Declarations[At].Entities.push_back(E);
    if (Defines && !Entity.IsStatic && !Entity.IsDefined) {
      Entity.IsDefined = true;
      Entity.Declaration = At;
    }
  };
  auto AddPart = [&](const FunctionDecl &Of, const char *Replacement,
                     TokenRange Range) {
    if (Range.empty())
      return;
    const unsigned Number = Unit.Parts.size();
    Unit.Parts.push_back({Of.getName().str(), Replacement});
    Edits.replace(Range, c::paste({mark("p", Number, "("), c::tokens(Range),
                                   mark("q", Number, ")")}));
  };
  // A whole program also has entries that only the C runtime knows.
  llvm::DenseSet<const Decl *> Reachable;
  if (Unit.EntryFunction && Unit.EntryFunction->isMain())
    for (const Decl *D : findReachableDecls(Context))
      Reachable.insert(D);
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    TokenIndex Begin = Tokens.indexOf(D->getLocation());
    unsigned At =
        Begin < Tokens.size() ? declarationAt(Ranges, Begin) : Ranges.size();
    if (At == Ranges.size())
      continue;
    UnitText::Declaration &Own = Unit.Declarations[At];
    Own.IsRoot |= isRoot(D, Unit.EntryFunction) || Reachable.count(D);
    if (const auto *Alias = D->getAttr<AliasAttr>())
      Own.Named.push_back(Alias->getAliasee().str());
    if (const auto *Function = dyn_cast<FunctionDecl>(D);
        Function && Function->getIdentifier()) {
      // Since 2.40, glibc's _FORTIFY_SOURCE wrappers are overloads with symbols
      // of their own. Calls reach the model only if the whole overload is gone.
      if (isInlineDefinitionOnly(*Function) &&
          Function->hasAttr<OverloadableAttr>() &&
          Context.getSourceManager().isInSystemHeader(D->getLocation()))
        AddPart(*Function, "", Ranges[At]);
      else if (isInlineDefinitionOnly(*Function))
        AddPart(*Function, ";",
                Tokens.rangeOf(Function->getBody()->getSourceRange()));
      // A label that redirects the call to another function must remain.
      if (Function->hasAttr<AsmLabelAttr>() &&
          !hasSignificantAsmLabel(*Function))
        AddPart(*Function, "", findAsmLabel(Ranges[At], Tokens));
    }
    if (const auto *Named = dyn_cast<NamedDecl>(D);
        Named && Named->getIdentifier() && Named->isExternallyVisible() &&
        isa<VarDecl, FunctionDecl>(D))
      (isDefinition(D) ? Own.Defined : Own.Declared)
          .push_back(Named->getName().str());
    TokenIndex End = Tokens.indexOf(D->getEndLoc());
    bool Fits = Ranges[At].Begin <= Tokens.indexOf(D->getBeginLoc()) &&
                End < Ranges[At].End;
    Own.IsMergeable = (!Seen[At] || Own.IsMergeable) && Fits && isMergeable(D);
    Own.IsUnusedPrototype =
        !Seen[At] && isa<FunctionDecl>(D) && Own.IsMergeable && !D->hasBody() &&
        !D->isReferenced() &&
        Context.getSourceManager().isInSystemHeader(D->getLocation());
    Seen[At] = true;
    Own.Layout += layoutOf(D, Context);
    if (const auto *Value = dyn_cast<ValueDecl>(D);
        Value && !Unit.IsWhole && isDefinition(D) &&
        !Value->getType().isConstant(Context))
      Own.Type = Value->getType().getCanonicalType().getAsString();
    if (const auto *Tag = dyn_cast<TagDecl>(D)) {
      Declare(Tag, At, Tag->isThisDeclarationADefinition());
      if (const auto *Enum = dyn_cast<EnumDecl>(D))
        for (const EnumConstantDecl *Constant : Enum->enumerators())
          Declare(Constant, At, true);
    } else if (const auto *Typedef = dyn_cast<TypedefNameDecl>(D)) {
      Declare(Typedef, At, true);
    }
  }

  return Seen;
}

/// Records the names that each external declaration mentions, and its location.
static void describeReferences(ASTContext &Context, const TokenBuffer &Tokens,
                               ArrayRef<TokenRange> Ranges, const NameFinder &F,
                               UnitText &Unit) {
  llvm::DenseSet<TokenIndex> Replaced;
  for (const auto &[Callee, Name] : Unit.Redirects) {
    const TokenIndex I = Tokens.indexOf(Callee);
    Replaced.insert(I);
    if (unsigned At = declarationAt(Ranges, I);
        At < Ranges.size() && isKnown(Name))
      Unit.Declarations[At].Named.push_back(Name);
  }
  for (const auto &[I, Name] : F.Externals)
    if (unsigned At = declarationAt(Ranges, I);
        At < Ranges.size() && !Replaced.count(I))
      Unit.Declarations[At].Named.push_back(Name.str());
  for (const auto &[I, Use] : F.Table.Uses)
    if (unsigned At = declarationAt(Ranges, I); At < Ranges.size())
      Unit.Declarations[At].Used.push_back(Unit.Uses[Use].Entity);
  for (const auto &[I, Entity] : F.Introduced)
    if (unsigned At = declarationAt(Ranges, I); At < Ranges.size())
      Unit.Declarations[At].Introduced.push_back(Entity);
  const SourceManager &SM = Context.getSourceManager();
  for (unsigned I = 0; I < Ranges.size(); ++I) {
    PresumedLoc Begin =
                    SM.getPresumedLoc(Tokens[Ranges[I].Begin].getLocation()),
                End =
                    SM.getPresumedLoc(Tokens[Ranges[I].End - 1].getLocation());
    if (Begin.isInvalid() || End.isInvalid())
      continue;
    Unit.Declarations[I].File = Begin.getFilename();
    Unit.Declarations[I].FirstLine = Begin.getLine();
    Unit.Declarations[I].LastLine = End.getLine();
  }
}

bool buildUnitText(ASTContext &Context, const TokenBuffer &Tokens,
                   UnitText &Unit) {
  if (!checkPrintable(Context, Tokens))
    return false;
  NameFinder F(Tokens, Unit);
  F.TraverseDecl(Context.getTranslationUnitDecl());
  F.finish();

  std::vector<TokenRange> Ranges = externalDeclarations(Context, Tokens);
  Unit.Declarations.resize(Ranges.size());
  EditSet Edits;
  const std::vector<bool> Seen =
      describeDeclarations(Context, Tokens, Ranges, F, Unit, Edits);
  describeReferences(Context, Tokens, Ranges, F, Unit);

  for (const auto &[V, Value] : Unit.AddedInitializers)
    if (TokenIndex I = declaratorEnd(*V, Tokens); I + 1 < Tokens.size())
      Edits.insertAfter(I, c::quote(" = $0", Value));
  for (const auto &[Callee, Name] : Unit.Redirects)
    if (TokenIndex I = Tokens.indexOf(Callee); I < Tokens.size())
      Edits.replace({I, I + 1}, Name);
  for (const auto &[Range, Value] : F.Constants)
    if (!Range.empty())
      Edits.replace(Range, Value);
  for (const auto &[I, Use] : F.Table.Uses)
    Edits.replace({I, I + 1},
                  c::paste({Unit.Uses[Use].Spelling, mark("n", Use, "_")}));
  for (const auto &[I, Member] : F.Members)
    Edits.replace({I, I + 1}, c::paste({Unit.Members[Member].Spelling,
                                        mark("m", Member, "_")}));
  for (const auto &[E, Through] : Unit.Passed)
    if (const TokenRange Range = Tokens.rangeOf(E->getSourceRange());
        !Range.empty())
      Edits.replace(Range, c::call(Through, c::tokens(Range)));
  for (const auto &[Range, New] : Unit.Rewritten)
    Edits.replace(Range, New);
  for (unsigned I = 0; I < Ranges.size(); ++I)
    if (Seen[I])
      Edits.replace(Ranges[I],
                    c::paste({mark("b", I, "("), c::tokens(Ranges[I]),
                              mark("e", I, ";")}));
  printUnit(Unit.Text, Tokens, Edits, PrintOptions());
  // After concatenation, the main file must not appear to be included from the
  // previous unit.
  StringRef First = StringRef(Unit.Text).split('\n').first;
  if (std::optional<LineMarker> Marker = parseLineMarker(First)) {
    Marker->EntersFile = false;
    Unit.Text.replace(0, First.size(), Marker->str());
  }
  Unit.Undefinitions = undefinitions(Tokens);
  return true;
}

} // namespace transver
