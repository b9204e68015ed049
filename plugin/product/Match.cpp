//===- Match.cpp - Matching C patterns against operations -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/Match.h"

#include "product/Access.h"
#include "product/Nodes.h"
#include "support/Compat.h"
#include "support/Convert.h"
#include "support/Fits.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "clang/AST/ExprCXX.h"
#include "clang/Basic/Builtins.h"
#include "clang/Lex/Lexer.h"
#include "llvm/ADT/FoldingSet.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"
#include <optional>

using namespace clang;

namespace transver {

const Expr *stripForMatching(const Expr *E) {
  for (;;) {
    const Expr *Next = E->IgnoreParenImpCasts();
    // An earlier stage spells C23's `true` as `(_Bool)1`.
    if (const auto *C = dyn_cast<CStyleCastExpr>(Next))
      if (const auto *Truth =
              dyn_cast<IntegerLiteral>(C->getSubExprAsWritten());
          Truth && C->getType()->isBooleanType() && Truth->getValue().ule(1))
        Next = Truth;
    if (Next == E)
      return E;
    E = Next;
  }
}

namespace {

std::string withoutSpace(StringRef S) {
  std::string Out;
  for (char C : S)
    if (!isspace(static_cast<unsigned char>(C)))
      Out += C;
  return Out;
}

/// Normalizes the spelling of a type, so that `long unsigned int` equals
/// `unsigned long`, and `char const *` equals `const char *`.
std::string normalizeType(StringRef Text) {
  const StringRef Specifiers = Text.substr(0, Text.find_first_of("*(["));
  SmallVector<StringRef> Words;
  Specifiers.split(Words, ' ', -1, /*KeepEmpty=*/false);
  const bool IsChar = llvm::is_contained(Words, "char");
  llvm::erase_if(Words, [&](StringRef Word) {
    return Word == "int" || (Word == "signed" && !IsChar);
  });
  llvm::sort(Words);
  return llvm::join(Words, " ") + withoutSpace(Text.substr(Specifiers.size()));
}

bool sameExpr(const Expr *A, const Expr *B, const ASTContext &Context) {
  llvm::FoldingSetNodeID First, Second;
  stripForMatching(A)->Profile(First, Context, /*Canonical=*/true);
  stripForMatching(B)->Profile(Second, Context, /*Canonical=*/true);
  return First == Second;
}

/// If \p Keyword names a class of library functions in a call pattern, as
/// `ALLOCATOR` does, returns the effect that defines that class.
std::optional<External> classNamed(StringRef Keyword) {
  return llvm::StringSwitch<std::optional<External>>(Keyword)
      .Case("ALLOCATOR", External::Allocates)
      .Case("DEALLOCATOR", External::Frees)
      .Case("REALLOCATOR", External::Resizes)
      .Case("UNKNOWN", External::Stateful)
      .Default(std::nullopt);
}

/// Returns true if values of the types \p A and \p B are passed in the same
/// way: the types are equal, both pointers, or integers of the same size.
bool passesAs(QualType A, QualType B, const ASTContext &Context) {
  A = Context.getCanonicalType(A).getUnqualifiedType();
  B = Context.getCanonicalType(B).getUnqualifiedType();
  if (A == B)
    return true;
  if (A->isPointerType() || B->isPointerType())
    return A->isPointerType() && B->isPointerType();
  return A->isIntegralOrEnumerationType() && B->isIntegralOrEnumerationType() &&
         Context.getTypeSize(A) == Context.getTypeSize(B);
}

class Matcher {
public:
  Matcher(ASTContext &Context, Bindings &Bound, CallGuard *Guard,
          const CallExpr *OwnAllocation)
      : Context(Context), Bound(Bound), Guard(Guard),
        OwnAllocation(OwnAllocation) {}

  bool match(const CExpr &P, const Expr *E) {
    if (P.K == CExpr::Kind::Any)
      return true;
    if (P.K == CExpr::Kind::Capture)
      return bind(P.Number, E);
    const Expr *Bare = stripForMatching(E);
    switch (P.K) {
    case CExpr::Kind::Name: {
      const auto *Ref = dyn_cast<DeclRefExpr>(Bare);
      return Ref && Ref->getDecl()->getName() == P.Text;
    }
    case CExpr::Kind::Number: {
      llvm::APSInt Value;
      uint64_t Wanted;
      if (isa<CharacterLiteral, FloatingLiteral>(Bare) &&
          spelling(Bare->getExprLoc()) == P.Text)
        return true;
      return isa<IntegerLiteral, CharacterLiteral, CXXBoolLiteralExpr>(Bare) &&
             !StringRef(P.Text).rtrim("uUlL").getAsInteger(0, Wanted) &&
             compat::evaluateInt(*Bare, Context, Value) &&
             Value.getZExtValue() == Wanted;
    }
    case CExpr::Kind::String: {
      const auto *Literal = dyn_cast<StringLiteral>(Bare);
      return Literal &&
             ((Literal->getCharByteWidth() == 1 &&
               ("\"" + Literal->getString() + "\"").str() == P.Text) ||
              spelling({Literal->tokloc_begin(), Literal->tokloc_end()}) ==
                  P.Text);
    }
    case CExpr::Kind::Prefix:
    case CExpr::Kind::Postfix: {
      if (const auto *S = dyn_cast<UnaryExprOrTypeTraitExpr>(Bare))
        return P.Text == "sizeof" && S->getKind() == UETT_SizeOf &&
               !S->isArgumentType() &&
               match(*P.Operands[0], S->getArgumentExpr());
      const auto *U = dyn_cast<UnaryOperator>(Bare);
      return U && U->isPostfix() == (P.K == CExpr::Kind::Postfix) &&
             UnaryOperator::getOpcodeStr(U->getOpcode()) == P.Text &&
             match(*P.Operands[0], U->getSubExpr());
    }
    case CExpr::Kind::Binary: {
      // `x = $?` matches any write to x, including `x += 2` and `x++`.
      if (P.Text == "=" && P.Operands[1]->K == CExpr::Kind::Any)
        return targetOf(Bare) && match(*P.Operands[0], targetOf(Bare));
      const auto *B = dyn_cast<BinaryOperator>(Bare);
      return B && B->getOpcodeStr() == P.Text &&
             match(*P.Operands[0], B->getLHS()) &&
             match(*P.Operands[1], B->getRHS());
    }
    case CExpr::Kind::Conditional: {
      if (const auto *C = dyn_cast<BinaryConditionalOperator>(Bare))
        return P.Operands.size() == 2 &&
               match(*P.Operands[0], C->getCommon()) &&
               match(*P.Operands[1], C->getFalseExpr());
      const auto *C = dyn_cast<ConditionalOperator>(Bare);
      return C && P.Operands.size() == 3 &&
             match(*P.Operands[0], C->getCond()) &&
             match(*P.Operands[1], C->getTrueExpr()) &&
             match(*P.Operands[2], C->getFalseExpr());
    }
    case CExpr::Kind::Call:
      return matchCall(P, dyn_cast<CallExpr>(Bare));
    case CExpr::Kind::Subscript: {
      const auto *S = dyn_cast<ArraySubscriptExpr>(Bare);
      return S && match(*P.Operands[0], S->getBase()) &&
             match(*P.Operands[1], S->getIdx());
    }
    case CExpr::Kind::Member: {
      const auto *M = dyn_cast<MemberExpr>(Bare);
      return M && M->isArrow() == (P.Text == "->") &&
             (P.MemberName == "$?" ||
              M->getMemberDecl()->getName() == P.MemberName) &&
             match(*P.Operands[0], M->getBase());
    }
    case CExpr::Kind::Cast: {
      // NULL also matches a 0 that is converted to a pointer.
      if (P.Operands[0]->Text == "0" && withoutSpace(P.Text) == "void*" &&
          E->getType()->isPointerType() &&
          E->IgnoreParenCasts()->isNullPointerConstant(
              Context, Expr::NPC_NeverValueDependent))
        return true;
      const auto *C = dyn_cast<CStyleCastExpr>(Bare);
      return C && sameType(P.Text, C->getTypeAsWritten()) &&
             match(*P.Operands[0], C->getSubExpr());
    }
    case CExpr::Kind::SizeofType: {
      const auto *S = dyn_cast<UnaryExprOrTypeTraitExpr>(Bare);
      return S && S->getKind() == UETT_SizeOf && S->isArgumentType() &&
             sameType(P.Text, S->getArgumentType());
    }
    default:
      return false; // The operations on sets occur only in actions.
    }
  }

private:
  /// Returns the tokens at \p Locations, separated by spaces.
  std::string spelling(ArrayRef<SourceLocation> Locations) const {
    const SourceManager &SM = Context.getSourceManager();
    std::string Text;
    SmallString<32> Buffer;
    for (const SourceLocation Loc : Locations) {
      Text += Text.empty() ? "" : " ";
      Text += clang::Lexer::getSpelling(SM.getSpellingLoc(Loc), Buffer, SM,
                                        Context.getLangOpts());
    }
    return Text;
  }

  bool bind(unsigned Number, const Expr *E) {
    if (Bound.size() <= Number)
      Bound.resize(Number + 1);
    if (Bound[Number].E)
      return sameExpr(Bound[Number].E, E, Context);
    Bound[Number].E = E;
    return true;
  }

  bool matchCall(const CExpr &P, const CallExpr *Call) {
    if (!Call)
      return false;
    const CExpr &Callee = *P.Operands[0];
    std::optional<External> Class =
        Callee.K == CExpr::Kind::Name ? classNamed(Callee.Text) : std::nullopt;
    if (Callee.K != CExpr::Kind::Name) {
      if (!match(Callee, Call->getCallee()))
        return false;
    } else if (const FunctionDecl *Direct = Call->getDirectCallee()) {
      if (!namesFunction(Callee, *Direct))
        return false;
    } else {
      if (!Guard || Guard->Call)
        return false;
      Guard->Call = Call;
      Guard->MayBeUnknown = Class == External::Stateful;
      if (Class)
        Guard->Names.assign(functionsOf(*Class).begin(),
                            functionsOf(*Class).end());
      else if (const std::optional<Trait> T = traitNamed(Callee.Text))
        Guard->Names.assign(functionsOf(*T).begin(), functionsOf(*T).end());
      else
        Guard->Names = {Callee.Text};
    }
    if (OwnAllocation && Call != OwnAllocation &&
        Callee.K == CExpr::Kind::Name &&
        (Class == External::Allocates || has(Callee.Text, External::Allocates)))
      return false;
    unsigned Given = Call->getNumArgs();
    unsigned Wanted = P.Operands.size() - 1;
    bool Open = Wanted && P.Operands.back()->K == CExpr::Kind::Any;
    if (Open ? Given + 1 < Wanted : Given != Wanted)
      return false;
    for (unsigned I = 0; I < Wanted - (Open ? 1 : 0); ++I)
      if (!match(*P.Operands[I + 1], Call->getArg(I)))
        return false;
    return true;
  }

  bool sameType(StringRef Text, QualType Type) {
    const PrintingPolicy &Policy = Context.getPrintingPolicy();
    const std::string Wanted = normalizeType(Text);
    return Wanted == normalizeType(Type.getAsString(Policy)) ||
           Wanted == normalizeType(Type.getCanonicalType().getAsString(Policy));
  }

  ASTContext &Context;
  Bindings &Bound;
  CallGuard *Guard;
  const CallExpr *OwnAllocation;
};

} // namespace

QualType typeOfCapture(unsigned Capture, const Bindings &Bound,
                       ASTContext &Context) {
  if (Capture >= Bound.size())
    return {};
  if (!Bound[Capture].E)
    return Bound[Capture].Variable ? Bound[Capture].Variable->getType()
                                   : QualType();
  if (Bound[Capture].IsConversion)
    return Bound[Capture].E->getType();
  Arith A;
  if (Capture == 0 && getArith(stripForMatching(Bound[0].E), Context, A))
    return A.Type;
  // With `int i`, `i += 1.5` is computed in double.
  if (const auto *Compound =
          dyn_cast<CompoundAssignOperator>(stripForMatching(Bound[Capture].E)))
    if (Capture == 0)
      return Compound->getComputationResultType();
  return Bound[Capture].E->getType();
}

bool isUnknown(const FunctionDecl &F) {
  return F.getIdentifier() && !F.hasBody() &&
         externalOf(F) == External::Stateful && !has(F, Trait::NoCapture);
}

ConversionPattern conversionPattern(const CExpr &Pattern) {
  const StringRef Name =
      Pattern.Operands.size() == 2 ? calleeName(&Pattern) : "";
  return Name == "CONVERSION" ? ConversionPattern::Implicit
         : Name == "CAST"     ? ConversionPattern::Written
                              : ConversionPattern::None;
}

bool namesFunction(const CExpr &Callee, StringRef Name) {
  if (Callee.K != CExpr::Kind::Name)
    return false;
  if (std::optional<External> Class = classNamed(Callee.Text))
    return has(Name, *Class);
  if (const std::optional<Trait> T = traitNamed(Callee.Text))
    return has(Name, *T);
  return Callee.Text == Name ||
         (Name.consume_front("__builtin_") && Callee.Text == Name);
}

bool namesClass(const CExpr &Callee) {
  return Callee.K == CExpr::Kind::Name &&
         (classNamed(Callee.Text) || traitNamed(Callee.Text));
}

bool namesFunction(const CExpr &Callee, const FunctionDecl &F) {
  if (Callee.K != CExpr::Kind::Name || !F.getIdentifier())
    return false;
  // The _FORTIFY_SOURCE variant has its arguments in different positions.
  if (compat::endsWith(F.getName(), "_chk") && traitNamed(Callee.Text) &&
      has(F, Trait::ShiftedIfChecked))
    return false;
  return classNamed(Callee.Text) == External::Stateful
             ? isUnknown(F)
             : namesFunction(Callee, F.getName()) ||
                   Callee.Text == nameInUnit(F);
}

bool matchExpr(const CExpr &Pattern, const Expr *E, ASTContext &Context,
               Bindings &Bound, CallGuard *Guard,
               const CallExpr *OwnAllocation) {
  Bound = {Binding{E}};
  return Matcher(Context, Bound, Guard, OwnAllocation).match(Pattern, E);
}

bool matchBound(const CExpr &Pattern, const Expr *E, ASTContext &Context,
                Bindings &Bound) {
  return Matcher(Context, Bound, nullptr, nullptr).match(Pattern, E);
}

bool mayHold(const CallExpr *Call, StringRef Name, ASTContext &Context) {
  QualType Callee = Call->getCallee()->getType();
  if (const auto *Pointer = Callee->getAs<PointerType>())
    Callee = Pointer->getPointeeType();
  const auto *Type = Callee->getAs<FunctionType>();
  if (!Type)
    return false;
  for (const NamedDecl *D : lookupGlobal(Name, Context)) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    // alloca is a builtin and has no address.
    if (!F || F->getLocation().isInvalid() ||
        F->getBuiltinID() == Builtin::BIalloca ||
        !passesAs(Type->getReturnType(), F->getReturnType(), Context))
      continue;
    const auto *Proto = dyn_cast<FunctionProtoType>(Type);
    if (!Proto || !F->hasPrototype())
      return true;
    if (Proto->getNumParams() != F->getNumParams())
      continue;
    bool Fits = true;
    for (unsigned I = 0; I < F->getNumParams(); ++I)
      Fits &= passesAs(Proto->getParamType(I), F->getParamDecl(I)->getType(),
                       Context);
    if (Fits)
      return true;
  }
  return false;
}

bool equalIgnoringSpace(StringRef A, StringRef B) {
  return StringRef(withoutSpace(A)).rtrim(';') ==
         StringRef(withoutSpace(B)).rtrim(';');
}

bool bindVariable(const CExpr &P, const VarDecl *V, Bindings &Bound) {
  if (Bound.empty())
    Bound.resize(1);
  switch (P.K) {
  case CExpr::Kind::Any:
    return true;
  case CExpr::Kind::Name:
    return V->getName() == P.Text;
  case CExpr::Kind::Capture:
    if (Bound.size() <= P.Number)
      Bound.resize(P.Number + 1);
    Bound[P.Number].Variable = V;
    return true;
  default:
    return false;
  }
}

static void addDetail(const Trigger &T, CFADetail &Wanted) {
  Wanted.Places |= T.K == Trigger::Kind::Statement;
  Wanted.Loops |= T.K == Trigger::Kind::Cond || T.K == Trigger::Kind::NotCond;
  if (T.K == Trigger::Kind::Pattern && T.Pattern.Expr) {
    const CExpr &X = *T.Pattern.Expr;
    Wanted.Loads |= isAccessPattern(X) && X.Operands[0]->Text != "WRITE" &&
                    X.Operands[0]->Text != "UPDATE";
    Wanted.Conversions |= conversionPattern(X) != ConversionPattern::None;
  }
}

CFADetail detailFor(const Automaton &A) {
  CFADetail Wanted;
  Wanted.Loops = A.isPerLoopOrFunction();
  for (const State &S : A.States) {
    Wanted.Loops |= S.Where == At::LoopHead;
    for (const Transition &T : S.Transitions)
      forEachNode(*T.When,
                  [&](const Trigger &Part) { addDetail(Part, Wanted); });
  }
  Wanted.Joins = Wanted.Loops || Wanted.Places || A.States.size() > 1;
  return Wanted;
}

/// Returns true if \p Op is a conversion and the pattern \p X matches it:
/// `CAST(...)` for an explicit cast, `CONVERSION(...)` for an implicit one.
static bool matchConversion(const CExpr &X, const Operation &Op,
                            ASTContext &Context, Bindings &Bound) {
  Conversion Made;
  const auto *Node = dyn_cast_or_null<Expr>(Op.Node);
  if (Op.K != Operation::Kind::Convert ||
      conversionPattern(X) != (isa<ExplicitCastExpr>(Node)
                                   ? ConversionPattern::Written
                                   : ConversionPattern::Implicit) ||
      !getConversion(Node, Context, Made))
    return false;
  // The intermediate result of a compound assignment has no AST node to
  // capture.
  const CExpr &Operand = *X.Operands[1];
  if (Operand.K == CExpr::Kind::Any)
    Bound = {Binding()};
  else if (!Made.Operator.empty() ||
           !matchExpr(Operand, Made.Left, Context, Bound, nullptr))
    return false;
  Bound[0].E = Node;
  Bound[0].IsConversion = true;
  return true;
}

bool matchPattern(const CPattern &P, const Operation &Op, ASTContext &Context,
                  Bindings &Bound, CallGuard *Guard,
                  const CallExpr *OwnAllocation) {
  auto Matches = [&](const CExpr &Pattern, const Expr *E, CallGuard *Guard) {
    return matchExpr(Pattern, E, Context, Bound, Guard, OwnAllocation);
  };
  switch (P.K) {
  case CPattern::Kind::Return: {
    const auto *R = dyn_cast_or_null<ReturnStmt>(Op.Node);
    if (Op.K != Operation::Kind::FunctionReturn || !R)
      return false;
    if (!P.Expr)
      return !R->getRetValue();
    return R->getRetValue() && Matches(*P.Expr, R->getRetValue(), nullptr);
  }
  case CPattern::Kind::Declaration: {
    if (Op.K != Operation::Kind::Declare)
      return false;
    QualType Type = Op.Var->getType();
    const PrintingPolicy &Policy = Context.getPrintingPolicy();
    const std::string Wanted = normalizeType(P.Text);
    if (Wanted != normalizeType(Type.getAsString(Policy)) &&
        Wanted != normalizeType(
                      Type.getUnqualifiedType().getCanonicalType().getAsString(
                          Policy)))
      return false;
    if (P.Init &&
        (!Op.Var->getInit() || !Matches(*P.Init, Op.Var->getInit(), nullptr)))
      return false;
    return bindVariable(*P.Expr, Op.Var, Bound);
  }
  case CPattern::Kind::Expression:
    break;
  }
  const CExpr &X = *P.Expr;
  if (Op.K == Operation::Kind::Convert ||
      conversionPattern(X) != ConversionPattern::None)
    return matchConversion(X, Op, Context, Bound);
  switch (Op.K) {
  case Operation::Kind::Evaluate: {
    const auto *Node = dyn_cast<Expr>(Op.Node);
    if (!Node || isa<CallExpr>(Node->IgnoreParens()) ||
        !Matches(X, Node, Guard))
      return false;
    Bound[0].IsPlaceOnly = Op.IsPlaceOnly;
    return true;
  }
  case Operation::Kind::Call:
  case Operation::Kind::Return:
    return X.K == CExpr::Kind::Call && Matches(X, cast<Expr>(Op.Node), Guard);
  case Operation::Kind::Declare:
    // `int x = e` also counts as an assignment to x.
    return X.K == CExpr::Kind::Binary && X.Text == "=" && Op.Var->getInit() &&
           !isa<InitListExpr>(Op.Var->getInit()) &&
           Matches(*X.Operands[1], Op.Var->getInit(), Guard) &&
           bindVariable(*X.Operands[0], Op.Var, Bound);
  default:
    return false;
  }
}

} // namespace transver
