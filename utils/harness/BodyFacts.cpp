//===- BodyFacts.cpp - What a function does with its parameters -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/BodyFacts.h"
#include "harness/api/Conventions.h"
#include "harness/api/Names.h"
#include "harness/api/Parameters.h"
#include "shared/LibraryTable.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"
#include "clang/AST/ParentMap.h"
#include "clang/Basic/SourceManager.h"
#include "clang/Lex/Lexer.h"
#include "llvm/ADT/StringExtras.h"
#include <fcntl.h>

using namespace clang;

namespace transver {

/// See api::Function::DataSignature.
static std::string dataSignature(QualType Function) {
  const auto *Prototype =
      Function.isNull() ? nullptr : Function->getAs<FunctionProtoType>();
  if (!Prototype || llvm::none_of(Prototype->param_types(), [](QualType T) {
        const QualType Element = T->getPointeeType();
        return T->isPointerType() && Element.isConstQualified() &&
               (Element->isCharType() || Element->isVoidType());
      }))
    return "";
  return Function.getCanonicalType().getAsString();
}

namespace {

/// Returns the name of the function or function pointer that \p Call calls.
StringRef calledName(const CallExpr &Call) {
  const auto *Callee = dyn_cast_or_null<NamedDecl>(Call.getCalleeDecl());
  StringRef Name = Callee && Callee->getIdentifier() ? Callee->getName() : "?";
  Name.consume_front("__builtin_");
  return Name;
}

class BodyScanner {
public:
  BodyScanner(const FunctionDecl &F, api::Function &Facts)
      : Context(F.getASTContext()), Tree(F.getBody()), Facts(Facts) {
    for (unsigned I = 0; I < F.getNumParams(); ++I)
      Aliases[F.getParamDecl(I)] = {&Facts.Parameters[I], api::AllUses};
  }

  void scan(const Stmt *S) {
    if (!S || isa<UnaryExprOrTypeTraitExpr>(S))
      return;
    SmallVector<const Stmt *> Operands(S->child_begin(), S->child_end());
    const auto *Binary = dyn_cast<BinaryOperator>(S);
    if (Binary && Binary->isAssignmentOp())
      std::swap(Operands[0], Operands[1]);
    for (const Stmt *Operand : Operands)
      scan(Operand);
    if (const auto *E = dyn_cast<Expr>(S))
      scanExpression(*E);
  }

private:
  /// A value that is derived from a parameter. \c Mask has the uses of the
  /// value that also count as uses of the parameter.
  struct Derived {
    api::Variable *Parameter;
    int64_t Mask;
    Derived without(int64_t Kinds) const { return {Parameter, Mask & ~Kinds}; }
  };
  static constexpr int64_t OfWholeOnly =
      api::NullTested | api::UsedAsString | api::Cleared | api::SignTested;

  void scanExpression(const Expr &E) {
    if (const auto *Ref = dyn_cast<DeclRefExpr>(&E)) {
      if (const auto *V = dyn_cast<VarDecl>(Ref->getDecl());
          isa<FunctionDecl>(Ref->getDecl()) || (V && V->hasExternalStorage()))
        addOnce(Facts.Callees, Ref->getDecl()->getNameAsString());
      const auto It = Aliases.find(Ref->getDecl());
      if (It != Aliases.end() && !isInAssertion(E))
        followValue(E, It->second);
      else if (It != Aliases.end() && E.getType()->isPointerType())
        It->second.Parameter->Uses.emplace_back(); // Null is not allowed.
    } else if (const auto *Call = dyn_cast<CallExpr>(&E)) {
      noteCall(*Call);
      if (api::mentions(calledName(*Call), "*free *realloc* dealloc* memmove"))
        Facts.Effects |= api::ModifiesObjects;
      if (mayCreateFile(*Call))
        Facts.Effects |= api::CreatesFiles;
      if (api::mentions(calledName(*Call), "*free dealloc* release *close"))
        Facts.Effects |= api::Deallocates;
      if (E.getType()->isPointerType() &&
          api::mentions(calledName(*Call), "*alloc *allocate *strdup") &&
          !isa_and_nonnull<ReturnStmt>(Tree.getParentIgnoreParenCasts(&E)))
        ++Facts.UncheckedAllocations;
    } else if (const Expr *Target = targetOf(&E)) {
      if (!restoresMember(E))
        noteWrite(*Target);
    } else if (const Expr *Object = operandOf(&E, UO_AddrOf);
               Object && Object->getType()->isScalarType()) {
      addMember(Facts.WrittenMembers, *Object);
    }
    if (E.getType()->isPointerType() && isComparedWithZero(E))
      addMember(Facts.NullTestedMembers, E);
    if (Facts.UncheckedAllocations && E.getType()->isPointerType() &&
        isComparedWithZero(E)) {
      --Facts.UncheckedAllocations;
      ++Facts.CheckedAllocations;
    }
  }

  bool mayCreateFile(const CallExpr &Call) const {
    const StringRef Name = Call.getDirectCallee() ? calledName(Call) : "";
    if (has(Name, Trait::OverwritesFile))
      return true;
    if (Call.getNumArgs() < 2 ||
        !(has(Name, Trait::OpensWithMode) || has(Name, Trait::OpensWithFlags)))
      return false;
    // A descriptor of a directory may precede the name.
    const Expr *Mode =
        Call.getArg(std::min(1u + Call.getArg(0)->getType()->isIntegerType(),
                             Call.getNumArgs() - 1));
    if (const auto *Text = dyn_cast<StringLiteral>(Mode->IgnoreParenImpCasts()))
      return Text->getBytes().find_first_of("wa+") != StringRef::npos;
    Expr::EvalResult Flags;
    return !Mode->EvaluateAsInt(Flags, Context) ||
           Flags.Val.getInt().getLimitedValue() &
               (O_ACCMODE | O_CREAT | O_TRUNC);
  }

  /// Returns an element of api::CallSite::Arguments.
  std::string describeArgument(const Expr &E) const {
    const Expr *Value = E.IgnoreParenCasts();
    if (Expr::EvalResult Number; Value->EvaluateAsInt(Number, Context))
      return std::to_string(Number.Val.getInt().extOrTrunc(64).getSExtValue());
    if (const auto *F =
            dyn_cast_or_null<FunctionDecl>(Value->getReferencedDeclOfCallee()))
      return '&' + F->getNameAsString();
    if (const VarDecl *V = variableOf(Value); V && V->getAnyInitializer())
      Value = V->getAnyInitializer()->IgnoreParenCasts();
    const auto *Text = dyn_cast<StringLiteral>(Value);
    return Text ? '"' + llvm::toHex(Text->getBytes()) : "";
  }

  void noteCall(const CallExpr &Call) {
    const FunctionDecl *Callee = Call.getDirectCallee();
    if (const std::string Signature =
            Callee
                ? ""
                : dataSignature(Call.getCallee()->getType()->getPointeeType());
        !Signature.empty())
      addOnce(Facts.CalledDataSignatures, Signature);
    if (!Callee || Callee->getBuiltinID() ||
        Context.getSourceManager().isInSystemHeader(Callee->getLocation()))
      return;
    api::CallSite &Site = Facts.Calls.emplace_back();
    Site.Callee = Callee->getNameAsString();
    for (const Expr *Argument : Call.arguments())
      Site.Arguments.push_back(describeArgument(*Argument));
  }

  /// Returns true for `p->m = saved`, after `T saved = p->m`.
  static bool restoresMember(const Expr &E) {
    const auto *Assignment = dyn_cast<BinaryOperator>(&E);
    if (!Assignment || Assignment->getOpcode() != BO_Assign ||
        !E.getType()->isPointerType() ||
        !E.getType()->getPointeeType()->isRecordType())
      return false;
    const VarDecl *Saved =
        variableOf(Assignment->getRHS()->IgnoreParenImpCasts());
    const auto *To = dyn_cast<MemberExpr>(Assignment->getLHS()->IgnoreParens());
    const auto *From =
        Saved && Saved->getInit()
            ? dyn_cast<MemberExpr>(Saved->getInit()->IgnoreParenImpCasts())
            : nullptr;
    return To && From && To->getMemberDecl() == From->getMemberDecl() &&
           variableOf(To->getBase()->IgnoreParenImpCasts()) ==
               variableOf(From->getBase()->IgnoreParenImpCasts());
  }

  /// Returns true if \p S is under a test like `length < 0`, `!length` or `!end`.
  bool dependsOnMissingLength(const Stmt *S) const {
    for (; S; S = Tree.getParent(S)) {
      const auto *If = dyn_cast<IfStmt>(S);
      const auto *Select = dyn_cast<ConditionalOperator>(S);
      if (!If && !Select)
        continue;
      const Expr *Test =
          (If ? If->getCond() : Select->getCond())->IgnoreParenImpCasts();
      if (const Expr *Negated = operandOf(Test, UO_LNot))
        Test = Negated;
      else if (const auto *Compare = dyn_cast<BinaryOperator>(Test);
               Compare && Compare->isComparisonOp() &&
               signOf(*Compare->getRHS()) <= 0)
        Test = Compare->getLHS();
      const auto It = Aliases.find(variableOf(Test->IgnoreParenCasts()));
      return It != Aliases.end() &&
             (api::isSize(*It->second.Parameter) ||
              api::suggestsEnd(It->second.Parameter->Name) ==
                  api::Hint::Strong);
    }
    return false;
  }

  static void addOnce(std::vector<std::string> &To, std::string Text) {
    if (!llvm::is_contained(To, Text))
      To.push_back(std::move(Text));
  }

  void noteWrite(const Expr &Target) {
    const VarDecl *Variable = variableOf(&Target);
    const QualType Pointee = Target.getType()->getPointeeType();
    if (Variable && Variable->hasGlobalStorage()) {
      Facts.Effects |= api::WritesGlobals;
      if (!Pointee.isNull() && !Pointee.isConstQualified())
        Facts.Effects |= api::StoresGlobalPointers;
    }
    if (Variable || !isa<MemberExpr>(Target.IgnoreParens()))
      return;
    Facts.Effects |= api::ModifiesObjects;
    addMember(Facts.WrittenMembers, Target);
  }

  static void addMember(std::vector<std::string> &To, const Expr &E) {
    if (const auto *Member = dyn_cast<MemberExpr>(E.IgnoreParenImpCasts()))
      if (const auto *Field = dyn_cast<FieldDecl>(Member->getMemberDecl()))
        addOnce(To, recordName(*Field->getParent()) + "." +
                        Field->getNameAsString());
  }

  bool isInAssertion(const Expr &E) const {
    const SourceManager &SM = Context.getSourceManager();
    for (SourceLocation At = E.getExprLoc(); At.isMacroID();
         At = SM.getImmediateMacroCallerLoc(At))
      if (Lexer::getImmediateMacroName(At, SM, Context.getLangOpts())
              .contains_insensitive("assert"))
        return true;
    return false;
  }

  /// Returns the sign of \p E if it is a constant, and otherwise 1.
  int signOf(const Expr &E) const {
    Expr::EvalResult Value;
    if (!E.IgnoreParenCasts()->EvaluateAsInt(Value, Context))
      return 1;
    return Value.Val.getInt().isNegative() ? -1 : Value.Val.getInt() != 0;
  }

  static const Expr &otherOperand(const BinaryOperator &Binary, const Expr &E) {
    return Binary.getLHS() == &E ? *Binary.getRHS() : *Binary.getLHS();
  }

  bool isComparedWithZero(const Expr &E) const {
    const Stmt *Parent = Tree.getParent(&E);
    if (const auto *Unary = dyn_cast_or_null<UnaryOperator>(Parent))
      return Unary->getOpcode() == UO_LNot;
    if (const auto *Binary = dyn_cast_or_null<BinaryOperator>(Parent))
      return Binary->isLogicalOp() ||
             (Binary->isEqualityOp() && !signOf(otherOperand(*Binary, E)));
    return Parent && controllingExpression(Parent) == &E;
  }

  bool isLoopCondition(const Stmt *S) const {
    while (isa_and_nonnull<Expr>(S))
      S = Tree.getParent(S);
    return S && isa<ForStmt, WhileStmt, DoStmt>(S);
  }

  static void add(Derived D, int64_t Kinds, StringRef Callee = "",
                  int64_t Position = 0) {
    Kinds &= D.Mask;
    if (Kinds && llvm::none_of(D.Parameter->Uses, [&](const api::Use &U) {
          return U.Kinds == Kinds && U.Callee == Callee &&
                 U.Position == Position;
        }))
      D.Parameter->Uses.push_back({Kinds, Callee.str(), Position});
  }

  /// Returns true if \p Call is like `memcpy(to, p, sizeof *p)`, and \p Argument is
  /// such a `p` that points to a struct.
  static bool coversOneRecord(const CallExpr &Call, const Expr &Argument) {
    if (!hasExactly(calledName(Call), Trait::PairsBytes) ||
        Call.getNumArgs() != 3)
      return false;
    const auto *Size =
        dyn_cast<UnaryExprOrTypeTraitExpr>(Call.getArg(2)->IgnoreParenCasts());
    const QualType Pointee =
        Argument.IgnoreParenCasts()->getType()->getPointeeType();
    return Size && !Pointee.isNull() && Pointee->isRecordType() &&
           Pointee->getAsRecordDecl() ==
               Size->getTypeOfArgument()->getAsRecordDecl();
  }

  /// Records what the context of \p E does with its value.
  void followValue(const Expr &E, Derived D) {
    const Stmt *Parent = Tree.getParent(&E);
    const bool IsPointer = D.Parameter->Ty.Kind == api::TypeKind::Pointer;
    if (!Parent ||
        (isa<CastExpr>(Parent) && cast<Expr>(Parent)->getType()->isVoidType()))
      return;
    if (!IsPointer && !isa<ParenExpr, CastExpr>(Parent))
      add(D, api::Read);
    if (isComparedWithZero(E))
      return add(D, IsPointer ? api::NullTested : int64_t(0));
    if (isa<ParenExpr, CastExpr, ConditionalOperator>(Parent))
      return followValue(*cast<Expr>(Parent), D);
    if (isa<SwitchStmt>(Parent))
      return add(D, api::Validated);
    if (isa<InitListExpr, DesignatedInitExpr>(Parent))
      return add(D, api::Read | api::Indexed);
    if (const auto *Binary = dyn_cast<BinaryOperator>(Parent))
      return followOperand(*Binary, E, D, IsPointer);
    if (const auto *Declarations = dyn_cast<DeclStmt>(Parent)) {
      for (const Decl *Each : Declarations->decls())
        if (const auto *V = dyn_cast<VarDecl>(Each); V && V->getInit() == &E)
          Aliases.insert({V, D});
    } else if (const auto *Call = dyn_cast<CallExpr>(Parent)) {
      if (Call->getCallee() == &E)
        add(D, api::Read);
      if (hasExactly(calledName(*Call), Trait::ReturnsLength) &&
          dependsOnMissingLength(Call))
        return add(D, api::Read | api::Indexed | api::Scanned |
                          api::OptionalString);
      for (unsigned I = 0; I < Call->getNumArgs(); ++I)
        if (Call->getArg(I) == &E)
          add(coversOneRecord(*Call, E) ? D.without(api::Indexed) : D,
              api::AllUses, calledName(*Call), I);
    } else if (const auto *Element = dyn_cast<ArraySubscriptExpr>(Parent)) {
      add(D, IsPointer ? api::Indexed : api::Subscript);
      if (IsPointer)
        followObject(*Element, D.without(api::Cleared));
    } else if (const auto *Member = dyn_cast<MemberExpr>(Parent);
               Member && Member->isArrow()) {
      add(D, api::Structured);
      followObject(*Member, asMember(D));
    } else if (const auto *Unary = dyn_cast<UnaryOperator>(Parent)) {
      if (Unary->getOpcode() == UO_Deref)
        return followObject(*Unary, D);
      if (Unary->getOpcode() == UO_AddrOf)
        return add(D, api::Indexed | api::Read);
      add(D, api::Indexed);
      followValue(*Unary, D.without(OfWholeOnly));
    }
  }

  static Derived asMember(Derived D) {
    return D.without(~(api::Read | api::Written | api::WrittenFirst));
  }

  void followOperand(const BinaryOperator &Binary, const Expr &E, Derived D,
                     bool IsPointer) {
    if (Binary.isComparisonOp()) {
      if (!IsPointer && !isLoopCondition(&Binary))
        add(D, signOf(otherOperand(Binary, E)) <= 0 ? api::SignTested
                                                    : api::Validated);
      return;
    }
    if (Binary.getOpcode() != BO_Assign) {
      if (Binary.getType()->isPointerType())
        add(D, IsPointer ? api::Indexed : api::Subscript);
      if (Binary.getType()->isPointerType() == IsPointer)
        followValue(Binary, D.without(OfWholeOnly));
      return;
    }
    if (Binary.getLHS() == &E)
      return;
    const VarDecl *Target = variableOf(Binary.getLHS());
    if (!Target)
      add(D, IsPointer || isa<MemberExpr>(Binary.getLHS()->IgnoreParens())
                 ? api::Stored
                 : api::Read);
    else if (Target->hasGlobalStorage())
      add(D, api::StoredGlobally);
    else if (Target->getType()->isScalarType())
      Aliases.insert({Target, D});
    else
      add(D, api::Read | api::Indexed);
    followValue(Binary, D);
  }

  /// Records what the context does with the lvalue \p E, which lies in the
  /// memory that the parameter points to.
  void followObject(const Expr &E, Derived D) {
    const auto *Parent = dyn_cast_or_null<Expr>(Tree.getParent(&E));
    if (!Parent)
      return;
    if (isa<ParenExpr, MemberExpr>(Parent))
      return followObject(*Parent, isa<MemberExpr>(Parent) ? asMember(D) : D);
    const auto *Unary = dyn_cast<UnaryOperator>(Parent);
    if (E.getType()->isArrayType() ||
        (Unary && Unary->getOpcode() == UO_AddrOf))
      return followValue(*Parent, D.without(OfWholeOnly));
    if (Unary || isa<CompoundAssignOperator>(Parent))
      return add(D, api::Read | api::Written);
    if (isa<BinaryOperator>(Parent))
      return add(D, api::Written | api::WrittenFirst | api::Cleared);
    add(D, api::Read);
    for (; Parent && (isa<ParenExpr, CastExpr>(Parent) ||
                      (isa<BinaryOperator>(Parent) &&
                       cast<BinaryOperator>(Parent)->isAssignmentOp()));
         Parent = dyn_cast_or_null<Expr>(Tree.getParent(Parent)))
      if (isComparedWithZero(*Parent))
        add(D, api::Scanned);
  }

  ASTContext &Context;
  const ParentMap Tree;
  api::Function &Facts;
  llvm::DenseMap<const Decl *, Derived> Aliases;
};

/// Guesses which results of \p F mean success, from its first unconditional
/// return statement. Error paths usually return early or from a later label.
std::string successCondition(const FunctionDecl &F, unsigned Depth = 0) {
  if (api::mentions(F.getReturnType().getAsString(), "bool*") ||
      F.getReturnType()->isPointerType())
    return "!= 0";
  for (const Stmt *S : F.getBody()->children()) {
    const auto *Return = dyn_cast<ReturnStmt>(S);
    if (!Return || !Return->getRetValue())
      continue;
    if (Expr::EvalResult Value;
        Return->getRetValue()->EvaluateAsInt(Value, F.getASTContext()))
      return "== " + std::to_string(std::max<int64_t>(
                         0, Value.Val.getInt().extOrTrunc(64).getSExtValue()));
    if (const VarDecl *V =
            variableOf(Return->getRetValue()->IgnoreParenImpCasts());
        V && api::mentions(V->getName(), "ok success valid found"))
      return "!= 0";
    if (const FunctionDecl *Callee =
            directCalleeOf(Return->getRetValue()->IgnoreParenCasts());
        Callee && Callee->hasBody(Callee) && Depth < 4)
      return successCondition(*Callee, Depth + 1);
    if (Return->getRetValue()->isKnownToHaveBooleanValue())
      return "!= 0";
  }
  return "== 0";
}

/// Returns the value of api::Function::Assertions. Reads the source text, since
/// a disabled assertion leaves nothing in the AST.
std::vector<std::string> leadingAssertions(const FunctionDecl &F) {
  const ASTContext &Context = F.getASTContext();
  const StringRef Body = Lexer::getSourceText(
      CharSourceRange::getTokenRange(F.getBody()->getSourceRange()),
      Context.getSourceManager(), Context.getLangOpts());
  std::vector<std::string> Conditions;
  for (const StringRef Statement : llvm::split(Body.substr(1), ";")) {
    auto [Macro, Condition] = Statement.trim().split('(');
    if (!Macro.contains_insensitive("assert") || Macro.rtrim().contains(' ') ||
        !Condition.consume_back(")"))
      break;
    Conditions.push_back(llvm::json::fixUTF8(Condition));
  }
  return Conditions;
}

} // namespace

std::string recordName(const RecordDecl &Record) {
  const TypedefNameDecl *Typedef = Record.getTypedefNameForAnonDecl();
  return Typedef ? Typedef->getNameAsString() : Record.getName().str();
}

void collectBodyFacts(const FunctionDecl &Definition, api::Function &Facts) {
  BodyScanner(Definition, Facts).scan(Definition.getBody());
  Facts.DataSignature = dataSignature(Definition.getType());
  Facts.Assertions = leadingAssertions(Definition);
  if (Definition.getReturnType()->isScalarType())
    Facts.Success = successCondition(Definition);
}

} // namespace transver
