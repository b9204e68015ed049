//===- Transform.cpp - The stages that edit the program -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/AddressDependence.h"
#include "analysis/effects/LoopModSet.h"
#include "frontend/Job.h"
#include "output/Boilerplate.h"
#include "passes/Lower.h"
#include "passes/induction/LoopAbstraction.h"
#include "passes/induction/SearchTool.h"
#include "product/ObservedEdges.h"
#include "reduce/Invariants.h"
#include "reduce/Reduce.h"
#include "shared/sketch/Guesses.h"
#include "support/LargePages.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/source/Prologue.h"
#include "llvm/Support/BuryPointer.h"

using namespace clang;

namespace transver {

void Job::avoid(unsigned Constructs) {
  New.Avoids |= dropAbsentConstructs(Constructs, *Context);
  // A lowering pass takes its source locations from the line markers.
  Print.LineMarkers = Opts.LineMarkers || needsLowering(Opts.Prof, New.Avoids);
}

bool Job::addPrologue() {
  if (Opts.IsReadable ||
      (Opts.Emit == EmitKind::Object && CI.getCodeGenOpts().CoverageMapping))
    New.Offsets.emplace();
  avoid(Opts.Avoids);
  if (Opts.Prof != Profile::Native &&
      Opts.LoopAbstraction == LoopAbstractionKind::None &&
      usesC23(*Context, *Tokens, Opts.IsReadable))
    avoid(AvoidC23);
  Print.Prologue = undefinitions(*Tokens);
  llvm::append_range(Print.Prologue, Opts.Undefinitions);
  if (Opts.Prof != Profile::Native)
    llvm::append_range(Print.Prologue, implicitDeclarations(*Context));
  return true;
}

bool Job::searchWholeProgram() {
  constexpr unsigned Seconds = 30;
  if (Found)
    return true;
  std::string Text;
  PrintOptions Plain;
  Plain.Prologue = undefinitions(*Tokens);
  if (Opts.NamesViolations && Opts.Woven.ChecksReachability)
    Plain.Epilogue = {
        c::statements("void $0(const char *text) { reach_error(); }",
                      ViolationMacro)
            .str(),
        c::statements("void $0(const char *text) {}", ReportMacro).str()};
  printUnit(Text, *Tokens, EditSet(), Plain);
  SearchTool Driver;
  // With other automata, the text is instrumented for them.
  const bool Ends = !Opts.Woven.ChecksReachability;
  setenv(GuessesVariable, Driver.answerFile().c_str(), /*overwrite=*/1);
  Expected<std::string> Written = Driver.run(
      "../bin/transver",
      {"check", "--engine", Ends ? "ranking" : "invariants", "--property",
       Ends ? Opts.Question.Properties : "unreach-call", "--timelimit",
       std::to_string(Seconds) + "s", Driver.write("program.i", Text), "--",
       "--target=" + CI.getTarget().getTriple().str()},
      2 * Seconds);
  if (Written)
    Found = std::move(*Written);
  else
    llvm::consumeError(Written.takeError());
  return Found.has_value();
}

/// Depending on the kind of abstraction, the output is either C or a sketch,
/// that is, a program with placeholders for invariants.
bool Job::printAbstraction() {
  const bool KeepsLoops = Opts.LoopAbstraction == LoopAbstractionKind::Plain;
  LoweredUnit Unit{*Context, *Tokens, Opts, *Edits};
  respellC23(Unit);
  if (KeepsLoops) {
    enforceEvalOrder(Unit);
    if (findAddressDependence(*Context))
      Print.Epilogue.push_back(refusalOf("the value of an address"));
    // CBMC would skip the call without a word, because of its name.
    if (const FunctionDecl *F = functionNamed(AnyMemory, *Context);
        F && !F->hasBody() && F->getNumParams() == 2)
      Print.Epilogue.push_back(
          c::statements(
              "void $0(void *block, $1) $2", AnyMemory,
              declare(F->getParamDecl(1)->getType(), "size", *Context),
              StringRef(getProfileInfo(Profile::CBMC).Syntax.NondetMemory)
                  .split(' ')
                  .second)
              .str());
  }
  if (Opts.LoopAbstraction != LoopAbstractionKind::Induction)
    for (const Code &Line : pinLayouts(Unit))
      Print.Epilogue.push_back(Line.str());
  if (const char *Refused = applyCBMCWorkarounds(Unit)) {
    if (Opts.LoopAbstraction == LoopAbstractionKind::Induction)
      return fail(Twine("loop abstraction does not support ") + Refused);
    Print.Epilogue.push_back(refusalOf(Refused));
  }
  if (KeepsLoops) {
    printUnit(New.Text, *Tokens, *Edits, Print);
    return true;
  }
  LoopAbstractionResult Written =
      abstractLoops(*Context, *Tokens, Opts, *Edits);
  if (!Written.Good)
    return false;
  Sketch &K = Written.Holes;
  llvm::append_range(Print.Prologue, Written.Prologue);
  if (K.Refused.empty())
    printUnit(K.Text, *Tokens, *Edits, Print);
  Filling With = getDefaultFilling(K);
  if (Opts.LoopAbstraction == LoopAbstractionKind::Induction &&
      !K.Places.empty() && Opts.Candidates.empty() &&
      Opts.Woven.Waiting.Turns.empty() && searchWholeProgram())
    readGuesses(*Found, K, With);
  New.Text = Opts.LoopAbstraction == LoopAbstractionKind::Induction
                 ? fill(K, With)
                 : K.write();
  New.Report = reportClaims(K, With, Input);
  return true;
}

bool Job::addInvariants() {
  return assumeInvariants(Opts.Proved, *Context, *Tokens, *Edits,
                          Print.Prologue);
}

bool Job::weaveAutomata() {
  for (const WovenAutomaton &W : Automata->all())
    if (W.A->usesCPAcheckerSemantics() && !Opts.IsQuiet)
      warnOfUnseenCalls(*W.A, *Context);
  WeaveResult Woven =
      weave(*Context, *Tokens, Automata->all(), Opts, Input, *Edits);
  if (!Woven.Good)
    return false;
  releaseFreePages();
  llvm::append_range(Print.Prologue, Woven.Prologue);
  Print.Epilogue = Woven.Epilogue;
  AddsLines = !Woven.Prologue.empty() || !Woven.Epilogue.empty();
  New.Report = std::move(Woven.Report);
  // If a second stage follows, do not lower constructors yet, because that
  // stage needs main unchanged. Do not lower anything if the text can be
  // parsed only after the second stage has prepended its declarations.
  if (Automata->Then)
    Woven.Avoids &= Automata->Then->Woven.Waiting.Declarations.empty()
                        ? ~AvoidConstructors
                        : 0u;
  if (Opts.Prof != Profile::Native && Opts.Emit == EmitKind::Text &&
      !Opts.IsPart)
    avoid(Woven.Avoids & ~Opts.Avoids);
  return true;
}

bool Job::applyCondition() {
  const ReduceResult Reduced = reduce(*Context, *Tokens, Opts, *Edits);
  llvm::append_range(Print.Prologue, Reduced.Prologue);
  Print.Epilogue = Reduced.Epilogue;
  return Reduced.Good;
}

bool Job::printEdits() {
  New.Unchanged = Edits->empty() && !AddsLines &&
                  Opts.Slice == SliceKind::None && Opts.Condition.empty();
  Print.Offsets = New.Offsets ? &*New.Offsets : nullptr;
  printUnit(New.Text, *Tokens, *Edits, Print);
  Print = {};
  // The process exits soon, so do not spend time freeing the edits, unless the readable form needs their memory.
  if (Opts.IsReadable)
    Edits.reset();
  else
    llvm::BuryPointer(std::move(Edits));
  return true;
}

} // namespace transver
