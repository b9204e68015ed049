//===- Rewrite.cpp - Printing a slice -------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/slice/Rewrite.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "support/source/Ranges.h"

using namespace clang;

namespace transver::slice {

namespace {

/// Renames the program's definitions of library functions. Once they are
/// sliced, compilers and verifiers must not assume their usual meaning.
class LibraryRenamer : public Visitor {
public:
  LibraryRenamer(LoweredUnit &Unit, Program &P) : Unit(Unit) {
    for (const FunctionDecl *F : P.Definitions)
      if (P.roleOf(*F) == Role::Ordinary &&
          (!F->isInlined() || !F->isExternallyVisible()) &&
          (F->getIdentifier()->getBuiltinID() || isNamed(F->getName())) &&
          llvm::none_of(F->redecls(), [](const FunctionDecl *Each) {
            return Each->isImplicit() && !Each->getBuiltinID();
          }))
        NewNames[F->getCanonicalDecl()] =
            Unit.Fresh.fresh(("own_" + F->getName()).str());
    if (!NewNames.empty())
      TraverseDecl(Unit.Context.getTranslationUnitDecl());
  }
  bool VisitFunctionDecl(FunctionDecl *F) override {
    return rename(*F, F->getLocation());
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    return rename(*E->getDecl(), E->getLocation());
  }
  bool VisitStmt(Stmt *S) override {
    if (const auto *Name = dyn_cast<PredefinedExpr>(S))
      Unit.Edits.replace(
          Unit.Tokens.rangeOf(Name->getLocation()),
          ("\"" + Name->getFunctionName()->getBytes() + "\"").str());
    return true;
  }
  StringRef nameOf(const NamedDecl &D) const {
    const auto Found = NewNames.find(D.getCanonicalDecl());
    return Found == NewNames.end() ? D.getName() : Found->second;
  }

private:
  bool rename(const NamedDecl &D, SourceLocation At) {
    if (NewNames.count(D.getCanonicalDecl()))
      Unit.Edits.replace(Unit.Tokens.rangeOf(At), nameOf(D));
    return true;
  }

  LoweredUnit &Unit;
  llvm::DenseMap<const Decl *, std::string> NewNames;
};

class SliceWriter {
public:
  SliceWriter(LoweredUnit &Unit, Program &P, const Relevance &Slice)
      : Unit(Unit), P(P), Slice(Slice), Range(Unit.Tokens), Renamer(Unit, P) {}

  void rewrite(const FunctionDecl &F);

private:
  /// Edits \p E, whose value is needed.
  void keepValue(const Expr *E);
  /// Edits the operands of \p E, whose own operation is kept.
  void keepOperation(const Expr *E);
  void keepArguments(const CallExpr &Call);
  void keepCondition(const Expr *E);
  /// Returns the kept parts of \p E as an expression; empty if there are none.
  Code effectsOf(const Expr *E);
  /// Replaces \p E by its kept parts, followed by \p Value.
  void substitute(const Expr *E, const Code &Value);
  /// Edits \p E, whose value is irrelevant but syntactically required.
  void discard(const Expr *E, bool IsNonNull = false);

  /// Edits the parts of \p S. Returns false if the statement can be deleted.
  bool rewrite(const Stmt *S);
  bool rewriteChild(const Stmt *S, const Code &IfDeleted);
  bool rewriteBranch(const Stmt *S);
  void rewriteVariable(const VarDecl &V);

  bool hasExactValue(const Expr *E);
  bool containsKept(const Stmt *S) const;
  Code dispatch(const Program::Callees &To);
  Code anyValue(QualType T);
  Code zeroOf(QualType T, const Expr *Like = nullptr);
  Code tokensOf(const Stmt *S) { return c::tokens(Range.of(S)); }

  LoweredUnit &Unit;
  Program &P;
  const Relevance &Slice;
  Ranges Range;
  LibraryRenamer Renamer;
  llvm::StringSet<> DeclaredInputs;
  /// Maps the body of each generated dispatcher to its name.
  llvm::StringMap<std::string> Dispatchers;

  const FunctionDecl *Function = nullptr;
  llvm::DenseSet<const Stmt *> JumpTargets;
};

} // namespace

Code SliceWriter::anyValue(QualType T) {
  const StringRef Name = P.inputFor(T);
  assert(!Name.empty() && "no input function has this type");
  if (DeclaredInputs.insert(Name).second)
    Unit.Prologue.push_back(prototype(Name, bare(T, P.Context),
                                      P.Context.VoidTy, Unit.Fresh, P.Context));
  return c::call(Name);
}

Code SliceWriter::zeroOf(QualType T, const Expr *Like) {
  T = bare(T, P.Context)->isScalarType() ? bare(T, P.Context) : T;
  if (T == P.Context.IntTy)
    return "0";
  if (T->isPointerType())
    return "(void *)0";
  if (T->isScalarType() || T->isVoidType())
    return c::cast(T->isVoidType() ? "void" : typeName(T, P.Context), "0");
  // A variable may hide the name of a typedef, but not a tag.
  if (T->isRecordType() && T->getAsRecordDecl()->getIdentifier())
    T = T.getCanonicalType();
  else if (Like && (!isNameable(T) || !T->isUnionType()))
    return c::quote("(__typeof__($0)){}", Unit.Fresh.text(Range.of(Like)));
  return c::quote("($0){}", declare(T, "", P.Context));
}

bool SliceWriter::containsKept(const Stmt *S) const {
  return anyIn(S, [&](const Stmt *Each) { return Slice.keeps(Each); });
}

/// Returns true if the slice can compute \p E from the values of its operands.
bool SliceWriter::hasExactValue(const Expr *E) {
  if (!P.IsAbstract)
    return true;
  if (!P.isScalar(E))
    return false;
  if (const VarDecl *V = namedVariable(E))
    return Slice.keeps(V);
  if (const auto *Call = dyn_cast<CallExpr>(E))
    if (const FunctionDecl * F; Call->getDirectCallee()->hasBody(F))
      return Slice.keeps(E) && Slice.keepsResult(F);
  return Slice.keeps(E) || !(targetOf(E) || isa<CallExpr, StmtExpr>(E));
}

void SliceWriter::keepValue(const Expr *E) {
  E = E->IgnoreParens();
  if (hasExactValue(E))
    keepOperation(E);
  else if (const auto *List = dyn_cast<InitListExpr>(E))
    llvm::for_each(List->inits(), [&](const Expr *Each) { keepValue(Each); });
  else
    substitute(E, anyValue(E->getType()));
}

void SliceWriter::keepOperation(const Expr *E) {
  const auto Operands = operandsOf(E, P.Context);
  const auto *B = dyn_cast<BinaryOperator>(E);
  if (const auto *Call = dyn_cast<CallExpr>(E); Call && !Operands.empty())
    return keepArguments(*Call);
  if (const auto *Block = dyn_cast<StmtExpr>(E)) {
    for (const Stmt *Child : Block->getSubStmt()->body())
      if (Child == resultOf(*Block))
        keepValue(cast<Expr>(Child));
      else
        rewriteChild(Child, "");
    if (!resultOf(*Block))
      Unit.Edits.replace(Range.of(E), c::quote("((void)$0)", tokensOf(E)));
    return;
  }
  for (const Expr *Operand : Operands) {
    if (B && B->isCommaOp() && Operand == B->getLHS())
      substitute(Operand, "(void)0");
    else if (!P.IsAbstract || Operand != targetOf(E))
      keepValue(Operand);
  }
}

void SliceWriter::keepArguments(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  if (!F)
    keepValue(Call.getCallee());
  const bool IsNonNull = !F || llvm::any_of(F->redecls(), [](const auto *Each) {
    return Each->template hasAttr<NonNullAttr>();
  });
  for (unsigned I = 0; I < Call.getNumArgs(); ++I) {
    const Expr *Argument = Call.getArg(I);
    if (!Slice.keepsArgument(Argument))
      discard(Argument, IsNonNull);
    else if (!P.IsAbstract || !P.inputFor(Argument->getType()).empty())
      keepValue(Argument);
    else if (const FunctionDecl * Definition; F->hasBody(Definition))
      substitute(Argument, anyValue(Definition->getParamDecl(I)->getType()));
    else // The argument of an assumption must not become false.
      discard(Argument, /*IsNonNull=*/true);
  }
}

void SliceWriter::keepCondition(const Expr *E) {
  // Arithmetic on arbitrary values would only burden the verifier.
  const auto IsExact = [&](const Stmt *S) {
    const auto *Part = dyn_cast<Expr>(S);
    return Part && (isa<CallExpr>(S) || namedVariable(Part)) &&
           hasExactValue(Part);
  };
  if (!P.IsAbstract || (P.isScalar(E->IgnoreParens()) &&
                        (E->isEvaluatable(P.Context) || anyIn(E, IsExact))))
    keepValue(E);
  else
    substitute(E, anyValue(P.Context.IntTy));
}

/// Returns a call of a generated function that calls any of \p To.
Code SliceWriter::dispatch(const Program::Callees &To) {
  const Code Choice = anyValue(P.Context.IntTy);
  Codes Cases;
  for (const FunctionDecl *F : To.MayCallBack ? P.Callbacks : To.Defined) {
    if (!Slice.keepsEffects(F))
      continue;
    Codes Arguments;
    for (const ParmVarDecl *Parameter : F->parameters())
      Arguments.push_back(Slice.keeps(Parameter)
                              ? anyValue(Parameter->getType())
                              : zeroOf(Parameter->getType()));
    Cases.append({Choice, c::call(Renamer.nameOf(*F), Arguments)});
  }
  if (Cases.empty())
    return {};
  Code Body = c::braces(c::cases(Cases));
  if (To.MayCallBack)
    Body = c::statements("{ while ($0) $1 }", Choice, Body);
  std::string &Name = Dispatchers[Body.str()];
  if (Name.empty()) {
    Name = Unit.Fresh.fresh("indirect_call");
    Unit.Prologue.push_back(c::statements("static void $0(void);", Name));
    Unit.Epilogue.push_back(
        c::statements("static void $0(void) $1", Name, Body));
  }
  return c::call(Name);
}

Code SliceWriter::effectsOf(const Expr *E) {
  E = E->IgnoreParens();
  const auto Operands = operandsOf(E, P.Context);
  Code Last;
  if (Slice.keeps(E)) {
    const auto *Call = dyn_cast<CallExpr>(E);
    if (const auto *Block = dyn_cast<StmtExpr>(E)) {
      rewrite(Block->getSubStmt());
      return tokensOf(E);
    }
    if (P.IsAbstract && Call && P.roleOf(*Call) == Role::Ordinary &&
        (!Call->getDirectCallee() || P.calleesOf(*Call).MayCallBack)) {
      Last = dispatch(P.calleesOf(*Call));
    } else if (P.IsAbstract && !Call && !P.isScalar(E)) {
      // The right side of this compound assignment has an unsupported type.
      Last = c::assign(tokensOf(targetOf(E)), anyValue(E->getType()));
    } else {
      keepOperation(E);
      return tokensOf(E);
    }
  }
  if (isShortCircuit(E)) {
    Code Then = effectsOf(Operands[1]);
    Code Else = Operands.size() > 2 ? effectsOf(Operands[2]) : Code();
    if (Then.empty() && Else.empty())
      return effectsOf(Operands[0]);
    const auto *B = dyn_cast<BinaryOperator>(E);
    if (B ? B->getOpcode() == BO_LOr : Operands.size() == 2)
      std::swap(Then, Else);
    keepCondition(Operands[0]);
    return c::quote("($0) ? (void)($1) : (void)($2)", tokensOf(Operands[0]),
                    Then.empty() ? "0" : Then, Else.empty() ? "0" : Else);
  }
  Codes Parts;
  for (const Expr *Operand : Operands)
    if (Code Part = effectsOf(Operand); !Part.empty())
      Parts.push_back(Part);
  if (!Last.empty())
    Parts.push_back(Last);
  return Parts.empty() ? Code() : c::list(Parts);
}

void SliceWriter::substitute(const Expr *E, const Code &Value) {
  const Code Effects = effectsOf(E);
  Unit.Edits.replace(Range.of(E), Effects.empty()
                                      ? Value
                                      : c::quote("($0, $1)", Effects, Value));
}

void SliceWriter::discard(const Expr *E, bool IsNonNull) {
  if (isa<InitListExpr>(E)) {
    for (const Expr *Element : operandsOf(E, P.Context))
      discard(Element);
    return;
  }
  if (isa<ImplicitValueInitExpr, StringLiteral, PredefinedExpr>(
          E->IgnoreParenCasts()) ||
      (E->getType()->isArithmeticType() && !containsKept(E) &&
       E->isEvaluatable(P.Context)))
    return;
  substitute(E, IsNonNull && E->getType()->isPointerType()
                    ? "(void *)\"\""
                    : zeroOf(E->getType(), E));
}

void SliceWriter::rewriteVariable(const VarDecl &V) {
  for (const Expr *Size : arraySizesOf(V)) {
    if (Slice.keepsArraySizes(&V))
      keepValue(Size);
    else
      substitute(Size, "1");
  }
  const Expr *Init = V.getInit();
  if (!Init || !V.hasLocalStorage())
    return;
  // The compiler may fold such a variable into other constants.
  if (!Slice.keepsInitializer(&V) && V.getType().isConstant(P.Context) &&
      !containsKept(Init) &&
      Init->isConstantInitializer(P.Context, /*ForRef=*/false))
    return;
  if (Slice.keepsInitializer(&V))
    keepValue(Init);
  else if (V.getType()->getContainedAutoType() && V.getType()->isPointerType())
    substitute(Init, c::quote("(__typeof__(&*($0)))0",
                              Unit.Fresh.text(Range.of(Init))));
  else
    discard(Init);
}

bool SliceWriter::rewriteChild(const Stmt *S, const Code &IfDeleted) {
  if (!S || rewrite(S))
    return S;
  const Stmt *Inner = S->stripLabelLikeStatements();
  // The empty statement of a label at the end of a block has no token.
  if (!isa<DeclStmt>(Inner) && !isa<NullStmt>(S))
    Unit.Edits.replace(Range.ofStatement(S), IfDeleted);
  return false;
}

bool SliceWriter::rewriteBranch(const Stmt *S) {
  const Expr *Condition = conditionOf(S);
  const auto *For = dyn_cast<ForStmt>(S);
  bool Remains = Slice.keeps(S) || containsKept(Condition);
  if (Condition && !Slice.keeps(S))
    substitute(Condition, "0");
  else if (isa<SwitchStmt>(S))
    keepValue(Condition);
  else if (Condition)
    keepCondition(Condition);
  else if (!Slice.keeps(S))
    Unit.Edits.insertAfter(For->getInit()
                               ? Range.ofStatement(For->getInit()).End - 1
                               : Unit.Tokens.indexOf(For->getLParenLoc()) + 1,
                           "0");
  for (const Stmt *Child : S->children()) {
    if (!Child || Child == Condition)
      continue;
    if (!For || Child == For->getBody())
      Remains |= rewriteChild(Child, "{}");
    else if (rewrite(Child))
      Remains = true;
    else if (isa<Expr>(Child))
      Unit.Edits.replace(Range.of(Child), "");
  }
  return Remains;
}

bool SliceWriter::rewrite(const Stmt *S) {
  if (isBranch(S))
    return rewriteBranch(S);
  if (const auto *E = dyn_cast<Expr>(S)) {
    const Code Effects = effectsOf(E);
    if (!Effects.empty())
      Unit.Edits.replace(Range.of(E), Effects);
    return !Effects.empty();
  }
  bool Remains = Slice.keeps(S);
  if (isa<CompoundStmt>(S)) {
    for (const Stmt *Child : S->children())
      Remains |= rewriteChild(Child, "");
  } else if (isa<LabelStmt, SwitchCase>(S)) {
    Remains = rewriteChild(labeledStmt(S), ";") || JumpTargets.count(S);
  } else if (isa<DeclStmt>(S)) {
    for (const VarDecl *V : variablesDeclaredBy(S))
      rewriteVariable(*V);
    Remains = containsKept(S);
  } else if (const auto *Return = dyn_cast<ReturnStmt>(S)) {
    const Expr *Value = Return->getRetValue();
    if (Value && Slice.keepsResult(Function))
      keepValue(Value);
    else if (Value)
      discard(Value, Function->hasAttr<ReturnsNonNullAttr>());
    const Stmt *Last = Function->getBody();
    while (isa_and_nonnull<CompoundStmt, LabelStmt>(Last))
      Last = isa<LabelStmt>(Last) ? labeledStmt(Last)
                                  : cast<CompoundStmt>(Last)->body_back();
    Remains |= Value && S == Last;
  } else if (isa<AsmStmt>(S)) {
    Codes Effects;
    for (const Stmt *Operand : S->children()) {
      if (Remains)
        keepValue(cast<Expr>(Operand));
      else if (containsKept(Operand))
        Effects.push_back(effectsOf(cast<Expr>(Operand)));
    }
    if (!Effects.empty())
      Unit.Edits.replace(Range.of(S), c::list(Effects));
    Remains |= !Effects.empty();
  }
  return Remains;
}

void SliceWriter::rewrite(const FunctionDecl &F) {
  Function = &F;
  // A compiler would delete the call of a pure function whose result the slice
  // no longer uses, together with the checks in it.
  for (const FunctionDecl *Each : F.redecls())
    for (const Attr *A : Each->attrs())
      if (isa<PureAttr, ConstAttr>(A) && !A->isImplicit() &&
          !A->isInherited() && Slice.keepsEffects(&F))
        Unit.Edits.replace(Unit.Tokens.rangeOf(A->getRange()), "");
  JumpTargets.clear();
  forEachIn(F.getBody(), [&](const Stmt *S) {
    // A local label must be defined even if it is not used.
    if (const auto *Label = dyn_cast<LabelStmt>(S))
      if (Label->getDecl()->isGnuLocal() ||
          P.AddressTakenLabels.count(Label->getDecl()))
        JumpTargets.insert(S);
    if (const auto *Goto = dyn_cast<GotoStmt>(S); Goto && Slice.keeps(S))
      JumpTargets.insert(Goto->getLabel()->getStmt());
    if (const auto *Switch = dyn_cast<SwitchStmt>(S); Switch && Slice.keeps(S))
      for (const SwitchCase *Case = Switch->getSwitchCaseList(); Case;
           Case = Case->getNextSwitchCase())
        JumpTargets.insert(Case);
  });
  rewrite(F.getBody());
  Range.forget();
}

void rewriteAsSlice(LoweredUnit &Unit, Program &P, const Relevance &Slice) {
  SliceWriter Writer(Unit, P, Slice);
  for (const FunctionDecl *F : P.Definitions)
    Writer.rewrite(*F);
}

/// \p IsSkipping tells whether \p S is an argument of a removed call.
static void markRemovedCalls(const Stmt *S, bool IsSkipping, LoweredUnit &Unit,
                             const Relevance &Slice) {
  const auto *Call = dyn_cast<CallExpr>(S);
  const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
  const bool Toggles = Call && !(F && F->getBuiltinID() && !F->hasBody()) &&
                       Slice.keeps(Call) == IsSkipping;
  for (const Stmt *Child : S->children())
    if (Child)
      markRemovedCalls(Child, IsSkipping != Toggles, Unit, Slice);
  if (!Toggles)
    return;
  const int Change = IsSkipping ? -1 : 1;
  Unit.Edits.replace(
      Unit.rangeOf(*Call),
      c::quote(Call->getType()->isVoidType()
                   ? "($0($1), $2, $0($3))"
                   : "({ $0($1); __auto_type $4 = $2; $0($3); $4; })",
               "__transver_skip_inputs", Change, c::tokens(Unit.rangeOf(*Call)),
               -Change, Unit.Fresh.fresh("result")));
}

void rewriteAsGuide(LoweredUnit &Unit, Program &P, const Relevance &Slice) {
  Unit.Prologue.push_back("extern void __transver_skip_inputs(int);");
  for (const FunctionDecl *F : P.Definitions)
    markRemovedCalls(F->getBody(), /*IsSkipping=*/false, Unit, Slice);
}

} // namespace transver::slice
