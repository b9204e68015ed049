//===- Survey.cpp - The termination of all functions of a project ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Survey.h"
#include "driver/support/Cache.h"
#include "driver/support/Files.h"
#include "engines/loops/analysis/Cycles.h"
#include "engines/loops/analysis/KnownCalls.h"
#include "engines/loops/analysis/Suspicion.h"
#include "engines/loops/analysis/Termination.h"
#include "llvm/Bitcode/BitcodeWriter.h"
#include "llvm/IR/InlineAsm.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/xxhash.h"
#include <chrono>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace llvm;

namespace transver::loops {

namespace {

using Deadline = std::chrono::steady_clock::time_point;

constexpr size_t BatchSize = 8;
/// The CPU time for one loop. Z3 does not always heed its resource limit.
constexpr time_t MaxSecondsPerLoop = 5;

auto positionOf(const LoopResult &R) {
  return std::tuple(R.Where.Line, R.Where.Column, R.IsRecursion, R.Where.File);
}

class Survey {
public:
  Survey(const LoopRequest &Request, Project &Units, Deadline End)
      : Request(Request), P(Units), Writes(P), Index(P, Writes), End(End) {
    for (const LoopRequest::Function &Each : Request.Functions)
      if (const Function *F = functionOf(Each); F && Each.IsWanted)
        Wanted.insert(F);
    for (size_t I = 0; Request.IncludesCallees && I < Wanted.size(); ++I)
      Wanted.set_union(Index.Callees[Wanted[I]]);
    for (const Function *F : Wanted)
      Questions[F] = Index.questionsOf(*F);
    for (const auto &[Each, Results] : zip(Request.Functions, Request.Revised))
      for (LoopQuestion &Q : Questions[functionOf(Each)])
        for (const LoopResult &Revised : Results)
          if (positionOf(Revised) == positionOf(Q.Result))
            Q.Result = Revised, Settled.insert(&Q);
  }

  /// \p Key identifies the project's code.
  void prove(const CacheKey &Key, const std::string &Scratch);
  /// Completes LoopResult::Suspicion, unless an earlier request has.
  void rate();
  std::vector<FunctionTermination> conclude();
  /// Proves the loops again, and writes the instrumented units (Audit.h).
  Error writeAudit();

private:
  using Batch = ArrayRef<LoopQuestion *>;

  const Function *functionOf(const LoopRequest::Function &Entry) const {
    const Function *F = P.Units.units()[Entry.Unit]->getFunction(Entry.Name);
    return F && !F->isDeclaration() ? F : nullptr;
  }
  [[noreturn]] void proveInChild(Batch Loops, const std::string &Path);
  /// Returns the result of \p F without its callees.
  FunctionTermination summarize(const Function &F);

  const LoopRequest &Request;
  Program P;
  Effects Writes;
  CycleIndex Index;
  LoopProver Prover{P, Writes}; ///< Each child process gets an unused copy.
  const Deadline End;
  CycleIndex::Functions Wanted;
  std::map<const Function *, std::vector<LoopQuestion>> Questions;
  DenseSet<const LoopQuestion *> Settled; ///< See LoopRequest::Revised.
};

void Survey::proveInChild(Batch Loops, const std::string &Path) {
  const int64_t Left = std::max<int64_t>(
      1, std::chrono::duration_cast<std::chrono::microseconds>(
             End - Deadline::clock::now())
             .count());
  const itimerval Total = {{}, {Left / 1000000, Left % 1000000}},
                  Each = {{}, {MaxSecondsPerLoop, 0}};
  setitimer(ITIMER_REAL, &Total, nullptr);
  std::error_code Failure;
  raw_fd_ostream OS(Path, Failure);
  for (LoopQuestion *Q : Loops) {
    setitimer(ITIMER_VIRTUAL, &Each, nullptr);
    Prover.prove(Q->C, Q->Result);
    if (!Failure)
      (OS << serialize(Q->Result)).flush();
  }
  _exit(0);
}

/// Stores the results in \p Lines, and returns the \p Loops that have none.
ArrayRef<LoopQuestion *> adopt(StringRef Lines,
                               ArrayRef<LoopQuestion *> Loops) {
  for (const StringRef Line : split(Lines, '\n'))
    if (auto Result = deserialize<LoopResult>(Line); Result && !Loops.empty()) {
      Loops[0]->Result = std::move(*Result);
      Loops = Loops.drop_front();
    }
  return Loops;
}

CacheKey keyOf(CacheKey Key, ArrayRef<LoopQuestion *> Loops) {
  for (const LoopQuestion *Q : Loops) {
    Key.add(Q->C.F->getParent()->getModuleIdentifier())
        .add(Q->C.F->getName())
        .add(serialize(Q->Result));
    Key.add(utostr(Q->C.L
                       ? std::distance(Q->C.F->begin(),
                                       Function::const_iterator(
                                           Q->C.L->getHeader()->getIterator()))
                       : 0));
    for (const Annotation &A : readAnnotations(Q->Result.Where))
      Key.add(A.IsVariant ? "variant" : "invariant").add(serialize(A.Clause));
  }
  return Key;
}

void Survey::prove(const CacheKey &Key, const std::string &Scratch) {
  std::vector<LoopQuestion *> Open;
  for (const Function *F : Wanted)
    for (LoopQuestion &Q : Questions[F])
      if (Settled.count(&Q) ? Q.Result.Second == LoopResult::Summarized
                            : Q.Result.Where.Text.empty())
        Open.push_back(&Q);
  std::deque<Batch> Waiting;
  for (size_t I = 0; I < Open.size(); I += BatchSize)
    Waiting.push_back(Batch(Open).drop_front(I).take_front(BatchSize));
  const auto PathOf = [&](Batch Loops) {
    return Scratch + "." + utostr(Loops.data() - Open.data());
  };
  std::map<pid_t, Batch> Running;
  while (!Waiting.empty() || !Running.empty()) {
    if (!Waiting.empty() && Running.size() < std::max(Request.Jobs, 1u)) {
      const Batch Loops =
          adopt(readCache(keyOf(Key, Waiting[0])).value_or(""), Waiting[0]);
      Waiting.pop_front();
      const pid_t Child =
          Loops.empty() || Deadline::clock::now() >= End ? -1 : fork();
      if (Child == 0)
        proveInChild(Loops, PathOf(Loops));
      if (Child > 0)
        Running.emplace(Child, Loops);
      else
        for (LoopQuestion *Q : Loops)
          Q->Result.Is = LoopResult::Unknown,
          Q->Result.Where.Text = LoopNotChecked;
      continue;
    }
    int Status = 0;
    const auto Ended = Running.extract(wait(&Status));
    if (!Ended)
      return;
    const auto File = MemoryBuffer::getFile(PathOf(Ended.mapped()));
    const StringRef Lines = File ? (*File)->getBuffer() : "";
    const CacheKey Own = keyOf(Key, Ended.mapped());
    const Batch Rest = adopt(Lines, Ended.mapped());
    if (Rest.empty()) {
      writeCache(Own, Lines);
      continue;
    }
    const int Signal = WIFSIGNALED(Status) ? WTERMSIG(Status) : 0;
    Rest[0]->Result.Is = LoopResult::Unknown;
    Rest[0]->Result.Where.Text = Signal == SIGALRM ? LoopNotChecked
                                 : Signal == SIGVTALRM
                                     ? "it is too complex for the solver"
                                     : "the analysis has failed";
    Waiting.push_front(Rest.drop_front());
  }
}

void Survey::rate() {
  std::vector<LoopQuestion *> Loops;
  for (const Function *F : Wanted)
    for (LoopQuestion &Q : Questions[F])
      if (!Settled.count(&Q))
        Loops.push_back(&Q);
  rateLoops(P, Writes, Loops);
}

Error Survey::writeAudit() {
  Audit Auditor;
  Prover.Auditor = &Auditor;
  for (const Function *F : Wanted)
    for (auto &[C, Result] : Questions[F])
      if (Result.isRanked())
        Prover.prove(C, Result);
  Auditor.instrument();
  for (const std::unique_ptr<Module> &Unit : P.Units.units()) {
    std::string Code;
    raw_string_ostream OS(Code);
    WriteBitcodeToFile(*Unit, OS);
    if (const std::error_code Failure = writeWholeFile(
            Request.AuditDir + "/" + Unit->getModuleIdentifier() + ".bc",
            OS.str()))
      return createFileError(Request.AuditDir, Failure);
  }
  return Error::success();
}

FunctionTermination Survey::summarize(const Function &F) {
  FunctionTermination T;
  // A macro may expand to several loops, which the user sees as one.
  std::map<decltype(positionOf({})), LoopResult> ByLocation;
  for (const auto &[C, R] : Questions[&F]) {
    LoopResult &Joint = ByLocation.try_emplace(positionOf(R), R).first->second;
    if (std::pair(R.Is, Joint.Suspicion) < std::pair(Joint.Is, R.Suspicion))
      Joint = R;
    for (const std::string &Each : R.Assumes)
      if (Joint.isRanked() && !is_contained(Joint.Assumes, Each))
        Joint.Assumes.push_back(Each);
  }
  append_range(T.Loops, make_second_range(ByLocation));
  for (LoopResult &R : T.Loops)
    if (R.Is == LoopResult::HoldsIf && all_of(R.Assumes, [&](StringRef Clause) {
          return isAccepted(Request.Accepted, Clause, F.getName());
        }))
      R.Is = LoopResult::ProvedIf;
  for (const LoopResult &R : T.Loops)
    if (R.Is != LoopResult::Intended)
      (R.Second == LoopResult::Confirmed ? T.HasConfirmed : T.HasUnconfirmed) =
          true;
  const FlowGraph &G = P.graphOf(F);
  if (G.Unsupported)
    T.Obstacle = noteAt(*G.Unsupported, "jumps to this point are not analyzed");
  std::set<std::string> Undefined;
  for (const CallBase *Call : G.Calls) {
    const Function *Callee = P.targetOf(*Call);
    if (Callee && (!Callee->isDeclaration() || Callee->isIntrinsic()))
      continue;
    if (Call->isInlineAsm()
            ? !cast<InlineAsm>(Call->getCalledOperand())->getAsmString().empty()
            : Callee && modelOf(*Call, P).WaitsForever)
      T.Obstacle =
          noteAt(*Call, Callee ? Callee->getName().str() + "() may wait forever"
                               : "inline assembly is not analyzed");
    if (Callee)
      Undefined.insert(Callee->getName().str());
    T.CallsPointer |= !Callee && !Call->isInlineAsm();
  }
  T.Undefined.assign(Undefined.begin(), Undefined.end());
  for (const LoopResult &R : reverse(T.Loops))
    if (R.Is == LoopResult::Unknown) {
      T.Obstacle = R.Where;
      T.Obstacle->Text =
          std::string(R.IsRecursion ? "this recursion" : "this loop") +
          " may not end: " + R.Where.Text;
    } else if (R.Is == LoopResult::HoldsIf) {
      T.Condition = R.Where;
      T.Condition->Text = join(R.Assumes, ", and ");
    }
  return T;
}

/// Adds what \p Callee implies to \p Caller. Returns true if that has changed it.
bool inherit(FunctionTermination &Caller, const FunctionTermination &Callee) {
  if (Caller.Obstacle)
    return false;
  if ((Caller.Obstacle = Callee.Obstacle))
    return true;
  const auto Extent = [&] {
    return std::tuple(Caller.CallsPointer, Caller.HasAssumingCallee,
                      Caller.Condition.has_value(), Caller.Undefined.size(),
                      Caller.HasConfirmed, Caller.HasUnconfirmed);
  };
  const auto Before = Extent();
  if (!Caller.Condition)
    Caller.Condition = Callee.Condition;
  Caller.CallsPointer |= Callee.CallsPointer;
  Caller.HasConfirmed |= Callee.HasConfirmed;
  Caller.HasUnconfirmed |= Callee.HasUnconfirmed;
  Caller.HasAssumingCallee |=
      Callee.HasAssumingCallee || any_of(Callee.Loops, [](const LoopResult &R) {
        return R.Is != LoopResult::Proved;
      });
  std::vector<std::string> Both;
  std::set_union(Caller.Undefined.begin(), Caller.Undefined.end(),
                 Callee.Undefined.begin(), Callee.Undefined.end(),
                 std::back_inserter(Both));
  Caller.Undefined = std::move(Both);
  return Extent() != Before;
}

std::vector<FunctionTermination> Survey::conclude() {
  for (const LoopRequest::Function &Each : Request.Functions)
    for (auto &[C, R] : Questions[functionOf(Each)])
      if (!R.isRanked() && (is_contained(Each.Intended, 0u) ||
                            is_contained(Each.Intended, R.Where.Line)))
        R.Is = LoopResult::Intended;
  std::map<const Function *, FunctionTermination> Results;
  std::map<const Function *, std::vector<const Function *>> Callers;
  for (const Function *F : Wanted) {
    Results[F] = summarize(*F);
    for (const Function *Callee : Index.Callees[F])
      if (Callee != F)
        Callers[Callee].push_back(F);
  }
  for (CycleIndex::Functions Work = Wanted; !Work.empty();)
    for (const Function *F : Work.takeVector())
      for (const Function *Caller : Callers[F])
        if (inherit(Results[Caller], Results[F]))
          Work.insert(Caller);
  std::vector<FunctionTermination> Answers;
  for (const LoopRequest::Function &Each : Request.Functions) {
    const Function *F = functionOf(Each);
    Answers.push_back(Results[F]);
    if (!Wanted.count(F))
      Answers.back().Obstacle = {
          "", 0, 0,
          F ? "it was not asked about"
            : "the compiler emitted no code for this function"};
  }
  return Answers;
}

} // namespace

Expected<std::vector<FunctionTermination>>
surveyLoops(const LoopRequest &Request, const std::string &Scratch) {
  const Deadline End =
      Deadline::clock::now() +
      std::chrono::milliseconds(int64_t(1000 * Request.Seconds));
  Project Units;
  CacheKey Key("loops");
  for (const std::string &File : Request.Units) {
    const auto Bitcode = MemoryBuffer::getFile(File);
    if (!Bitcode)
      return errorCodeToError(Bitcode.getError());
    if (Error Failure =
            Units.add({(*Bitcode)->getBuffer(), utostr(Units.units().size())}))
      return Failure;
    Key.add(utohexstr(xxHash64((*Bitcode)->getBuffer())));
  }
  Survey All(Request, Units, End);
  All.prove(Key, Scratch);
  All.rate();
  std::vector<FunctionTermination> Answers = All.conclude();
  if (!Request.AuditDir.empty())
    if (Error Failure = All.writeAudit())
      return Failure;
  return Answers;
}

} // namespace transver::loops
