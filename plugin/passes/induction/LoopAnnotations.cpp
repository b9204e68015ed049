//===- LoopAnnotations.cpp - User-supplied loop annotations ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/induction/LoopAnnotations.h"
#include "automaton/CParser.h"
#include "automaton/print/Print.h"
#include "support/Types.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver {
namespace {

llvm::Error makeError(const Twine &Text) {
  return llvm::createStringError(llvm::inconvertibleErrorCode(), Text);
}

/// Translates a user-supplied invariant or ranking function into terms
/// (shared/sketch/Sketch.h) of one loop head or recursive function.
struct CandidateTranslator {
  const Region &R;
  CutPoint P;
  /// The name of the ghost flag that is set once the values of an earlier
  /// iteration have been saved for `\at(x, AnyPrev)` expressions.
  const std::string Saved;
  LoopModSet &Known;
  SketchEmitter &Emitter;
  const ASTContext &Context;
  std::string Problem = {};
  bool UsesEarlierState = false;
  /// C conditions that hold if the values saved for `\at(x, AnyPrev)`
  /// expressions fit into their ghost variables without truncation.
  Codes Fits = {};

  /// Returns \p E as C source. If \p Marked is set, each lvalue is enclosed in
  /// the delimiters that Term::Source uses.
  std::string spell(const CExpr &E, bool Marked = false) {
    std::string Text;
    llvm::raw_string_ostream OS(Text);
    printExpr(OS, E, [&](const CExpr &Part) {
      const bool IsLValue = Part.K == CExpr::Kind::Name ||
                            Part.K == CExpr::Kind::Member ||
                            Part.K == CExpr::Kind::Subscript ||
                            (Part.K == CExpr::Kind::Prefix && Part.Text == "*");
      if (Part.K == CExpr::Kind::Call)
        OS << earlier(Part).str();
      else if (Marked && IsLValue)
        OS << '`' << spell(Part) << '\'';
      else
        return false;
      return true;
    });
    return Text;
  }

  const ValueDecl *named(const CExpr &E) const {
    return E.K == CExpr::Kind::Name
               ? dyn_cast_or_null<ValueDecl>(
                     R.Scope.lookup(&Context.Idents.get(E.Text)))
               : nullptr;
  }

  void validate(const CExpr &E) {
    using Kind = CExpr::Kind;
    if (E.K == Kind::Call) {
      if (E.Operands.size() == 3 && E.Operands[0]->Text == "at" &&
          E.Operands[2]->Text == "AnyPrev" && !R.isRecursion())
        return validate(*E.Operands[1]);
      Problem = "the expression calls a function";
    } else if (E.Text == "++" || E.Text == "--" ||
               (E.K == Kind::Binary && isAssignmentOperator(E.Text))) {
      Problem = "the expression modifies a variable";
    } else if (E.K == Kind::Capture || E.K == Kind::Any ||
               E.K == Kind::String) {
      Problem = "the expression is not numeric";
    } else if (E.K == Kind::Name && !named(E)) {
      Problem = "there is no '" + E.Text + "' at " + P.where();
    } else if (const auto *V = dyn_cast_or_null<VarDecl>(named(E));
               V &&
               (Known.isUntracked(V) || V->getType().isVolatileQualified() ||
                (!V->getType()->isArithmeticType() &&
                 Known.reachesUntracked(V)))) {
      Problem = "'" + E.Text + "' is not tracked by the loop abstraction";
    } else {
      for (const auto &Operand : E.Operands)
        validate(*Operand);
    }
  }

  void addCondition(const Code &Condition, const std::string &Spelling) {
    Term T;
    T.Is = Term::Role::Condition;
    T.Code = Condition.str();
    T.Spelling = Spelling;
    T.Bits = 1;
    T.Changes = true;
    P.Terms.push_back(std::move(T));
  }

  /// Translates \p Call, which is `at(x, AnyPrev)`, into a read of a ghost
  /// variable that holds the value of `x` from an earlier iteration. Creates
  /// the ghost variable on first use.
  Code earlier(const CExpr &Call) {
    UsesEarlierState = true;
    const CExpr &Of = *Call.Operands[1];
    const std::string Value = spell(Of),
                      Copy = Saved + "_" + llvm::toHex(Value);
    const bool IsTyped = named(Of) && named(Of)->getType()->isIntegerType() &&
                         named(Of)->getType()->isBuiltinType();
    const Code Back =
                   IsTyped ? Code() : c::quote("(__typeof__(($0) + 0))", Value),
               Result = c::quote("($0$1)", Back, Copy), Saves = Saved + "s";
    if (!IsTyped)
      Fits.push_back(c::quote("$0(long long)($1) == ($1)", Back, Value));
    const std::string NeverGrows = Value + " never increases";
    if (llvm::any_of(P.Terms,
                     [&](const Term &T) { return T.Spelling == NeverGrows; }))
      return Result;
    if (P.Recurs.empty()) {
      P.Copies = c::statements("_Bool $0 = 0, $1; ", Saved, Saves).str();
      serializeSteps(c::assign(Saved, 0), P.Forget);
      serializeSteps(Emitter.havoc(Saved, Context.BoolTy, Context), P.Havoc);
      serializeSteps(c::quote("$0, $1 |= $2",
                              Emitter.havoc(Saves, Context.BoolTy, Context),
                              Saved, Saves),
                     P.MaySave);
      P.Recurs = Saved;
    }
    const QualType Type = IsTyped ? named(Of)->getType() : Context.LongLongTy;
    const Code Now = c::quote("($0)($1)", typeName(Type, Context), Value);
    P.Copies =
        c::statements("$0$1 $2 = 0; ", P.Copies, typeName(Type, Context), Copy)
            .str();
    serializeSteps(Emitter.havoc(Copy, Type, Context), P.Havoc);
    serializeSteps(c::quote("$0 = $1 ? $2 : $0", Copy, Saves, Now), P.MaySave);
    P.Recurs = c::quote("$0 && $1 == $2", P.Recurs, Copy, Now).str();
    addCondition(c::quote("!$0 || $1 <= $2", Saved, Now, Copy), NeverGrows);
    addCondition(c::quote("!$0 || $1 >= $2", Saved, Now, Copy),
                 Value + " never decreases");
    return Result;
  }

  void add(const CExpr &E, bool IsRanking, const std::string &Spelling) {
    validate(E);
    if (!Problem.empty())
      return;
    const std::string Value = spell(E);
    if (IsRanking && UsesEarlierState)
      Problem = "a ranking function cannot refer to an earlier iteration";
    Fits.push_back(
        c::quote(UsesEarlierState ? "(!$0 || ($1))" : "!!($1)", Saved, Value));
    addCondition(c::list(Fits, " && "), Spelling);
    Term &T = P.Terms.back();
    T.IsGiven = true;
    // Term::Source uses `'` to mark the end of an lvalue, so it cannot
    // represent an expression with a character constant.
    if (!UsesEarlierState && !StringRef(Value).contains('\''))
      T.Source = spell(E, /*Marked=*/true);
    if (!IsRanking)
      return;
    T.Is = Term::Role::Measure;
    T.Bits = 64;
    const auto Wide = [](StringRef V) {
      return c::quote("(0LL + $0)", V).str();
    };
    T.Code = c::parens(T.Source.empty() ? Value : T.source(Wide)).str();
  }
};

} // namespace

bool Candidate::appliesAt(StringRef InFile, unsigned AtLine) const {
  return (Line.empty() || Line == std::to_string(AtLine)) &&
         (File.empty() ||
          llvm::sys::path::filename(File) == llvm::sys::path::filename(InFile));
}

Expected<Candidate> parseCandidate(StringRef Written) {
  SmallVector<StringRef, 8> Parts;
  if (!llvm::Regex(
           "^((([^:]*):)?([0-9]+): *)?(ranking-function|invariant) +(.+)$")
           .match(Written, &Parts))
    return makeError(
        "expected '[FILE:]LINE: ranking-function EXPRESSION' or '[FILE:]LINE: "
        "invariant CONDITION'");
  return Candidate{Parts[3], Parts[4], Parts[5] == "ranking-function",
                   Parts[6]};
}

Expected<std::unique_ptr<CExpr>> parseCandidateExpression(StringRef Text) {
  SourceText Source;
  Source.Buffers.push_back(llvm::MemoryBuffer::getMemBufferCopy(Text));
  std::vector<AutomatonDiagnostic> Messages;
  DiagnosticSink Sink(Messages);
  transver::Lexer L(Source, Sink, {0, 0, unsigned(Text.size())});
  std::unique_ptr<CExpr> E =
      CParser(L, Sink, CParser::Mode::Operation).parseWholeExpression();
  if (!E || !Messages.empty())
    return makeError(Messages.empty() ? "expected an expression"
                                      : Messages[0].Message);
  return E;
}

llvm::Error addCandidate(StringRef Written, ArrayRef<const Region *> Regions,
                         MutableArrayRef<CutPoint> Places, LoopModSet &Known,
                         SketchEmitter &Emitter, const ASTContext &Context) {
  Expected<Candidate> C = parseCandidate(Written);
  if (!C)
    return C.takeError();
  std::string Text = C->Text.str();
  for (size_t At; (At = Text.find("\\at")) != std::string::npos;)
    Text[At] = ' ';
  Expected<std::unique_ptr<CExpr>> E = parseCandidateExpression(Text);
  if (!E)
    return E.takeError();

  std::string Problem = NoPlaceForCandidate;
  bool IsUsed = false;
  for (size_t I = 0; I < Places.size(); ++I) {
    if (!Regions[I] || StringRef(Places[I].File).contains("<models>/") ||
        !C->appliesAt(Places[I].File, Places[I].Line))
      continue;
    CandidateTranslator Try{
        *Regions[I], Places[I], "__transver_before" + std::to_string(I),
        Known,       Emitter,   Context};
    Try.add(**E, C->IsRanking, C->Text.str());
    Problem = Try.Problem;
    // A candidate with a line number must be valid for every loop on that line,
    // since the user could mean any of them.
    if (!Problem.empty() && !C->Line.empty() && !Regions[I]->isRecursion())
      return makeError(Problem);
    if (!Problem.empty())
      continue;
    Places[I] = std::move(Try.P);
    IsUsed = true;
  }
  return IsUsed ? llvm::Error::success() : makeError(Problem);
}

} // namespace transver
