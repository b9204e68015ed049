//===- Summaries.cpp - Write summaries as symbols -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Summaries.h"
#include "support/ModelCode.h"
#include "weave/unit/OtherUnits.h"

using namespace clang;

namespace transver {

/// The bits of `__transver_summary_f`. The object of an opaque parameter is
/// compared by the callee's unit.
enum SummaryBit : unsigned {
  IsSummarized = 1,
  HasStateFunction = 2,
  WritesFirst = 4,
  FirstIsOpaque = WritesFirst << MaxSummarizedParameters
};
/// The first argument of `__transver_state_f`. It returns nonzero for a difference.
enum StateRequest : unsigned { SaveState, CompareState, WatchObject };

constexpr const char *SummaryOf = "__transver_summary_$0",
                     *StateOf = "__transver_state_$0",
                     *StateParameters =
                         "(int __transver_request, void *__transver_object)";

static QualType writableTarget(QualType Pointer) {
  const QualType To = Pointer->getPointeeType();
  return To.isNull() || To.isConstQualified() || To->isFunctionType()
             ? QualType()
             : To;
}

bool mayHaveSummary(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  return isDefinedInOtherUnit(*F) && F->hasPrototype() && !F->isVariadic() &&
         !F->isWeak() && F->getNumParams() == Call.getNumArgs() &&
         llvm::none_of(F->parameters(), [](const ParmVarDecl *P) {
           // A function that takes a callback or a large object rarely leaves it alone.
           const QualType To = writableTarget(P->getType());
           return P->getType()->isFunctionPointerType() ||
                  (!To.isNull() && !To->isIncompleteType() &&
                   !isSmallValue(To, P->getASTContext()));
         });
}

SmallVector<QualType, 4> loggedTargets(const CallExpr &Call) {
  const FunctionDecl &F = *Call.getDirectCallee();
  SmallVector<QualType, 4> Types;
  for (const ParmVarDecl *P :
       F.parameters().take_front(MaxSummarizedParameters)) {
    const QualType To = writableTarget(P->getType());
    Types.push_back(!To.isNull() && !To->isArrayType() &&
                            isSmallValue(To, F.getASTContext()) &&
                            isVisibleAtFileScope(To)
                        ? To
                        : QualType());
  }
  return Types;
}

Code SummaryImporter::before(
    const CallExpr &Call, const OperandText &Text, const Code &Saving,
    llvm::function_ref<Code(QualType, const Code &)> Log) {
  const FunctionDecl &F = *Call.getDirectCallee();
  const Code Summary = c::quote(SummaryOf, F.getName()),
             State = c::quote(StateOf, F.getName());
  if (Declared.insert(F.getName()).second) {
    Unit.Shared.line(
        {c::statements("__attribute__((weak)) const unsigned $0;", Summary),
         c::statements("extern __attribute__((weak)) int $0(int, void *);",
                       State)});
    Save.push_back(
        c::when(c::quote("$0 & $1", Summary, unsigned(HasStateFunction)),
                c::call(State, {unsigned(SaveState), "0"})));
    Differs.push_back(c::quote("($0 & $1) && $2($3, 0)", Summary,
                               unsigned(HasStateFunction), State,
                               unsigned(CompareState)));
  }
  Codes Parameters, Arguments, Steps;
  unsigned Understood = IsSummarized | HasStateFunction;
  const SmallVector<QualType, 4> Types = loggedTargets(Call);
  for (unsigned I = 0; I < Types.size(); ++I) {
    const QualType To = writableTarget(F.getParamDecl(I)->getType());
    const bool IsOpaque =
        !To.isNull() && To->isRecordType() && To->isIncompleteType();
    if (Types[I].isNull() && !IsOpaque)
      continue;
    const std::string Name = "__transver_p" + std::to_string(I);
    Parameters.push_back(c::quote("void *$0", Name));
    Arguments.push_back(Text(Call.getArg(I)));
    // The caller may know a type that the callee's unit takes for opaque.
    const unsigned Bits =
        (IsOpaque ? FirstIsOpaque : FirstIsOpaque | WritesFirst) << I;
    Understood |= Bits;
    const Code IsWritten = c::quote("($0 & $1) && $2", Summary, Bits, Name);
    Steps.push_back(IsOpaque
                        ? c::when(c::quote("$0 && $1($2, $3)", IsWritten, State,
                                           unsigned(WatchObject), Name),
                                  "__transver_log_full = 1")
                        : c::when(IsWritten, Log(Types[I], Name)));
  }
  const Code Body = c::statements(
      "{ if (!$0) return; if (!$1 || $1 & ~$2u) __transver_log_full = 1; $3 }",
      Saving, Summary, Understood, c::statement(c::sequence(Steps)));
  return c::call(Unit.Shared.function(("before_" + F.getName()).str(), "void",
                                      c::list(Parameters), Body),
                 Arguments);
}

Code SummaryExporter::writeStateFunction(ArrayRef<const VarDecl *> Globals,
                                         QualType Opaque) {
  Codes Steps, Save, Differs;
  for (const VarDecl *V : Globals) {
    const QualType T = V->getMostRecentDecl()->getType();
    const std::string Name = Unit.Fresh.renamed(V->getName().str()),
                      Old = "__transver_old_" + Name;
    Steps.push_back(c::statements("static $0;", declareValue(T, Old, Unit)));
    Save.push_back(Compare.copy(Old, Name, T));
    Differs.push_back(Compare.differs(Name, Old, T));
  }
  if (!Opaque.isNull()) {
    Steps.push_back(
        c::statements("static $0; static $1;",
                      declareValue(Unit.Context.getPointerType(Opaque),
                                   "__transver_at", Unit),
                      declareValue(Opaque, "__transver_old", Unit)));
    Save.push_back("__transver_at = 0");
    Differs.push_back(c::quote(
        "(__transver_at && $0)",
        Compare.differs("(*__transver_at)", "__transver_old", Opaque)));
  }
  Steps.push_back(
      c::cases({c::quote("__transver_request == $0", unsigned(SaveState)),
                c::sequence({c::sequence(Save), "return 0"})}));
  Steps.push_back(
      c::when(c::quote("__transver_request == $0", unsigned(CompareState)),
              c::quote("return $0", c::list(Differs, " || "))));
  Steps.push_back(
      Opaque.isNull()
          ? c::statements("return !__transver_object;")
          : c::statements("if (!__transver_at) __transver_at = "
                          "__transver_object, __transver_old = *__transver_at; "
                          "return __transver_at != __transver_object;"));
  return c::braces(c::sequence(Steps));
}

Codes SummaryExporter::epilogue() {
  const SourceManager &SM = Unit.Context.getSourceManager();
  Unit.Shared.moveTo(Unit.Tokens.size());
  Codes Lines, Constants;
  for (unsigned I = 0; I < Effects.unit().Functions.size(); ++I) {
    const FunctionDecl &F = *Effects.unit().Functions[I].Decl;
    const WriteSummary *Summary = F.isExternallyVisible() && !F.isMain() &&
                                          !F.isInlined() && !F.isWeak() &&
                                          !F.isVariadic() && !isModelCode(F)
                                      ? Summaries.of(I)
                                      : nullptr;
    if (!Summary)
      continue;
    unsigned Bits = IsSummarized;
    QualType Opaque;
    for (unsigned K = 0; K < MaxSummarizedParameters; ++K) {
      if (!(Summary->Parameters >> K & 1))
        continue;
      const QualType To = F.getParamDecl(K)->getType()->getPointeeType();
      const bool IsOpaque = Opaque.isNull() && To->isRecordType() &&
                            SM.isInMainFile(SM.getExpansionLoc(
                                To->getAsRecordDecl()->getLocation()));
      Bits |= (IsOpaque ? FirstIsOpaque : WritesFirst) << K;
      Opaque = IsOpaque ? To : Opaque;
    }
    if (!Summary->Globals.empty() || !Opaque.isNull()) {
      Bits |= HasStateFunction;
      const Code Head = c::quote("int $0$1", c::quote(StateOf, F.getName()),
                                 StateParameters),
                 Body =
                     writeStateFunction(Summary->Globals.getArrayRef(), Opaque);
      Lines.append({c::statement(Head), c::statements("$0 $1", Head, Body)});
    }
    Constants.push_back(c::assign(c::quote(SummaryOf, F.getName()), Bits));
  }
  if (!Constants.empty())
    Lines.push_back(c::statements("const unsigned $0;", c::list(Constants)));
  return Lines;
}

} // namespace transver
