//===- Annotations.cpp - The user's ranking functions and invariants ------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Annotations.h"
#include "driver/support/StringUtils.h"
#include "shared/sketch/LoopClauses.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver::loops {

/// Returns the lines of \p File, or none if it has no clause.
static ArrayRef<StringRef> annotatedLines(const std::string &File) {
  static StringMap<
      std::pair<std::unique_ptr<MemoryBuffer>, SmallVector<StringRef>>>
      Files;
  const auto [At, IsNew] = Files.try_emplace(File);
  auto &[Text, Lines] = At->second;
  if (!IsNew)
    return Lines;
  if (auto Read = MemoryBuffer::getFile(File);
      Read && (*Read)->getBuffer().contains("variant")) {
    Text = std::move(*Read);
    Text->getBuffer().split(Lines, '\n');
  }
  return Lines;
}

std::vector<Annotation> readAnnotations(const LoopNote &Loop) {
  const ArrayRef<StringRef> Lines = annotatedLines(Loop.File);
  if (!Loop.Line || Loop.Line > Lines.size())
    return {};
  const char *const Begin = Lines[0].data();
  const StringRef Before(
      Begin, Lines[Loop.Line - 1].take_front(Loop.Column - 1).end() - Begin);
  std::vector<Annotation> All;
  for (const LoopClause &Each : findLoopClauses(Before)) {
    const StringRef Prefix(Begin, Each.Text.data() - Begin);
    All.push_back(
        {Each.IsVariant,
         {Loop.File, unsigned(Prefix.count('\n') + 1),
          unsigned(Prefix.size() - Prefix.rfind('\n')), Each.Text.str()}});
  }
  return All;
}

namespace {

Ref asCondition(Ref T) { return isCondition(T) ? T : negate(isZero(T)); }
Ref asNumber(Ref T) {
  return isCondition(T) ? choice(T, number(1), number(0)) : T;
}

/// A recursive descent parser. After an error it returns arbitrary terms.
class ClauseParser {
public:
  ClauseParser(Slice &S, StringRef Text) : S(S), Rest(Text) {}

  Expected<Ref> parse() {
    const Ref T = Rest.size() > 1000 ? fail("it is too long") : conditional();
    if (!Rest.empty())
      fail("unexpected `" + Rest + "`");
    if (!Problem.empty())
      return createStringError(inconvertibleErrorCode(), Twine(Problem));
    return T;
  }

private:
  Ref fail(const Twine &Message) {
    Problem = Problem.empty() ? Message.str() : Problem;
    Rest = "";
    return number(0);
  }
  bool take(StringRef Token) {
    Rest = Rest.ltrim(" \t\r\n@");
    return !(Token == "==" && Rest.take_front(3) == "==>") &&
           Rest.consume_front(Token);
  }
  Ref conditional() {
    Ref T = conjunction();
    while (take("||"))
      T = any({asCondition(T), asCondition(conjunction())});
    if (take("==>"))
      return implies(asCondition(T), asCondition(conditional()));
    if (!take("?"))
      return T;
    const Ref Then = asNumber(conditional());
    return take(":") ? choice(asCondition(T), Then, asNumber(conditional()))
                     : fail("expected `:`");
  }
  Ref conjunction() {
    const Ref T = comparison();
    return take("&&") ? all({asCondition(T), asCondition(conjunction())}) : T;
  }
  /// As in ACSL, `a < b < c` means `a < b && b < c`.
  Ref comparison() {
    std::vector<Ref> Chain;
    for (Ref Last = sum();;) {
      const StringRef Operators[] = {"<=", ">=", "==", "!=", "<", ">"};
      const auto *Found =
          find_if(Operators, [&](StringRef Each) { return take(Each); });
      if (Found == std::end(Operators))
        return Chain.empty() ? Last : all(Chain);
      const Ref A = asNumber(Last), B = Last = asNumber(sum());
      Chain.push_back(std::array{atMost(A, B), atMost(B, A), equal(A, B),
                                 negate(equal(A, B)), less(A, B),
                                 less(B, A)}[Found - Operators]);
    }
  }
  Ref sum() {
    for (Ref T = product();;) {
      const Int Sign = take("+") ? 1 : take("-") ? -1 : 0;
      if (!Sign)
        return T;
      const Int Scale = Scales.lookup(T);
      const Ref Other = asNumber(product());
      const bool IsDistance = Scale && Scales.count(Other);
      T = add(asNumber(T),
              times(Other, Scale && !IsDistance ? Sign * Scale : Sign));
      if (IsDistance)
        T = floorOf(T, Scale);
      else if (Scale)
        Scales[T] = Scale;
    }
  }
  Ref product() {
    for (Ref T = operand();;) {
      if (take("*"))
        T = multiply(asNumber(T), asNumber(operand()));
      else if (const bool IsQuotient = take("/"); IsQuotient || take("%"))
        T = operation(IsQuotient ? Op::Quotient : Op::Remainder, asNumber(T),
                      asNumber(operand()));
      else
        return T;
    }
  }
  Ref operand() {
    if (take("-"))
      return times(asNumber(operand()), -1);
    if (take("!"))
      return negate(asCondition(operand()));
    if (take("(")) {
      const Ref T = conditional();
      return take(")") ? T : fail("expected `)`");
    }
    if (uint64_t N = 0; !Rest.consumeInteger(0, N)) {
      Rest = Rest.ltrim("uUlL");
      return number(N);
    }
    SmallVector<StringRef> Parts;
    if (!Regex(R"(^\**[A-Za-z_]([A-Za-z0-9_.]|->|\[[^]]*\])*)")
             .match(Rest, &Parts))
      return fail("expected a number or a variable");
    Rest = Rest.substr(Parts[0].size());
    return lookUp(withoutBlanks(Parts[0]));
  }
  /// Returns the value of the first read of \p Name from the loop's header on, or
  /// else of the last one before it.
  Ref lookUp(const std::string &Name) {
    Activation &A = *S.Main->In;
    std::vector<const Value *> Reads;
    for (const BasicBlock *B : A.G.Order)
      if (S.isInside(A, *B))
        append_range(Reads, make_pointer_range(*B));
    for (const BasicBlock *B = S.Main->L->getHeader();
         (B = A.G.dominatorOf(*B));)
      for (const Instruction &I : reverse(*B))
        Reads.push_back(&I);
    append_range(Reads, make_pointer_range(A.F.args()));
    for (const Value *V : Reads) {
      if ((!S.P.isVariable(*V) && !isa<LoadInst>(V)) ||
          withoutBlanks(S.P.spell(*V).Text) != Name)
        continue;
      const Ref T = wrap(asNumber(S.valueOf(A, *V)), S.typeOf(*V));
      S.complete();
      if (V->getType()->isPointerTy())
        Scales[T] = std::max<Int>(sizeOf(pointeeOf(S.P.spell(*V).Type)), 1);
      return S.isOfHeader(T, *S.Main)
                 ? T
                 : fail("`" + Name +
                        "` has no known value at the start of an iteration");
    }
    return fail("the function does not read `" + Name +
                "`; macros are not supported");
  }

  Slice &S;
  StringRef Rest;
  std::string Problem;
  DenseMap<Ref, uint64_t> Scales; ///< The element size of each pointer.
};

} // namespace

Expected<Ref> evaluateAnnotation(Slice &S, const Annotation &A) {
  Expected<Ref> T = ClauseParser(S, A.Clause.Text).parse();
  if (!T)
    return T;
  return A.IsVariant ? asNumber(*T) : asCondition(*T);
}

} // namespace transver::loops
