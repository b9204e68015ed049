//===- Names.cpp - Fresh names and renaming -------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/unit/Names.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/ast/Visitor.h"
#include "weave/unit/OtherUnits.h"
#include "clang/AST/Decl.h"
#include "clang/Basic/TargetInfo.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {

bool Names::isUsed(StringRef Name) const {
  if (Generated.contains(Name))
    return true;
  // Look in the identifier table first. Most queried names are not there, which
  // saves a scan of all tokens.
  const IdentifierTable &Known = Tokens.preprocessor().getIdentifierTable();
  auto Found = Known.find(Name);
  if (Found == Known.end())
    return false;
  return llvm::any_of(Tokens.all(), [II = Found->second](const Token &Tok) {
    return nameOf(Tok) == II;
  });
}

std::string Names::fresh(StringRef Stem) {
  std::string Base = ("__transver_" + Stem).str(), Name = Base;
  for (unsigned &Tried = LastNumbers.try_emplace(Stem, 1).first->second;
       isUsed(Name);)
    Name = Base + "_" + std::to_string(++Tried);
  Generated.insert(Name);
  return Name;
}

std::string Names::local(StringRef Stem) {
  std::string Base = ("__transver_" + Stem).str(), Name = Base;
  for (unsigned Number = 2; !Locals.count(Name) && isUsed(Name); ++Number)
    Name = Base + "_" + std::to_string(Number);
  Generated.insert(Name);
  Locals.insert(Name);
  return Name;
}

std::string Names::nameTag(const TagDecl &Tag, EditSet &Edits) {
  const TagDecl *Definition = Tag.getDefinition() ? Tag.getDefinition() : &Tag;
  std::string &Name = Tags[Definition];
  if (!Name.empty())
    return Name;
  TokenIndex At = Tokens.indexOf(Definition->getInnerLocStart());
  if (At == Tokens.size())
    return {};
  // The tag goes after `struct` and its attributes.
  for (; At + 1 < Tokens.size();) {
    const clang::Token &Next = Tokens[At + 1];
    if (Next.isOneOf(tok::l_brace, tok::colon))
      break;
    if (!Next.isOneOf(tok::kw___attribute, tok::l_square))
      return {};
    unsigned Depth = 0;
    ++At;
    if (Tokens[At].is(tok::kw___attribute))
      ++At;
    for (; At < Tokens.size(); ++At) {
      Depth += Tokens[At].isOneOf(tok::l_paren, tok::l_square);
      if (Tokens[At].isOneOf(tok::r_paren, tok::r_square) && --Depth == 0)
        break;
    }
  }
  Name = fresh("tag" + std::to_string(Tags.size()));
  Edits.insertAfter(At, c::quote(" $0", Name));
  return Name;
}

void Names::rename(TokenIndex At, StringRef To) {
  assert(At < Tokens.size() && "not a token of this unit");
  Renamed[At] = To.str();
  // Record the new name for use in types and members that Clang prints. Exclude
  // the label `ERROR`: labels have their own name space, so a type or member of
  // that name must keep it.
  const IdentifierInfo *II = Tokens[At].getIdentifierInfo();
  if (II && II->getName() != "ERROR")
    RenamedIdentifiers[II->getName()] = To.str();
}

std::string Names::text(TokenRange Range) const {
  if (Renamed.empty())
    return Tokens.text(Range);
  return Tokens.text(Range, [&](TokenIndex I) -> const std::string * {
    auto Found = Renamed.find(I);
    return Found == Renamed.end() ? nullptr : &Found->second;
  });
}

std::string Names::renamed(std::string Text) const {
  if (RenamedIdentifiers.empty())
    return Text;
  std::string Result;
  for (size_t I = 0; I < Text.size();) {
    size_t End = I;
    while (End < Text.size() && isWordCharacter(Text[End]))
      ++End;
    if (End == I) {
      Result += Text[I++];
      continue;
    }
    StringRef Word = StringRef(Text).slice(I, End);
    auto Found = RenamedIdentifiers.find(Word);
    Result += Found == RenamedIdentifiers.end() ? Word.str() : Found->second;
    I = End;
  }
  return Result;
}

namespace {

constexpr const char *ErrorFunctions[] = {"reach_error", "__VERIFIER_error"};

/// Functions that the instrumentation calls, whose names the input may use for
/// something else.
constexpr const char *CalledFunctions[] = {"__VERIFIER_assume",
                                           "__VERIFIER_nondet_bool"};

/// Returns true if \p Name is declared at file scope without external linkage.
bool isInternal(StringRef Name, const ASTContext &Context) {
  for (const NamedDecl *D : lookupGlobal(Name, Context))
    if (D->getLocation().isValid() && !D->isExternallyVisible())
      return true;
  return false;
}

/// Returns true if \p Name is declared as a variable but not defined. libtool
/// declares all symbols of an object file this way when it probes `nm`.
bool isVariableElsewhere(StringRef Name, const ASTContext &Context) {
  const auto *V = lookupGlobal(Name, Context).find_first<VarDecl>();
  return V && V->hasExternalStorage() && !V->hasDefinition();
}

/// Finds the occurrences of some names.
struct OccurrenceFinder : Visitor {
  std::vector<std::pair<SourceLocation, StringRef>> Places;
};

/// Collects every occurrence of the label `ERROR`.
class LabelFinder : public OccurrenceFinder {
public:
  bool VisitLabelStmt(LabelStmt *S) override {
    return add(S->getDecl(), S->getIdentLoc());
  }
  bool VisitGotoStmt(GotoStmt *S) override {
    return add(S->getLabel(), S->getLabelLoc());
  }
  bool VisitAddrLabelExpr(AddrLabelExpr *E) override {
    return add(E->getLabel(), E->getLabelLoc());
  }
  bool VisitLabelDecl(LabelDecl *D) override {
    return add(D, D->getLocation());
  }

private:
  bool add(const LabelDecl *D, SourceLocation Loc) {
    if (D->getIdentifier() && D->getName() == "ERROR")
      Places.push_back({Loc, D->getName()});
    return true;
  }
};

/// Collects the occurrences of variables, enumerators and typedefs whose name
/// conflicts with a function that the instrumentation calls (CalledFunctions).
class OtherUseFinder : public OccurrenceFinder {
public:
  bool VisitVarDecl(VarDecl *D) override { return add(D, D->getLocation()); }
  bool VisitEnumConstantDecl(EnumConstantDecl *D) override {
    return add(D, D->getLocation());
  }
  bool VisitTypedefNameDecl(TypedefNameDecl *D) override {
    return add(D, D->getLocation());
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    return add(E->getDecl(), E->getLocation());
  }
  bool VisitTypedefTypeLoc(TypedefTypeLoc T) override {
    return add(T.getTypePtr()->getDecl(), T.getNameLoc());
  }

private:
  bool add(const NamedDecl *D, SourceLocation Loc) {
    if (D->getIdentifier() && !isa<FunctionDecl>(D) &&
        llvm::is_contained(CalledFunctions, D->getName()))
      Places.push_back({Loc, D->getName()});
    return true;
  }
};

/// C library functions that the native runtime calls. A unit may define static
/// functions with the same names.
constexpr const char *NamesOfRuntime[] = {"write", "getenv", "_exit", "abort"};

/// Returns a definition of \p Name, with the type of \p F, that aborts.
Code defineAbortingStub(const FunctionDecl &F, StringRef Name,
                        const ASTContext &Context) {
  const FunctionDecl *Abort = functionNamed("abort", Context);
  const bool Returns = Abort && !Abort->getReturnType()->isVoidType();
  return defineAsDeclared(
      F, Name, c::statements(Returns ? "abort(); for (;;) ;" : "abort();"));
}

void renameToken(TokenIndex I, StringRef New, Names &Fresh, EditSet &Edits) {
  Edits.replace({I, I + 1}, New);
  Fresh.rename(I, New);
}

/// Renames every occurrence of the identifiers in \p NewNames.
void renameIdentifiers(const llvm::StringMap<std::string> &NewNames,
                       const TokenBuffer &Tokens, Names &Fresh,
                       EditSet &Edits) {
  if (NewNames.empty())
    return;
  const IdentifierTable &Known = Tokens.preprocessor().getIdentifierTable();
  llvm::SmallDenseMap<const IdentifierInfo *, StringRef> NewNameOf;
  // A 64-bit Bloom filter rejects most tokens without a map lookup.
  auto BitOf = [](const IdentifierInfo *II) {
    return uint64_t(1) << (reinterpret_cast<uintptr_t>(II) / alignof(void *) %
                           64);
  };
  uint64_t Bits = 0;
  for (const auto &Entry : NewNames)
    if (auto Found = Known.find(Entry.first()); Found != Known.end()) {
      NewNameOf[Found->second] = Entry.second;
      Bits |= BitOf(Found->second);
    }
  for (const Token &Tok : Tokens.all()) {
    if (Tok.isNot(tok::identifier) || !(BitOf(Tok.getIdentifierInfo()) & Bits))
      continue;
    if (auto Found = NewNameOf.find(Tok.getIdentifierInfo());
        Found != NewNameOf.end())
      renameToken(Tokens.indexOf(Tok), Found->second, Fresh, Edits);
  }
}

} // namespace

bool isSystemFunction(StringRef Name, const ASTContext &Context) {
  const FunctionDecl *F = functionNamed(Name, Context);
  return F && llvm::all_of(F->redecls(), [&](const Decl *D) {
           return Context.getSourceManager().isInSystemHeader(D->getLocation());
         });
}

void renameOwnErrors(ASTContext &Context, const TokenBuffer &Tokens,
                     Names &Fresh, bool KeepLibrary, bool IsPart,
                     bool KeepAssertions, StringRef Kept, EditSet &Edits,
                     std::vector<std::string> &Epilogue, bool KeepUnused) {
  auto IsElsewhere = [&](StringRef Name) {
    return IsPart && KeepLibrary && isVariableElsewhere(Name, Context);
  };
  const auto RenameFound = [&](OccurrenceFinder &&Finder, bool IsLabel) {
    Finder.TraverseDecl(Context.getTranslationUnitDecl());
    llvm::StringMap<std::string> Chosen;
    for (const auto &[Loc, Name] : Finder.Places) {
      TokenIndex I = Tokens.indexOf(Loc);
      if (I == Tokens.size() || Fresh.isRenamed(I) ||
          (!IsLabel && IsElsewhere(Name)))
        continue;
      std::string &New = Chosen[Name];
      if (New.empty())
        New = Fresh.fresh(("own_" + Name).str());
      renameToken(I, New, Fresh, Edits);
    }
  };
  if (llvm::any_of(CalledFunctions,
                   [&](const char *Name) { return Fresh.isUsed(Name); }))
    RenameFound(OtherUseFinder(), /*IsLabel=*/false);
  llvm::StringMap<std::string> NewNames;
  auto Consider = [&](StringRef Name) {
    if (KeepUnused && has(Name, Trait::FailsAssertion) &&
        isSystemFunction(Name, Context) &&
        !functionNamed(Name, Context)->isReferenced())
      return;
    if (Fresh.isUsed(Name) && !IsElsewhere(Name))
      NewNames[Name] = Fresh.fresh(("own_" + Name).str());
  };
  for (const char *Name : ErrorFunctions)
    if (Name != Kept)
      Consider(Name);
  // Our reach_error needs the library's function, not the program's. On Linux,
  // the other functions would not link, or not fail in CBMC.
  const bool IsLinux = Context.getTargetInfo().getTriple().isOSLinux();
  for (const StringRef Name : functionsOf(Trait::FailsAssertion))
    if (!KeepLibrary && (!KeepAssertions || definesFunction(Context, Name) ||
                         (IsLinux && Name != "__assert_fail")))
      Consider(Name);
  for (const char *Name : NamesOfRuntime)
    if (KeepLibrary && isInternal(Name, Context))
      Consider(Name);
  // Rename a static `abort` of the input, because the generated stubs for error
  // functions must call the C library's `abort`.
  if (isInternal("abort", Context))
    Consider("abort");
  renameIdentifiers(NewNames, Tokens, Fresh, Edits);
  if (Fresh.isUsed("ERROR"))
    RenameFound(LabelFinder(), /*IsLabel=*/true);
  if (NewNames.empty())
    return;
  llvm::DenseSet<const FunctionDecl *> Done;
  for (const ValueDecl *D : getLinkedDecls(Context)) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (!F || F->hasBody())
      continue;
    auto Found = NewNames.find(F->getName());
    if (Found == NewNames.end() || !Done.insert(F->getCanonicalDecl()).second)
      continue;
    // With separate compilation the stub is weak, because another unit may
    // define the function under the same new name.
    Epilogue.push_back(c::list({IsPart ? "__attribute__((weak))" : "",
                                defineAbortingStub(*F->getMostRecentDecl(),
                                                   Found->second, Context)},
                               " ")
                           .str());
  }
  // Declare abort unless the input does, possibly with another type.
  if (!Epilogue.empty() &&
      (Fresh.isRenamed("abort") || !functionNamed("abort", Context) ||
       functionNamed("abort", Context)->getLocation().isInvalid()))
    Epilogue.insert(Epilogue.begin(), "extern void abort(void);");
}

/// Replaces `_Complex __float128` by a typedef that uses the `mode` attribute,
/// as glibc's headers do. In GCC, `__float128` is a typedef name and cannot be
/// combined with `_Complex`.
static void replaceComplexFloat128(const TokenBuffer &Tokens, Names &Fresh,
                                   EditSet &Edits) {
  std::string Name;
  for (const Token &Tok : Tokens.all()) {
    if (Tok.isNot(tok::kw___float128))
      continue;
    TokenIndex I = Tokens.indexOf(Tok);
    if (I && Tokens[I - 1].is(tok::kw__Complex))
      --I;
    else if (I + 1 == Tokens.size() || Tokens[I + 1].isNot(tok::kw__Complex))
      continue;
    if (Name.empty()) {
      Name = Fresh.fresh("cfloat128");
      Edits.insertLine(0, c::statements("typedef _Complex float $0 "
                                        "__attribute__((__mode__(__TC__)));",
                                        Name));
    }
    Edits.replace({I, I + 2}, Name);
  }
}

void renameForeignKeywords(ASTContext &Context, const TokenBuffer &Tokens,
                           Names &Fresh, EditSet &Edits) {
  if (llvm::any_of(Context.getTypes(), [](const clang::Type *T) {
        return isa<ComplexType>(T) &&
               cast<ComplexType>(T)->getElementType()->isFloat128Type();
      }))
    replaceComplexFloat128(Tokens, Fresh, Edits);
  llvm::StringMap<std::string> NewNames;
  for (const char *Name : {"_Float16", "_Float32", "_Float64", "_Float128",
                           "_Float32x", "_Float64x", "_Float128x"}) {
    if (lookupGlobal(Name, Context).find_first<TypedefDecl>() &&
        Fresh.isUsed(Name))
      NewNames[Name] = Fresh.fresh(Name);
  }
  renameIdentifiers(NewNames, Tokens, Fresh, Edits);
}

std::string prototype(StringRef Name, QualType ReturnType, QualType Parameter,
                      const Names &Fresh, const ASTContext &Context) {
  QualType Type = Context.getFunctionType(ReturnType,
                                          Parameter->isVoidType()
                                              ? ArrayRef<QualType>()
                                              : ArrayRef<QualType>(Parameter),
                                          FunctionProtoType::ExtProtoInfo());
  const char *Storage = "extern ";
  const FunctionDecl *F =
      Fresh.isRenamed(Name) ? nullptr : functionNamed(Name, Context);
  if (F && F->getLocation().isValid()) {
    if (!const_cast<ASTContext &>(Context).typesAreCompatible(Type,
                                                              F->getType()))
      Type = Context.getCanonicalType(F->getType());
    if (!F->isExternallyVisible())
      Storage = "static ";
  }
  std::string Declared = Name.str();
  PrintingPolicy Policy = Context.getPrintingPolicy();
  Policy.Bool = false;
  Type.getAsStringInternal(Declared, Policy);
  // Clang parenthesizes the name of a function.
  if (const size_t At = Declared.find(("(" + Name + ")").str());
      At != std::string::npos)
    Declared.replace(At, Name.size() + 2, Name.str());
  return c::statements("$0$1;", Storage, Declared).str();
}

Code defineAsDeclared(const FunctionDecl &F, StringRef Name, const Code &Body,
                      const Code &IfNone) {
  const PrintingPolicy Policy = F.getASTContext().getPrintingPolicy();
  Codes Parameters, Steps;
  for (unsigned I = 0; I < F.getNumParams(); ++I) {
    std::string Declared = "__transver_p" + std::to_string(I);
    Steps.push_back(c::cast("void", Declared));
    F.getParamDecl(I)->getType().getAsStringInternal(Declared, Policy);
    Parameters.push_back(Declared);
  }
  if (F.isVariadic() && !Parameters.empty())
    Parameters.push_back("...");
  std::string Head =
      c::call(Name, Parameters.empty() ? IfNone : c::list(Parameters)).str();
  F.getReturnType().getAsStringInternal(Head, Policy);
  Steps.push_back(Body);
  return c::statements("$0 $1", Head, c::braces(c::sequence(Steps)));
}

} // namespace transver
