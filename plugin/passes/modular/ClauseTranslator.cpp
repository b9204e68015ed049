//===- ClauseTranslator.cpp - The user's clauses over places --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/CParser.h"
#include "automaton/print/Print.h"
#include "passes/induction/LoopAnnotations.h"
#include "passes/modular/Candidates.h"
#include "support/Types.h"
#include "llvm/ADT/StringSwitch.h"

using namespace clang;

namespace transver::modular {
namespace {

/// `==>` is parsed as this operator, which has its precedence and associativity.
constexpr StringRef Implies = "|=";

std::string withoutBlanks(StringRef Text) {
  std::string Dense = Text.str();
  llvm::erase_if(Dense, llvm::isSpace);
  return Dense;
}

class Translator {
public:
  /// A value of the type `i64`, or `u64` if IsUnsigned.
  struct Term {
    std::string Code;
    bool IsUnsigned = false;
    int64_t Stride = 0;
  };

  Translator(const Function &F, const Cycle *Loop, const Preprocessor &PP)
      : F(F), Loop(Loop), PP(PP) {}

  Term translate(const CExpr &E, Atom::Time When = Atom::Now) {
    using Kind = CExpr::Kind;
    if (writesOperand(E) && E.Text != Implies)
      return fail("the expression modifies a variable");
    const auto Operand = [&](unsigned I) {
      return translate(*E.Operands[I], When);
    };
    switch (E.K) {
    case Kind::Number:
      return number(E.Text);
    case Kind::Call:
      return call(E);
    case Kind::Binary:
      return binary(E, When);
    case Kind::Cast:
      return cast(E.Text, Operand(0));
    case Kind::Conditional:
      if (E.Operands.size() == 3) {
        const Term Then = Operand(1), Else = Operand(2);
        return {"(" + Operand(0).Code + " ? " + Then.Code + " : " + Else.Code +
                    ")",
                Then.IsUnsigned || Else.IsUnsigned, Then.Stride};
      }
      break;
    case Kind::Prefix:
      if (E.Text == "!")
        return {"(i64)!" + Operand(0).Code};
      if (E.Text == "-" || E.Text == "~" || E.Text == "+") {
        const Term Own = Operand(0);
        return {(Own.IsUnsigned ? "(" : "(i64)(") + E.Text + "(u64)" +
                    Own.Code + ")",
                Own.IsUnsigned};
      }
      [[fallthrough]];
    case Kind::Name:
    case Kind::Member:
    case Kind::Subscript:
      return place(E, When);
    default:
      break;
    }
    return fail("the expression is not numeric");
  }

  std::string Problem;

private:
  Term fail(const Twine &Message) {
    if (Problem.empty())
      Problem = Message.str();
    return {"0"};
  }

  Term number(StringRef Text) {
    uint64_t N = 0;
    if (Text.size() == 3 && Text[0] == '\'')
      N = static_cast<unsigned char>(Text[1]);
    else if (Text.rtrim("uUlL").getAsInteger(0, N))
      return fail("'" + Text + "' is not an integer");
    return {std::to_string(N) + (N > INT64_MAX ? "ull" : "ll"), N > INT64_MAX};
  }

  Term cast(StringRef Type, const Term &Operand) {
    if (Type.contains('*') || Type == "uintptr_t")
      return {Operand.Code, true, Type.contains("char") ? 1 : 0};
    const StringRef Own = llvm::StringSwitch<StringRef>(Type)
                              .Case("uint8_t", "u8")
                              .Case("unsigned char", "u8")
                              .Case("uint16_t", "u16")
                              .Case("unsigned short", "u16")
                              .Case("uint32_t", "u32")
                              .Case("unsigned", "u32")
                              .Case("int", "i32")
                              .Case("long long", "i64")
                              .Case("uint64_t", "u64")
                              .Case("unsigned long long", "u64")
                              .Default("");
    if (Own.empty())
      return Operand;
    return {((Own == "u64" ? "(" : "(i64)(") + Own + ")" + Operand.Code).str(),
            Own == "u64"};
  }

  Term call(const CExpr &E) {
    const StringRef Name = E.Operands[0]->Text;
    const StringRef Label =
        E.Operands.size() == 3 ? StringRef(E.Operands[2]->Text) : "";
    const bool IsUnary = E.Operands.size() == 2;
    if (Loop &&
        ((Name == "at" && Label == "LoopEntry") ||
         (IsUnary && (Name == "old" || Name == "__CPROVER_loop_entry"))))
      return translate(*E.Operands[1], Atom::OnLoopEntry);
    if (IsUnary && E.Operands[0]->Parenthesized)
      return cast(Name, translate(*E.Operands[1]));
    if (Loop && Name == "at" && Label == "Pre")
      return translate(*E.Operands[1], Atom::OnCall);
    return fail("the expression calls a function");
  }

  Term binary(const CExpr &E, Atom::Time When) {
    const StringRef Op = E.Text;
    const CExpr *First = E.Operands[0].get();
    const auto IsOrder = [](StringRef Each) {
      return binaryPrecedence(Each) == binaryPrecedence("<");
    };
    Term Left = translate(*First, When),
         Right = translate(*E.Operands[1], When);
    // As in ACSL, `a < b < c` means `a < b && b < c`.
    std::string Earlier;
    if (IsOrder(Op) && First->K == CExpr::Kind::Binary &&
        IsOrder(First->Text) && !First->Parenthesized)
      Earlier = std::exchange(Left, translate(*First->Operands[1], When)).Code +
                " && ";
    if (Op == Implies)
      return {"(i64)(!" + Left.Code + " || " + Right.Code + ")"};
    const bool IsUnsigned = Left.IsUnsigned || Right.IsUnsigned;
    if (IsOrder(Op) || Op == "==" || Op == "!=" || Op == "&&" || Op == "||")
      return {"(i64)(" + Earlier + Left.Code + " " + Op.str() + " " +
              Right.Code + ")"};
    if (Op == "/" || Op == "%" || Op == "<<" || Op == ">>") {
      const bool Own =
          Op[0] == '<' || Op[0] == '>' ? Left.IsUnsigned : IsUnsigned;
      return {std::string(Op == "/"    ? "div_"
                          : Op == "%"  ? "rem_"
                          : Op == "<<" ? "shl_"
                                       : "shr_") +
                  (Own ? "u64(" : "i64(") + Left.Code + ", " + Right.Code + ")",
              Own};
    }
    if (Op == ",")
      return fail("the expression has a comma");
    if (Left.Stride > 1 && !Right.Stride)
      Right.Code += " * " + std::to_string(Left.Stride) + "ull";
    const std::string Code =
        "((u64)" + Left.Code + " " + Op.str() + " " + Right.Code + ")";
    if (Left.Stride && Right.Stride)
      return {"((i64)" + Code + " / " +
              std::to_string(std::max<int64_t>(Left.Stride, 1)) + ")"};
    return {(IsUnsigned ? "" : "(i64)") + Code, IsUnsigned, Left.Stride};
  }

  Term place(const CExpr &E, Atom::Time When) {
    std::string Text;
    llvm::raw_string_ostream OS(Text);
    printExpr(OS, E, [](const CExpr &) { return false; });
    const std::string Dense = withoutBlanks(OS.str());
    const SourceManager &SM = PP.getSourceManager();
    std::optional<unsigned> Found;
    for (unsigned I = 0; I < F.Code.Places.size(); ++I) {
      const Place &Each = F.Code.Places[I];
      const VarDecl *Root = Each.Where.Root;
      if (!Root || Each.Where.Text != Dense ||
          (Each.Is == Place::Address && Found))
        continue;
      // Of the variables with one name, take the last that is declared before the loop's body.
      if (Root->hasGlobalStorage() || isa<ParmVarDecl>(Root) ||
          (Loop && When != Atom::OnCall &&
           !llvm::is_contained(Each.LocalTo, Loop - F.Loops.data()) &&
           SM.isBeforeInTranslationUnit(Root->getLocation(),
                                        Loop->Last->getEndLoc())))
        Found = I;
    }
    if (!Found)
      return constant(Dense);
    const Scalar Type = F.Code.Places[*Found].Type;
    const bool IsUnsigned = Type.Bits == 64 && !Type.IsSigned;
    return {(Type.Bits < 64 ? "(i64)" : "") + Atom{*Found, When}.marker(),
            IsUnsigned, Type.Stride};
  }

  Term constant(StringRef Name) {
    if (Name == "NULL")
      return {"0"};
    for (const NamedDecl *D : lookupGlobal(Name, F.Decl.getASTContext()))
      if (const auto *Constant = dyn_cast<EnumConstantDecl>(D))
        return {"(" +
                std::to_string(
                    Constant->getInitVal().extOrTrunc(64).getSExtValue()) +
                "ll)"};
    if (const MacroInfo *Macro = PP.getMacroInfo(PP.getIdentifierInfo(Name))) {
      std::string Digits;
      for (const clang::Token &Each : Macro->tokens())
        Digits += PP.getSpelling(Each) + " ";
      if (const StringRef Own = StringRef(Digits).trim("() ");
          !Own.empty() && llvm::isDigit(Own[0]))
        return number(Own);
    }
    return fail("'" + Name + "' is not a number or a pointer that '" + F.Name +
                "' uses here");
  }

  const Function &F;
  const Cycle *Loop;
  const Preprocessor &PP;
};

void replaceAll(std::string &Text, StringRef Old, StringRef New) {
  for (size_t At = 0; (At = Text.find(Old, At)) != Text.npos; At += New.size())
    Text.replace(At, Old.size(), New);
}

} // namespace

Expected<Clause> translateClause(StringRef Text, bool IsMeasure,
                                 const Function &F, const Cycle *Loop,
                                 const Preprocessor &PP) {
  const auto Fail = [](const Twine &Message) {
    return llvm::createStringError(llvm::inconvertibleErrorCode(), Message);
  };
  if (Text.contains(Implies))
    return Fail("the expression modifies a variable");
  std::string Shown = Text.str();
  std::replace_if(
      Shown.begin(), Shown.end(),
      [](char C) { return C == '@' || !llvm::isPrint(C); }, ' ');
  SmallVector<StringRef> Words;
  llvm::SplitString(Shown, Words);
  Shown = llvm::join(Words, " ");
  // The tokens of a contract are those of C.
  replaceAll(Shown, "== >", "==>");
  std::string Plain = Shown;
  replaceAll(Plain, "==>", Implies);
  replaceAll(Plain, "\\at", "at");
  replaceAll(Plain, "\\old", "old");
  Expected<std::unique_ptr<CExpr>> E = parseCandidateExpression(Plain);
  if (!E)
    return E.takeError();
  Translator Own(F, Loop, PP);
  Translator::Term T = Own.translate(**E);
  // As in ACSL, a difference does not wrap around. Below zero, all values count as the least.
  if (IsMeasure && T.IsUnsigned && (*E)->K == CExpr::Kind::Binary &&
      (*E)->Text == "-") {
    const CExpr &Bound = *(*E)->Operands[1];
    T.Code =
        "(" + Own.translate(*(*E)->Operands[0]).Code +
        " >= " + Own.translate(Bound).Code + " ? " + T.Code +
        (Bound.K == CExpr::Kind::Number && Bound.Text != "0" ? " + 1" : "") +
        " : 0)";
  }
  if (!Own.Problem.empty())
    return Fail(Own.Problem);
  return Clause{IsMeasure && !T.IsUnsigned ? "above(" + T.Code + ")" : T.Code,
                Shown};
}

} // namespace transver::modular
