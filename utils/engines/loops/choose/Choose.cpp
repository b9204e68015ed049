//===- Choose.cpp - Choosing the clauses of the plugin's output -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/choose/Choose.h"
#include "driver/support/Clang.h"
#include "engines/loops/choose/Obligations.h"
#include "llvm/Bitcode/BitcodeReader.h"
#include "llvm/IR/Module.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Program.h"
#include <deque>
#include <map>
#include <set>

using namespace llvm;

namespace transver::loops {
namespace {

/// Z3's resource limits for a query, and for all queries about a function or a cycle.
constexpr unsigned MaxWorkForQuery = 200000, MaxWorkForFunction = 4000000,
                   MaxWorkForCycle = 500000;

using Point = Obligations::Point;

class Chooser {
public:
  explicit Chooser(Module &M) : Z(MaxWorkForQuery) {
    for (Function &F : M)
      if (!F.isDeclaration() && !F.hasLocalLinkage())
        Functions.push_back(encode(F));
    for (const Obligations &F : Functions) {
      for (const Obligations::Assumption &A : F.Assumptions)
        if (A.Clause)
          AssumedIn[A.Clause].insert(&F);
      for (const Obligations::Checks &G : F.Groups)
        for (const unsigned Clause : make_first_range(G.Claims))
          CheckedIn[Clause].insert(&F);
      for (const Obligations::Iteration &I : F.Iterations)
        Cycles[I.Cycle].emplace_back(&F, &I);
    }
  }

  ClauseAnswer run(ArrayRef<unsigned> Wanted) {
    for (const Obligations &F : reverse(Functions))
      Pending.insert(&F);
    while (!Pending.empty())
      dropBroken(*Pending.pop_back_val());
    ClauseAnswer Answer;
    for (const unsigned Clause : Wanted)
      if (CheckedIn.count(Clause) && !Dropped.count(Clause))
        choose(Clause);
    for (const auto &[Cycle, Sites] : Cycles)
      if (const auto Order = rank(Sites))
        Answer.Rankings.emplace_back(
            Cycle, std::vector<unsigned>(Order->begin(), Order->end()));
    while (!Pending.empty())
      support(*Pending.pop_back_val());
    Answer.Chosen.assign(Chosen.begin(), Chosen.end());
    return Answer;
  }

private:
  using Site = std::pair<const Obligations *, const Obligations::Iteration *>;

  /// Makes the solver hold the definitions of exactly \p All.
  void load(ArrayRef<const Obligations *> All, unsigned Work) {
    if (All != ArrayRef<const Obligations *>(Loaded)) {
      if (!Loaded.empty())
        Z.pop();
      Z.push();
      Loaded.assign(All.begin(), All.end());
      for (const Obligations *F : All)
        for (const Ref Each : F->Definitions)
          Z.assume(Each);
    }
    Z.limitTotalWork(Work);
  }

  /// Adds the clauses that \p F may assume before \p At.
  void addAvailable(const Obligations &F, const Point &At,
                    std::set<unsigned> &To) const {
    for (size_t I = 0; I < At.Begin; ++I)
      if (const unsigned Clause = F.Assumptions[I].Clause;
          Clause && !Dropped.count(Clause))
        To.insert(Clause);
  }

  static std::vector<Ref> with(std::vector<Ref> Query,
                               const std::set<unsigned> &Clauses) {
    transform(Clauses, std::back_inserter(Query), flagOf);
    return Query;
  }

  void drop(unsigned Clause) {
    if (Dropped.insert(Clause).second)
      Pending.insert(AssumedIn[Clause].begin(), AssumedIn[Clause].end());
  }

  /// Drops those of \p Claims that may fail at \p At.
  void dropBroken(const Obligations &F, const Point &At,
                  std::vector<std::pair<unsigned, Ref>> Claims) {
    for (;;) {
      erase_if(Claims, [&](const auto &Each) {
        return Dropped.count(Each.first) || isTrue(Each.second);
      });
      if (Claims.empty())
        return;
      std::set<unsigned> Available;
      addAvailable(F, At, Available);
      const Ref Fails = negate(all(to_vector<8>(make_second_range(Claims))));
      const Solver::Answer Answer =
          Z.checkSat(with({At.Assumed, At.Path, Fails}, Available));
      if (Answer == Solver::Unsat)
        return;
      const size_t Before = Dropped.size();
      for (const auto &[Clause, Holds] : Claims)
        if (Answer == Solver::Sat ? !Z.holds(Holds)
                                  : Claims.size() == 1 || Z.isOutOfWork())
          drop(Clause);
      if (Dropped.size() > Before)
        continue;
      if (Claims.size() == 1)
        return drop(Claims[0].first);
      // One hard claim must not take the others with it.
      const auto Middle = Claims.begin() + Claims.size() / 2;
      dropBroken(F, At, {Claims.begin(), Middle});
      Claims.erase(Claims.begin(), Middle);
    }
  }

  void dropBroken(const Obligations &F) {
    if (F.Groups.empty())
      return;
    load(&F, MaxWorkForFunction);
    for (const Obligations::Checks &G : F.Groups)
      dropBroken(F, G.At, G.Claims);
  }

  void choose(unsigned Clause) {
    if (Chosen.insert(Clause).second)
      Pending.insert(CheckedIn[Clause].begin(), CheckedIn[Clause].end());
  }

  /// Chooses few of \p Available, with which \p Query is known to be unsatisfiable.
  void chooseCore(std::vector<Ref> Query, std::set<unsigned> Available) {
    for (const unsigned Clause : std::set<unsigned>(Available))
      if (Chosen.count(Clause))
        Query.push_back(flagOf(Clause)), Available.erase(Clause);
    const auto Suffices = [&](std::set<unsigned> Subset) {
      if (!Z.excludes(with(Query, Subset)))
        return false;
      const DenseSet<Ref> Core = Z.core(with({}, Subset));
      Available.clear();
      copy_if(Subset, std::inserter(Available, Available.end()),
              [&](unsigned Clause) { return Core.count(flagOf(Clause)); });
      return true;
    };
    const auto Without = [&](unsigned Clause) {
      std::set<unsigned> Rest = Available;
      Rest.erase(Clause);
      return Rest;
    };
    // A clause that nothing checks is an assumption, and so the last resort.
    for (const unsigned Clause : std::set<unsigned>(Available))
      if (CheckedIn[Clause].empty() && Available.count(Clause))
        Suffices(Without(Clause));
    if (Available.empty() || Suffices({}) || !Suffices(Available))
      return for_each(Available, [&](unsigned Clause) { choose(Clause); }),
             void();
    // Later clauses are more intricate.
    const std::set<unsigned> First = Available;
    for (const unsigned Clause : reverse(First))
      if (Available.count(Clause))
        Suffices(Without(Clause));
    for (const unsigned Clause : Available)
      choose(Clause);
  }

  /// Chooses the clauses that the chosen claims of \p F rest on.
  void support(const Obligations &F) {
    load(&F, MaxWorkForFunction);
    for (const Obligations::Checks &G : reverse(F.Groups))
      for (const auto &[Clause, Holds] : G.Claims)
        if (Chosen.count(Clause) && Supported.insert({&G, Clause}).second) {
          std::set<unsigned> Available;
          addAvailable(F, G.At, Available);
          chooseCore({G.At.Assumed, G.At.Path, negate(Holds)}, Available);
        }
  }

  std::optional<std::vector<size_t>>
  findShortRanking(const std::vector<Ref> &Query, ArrayRef<Measure> Measures) {
    std::vector<Ref> Remaining = Query;
    std::optional<std::vector<size_t>> Order =
        findRanking(Z, Remaining, Measures);
    // The greedy search may have picked components that later ones subsume.
    for (size_t I = 0; Order && I + 1 < Order->size();) {
      std::vector<size_t> Shorter = *Order;
      Shorter.erase(Shorter.begin() + I);
      Remaining = Query;
      Remaining.push_back(negate(decreases(Shorter, Measures)));
      if (Z.excludes(Remaining))
        Order = Shorter;
      else
        ++I;
    }
    return Order;
  }

  static Ref decreases(ArrayRef<size_t> Order, ArrayRef<Measure> Measures) {
    Ref Holds = truth(false);
    for (const size_t I : reverse(Order))
      Holds = any({less(Measures[I].Next, Measures[I].Now),
                   all({atMost(Measures[I].Next, Measures[I].Now), Holds})});
    return Holds;
  }

  std::optional<std::vector<size_t>> rank(ArrayRef<Site> Sites) {
    SetVector<const Obligations *> Owners;
    std::set<unsigned> Available;
    Ref Locally = nullptr, Globally = nullptr;
    std::vector<Measure> Measures;
    for (const auto &[F, Own] : Sites) {
      Owners.insert(F);
      addAvailable(*F, Own->At, Available);
      std::vector<Ref> Inside = {Own->At.Path};
      for (size_t I = Own->Head; I < Own->At.Begin; ++I)
        Inside.push_back(F->Assumptions[I].Fact);
      const Ref IsThis = Locally ? flag() : truth(true),
                Whole = all({Own->At.Assumed, Own->At.Path});
      Locally = choice(IsThis, all(Inside), Locally);
      Globally = choice(IsThis, Whole, Globally);
      Measures.resize(Own->Measures.size());
      for (size_t I = 0; I < Measures.size(); ++I)
        Measures[I] = {choice(IsThis, Own->Measures[I].Now, Measures[I].Now),
                       choice(IsThis, Own->Measures[I].Next, Measures[I].Next)};
    }
    const size_t NumGiven = Sites[0].second->NumGiven;
    for (const size_t Count : {NumGiven, Measures.size()})
      for (const Ref Repeats : {Locally, Globally}) {
        if (!Count && !Measures.empty())
          continue;
        load(Owners.getArrayRef(), MaxWorkForCycle);
        const auto Order =
            findShortRanking(with({Repeats}, Available),
                             ArrayRef<Measure>(Measures).take_front(Count));
        if (!Order && Z.isOutOfWork())
          break;
        if (!Order)
          continue;
        Z.limitTotalWork(MaxWorkForCycle);
        chooseCore({Repeats, negate(decreases(*Order, Measures))}, Available);
        return Order;
      }
    return std::nullopt;
  }

  Solver Z;
  std::deque<Obligations> Functions;
  std::vector<const Obligations *> Loaded;
  std::map<unsigned, SetVector<const Obligations *>> AssumedIn, CheckedIn;
  std::map<unsigned, std::vector<Site>> Cycles;
  SetVector<const Obligations *> Pending;
  DenseSet<unsigned> Dropped;
  std::set<unsigned> Chosen;
  DenseSet<std::pair<const Obligations::Checks *, unsigned>> Supported;
};

} // namespace

Expected<ClauseAnswer> chooseClauses(const ClauseRequest &Request) {
  const std::string Output = Request.File + ".bc";
  std::string Clang;
  if (!findClang(clangPath(""), Clang) ||
      sys::ExecuteAndWait(Clang, {Clang, "--target=x86_64-linux-gnu", "-w",
                                  "-O0", "-Xclang", "-disable-O0-optnone",
                                  "-fbracket-depth=2000", "-emit-llvm", "-c",
                                  Request.File, "-o", Output}))
    return createStringError(inconvertibleErrorCode(),
                             "the request does not compile");
  const auto Bitcode = MemoryBuffer::getFile(Output);
  if (!Bitcode)
    return errorCodeToError(Bitcode.getError());
  LLVMContext Context;
  Expected<std::unique_ptr<Module>> M = parseBitcodeFile(**Bitcode, Context);
  if (!M)
    return M.takeError();
  return Chooser(**M).run(Request.Wanted);
}

} // namespace transver::loops
