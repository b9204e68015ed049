//===- LowerCalls.cpp - Lowering calls ------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/LibraryCalls.h"
#include "passes/modular/Lowering.h"
#include "support/ast/Children.h"
#include "clang/Basic/Builtins.h"

using namespace clang;

namespace transver::modular {

bool maySkipOperand(const CallExpr &Call, const ASTContext &Context) {
  return Call.getBuiltinCallee() == Builtin::BI__builtin_fpclassify &&
         llvm::any_of(llvm::make_range(Call.arg_begin(), Call.arg_end() - 1),
                      [&](const Expr *A) { return runsCode(*A, Context); });
}

Value Lowering::lowerCall(const CallExpr &E) {
  const FunctionDecl *Named = E.getDirectCallee();
  if (E.isUnevaluatedBuiltinCall(Context) ||
      (Named && Named->getBuiltinID() == Builtin::BI__builtin_assume))
    return any(scalarOf(E.getType()));
  if (maySkipOperand(E, Context))
    giveUp(E);
  SmallVector<const Expr *> Operands(E.arguments());
  if (!Named)
    Operands.push_back(E.getCallee());
  else
    value(E.getCallee());
  const Values Arguments = values(E, Operands);
  const Target To = Calls.targetOf(E);
  Value Result = any(scalarOf(E.getType()));
  if (To.Is == Target::Defined)
    Result = callDefined(*To.Callee, Arguments);
  else if (To.Is == Target::Library)
    Result = callLibrary(E, Arguments);
  else
    clobber(Location::anywhere(Location::Reach::Everything));
  if (Named && (Named->isNoReturn() ||
                (To.Is == Target::Library && isProgramEnd(Named->getName()) &&
                 externalOf(*Named) == External::NoReturn)))
    add({Node::Stop});
  return Result;
}

/// Returns the value for the parameter `apart` of \p Callee.
std::string
Lowering::apartness(const Function &Callee,
                    llvm::function_ref<Location(const Location &)> Map) {
  std::vector<std::pair<Location, Location>> Needed;
  for (const auto &[A, B] : Callee.Face.Apart) {
    const Overlap Found = Known.overlap(Map(A), Map(B));
    if (Found == Overlap::Possible || (Found != Overlap::No && F.IsRecursive))
      return "0";
    if (Found == Overlap::UnlessApart)
      Needed.emplace_back(Map(A), Map(B));
  }
  llvm::append_range(Code.Apartness, Needed);
  return Needed.empty() ? "1" : Atom{*Code.Apart}.marker();
}

Value Lowering::callDefined(Function &Callee, const Values &Arguments) {
  const auto Map = [&](const Location &L) {
    const auto *Parameter = dyn_cast_or_null<ParmVarDecl>(L.Root);
    return Parameter
               ? rebase(L, Arguments[Parameter->getFunctionScopeIndex()].Target)
               : L;
  };
  const Interface Face = Callee.Face;
  Call Site{&Callee};
  std::map<unsigned, Linear> Forms;
  const bool HasBody = !llvm::is_contained(F.Component, &Callee);
  for (unsigned I = 0; I < Callee.Decl.getNumParams(); ++I) {
    Site.Arguments.push_back(
        convert(Arguments[I], scalarOf(Callee.Decl.getParamDecl(I)->getType()),
                true)
            .Text);
    if (HasBody && Callee.Code.Parameters[I] && Arguments[I].Form)
      Forms[*Callee.Code.Parameters[I]] = *Arguments[I].Form;
  }
  std::vector<unsigned> Targets;
  for (const Interface::Cell &Each : Face.Cells) {
    const Value Passed = read(Map(Each.Where), Each.Type);
    const std::optional<unsigned> Own =
        Passed.Form && Each.IsWritten ? placeOf(Map(Each.Where), Each.Type)
                                      : std::nullopt;
    if (HasBody && Passed.Form)
      Forms[Callee.Code.Cells[Site.Cells.size()]] = *Passed.Form;
    // The callee keeps two cells in two variables, even if they are one.
    const bool IsNew = Own && !llvm::is_contained(Targets, *Own);
    Site.Cells.push_back({Passed.Text, IsNew ? Own : std::nullopt});
    if (IsNew) {
      Targets.push_back(*Own);
      Place &Written = Code.Places[*Own];
      Written.IsAssigned = Written.IsStepped = true;
      Written.Weight += OpenLoops.empty() ? 2 : 6;
    }
  }
  Site.Apart = apartness(Callee, Map);
  const Scalar Type = scalarOf(Callee.Decl.getReturnType());
  if (Type)
    Site.Result = temporary(Type, Callee.Name + "_result");
  add({Node::Invoke, "", unsigned(Code.Calls.size())});
  Code.Calls.push_back(Site);
  for (const Location &Written : Face.Writes)
    clobber(Map(Written), Targets);
  for (size_t I = 0; HasBody && I < Callee.Code.Comparisons.size(); ++I) {
    constexpr size_t MaxComparisons = 400;
    const Comparison &Theirs = Callee.Code.Comparisons[I];
    std::optional<Linear> Own = Linear{{}, Theirs.Difference.Constant};
    for (const auto &[A, Factor] : Theirs.Difference.Factors)
      Own = Own && Forms.count(A.Place)
                ? std::optional(*Own + Forms[A.Place] * Factor)
                : std::nullopt;
    if (Own && !Own->Factors.empty() &&
        Code.Comparisons.size() < MaxComparisons)
      Code.Comparisons.push_back({*Own, Theirs.IsEquation, OpenLoops, false});
  }
  return Type ? valueOf(*Site.Result) : Value();
}

/// Returns the name under which the table describes the arguments of \p Call. A
/// fortified variant has others.
static StringRef plainNameOf(const CallExpr &Call) {
  StringRef Name = Call.getDirectCallee()->getName();
  (void)(Name.consume_front("__builtin_") || Name.consume_front("__isoc99_"));
  return Name;
}

Value Lowering::libraryResult(const CallExpr &E, const Values &Arguments) {
  const Scalar Type = scalarOf(E.getType());
  const StringRef Name = plainNameOf(E);
  const auto Is = [&](Trait T) { return hasExactly(Name, T); };
  const auto Has = [&](unsigned I) {
    return I < Arguments.size() && Arguments[I].Type;
  };
  if (E.getBuiltinCallee() == Builtin::BI__builtin_expect)
    return Arguments[0];
  if (!Type)
    return {};
  const Value Result =
      save(Is(Trait::ReturnsNextByte) ? between(-1, 255, Type) : any(Type),
           (Name + "_result").str());
  const auto Ensure = [&](const std::string &Condition) {
    add({Node::Assume, Condition, unsigned(Code.Assumptions.size())});
    Code.Assumptions.push_back({*Result.Form, {}, {}, false});
  };
  const std::string &Own = Result.Text;
  if (Is(Trait::MeasuresString) || Is(Trait::MeasuresWideString))
    Ensure("(u64)" + Own + " <= MAX_SIZE");
  if ((Is(Trait::ReturnsAtMostArg3) || Is(Trait::CountsAtMostArg3)) && Has(2) &&
      (!Is(Trait::TakesMessageFlags) || (Has(3) && Arguments[3].Constant == 0)))
    Ensure((Type.IsSigned || Is(Trait::CountsAtMostArg3)
                ? "(" + Scalar{Type.Bits, true}.name().str() + ")" + Own +
                      " < 0 || "
                : "") +
           "(u64)" + Own + " <= (u64)" + Arguments[2].operand());
  if ((Is(Trait::SearchesString) || Is(Trait::SearchesArray) ||
       Is(Trait::FindsCharacter)) &&
      Type.Stride && Has(0))
    Ensure(Own + " == 0 || (" + Arguments[0].operand() + " <= " + Own + " && " +
           Own + " <= MAX_ADDRESS)");
  return Result;
}

/// Adds the effect of \p E on the input that is left, if it only reads it.
bool Lowering::consumesInput(const CallExpr &E, const Values &Arguments,
                             const Value &Result) {
  const auto Is = [&](Trait T) { return hasExactly(plainNameOf(E), T); };
  if (!Result.Type || Is(Trait::TakesMessageFlags) || Is(Trait::ParsesOption) ||
      Is(Trait::ReturnsNextOption) ||
      !(Is(Trait::ReturnsNextByte) || Is(Trait::ConsumesInputUnlessEOF) ||
        Is(Trait::ConsumesInputIfPositive)))
    return false;
  std::string Succeeds =
      Result.Text + (Is(Trait::ReturnsNextByte) ? " >= 0" : " > 0");
  // fgets() reads nothing if the buffer only holds the terminator.
  if (Result.Type.Stride)
    Succeeds += " && " + (Arguments.size() > 1 && Arguments[1].Type
                              ? Arguments[1].operand() + " > 1"
                              : "0");
  Location Input = Location::of(*P.Input);
  Input.Size = 8;
  const Value Left = read(Input, scalarOf(P.Input->getType()));
  add({Node::If, Succeeds});
  if (Left.Form) {
    assume(Left.Text + " > 0", Left);
    Code.Places[Left.Form->Factors.begin()->first.Place].Weight += 20;
  }
  store({Input, {}}, arithmetic(BO_Sub, Left, number(1, Left.Type), Left.Type));
  add({Node::End});
  return true;
}

/// Returns true if the stream of the output function \p Call may have a buffer in the program.
static bool mayWriteToMemory(const CallExpr &Call) {
  return llvm::any_of(Call.arguments(), [](const Expr *Argument) {
    const auto *Named = declOf<VarDecl>(Argument->IgnoreParenImpCasts());
    return Argument->getType()->isPointerType() &&
           Argument->getType()->getPointeeType()->isRecordType() &&
           !(Named && Named->hasExternalStorage() &&
             Named->getASTContext().getSourceManager().isInSystemHeader(
                 Named->getLocation()));
  });
}

Value Lowering::callLibrary(const CallExpr &E, const Values &Arguments) {
  using Reach = Location::Reach;
  const FunctionDecl &Callee = *E.getDirectCallee();
  if ((has(Callee, Trait::Assumes) ||
       Callee.getName() == "__VERIFIER_assume") &&
      Arguments.size() == 1 && Arguments[0].Type) {
    add({Node::If, "!" + Arguments[0].operand()});
    add({Node::Stop});
    add({Node::End});
    return any(scalarOf(E.getType()));
  }
  if (hasExactly(plainNameOf(E), Trait::AccessesEachPointer) &&
      Arguments.size() < 3)
    for (const Value &Each : Arguments)
      if (Each.Type.Stride)
        dereference(Each, /*IsAccessed=*/true);
  const Value Result = libraryResult(E, Arguments);
  const External Effect = effectOfLibraryCall(E);
  const bool IsConstant = Callee.getBuiltinID() &&
                          Context.BuiltinInfo.isConst(Callee.getBuiltinID());
  if ((Effect == External::Stateful || Effect == External::Jumps) &&
      !IsConstant) {
    clobber(Location::anywhere(consumesInput(E, Arguments, Result)
                                   ? Reach::Shared
                                   : Reach::Everything));
    for (const Value &Each : Arguments)
      if (Each.Target.Root)
        clobber(Each.Target.whole());
    return Result;
  }
  if (Effect == External::Output && (P.LendsBuffers || mayWriteToMemory(E)))
    clobber(Location());
  else if (Effect == External::Output)
    F.WritesStandardStream = true;
  if (!IsConstant && Effect != External::Fresh && Effect != External::Fills &&
      !has(Callee, Trait::MeasuresString) &&
      !has(Callee, Trait::ReturnsErrnoAddress)) {
    Location Errno = Location::of(*P.Errno);
    Errno.Size = sizeOf(Context.IntTy);
    clobber(Errno);
  }
  for (const LibraryAccess &Access : accessesOfLibraryCall(E)) {
    if (!Access.IsWrite)
      continue;
    const size_t Index =
        llvm::find(E.arguments(), Access.Pointer) - E.arg_begin();
    Location Written = Arguments[Index].Target;
    if (Access.Extent == LibraryAccess::Size::Counted &&
        Arguments[2].Constant.value_or(0) > 0 && Arguments[2].Magnitude < 30)
      Written.Size = *Arguments[2].Constant;
    else
      Written = Written.whole();
    clobber(Written);
  }
  // The operands of va_start() and its like have escaped.
  if (llvm::any_of(E.arguments(),
                   [](const Expr *A) { return A->isGLValue(); }) &&
      !Context.getBuiltinVaListType()->isArrayType())
    clobber(Location());
  return Result;
}

} // namespace transver::modular
