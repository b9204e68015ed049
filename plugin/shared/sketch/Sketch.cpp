//===- Sketch.cpp - A program with holes for a proof ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/sketch/Sketch.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

std::string Term::source(function_ref<std::string(StringRef)> Spell) const {
  std::string Text;
  for (StringRef Rest = Source; !Rest.empty();) {
    const auto [Before, From] = Rest.split('`');
    const auto [Variable, After] = From.split('\'');
    Text += Before.str() + (Variable.empty() ? "" : Spell(Variable));
    Rest = After;
  }
  return Text;
}

std::string Term::source() const {
  return source([](StringRef Variable) { return Variable.str(); });
}

Formula CutPoint::now(unsigned I) const {
  int64_t Value = 0;
  if (Terms[I].Is == Term::Role::Constant && to_integer(Terms[I].Code, Value))
    return Value;
  return Formula::now(I);
}

int CutPoint::find(Term::Role Is) const {
  const auto Found = find_if(Terms, [&](const Term &T) { return T.Is == Is; });
  return Found == Terms.end() ? -1 : int(Found - Terms.begin());
}

std::string CutPoint::toSource(const Formula &F) const {
  return F.toSource([&](const Formula &Leaf, bool IsOperand) {
    const Term &T = Terms[Leaf.number()];
    if (Leaf.op() == Formula::Op::AtEntry)
      return "old(" + T.Spelling + ")";
    return IsOperand && T.Is != Term::Role::Variable &&
                   StringRef(T.Spelling).contains(' ')
               ? "(" + T.Spelling + ")"
               : T.Spelling;
  });
}

std::string CutPoint::where() const {
  return (sys::path::filename(File) + ":" + Twine(Line)).str();
}

std::string hole(uint64_t Place, Hole Which) {
  return HolePrefix + std::to_string(Place) + char(Which);
}

namespace {

/// Calls \p Do with all serialized members. The reader and writer share this
/// list.
template <typename T, typename F> void members(T &V, F Do) {
  using Plain = std::remove_const_t<T>;
  if constexpr (std::is_same_v<Plain, Term>)
    Do(V.Is, V.Code, V.Spelling, V.Source, V.Bits, V.IsUnsigned, V.Changes,
       V.IsGiven, V.OfIndex, V.IsIndex, V.OfPointer);
  else if constexpr (std::is_same_v<Plain, Comparison>)
    Do(V.Left, V.Right, V.Op, V.IsOwn);
  else if constexpr (std::is_same_v<Plain, CutPoint>)
    Do(V.Is, V.Function, V.File, V.Line, V.Havoc, V.Guard, V.Terms,
       V.Comparisons, V.Copies, V.Forget, V.MaySave, V.Recurs);
  else
    Do(V.Places, V.ChecksTermination, V.ChecksReachability, V.QueriesValidity,
       V.HasMoreExact, V.Links, V.UnwindBound, V.Constants, V.Trusted, V.Unused,
       V.Refused);
}

template <typename T> constexpr bool IsVector = false;
template <typename T> constexpr bool IsVector<std::vector<T>> = true;

template <typename T> void put(json::OStream &JSON, const T &V) {
  if constexpr (std::is_scalar_v<T>)
    JSON.value(int64_t(V));
  else if constexpr (std::is_same_v<T, std::string>)
    JSON.value(json::fixUTF8(V));
  else if constexpr (IsVector<T>)
    JSON.array([&] {
      for (const auto &Each : V)
        put(JSON, Each);
    });
  else
    JSON.array([&] {
      members(V, [&](const auto &...Each) { (put(JSON, Each), ...); });
    });
}

template <typename T> bool get(const json::Value &From, T &V) {
  if constexpr (std::is_scalar_v<T>) {
    const auto Value = From.getAsInteger();
    return Value && (V = T(*Value), true);
  } else if constexpr (std::is_same_v<T, std::string>) {
    const auto Text = From.getAsString();
    return Text && (V = Text->str(), true);
  } else {
    const json::Array *Parts = From.getAsArray();
    bool Good = Parts;
    if constexpr (IsVector<T>)
      Good = Good && all_of(*Parts, [&](const json::Value &Each) {
               return get(Each, V.emplace_back());
             });
    else
      members(V, [&](auto &...Each) {
        size_t At = 0;
        Good = Good && Parts->size() == sizeof...(Each) &&
               (get((*Parts)[At++], Each) && ...);
      });
    return Good;
  }
}

} // namespace

std::string Sketch::write() const {
  std::string Written;
  raw_string_ostream OS(Written);
  json::OStream JSON(OS);
  put(JSON, *this);
  OS << '\n' << Text;
  return Written;
}

Expected<Sketch> Sketch::read(StringRef Written) {
  const auto [Head, Text] = Written.split('\n');
  Expected<json::Value> Parsed = json::parse(Head);
  if (!Parsed)
    return Parsed.takeError();
  Sketch K;
  if (!get(*Parsed, K))
    return createStringError(
        inconvertibleErrorCode(),
        "the file was written by a different version of the plugin");
  K.Text = Text.str();
  return K;
}

} // namespace transver
