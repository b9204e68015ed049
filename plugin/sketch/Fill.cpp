//===- Fill.cpp - One round of each loop, from any state ------------------===//

#include "sketch/Fill.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

using Reader = Filling::Reader;
using Kind = CutPoint::Kind;

/// Steps are expressions, each with a comma behind it; this makes one of them.
std::string all(const std::string &Steps) { return "(" + Steps + "(void)0)"; }
std::string when(const std::string &Condition, const std::string &Then,
                 const std::string &Else = "") {
  return "(" + Condition + " ? " + all(Then) + " : " + all(Else) + "), ";
}

/// Each bit more in a ghost is paid for at each join.
std::string typeOf(const Term &T) {
  return T.Bits == 1   ? "char "
         : T.Bits > 64 ? "__transver_wide "
                       : std::string(T.IsUnsigned ? "unsigned " : "") +
                             (T.Bits > 32 ? "long long " : "int ");
}

/// Fills the holes of one place. Its ghosts are r, the number of the round, and
/// for each term its value now (v), at entry (e), and where the round began (q).
class Filler {
public:
  Filler(const Sketch &K, const Filling &With, unsigned Index);
  std::string text(Hole Which) const;

private:
  std::string ghost(char Stem, int Term = -1) const {
    return std::string("__transver_r") + Stem + utostr(Index) +
           (Term < 0 ? "" : "_" + itostr(Term));
  }
  std::string code(const Formula &F, char Now = 'v') const {
    return F.code([&](const Formula &Leaf, bool) {
      return (P.Terms[Leaf.number()].Bits > 56 ? "(__transver_wide)"
                                               : "(long long)") +
             ghost(Leaf.op() == Formula::Op::Now ? Now : 'e', Leaf.number());
    });
  }
  std::string name(Told What) const {
    return '"' + (char(What) + utostr(Index)) + '"';
  }
  std::string check(const std::string &Condition, Told What) const {
    return With.For == Reader::Verifier
               ? when("!(" + Condition + ")", "reach_error(), ")
               : "__CPROVER_assert(" + Condition + ", " + name(What) + "), ";
  }
  std::string assume(const std::string &Condition) const {
    return (With.For == Reader::Verifier ? "__VERIFIER_assume("
                                         : "__CPROVER_assume(") +
           Condition + "), ";
  }
  std::string declare(StringRef Storage, StringRef Stems) const;
  std::string look() const;
  std::string copy(char To, char From = 'v') const;
  std::string tell(Told What, char Earlier = 'e') const;
  std::string checkFacts() const;
  std::string anyState() const;
  Formula moving(const Formula &F, std::string &Stays) const;
  std::string checkOrder() const;
  std::string enter() const;
  std::string staysInside() const;
  std::string begin() const;
  std::string ofLoop(Hole Which) const;
  std::string ofCall(Hole Which) const;
  std::string ofRun(Hole Which) const;

  const Sketch &K;
  const Filling &With;
  const unsigned Index;
  const CutPoint &P;
  const Guess &G;
  const std::string Round = ghost('r');
  const bool AsksClosed; ///< of some place
  BitVector Used;        ///< terms
};

Filler::Filler(const Sketch &K, const Filling &With, unsigned Index)
    : K(K), With(With), Index(Index), P(K.Places[Index]),
      G(With.Guesses[Index]),
      AsksClosed(any_of(With.Guesses,
                        [](const Guess &Each) { return bool(Each.Closed); })),
      Used(P.Terms.size(), With.Tells) {
  const auto Use = [&](const Formula &F) {
    F.forEachTerm([&](const Formula &Leaf) { Used.set(Leaf.number()); });
  };
  for_each(G.Facts, Use);
  if (G.Closed)
    for_each(*G.Closed, Use);
  if (G.Order)
    for (const Measure &M : *G.Order)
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

std::string Filler::declare(StringRef Storage, StringRef Stems) const {
  std::string Text;
  for (char Stem : Stems)
    for (unsigned I : Used.set_bits())
      Text += Storage.str() + typeOf(P.Terms[I]) + ghost(Stem, I) + " = 0; ";
  return Text;
}

std::string Filler::look() const {
  std::string Text;
  for (unsigned I : Used.set_bits())
    Text += ghost('v', I) + " = " + P.Terms[I].Code + ", ";
  return Text;
}

std::string Filler::copy(char To, char From) const {
  std::string Text;
  for (unsigned I : Used.set_bits())
    Text += ghost(To, I) + " = " + ghost(From, I) + ", ";
  return Text;
}

std::string Filler::tell(Told What, char Earlier) const {
  if (!With.Tells ||
      (!With.TellsHeads && (What == Told::Checked || What == Told::Assumed)))
    return "";
  std::string Values = "0", Needed = "__transver_any_bool()";
  for (char Stem : {'v', Earlier})
    for (unsigned I = 0; I < P.Terms.size(); ++I) {
      Values += ", " + (Used[I] ? ghost(Stem, I) : "0");
      if (Used[I])
        Needed += " | (char)" + ghost(Stem, I);
    }
  if (With.For == Reader::Run)
    return "__transver_tell('" + std::string(1, char(What)) + "', " +
           utostr(Index) + ", " + utostr(2 * P.Terms.size()) +
           ", (long long[]){" + Values + "} + 1), ";
  // CBMC solves only for what an assertion or an assumption depends on.
  return assume("(" + Needed + ") & 1") + "__CPROVER_output(" + name(What) +
         ", " + Values + "), ";
}

std::string Filler::checkFacts() const {
  std::string Text = tell(Told::Checked);
  for (const Formula &F : G.Facts)
    Text += check(code(F), Told::Checked);
  return Text;
}

std::string Filler::anyState() const {
  std::string Text = P.Havoc + look();
  for (const Formula &F : G.Facts)
    Text += assume(code(F));
  return Text + tell(Told::Assumed);
}

/// The sum F without what does not change, and in Stays that it does not: a solver
/// sees much sooner that i grows than that n - i falls.
Formula Filler::moving(const Formula &F, std::string &Stays) const {
  if (F.op() == Formula::Op::Plus || F.op() == Formula::Op::Minus) {
    const Formula Left = moving(F.left(), Stays),
                  Right = moving(F.right(), Stays);
    return F.op() == Formula::Op::Plus ? Left + Right : Left - Right;
  }
  if (F.op() == Formula::Op::Now && !P.Terms[F.number()].Changes)
    Stays += ghost('v', F.number()) + " == " + ghost('q', F.number()) + " && ";
  else if (F.op() != Formula::Op::Constant)
    return F;
  return 0;
}

std::string Filler::checkOrder() const {
  if (!G.Order)
    return "";
  std::string Falls = P.Recurs.empty() ? "0" : "!" + ghost('s');
  for (const Measure &M : reverse(*G.Order)) {
    std::string Stays;
    const Formula Part = moving(M.Of, Stays),
                  Above(Formula::Op::AtLeast, M.Of, M.Floor);
    const auto Is = [&](const char *Sign) {
      return "(" + Stays + "(" + code(Part) + ") " + Sign + " (" +
             code(Part, 'q') + "))";
    };
    Falls = "(" + Is("<") + " && " + code(Above, 'q') + ")" +
            (Falls == "0" ? ""
                          : " || ((" + Is("<=") + " || !(" + code(Above) +
                                ")) && (" + Falls + "))");
  }
  if (const int Turns = P.find(Term::Role::Turns); Turns >= 0)
    Falls += " || !" + ghost('q', P.find(Term::Role::Waits)) + " || " +
             ghost('q', Turns) + " != " + ghost('v', Turns);
  return tell(Told::Pair, 'q') + check(Falls, Told::Pair);
}

std::string Filler::enter() const {
  return copy('e') + checkFacts() +
         (AsksClosed ? ghost('i') + " = __transver_inside, " : "");
}

/// A path from a closed set may end in a later round of what it has entered itself:
/// that is another one from any state. Else it has left its loop.
std::string Filler::staysInside() const {
  return AsksClosed ? check("!__transver_inside || " + ghost('i'), Told::Way)
                    : "";
}

std::string Filler::begin() const {
  std::string First = copy('q'), Last = checkOrder() + staysInside();
  if (G.Closed) {
    std::string Inside = "!__transver_inside && __transver_any_bool()",
                Again = tell(Told::Pair, 'q');
    for (const Formula &F : *G.Closed) {
      Inside += " && (" + code(F) + ")";
      Again += check(code(F), Told::Pair);
    }
    First += when(Inside, "__transver_inside = " + ghost('m') + " = 1, " +
                              tell(Told::Inside));
    Last = when(ghost('m'), Again, Last);
  }
  return (G.Order || G.Closed ? look() : "") + when(Round + " == 1", First) +
         when(Round + " > " + utostr(G.Span), Last + assume("0"));
}

std::string Filler::ofLoop(Hole Which) const {
  const std::string IsOutside =
      G.Closed ? check("!" + ghost('m'), Told::Way) : "";
  // Who leaves at once has just entered: in any other state a round came before.
  const std::string Later = ghost('h');
  switch (Which) {
  case Hole::Ghosts:
    return "int " + Round + " = 0, " + Later + " = 0" +
           (AsksClosed ? ", " + ghost('i') + " = 0, " + ghost('m') + " = 0"
                       : "") +
           (P.Recurs.empty() ? "" : ", " + ghost('s') + " = 0") + "; " +
           declare("", "veq") + P.Copies;
  case Hole::Reset:
    return all(IsOutside + P.Forget + Round + " = 0, ");
  case Hole::Head: {
    // (Counted on all paths alike, the round is a constant to a verifier that unwinds.)
    const std::string Any = G.IsExact ? ""
                                      : Later + " = __transver_any_bool(), " +
                                            when(Later, anyState());
    return all(look() + when(Round + " == 0", enter() + Any, checkFacts()) +
               Round + "++, " +
               (P.Recurs.empty()
                    ? ""
                    : ghost('s') + " = " + P.Recurs + ", " + P.MaySave));
  }
  case Hole::Begin:
    return all(begin());
  case Hole::Leave:
    return all(IsOutside + when(Round + " == 1", assume("!" + Later)));
  case Hole::Behind:
    return all(IsOutside);
  default:
    return "";
  }
}

/// The outermost call may run its body, from any state, and then the path ends.
std::string Filler::ofCall(Hole Which) const {
  const Filler Result(K, With, Index + 1);
  const std::string Called = P.MaySave + Result.look() + Result.copy('e'),
                    Runs = ghost('h');
  switch (Which) {
  case Hole::Statics:
    return "static int " + Round + ", " + ghost('i') + "; " +
           declare("static ", "eq");
  case Hole::Ghosts:
    return "int " + Runs + " = 0; " + declare("", "v") +
           Result.declare("", "ve") + P.Copies;
  case Hole::Head:
    return "(" + look() +
           when(Round, checkFacts() + checkOrder() + staysInside(),
                enter() + Runs + " = __transver_any_bool(), ") +
           Runs + ")";
  case Hole::Reset:
    return all(anyState() + copy('q') + Round + " = 1, " + Called);
  case Hole::Begin:
    return all(Called + Result.anyState());
  case Hole::Leave:
    return all(Result.look() + Result.checkFacts() + staysInside() +
               assume("0"));
  default:
    return all("");
  }
}

std::string Filler::ofRun(Hole Which) const {
  const std::string State = look() + when("!" + Round, copy('e')) +
                            tell(Told::Checked),
                    Pair = K.AsksEnd
                               ? look() + when(Round, tell(Told::Pair, 'q')) +
                                     copy('q')
                               : "";
  if (P.Is != Kind::Function)
    return Which == Hole::Head    ? all(State + P.MaySave)
           : Which == Hole::Begin ? all(Pair + Round + " = 1, ")
                                  : ofLoop(Which);
  const Filler Result(K, With, Index + 1);
  switch (Which) {
  case Hole::Ghosts:
    return ofCall(Which) + declare("", "o");
  case Hole::Head:
    return "(" + State + copy('o', 'q') + Pair + P.MaySave + Result.look() +
           Result.copy('e') + "++" + Round + ")";
  case Hole::Reset:
  case Hole::Begin:
    return all("");
  case Hole::Leave:
    return all(Result.look() + Result.tell(Told::Checked) + copy('q', 'o') +
               Round + "--, ");
  default:
    return ofCall(Which);
  }
}

std::string Filler::text(Hole Which) const {
  return With.For == Reader::Run  ? ofRun(Which)
         : P.Is == Kind::Function ? ofCall(Which)
                                  : ofLoop(Which);
}

} // namespace

Guess firstGuess(const Sketch &K, const CutPoint &P) {
  Guess G;
  std::vector<Measure> Order;
  for (unsigned I = 0; I < P.Terms.size(); ++I)
    if (P.Terms[I].IsGiven && P.Terms[I].Is == Term::Role::Measure)
      Order.push_back({Formula::now(I)});
    else if (P.Terms[I].IsGiven)
      G.Facts.push_back(Formula::now(I));
  if (Order.empty() && P.Recurs.empty() && !P.Comparisons.empty()) {
    const Comparison &C = P.Comparisons.front();
    // `if (n <= 0) return` in a function, `while (n != 0)` in a loop.
    const bool FromLeft =
        P.Terms[C.Right].Is == Term::Role::Constant &&
        (P.Is == Kind::Function || C.Op == Formula::Op::Unequal);
    Order.push_back({FromLeft ? P.now(C.Left) - P.now(C.Right)
                              : P.now(C.Right) - P.now(C.Left)});
  }
  if (K.AsksEnd && P.Is != Kind::Result)
    G.Order = std::move(Order);
  return G;
}

std::string settings(const Filling &With) {
  std::string Text =
      "enum { __transver_overflows = " + itostr(int(With.Overflows)) +
      ", __transver_fails = " + itostr(With.MallocMayFail);
  for (size_t I = 0; I < With.Links.size(); ++I)
    Text += ", __transver_link" + utostr(I) + " = " + itostr(With.Links[I]);
  return Text + " };\n";
}

std::string fill(const Sketch &K, const Filling &With) {
  std::string Text;
  for (StringRef Rest = K.Text; !Rest.empty();) {
    const size_t At = std::min(Rest.find(HolePrefix), Rest.size());
    Text += Rest.take_front(At);
    Rest = Rest.drop_front(At);
    uint64_t Index = 0;
    if (!Rest.consume_front(HolePrefix) || Rest.consumeInteger(10, Index) ||
        Rest.empty())
      continue;
    const auto Which = Hole(Rest.front());
    Rest = Rest.drop_front();
    // (A trace has each element of an array whose length CBMC knows.)
    if (Which == Hole::Length)
      Text += With.For == Reader::CBMC ? "__CPROVER_constant_infinity_uint"
                                       : utostr(Index);
    else if (Index < K.Places.size())
      Text += Filler(K, With, Index).text(Which);
  }
  return Text;
}

} // namespace transver
