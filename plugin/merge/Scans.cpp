//===- Scans.cpp - Formatted input, one function for each format ----------===//

#include "merge/Scans.h"
#include "Compat.h"
#include "support/Inputs.h"
#include "support/OfWorld.h"
#include "support/Visitor.h"
#include "clang/AST/FormatString.h"

using namespace clang;

namespace transver {
namespace {

/// Writes the statements for the conversions of a format.
class Writer : public analyze_format_string::FormatStringHandler {
  using Length = analyze_format_string::LengthModifier;
  using Conversion = analyze_format_string::ConversionSpecifier;

public:
  /// At least so many pointers were passed behind the format.
  Writer(StringRef Format, unsigned Given)
      : Behind(Format.begin()), Given(Given) {}

  bool HandleScanfSpecifier(const analyze_scanf::ScanfSpecifier &FS,
                            const char *Begin, unsigned Size) override {
    const Conversion::Kind Kind = FS.getConversionSpecifier().getKind();
    const bool Counts = Kind == Conversion::nArg;
    // (A run asks for the same inputs: `scan` in utils/world/stdio.c.)
    MayFail |= !StringRef(Behind, Begin - Behind).trim().empty() ||
               Kind == Conversion::PercentArg ||
               (FS.getSuppressAssignment() && !Counts);
    Behind = Begin + Size;
    if (FS.usesPositionalArg())
      return fail();
    if (Kind == Conversion::PercentArg || FS.getSuppressAssignment())
      return true;
    if (!Counts || MayFail)
      Body += "  if (wanted <= " + std::to_string(Done) +
              (Counts ? " && __VERIFIER_nondet_bool()" : "") + ") return " +
              (Done ? std::to_string(Done) : "wanted < 0 ? -1 : 0") + ";\n";
    MayFail = false;
    if (Used == Given)
      return fail();
    const std::string To = "a" + std::to_string(Used++);
    if (!Counts)
      ++Done;
    const auto Number = [&](StringRef Type, StringRef Value) {
      Body += ("  *(" + Type + " *)" + To + " = (" + Type + ")" + Value + ";\n")
                  .str();
      return !Type.empty() || fail();
    };
    const Length::Kind L = FS.getLengthModifier().getKind();
    switch (Kind) {
    case Conversion::nArg:
      return Number(integer(L), "__world_scan_count()");
    case Conversion::dArg:
    case Conversion::iArg:
    case Conversion::uArg:
    case Conversion::xArg:
    case Conversion::XArg:
    case Conversion::oArg:
      return Number(integer(L), isLong(L)
                                    ? "(sizeof(" + integer(L).str() +
                                          ") == 8 ? __VERIFIER_nondet_longlong("
                                          ") : __VERIFIER_nondet_int())"
                                    : "__VERIFIER_nondet_int()");
    case Conversion::pArg:
      return Number("void *", "__VERIFIER_nondet_long()");
    case Conversion::aArg:
    case Conversion::AArg:
    case Conversion::eArg:
    case Conversion::EArg:
    case Conversion::fArg:
    case Conversion::FArg:
    case Conversion::gArg:
    case Conversion::GArg:
      return Number(L == Length::None           ? "float"
                    : L == Length::AsLong       ? "double"
                    : L == Length::AsLongDouble ? "long double"
                                                : "",
                    "__VERIFIER_nondet_double()");
    case Conversion::cArg:
    case Conversion::sArg:
    case Conversion::ScanListArg: {
      // (Wide characters, and blocks that are allocated, are for the library.)
      const analyze_format_string::OptionalAmount &Width = FS.getFieldWidth();
      if (L != Length::None ||
          Width.getHowSpecified() ==
              analyze_format_string::OptionalAmount::Invalid)
        return fail();
      Body +=
          "  __world_scan_letters(" + To + ", " +
          std::to_string(Width.getHowSpecified() ==
                                 analyze_format_string::OptionalAmount::Constant
                             ? Width.getConstantAmount()
                             : 0) +
          ", " + (Kind == Conversion::cArg ? "0" : "1") + ");\n";
      return true;
    }
    default:
      return fail();
    }
  }
  void HandleNullChar(const char *) override { fail(); }
  bool
  HandleInvalidScanfConversionSpecifier(const analyze_scanf::ScanfSpecifier &,
                                        const char *, unsigned) override {
    return fail();
  }
  void HandleIncompleteSpecifier(const char *, unsigned) override { fail(); }
  void HandleIncompleteScanList(const char *, const char *) override { fail(); }
  void HandleInvalidPosition(const char *, unsigned,
                             analyze_format_string::PositionContext) override {
    fail();
  }
  void HandleZeroPosition(const char *, unsigned) override { fail(); }
  void HandlePosition(const char *, unsigned) override { fail(); }

  /// The statements; empty if the format has something else.
  std::string body() const {
    // (What stands before the first value may not be there.)
    return !IsKnown
               ? ""
               : Body + "  return " +
                     (Done ? std::to_string(Done) : "wanted < 0 ? -1 : 0") +
                     ";\n";
  }

private:
  bool fail() { return IsKnown = false; }
  static bool isLong(Length::Kind L) {
    return L == Length::AsLong || L == Length::AsLongLong ||
           L == Length::AsIntMax || L == Length::AsSizeT ||
           L == Length::AsPtrDiff || L == Length::AsQuad;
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

  const char *Behind; ///< the last conversion
  const unsigned Given;
  unsigned Used = 0, Done = 0;
  bool IsKnown = true;
  /// Since the last value; the result does not tell.
  bool MayFail = false;
  std::string Body;
};

class ScanFinder : public Visitor {
public:
  ScanFinder(ASTContext &Context, std::string &Functions, OtherCallees &Calls)
      : Context(Context), Functions(Functions), Calls(Calls) {}

  bool VisitCallExpr(CallExpr *Call) override {
    const auto *Name =
        dyn_cast<DeclRefExpr>(Call->getCallee()->IgnoreImpCasts());
    const auto *F = Name ? dyn_cast<FunctionDecl>(Name->getDecl()) : nullptr;
    if (!F || !F->getIdentifier() || F->hasBody() || !F->isExternallyVisible())
      return true;
    StringRef Plain = F->getName();
    for (StringRef Standard : {"__isoc99_", "__isoc23_"})
      Plain.consume_front(Standard);
    const bool IsInput = Plain == "scanf", IsText = Plain == "sscanf";
    if (!IsInput && !IsText && Plain != "fscanf")
      return true;
    const unsigned At = !IsInput;
    const auto *Format = Call->getNumArgs() > At
                             ? dyn_cast<clang::StringLiteral>(
                                   Call->getArg(At)->IgnoreParenImpCasts())
                             : nullptr;
    if (!Format || Format->getCharByteWidth() != 1)
      return true;
    const unsigned Given = Call->getNumArgs() - At - 1;
    for (unsigned I = At + 1; I < Call->getNumArgs(); ++I)
      if (!Call->getArg(I)->getType()->isPointerType())
        return true;
    const StringRef Text = Format->getString();
    Writer Statements(Text, Given);
    analyze_format_string::ParseScanfString(Statements, Text.begin(),
                                            Text.end(), Context.getLangOpts(),
                                            Context.getTargetInfo());
    const std::string Body = Statements.body();
    if (!Body.empty())
      write(*Name, Plain, Given, Body);
    return true;
  }

private:
  void write(const DeclRefExpr &Name, StringRef Plain, unsigned Given,
             const std::string &Body) {
    const bool IsInput = Plain == "scanf", IsText = Plain == "sscanf";
    llvm::raw_string_ostream OS(Functions);
    if (Count == 0)
      OS << "# 1 \"" << WorldPrefix
         << "stdio.c\" 3\n"
            "extern _Bool __VERIFIER_nondet_bool(void);\n"
            "extern int __VERIFIER_nondet_int(void);\n"
            "extern long __VERIFIER_nondet_long(void);\n"
            "extern long long __VERIFIER_nondet_longlong(void);\n"
            "extern double __VERIFIER_nondet_double(void);\n";
    if (!IsText && !ReadsFiles)
      OS << "extern void *__world_input(void);\n"
            "extern long __world_scan_begins(void *);\n"
            "extern int __world_scan_ends(void *, long, int);\n";
    ReadsFiles |= !IsText;
    if (IsText)
      OS << "extern void __world_reads_text(const char *);\n";
    for (StringRef Helper : {"int __world_scan_count(void)",
                             "void __world_scan_letters(void *, long, int)"})
      if (Body.find(Helper.split(' ').second.split('(').first.str()) !=
          std::string::npos)
        OS << "extern " << Helper << ";\n";
    const std::string Function =
        (ByFormat + Plain + "_" + std::to_string(++Count)).str();
    std::string Parameters, Arguments;
    for (unsigned I = 0; I < Given; ++I) {
      const std::string A = "a" + std::to_string(I);
      Parameters += (I ? ", void *" : "void *") + A;
      Arguments += (I ? ", " : "") + A;
    }
    OS << "static int " << Function << "_reads("
       << (Given ? Parameters : "void")
       << ") {\n  int wanted = __VERIFIER_nondet_int();\n  (void)wanted;\n"
       << Body << "}\nstatic int " << Function << '('
       << (IsInput  ? ""
           : IsText ? "const char *from, "
                    : "void *from, ")
       << "const char *format" << (Given ? ", " : "") << Parameters << ") {\n";
    const std::string Read = Function + "_reads(" + Arguments + ")";
    if (IsText)
      OS << "  (void)*from, __world_reads_text(from);\n  return " << Read
         << ";\n}\n";
    else
      OS << (IsInput ? "  void *from = __world_input();\n"
                     : "  (void)*(const char *)from;\n")
         << "  const long there = __world_scan_begins(from);\n"
            "  return __world_scan_ends(from, there, there ? "
         << Read << " : 0);\n}\n";
    Calls.emplace_back(Name.getLocation(), Function);
  }

  ASTContext &Context;
  std::string &Functions;
  OtherCallees &Calls;
  unsigned Count = 0;
  bool ReadsFiles = false;
};

} // namespace

void findScans(ASTContext &Context, std::string &Functions,
               OtherCallees &Calls) {
  ScanFinder(Context, Functions, Calls)
      .TraverseDecl(Context.getTranslationUnitDecl());
}

} // namespace transver
