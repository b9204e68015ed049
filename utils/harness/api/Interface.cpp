//===- Interface.cpp - Facts about a library's functions ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/api/Interface.h"
#include "harness/api/Names.h"
#include "shared/LibraryTable.h"
#include "shared/Serialize.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringExtras.h"
#include <map>

using namespace llvm;

namespace transver::api {

/// The fields for which llvm::json has no conversion. A path may have any bytes,
/// unlike a string of JSON.
template <typename T>
constexpr bool IsCustom = std::is_enum_v<T> || std::is_same_v<T, std::string> ||
                          std::is_same_v<T, std::vector<std::string>>;

template <typename T> static json::Value writeField(const T &Field) {
  if constexpr (IsCustom<T>)
    return serialization::write(Field);
  else
    return Field;
}

template <typename T>
static bool readField(const json::Value &V, T &Field, json::Path P) {
  if constexpr (IsCustom<T>)
    return serialization::read(V, Field);
  else
    return fromJSON(V, Field, P);
}

// A struct is an array of its fields. A project has millions of them, and an
// llvm::json::Object takes kilobytes.
// clang-format off
#define STRUCT(NAME) json::Value toJSON(const NAME &S) { json::Array A;
#define FIELD(TYPE, NAME) A.push_back(writeField(S.NAME));
#define END return A; }
#include "harness/api/Interface.def"

#define STRUCT(NAME)                                                           \
  bool fromJSON(const json::Value &V, NAME &S, json::Path P) {                 \
    const json::Array *A = V.getAsArray();                                     \
    size_t I = 0;                                                              \
    const auto Read = [&](auto &Field) {                                       \
      const size_t Own = I++;                                                  \
      return Own < A->size() && readField((*A)[Own], Field, P);                \
    };                                                                         \
    return A
#define FIELD(TYPE, NAME) && Read(S.NAME)
#define END ; }
#include "harness/api/Interface.def"
// clang-format on

const Type &pointee(const Type &T) {
  static const Type None;
  return T.Kind == TypeKind::Pointer ? T.Parts[0] : None;
}

std::string declare(StringRef Spelling, StringRef Name) {
  const auto [Before, After] = Spelling.split('@');
  return ((Name.empty() ? Before.rtrim() : Before) + Name + After).str();
}

namespace {

/// Returns what an undefined function or a function pointer does with an
/// argument, judging by its name.
int64_t externalUse(StringRef Callee, int64_t Position) {
  const auto Is = [&](Trait T) { return hasExactly(Callee, T); };
  if (mentions(Callee, "*free dealloc* fclose"))
    return Freed;
  if (mentions(Callee, "*alloc allocate reallocate"))
    return AllocationSize |
           (mentions(Callee, "*realloc*") ? Freed : int64_t(0));
  if (Position == 0 && Is(Trait::TakesPath1))
    return Read | UsedAsPath;
  if (Position == 0 && Is(Trait::Clears1))
    return Written | WrittenFirst | Cleared | Indexed;
  if (Position == 0 && Is(Trait::Overwrites1))
    return Written | WrittenFirst | Indexed;
  if (Position == 0 && Is(Trait::AppendsTo1))
    return Written | Indexed;
  if (Is(Trait::TakesStrings))
    return Read | Indexed | Scanned | UsedAsString;
  if (Is(Trait::TakesText))
    return Read | Indexed | (Is(Trait::LimitsText) ? int64_t(0) : Scanned);
  return Read | (Is(Trait::TakesArrays) ? Indexed | Subscript : 0);
}

/// Summarizes functions bottom-up. A recursive call contributes what is known
/// of its callee at that point.
class Summarizer {
public:
  explicit Summarizer(Interface &Library) {
    for (Function &F : Library.Functions)
      ByName.insert({{F.Name, F.IsStatic ? F.Unit : -1}, &F});
  }

  void summarize(Function &F) {
    if (!Visited.insert(&F).second)
      return;
    for (const std::string &Name : F.Callees)
      if (Function *Callee = find(Name, F)) {
        summarize(*Callee);
        F.Effects |= Callee->Effects;
      }
    for (Variable &P : F.Parameters)
      P.Summary = summaryOf(P, F);
  }

private:
  Function *find(StringRef Name, const Function &Caller) const {
    for (const int64_t Unit : {Caller.Unit, int64_t(-1)})
      if (const auto It = ByName.find({Name, Unit}); It != ByName.end())
        return It->second;
    return nullptr;
  }

  int64_t kindsOf(const Use &U, const Function &F) const {
    if (U.Callee.empty())
      return U.Kinds;
    const Function *Callee = find(U.Callee, F);
    return U.Kinds & (Callee && size_t(U.Position) < Callee->Parameters.size()
                          ? Callee->Parameters[U.Position].Summary
                          : externalUse(U.Callee, U.Position));
  }

  int64_t summaryOf(const Variable &P, const Function &F) const {
    int64_t All = 0;
    bool IsAlwaysTested = !P.Uses.empty();
    for (const Use &U : P.Uses) {
      const int64_t Kinds = kindsOf(U, F);
      IsAlwaysTested &= (Kinds & NullTested) != 0;
      All |= Kinds & ~NullTested &
             ~(All & (Read | Written) ? WrittenFirst | Cleared : 0);
    }
    const bool IsTestedFirst = !P.Uses.empty() && P.Uses[0].Kinds == NullTested;
    return IsAlwaysTested || IsTestedFirst ? All | NullTested : All;
  }

  std::map<std::pair<StringRef, int64_t>, Function *> ByName;
  DenseSet<const Function *> Visited;
};

} // namespace

Interface link(std::vector<Interface> Units) {
  Interface All;
  const auto AddNew = [](auto &To, const auto &From) {
    for (const std::string &Text : From)
      if (!is_contained(To, Text))
        To.push_back(Text);
  };
  StringSet<> Records;
  for (Interface &Unit : Units) {
    for (Function &F : Unit.Functions)
      All.Functions.emplace_back(std::move(F)).Unit = &Unit - Units.data();
    for (Record &R : Unit.Records)
      if (Records.insert(R.Name + join(R.Headers, " ")).second)
        All.Records.push_back(std::move(R));
    AddNew(All.Declarations, Unit.Declarations);
    AddNew(All.Conventions, Unit.Conventions);
  }
  StringSet<> Tested;
  for (const Function &F : All.Functions)
    for (const std::string &Member : F.NullTestedMembers)
      Tested.insert(Member);
  for (Record &R : All.Records)
    for (Variable &Member : R.Members)
      if (Tested.count(R.Name + "." + Member.Name))
        Member.Summary = NullTested;
  // The second pass completes the summaries of mutually recursive functions.
  for (int Pass = 0; Pass < 2; ++Pass) {
    Summarizer Summaries(All);
    for (Function &F : All.Functions)
      Summaries.summarize(F);
  }
  return All;
}

CallGraph::CallGraph(const Interface &Library, bool FollowsData) {
  StringMap<std::vector<std::string>> BySignature;
  for (const Function &F : Library.Functions)
    if (FollowsData && F.IsStatic)
      BySignature[F.DataSignature].push_back(F.Name);
  for (const Function &F : Library.Functions) {
    append_range(Callees[F.Name], F.Callees);
    for (const std::string &Signature : F.CalledDataSignatures)
      append_range(Callees[F.Name], BySignature[Signature]);
  }
}

StringSet<> CallGraph::reachableFrom(StringRef Name) const {
  StringSet<> Reached;
  for (SmallVector<StringRef> Pending = {Name}; !Pending.empty();) {
    const StringRef Next = Pending.pop_back_val();
    if (Reached.insert(Next).second && isDefined(Next))
      append_range(Pending, Callees.find(Next)->second);
  }
  return Reached;
}

} // namespace transver::api
