//===- Fill.cpp - Turns a sketch into an inductive proof ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/sketch/Fill.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

using Reader = Filling::Reader;
using Kind = CutPoint::Kind;

/// Returns \p Steps as one void expression.
Code all(ArrayRef<Code> Steps) { return c::parens(c::block(Steps)); }
Code onlyIf(const Code &Condition, ArrayRef<Code> Then,
            ArrayRef<Code> Else = {}) {
  return c::ifThen(Condition, c::sequence(Then), c::sequence(Else));
}
const char *const AnyBool = "__transver_any_bool()";

/// Returns the narrowest C type for the ghost variables that hold values of the
/// term \p T. Each additional bit costs solver time wherever control flow
/// joins.
Code typeOf(const Term &T) {
  return T.Bits == 1   ? "char"
         : T.Bits > 64 ? "__transver_wide"
                       : c::quote(T.IsUnsigned ? "unsigned $0" : "$0",
                                  T.Bits > 32 ? "long long" : "int");
}

/// Generates the proof code for one loop head or recursive function (cut
/// point). Its ghost variables are the iteration number (r) and, for each term,
/// its value now (v), at loop entry (e) and at the start of the iteration (q).
class CutPointEmitter {
public:
  CutPointEmitter(const Sketch &K, const Filling &With, unsigned Index);
  Code text(Hole Which) const;

private:
  Code ghost(char Stem, int Term = -1) const {
    return c::quote(Term < 0 ? "__transver_r$0$1" : "__transver_r$0$1_$2",
                    StringRef(&Stem, 1), Index, Term);
  }
  Code code(const Formula &F, char Now = 'v') const {
    return F.code([&](const Formula &Leaf, bool) {
      return c::cast(
          P.Terms[Leaf.number()].Bits > 56 ? "__transver_wide" : "long long",
          ghost(Leaf.op() == Formula::Op::Now ? Now : 'e', Leaf.number()));
    });
  }
  Code name(TraceTag Tag) const {
    return c::literal(char(Tag) + utostr(Index));
  }
  Code check(const Code &Condition, TraceTag Tag) const {
    return With.For == Reader::Verifier
               ? c::ifThen(c::quote("!($0)", Condition), "reach_error()")
               : c::call("__CPROVER_assert", {Condition, name(Tag)});
  }
  Code assume(const Code &Condition) const {
    return With.For == Reader::Verifier
               ? c::assume(Condition)
               : c::call("__CPROVER_assume", Condition);
  }
  Code declare(StringRef Storage, StringRef Stems) const;
  Code readTerms() const;
  Code copy(char To, char From = 'v') const;
  Code trace(TraceTag Tag, char Earlier = 'e') const;
  Code checkFacts() const;
  Code havocState() const;
  Formula dropInvariantTerms(const Formula &F, Codes &Unchanged) const;
  Code checkRanking() const;
  Code enter() const;
  Code staysInside() const;
  Code begin() const;
  Code fillLoopHole(Hole Which) const;
  Code fillRecursionHole(Hole Which) const;
  Code fillTracingHole(Hole Which) const;

  const Sketch &K;
  const Filling &With;
  const unsigned Index;
  const CutPoint &P;
  const Guess &G;
  const Code Iteration = ghost('r');
  /// True if a recurrent set, which proves non-termination, is being checked at
  /// any loop of the program.
  const bool HasRecurrentSet;
  BitVector Used; ///< The terms that need ghost variables.
};

CutPointEmitter::CutPointEmitter(const Sketch &K, const Filling &With,
                                 unsigned Index)
    : K(K), With(With), Index(Index), P(K.Places[Index]),
      G(With.Guesses[Index]),
      HasRecurrentSet(any_of(
          With.Guesses, [](const Guess &Each) { return bool(Each.Closed); })),
      Used(P.Terms.size(), With.TracesIterations) {
  const auto Use = [&](const Formula &F) {
    F.forEachTerm([&](const Formula &Leaf) { Used.set(Leaf.number()); });
  };
  for_each(G.Facts, Use);
  if (G.Closed)
    for_each(*G.Closed, Use);
  if (G.Ranking)
    for (const Measure &M : *G.Ranking)
      Use(M.Of);
  for (unsigned I = 0; I < P.Terms.size(); ++I) {
    const Term &T = P.Terms[I];
    if (T.Is == Term::Role::Waits || T.Is == Term::Role::Turns)
      Used.set(I);
    else if (T.Is == Term::Role::Constant ||
             (T.OfPointer && With.For == Reader::Run))
      Used.reset(I);
  }
}

Code CutPointEmitter::declare(StringRef Storage, StringRef Stems) const {
  Codes All;
  for (char Stem : Stems)
    for (unsigned I : Used.set_bits())
      All.push_back(c::statements("$0$1 $2 = 0; ", Storage, typeOf(P.Terms[I]),
                                  ghost(Stem, I)));
  return c::paste(All);
}

Code CutPointEmitter::readTerms() const {
  Codes Steps;
  for (unsigned I : Used.set_bits())
    Steps.push_back(c::assign(ghost('v', I), P.Terms[I].Code));
  return c::sequence(Steps);
}

Code CutPointEmitter::copy(char To, char From) const {
  Codes Steps;
  for (unsigned I : Used.set_bits())
    Steps.push_back(c::assign(ghost(To, I), ghost(From, I)));
  return c::sequence(Steps);
}

Code CutPointEmitter::trace(TraceTag Tag, char Earlier) const {
  if (!With.TracesIterations ||
      (!With.TracesHeads &&
       (Tag == TraceTag::Checked || Tag == TraceTag::Assumed)))
    return {};
  Codes Values = {0}, Needed = {AnyBool};
  for (char Stem : {'v', Earlier})
    for (unsigned I = 0; I < P.Terms.size(); ++I) {
      Values.push_back(Used[I] ? ghost(Stem, I) : 0);
      if (Used[I])
        Needed.push_back(c::cast("char", ghost(Stem, I)));
    }
  if (With.For == Reader::Run)
    return c::quote("__transver_tell('$0', $1, $2, (long long[]){$3} + 1)",
                    std::string(1, char(Tag)), Index, 2 * P.Terms.size(),
                    c::list(Values));
  // Add an assumption that depends on all traced values but can always be
  // satisfied. Otherwise CBMC would slice these values away and omit them from
  // its trace.
  return c::sequence(
      {assume(c::quote("($0) & 1", c::list(Needed, " | "))),
       c::call("__CPROVER_output", {name(Tag), c::list(Values)})});
}

Code CutPointEmitter::checkFacts() const {
  Codes Steps = {trace(TraceTag::Checked)};
  for (const Formula &F : G.Facts)
    Steps.push_back(check(code(F), TraceTag::Checked));
  return c::sequence(Steps);
}

Code CutPointEmitter::havocState() const {
  Codes Steps = {deserializeSteps(P.Havoc), readTerms()};
  for (const Formula &F : G.Facts)
    Steps.push_back(assume(code(F)));
  Steps.push_back(trace(TraceTag::Assumed));
  return c::sequence(Steps);
}

/// Returns the sum \p F without the terms that the loop does not modify. For
/// each dropped term, appends to \p Unchanged the condition that its value is
/// the same as at the start of the iteration. A solver proves that `i` grows
/// much faster than that `n - i` decreases.
Formula CutPointEmitter::dropInvariantTerms(const Formula &F,
                                            Codes &Unchanged) const {
  if (F.op() == Formula::Op::Plus || F.op() == Formula::Op::Minus) {
    const Formula Left = dropInvariantTerms(F.left(), Unchanged),
                  Right = dropInvariantTerms(F.right(), Unchanged);
    return F.op() == Formula::Op::Plus ? Left + Right : Left - Right;
  }
  if (F.op() == Formula::Op::Now && !P.Terms[F.number()].Changes)
    Unchanged.push_back(
        c::quote("$0 == $1", ghost('v', F.number()), ghost('q', F.number())));
  else if (F.op() != Formula::Op::Constant)
    return F;
  return 0;
}

Code CutPointEmitter::checkRanking() const {
  if (!G.Ranking)
    return {};
  Code Decreases = P.Recurs.empty() ? Code() : c::quote("!$0", ghost('s'));
  for (const Measure &M : reverse(*G.Ranking)) {
    Codes Unchanged;
    const Formula Part = dropInvariantTerms(M.Of, Unchanged),
                  Above(Formula::Op::AtLeast, M.Of, M.Floor);
    const auto Is = [&](const char *Sign) {
      return c::list(
          {c::list(Unchanged, " && "),
           c::quote("($0) $1 ($2)", code(Part), Sign, code(Part, 'q'))},
          " && ");
    };
    Decreases = c::quote(
        Decreases.empty() ? "(($0) && $1)"
                          : "(($0) && $1) || ((($2) || !($3)) && ($4))",
        Is("<"), code(Above, 'q'), Is("<="), code(Above), Decreases);
  }
  if (Decreases.empty())
    Decreases = 0;
  if (const int Turns = P.find(Term::Role::Turns); Turns >= 0)
    Decreases = c::quote("$0 || !$1 || $2 != $3", Decreases,
                         ghost('q', P.find(Term::Role::Waits)),
                         ghost('q', Turns), ghost('v', Turns));
  return c::sequence(
      {trace(TraceTag::Pair, 'q'), check(Decreases, TraceTag::Pair)});
}

Code CutPointEmitter::enter() const {
  return c::sequence(
      {copy('e'), checkFacts(),
       HasRecurrentSet ? c::assign(ghost('i'), "__transver_inside") : Code()});
}

/// Returns an assertion that must hold where this cut point ends a path, when a
/// recurrent set is being checked. A path that is in the recurrent set may end
/// here only if it was already in the set when it entered this loop, since the
/// havoc then covers the remaining iterations of this inner loop. Otherwise the
/// path has left the loop that the recurrent set belongs to.
Code CutPointEmitter::staysInside() const {
  return HasRecurrentSet
             ? check(c::quote("!__transver_inside || $0", ghost('i')),
                     TraceTag::Way)
             : Code();
}

Code CutPointEmitter::begin() const {
  Codes First = {copy('q')}, Last = {checkRanking(), staysInside()};
  if (G.Closed) {
    Codes Inside = {"!__transver_inside", AnyBool},
          Again = {trace(TraceTag::Pair, 'q')};
    for (const Formula &F : *G.Closed) {
      Inside.push_back(c::parens(code(F)));
      Again.push_back(check(code(F), TraceTag::Pair));
    }
    First.push_back(onlyIf(c::list(Inside, " && "),
                           {c::quote("__transver_inside = $0 = 1", ghost('m')),
                            trace(TraceTag::Inside)}));
    Last = {onlyIf(ghost('m'), Again, Last)};
  }
  Last.push_back(assume(0));
  return all({G.Ranking || G.Closed ? readTerms() : Code(),
              onlyIf(c::quote("$0 == 1", Iteration), First),
              onlyIf(c::quote("$0 > $1", Iteration, G.Span), Last)});
}

Code CutPointEmitter::fillLoopHole(Hole Which) const {
  const Code IsOutside =
      G.Closed ? check(c::quote("!$0", ghost('m')), TraceTag::Way) : Code();
  // This ghost flag is set if the state at the loop head was havocked. The loop
  // may then not exit before its first iteration, because only the real entry
  // state can do so: any other state is the result of an earlier iteration.
  const Code Later = ghost('h');
  switch (Which) {
  case Hole::Ghosts: {
    Codes Flags;
    for (char Stem : StringRef(HasRecurrentSet ? "rhims" : "rhs"))
      if (Stem != 's' || !P.Recurs.empty())
        Flags.push_back(c::assign(ghost(Stem), 0));
    return c::statements("int $0; $1$2", c::list(Flags), declare("", "veq"),
                         P.Copies);
  }
  case Hole::Reset:
    return all(
        {IsOutside, deserializeSteps(P.Forget), c::assign(Iteration, 0)});
  case Hole::Head: {
    // Update the iteration counter identically on all paths, so that the
    // counter stays a constant for a verifier that unwinds the loop.
    Codes First = {enter()};
    if (!G.IsExact)
      First.append({c::assign(Later, AnyBool), onlyIf(Later, havocState())});
    Codes Steps = {readTerms(),
                   onlyIf(c::quote("$0 == 0", Iteration), First, checkFacts()),
                   c::quote("$0++", Iteration)};
    if (!P.Recurs.empty())
      Steps.append(
          {c::assign(ghost('s'), P.Recurs), deserializeSteps(P.MaySave)});
    return all(Steps);
  }
  case Hole::Begin:
    return begin();
  case Hole::Leave:
    return all({IsOutside, onlyIf(c::quote("$0 == 1", Iteration),
                                  assume(c::quote("!$0", Later)))});
  case Hole::After:
    return all(IsOutside);
  default:
    return {};
  }
}

/// Returns the code for the hole \p Which of a recursive function. The
/// outermost call may run the function's body from an arbitrary state, and that
/// path ends when the body returns. All other calls skip the body and return
/// any result that the claimed postcondition allows.
Code CutPointEmitter::fillRecursionHole(Hole Which) const {
  const CutPointEmitter Result(K, With, Index + 1);
  const Code Called = c::sequence({deserializeSteps(P.MaySave),
                                   Result.readTerms(), Result.copy('e')}),
             Runs = ghost('h');
  switch (Which) {
  case Hole::Statics:
    return c::statements("static int $0, $1; $2", Iteration, ghost('i'),
                         declare("static ", "eq"));
  case Hole::Ghosts:
    return c::statements("int $0 = 0; $1$2$3", Runs, declare("", "v"),
                         Result.declare("", "ve"), P.Copies);
  case Hole::Head:
    return c::parens(c::sequence(
        {readTerms(),
         onlyIf(Iteration, {checkFacts(), checkRanking(), staysInside()},
                {enter(), c::assign(Runs, AnyBool)}),
         Runs}));
  case Hole::Reset:
    return all({havocState(), copy('q'), c::assign(Iteration, 1), Called});
  case Hole::Begin:
    return all({Called, Result.havocState()});
  case Hole::Leave:
    return all(
        {Result.readTerms(), Result.checkFacts(), staysInside(), assume(0)});
  default:
    return all({});
  }
}

Code CutPointEmitter::fillTracingHole(Hole Which) const {
  const Code State = c::sequence({readTerms(),
                                  onlyIf(c::quote("!$0", Iteration), copy('e')),
                                  trace(TraceTag::Checked)}),
             Pair = K.ChecksTermination
                        ? c::sequence(
                              {readTerms(),
                               onlyIf(Iteration, trace(TraceTag::Pair, 'q')),
                               copy('q')})
                        : Code();
  if (P.Is != Kind::Function)
    return Which == Hole::Head    ? all({State, deserializeSteps(P.MaySave)})
           : Which == Hole::Begin ? all({Pair, c::assign(Iteration, 1)})
                                  : fillLoopHole(Which);
  const CutPointEmitter Result(K, With, Index + 1);
  switch (Which) {
  case Hole::Ghosts:
    return c::paste({fillRecursionHole(Which), declare("", "o")});
  case Hole::Head:
    return c::parens(c::sequence(
        {State, copy('o', 'q'), Pair, deserializeSteps(P.MaySave),
         Result.readTerms(), Result.copy('e'), c::quote("++$0", Iteration)}));
  case Hole::Reset:
  case Hole::Begin:
    return all({});
  case Hole::Leave:
    return all({Result.readTerms(), Result.trace(TraceTag::Checked),
                copy('q', 'o'), c::quote("$0--", Iteration)});
  default:
    return fillRecursionHole(Which);
  }
}

Code CutPointEmitter::text(Hole Which) const {
  return With.For == Reader::Run  ? fillTracingHole(Which)
         : P.Is == Kind::Function ? fillRecursionHole(Which)
                                  : fillLoopHole(Which);
}

} // namespace

Guess firstGuess(const Sketch &K, const CutPoint &P) {
  Guess G;
  std::vector<Measure> Ranking;
  for (unsigned I = 0; I < P.Terms.size(); ++I)
    if (P.Terms[I].IsGiven && P.Terms[I].Is == Term::Role::Measure)
      Ranking.push_back({Formula::now(I)});
    else if (P.Terms[I].IsGiven)
      G.Facts.push_back(Formula::now(I));
  if (Ranking.empty() && P.Recurs.empty() && !P.Comparisons.empty()) {
    const Comparison &C = P.Comparisons.front();
    // Choose the order of subtraction so that the difference is likely to
    // decrease. The first comparison is typically `if (n <= 0) return` in a
    // recursive function, and `while (n != 0)` in a loop.
    const bool FromLeft =
        P.Terms[C.Right].Is == Term::Role::Constant &&
        (P.Is == Kind::Function || C.Op == Formula::Op::Unequal);
    Ranking.push_back({FromLeft ? P.now(C.Left) - P.now(C.Right)
                                : P.now(C.Right) - P.now(C.Left)});
  }
  if (K.ChecksTermination && P.Is != Kind::Result)
    G.Ranking = std::move(Ranking);
  return G;
}

std::string settings(const Filling &With) {
  Codes All = {c::assign("__transver_overflows", int(With.Overflows)),
               c::assign("__transver_fails", int(With.MallocMayFail))};
  for (size_t I = 0; I < With.Links.size(); ++I)
    All.push_back(c::quote("__transver_link$0 = $1", I, int(With.Links[I])));
  return c::statements("enum { $0 };\n", c::list(All)).str();
}

std::string fill(const Sketch &K, const Filling &With) {
  Codes Parts;
  for (StringRef Rest = K.Text; !Rest.empty();) {
    const size_t At = std::min(Rest.find(HolePrefix), Rest.size());
    Parts.push_back(Rest.take_front(At));
    Rest = Rest.drop_front(At);
    uint64_t Index = 0;
    if (!Rest.consume_front(HolePrefix) || Rest.consumeInteger(10, Index) ||
        Rest.empty())
      continue;
    const auto Which = Hole(Rest.front());
    Rest = Rest.drop_front();
    // For CBMC, give a large array an unbounded size, because CBMC's traces
    // list every element of an array of known size.
    if (Which == Hole::Length)
      Parts.push_back(With.For == Reader::CBMC
                          ? "__CPROVER_constant_infinity_uint"
                          : Code(Index));
    else if (Index < K.Places.size())
      Parts.push_back(CutPointEmitter(K, With, Index).text(Which));
  }
  return c::paste(Parts).str();
}

} // namespace transver
