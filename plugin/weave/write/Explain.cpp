//===- Explain.cpp - Run-time explanations of violations ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/write/Explain.h"
#include "automaton/CParser.h"
#include "automaton/print/Print.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "weave/runtime/NativeRuntime.h"
#include "weave/unit/Instance.h"
#include "weave/unit/SiteText.h"
#include "clang/Lex/Lexer.h"
#include "llvm/ADT/SmallBitVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver {

/// Undoes in \p Text the redirection of a call of `f` to a wrapper `__model_f_1`.
static std::string withCalleesRestored(std::string Text) {
  static const llvm::Regex Wrapper("__model_([a-z_]+)_[0-9]+\\(");
  while (StringRef(Text).contains("__model_") && Wrapper.match(Text))
    Text = Wrapper.sub("\\1(", Text);
  return Text;
}
namespace {

/// Returns \p Text with each `%` doubled. In a message for the runtime, a
/// single `%` starts a placeholder for a value.
std::string escaped(StringRef Text) {
  std::string Result;
  for (char C : Text)
    Result += C == '%' ? "%%" : std::string(1, C);
  return Result;
}

/// Returns the disjunct of the condition \p E that is a call of the automaton's
/// built-in function \p Block, or null if there is none. Whenever \p E fails,
/// that call has returned false.
const CExpr *failingBlock(const CExpr &E, StringRef Block) {
  if (isBlock(E, Block))
    return &E;
  if (E.K == CExpr::Kind::Binary && E.Text == "||")
    for (const auto &Operand : E.Operands)
      if (const CExpr *Found = failingBlock(*Operand, Block))
        return Found;
  return nullptr;
}

void addNames(const CExpr &E, llvm::SmallVectorImpl<StringRef> &Names) {
  if (E.K == CExpr::Kind::Name && !llvm::is_contained(Names, E.Text))
    Names.push_back(E.Text);
  for (const auto &Operand : E.Operands)
    if (E.K != CExpr::Kind::Call || Operand != E.Operands.front())
      addNames(*Operand, Names);
}

/// Returns a call of the runtime function `__transver_<Function>`.
Code callRuntime(Firing &F, StringRef Function, ArrayRef<Code> Arguments) {
  F.Unit.Prims.markUsed(c::UsesExplain);
  return c::call(("__transver_" + Function).str(), Arguments);
}

Code placeOfSite(const Firing &F) {
  return placeArguments(locationOf(F.S, F.Program.F), F.Unit);
}

Code nameOfAutomaton(const Firing &F) {
  return c::literal(F.Unit.Names[F.S.Automaton]);
}

/// Returns operand \p E with its implicit arithmetic conversion made explicit.
Code convertedOperand(const Firing &F, const Expr *E) {
  const ASTContext &Context = F.Context;
  QualType T = Context.getCanonicalType(E->getType()).getUnqualifiedType();
  if (Context.hasSameUnqualifiedType(T, E->IgnoreParenImpCasts()->getType()) ||
      !T->isArithmeticType() || T->isEnumeralType() || T->isAnyComplexType())
    return F.operand(E);
  return c::cast(typeName(T, Context), c::parens(F.operand(E)));
}

/// Returns a call that passes the value of the automaton variable \p L, which
/// is stored in \p Ghost, to the runtime for printing. The variable's type is
/// available only as a string. Returns empty code if the type cannot be
/// printed.
Code emitLocalValue(Firing &F, const Local &L, const Code &Ghost) {
  if (!L.Suffix.empty() || StringRef(L.Prefix).contains('('))
    return {};
  const auto As = [&](StringRef Function, const Code &Type) {
    return callRuntime(F, Function, {c::literal(L.Name), c::cast(Type, Ghost)});
  };
  if (StringRef(L.Prefix).contains('*'))
    return As("value_pointer", "const volatile void *");
  const StringRef Known[] = {"static",   "const", "volatile", "char",
                             "short",    "int",   "long",     "signed",
                             "unsigned", "_Bool", "float",    "double"};
  bool IsUnsigned = false, IsFloating = false;
  for (StringRef Word : llvm::split(L.Prefix, ' ')) {
    IsUnsigned |= Word == "unsigned" || Word == "_Bool";
    IsFloating |= Word == "double" || Word == "float";
    if (!Word.empty() && !llvm::is_contained(Known, Word))
      return {}; // The type may be a struct, which cannot be printed.
  }
  if (IsFloating)
    return As("value_double", "double");
  return As(IsUnsigned ? "value_unsigned" : "value_signed",
            explainInteger(!IsUnsigned, F.Context));
}

std::string symbolOf(const Arith &A) {
  const char *Operators[] = {" + ", " - ", " * ", " / ", " %% ", " << "};
  return A.Kind == ArithKind::Neg
             ? "-(%1)"
             : std::string("%1") + Operators[static_cast<unsigned>(A.Kind)] +
                   (A.Right ? "%2" : "1");
}

/// Returns the source text of \p E without enclosing parentheses, truncated if
/// it is long.
std::string bareSourceOf(const Expr *E, const UnitWeave &Unit) {
  const std::string Source = sourceOf(E->IgnoreParens(), Unit);
  StringRef Bare = Source;
  return (Bare.consume_front("(") ? Bare.drop_back() : Bare).str();
}

/// Returns true if the explanation of a violation can safely evaluate the
/// operand \p E, even though no action of the automaton evaluates it.
bool isSafeToRead(Firing &F, const Expr *E) {
  // Accept only a variable that the operation reads anyway, and for which a
  // second read is unobservable.
  bool IsRead = false;
  E = E->IgnoreParens();
  while (const auto *Cast = dyn_cast<ImplicitCastExpr>(E)) {
    IsRead |= Cast->getCastKind() == CK_LValueToRValue;
    E = Cast->getSubExpr()->IgnoreParens();
  }
  const auto *V = declOf<VarDecl>(E);
  return IsRead && V && !V->getType().isVolatileQualified() &&
         !V->getType()->isAtomicType() &&
         (F.S.Before || F.Program.isPrivate(V));
}

/// Builds the message for one violation and collects the values to print.
class Explanation {
public:
  explicit Explanation(Firing &F)
      : F(F), Matched(matchedExpr(*F.Alt)), Named(F.Alt->Bound.size()) {
    if (!Matched)
      Matched = dyn_cast_or_null<Expr>(F.S.E->Op.Node);
  }

  /// Returns the message for a transition whose target is an error.
  std::string describeTarget();
  std::string describeAssertion(const Action &Assertion);

  Codes Values;

private:
  void add(StringRef Name, const Code &Labels);
  void addLocal(const Local &L);
  void addCaptures();
  std::string expandMessage(StringRef Message);
  std::string describeOverflow(const Arith &A);
  std::string describeCondition(const CExpr &E);

  Firing &F;
  const Expr *Matched;
  /// For each captured operand, whether the message already mentions it.
  llvm::SmallBitVector Named;
  /// The names under which the entries of Values are printed.
  llvm::SmallVector<std::string, 4> Labels;
};

void Explanation::add(StringRef Name, const Code &Value) {
  if (Value.empty() || llvm::is_contained(Labels, Name))
    return;
  Labels.push_back(Name.str());
  Values.push_back(Value);
}

void Explanation::addLocal(const Local &L) {
  if (const Code Ghost = F.G.Locals.lookup(L.Name);
      !Ghost.empty() && !isLivenessCounter(L.Name))
    add(L.Name, emitLocalValue(F, L, Ghost));
}

void Explanation::addCaptures() {
  const UsedCaptures &Used = F.Unit.capturesOf(*F.Alt->T);
  for (unsigned N = 1; N < F.Alt->Bound.size(); ++N) {
    const Expr *E = F.Alt->Bound[N].E;
    if (!E || Named.test(N) || E->isEvaluatable(F.Context))
      continue;
    const bool IsUsedByAction =
        llvm::is_contained(Used.Numbers, N) && !E->isLValue();
    if (!IsUsedByAction && !isSafeToRead(F, E))
      continue;
    const std::string Name = bareSourceOf(E, F.Unit);
    add(Name, emitValue(F, Name, convertedOperand(F, E), E->getType()));
  }
}

/// Expands the placeholders in an automaton's \p Message.
std::string Explanation::expandMessage(StringRef Message) {
  const Alternative &Alt = *F.Alt;
  std::string Text;
  while (!Message.empty()) {
    size_t Plain = std::min(Message.find_first_of("$@"), Message.size());
    Text += escaped(Message.take_front(Plain));
    Message = Message.drop_front(Plain);
    if (Message.empty())
      break;
    // Expand `$location`, `$line` and `$rawstatement`, the placeholders that
    // CPAchecker's automata use.
    if (const bool IsLocation = Message.consume_front_insensitive("$location");
        IsLocation || Message.consume_front_insensitive("$line")) {
      Text += IsLocation ? "line " : "";
      Text += std::to_string(F.Context.getSourceManager().getPresumedLineNumber(
          locationOf(F.S, F.Program.F)));
      continue;
    }
    if (Message.consume_front_insensitive("$rawstatement")) {
      Text += escaped(Matched ? sourceOf(Matched, F.Unit)
                              : F.Program.F.getNameAsString());
      continue;
    }
    bool IsPlace = Message.front() == '@';
    StringRef Word = Message.drop_front().take_while([&](char C) {
      return llvm::isDigit(C) || (IsPlace && (llvm::isAlnum(C) || C == '_'));
    });
    StringRef Whole = Message.take_front(Word.size() + 1);
    Message = Message.drop_front(Whole.size());
    unsigned N;
    if (IsPlace && !Word.empty()) {
      Text += "%{" + Word.str() + "}";
    } else if (!IsPlace && !Word.getAsInteger(10, N) && N < Alt.Bound.size() &&
               (Alt.Bound[N].E || Alt.Bound[N].Variable)) {
      Named.set(N);
      Text +=
          escaped(Alt.Bound[N].E ? bareSourceOf(Alt.Bound[N].E, F.Unit)
                                 : Alt.Bound[N].Variable->getNameAsString());
    } else {
      Text += escaped(Whole);
    }
  }
  return Text;
}

std::string Explanation::describeTarget() {
  const Transition &T = *F.Alt->T;
  addCaptures();
  for (const Local &L : F.A.Locals)
    addLocal(L);
  if (!T.ErrorMessage.empty())
    return expandMessage(T.ErrorMessage);
  const std::string Description =
      Matched ? escaped(sourceOf(Matched, F.Unit)) + ": " : "";
  if (T.To == Transition::Target::State && T.ToState < F.A.States.size())
    return Description + "the state '" + F.A.States[T.ToState].Name +
           "' is an error";
  return Description + "this is an error";
}

std::string Explanation::describeOverflow(const Arith &A) {
  // The message refers to the operands by position, so pass both even if they
  // are identical.
  const auto Operand = [&](const Expr *X) {
    Values.push_back(emitValue(F, sourceOf(X, F.Unit), convertedOperand(F, X),
                               X->getType()));
    return !Values.back().empty();
  };
  const bool Shown = Operand(A.Left) && (!A.Right || Operand(A.Right));
  return (Shown ? symbolOf(A) : escaped(sourceOf(Matched, F.Unit))) +
         " does not fit " + escaped(typeName(A.Type, F.Context));
}

std::string Explanation::describeCondition(const CExpr &E) {
  addCaptures();
  llvm::SmallVector<StringRef, 4> Mentioned;
  addNames(E, Mentioned);
  for (StringRef Name : Mentioned) {
    const auto L = llvm::find_if(
        F.A.Locals, [&](const Local &Each) { return Each.Name == Name; });
    if (L != F.A.Locals.end()) {
      addLocal(*L);
      continue;
    }
    const VarDecl *V;
    const Code Text = F.Program.lookupVariable(Name, V);
    if (V && !V->getType().isVolatileQualified())
      add(Name, emitValue(F, Name, Text, V->getType()));
  }
  std::string Condition;
  llvm::raw_string_ostream OS(Condition);
  printExpr(OS, E, [&](const CExpr &Leaf) {
    if (Leaf.K == CExpr::Kind::Capture) {
      const Binding B = F.bound(Leaf.Number);
      OS << (B.E          ? sourceOf(B.E, F.Unit)
             : B.Variable ? B.Variable->getNameAsString()
                          : Leaf.Text);
      return true;
    }
    if (Leaf.K != CExpr::Kind::Call ||
        getBlockSubject(Leaf.Operands[0]->Text) != BlockSubject::Type)
      return false;
    // Print a query about a type, such as MAX($1), as a number if it expands to
    // a literal.
    Firing AtSite = F;
    AtSite.Helper = nullptr;
    const std::string Limit = AtSite.expression(Leaf).str();
    if (Limit.empty() || !llvm::isDigit(Limit.front()))
      return false;
    OS << Limit;
    return true;
  });
  return (Matched ? escaped(sourceOf(Matched->IgnoreParens(), F.Unit)) + ": "
                  : "") +
         escaped(OS.str()) + " does not hold";
}

std::string Explanation::describeAssertion(const Action &Assertion) {
  const CExpr &E = *Assertion.Expr;
  if (const StringRef Message =
          Assertion.Message.empty() ? F.A.DefaultMessage : Assertion.Message;
      !Message.empty()) {
    std::string Text = expandMessage(Message);
    addCaptures();
    return Text;
  }
  if (failingBlock(E, "DIFFERS") && F.S.Inst) {
    for (const Instance::Shown &Part : F.S.Inst->State) {
      const Code Value = emitValue(F, Part.Name, Part.Text, Part.Type);
      add(Part.Name,
          Value.empty() || Part.IfAssigned.empty()
              ? Value
              : c::quote("($0 ? $1 : (void)0)", Part.IfAssigned, Value));
    }
    if (const FunctionDecl *Callee = F.S.Inst->P->RepeatingCallee)
      Values.push_back(
          callRuntime(F, "note",
                      {placeOfSite(F),
                       c::literal("the calls of '" + Callee->getNameAsString() +
                                  "' make no progress")}));
    return "state recurs";
  }
  Arith A;
  return Matched && failingBlock(E, "FITS") &&
                 F.Unit.getArithmetic(Matched->IgnoreParenImpCasts(), A)
             ? describeOverflow(A)
             : describeCondition(E);
}

} // namespace

Code placeArguments(SourceLocation Where, const UnitWeave &Unit) {
  const PresumedLoc Place =
      Unit.Context.getSourceManager().getPresumedLoc(Where);
  if (Place.isInvalid())
    return c::list({c::literal(""), 0, 0});
  return c::list({c::literal(fileNameInObject(Place, Unit.Opts)),
                  Place.getLine(), Place.getColumn()});
}

std::string sourceOf(const Expr *E, const UnitWeave &Unit) {
  const Expr *Bare = E->IgnoreImplicit();
  std::string Text =
      withCalleesRestored(stripSignalPoints(excerptOf(Bare, Unit)));
  return isPrimary(*Bare) ? Text : c::parens(Text).str();
}

Code emitValue(Firing &F, StringRef Name, const Code &Value, QualType T) {
  const ASTContext &Context = F.Context;
  if (T.isNull() || Value.empty() || T->isIncompleteType())
    return {};
  T = bare(T, Context);
  const auto As = [&](StringRef Function, const Code &Arguments) {
    return callRuntime(F, Function, {c::literal(Name), Arguments});
  };
  if (T->isIntegerType()) {
    const unsigned Width = Context.getIntWidth(T);
    const bool Signed = T->isSignedIntegerType();
    if (Width > 128)
      return {};
    const Code Number = c::parens(F.pass(Value, T));
    if (Width <= 64)
      return As(Signed ? "value_signed" : "value_unsigned",
                c::cast(explainInteger(Signed, Context), Number));
    return As("value_wide",
              c::quote("$0, ($1)(($2)$3 >> 64), ($1)$3", int(Signed),
                       explainInteger(false, Context), typeName(T, Context),
                       Number));
  }
  if (T->isRealFloatingType())
    return As("value_double", c::quote("(double)($0)", F.pass(Value, T)));
  if (!T->isPointerType())
    return {};
  return As("value_pointer",
            F.pass(c::quote("(const volatile void *)($0)($1)",
                            F.Unit.AddressType, Value),
                   Context.getPointerType(
                       Context.VoidTy.withConst().withVolatile())));
}

Code emitExplainedError(Firing &F, Codes Values, StringRef Phrase) {
  const SourceManager &SM = F.Context.getSourceManager();
  if (const SourceLocation Loc = locationOf(F.S, F.Program.F);
      Loc.isMacroID()) {
    const SourceLocation Spelled = SM.getSpellingLoc(Loc);
    const StringRef Macro =
        clang::Lexer::getImmediateMacroName(Loc, SM, F.Context.getLangOpts());
    if (SM.getPresumedLoc(Spelled).isValid() && !Macro.empty())
      Values.push_back(
          callRuntime(F, "note",
                      {placeArguments(Spelled, F.Unit),
                       c::literal((SM.isMacroArgExpansion(Loc)
                                       ? "written in an argument of macro '"
                                       : "expanded from macro '") +
                                  Macro.str() + "'")}));
  }
  const Code Reason = callRuntime(
      F, "explain", {placeOfSite(F), nameOfAutomaton(F), c::literal(Phrase)});
  const PrimitiveEmitter &Prims = F.Unit.Prims;
  // Suppress the default message if the runtime has printed the explanation.
  if (F.Unit.isNative())
    Values.push_back(
        Prims.error(c::quote("$0 ? \"\" : $1", Reason, F.where())));
  else
    Values.append({Reason, Prims.error({})});
  return c::parens(c::list(Values));
}

Code emitExplainedViolation(Firing &F, const Action *Assertion) {
  Explanation Reason(F);
  const std::string Phrase = Assertion ? Reason.describeAssertion(*Assertion)
                                       : Reason.describeTarget();
  return emitExplainedError(F, std::move(Reason.Values), Phrase);
}

Code emitEvent(Firing &F, StringRef Event, StringRef Name) {
  if (!F.Unit.Opts.Explain)
    return {};
  return callRuntime(F, Event,
                     {nameOfAutomaton(F),
                      Name.empty() ? Code() : c::literal(Name),
                      placeOfSite(F)});
}

Code emitIterationEvent(Firing &F) {
  const bool Compares = F.Unit.Opts.Explain && F.shadowed() &&
                        llvm::any_of(F.Alt->T->Actions, [](const Action &Act) {
                          return Act.Expr && failingBlock(*Act.Expr, "DIFFERS");
                        });
  return Compares ? callRuntime(F, "round", nameOfAutomaton(F)) : Code();
}

Code emitBlockSetEvent(Firing &F, const CExpr &Call) {
  if (!F.Unit.Opts.Explain || Call.Operands.size() <= 2)
    return {};
  const Code Number = explainInteger(false, F.Context),
             At = c::quote("($0)($1)($2)", Number, F.Unit.AddressType,
                           F.expression(*Call.Operands[2]));
  const bool Adds = isBlock(Call, "ADD");
  if (!Adds && !isBlock(Call, "REMOVE"))
    return callRuntime(F, "asked", At);
  return callRuntime(
      F, Adds ? "added" : "removed",
      {nameOfAutomaton(F), c::literal(Call.Operands[1]->Text), At,
       Adds ? c::cast(Number, c::parens(F.expression(*Call.Operands[3])))
            : Code(),
       placeOfSite(F)});
}

} // namespace transver
