//===- Location.cpp - Memory as access paths ------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Location.h"

using namespace clang;

namespace transver::modular {

constexpr size_t MaxSteps = 4;

Location Location::of(const VarDecl &V) {
  Location L{V.getCanonicalDecl(), {Step()}};
  L.Text = V.getNameAsString();
  return L;
}

bool Location::hasIndex() const {
  return llvm::any_of(Steps, [](const Step &S) { return S.Index; });
}

Location::Bytes Location::bytes() const {
  if (isExact() && !Steps.back().Index)
    return {Steps.back().Offset, Steps.back().Offset + Size};
  return Within.value_or(Bytes(INT64_MIN, INT64_MAX));
}

Location Location::pointee() const {
  if (!isExact() || Steps.size() == MaxSteps)
    return {};
  Location L{Root, Steps};
  L.Steps.emplace_back();
  L.Text = "*" + Text;
  L.IsCast = IsCast;
  return L;
}

Location Location::whole() const {
  if (!Root)
    return *this;
  Location L{Root, Steps};
  L.Steps.back() = {};
  L.IsVague = true;
  return L;
}

Location Location::shifted(int64_t Offset) const {
  constexpr int64_t MaxOffset = int64_t(1) << 30;
  if (!Root || IsVague)
    return *this;
  if (Offset < -MaxOffset || Offset > MaxOffset ||
      std::abs(Steps.back().Offset + Offset) > MaxOffset)
    return whole();
  Location L = *this;
  L.Steps.back().Offset += Offset;
  return L;
}

/// Returns the text that precedes the name of a member of the lvalue \p Text.
static std::string selectorOf(StringRef Text) {
  if (!Text.consume_front("*"))
    return (Text + ".").str();
  return (Text.front() == '*' ? "(" + Text + ")->" : Text + "->").str();
}

Location Location::member(StringRef Name, int64_t Offset) const {
  Location L = shifted(Offset);
  L.Size = 0;
  if (!Name.empty())
    L.Text = selectorOf(Text) + Name.str();
  return L;
}

Location rebase(const Location &L, const Location &Target) {
  if (!Target.Root)
    return Target;
  const Location::Step First = L.Steps[1];
  Location Mapped = Target.shifted(First.Offset);
  if (L.Steps.size() > 2) {
    if (Mapped.IsVague || Mapped.Steps.size() + L.Steps.size() - 2 > MaxSteps)
      return {};
    Mapped.Steps.append(L.Steps.begin() + 2, L.Steps.end());
    Mapped.Within = L.Within;
  } else if (L.Within && !Mapped.IsVague && !Mapped.Steps.back().Index) {
    const int64_t Start = Target.Steps.back().Offset;
    Mapped.Within = {Start + L.Within->first, Start + L.Within->second};
  }
  Mapped.IsVague |= L.IsVague;
  Mapped.IsCast |= L.IsCast;
  Mapped.Size = L.Size;
  const StringRef Name = L.Root->getName(), Own = Target.Text;
  StringRef Rest = StringRef(L.Text).ltrim("*(");
  Mapped.Text = L.Text.substr(0, L.Text.size() - Rest.size());
  Rest.consume_front(Name);
  if (Rest.consume_front("->"))
    Mapped.Text += selectorOf(Own) + Rest.str();
  else if (Rest.empty() && !Mapped.Text.empty())
    Mapped.Text = Mapped.Text.substr(1) + Target.Text;
  else
    Mapped.Text += (Own.take_front() == "*" ? Own.drop_front() + Rest
                                            : "(&" + Own + ")" + Rest)
                       .str();
  return Mapped;
}

bool Aliasing::isVisible(const Location &L) const {
  return L.Root && !L.hasIndex() &&
         (L.Root->hasGlobalStorage() ||
          (!L.isDirect() && Stable.count(L.Root)));
}

static bool isConstant(const Location &L) {
  return L.isDirect() && L.Root->hasGlobalStorage() &&
         L.Root->getType().isConstant(L.Root->getASTContext());
}

/// \p A and \p B are parts of one object.
static bool intersect(const Location &A, const Location &B) {
  const Location::Step &X = A.Steps.back(), &Y = B.Steps.back();
  if (A.isExact() && B.isExact() && X.Index == Y.Index && X.Scale == Y.Scale)
    return X.Offset < Y.Offset + B.Size && Y.Offset < X.Offset + A.Size;
  return A.bytes().first < B.bytes().second &&
         B.bytes().first < A.bytes().second;
}

Overlap Aliasing::overlap(const Location &A, const Location &B) const {
  using Reach = Location::Reach;
  const auto If = [](bool May) {
    return May ? Overlap::Possible : Overlap::No;
  };
  if (A.Steps.size() > B.Steps.size())
    return overlap(B, A);
  if (A.Extent == Reach::Nothing || B.Extent == Reach::Nothing ||
      isConstant(A) || isConstant(B))
    return Overlap::No;
  if (!A.Root)
    return If(
        !B.isDirect() || B.Root == Errno || isExposed(*B.Root) ||
        (B.Root->hasGlobalStorage() &&
         A.Extent >= (B.Root == Input ? Reach::Everything : Reach::Shared)));
  if (A.Root == B.Root && A.Steps.size() == B.Steps.size() &&
      std::equal(A.Steps.begin(), A.Steps.end() - 1, B.Steps.begin()))
    return If(intersect(A, B));
  if (!A.isDirect())
    return isBehindParameter(A) && isBehindParameter(B) ? Overlap::UnlessApart
                                                        : Overlap::Possible;
  // No struct contains it, but a pointer may reach each of its bytes.
  if (A.Root == Errno)
    return If(!B.isDirect() && B.Size <= A.Size &&
              B.Steps.back().Offset < A.Size);
  if (B.isDirect() || !isExposed(*A.Root))
    return Overlap::No;
  if (!isBehindParameter(B))
    return Overlap::Possible;
  // No argument points to a variable of the call that it starts.
  return A.Root->hasGlobalStorage() ? Overlap::UnlessApart : Overlap::No;
}

Overlap Aliasing::redirects(const Location &Written, const Location &L) const {
  Location Pointer{L.Root};
  Pointer.Size = PointerSize;
  for (const Location::Step &S : L.Steps) {
    if ((Pointer.Steps.size() && overlap(Written, Pointer) != Overlap::No) ||
        (S.Index && overlap(Written, Location::of(*S.Index)) != Overlap::No))
      return Overlap::Possible;
    Pointer.Steps.push_back(S);
  }
  return Overlap::No;
}

} // namespace transver::modular
