//===- ScanfCalls.cpp - Specialization of scanf for constant formats ------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/ScanfCalls.h"
#include "support/Compat.h"
#include "support/Formats.h"
#include "support/Library.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace {

/// Generates the statements for the conversions of one format.
class Writer {
  using Length = analyze_format_string::LengthModifier;
  using Conversion = analyze_format_string::ConversionSpecifier;

public:
  /// \p NumPointers is the number of pointer arguments after the format.
  Writer(StringRef Format, unsigned NumPointers)
      : PreviousEnd(Format.begin()), NumPointers(NumPointers) {}

  bool addConversion(const analyze_scanf::ScanfSpecifier &FS,
                     StringRef Spelling) {
    const Conversion::Kind Kind = FS.getConversionSpecifier().getKind();
    const bool Counts = Kind == Conversion::nArg;
    // This must consume the same inputs as `scan` in utils/models/iso/stdio_scan.h,
    // which is used for replay.
    MayFail |= !StringRef(PreviousEnd, Spelling.begin() - PreviousEnd)
                    .trim()
                    .empty() ||
               Kind == Conversion::PercentArg ||
               (FS.getSuppressAssignment() && !Counts);
    PreviousEnd = Spelling.end();
    if (FS.usesPositionalArg())
      return false;
    if (Kind == Conversion::PercentArg || FS.getSuppressAssignment())
      return true;
    if (!Counts || MayFail)
      Body.push_back(c::statements(
          Counts ? "  if (wanted <= $0 && __VERIFIER_nondet_bool()) $1\n"
                 : "  if (wanted <= $0) $1\n",
          NumAssigned, emitReturn()));
    MayFail = false;
    if (Used == NumPointers)
      return false;
    const Code To = c::quote("a$0", Used++);
    if (!Counts)
      ++NumAssigned;
    const auto Number = [&](StringRef Type, const Code &Value) {
      Body.push_back(c::statements("  *($0 *)$1 = ($0)$2;\n", Type, To, Value));
      return !Type.empty();
    };
    const Length::Kind L = FS.getLengthModifier().getKind();
    if (FS.getConversionSpecifier().isDoubleArg())
      return Number(L == Length::None           ? "float"
                    : L == Length::AsLong       ? "double"
                    : L == Length::AsLongDouble ? "long double"
                                                : "",
                    "__VERIFIER_nondet_double()");
    switch (Kind) {
    case Conversion::nArg:
      UsesCount = true;
      return Number(integer(L), "__model_scan_count()");
    case Conversion::dArg:
    case Conversion::iArg:
    case Conversion::uArg:
    case Conversion::xArg:
    case Conversion::XArg:
    case Conversion::oArg:
      return Number(
          integer(L),
          compat::startsWith(integer(L), "long")
              ? c::quote("(sizeof($0) == 8 ? __VERIFIER_nondet_longlong() : "
                         "__VERIFIER_nondet_int())",
                         integer(L))
              : "__VERIFIER_nondet_int()");
    case Conversion::pArg:
      return Number("void *", "__VERIFIER_nondet_long()");
    case Conversion::cArg:
    case Conversion::sArg:
    case Conversion::ScanListArg: {
      // Wide characters and `%mc` are left to the general model.
      const analyze_format_string::OptionalAmount &Width = FS.getFieldWidth();
      const bool Allocates =
          L == Length::AsMAllocate && Kind != Conversion::cArg;
      if ((L != Length::None && !Allocates) ||
          Width.getHowSpecified() ==
              analyze_format_string::OptionalAmount::Invalid)
        return false;
      const bool HasWidth = Width.getHowSpecified() ==
                            analyze_format_string::OptionalAmount::Constant;
      if (Allocates) {
        UsesNewString = true;
        Body.push_back(c::statements(
            "  if (!__model_scan_new_string($0, $1)) return $2;\n", To,
            HasWidth ? Width.getConstantAmount() : 0,
            NumAssigned > 1 ? int(NumAssigned - 1) : -1));
        return true;
      }
      UsesChars = true;
      Body.push_back(c::statements("  __model_scan_letters($0, $1, $2);\n", To,
                                   HasWidth ? Width.getConstantAmount() : 0,
                                   int(Kind != Conversion::cArg)));
      return true;
    }
    default:
      return false;
    }
  }

  Code body() const {
    return c::statements("$0  $1\n", c::paste(Body), emitReturn());
  }
  /// Whether the generated body calls the model helpers __model_scan_count(),
  /// __model_scan_letters() and __model_scan_new_string(), respectively.
  bool UsesCount = false, UsesChars = false, UsesNewString = false;

private:
  /// Returns the statement that ends the scan. The result is EOF only if the
  /// input ends before the first assignment.
  Code emitReturn() const {
    return c::statements("return $0;", NumAssigned ? Code(NumAssigned)
                                                   : "wanted < 0 ? -1 : 0");
  }
  static StringRef integer(Length::Kind L) {
    switch (L) {
    case Length::None:
      return "int";
    case Length::AsChar:
      return "signed char";
    case Length::AsShort:
      return "short";
    case Length::AsLong:
    case Length::AsSizeT:
    case Length::AsPtrDiff:
      return "long";
    case Length::AsLongLong:
    case Length::AsIntMax:
    case Length::AsQuad:
      return "long long";
    default:
      return "";
    }
  }

  const char *PreviousEnd; ///< The end of the previous conversion.
  const unsigned NumPointers;
  unsigned Used = 0, NumAssigned = 0;
  /// Whether matching may have failed since the last assignment. The return
  /// value does not reveal such a failure.
  bool MayFail = false;
  Codes Body;
};

class ScanFinder : public Visitor {
public:
  explicit ScanFinder(RewrittenUnit &Unit) : Unit(Unit) {}

  bool VisitCallExpr(CallExpr *Call) override {
    const auto *Name =
        dyn_cast<DeclRefExpr>(Call->getCallee()->IgnoreImpCasts());
    const auto *F = Name ? dyn_cast<FunctionDecl>(Name->getDecl()) : nullptr;
    if (!F || !F->getIdentifier() || F->hasBody() || !F->isExternallyVisible())
      return true;
    StringRef Plain = F->getName();
    for (StringRef Standard : {"__isoc99_", "__isoc23_"})
      Plain.consume_front(Standard);
    const bool IsInput = hasExactly(Plain, Trait::ScansStdin);
    if (!hasExactly(Plain, Trait::Scans) ||
        !(IsInput || has(Plain, Trait::ScansString) ||
          has(Plain, Trait::ScansStream)))
      return true;
    const unsigned At = !IsInput;
    const auto *Format = Call->getNumArgs() > At
                             ? dyn_cast<clang::StringLiteral>(
                                   Call->getArg(At)->IgnoreParenImpCasts())
                             : nullptr;
    if (!Format || Format->getCharByteWidth() != 1)
      return true;
    const unsigned NumPointers = Call->getNumArgs() - At - 1;
    for (unsigned I = At + 1; I < Call->getNumArgs(); ++I)
      if (!Call->getArg(I)->getType()->isPointerType())
        return true;
    const StringRef Text = Format->getString();
    Writer Statements(Text, NumPointers);
    if (parseScanfFormat(Text, Unit.Context,
                         [&](const auto &S, StringRef Spelling) {
                           return Statements.addConversion(S, Spelling);
                         }))
      write(*Name, Plain, NumPointers, Statements);
    return true;
  }

private:
  void write(const DeclRefExpr &Name, StringRef Plain, unsigned NumPointers,
             const Writer &Statements) {
    const bool IsInput = has(Plain, Trait::ScansStdin),
               IsString = has(Plain, Trait::ScansString);
    Codes Before;
    if (Count == 0)
      Before = {modelLineMarker("stdio.c"), added("scans")};
    if (IsString)
      Before.push_back("extern void __model_reads_text(const char *), "
                       "__model_scans(void);\n");
    else if (!std::exchange(ReadsFiles, true))
      Before.push_back(added("scans_files"));
    if (Statements.UsesCount)
      Before.push_back("extern int __model_scan_count(void);\n");
    if (Statements.UsesChars)
      Before.push_back(
          "extern void __model_scan_letters(void *, long, int);\n");
    if (Statements.UsesNewString)
      Before.push_back("extern int __model_scan_new_string(void *, long);\n");
    const std::string Function =
        (ByFormat + Plain + "_" + std::to_string(++Count)).str();
    Codes Parameters, Arguments;
    for (unsigned I = 0; I < NumPointers; ++I) {
      Arguments.push_back(c::quote("a$0", I));
      Parameters.push_back(c::quote("void *a$0", I));
    }
    const Code Read = c::call(Function + "_reads", Arguments);
    const Code Around =
        IsString
            ? c::statements(
                  "  (void)*from, __model_reads_text(from), __model_scans();\n"
                  "  return $0;\n",
                  Read)
            : c::statements(
                  "  $0;\n"
                  "  const long there = __model_scan_begins(from);\n"
                  "  return __model_scan_ends(from, there, there ? $1 : 0);\n",
                  IsInput ? "void *from = __model_input()"
                          : "(void)*(const char *)from",
                  Read);
    Unit.Before +=
        c::statements("$0static int $1_reads($2) {\n"
                      "  int wanted = __VERIFIER_nondet_int();\n"
                      "  (void)wanted;\n"
                      "$3}\n"
                      "static int $1($4) {\n"
                      "$5}\n",
                      c::paste(Before), Function,
                      NumPointers ? c::list(Parameters) : "void",
                      Statements.body(),
                      c::list({IsInput    ? ""
                               : IsString ? "const char *from"
                                          : "void *from",
                               "const char *format", c::list(Parameters)}),
                      Around)
            .str();
    Unit.Program.Redirects.emplace_back(Name.getLocation(), Function);
  }

  RewrittenUnit &Unit;
  unsigned Count = 0;
  bool ReadsFiles = false;
};

} // namespace

void specializeScans(RewrittenUnit &Unit) {
  ScanFinder(Unit).TraverseDecl(Unit.Context.getTranslationUnitDecl());
}

} // namespace transver
