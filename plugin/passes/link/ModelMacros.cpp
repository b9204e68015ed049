//===- ModelMacros.cpp - Specialization of library models -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/ModelMacros.h"
#include "support/Compat.h"
#include "support/Formats.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Sources.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/DenseSet.h"

using namespace clang;

namespace transver {
namespace {

/// Macros that disable optional parts of the library models. Each macro is
/// defined if the program refers to none of the functions or variables with
/// its trait.
constexpr std::pair<StringRef, Trait> UnusedFeatures[] = {
    {"__MODEL_NO_TEXT_STREAMS", Trait::OpensTextStream},
    {"__MODEL_SCANS_NO_TEXT", Trait::ScansString},
    {"__MODEL_GETS_NOTHING_BACK", Trait::PushesBackInput},
    {"__MODEL_HAS_OWN_BUFFERS", Trait::LendsBuffer},
    {"__MODEL_HAS_ONE_THREAD", Trait::StartsThreads},
    {"__MODEL_HAS_NO_HANDLERS", Trait::InstallsHandler},
    {"__MODEL_HAS_NO_VARIABLES", Trait::UsesEnvironment},
    {"__MODEL_HAS_NO_ERROR_HOOK", Trait::HoldsCallback},
    {"__MODEL_HAS_ONE_PROCESS", Trait::ForksProcess},
    {"__MODEL_HAS_NO_ZONE", Trait::HoldsZoneNames},
    {"__MODEL_ASKS_FOR_NO_ERROR", Trait::TestsError},
    {"__MODEL_IGNORES_ERRNO", Trait::ExposesErrno},
    {"__MODEL_HAS_ONE_ORDER", Trait::SwitchesLocale}};

bool refersToAny(const ASTContext &Context, Trait T) {
  return llvm::any_of(functionsOf(T), [&](StringRef Name) {
    return isReferencedIn(Context, Name);
  });
}

/// Returns the name that \p S refers to, or an empty string.
StringRef usedName(const Stmt *S) {
  const auto *Use = dyn_cast<DeclRefExpr>(S);
  return Use && Use->getDecl()->getIdentifier() ? Use->getDecl()->getName()
                                                : "";
}

/// Returns a predicate for the uses of names with the trait \p T.
auto usesOf(Trait T) {
  return [=](const Stmt *S) { return hasExactly(usedName(S), T); };
}

/// Whether the program declares the GNU variant of a function that `may-return-message`.
bool returnsMessage(const ASTContext &Context) {
  return llvm::any_of(functionsOf(Trait::MayReturnMessage),
                      [&](StringRef Name) {
                        const FunctionDecl *F = functionNamed(Name, Context);
                        return F && F->getReturnType()->isPointerType();
                      });
}

/// Whether the program may select a locale other than "" and "C".
bool selectsOtherLocale(ASTContext &Context) {
  llvm::DenseSet<const Expr *> Plain;
  bool Selects = false;
  forEachVisited(Context.getTranslationUnitDecl(), [&](const Stmt *S) {
    if (const auto *Call = dyn_cast<CallExpr>(S);
        Call && Call->getNumArgs() >= 2) {
      const Expr *Name = Call->getArg(1)->IgnoreParenImpCasts();
      const auto *Text = dyn_cast<clang::StringLiteral>(Name);
      if (Text ? Text->getBytes().empty() || Text->getBytes() == "C"
               : Name->isNullPointerConstant(Context,
                                             Expr::NPC_ValueDependentIsNotNull))
        Plain.insert(Call->getCallee()->IgnoreParenImpCasts());
    }
    Selects |= usesOf(Trait::TakesLocaleName)(S) && !Plain.count(cast<Expr>(S));
  });
  return Selects;
}

/// Whether the arrays that \p IsArray identifies are used only to read elements
/// with a constant index below \p Count.
bool readsOnlyFirstElements(ASTContext &Context, int64_t Count,
                            llvm::function_ref<bool(const Expr &)> IsArray) {
  llvm::DenseSet<const Expr *> Allowed;
  bool Holds = true;
  forEachVisited(Context.getTranslationUnitDecl(), [&](const Stmt *S) {
    if (const auto *E = dyn_cast<Expr>(S))
      Holds &= !IsArray(*E) || Allowed.count(E);
    // Mark the permitted uses. A parent is visited before its operands.
    const auto *Cast = dyn_cast<CastExpr>(S);
    if (Cast && Cast->getCastKind() == CK_ToVoid)
      Allowed.insert(Cast->getSubExpr()->IgnoreParenImpCasts());
    if (!Cast || Cast->getCastKind() != CK_LValueToRValue)
      return;
    const Expr *Sub = Cast->getSubExpr()->IgnoreParens();
    llvm::APSInt Index;
    if (const auto *Element = dyn_cast<ArraySubscriptExpr>(Sub);
        Element && compat::evaluateInt(*Element->getIdx(), Context, Index) &&
        Index < Count)
      Allowed.insert(Element->getBase()->IgnoreParenImpCasts());
    else if (const Expr *Pointer = operandOf(Sub, UO_Deref);
             Pointer && Count > 0)
      Allowed.insert(Pointer->IgnoreParenImpCasts());
  });
  return Holds;
}

/// Whether the program reads only those elements of argv for which
/// utils/models/main.c has separate strings.
bool readsOnlyFirstArguments(ASTContext &Context) {
  const auto IsArgv = [](const Expr &E) {
    const auto *P = declOf<ParmVarDecl>(&E);
    const auto *Of = P ? dyn_cast<FunctionDecl>(P->getDeclContext()) : nullptr;
    return Of && Of->isMain() && P->getFunctionScopeIndex() == 1;
  };
  return readsOnlyFirstElements(Context, 7, IsArgv);
}

/// Whether the program reads beyond the first member of a group or the first
/// address of a host, or reads any alias of a host.
bool readsLists(ASTContext &Context) {
  const auto Reads = [&](int64_t Count, ArrayRef<StringRef> Members) {
    const auto IsList = [&](const Expr &E) {
      const auto *M = dyn_cast<MemberExpr>(&E);
      return M && M->getMemberDecl()->getIdentifier() &&
             llvm::is_contained(Members, M->getMemberDecl()->getName());
    };
    return !readsOnlyFirstElements(Context, Count, IsList);
  };
  return Reads(1, {"gr_mem", "h_addr_list"}) || Reads(0, {"h_aliases"});
}

/// Counts the statements and expressions in \p Code that satisfy \p Is.
unsigned countIn(const Stmt *Code, llvm::function_ref<bool(const Stmt *)> Is) {
  unsigned Count = 0;
  forEachIn(Code, [&](const Stmt *S) { Count += Is(S); });
  return Count;
}
unsigned countIn(const ASTContext &Context,
                 llvm::function_ref<bool(const Stmt *)> Is) {
  unsigned Count = 0;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *V = dyn_cast<VarDecl>(D))
      Count += countIn(V->getInit(), Is);
    else if (const auto *F = dyn_cast<FunctionDecl>(D);
             F && F->doesThisDeclarationHaveABody())
      Count += countIn(F->getBody(), Is);
  return Count;
}

/// Whether the program uses functions with the trait \p T, and only in calls whose
/// argument with the given \p Index satisfies \p Accepts.
bool isOnlyCalledWith(const ASTContext &Context, Trait T,
                      llvm::function_ref<bool(const Expr &)> Accepts,
                      unsigned Index = 1) {
  const auto IsUse = [&](const Stmt *S) {
    return usesOf(T)(S) && isReferencedIn(Context, usedName(S));
  };
  const auto IsAccepted = [&](const Stmt *S) {
    const auto *Call = dyn_cast<CallExpr>(S);
    return Call && Call->getNumArgs() > Index &&
           IsUse(Call->getCallee()->IgnoreParenImpCasts()) &&
           Accepts(*Call->getArg(Index));
  };
  return refersToAny(Context, T) &&
         countIn(Context, IsUse) == countIn(Context, IsAccepted);
}

/// Whether \p Handler names a function that only assigns literals or its
/// parameter to volatile integer variables.
bool onlySetsFlags(const Expr &Handler) {
  const auto Named = [](const Expr *E) {
    const auto *Ref = dyn_cast<DeclRefExpr>(E->IgnoreParenCasts());
    return Ref ? Ref->getDecl() : nullptr;
  };
  const auto IsHarmless = [&](const Stmt *S) {
    if (const auto *Set = dyn_cast<BinaryOperator>(S)) {
      const auto *Flag = dyn_cast_or_null<VarDecl>(Named(Set->getLHS()));
      if (Set->getOpcode() != BO_Assign || !Flag ||
          !Flag->getType().isVolatileQualified() ||
          !Flag->getType()->isIntegerType())
        return false;
      S = Set->getRHS();
    }
    const auto *E = dyn_cast<Expr>(S);
    return E && (isa<IntegerLiteral>(E->IgnoreParenImpCasts()) ||
                 isa_and_nonnull<ParmVarDecl>(Named(E)));
  };
  const auto *F = dyn_cast_or_null<FunctionDecl>(Named(&Handler));
  return F && F->hasBody() &&
         llvm::all_of(F->getBody()->children(), IsHarmless);
}

/// Adds the macros that describe the arguments of signal() and ioctl().
void describeSystemCalls(const ASTContext &Context,
                         std::vector<std::string> &Macros) {
  // Through its address, a flag could be read as an ordinary variable.
  const auto IsAddressOfFlag = [](const Stmt *S) {
    const Expr *Object = operandOf(S, UO_AddrOf);
    return Object && Object->getType().isVolatileQualified();
  };
  if (isOnlyCalledWith(Context, Trait::TakesHandler2, onlySetsFlags) &&
      !countIn(Context, IsAddressOfFlag))
    Macros.push_back("__MODEL_HANDLERS_SET_FLAGS");
  std::string Requests = "__MODEL_SOME_REQUEST(is)=0";
  if (isOnlyCalledWith(Context, Trait::TakesRequest, [&](const Expr &Request) {
        llvm::APSInt Value;
        if (!compat::evaluateInt(Request, Context, Value))
          return false;
        Requests += " || is(" + std::to_string(Value.getZExtValue()) + "u)";
        return true;
      }))
    Macros.push_back(Requests);
  const auto IsAddress = [](const Expr &Argument) {
    const auto *U = dyn_cast<UnaryOperator>(Argument.IgnoreParenImpCasts());
    const VarDecl *V = U && U->getOpcode() == UO_AddrOf
                           ? namedVariable(U->getSubExpr())
                           : nullptr;
    return V && !V->isWeak();
  };
  if (isOnlyCalledWith(Context, Trait::TakesRequest, IsAddress, /*Index=*/2))
    Macros.push_back("__MODEL_IOCTL_GETS_VARIABLES");
}

/// Whether each buffer that the program gives to a stream lasts until its exit.
bool lendsOnlyStaticBuffers(ASTContext &Context) {
  const auto IsStatic = [&](const Expr &Buffer) {
    const VarDecl *V = namedVariable(Buffer.IgnoreParenImpCasts());
    return V ? V->getType()->isArrayType() && V->hasGlobalStorage() &&
                   !V->getTLSKind()
             : Buffer.isNullPointerConstant(
                   Context, Expr::NPC_ValueDependentIsNotNull) !=
                   Expr::NPCK_NotNull;
  };
  return !refersToAny(Context, Trait::LendsBuffer) ||
         isOnlyCalledWith(Context, Trait::LendsBuffer, IsStatic);
}

/// Whether the program may access a buffer that it has given to a stream.
bool sharesBuffers(ASTContext &Context) {
  const auto IsPrivate = [&](const Expr &Buffer) {
    const VarDecl *V = namedVariable(Buffer.IgnoreParenImpCasts());
    if (!V)
      return Buffer.isNullPointerConstant(Context,
                                          Expr::NPC_ValueDependentIsNotNull) !=
             Expr::NPCK_NotNull;
    const auto IsOnlyPointer = [](const Expr *Value) {
      const auto *Call = dyn_cast<CallExpr>(Value->IgnoreParenCasts());
      return Call ? Call->getDirectCallee() &&
                        externalOf(*Call->getDirectCallee()) ==
                            External::Allocates
                  : isa<IntegerLiteral>(Value->IgnoreParenCasts());
    };
    if (!V->getType()->isArrayType() &&
        (isa<ParmVarDecl>(V) || (V->hasInit() && !IsOnlyPointer(V->getInit()))))
      return false;
    // Its address may only be lent, freed and tested.
    llvm::DenseSet<const Expr *> Harmless, Copied;
    const auto Allow = [&](const Expr *E) {
      Harmless.insert(E->IgnoreParenCasts());
    };
    return !countIn(Context, [&](const Stmt *S) {
      const auto *Call = dyn_cast<CallExpr>(S);
      if (const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
          F && !hasOwnBody(*F) &&
          (has(*F, Trait::LendsBuffer) || externalOf(*F) == External::Frees))
        llvm::for_each(Call->arguments(), Allow);
      if (const auto *B = dyn_cast<BinaryOperator>(S);
          B && (B->isLogicalOp() || B->isEqualityOp()))
        Allow(B->getLHS()), Allow(B->getRHS());
      else if (B && B->getOpcode() == BO_Assign && IsOnlyPointer(B->getRHS()) &&
               !Copied.count(B))
        Allow(B->getLHS());
      else if (B && B->getOpcode() == BO_Assign)
        Copied.insert(B->getRHS()->IgnoreParenCasts());
      for (const VarDecl *Other : variablesDeclaredBy(S))
        if (Other->hasInit())
          Copied.insert(Other->getInit()->IgnoreParenCasts());
      if (const auto *U = dyn_cast<UnaryOperator>(S);
          U && U->getOpcode() == UO_LNot)
        Allow(U->getSubExpr());
      if (const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(S);
          Size && !Size->isArgumentType())
        Allow(Size->getArgumentExpr());
      if (const Expr *Tested = controllingExpression(S))
        Allow(Tested);
      const auto *Use = dyn_cast<DeclRefExpr>(S);
      return Use && namedVariable(Use) == V && !Harmless.count(Use);
    });
  };
  return refersToAny(Context, Trait::LendsBuffer) &&
         !isOnlyCalledWith(Context, Trait::LendsBuffer, IsPrivate);
}

/// Whether \p S copies a whole directory entry or its name, or takes its size.
bool usesWholeEntry(const Stmt *S) {
  if (const auto *Call = dyn_cast<CallExpr>(S);
      Call && Call->getDirectCallee() && Call->getNumArgs() > 2 &&
      externalOf(*Call->getDirectCallee()) == External::Fills) {
    const auto *Name =
        dyn_cast<MemberExpr>(Call->getArg(1)->IgnoreParenCasts());
    return Name && Name->getMemberDecl()->getNameAsString() == "d_name" &&
           Call->getArg(2)->isEvaluatable(
               Call->getDirectCallee()->getASTContext());
  }
  QualType T;
  if (const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(S))
    T = Size->getTypeOfArgument();
  else if (operandOf(S, CK_LValueToRValue))
    T = cast<Expr>(S)->getType();
  const RecordDecl *Record = T.isNull() ? nullptr : T->getAsRecordDecl();
  return Record && compat::startsWith(Record->getName(), "dirent");
}

bool isNameOfZone(const Stmt *S) {
  const auto *M = dyn_cast<MemberExpr>(S);
  return M && M->getMemberDecl()->getIdentifier() &&
         compat::endsWith(M->getMemberDecl()->getName(), "tm_zone");
}

/// Whether the program may read `optind` while getopt() permutes the arguments.
bool observesPermutation(const ASTContext &Context) {
  const auto IsPlainLoop = [](const Stmt *S) {
    const auto *Loop = dyn_cast<WhileStmt>(S);
    return Loop && countIn(Loop->getCond(), usesOf(Trait::PermutesArguments)) &&
           !countIn(Loop, [](const Stmt *Part) {
             return compat::startsWith(usedName(Part), "optind");
           });
  };
  return isReferencedIn(Context, "optind") &&
         countIn(Context, usesOf(Trait::PermutesArguments)) >
             countIn(Context, IsPlainLoop);
}

/// Whether \p S calls strftime() with a buffer that suffices for any date whose fields are in range.
bool formatsFittingDate(const Stmt *S, const ASTContext &Context) {
  const auto *Call = dyn_cast<CallExpr>(S);
  if (!Call || Call->getNumArgs() < 4 ||
      !usesOf(Trait::FormatsDate)(Call->getCallee()->IgnoreParenImpCasts()))
    return false;
  const auto *Literal =
      dyn_cast<clang::StringLiteral>(Call->getArg(2)->IgnoreParenImpCasts());
  llvm::APSInt Size;
  if (!Literal || !compat::evaluateInt(*Call->getArg(1), Context, Size))
    return false;
  uint64_t Length = 0;
  for (StringRef Format = Literal->getBytes(); !Format.empty();
       Format = Format.drop_front()) {
    if (!Format.consume_front("%")) {
      ++Length;
      continue;
    }
    // The widths in the "C" locale. A year may have eleven characters.
    static constexpr std::pair<llvm::StringLiteral, unsigned> Widths[] = {
        {"deHImMSyp%nt", 2},
        {"abh", 3},
        {"ABCDGRrTxXYzjuwUVW", 11},
        {"F", 17},
        {"cs", 31}};
    const auto *Width = llvm::find_if(Widths, [&](const auto &Each) {
      return !Format.empty() && Each.first.contains(Format.front());
    });
    if (Width == std::end(Widths))
      return false;
    Length += Width->second;
  }
  return Length < Size.getLimitedValue();
}

/// In a strictly conforming mode, glibc prefixes the nonstandard members of `struct tm`. The models share the program's type, so they must do the same.
void renameHiddenMembers(const ASTContext &Context,
                         std::vector<std::string> &Macros) {
  for (const Decl *D : lookupGlobal("tm", Context))
    if (const auto *Record = dyn_cast<RecordDecl>(D);
        Record && Record->getDefinition())
      for (const FieldDecl *Field : Record->getDefinition()->fields())
        if (const StringRef Name = Field->getName();
            compat::startsWith(Name, "__tm_"))
          Macros.push_back((Name.drop_front(2) + "=" + Name).str());
}

bool startsWithCount(const Stmt *S) {
  const auto *Literal = dyn_cast<clang::StringLiteral>(S);
  StringRef Format = Literal ? Literal->getBytes().ltrim() : "";
  return Format.consume_front("%") &&
         compat::startsWith(Format.ltrim("hljzt"), "n");
}

} // namespace

std::vector<std::string> macrosForModels(ASTContext &Context, bool IsWhole) {
  std::vector<std::string> Macros;
  if (returnsMessage(Context))
    Macros.push_back("__MODEL_GIVES_MESSAGE");
  renameHiddenMembers(Context, Macros);
  // All units must agree on the models that they share.
  if (!IsWhole)
    return Macros;
  if (provesNoUseAfterClose(Context))
    Macros.push_back("__MODEL_CLOSES_LAST");
  for (const auto &[Macro, Feature] : UnusedFeatures)
    if (!refersToAny(Context, Feature))
      Macros.push_back(Macro.str());
  if (mayUsePercentN(Context))
    Macros.push_back("__MODEL_COUNTS_OUTPUT");
  if (readsOnlyFirstArguments(Context))
    Macros.push_back("__MODEL_NAMES_FIRST_WORDS");
  if (selectsOtherLocale(Context))
    Macros.push_back("__MODEL_NAMES_LOCALES");
  if (readsLists(Context))
    Macros.push_back("__MODEL_READS_LISTS");
  if (countIn(Context, isNameOfZone))
    Macros.push_back("__MODEL_READS_ZONE_NAMES");
  if (countIn(Context, usesWholeEntry))
    Macros.push_back("__MODEL_COPIES_ENTRIES");
  if (lendsOnlyStaticBuffers(Context))
    Macros.push_back("__MODEL_BUFFERS_STAY");
  if (sharesBuffers(Context))
    Macros.push_back("__MODEL_SHARES_BUFFERS");
  if (observesPermutation(Context))
    Macros.push_back("__MODEL_OBSERVES_PERMUTATION");
  if (countIn(Context, startsWithCount))
    Macros.push_back("__MODEL_SCANS_COUNT_FIRST");
  if (countIn(Context, usesOf(Trait::FormatsDate)) ==
      countIn(Context,
              [&](const Stmt *S) { return formatsFittingDate(S, Context); }))
    Macros.push_back("__MODEL_DATES_FIT");
  if (mayRepeatInput(Context))
    Macros.push_back("__MODEL_REPEATS_INPUT");
  const Sources Read = classifyInputSources(Context);
  if (Read != Sources::Input)
    Macros.push_back("__MODEL_READS_ANY_SIZE");
  if (Read == Sources::Endless)
    Macros.push_back("__MODEL_READS_WITHOUT_END");
  describeSystemCalls(Context, Macros);
  return Macros;
}

} // namespace transver
