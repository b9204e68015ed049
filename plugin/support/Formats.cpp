//===- Formats.cpp - printf and scanf format strings ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Formats.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/PerUnit.h"
#include "support/ast/Visitor.h"
#include "clang/AST/Expr.h"

using namespace clang;

namespace transver {
namespace {

using analyze_format_string::LengthModifier;
using analyze_printf::PrintfSpecifier;
using analyze_scanf::ScanfSpecifier;

template <class Specifier> char getConversionLetter(const Specifier &S) {
  return *S.getConversionSpecifier().getStart();
}

/// Returns true if Clang and glibc agree on where \p S ends.
template <class Specifier>
bool isRecognizedConversion(const Specifier &S, StringRef Spelling) {
  const char *Letter = S.getConversionSpecifier().getStart();
  const StringRef Modifiers = Spelling.take_front(Letter - Spelling.data());
  return StringRef("diouxXbBaAeEfFgGcCsSpnm[%").contains(*Letter) &&
         Modifiers.find_first_not_of("%$*.0123456789-+ #'hljztLqm") ==
             StringRef::npos;
}

/// Forwards conversions to a callback. Clang's parser stops by itself at an
/// incomplete conversion, but it skips an invalid one by default.
class FormatHandler : public analyze_format_string::FormatStringHandler {
public:
  SpecifierCallback<PrintfSpecifier> VisitPrintf;
  SpecifierCallback<ScanfSpecifier> VisitScanf;

  bool HandlePrintfSpecifier(const PrintfSpecifier &S, const char *Begin,
                             unsigned Size, const TargetInfo &) override {
    const StringRef Spelling(Begin, Size);
    return isRecognizedConversion(S, Spelling) && VisitPrintf(S, Spelling);
  }
  bool HandleScanfSpecifier(const ScanfSpecifier &S, const char *Begin,
                            unsigned Size) override {
    const StringRef Spelling(Begin, Size);
    return isRecognizedConversion(S, Spelling) && VisitScanf(S, Spelling);
  }
  bool HandleInvalidPrintfConversionSpecifier(const PrintfSpecifier &,
                                              const char *, unsigned) override {
    return false;
  }
  bool HandleInvalidScanfConversionSpecifier(const ScanfSpecifier &,
                                             const char *, unsigned) override {
    return false;
  }
};

/// Returns true if a variadic argument of type \p Given is where va_arg() looks
/// for one of type \p Expected.
bool isPassedAlike(QualType Given, QualType Expected,
                   const ASTContext &Context) {
  const auto SlotSize = [&](QualType T) {
    return std::max(Context.getTypeSize(T),
                    Context.getTypeSize(Context.VoidPtrTy));
  };
  return !Expected.isNull() &&
         (Given->isRealType() || Given->isPointerType()) &&
         Given->isRealFloatingType() == Expected->isRealFloatingType() &&
         SlotSize(Given) == SlotSize(Expected);
}

FormatMatch checkFormat(const Expr *Format, ArrayRef<const Expr *> Arguments,
                        ASTContext &Context) {
  Format = Format->IgnoreParenCasts();
  if (const auto *Choice = dyn_cast<ConditionalOperator>(Format))
    return std::max(checkFormat(Choice->getTrueExpr(), Arguments, Context),
                    checkFormat(Choice->getFalseExpr(), Arguments, Context));
  const auto *Literal = dyn_cast<StringLiteral>(Format);
  if (!Literal || Literal->getCharByteWidth() != 1)
    return FormatMatch::InvalidPointer;
  bool AllMatch = true;
  const auto Expect = [&](unsigned Index, QualType T) {
    AllMatch &= Index < Arguments.size() &&
                isPassedAlike(Arguments[Index]->getType(), T, Context);
  };
  const auto IsSafe = [&](const PrintfSpecifier &S, StringRef) {
    for (const auto &Amount : {S.getFieldWidth(), S.getPrecision()})
      if (Amount.hasDataArgument())
        Expect(Amount.getArgIndex(), Context.IntTy);
    if (!S.consumesDataArgument())
      return true;
    const analyze_format_string::ArgType Type =
        S.getArgType(Context, /*IsObjCLiteral=*/false);
    if (!Type.isValid())
      return false;
    const QualType Expected = Type.getRepresentativeType(Context);
    Expect(S.getArgIndex(), Expected);
    if (!StringRef("sSn").contains(getConversionLetter(S)))
      return true;
    // An earlier mismatch shifts this argument.
    const QualType To =
        AllMatch ? Arguments[S.getArgIndex()]->getType()->getPointeeType()
                 : QualType();
    return !To.isNull() &&
           (Expected->getPointeeType()->isCharType() ||
            (To->isIntegerType() &&
             Context.getTypeSize(To) ==
                 Context.getTypeSize(Expected->getPointeeType())));
  };
  if (!parsePrintfFormat(Literal->getString(), Context, IsSafe))
    return FormatMatch::InvalidPointer;
  return AllMatch ? FormatMatch::Matches : FormatMatch::InvalidNumber;
}

/// Implements mayUsePercentN().
struct PercentNFinder final : UserCodeVisitor {
  explicit PercentNFinder(ASTContext &Context) : Context(Context) {
    IsFound = !TraverseDecl(Context.getTranslationUnitDecl());
  }
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    const StringRef Name =
        F && F->getIdentifier() && !hasOwnBody(*F) ? F->getName() : "";
    if (has(Name, Trait::TakesScanfFormat)) {
      for (const Expr *Argument : Call->arguments())
        ScanfArguments.insert(Argument->IgnoreParenImpCasts());
      return true;
    }
    const auto IsLiteral = [&](unsigned I) {
      return I < Call->getNumArgs() &&
             isa<clang::StringLiteral>(Call->getArg(I)->IgnoreParenImpCasts());
    };
    // In the va_list variants, the format is the second to last parameter.
    const unsigned Named = F ? F->getNumParams() : 0;
    const bool IsList = F && !F->isVariadic();
    if (!F || has(Name, Trait::TakesPrintfFormat) ||
        has(Name, Trait::LogsWithFormat))
      HasDynamicFormat |= !IsLiteral(Named - 1 - IsList);
    for (unsigned I = Named; I < Call->getNumArgs(); ++I) {
      const QualType To =
          Call->getArg(I)->IgnoreParenCasts()->getType()->getPointeeType();
      PassesIntPointer |= !To.isNull() && To->isIntegerType() &&
                          !To.isConstQualified() &&
                          !To->isSpecificBuiltinType(BuiltinType::Char_S) &&
                          !To->isSpecificBuiltinType(BuiltinType::Char_U);
    }
    return !HasDynamicFormat || !PassesIntPointer;
  }
  bool VisitStmt(Stmt *S) override {
    const auto *Text = dyn_cast<clang::StringLiteral>(S);
    if (!Text || ScanfArguments.count(Text))
      return true;
    std::string Letters;
    for (unsigned I = 0; I < Text->getLength(); ++I)
      Letters += char(std::min<uint32_t>(Text->getCodeUnit(I), 127));
    // The literal need not be a printf() format: "%Y" may be for strftime().
    return !StringRef(Letters).contains('n') ||
           !printfMayWrite(Letters, Context);
  }
  const ASTContext &Context;
  llvm::DenseSet<const Expr *> ScanfArguments;
  bool HasDynamicFormat = false, PassesIntPointer = false, IsFound = false;
};

} // namespace

bool mayUsePercentN(const ASTContext &Context) {
  return perUnit<PercentNFinder>(Context).IsFound;
}

FormatMatch checkFormatArguments(const CallExpr &Call) {
  const FunctionDecl &F = *Call.getDirectCallee();
  const unsigned Named = F.getNumParams();
  if (!has(F, Trait::FormatsLikePrintf) || !F.isVariadic() || !Named ||
      Call.getNumArgs() < Named)
    return FormatMatch::Matches;
  return checkFormat(Call.getArg(Named - 1),
                     {Call.getArgs() + Named, Call.getNumArgs() - Named},
                     F.getASTContext());
}

bool outputMayWrite(const CallExpr &Call) {
  const FunctionDecl &F = *Call.getDirectCallee();
  if (F.isVariadic())
    return printfMayWrite(Call);
  return has(F, Trait::TakesPrintfFormat) && mayUsePercentN(F.getASTContext());
}

bool parsePrintfFormat(StringRef Format, const ASTContext &Context,
                       SpecifierCallback<PrintfSpecifier> Visit) {
  Format = Format.split('\0').first;
  FormatHandler Handler;
  Handler.VisitPrintf = Visit;
  return !analyze_format_string::ParsePrintfString(
      Handler, Format.begin(), Format.end(), Context.getLangOpts(),
      Context.getTargetInfo(), /*isFreeBSDKPrintf=*/false);
}

bool parseScanfFormat(StringRef Format, const ASTContext &Context,
                      SpecifierCallback<ScanfSpecifier> Visit) {
  Format = Format.split('\0').first;
  FormatHandler Handler;
  Handler.VisitScanf = Visit;
  return !analyze_format_string::ParseScanfString(
      Handler, Format.begin(), Format.end(), Context.getLangOpts(),
      Context.getTargetInfo());
}

bool printfMayWrite(StringRef Format, const ASTContext &Context) {
  return !parsePrintfFormat(Format, Context,
                            [](const PrintfSpecifier &S, StringRef) {
                              return getConversionLetter(S) != 'n';
                            });
}

bool printfMayWrite(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  if (!F || !F->isVariadic() || !F->getNumParams() ||
      Call.getNumArgs() < F->getNumParams())
    return true;
  const auto *Format = dyn_cast<StringLiteral>(
      Call.getArg(F->getNumParams() - 1)->IgnoreParenCasts());
  return !Format || Format->getCharByteWidth() != 1 ||
         printfMayWrite(Format->getString(), F->getASTContext());
}

} // namespace transver
