//===- Firing.cpp - Instantiating a transition at a site ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/write/Firing.h"
#include "automaton/CParser.h"
#include "automaton/Lexer.h"
#include "automaton/print/Print.h"
#include "output/Boilerplate.h"
#include "weave/ghost/ElementSets.h"
#include "weave/unit/SiteText.h"
#include "weave/write/Monitor.h"
#include "weave/write/Templates.h"
#include "llvm/ADT/StringSwitch.h"

using namespace clang;

namespace transver {

namespace {

/// Returns the type to cast \p E to, where \p E is a pointer argument or the
/// result of an indirect call. This is its type in the declarations of the
/// possible callees that the automaton names, which can differ from its type in
/// the function pointer. Returns a null type if no cast is needed or the
/// declarations disagree.
QualType typeAsCalled(const Alternative &Alt, const Expr *E,
                      ASTContext &Context) {
  const CallExpr *Call = Alt.GuardedCall;
  if (!Call || !E->getType()->isPointerType())
    return {};
  const Expr *Bare = E->IgnoreParenImpCasts();
  bool IsResult = Bare == Call;
  unsigned Index = 0;
  while (!IsResult && Index < Call->getNumArgs() &&
         Call->getArg(Index)->IgnoreParenImpCasts() != Bare)
    ++Index;
  QualType Expected;
  for (StringRef Name : Alt.Guards) {
    const FunctionDecl *Latest = functionNamed(Name, Context),
                       *F = Latest ? Latest->getFirstDecl() : nullptr;
    if (!F || (!IsResult && Index >= F->getNumParams()))
      return {};
    QualType Type =
        IsResult ? F->getReturnType() : F->getParamDecl(Index)->getType();
    // The typedef names of a later declaration may not exist at the call.
    if (F->getLocation().isValid() &&
        Context.getSourceManager().isBeforeInTranslationUnit(Call->getExprLoc(),
                                                             F->getLocation()))
      Type = Type.getCanonicalType();
    if (tagless(Type))
      return {};
    if (!Expected.isNull() && !Context.hasSameUnqualifiedType(Expected, Type))
      return {};
    Expected = Type.getUnqualifiedType();
  }
  return Expected.isNull() ||
                 Context.hasSameUnqualifiedType(Expected, E->getType())
             ? QualType()
             : Expected;
}

Code captureText(Firing &F, unsigned Number) {
  const Binding B = F.bound(Number);
  if (B.Variable)
    return F.pass(F.Program.nameOf(B.Variable), B.Variable->getType());
  if (!B.E)
    return F.problem("'$" + Twine(Number) + "' is not bound here");
  const Code Value = F.pass(F.operand(B.E), writtenType(B.E, B.E->getType()));
  const QualType Type = typeAsCalled(*F.Alt, B.E, F.Context);
  return Type.isNull() || !isVisibleAtFileScope(Type)
             ? Value
             : c::parens(c::cast(declare(Type, "", F.Context), Value));
}

/// Translates \p Name, a variable of the automaton or of the program, to C. A
/// generated helper function receives a local variable of the program by
/// address, so that the variable is read inside the helper and not when the
/// arguments are evaluated.
Code variableText(Firing &F, StringRef Name) {
  if (const Code Definition = F.G.Deferred.lookup(Name); !Definition.empty())
    F.Unit.Shared.line(Definition);
  if (const auto Ghost = F.G.Locals.find(Name); Ghost != F.G.Locals.end())
    return Ghost->second;
  const VarDecl *V;
  Code Text = F.Program.lookupVariable(Name, V);
  if (Text.empty())
    return F.problem("'" + Name + "' does not name a visible variable");
  if (!V || !F.Helper)
    return Text;
  const QualType Type = V->getType();
  if (V->getStorageClass() == SC_Register || Type->isArrayType())
    return F.pass(Text,
                  Type->isArrayType() ? F.Context.getDecayedType(Type) : Type);
  return c::quote("(*$0)", F.pass(c::quote("&$0", Text),
                                  F.Context.getPointerType(Type.withConst())));
}

/// If \p E has the form `sizeof(*$n)`, returns its value as a literal, and
/// otherwise empty code. The size is computed from the type that the captured
/// operand has as written, since a call argument may have been converted to
/// `void *`.
Code pointeeSize(Firing &F, const CExpr &E) {
  if (!isPointeeSize(E))
    return {};
  const QualType T = typeOfCapture(E.Operands[0]->Operands[0]->Number,
                                   F.Alt->Bound, F.Context);
  if (T.isNull() || !T->isPointerType() || T->isVariablyModifiedType())
    return {};
  const QualType To = T->getPointeeType();
  return std::to_string(To->isIncompleteType() || To->isFunctionType()
                            ? 1
                            : F.Context.getTypeSizeInChars(To).getQuantity()) +
         "u";
}

/// Returns the C integer type to which the captured operand \p B is converted
/// when it is looked up in an automaton's `set<int>`. Returns an empty string
/// if \p B is not an integer of at most 64 bits.
StringRef elementType(const Binding &B, const ASTContext &Context) {
  QualType Type = B.Variable ? B.Variable->getType()
                  : B.E      ? B.E->getType()
                             : QualType();
  constexpr unsigned Width = 64;
  if (Type.isNull() || !Type->isIntegralOrEnumerationType() ||
      Context.getIntWidth(Type) > Width)
    return {};
  return Type->isUnsignedIntegerOrEnumerationType() ? "unsigned long long"
                                                    : "long long";
}

/// Translates \p Place, an element `set[e]` of an automaton's set variable, to
/// C. The result tests for membership if \p Put is null, and otherwise performs
/// the assignment `set[e] = Put`.
Code elementText(Firing &F, const CExpr &Place, const CExpr *Put) {
  ElementSets &Sets = *F.Unit.Elements;
  const CExpr &Which = *Place.Operands[0];
  const bool IsCapture = Which.K == CExpr::Kind::Capture;
  const Binding B = IsCapture && Which.Number < F.Alt->Bound.size()
                        ? F.Alt->Bound[Which.Number]
                        : Binding();
  const std::string Known =
      Which.K == CExpr::Kind::String   ? unescape(withoutQuotes(Which.Text))
      : Which.K == CExpr::Kind::Number ? Which.Text
                                       : Sets.element(B, Place.HoldsStrings);
  if (!Known.empty()) {
    const Code Flag = Sets.flag(F.S.Automaton, Place.Text, Known);
    return Put ? c::assign(Flag, Put->Text) : Flag;
  }
  if (Put && Put->Text == "1")
    return F.problem("the element added to the set '" + Place.Text +
                     "' is not a compile-time constant");
  const StringRef Type = IsCapture ? elementType(B, F.Context) : "long long";
  if (Type.empty() || Place.HoldsStrings)
    return F.problem("an element of the set '" + Place.Text +
                     "' is not bound here");
  const Code Function =
      Sets.function(F.S.Automaton, Place.Text, Put ? "remove" : "has", Type);
  return c::call(Function, c::cast(Type, c::parens(F.expression(Which))));
}

bool changesElement(const CExpr &E) {
  return E.K == CExpr::Kind::Binary &&
         E.Operands[0]->K == CExpr::Kind::Element &&
         isAssignmentOperator(E.Text);
}

Code blockText(Firing &F, const CExpr &Call) {
  const StringRef Keyword = Call.Operands[0]->Text;
  const auto Expand =
      llvm::StringSwitch<Code (*)(Firing &, const CExpr &)>(Keyword)
#define BLOCK(WORD, ...) .Case(#WORD, expand##WORD)
#include "automaton/BuildingBlocks.def"
          .Default(nullptr);
  return Expand ? Expand(F, Call)
                : F.problem("the building block '" + Keyword +
                            "' cannot be used here");
}

/// Returns the C code for the automaton expression \p E if its top-level node
/// needs translation, as a capture or a built-in function does. Returns
/// std::nullopt if that node is already plain C.
std::optional<Code> substitute(Firing &F, const CExpr &E) {
  if (F.Template && dependsOnSite(E, F.G))
    return F.Template->holeFor(&E);
  if (const Local *Key = F.G.Monitor ? F.G.Monitor->Key : nullptr;
      Key && E.K == CExpr::Kind::Name && E.Text == Key->Name)
    return emitKeyUse(F, E);
  switch (E.K) {
  case CExpr::Kind::Binary:
    if (changesElement(E))
      return c::parens(F.effect(E));
    return {};
  case CExpr::Kind::Prefix:
    if (Code Size = pointeeSize(F, E); !Size.empty())
      return Size;
    return {};
  case CExpr::Kind::Element:
    return elementText(F, E, nullptr);
  case CExpr::Kind::Empty:
    return c::call(
        F.Unit.Elements->function(F.S.Automaton, E.Text, "empty", ""));
  case CExpr::Kind::Capture:
    return captureText(F, E.Number);
  case CExpr::Kind::Name:
  case CExpr::Kind::Call: {
    const bool HadProblem = !F.Problem.empty();
    const Code Text =
        E.K == CExpr::Kind::Name ? variableText(F, E.Text) : blockText(F, E);
    if (!HadProblem && !F.Problem.empty() && !F.Culprit)
      F.Culprit = &E;
    return Text;
  }
  default:
    return {};
  }
}

} // namespace

Code Firing::expression(const CExpr &E) {
  if (std::optional<Code> Whole = substitute(*this, E))
    return *Whole;
  // Let printExpr() handle operator precedence.
  Codes Parts;
  llvm::SmallString<64> Between;
  llvm::raw_svector_ostream OS(Between);
  printExpr(OS, E, [&](const CExpr &Part) {
    const std::optional<Code> Own =
        &Part == &E ? std::nullopt : substitute(*this, Part);
    if (Own) {
      Parts.append({Between.str(), *Own});
      Between.clear();
    }
    return Own.has_value();
  });
  Parts.push_back(Between.str());
  return c::paste(Parts);
}

Code Firing::effect(const CExpr &E) {
  return changesElement(E)
             ? elementText(*this, *E.Operands[0], E.Operands[1].get())
             : expression(E);
}

Binding Firing::bound(unsigned Number) const {
  if (Number >= Alt->Bound.size())
    return {};
  Binding B = Alt->Bound[Number];
  if (Number == 0 && S.E->Op.K == Operation::Kind::Declare)
    B.Variable = S.E->Op.Var;
  return B;
}

Code Firing::pass(const Code &Value, QualType Type) {
  return Helper ? Helper->pass(Value, Type, *this) : Value;
}

Code Firing::where() {
  return !Unit.isNative() && !Unit.Opts.NamesViolations ? Code()
         : Template       ? Template->holeFor(nullptr)
         : !Where.empty() ? Where
         : Shape          ? ShapeHoles::place()
         : Unit.isNative()
             ? c::literal(describeSite(S, Program.F, Unit))
             : c::call(ViolationMacro, nameViolation(S, Program.F, Unit));
}

Code Firing::problem(const Twine &Reason) {
  if (Problem.empty())
    Problem = Reason.str();
  return {};
}

Code HelperCall::pass(const Code &Argument, QualType Type, Firing &F) {
  std::string Text = Argument.str();
  for (const auto &[Known, Name] : Passed)
    if (Known == Text)
      return Name;
  constexpr unsigned Letters = 26;
  std::string Name(1, char('a' + Passed.size() % Letters));
  if (Passed.size() >= Letters)
    Name += std::to_string(Passed.size());
  if (Type->isPointerType() && !isVisibleAtFileScope(Type))
    Type =
        F.Context.getPointerType(F.Context.VoidTy.withConst().withVolatile());
  // Without the program's typedefs, the helper can join the support code.
  if (F.Unit.isForReader() && Type->isBuiltinType())
    Type = Type.getCanonicalType();
  if (!isVisibleAtFileScope(Type))
    F.problem("the type of an operand cannot be spelled at file scope");
  add(F.Unit.Fresh.renamed(declare(Type, Name, F.Context)), Argument);
  return Passed.emplace_back(std::move(Text), Name).second;
}

void HelperCall::add(const Code &Parameter, const Code &Argument) {
  Parameters.push_back(Parameter);
  Arguments.push_back(Argument);
}

Code HelperCall::finish(const Code &Body, Helpers &Shared,
                        const Code &ResultType) const {
  return c::call(
      Shared.function(Stem, ResultType, c::list(Parameters), c::braces(Body)),
      Arguments);
}

} // namespace transver
