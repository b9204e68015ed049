//===- CBMCWorkarounds.cpp - Constructs that CBMC misinterprets -----------===//
//
// A front end that silently misinterprets C produces wrong proofs. Compiler
// test suites revealed these cases in CBMC 6.6, which are rewritten:
//
//   int t[9] = {[0 ... 8] = 1};
//       Initializes only t[0]. Each element gets its own designator.
//   *p = (struct s){p->b, p->a};
//       Reads p->a after writing it. The literal goes through a temporary.
//   log("%d", c); f(a == b);
//       Omits the default argument promotions. They become explicit casts.
//   "\0002", "\e[1m", wide literals with non-ASCII characters
//       Misparses the escapes. The literal is respelled from its values.
//   enum { A, B } e; e >= 0
//       Treats an unsigned enum as signed. A cast is added.
//   extern int a[]; ... int a[3];
//       Has no size before the definition. The size is added.
//   (int)x with a floating x that is out of range
//       Has one fixed result. The result becomes nondeterministic.
//   __c11_atomic_load(p, order)
//       Is unknown. GCC's __atomic builtin is used instead.
//
// These cases cannot be rewritten:
//
//   (long long)v         converts the elements of a vector, not its bits
//   z == 0               distinguishes 0 and -0 in complex numbers
//   pthread_cancel(t)    does not stop t
//   a recursive mutex    deadlocks when it is locked twice
//
// For them, a failing static assertion at the end of the output makes CBMC
// reject the program. The same holds for very long designator ranges, and for
// side effects in a parameter's array size, a range designator's value or the
// second argument of __builtin_expect.
//
//===----------------------------------------------------------------------===//

#include "lower/Pass.h"
#include "support/Convert.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/Visitor.h"
#include "clang/Basic/Builtins.h"
#include "clang/Basic/CharInfo.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {
namespace {

/// The limit on the total number of elements expanded from range designators.
constexpr uint64_t MaxElements = 1 << 17;

class WorkaroundWriter : public Visitor {
public:
  WorkaroundWriter(ASTContext &Context, const TokenBuffer &Tokens,
                   EditSet &Edits)
      : Context(Context), Tokens(Tokens), Edits(Edits) {}

  bool VisitDesignatedInitExpr(DesignatedInitExpr *E) override {
    // Clang keeps each initializer list in a syntactic and a semantic form,
    // which share their designators, so take care to expand each designator
    // only once.
    if (llvm::any_of(E->designators(), isRange) &&
        Seen.insert(E->getBeginLoc()).second && !expandRangeDesignator(*E))
      Refused = "a range designator";
    return true;
  }

  bool VisitBinaryOperator(BinaryOperator *B) override {
    if (B->isEqualityOp() && B->getLHS()->getType()->isAnyComplexType())
      Refused = "a comparison of complex numbers";
    if (B->isRelationalOp() || B->isMultiplicativeOp() || B->isShiftOp())
      for (const Expr *Operand : {B->getLHS(), B->getRHS()})
        castUnsignedEnum(*Operand);
    if (B->getOpcode() != BO_Assign || !B->getType()->isRecordType())
      return true;
    const Expr *E = B->getRHS()->IgnoreParenImpCasts();
    while (const auto *Comma = dyn_cast<BinaryOperator>(E)) {
      if (Comma->getOpcode() != BO_Comma)
        break;
      E = Comma->getRHS()->IgnoreParenImpCasts();
    }
    if (const auto *Literal = dyn_cast<CompoundLiteralExpr>(E);
        Literal && readsObjects(Literal) && !copyToTemporary(*Literal))
      Refused = "a struct compound literal";
    return true;
  }

  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee(), *Body = nullptr;
    if (F && F->getBuiltinID() == Builtin::BI__builtin_expect &&
        Call->getArg(1)->HasSideEffects(Context))
      Refused = "a side effect in the second argument of __builtin_expect";
    if (F && has(*F, Trait::Cancels))
      Refused = "thread cancellation";
    // A function without a body never reads its variadic arguments, so they
    // need no explicit promotion.
    if (F && !F->hasBody(Body))
      return true;
    const QualType Callee = Call->getCallee()->getType()->getPointeeType();
    const auto *Typed =
        Callee.isNull() ? nullptr : Callee->getAs<FunctionProtoType>();
    if (Callee.isNull() || (Typed && !Typed->isVariadic()))
      return true;
    for (const Expr *Argument : llvm::drop_begin(
             Call->arguments(),
             std::min(Typed ? Typed->getNumParams() : 0, Call->getNumArgs()))) {
      const TokenRange Range = Tokens.rangeOf(Argument->getSourceRange());
      if (!Argument->getType()->isArithmeticType() || Range.empty() ||
          (Argument->IgnoreParenImpCasts()->getType() == Argument->getType() &&
           !Argument->IgnoreParenImpCasts()->refersToBitField() &&
           !mayBeBoolean(Argument)))
        continue;
      Edits.replace(Range,
                    c::quote("($0)($1)", typeName(Argument->getType(), Context),
                             c::tokens(Range)));
    }
    return true;
  }

  bool VisitVarDecl(VarDecl *V) override {
    const auto *Whole =
        Context.getAsConstantArrayType(V->getMostRecentDecl()->getType());
    if (const TokenIndex Name = Tokens.indexOf(V->getLocation());
        Whole && V->getType()->isIncompleteArrayType() &&
        Name + 2 < Tokens.size() && Tokens[Name + 2].is(tok::r_square))
      Edits.insertAfter(Name + 1, llvm::toString(Whole->getSize(), 10, false));
    return true;
  }

  bool VisitStmt(Stmt *S) override {
    if (const auto *Atomic = dyn_cast<AtomicExpr>(S))
      spellAsGCC(*Atomic);
    if (const auto *List = dyn_cast<InitListExpr>(S)) {
      listCharacters(*List);
      if (isNonDefaultMutex(*List))
        Refused = "a mutex of a non-default kind";
    }
    if (!isa<StringLiteral, CharacterLiteral>(S))
      return true;
    const TokenRange Range = Tokens.rangeOf(S->getSourceRange());
    if (Range.empty() || !hasMisparsedEscape(Tokens.text(Range)))
      return true;
    if (const auto *Text = dyn_cast<StringLiteral>(S))
      Edits.replace(Range, spelled(*Text));
    else if (const auto *C = dyn_cast<CharacterLiteral>(S))
      Edits.replace(Range, c::quote("(($0)$1)", typeName(C->getType(), Context),
                                    int(C->getValue())));
    return true;
  }

  bool VisitCastExpr(CastExpr *E) override {
    const QualType From = E->getSubExpr()->getType(), To = E->getType();
    if (E->getCastKind() == CK_BitCast &&
        (From->isVectorType() || To->isVectorType()))
      Refused = "a cast of a vector";
    if (E->getCastKind() == CK_FloatingToIntegral)
      havocIfOutOfRange(*E);
    if (To->isRealFloatingType() ||
        (To->isIntegerType() &&
         Context.getTypeSize(To) > Context.getTypeSize(Context.IntTy)))
      castUnsignedEnum(*E->getSubExpr());
    return true;
  }

  bool VisitFunctionDecl(FunctionDecl *F) override {
    for (const ParmVarDecl *P : F->parameters())
      if (const auto *Array =
              Context.getAsVariableArrayType(P->getOriginalType());
          F->doesThisDeclarationHaveABody() && Array && Array->getSizeExpr() &&
          Array->getSizeExpr()->HasSideEffects(Context))
        Refused = "a side effect in a parameter's array size";
    return true;
  }

  /// Describes a construct that could not be rewritten, or is null.
  const char *Refused = nullptr;

private:
  static bool isRange(const DesignatedInitExpr::Designator &D) {
    return D.isArrayRangeDesignator();
  }
  uint64_t numberOf(const Expr &E) const {
    return E.EvaluateKnownConstInt(Context).getZExtValue();
  }

  void havocIfOutOfRange(const CastExpr &E) {
    const Expr *Value = E.getSubExpr();
    const TokenRange Range = Tokens.rangeOf(Value->getSourceRange());
    // A constant may stand where no statement expression is allowed.
    if (Conversion C; !Range.empty() && !Value->isEvaluatable(Context) &&
                      getConversion(&E, Context, C) &&
                      Converted.insert(Value).second)
      Edits.replace(
          Range,
          convertOrHavoc(C, c::tokens(Range),
                         c::quote("({ $0 __transver_any; __transver_any; })",
                                  typeName(C.To, Context)),
                         Context));
  }

  void spellAsGCC(const AtomicExpr &E) {
    const TokenIndex At = Tokens.indexOf(E.getBuiltinLoc());
    const std::string Name = At < Tokens.size() ? Tokens.spelling(At) : "";
    StringRef Description = Name;
    // Skip operations on atomic pointers: unlike the C11 builtins, GCC's
    // builtins do not multiply the added value by the size of the pointee.
    if (!Description.consume_front("__c11_atomic_") ||
        !E.getValueType()->isIntegerType() ||
        !Seen.insert(E.getBuiltinLoc()).second)
      return;
    const bool IsWeak = Description.consume_back("_weak"),
               IsFirst = Description == "init";
    if (IsWeak || Description.consume_back("_strong"))
      Edits.insertAfter(Tokens.indexOf(E.getOrder()->getBeginLoc()) - 1,
                        IsWeak ? "1," : "0,");
    if (const TokenIndex End = Tokens.indexOf(E.getRParenLoc()); IsFirst)
      Edits.replace({End, End + 1}, ", 5)");
    Edits.replace({At, At + 1},
                  c::quote(Description.contains("fetch") ? "__atomic_$0"
                                                         : "__atomic_$0_n",
                           IsFirst ? "store" : Description));
  }

  /// Casts \p E to its underlying type if it has an unsigned enum type.
  void castUnsignedEnum(const Expr &E) {
    const Expr *Value = E.IgnoreParenImpCasts();
    const auto *Type =
        dyn_cast_or_null<EnumDecl>(Value->getType()->getAsTagDecl());
    const QualType Number = Type ? Type->getIntegerType() : QualType();
    const TokenRange Range = Tokens.rangeOf(Value->getSourceRange());
    if (Number.isNull() || !Number->isUnsignedIntegerType() || Range.empty() ||
        !Signed.insert(Value).second)
      return;
    Edits.replace(Range, c::quote("(($0)($1))", typeName(Number, Context),
                                  c::tokens(Range)));
  }

  /// Expands a string literal that initializes a flexible array member, as in
  /// `{'c', "ab"}`, to a list of characters.
  void listCharacters(const InitListExpr &E) {
    const auto *Record =
        dyn_cast_or_null<RecordDecl>(E.getType()->getAsTagDecl());
    const auto *Text =
        Record && Record->hasFlexibleArrayMember() && E.getNumInits()
            ? dyn_cast_or_null<StringLiteral>(E.getInit(E.getNumInits() - 1))
            : nullptr;
    const TokenRange Range =
        Text ? Tokens.rangeOf(Text->getSourceRange()) : TokenRange();
    if (Range.empty() || !Seen.insert(Text->getBeginLoc()).second)
      return;
    Codes Each;
    for (unsigned I = 0; I < Text->getLength(); ++I)
      Each.push_back(Text->getCodeUnit(I));
    Each.push_back(0);
    Edits.replace(Range, c::quote("{$0}", c::list(Each)));
  }

  /// Respells \p E using only plain characters and numeric escapes.
  static Code spelled(const StringLiteral &E) {
    const char *Form = E.isWide()    ? "L\"$0\""
                       : E.isUTF16() ? "u\"$0\""
                       : E.isUTF32() ? "U\"$0\""
                                     : "\"$0\"";
    Codes Literals;
    std::string Text;    // The contents of the current literal.
    bool IsOpen = false; // True if Text ends in a numeric escape sequence.
    for (unsigned I = 0; I < E.getLength(); ++I) {
      const uint32_t C = E.getCodeUnit(I);
      const bool IsPlain = C >= ' ' && C < 127 && !strchr("\"\\?", int(C));
      if (IsOpen && (!IsPlain || isHexDigit(char(C))))
        Literals.push_back(c::quote(Form, std::exchange(Text, {})));
      if (IsPlain)
        Text += char(C);
      else if (E.getCharByteWidth() == 1)
        Text += {'\\', char('0' + C / 64), char('0' + C / 8 % 8),
                 char('0' + C % 8)};
      else
        Text += "\\x" + llvm::utohexstr(C);
      IsOpen = !IsPlain;
    }
    Literals.push_back(c::quote(Form, Text));
    return c::list(Literals, " ");
  }

  /// Returns true if the literal spelled \p Text has an escape that CBMC
  /// misparses, or is wide and contains a non-ASCII character.
  static bool hasMisparsedEscape(StringRef Text) {
    const bool IsWide = Text.front() != '"' && Text.front() != '\'';
    for (size_t I = 0; I < Text.size(); ++I) {
      if (IsWide && !isASCII(Text[I]))
        return true;
      if (Text[I] != '\\' || ++I == Text.size())
        continue;
      if (Text[I] == 'e' || Text[I] == 'E')
        return true;
      size_t End = I;
      while (End < Text.size() && End < I + 3 && Text[End] >= '0' &&
             Text[End] <= '7')
        ++End;
      if (End > I && End < Text.size() && isDigit(Text[End]))
        return true;
    }
    return false;
  }

  /// Returns true if \p E initializes a mutex of a non-default kind, such as a
  /// recursive one.
  bool isNonDefaultMutex(const InitListExpr &E) const {
    const auto *Record =
        dyn_cast_or_null<RecordDecl>(E.getType()->getAsTagDecl());
    const TypedefNameDecl *Name =
        Record ? Record->getTypedefNameForAnonDecl() : nullptr;
    // Skip a program whose threads were sequentialized (translated to
    // sequential code), because it contains its own mutex implementation.
    return Name && Name->getName() == "pthread_mutex_t" && !isZero(E) &&
           !functionNamed("__transver_pthread_mutex_lock", Context);
  }
  bool isZero(const Expr &E) const {
    if (const auto *List = dyn_cast<InitListExpr>(&E))
      return llvm::all_of(List->inits(), [this](const Expr *Part) {
        return !Part || isZero(*Part);
      });
    Expr::EvalResult Value;
    return isa<ImplicitValueInitExpr>(E) ||
           (E.IgnoreParenCasts()->EvaluateAsInt(Value, Context) &&
            Value.Val.getInt() == 0);
  }

  /// Returns true if CBMC may give \p E a Boolean type instead of int.
  static bool mayBeBoolean(const Expr *E) {
    E = E->IgnoreParenImpCasts();
    if (const auto *Choice = dyn_cast<AbstractConditionalOperator>(E))
      return mayBeBoolean(Choice->getTrueExpr());
    const auto *B = dyn_cast<BinaryOperator>(E);
    const auto *U = dyn_cast<UnaryOperator>(E);
    return (U && U->getOpcode() == UO_LNot) ||
           (B && (B->isComparisonOp() || B->isLogicalOp() ||
                  (B->getOpcode() == BO_Comma && mayBeBoolean(B->getRHS()))));
  }

  /// Expands `[0 ... 1].x = 1` to `[0].x = 1, [1].x = 1`. Returns false on
  /// failure.
  bool expandRangeDesignator(const DesignatedInitExpr &E) {
    const TokenRange All = Tokens.rangeOf(E.getSourceRange()),
                     Value = Tokens.rangeOf(E.getInit()->getSourceRange());
    if (All.empty() || Value.empty() || E.getInit()->HasSideEffects(Context))
      return false;
    Codes Each(1);
    for (const DesignatedInitExpr::Designator &D : E.designators()) {
      if (!isRange(D)) {
        for (Code &One : Each)
          One = c::paste({One, c::tokens(Tokens.rangeOf(D.getSourceRange()))});
        continue;
      }
      const uint64_t First = numberOf(*E.getArrayRangeStart(D)),
                     Last = numberOf(*E.getArrayRangeEnd(D));
      if (Last - First >= MaxElements ||
          Each.size() * (Last - First + 1) > MaxElements - Written)
        return false;
      Codes Next;
      for (const Code &Before : Each)
        for (uint64_t At = First; At <= Last; ++At)
          Next.push_back(c::quote("$0[$1]", Before, At));
      Each = std::move(Next);
    }
    Written += Each.size();
    for (Code &One : Each)
      One = c::assign(One, c::tokens(Value));
    Edits.replace(All, c::list(Each));
    return true;
  }

  /// Returns true if \p S loads anything other than a scalar variable.
  static bool readsObjects(const Stmt *S) {
    if (const auto *Cast = dyn_cast<ImplicitCastExpr>(S))
      if (Cast->getCastKind() == CK_LValueToRValue &&
          !(isa<DeclRefExpr>(Cast->getSubExpr()->IgnoreParens()) &&
            Cast->getType()->isScalarType()))
        return true;
    return llvm::any_of(S->children(), [](const Stmt *Child) {
      return Child && readsObjects(Child);
    });
  }

  bool copyToTemporary(const CompoundLiteralExpr &E) {
    const TokenRange Range = Tokens.rangeOf(E.getSourceRange());
    const QualType T = E.getType().getUnqualifiedType();
    if (Range.empty() || !isNameable(T))
      return false;
    constexpr const char *Name = "__transver_whole";
    Edits.replace(Range,
                  c::quote("({ $0 = $1; $2; })", declare(T, Name, Context),
                           c::tokens(Range), Name));
    return true;
  }

  ASTContext &Context;
  const TokenBuffer &Tokens;
  EditSet &Edits;
  llvm::DenseSet<SourceLocation> Seen;
  llvm::DenseSet<const Expr *> Signed, Converted;
  uint64_t Written = 0;
};

} // namespace

std::string applyCBMCWorkarounds(ASTContext &Context, const TokenBuffer &Tokens,
                                 EditSet &Edits) {
  WorkaroundWriter S(Context, Tokens, Edits);
  S.TraverseDecl(Context.getTranslationUnitDecl());
  return S.Refused ? c::statements("_Static_assert(0, \"$0 would be "
                                   "misinterpreted by this verifier\");",
                                   S.Refused)
                         .str()
                   : std::string();
}

} // namespace transver
