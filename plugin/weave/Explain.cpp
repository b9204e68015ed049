//===- Explain.cpp - Why an operation fails -------------------------------===//
//
// With explain=yes the woven code says why before it calls reach_error(). It
// calls functions of the run-time part (utils/runtime/explain.h), and these
// know how to print:
//
//   (__transver_value_signed("a", (long long)(a)),
//    __transver_value_signed("b", (long long)(b)),
//    __transver_explain("foo.c", 12, 9, "no-overflow",
//                       "%1 + %2 does not fit int"), reach_error());
//
// The phrase is that of the assertion or of ERROR("…"), where `$1` stands for
// the source of what was matched, and `@x` for the place where a variable or a
// set of the automaton got what it has; else that of the building block that
// fails (FITS, DIFFERS), or the assertion itself. Nothing is evaluated for it
// that the operation does not evaluate anyway, but variables that the program
// reads there. What has led there (where a variable of the automaton got its
// value, where a state was entered or saved) is told when it happens.
//
//===----------------------------------------------------------------------===//

#include "automaton/Print.h"
#include "support/OfWorld.h"
#include "support/Types.h"
#include "weave/Decide.h"
#include "weave/Places.h"
#include "weave/Shadows.h"
#include "weave/SiteText.h"
#include "clang/Lex/Lexer.h"
#include "llvm/ADT/SmallBitVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

/// Text as a part of the text of an explanation, where `%1` is the first value.
std::string escaped(StringRef Text) {
  std::string Result;
  for (char C : Text)
    Result += C == '%' ? "%%" : std::string(1, C);
  return Result;
}

bool isCall(const CExpr &E, StringRef Block) {
  return E.K == CExpr::Kind::Call && E.Operands[0]->K == CExpr::Kind::Name &&
         E.Operands[0]->Text == Block;
}

/// The part `Block(…)` of an assertion that is false whenever the assertion is;
/// null if there is none.
const CExpr *failingBlock(const CExpr &E, StringRef Block) {
  if (isCall(E, Block))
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

/// The call that tells the value of Text, of type T; empty if it has no form in
/// which it can be shown.
std::string valueCall(StringRef Name, const std::string &Text, QualType T,
                      const ProgramText &P, const ASTContext &Context) {
  if (T.isNull() || Text.empty())
    return {};
  T = Context.getCanonicalType(T).getUnqualifiedType();
  if (const auto *Atomic = T->getAs<AtomicType>())
    T = Context.getCanonicalType(Atomic->getValueType()).getUnqualifiedType();
  if (const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl())) {
    if (!Enum->isComplete())
      return {};
    T = Context.getCanonicalType(Enum->getIntegerType());
  }
  auto Passed = [&](const std::string &Value, QualType As) {
    return P.Pass ? P.Pass(Value, As) : Value;
  };
  std::string Call = "__transver_value_", Open = "(" + asLiteral(Name) + ", ";
  if (T->isIntegerType()) {
    unsigned Width = Context.getIntWidth(T);
    bool Signed = T->isSignedIntegerType();
    if (Width > 128)
      return {};
    std::string Value = "(" + Passed(Text, T) + ")";
    std::string Unsigned = "(" + explainInteger(false, Context) + ")";
    if (Width <= 64)
      return Call + (Signed ? "signed" : "unsigned") + Open +
             (Signed ? "(" + explainInteger(true, Context) + ")" : Unsigned) +
             Value + ")";
    return Call + "wide" + Open + (Signed ? "1, " : "0, ") + Unsigned + "((" +
           typeName(T, Context) + ")" + Value + " >> 64), " + Unsigned + Value +
           ")";
  }
  if (T->isRealFloatingType())
    return Call + "double" + Open + "(double)(" + Passed(Text, T) + "))";
  if (!T->isPointerType())
    return {};
  return Call + "pointer" + Open +
         Passed("(const volatile void *)(" +
                    typeName(Context.getUIntPtrType(), Context) + ")(" + Text +
                    ")",
                Context.getPointerType(
                    Context.VoidTy.withConst().withVolatile())) +
         ")";
}

/// The text of E, if it is that of another type, converted as the operation
/// does it.
std::string converted(const Expr *E, std::string Text,
                      const ASTContext &Context) {
  QualType T = Context.getCanonicalType(E->getType()).getUnqualifiedType();
  QualType Own = Context.getCanonicalType(E->IgnoreParenImpCasts()->getType())
                     .getUnqualifiedType();
  if (T == Own || !T->isArithmeticType() || T->isEnumeralType() ||
      T->isAnyComplexType())
    return Text;
  return "(" + typeName(T, Context) + ")(" + Text + ")";
}

/// The same for an automaton variable, whose type is text.
std::string valueCall(const Local &L, const std::string &Text,
                      const ASTContext &Context) {
  if (!L.Suffix.empty() || StringRef(L.Prefix).contains('('))
    return {};
  std::string Open = "(" + asLiteral(L.Name) + ", ";
  if (StringRef(L.Prefix).contains('*'))
    return "__transver_value_pointer" + Open + "(const volatile void *)" +
           Text + ")";
  const StringRef Known[] = {"static",   "const", "volatile", "char",
                             "short",    "int",   "long",     "signed",
                             "unsigned", "_Bool", "float",    "double"};
  bool IsUnsigned = false, IsFloating = false;
  llvm::SmallVector<StringRef, 4> Words;
  StringRef(L.Prefix).split(Words, ' ', -1, /*KeepEmpty=*/false);
  for (StringRef Word : Words) {
    IsUnsigned |= Word == "unsigned" || Word == "_Bool";
    IsFloating |= Word == "double" || Word == "float";
    if (!llvm::is_contained(Known, Word))
      return {}; // perhaps a structure
  }
  std::string Call = "__transver_value_";
  if (IsFloating)
    return Call + "double" + Open + "(double)" + Text + ")";
  return Call + (IsUnsigned ? "unsigned" : "signed") + Open + "(" +
         explainInteger(!IsUnsigned, Context) + ")" + Text + ")";
}

std::string symbolOf(const Arith &A) {
  const char *Operators[] = {" + ", " - ", " * ", " / ", " %% ", " << "};
  return A.Kind == ArithKind::Neg
             ? "-(%1)"
             : std::string("%1") + Operators[static_cast<unsigned>(A.Kind)] +
                   (A.Right ? "%2" : "1");
}

} // namespace

std::string FunctionWeaver::placeArguments(const Site &S) {
  return placeArguments(locationOf(S, F));
}

std::string FunctionWeaver::placeArguments(SourceLocation Where) {
  PresumedLoc Place = Context.getSourceManager().getPresumedLoc(Where);
  if (Place.isInvalid())
    return "\"\", 0, 0";
  return asLiteral(fileNameInObject(Place, Context.getLangOpts())) + ", " +
         std::to_string(Place.getLine()) + ", " +
         std::to_string(Place.getColumn());
}

std::string FunctionWeaver::sourceOf(const Expr *E) const {
  const Expr *Bare = E->IgnoreImplicit();
  TokenRange R = Unit.RangeOf.of(Bare);
  bool Short = R.size() <= MostShownTokens;
  if (!Short)
    R.End = R.Begin + MostShownTokens;
  std::string Text =
      withoutPassing(Unit.Tokens.text(R) + (Short ? "" : " ..."));
  bool Primary = isa<DeclRefExpr>(Bare) || isa<ParenExpr>(Bare) ||
                 isa<IntegerLiteral>(Bare) || isa<CharacterLiteral>(Bare) ||
                 isa<FloatingLiteral>(Bare) ||
                 isa<clang::StringLiteral>(Bare) || isa<MemberExpr>(Bare) ||
                 isa<ArraySubscriptExpr>(Bare) || isa<CallExpr>(Bare);
  return Primary ? Text : "(" + Text + ")";
}

bool FunctionWeaver::isAtHand(const Expr *E, const Site &S) {
  // The operation reads it itself, so that it has a value, and a second read is
  // not seen.
  bool IsRead = false;
  E = E->IgnoreParens();
  while (const auto *Cast = dyn_cast<ImplicitCastExpr>(E)) {
    IsRead |= Cast->getCastKind() == CK_LValueToRValue;
    E = Cast->getSubExpr()->IgnoreParens();
  }
  const auto *Ref = dyn_cast<DeclRefExpr>(E);
  const auto *V = Ref ? dyn_cast<VarDecl>(Ref->getDecl()) : nullptr;
  return IsRead && V && !V->getType().isVolatileQualified() &&
         !V->getType()->isAtomicType() && (S.Before || isPrivate(V));
}

std::string FunctionWeaver::explained(const Site &S, const std::string &Values,
                                      StringRef Text, StringRef Error) {
  Unit.UsesExplain = true;
  std::string Before = Values;
  const SourceManager &SM = Context.getSourceManager();
  SourceLocation Loc = locationOf(S, F);
  if (Loc.isMacroID()) {
    PresumedLoc Spelled = SM.getPresumedLoc(SM.getSpellingLoc(Loc));
    StringRef Macro =
        clang::Lexer::getImmediateMacroName(Loc, SM, Context.getLangOpts());
    if (Spelled.isValid() && !Macro.empty())
      Before += "__transver_note(" +
                asLiteral(fileNameInObject(Spelled, Context.getLangOpts())) +
                ", " + std::to_string(Spelled.getLine()) + ", " +
                std::to_string(Spelled.getColumn()) + ", " +
                asLiteral((SM.isMacroArgExpansion(Loc)
                               ? "written in an argument of macro '"
                               : "expanded from macro '") +
                          Macro.str() + "'") +
                "), ";
  }
  std::string Call = "__transver_explain(" + placeArguments(S) + ", " +
                     asLiteral(Unit.Names[S.Automaton]) + ", " +
                     asLiteral(Text) + ")";
  Error = Error.drop_back();
  StringRef Violation = "__transver_violation(";
  if (!Error.consume_front(Violation))
    return "(" + Before + Call + ", " + Error.str() + ");";
  // Who has explained it does not say it again.
  return "(" + Before + Violation.str() + Call + " ? \"\" : " + Error.str() +
         ");";
}

void FunctionWeaver::explain(const Site &S, const Alternative &Alt,
                             const CaptureText &Text, ProgramText &P) {
  const Site *TheSite = &S;
  const Alternative *TheAlternative = &Alt;
  P.Explain = [this, TheSite, TheAlternative, Text](const ProgramText &Program,
                                                    const Failure &Failed) {
    return explanation(*TheSite, *TheAlternative, Text, Program, Failed);
  };
  auto Event = [this, TheSite](const char *Function, StringRef Name) {
    Unit.UsesExplain = true;
    return Function + ("(" + asLiteral(Unit.Names[TheSite->Automaton])) +
           (Name.empty() ? "" : ", " + asLiteral(Name)) + ", " +
           placeArguments(*TheSite) + ")";
  };
  P.Tell = [this, TheSite, TheAlternative, Text](const ProgramText &Program,
                                                 std::optional<unsigned> N) {
    return told(*TheSite, *TheAlternative, Text, Program, N);
  };
  P.Assigned = [Event](StringRef Variable) {
    return countsTurns(Variable) ? "" : Event("__transver_assigned", Variable);
  };
  P.Block = [this, TheSite](StringRef Set, StringRef Word, StringRef Address,
                            StringRef Size) -> std::string {
    Unit.UsesExplain = true;
    const std::string Number = "(" + explainInteger(false, Context) + ")(";
    const std::string At =
        Number + Unit.AddressType + ")(" + Address.str() + ")";
    if (Word != "ADD" && Word != "REMOVE")
      return "__transver_asked(" + At + ")";
    return (Word == "ADD" ? "__transver_added(" : "__transver_removed(") +
           asLiteral(Unit.Names[TheSite->Automaton]) + ", " + asLiteral(Set) +
           ", " + At + (Word == "ADD" ? ", " + Number + Size.str() + ")" : "") +
           ", " + placeArguments(*TheSite) + ")";
  };
  P.Entered = [Event](StringRef State) {
    return Event("__transver_entered", State);
  };
  if (!S.Inst || Unit.Automata[S.Automaton]->Shadows.empty())
    return;
  P.Saved = Event("__transver_saved", "");
  for (const Action &Act : Alt.T->Actions)
    if (Act.Expr && failingBlock(*Act.Expr, "DIFFERS"))
      P.Step = "__transver_round(" + asLiteral(Unit.Names[S.Automaton]) + ")";
}

/// What Whole comes out as once its atomic condition Op has; nothing if that is still
/// open, or Op is none of it.
static std::optional<bool> outcomeOf(const Expr *Whole, const Operation &Op) {
  if (!Whole)
    return {};
  Whole = Whole->IgnoreParenImpCasts();
  if (const auto *Atom = dyn_cast<Expr>(Op.Node);
      Atom && Atom->IgnoreParenImpCasts() == Whole)
    return Op.Truth;
  if (const auto *Not = dyn_cast<UnaryOperator>(Whole);
      Not && Not->getOpcode() == UO_LNot) {
    const std::optional<bool> Inner = outcomeOf(Not->getSubExpr(), Op);
    return Inner ? std::optional<bool>(!*Inner) : Inner;
  }
  const auto *B = dyn_cast<BinaryOperator>(Whole);
  if (!B || !B->isLogicalOp())
    return {};
  const std::optional<bool> Left = outcomeOf(B->getLHS(), Op);
  return Left == (B->getOpcode() == BO_LOr) ? Left : outcomeOf(B->getRHS(), Op);
}

/// Whether each way through Whole ends with an atomic condition that outcomeOf() knows.
static bool isThreaded(const Expr *Whole, const ASTContext &Context) {
  Whole = Whole->IgnoreParenImpCasts();
  if (const auto *Not = dyn_cast<UnaryOperator>(Whole);
      Not && Not->getOpcode() == UO_LNot)
    return isThreaded(Not->getSubExpr(), Context);
  const auto *B = dyn_cast<BinaryOperator>(Whole);
  if (B && B->isLogicalOp())
    return isThreaded(B->getLHS(), Context) && isThreaded(B->getRHS(), Context);
  return !isa<AbstractConditionalOperator, StmtExpr>(Whole) &&
         !(B && B->isCommaOp()) && !Whole->isEvaluatable(Context);
}

static bool isEmpty(const Stmt *S) {
  return isa_and_nonnull<NullStmt, CompoundStmt>(S) &&
         llvm::all_of(S->children(), isEmpty);
}

/// Null if S has none, or validators could not tell its ways apart: CPAchecker knows each
/// by the first thing that is done on it.
static const Expr *conditionWithWays(const Stmt *S) {
  if (const auto *If = dyn_cast_or_null<IfStmt>(S))
    return isEmpty(If->getThen()) && (!If->getElse() || isEmpty(If->getElse()))
               ? nullptr
               : If->getCond();
  if (const auto *While = dyn_cast_or_null<WhileStmt>(S))
    return isEmpty(While->getBody()) ? nullptr : While->getCond();
  const auto *For = dyn_cast_or_null<ForStmt>(S);
  return !For || isEmpty(For->getBody()) ? nullptr : For->getCond();
}

std::string FunctionWeaver::toldWay(const Site &S) {
  const Stmt *const At = S.E->Statement;
  const Expr *const Whole = conditionWithWays(At);
  const std::optional<bool> Holds = outcomeOf(Whole, S.E->Op);
  if (!Holds || !isThreaded(Whole, Context))
    return "((void)0)";
  const char *const Kind =
      *Holds                                                    ? "holds"
      : isa<IfStmt>(At) && isEmpty(cast<IfStmt>(At)->getElse()) ? "idles"
                                                                : "fails";
  return "__transver_step(" + placeArguments(At->getBeginLoc()) + ", " +
         asLiteral(F.getName()) + ", " + asLiteral(Kind) + ", " +
         asLiteral(Unit.Tokens.text(Unit.RangeOf.of(Whole->IgnoreImplicit()))) +
         ")";
}

std::string FunctionWeaver::told(const Site &S, const Alternative &Alt,
                                 const CaptureText &Text, const ProgramText &P,
                                 std::optional<unsigned> Number) {
  Unit.UsesExplain = true;
  const Operation &Op = S.E->Op;
  if (Unit.Opts.TellsWays && Op.K == Operation::Kind::Assume)
    return toldWay(S);
  std::string Values;
  auto Add = [&](const std::string &Call) {
    Values += Call.empty() ? "" : Call + ", ";
  };
  auto AddVariable = [&](const VarDecl *V) {
    if (!V->getType().isVolatileQualified() && V->getIdentifier())
      Add(valueCall(V->getName(), nameOf(V), V->getType(), P, Context));
  };
  const char *Kind = "operation";
  if (Op.K == Operation::Kind::FunctionEntry) {
    Kind = "entry";
    for (const ParmVarDecl *Parameter : F.parameters())
      AddVariable(Parameter);
  } else if (Op.K == Operation::Kind::FunctionReturn) {
    Kind = "exit";
  } else if (Op.K == Operation::Kind::Assume) {
    Kind = "branch";
  } else if (Op.K == Operation::Kind::Call) {
    Kind = "call";
  }
  Binding Bound;
  if (Number && *Number < Alt.Bound.size())
    Bound = Alt.Bound[*Number];
  if (Number && *Number == 0 && Op.K == Operation::Kind::Declare)
    Bound.Variable = Op.Var;
  if (Bound.Variable) {
    AddVariable(Bound.Variable);
  } else if (Bound.E && !Bound.E->getType().isVolatileQualified()) {
    std::string Shown = Op.K == Operation::Kind::FunctionReturn
                            ? "return value"
                            : sourceOf(Bound.E->IgnoreParens());
    Add(valueCall(Shown, Text(Bound.E), Bound.E->getType(), P, Context));
  }
  return "(" + Values + "__transver_step(" + placeArguments(S) + ", " +
         asLiteral(F.getName()) + ", \"" + Kind + "\", " +
         asLiteral(transver::textOf(Op, Context)) + "))";
}

std::string FunctionWeaver::explanation(const Site &S, const Alternative &Alt,
                                        const CaptureText &Text,
                                        const ProgramText &P,
                                        const Failure &Failed) {
  const Automaton &A = *Unit.Automata[S.Automaton];
  const Expr *Matched = matchedExpr(Alt);
  if (!Matched && S.E->Op.Node)
    Matched = dyn_cast<Expr>(S.E->Op.Node);
  std::string Values;
  llvm::SmallVector<std::string, 4> Known; // the names of the values
  auto Add = [&](StringRef Name, const std::string &Call) {
    if (Call.empty() || llvm::is_contained(Known, Name.str()))
      return;
    Known.push_back(Name.str());
    Values += Call + ", ";
  };
  std::string SourceName;
  auto AddExpr = [&](const Expr *E, QualType T) {
    StringRef Name = SourceName = sourceOf(E->IgnoreParens());
    if (Name.consume_front("("))
      Name = Name.drop_back();
    Add(Name, valueCall(Name, converted(E, Text(E), Context), T, P, Context));
  };
  auto AddLocal = [&](const Local &L) {
    if (!Failed.G || countsTurns(L.Name))
      return;
    std::string Ghost = Failed.G->Locals.lookup(L.Name);
    if (!Ghost.empty())
      Add(L.Name, valueCall(L, Ghost, Context));
  };
  llvm::SmallBitVector Named(Alt.Bound.size()); // by the sentence
  auto AddCaptures = [&](const UsedCaptures &Used) {
    for (unsigned N = 1; N < Alt.Bound.size(); ++N) {
      const Expr *E = Alt.Bound[N].E;
      if (!E || Named.test(N))
        continue;
      bool IsAsked = llvm::is_contained(Used.Numbers, N) && !E->isLValue();
      if (!E->isEvaluatable(Context) && (IsAsked || isAtHand(E, S)))
        AddExpr(E, E->getType());
    }
  };
  auto Done = [&](const std::string &Phrase) {
    return explained(S, Values, Phrase, P.Error);
  };

  auto Sentence = [&](StringRef Message) {
    std::string Text;
    while (!Message.empty()) {
      size_t Plain = std::min(Message.find_first_of("$@"), Message.size());
      Text += escaped(Message.take_front(Plain));
      Message = Message.drop_front(Plain);
      if (Message.empty())
        break;
      // CPAchecker's words.
      if (const bool IsLocation =
              Message.consume_front_insensitive("$location");
          IsLocation || Message.consume_front_insensitive("$line")) {
        Text += IsLocation ? "line " : "";
        Text += std::to_string(
            Context.getSourceManager().getPresumedLineNumber(locationOf(S, F)));
        continue;
      }
      if (Message.consume_front_insensitive("$rawstatement")) {
        Text += escaped(Matched ? sourceOf(Matched) : F.getNameAsString());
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
      } else if (!IsPlace && !Word.getAsInteger(10, N) &&
                 N < Alt.Bound.size() &&
                 (Alt.Bound[N].E || Alt.Bound[N].Variable)) {
        Named.set(N);
        // sourceOf puts what is no primary expression in parentheses.
        const std::string Source =
            Alt.Bound[N].E ? sourceOf(Alt.Bound[N].E->IgnoreParens())
                           : Alt.Bound[N].Variable->getNameAsString();
        StringRef Bare = Source;
        if (Bare.consume_front("("))
          Bare = Bare.drop_back();
        Text += escaped(Bare);
      } else {
        Text += escaped(Whole);
      }
    }
    return Text;
  };

  const Action *Assertion = Failed.Assertion;
  if (!Assertion || !Assertion->Expr) {
    AddCaptures(Unit.capturesOf(*Alt.T));
    for (const Local &L : A.Locals)
      AddLocal(L);
    if (!Alt.T->ErrorMessage.empty())
      return Done(Sentence(Alt.T->ErrorMessage));
    std::string What = Matched ? escaped(sourceOf(Matched)) + ": " : "";
    if (Alt.T->To == Transition::Target::State &&
        Alt.T->ToState < A.States.size())
      return Done(What + "the state '" + A.States[Alt.T->ToState].Name +
                  "' is an error");
    return Done(What + "this is an error");
  }

  const CExpr &E = *Assertion->Expr;
  const StringRef Message =
      Assertion->Message.empty() ? A.Says : Assertion->Message;
  if (!Message.empty()) {
    const std::string Text = Sentence(Message);
    AddCaptures(Unit.capturesOf(*Alt.T));
    return Done(Text);
  }
  if (failingBlock(E, "DIFFERS") && S.Inst) {
    for (const Instance::Shown &Part : S.Inst->State) {
      std::string Call = valueCall(Part.Name, Part.Text, Part.Type, P, Context);
      if (!Call.empty() && !Part.IfAssigned.empty())
        Call = "(" + Part.IfAssigned + " ? " + Call + " : (void)0)";
      Add(Part.Name, Call);
    }
    return Done("state recurs");
  }
  Arith Op;
  if (Matched && failingBlock(E, "FITS") &&
      Unit.arithOf(Matched->IgnoreParenImpCasts(), Op)) {
    // The operands by their numbers: both, even if they are the same.
    auto Operand = [&](const Expr *X) {
      QualType T = X->getType();
      std::string Call =
          valueCall(sourceOf(X), converted(X, Text(X), Context), T, P, Context);
      Values += Call.empty() ? "" : Call + ", ";
      return !Call.empty();
    };
    bool Shown = Operand(Op.Left) && (!Op.Right || Operand(Op.Right));
    std::string Phrase = Shown ? symbolOf(Op) : escaped(sourceOf(Matched));
    return Done(Phrase + " does not fit " +
                escaped(typeName(Op.Type, Context)));
  }

  AddCaptures(Unit.capturesOf(*Alt.T));
  llvm::SmallVector<StringRef, 4> Mentioned;
  addNames(E, Mentioned);
  for (StringRef Name : Mentioned) {
    auto L = llvm::find_if(
        A.Locals, [&](const Local &Each) { return Each.Name == Name; });
    if (L != A.Locals.end()) {
      AddLocal(*L);
      continue;
    }
    const VarDecl *V = nullptr;
    std::string Code = variableHere(Name, S, V);
    if (V && !V->getType().isVolatileQualified())
      Add(Name, valueCall(Name, Code, V->getType(), P, Context));
  }
  std::string Condition;
  llvm::raw_string_ostream OS(Condition);
  printExpr(OS, E, [&](const CExpr &Leaf) {
    if (Leaf.K == CExpr::Kind::Capture) {
      const Expr *Captured =
          Leaf.Number < Alt.Bound.size() ? Alt.Bound[Leaf.Number].E : nullptr;
      const VarDecl *V = Leaf.Number < Alt.Bound.size()
                             ? Alt.Bound[Leaf.Number].Variable
                             : nullptr;
      OS << (Captured ? sourceOf(Captured)
             : V      ? V->getNameAsString()
                      : "$" + std::to_string(Leaf.Number));
      return true;
    }
    if (Leaf.K != CExpr::Kind::Call ||
        Leaf.Operands[0]->K != CExpr::Kind::Name ||
        !isOfType(Leaf.Operands[0]->Text) || Leaf.Operands.size() != 2 ||
        !P.OfType)
      return false;
    std::string Limit =
        P.OfType(Leaf.Operands[0]->Text, Leaf.Operands[1]->Number);
    if (Limit.empty() || !llvm::all_of(Limit, llvm::isAlnum))
      return false;
    OS << Limit;
    return true;
  });
  OS.flush();
  std::string What =
      Matched ? escaped(sourceOf(Matched->IgnoreParens())) + ": " : "";
  return Done(What + escaped(Condition) + " does not hold");
}

} // namespace transver
