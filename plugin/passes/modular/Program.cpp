//===- Program.cpp - A unit as loop-free functions over integers ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Program.h"
#include "support/Library.h"
#include "support/Types.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver::modular {

constexpr char MarkerBegin = '\x01', MarkerEnd = '\x02';

StringRef Scalar::name() const {
  if (Stride)
    return "address";
  switch (Bits) {
  case 1:
    return "truth";
  case 8:
    return IsSigned ? "i8" : "u8";
  case 16:
    return IsSigned ? "i16" : "u16";
  case 32:
    return IsSigned ? "i32" : "u32";
  default:
    return IsSigned ? "i64" : "u64";
  }
}

Scalar Scalar::of(QualType T, const ASTContext &Context) {
  if (T->isIncompleteType())
    return {};
  T = bare(T, Context);
  if (T->isBooleanType())
    return Bool;
  if (T->isPointerType()) {
    const QualType To = T->getPointeeType();
    if (Context.getTypeSize(T) != Context.getTypeSize(Context.VoidPtrTy) ||
        To.hasAddressSpace() || T->isVariablyModifiedType())
      return {};
    const int64_t Size = To->isIncompleteType() || To->isFunctionType()
                             ? 1
                             : Context.getTypeSizeInChars(To).getQuantity();
    return {unsigned(Context.getTypeSize(T)), false, Size ? Size : -1};
  }
  if (!T->isBuiltinType() || !T->isIntegerType() || Context.getTypeSize(T) > 64)
    return {};
  return {unsigned(Context.getTypeSize(T)), T->isSignedIntegerType()};
}

std::string Atom::marker() const {
  return std::string{MarkerBegin, When} + std::to_string(Place) + MarkerEnd;
}

std::string resolve(StringRef Text,
                    llvm::function_ref<std::string(Atom)> Spell) {
  std::string Resolved;
  for (size_t At; (At = Text.find(MarkerBegin)) != StringRef::npos;) {
    Atom A{0, Atom::Time(Text[At + 1])};
    Resolved += Text.take_front(At);
    Text = Text.drop_front(At + 2);
    Text.consumeInteger(10, A.Place);
    Text = Text.drop_front();
    Resolved += Spell(A);
  }
  return Resolved + Text.str();
}

void forEachAtom(StringRef Text, llvm::function_ref<void(Atom)> Visit) {
  resolve(Text, [&](Atom A) { return Visit(A), std::string(); });
}

Linear Linear::operator+(const Linear &Other) const {
  Linear Sum = *this;
  Sum.Constant = int64_t(uint64_t(Constant) + Other.Constant);
  for (const auto &[A, Factor] : Other.Factors)
    if (!(Sum.Factors[A] = int64_t(uint64_t(Sum.Factors[A]) + Factor)))
      Sum.Factors.erase(A);
  return Sum;
}

Linear Linear::operator*(int64_t By) const {
  Linear Product{{}, int64_t(uint64_t(Constant) * By)};
  for (const auto &[A, Factor] : Factors)
    if (const auto Own = int64_t(uint64_t(Factor) * By))
      Product.Factors[A] = Own;
  return Product;
}

Linear Linear::at(Atom::Time When) const {
  Linear Then{{}, Constant};
  for (const auto &[A, Factor] : Factors)
    Then.Factors[{A.Place, When}] = Factor;
  return Then;
}

unsigned Function::Body::add(Place::Kind Is, Scalar Type, Location Where) {
  SmallVector<StringRef> Words;
  std::string Letters = Where.Text;
  std::replace_if(
      Letters.begin(), Letters.end(), [](char C) { return !llvm::isAlnum(C); },
      ' ');
  llvm::SplitString(Letters, Words);
  std::string Stem = llvm::join(Words, "_");
  if (Is == Place::Address)
    Stem += "_address";
  else if (Words.size() == 1 && Where.Steps.size() > 1)
    Stem += "_value";
  // The names that the output or a compiler has another use for.
  static const llvm::Regex Taken(
      "^($|[0-9]|(any|add|sub|mul|div|rem|shl|shr|body|call|check|recurse|old|"
      "entry|rank|MAX)_|([iu][0-9]+|address|truth|above|between|abort|CHECK|"
      "ASSUME|STOP|reach_error|assumed|checked|entered|measured|repeated|linux|"
      "unix)$)");
  static const IdentifierTable Keywords([] {
    LangOptions All;
    All.C99 = All.GNUKeywords = All.Bool = All.CPlusPlus = All.CPlusPlus11 =
        true;
    return All;
  }());
  if (Taken.match(Stem) || Stem == "typeof_unqual" ||
      Keywords.find(Stem) != Keywords.end())
    Stem = "v_" + Stem;
  std::string Name = Stem;
  if (!Names.insert(Name).second)
    for (size_t N = Places.size();
         !Names.insert(Name = Stem + "_" + std::to_string(N)).second;)
      ++N;
  Places.push_back({Is, Type, std::move(Where), Name});
  return Places.size() - 1;
}

ArrayRef<Node> Function::Body::nodesOf(unsigned Index) const {
  return ArrayRef<Node>(Nodes)
      .drop_until(
          [&](const Node &N) { return N.Is == Node::Head && N.Index == Index; })
      .take_until([&](const Node &N) {
        return N.Is == Node::Tail && N.Index == Index;
      });
}

std::set<unsigned> Function::Body::findErratic(ArrayRef<Node> Within) const {
  std::set<unsigned> Erratic;
  bool Leaves = false;
  for (const Node &N : llvm::reverse(Within)) {
    if (N.Is == Node::Jump || N.Is == Node::Stop || N.Is == Node::End ||
        N.Is == Node::Else || N.Is == Node::If)
      Leaves =
          &N != &Nodes.back() && (N.Is == Node::Jump || N.Is == Node::Stop);
    if (Leaves)
      continue;
    for (const auto &[I, How] : N.Havocs)
      if (How == Overlap::Possible)
        Erratic.insert(I);
    if (N.Is == Node::Invoke)
      for (const auto &[Own, Theirs] :
           llvm::zip(Calls[N.Index].Cells, Calls[N.Index].Callee->Face.Cells))
        if (Own.Target && Theirs.IsErratic)
          Erratic.insert(*Own.Target);
  }
  return Erratic;
}

void Function::Body::keepWeightiest(std::vector<unsigned> &All,
                                    size_t Count) const {
  llvm::sort(All, [&](unsigned A, unsigned B) {
    return std::pair(Places[B].Weight, A) < std::pair(Places[A].Weight, B);
  });
  All.resize(std::min(All.size(), Count));
  llvm::sort(All);
}

std::vector<unsigned> Function::Body::inputs() const {
  std::vector<unsigned> All;
  for (const std::optional<unsigned> &P : Parameters)
    if (P && Places[*P].IsTracked)
      All.push_back(*P);
  llvm::append_range(All, Cells);
  return All;
}

static const VarDecl *makeGhost(ASTContext &Context, StringRef Name,
                                QualType Type) {
  return VarDecl::Create(Context, Context.getTranslationUnitDecl(), {}, {},
                         &Context.Idents.get(Name), Type, nullptr, SC_Static);
}

Program::Program(ASTContext &Context)
    : Context(Context),
      Input(makeGhost(Context, "input_left", Context.UnsignedLongLongTy)),
      Errno(makeGhost(Context, "errno", Context.IntTy)),
      Pointer(Scalar::of(Context.VoidPtrTy, Context)),
      LendsBuffers(namesAny(Context, Trait::OpensMemoryStream) ||
                   namesAny(Context, Trait::LendsBuffer)) {}

} // namespace transver::modular
