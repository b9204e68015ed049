//===- Code.cpp - Trees of generated C code -------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/code/Nodes.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MemAlloc.h"
#include "llvm/Support/raw_ostream.h"
#include <cstring>

using llvm::ArrayRef;
using llvm::StringRef;

namespace transver::c {

Code::Code(StringRef Text) {
  if (Text.empty())
    return;
  N = new (llvm::safe_malloc(sizeof(Node) + Text.size()))
      Node{1, unsigned(Text.size()), Kind::Text, 0, true, {}};
  std::memcpy(static_cast<void *>(N + 1), Text.data(), Text.size());
}

void Code::destroy(Node *N) {
  // Loop rather than recurse on the first child: the tree for a sum of 30,000
  // terms is 30,000 levels deep on the left.
  while (N) {
    Node *First = nullptr;
    if (N->K != Kind::Text && N->Size) {
      Code *Parts = reinterpret_cast<Code *>(N + 1);
      First = Parts[0].N;
      std::destroy(Parts + 1, Parts + N->Size);
    }
    std::free(N);
    N = First && !--First->Owners ? First : nullptr;
  }
}

Code Nodes::make(Kind K, const Code *First, ArrayRef<Code> Rest,
                 bool SkipsEmpty, const char *Form) {
  const bool IsAsItsParts = K == Kind::Sequence || K == Kind::Block;
  Code Tree;
  Code::Node *N = Tree.N = new (
      llvm::safe_malloc(sizeof(Code::Node) + (Rest.size() + 1) * sizeof(Code)))
      Code::Node{1, 0, K, 0, !IsAsItsParts, {Form}};
  const auto Add = [N](const Code &Part) {
    new (reinterpret_cast<Code *>(N + 1) + N->Size++) Code(Part);
    N->Uses |= Part.N ? Part.N->Uses : 0;
    N->Acts |= Part.acts();
  };
  if (First)
    Add(*First);
  for (const Code &Part : Rest)
    if (!SkipsEmpty || !Part.empty())
      Add(Part);
  if (K == Kind::Filled)
    N->Acts = First->acts();
  return Tree;
}

Code Nodes::leaf(Kind K, TokenRange Range) {
  Code Leaf = make(K, nullptr, {});
  Leaf.N->Range[0] = Range.Begin;
  Leaf.N->Range[1] = Range.End;
  return Leaf;
}

Code Nodes::withUse(Use Usage, const Code &E) {
  Code Tree = make(Kind::Using, &E, {});
  Tree.N->Uses |= Usage;
  return Tree;
}

Code Nodes::withParts(const Code &Tree, ArrayRef<Code> Parts) {
  Code New = make(kind(Tree), &Parts[0], Parts.drop_front(), false, form(Tree));
  New.N->Uses |= Tree.N->Uses;
  return New;
}

Code tokens(TokenRange Range) { return Nodes::leaf(Kind::Tokens, Range); }
Code endOfLine() { return Nodes::leaf(Kind::LineEnd, {}); }
Code lineOf(TokenIndex At) { return Nodes::leaf(Kind::LineOf, {At, At + 1}); }
Code hole(unsigned Number) { return Nodes::leaf(Kind::Hole, {Number, 0}); }

Code quoteOf(const char *Form, ArrayRef<Code> Parts, Kind K) {
  return Nodes::make(K, nullptr, Parts, false, Form);
}

Code literal(StringRef Text) {
  std::string Quoted;
  llvm::raw_string_ostream OS(Quoted);
  OS << '"';
  OS.write_escaped(Text, /*UseHexEscapes=*/false) << '"';
  return OS.str();
}

/// Creates a node of kind \p K whose children are the non-empty \p Items. If
/// fewer than two items are non-empty, returns the single item or empty code
/// instead.
static Code several(Kind K, ArrayRef<Code> Items, const char *Between) {
  const auto IsSomething = [](const Code &Item) { return !Item.empty(); };
  const Code *First = llvm::find_if(Items, IsSomething);
  if (First == Items.end())
    return {};
  if (std::none_of(First + 1, Items.end(), IsSomething))
    return *First;
  return Nodes::make(K, nullptr, Items, /*SkipsEmpty=*/true, Between);
}

Code list(ArrayRef<Code> Items, const char *Between) {
  return several(Kind::List, Items, Between);
}
Code paste(ArrayRef<Code> Items) { return several(Kind::Paste, Items, ""); }

Code parens(const Code &E) { return Nodes::make(Kind::Parens, &E, {}); }
Code primary(const Code &E) { return Nodes::make(Kind::Primary, &E, {}); }
Code negated(const Code &E) { return Nodes::make(Kind::Negated, &E, {}); }
Code cast(const Code &Type, const Code &E) { return quote("($0)$1", Type, E); }
Code call(const Code &Callee, ArrayRef<Code> Arguments) {
  return Nodes::make(Kind::Call, &Callee, Arguments, /*SkipsEmpty=*/true);
}
Code assign(const Code &Target, const Code &Value) {
  return Nodes::make(Kind::Assign, &Target, Value);
}

Code sequence(ArrayRef<Code> Steps) {
  return several(Kind::Sequence, Steps, nullptr);
}
Code block(ArrayRef<Code> Steps) {
  return Nodes::make(Kind::Block, nullptr, Steps, /*SkipsEmpty=*/true);
}
Code ifThen(const Code &Condition, const Code &Then, const Code &Else) {
  return Nodes::make(Kind::If, &Condition, {Then, Else});
}
Code when(const Code &Condition, const Code &Step) {
  return Nodes::make(Kind::When, &Condition, Step);
}
Code cases(ArrayRef<Code> ConditionsAndBodies) {
  assert(ConditionsAndBodies.size() % 2 == 0 && "a condition has no body");
  return ConditionsAndBodies.empty()
             ? Code()
             : Nodes::make(Kind::Cases, nullptr, ConditionsAndBodies);
}
Code check(const Code &Condition, const Code &Failure) {
  return Nodes::make(Kind::Check, &Condition, Failure);
}
Code statement(const Code &Step) {
  return Step.acts() ? Nodes::make(Kind::Statement, &Step, {}) : Code();
}
Code braces(const Code &Step) {
  return Step.acts() ? statements("{ $0 }", statement(Step))
                     : statements("{ }");
}

Code withUse(Use Usage, const Code &E) { return Nodes::withUse(Usage, E); }
Code assume(const Code &Condition) {
  return withUse(UsesAssume, call("__VERIFIER_assume", Condition));
}

Code fill(const Code &Template, ArrayRef<Code> Values) {
  return Template.empty() ? Code()
                          : Nodes::make(Kind::Filled, &Template, Values);
}

bool contains(const Code &Tree, const Code &Part) {
  return Tree.isSame(Part) || llvm::any_of(Tree.parts(), [&](const Code &Each) {
           return contains(Each, Part);
         });
}

Code replaceTokens(const Code &Tree, llvm::function_ref<Code(TokenRange)> By) {
  if (Tree.is(Kind::Tokens))
    return By(Tree.tokens());
  Codes Parts;
  for (const Code &Part : Tree.parts())
    Parts.push_back(replaceTokens(Part, By));
  return Parts.empty() ? Tree : Nodes::withParts(Tree, Parts);
}

} // namespace transver::c
