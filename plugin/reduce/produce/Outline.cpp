//===- Outline.cpp - Differences between program versions -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/produce/Outline.h"
#include "reduce/condition/Steps.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "clang/AST/Attr.h"
#include "clang/AST/RecordLayout.h"
#include "clang/AST/TypeOrdering.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include <array>
#include <deque>

using namespace clang;
using llvm::hash_code;
using llvm::hash_combine;

namespace transver {
namespace {

/// Computes the automatic variables in scope at each statement. A Scope is a
/// linked list, innermost variable first.
class VariableScopes {
public:
  struct Scope {
    /// The innermost variable, or null for a compound literal.
    const VarDecl *Last;
    const Scope *Outer;
  };

  explicit VariableScopes(const ASTContext &Context) : Context(Context) {}

  void add(const FunctionDecl &F) {
    Current = nullptr;
    Jumps.clear();
    Statics.clear();
    IsTangled = false;
    VariableTypes = llvm::count_if(F.parameters(), [](const ParmVarDecl *P) {
      return P->getType()->isVariablyModifiedType();
    });
    walk(F.getBody());
    for (const auto &[From, To] : Jumps)
      IsTangled |= !To || !encloses(at(To), at(From));
    if (IsTangled || VariableTypes > 1)
      Tangled.insert(&F);
  }
  const Scope *at(const Stmt *S) const { return At.lookup(S); }
  /// Returns a number that distinguishes \p V from the other variables of that
  /// name in its function.
  unsigned numberOf(const VarDecl *V) const { return Numbers.lookup(V); }
  /// Returns true if the CFA edges of \p F do not determine the lifetimes of
  /// its variables, or do not determine when the size of a variably modified
  /// type is evaluated.
  bool isTangled(const FunctionDecl &F) const { return Tangled.count(&F); }
  /// True if some function contains inline assembly, whose effect is unknown.
  bool HasAssembly = false;

private:
  static bool encloses(const Scope *Outer, const Scope *Inner) {
    while (Inner && Inner != Outer)
      Inner = Inner->Outer;
    return Inner == Outer;
  }
  void begin(const VarDecl *V) {
    Current = &Scopes.emplace_back(Scope{V, Current});
  }
  void declare(const VarDecl &V) {
    VariableTypes += V.getType()->isVariablyModifiedType();
    if (V.isStaticLocal())
      Numbers[&V] = ++Statics[V.getName()];
    if (!V.hasLocalStorage())
      return;
    Numbers[&V] = 1; // Locals are numbered from 1; parameters get 0.
    for (const Scope *S = Current; S; S = S->Outer)
      Numbers[&V] += S->Last && S->Last->getName() == V.getName();
    begin(&V);
  }
  void walk(const Stmt *S) {
    if (!S)
      return;
    const Scope *Before = At[S] = Current;
    if (const auto *D = dyn_cast<DeclStmt>(S))
      for (const Decl *One : D->decls()) {
        if (const auto *V = dyn_cast<VarDecl>(One))
          declare(*V);
        if (const auto *Name = dyn_cast<TypedefNameDecl>(One))
          VariableTypes += Name->getUnderlyingType()->isVariablyModifiedType();
      }
    if (const auto *Asm = dyn_cast<AsmStmt>(S))
      HasAssembly |= !Asm->generateAsmString(Context).empty();
    if (isa<CompoundLiteralExpr>(S))
      begin(nullptr);
    if (const auto *Goto = dyn_cast<GotoStmt>(S)) {
      const Stmt *To = Goto->getLabel()->getStmt();
      Jumps.push_back({S, To});
      // After a backward jump over a declaration, the CFA does not show whether
      // the variable's lifetime has ended.
      IsTangled |= At.count(To) && at(To) != Current;
    }
    if (const auto *Address = dyn_cast<AddrLabelExpr>(S))
      Jumps.push_back({Address, nullptr});
    if (const auto *Switch = dyn_cast<SwitchStmt>(S))
      for (const SwitchCase *Case = Switch->getSwitchCaseList(); Case;
           Case = Case->getNextSwitchCase())
        Jumps.push_back({Switch->getBody(), Case});
    for (const Stmt *Child : S->children())
      walk(Child);
    if (isa<CompoundStmt, IfStmt, SwitchStmt, WhileStmt, DoStmt, ForStmt>(S))
      Current = Before;
  }

  const ASTContext &Context;
  std::deque<Scope> Scopes;
  const Scope *Current = nullptr;
  llvm::DenseMap<const Stmt *, const Scope *> At;
  llvm::DenseMap<const VarDecl *, unsigned> Numbers;
  llvm::StringMap<unsigned> Statics;
  std::vector<std::pair<const Stmt *, const Stmt *>> Jumps;
  bool IsTangled = false;
  unsigned VariableTypes = 0;
  llvm::DenseSet<const FunctionDecl *> Tangled;
};

/// Computes structural hashes (fingerprints) of AST nodes. Structs and static
/// variables may refer to each other cyclically. Each therefore has a shallow
/// hash, which only lists the entities that it refers to, and a deep one over
/// all entities reachable from it.
class Fingerprints {
public:
  Fingerprints(ASTContext &Context, const VariableScopes &InScope)
      : Context(Context), InScope(InScope) {}

  hash_code hash(const Edge &E, const CFA &C) {
    const Operation &Op = E.Op;
    hash_code Hash =
        hash_combine(Op.K, Op.Truth, Op.IsPlaceOnly, hash(InScope.at(Op.Node)));
    if (Op.K == Operation::Kind::FunctionEntry)
      return hash_combine(Hash, head(*C.Function));
    if (Op.K == Operation::Kind::Blank) {
      const LabelDecl *Label = C.Locations[E.To].Label;
      return hash_combine(Hash, Label ? Label->getName() : "");
    }
    if (Op.Var)
      return hash_combine(Hash, variable(*Op.Var), declared(*Op.Var));
    const auto *Switch = dyn_cast_or_null<SwitchStmt>(Op.Node);
    if (!Switch)
      return hash_combine(Hash, hash(Op.Node));
    // The hash of a case edge includes its own label. The hash of the default
    // edge includes all case labels, regardless of their order.
    const bool IsNamed = Op.Case && isa<CaseStmt>(Op.Case);
    size_t Labels = 0;
    for (const SwitchCase *Label = Switch->getSwitchCaseList(); Label;
         Label = Label->getNextSwitchCase())
      if (const auto *Case = dyn_cast<CaseStmt>(Label);
          Case && (!IsNamed || Case == Op.Case))
        Labels += hash_combine(hash(Case->getLHS()), hash(Case->getRHS()));
    return hash_combine(Hash, hash(Switch->getCond()), IsNamed, Labels);
  }

private:
  struct Entity {
    hash_code Shallow;
    std::vector<const Decl *> Refers;
  };

  template <class Key, class Maker>
  hash_code cached(llvm::DenseMap<Key, hash_code> &Known, Key K, Maker Make) {
    if (Listing)
      return Make();
    if (const auto Found = Known.find(K); Found != Known.end())
      return Found->second;
    const hash_code Hash = Make();
    return Known[K] = Hash;
  }

  template <class Writer> static hash_code written(Writer Write) {
    std::string Text;
    llvm::raw_string_ostream OS(Text);
    Write(OS);
    return llvm::hash_value(OS.str());
  }

  hash_code attributes(const Decl &D) const {
    return written([&](raw_ostream &OS) {
      for (const Attr *A : D.getMostRecentDecl()->attrs())
        A->printPretty(OS, Context.getPrintingPolicy());
    });
  }

  hash_code hash(const VariableScopes::Scope *S) {
    if (!S)
      return 0;
    return cached(OfScopes, S, [&] {
      return hash_combine(hash(S->Outer), S->Last ? S->Last->getName() : "");
    });
  }

  hash_code head(const FunctionDecl &F) {
    hash_code Hash = hash_combine(hash(F.getType()), attributes(F));
    for (const ParmVarDecl *P : F.parameters())
      Hash = hash_combine(Hash, P->getName(), declared(*P));
    return hash_combine(Hash,
                        hash(InScope.isTangled(F) ? F.getBody() : nullptr));
  }

  hash_code hash(QualType Sugared) {
    const QualType T = Sugared.getCanonicalType();
    hash_code Hash = cached(OfTypes, T, [&] {
      return hash_combine(T.getQualifiers().getAsOpaqueValue(),
                          T->getTypeClass(), parts(*T));
    });
    for (const auto *Name = Sugared->getAs<TypedefType>(); Name;
         Name = Name->desugar()->getAs<TypedefType>())
      if (Name->getDecl()->hasAttrs())
        Hash = hash_combine(Hash, attributes(*Name->getDecl()));
    return Hash;
  }

  hash_code parts(const clang::Type &T) {
    if (const auto *P = dyn_cast<clang::PointerType>(&T))
      return hash(P->getPointeeType());
    if (const auto *A = dyn_cast<AtomicType>(&T))
      return hash(A->getValueType());
    if (const auto *A = dyn_cast<clang::ArrayType>(&T)) {
      const auto *Fixed = dyn_cast<ConstantArrayType>(A);
      const auto *Variable = dyn_cast<VariableArrayType>(A);
      return hash_combine(hash(A->getElementType()),
                          Fixed ? Fixed->getSize().getZExtValue() : 0,
                          hash(Variable ? Variable->getSizeExpr() : nullptr));
    }
    if (const auto *F = dyn_cast<clang::FunctionType>(&T)) {
      hash_code Hash = hash_combine(hash(F->getReturnType()),
                                    F->getNoReturnAttr(), F->getCallConv());
      if (const auto *Proto = dyn_cast<FunctionProtoType>(F))
        for (const QualType P : Proto->param_types())
          Hash = hash_combine(Hash, hash(P), Proto->isVariadic());
      return Hash;
    }
    if (const RecordDecl *R = T.getAsRecordDecl())
      return deepHash(R);
    if (const auto *E = dyn_cast_or_null<EnumDecl>(T.getAsTagDecl()))
      return E->isComplete() ? hash(E->getIntegerType()) : hash_code(0);
    return llvm::hash_value(QualType(&T, 0).getAsString());
  }

  /// Hashes the declaration of \p V, except for its name.
  hash_code declared(const VarDecl &V) {
    return hash_combine(
        hash(V.getType()), attributes(V), V.getTLSKind(),
        V.isExternallyVisible(), Context.getDeclAlign(&V).getQuantity(),
        V.hasDefinition(Context) != VarDecl::DeclarationOnly,
        hash(isa<ParmVarDecl>(V) ? nullptr : V.getAnyInitializer()));
  }

  hash_code variable(const VarDecl &V) {
    const auto *Owner =
        V.isStaticLocal() ? dyn_cast<NamedDecl>(V.getDeclContext()) : nullptr;
    return hash_combine(
        V.getName(), InScope.numberOf(&V), Owner ? Owner->getName() : "",
        V.hasLocalStorage() ? hash_code(0) : deepHash(V.getCanonicalDecl()));
  }

  hash_code members(const RecordDecl &Named) {
    const RecordDecl *R = Named.getDefinition();
    if (!R)
      return llvm::hash_value(Named.getName());
    hash_code Hash = hash_combine(
        R->getName(), R->isUnion(),
        Context.getASTRecordLayout(R).getSize().getQuantity(),
        Context.getASTRecordLayout(R).getAlignment().getQuantity());
    for (const FieldDecl *F : R->fields())
      Hash = hash_combine(Hash, F->getName(), hash(F->getType()),
                          Context.getFieldOffset(F), hash(F->getBitWidth()));
    return Hash;
  }

  const Entity &entity(const Decl *D) {
    const auto [Found, IsNew] = Entities.try_emplace(D);
    if (IsNew) {
      Listing = &Found->second.Refers;
      const auto *V = dyn_cast<VarDecl>(D);
      Found->second.Shallow =
          V ? declared(*V->getMostRecentDecl()) : members(*cast<RecordDecl>(D));
      Listing = nullptr;
    }
    return Found->second;
  }

  hash_code deepHash(const Decl *D) {
    if (Listing) {
      Listing->push_back(D);
      return 0;
    }
    return cached(OfEntities, D, [&] {
      std::vector<const Decl *> All = {D};
      llvm::DenseMap<const Decl *, size_t> Numbers = {{D, 0}};
      hash_code Hash = 0;
      for (size_t I = 0; I < All.size(); ++I) {
        const Entity &Next = entity(All[I]);
        Hash = hash_combine(Hash, Next.Shallow);
        for (const Decl *Other : Next.Refers) {
          const auto [Found, IsNew] = Numbers.try_emplace(Other, All.size());
          if (IsNew)
            All.push_back(Other);
          Hash = hash_combine(Hash, Found->second);
        }
      }
      return Hash;
    });
  }

  hash_code hash(const Stmt *S) {
    if (!S)
      return 0;
    if (const auto *Paren = dyn_cast<ParenExpr>(S))
      return hash(Paren->getSubExpr());
    return cached(OfNodes, S, [&] {
      const auto *E = dyn_cast<Expr>(S);
      hash_code Hash = hash_combine(S->getStmtClass(), hashDetails(*S),
                                    E ? hash(E->getType()) : hash_code(0));
      const FunctionDecl *Aborts = abortingCallee(*S);
      for (const Stmt *Child : S->children())
        if (!Aborts || !isLiteralArgument(*cast<Expr>(Child)))
          Hash = hash_combine(Hash, hash(Child));
      return Hash;
    });
  }

  /// Returns the callee if \p S calls a function that aborts. Its literal
  /// arguments, such as the file and line of a failed assertion, change between
  /// versions and do not affect behavior.
  static const FunctionDecl *abortingCallee(const Stmt &S) {
    const FunctionDecl *F = directCalleeOf(&S);
    return F && !F->isDefined() && has(*F, Trait::Aborts) ? F : nullptr;
  }
  static bool isLiteralArgument(const Expr &Argument) {
    return isa<clang::StringLiteral, IntegerLiteral>(
        Argument.IgnoreParenImpCasts());
  }

  hash_code named(const ValueDecl &D) {
    if (const auto *V = dyn_cast<VarDecl>(&D))
      return variable(*V);
    if (const auto *Constant = dyn_cast<EnumConstantDecl>(&D))
      return llvm::hash_value(Constant->getInitVal());
    const auto *F = dyn_cast<FunctionDecl>(&D);
    return hash_combine(
        D.getName(), attributes(D), F && F->isDefined(),
        F && F->isDefined() && F->getDefinition()->isInlined() &&
            F->getDefinition()->isInlineDefinitionExternallyVisible());
  }

  /// Hashes the properties of \p S other than its class, type and children.
  hash_code hashDetails(const Stmt &S) {
    if (const auto *Name = dyn_cast<DeclRefExpr>(&S))
      return named(*Name->getDecl());
    if (const auto *B = dyn_cast<BinaryOperator>(&S))
      return llvm::hash_value(B->getOpcode());
    if (const auto *U = dyn_cast<UnaryOperator>(&S))
      return llvm::hash_value(U->getOpcode());
    if (const auto *Cast = dyn_cast<CastExpr>(&S))
      return llvm::hash_value(Cast->getCastKind());
    if (const auto *Member = dyn_cast<MemberExpr>(&S))
      return hash_combine(
          cast<FieldDecl>(Member->getMemberDecl())->getFieldIndex(),
          Member->isArrow());
    if (const auto *Number = dyn_cast<IntegerLiteral>(&S))
      return llvm::hash_value(Number->getValue());
    if (const auto *Number = dyn_cast<FloatingLiteral>(&S))
      return llvm::hash_value(Number->getValue().bitcastToAPInt());
    if (const auto *Opaque = dyn_cast<OpaqueValueExpr>(&S))
      return hash(Opaque->getSourceExpr());
    if (const auto *List = dyn_cast<InitListExpr>(&S)) {
      const FieldDecl *Chosen = List->getInitializedFieldInUnion();
      return llvm::hash_value(Chosen ? Chosen->getFieldIndex() : 0);
    }
    if (isa<CallExpr, ArraySubscriptExpr, AbstractConditionalOperator,
            CompoundStmt, IfStmt, WhileStmt, DoStmt, ForStmt, SwitchStmt,
            SwitchCase, ReturnStmt, StmtExpr, CompoundLiteralExpr>(S))
      return 0;
    if (const auto *Label = dyn_cast<LabelStmt>(&S))
      return llvm::hash_value(StringRef(Label->getName()));
    // For the remaining kinds, hash the printed text and the semantic
    // information that it omits.
    hash_code Hash = written([&](raw_ostream &OS) {
      PrintingPolicy Policy = Context.getPrintingPolicy();
      Policy.AnonymousTagLocations = false;
      S.printPretty(OS, nullptr, Policy);
    });
    if (const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(&S))
      Hash = hash_combine(Hash, hash(Size->getTypeOfArgument()));
    if (const auto *Offset = dyn_cast<OffsetOfExpr>(&S))
      Hash = hash_combine(Hash, hash(Offset->getTypeSourceInfo()->getType()));
    if (const auto *Generic = dyn_cast<GenericSelectionExpr>(&S))
      Hash = hash_combine(Hash, Generic->getResultIndex());
    if (Expr::EvalResult Value;
        isa<Expr>(S) && cast<Expr>(S).EvaluateAsInt(Value, Context))
      Hash = hash_combine(Hash, Value.Val.getInt());
    return Hash;
  }

  ASTContext &Context;
  const VariableScopes &InScope;
  /// While a shallow hash is being computed, points to the list that collects
  /// the structs and static variables it refers to. Null at other times.
  std::vector<const Decl *> *Listing = nullptr;
  std::map<const Decl *, Entity> Entities;
  llvm::DenseMap<const Decl *, hash_code> OfEntities;
  llvm::DenseMap<const Stmt *, hash_code> OfNodes;
  llvm::DenseMap<QualType, hash_code> OfTypes;
  llvm::DenseMap<const VariableScopes::Scope *, hash_code> OfScopes;
};

/// Follows the no-op edges that start at location \p L, and returns the
/// location reached. If these edges form a cycle, returns some location on the
/// cycle.
LocationId skipBlankEdges(const CFA &C, LocationId L) {
  for (size_t Left = C.Locations.size(); Left; --Left) {
    const auto &Out = C.Locations[L].Out;
    if (Out.size() != 1 || C.Edges[Out[0]].Op.K != Operation::Kind::Blank)
      break;
    L = C.Edges[Out[0]].To;
  }
  return L;
}

/// Returns true if the C library or compiler-generated code may use the
/// definition \p D.
bool isUsedByLibrary(const NamedDecl &D) {
  if (!D.getIdentifier() || !D.isExternallyVisible())
    return false;
  if (const auto *F = dyn_cast<FunctionDecl>(&D))
    return F->doesThisDeclarationHaveABody() && !F->isInlined() &&
           llvm::any_of(std::array{External::Allocates, External::Frees,
                                   External::Resizes, External::Fills},
                        [&](External E) { return has(F->getName(), E); });
  const auto *V = dyn_cast<VarDecl>(&D);
  return V && V->isThisDeclarationADefinition() &&
         (D.getASTContext().getSourceManager().isInSystemHeader(
              V->getFirstDecl()->getLocation()) ||
          V->getName() == "optind" || V->getName() == "opterr");
}

std::string findIncompleteReason(UnitCFAs &Unit) {
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    if (isa<FileScopeAsmDecl>(D) || D->hasAttr<SectionAttr>())
      return "unsupported: file-scope assembly or section attribute";
    const auto *Named = dyn_cast<NamedDecl>(D);
    if (!Named)
      continue;
    if (D->hasAttr<AliasAttr>() ||
        (D->hasBody() && !D->hasAttr<GNUInlineAttr>() &&
         (D->hasAttr<AsmLabelAttr>() || D->hasAttr<OverloadableAttr>())))
      return "'" + Named->getNameAsString() +
             "' is an alias, is overloadable or has an assembler name";
    if (isUsedByLibrary(*Named))
      return "the library may use this program's '" + Named->getNameAsString() +
             "'";
  }
  return explainUnknownOrder(Unit);
}

} // namespace

Outline outlineOf(UnitCFAs &Unit) {
  Unit.Wanted.Loads = Unit.Wanted.Conversions = true;
  VariableScopes InScope(Unit.Context);
  for (const UnitCFAs::Function &F : Unit.Functions)
    InScope.add(*F.Decl);
  Fingerprints Prints(Unit.Context, InScope);
  Outline All;
  All.IncompleteReason = InScope.HasAssembly ? "unsupported: inline assembly"
                                             : findIncompleteReason(Unit);
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const CFA &C = Unit.get(I);
    Outline::Function &F = All.Functions[C.Function->getName()];
    F.Entry = C.Entry;
    F.Out.assign(C.Locations.size(), {});
    for (EdgeId Id = 0; Id < C.Edges.size(); ++Id) {
      const Edge &E = C.Edges[Id];
      F.Out[E.From].push_back({Prints.hash(E, C), skipBlankEdges(C, E.To), Id});
    }
  }
  return All;
}

std::vector<EdgeId> differingEdges(const Outline &Old, const Outline &New,
                                   StringRef Name) {
  const Outline::Function &Is = New.Functions.find(Name)->second;
  const auto Found = Old.Functions.find(Name);
  if (Found == Old.Functions.end())
    return {Is.Out[Is.Entry].front().Id};
  const Outline::Function &Was = Found->second;
  std::vector<EdgeId> Differing;
  llvm::SetVector<std::pair<LocationId, LocationId>> Pairs;
  Pairs.insert({Is.Entry, Was.Entry});
  for (size_t I = 0; I < Pairs.size(); ++I) {
    const auto [Here, There] = Pairs[I];
    for (const Outline::Arc &A : Is.Out[Here]) {
      bool IsOld = false;
      for (const Outline::Arc &B : Was.Out[There])
        if (A.Hash == B.Hash) {
          Pairs.insert({A.To, B.To});
          IsOld = true;
        }
      if (!IsOld)
        Differing.push_back(A.Id);
    }
  }
  return Differing;
}

} // namespace transver
