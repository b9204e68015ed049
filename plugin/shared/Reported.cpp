//===- Reported.cpp - The report of a transformation ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/Reported.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver::reported {
namespace {

// fields(Object, Do) calls Do(Key, Member, IsAlways) for each field of its type.
// clang-format off
#define OBJECT(NAME)                                                           \
  template <typename Function> void fields(const NAME &, Function Do) {        \
    using Self = NAME;
#define ALWAYS(TYPE, FIELD, KEY) Do(KEY, &Self::FIELD, true);
#define IF_ANY(TYPE, FIELD, KEY) Do(KEY, &Self::FIELD, false);
#define END }
#include "shared/Reported.def"
// clang-format on

template <typename T> constexpr bool IsText = std::is_same_v<T, std::string>;
template <typename T> constexpr bool IsList = false;
template <typename T> constexpr bool IsList<std::vector<T>> = true;
template <typename T> constexpr bool IsOptional = false;
template <typename T> constexpr bool IsOptional<std::optional<T>> = true;

template <typename T> bool isAny(const T &V) {
  if constexpr (IsText<T> || IsList<T>)
    return !V.empty();
  else if constexpr (std::is_scalar_v<T> || IsOptional<T>)
    return bool(V);
  else
    return true;
}

template <typename T> void write(json::OStream &JSON, const T &V) {
  if constexpr (std::is_scalar_v<T>)
    JSON.value(V);
  else if constexpr (IsText<T>)
    JSON.value(json::isUTF8(V) ? V : json::fixUTF8(V));
  else if constexpr (IsOptional<T>)
    write(JSON, *V);
  else if constexpr (IsList<T>)
    JSON.array([&] {
      for (const auto &Each : V)
        write(JSON, Each);
    });
  else
    JSON.object([&] {
      fields(V, [&](StringRef Key, auto Member, bool IsAlways) {
        if (!IsAlways && !isAny(V.*Member))
          return;
        JSON.attributeBegin(Key);
        write(JSON, V.*Member);
        JSON.attributeEnd();
      });
    });
}

template <typename T> std::string written(const T &V, unsigned Indent) {
  std::string Text;
  raw_string_ostream OS(Text);
  json::OStream JSON(OS, Indent);
  write(JSON, V);
  return Text;
}

template <typename T> bool read(const json::Value &From, T &V, json::Path At) {
  if constexpr (std::is_same_v<T, unsigned>) {
    int64_t Wide = 0;
    return json::fromJSON(From, Wide, At) && (V = Wide, true);
  } else if constexpr (std::is_scalar_v<T> || IsText<T>) {
    return json::fromJSON(From, V, At);
  } else if constexpr (IsOptional<T>) {
    return read(From, V.emplace(), At);
  } else if constexpr (IsList<T>) {
    const json::Array *All = From.getAsArray();
    if (!All)
      return At.report("expected array"), false;
    V.resize(All->size());
    for (size_t I = 0; I != V.size(); ++I)
      if (!read((*All)[I], V[I], At.index(I)))
        return false;
    return true;
  } else {
    const json::Object *All = From.getAsObject();
    if (!All)
      return At.report("expected object"), false;
    bool Good = true;
    fields(V, [&](StringRef Key, auto Member, bool IsAlways) {
      if (const json::Value *Given = All->get(Key))
        Good = Good && read(*Given, V.*Member, At.field(Key));
      else if (IsAlways)
        At.field(Key).report("missing value"), Good = false;
    });
    return Good;
  }
}

} // namespace

#define OBJECT(NAME)                                                           \
  json::Value toJSON(const NAME &V) {                                          \
    return cantFail(json::parse(written(V, 0)));                               \
  }                                                                            \
  bool fromJSON(const json::Value &From, NAME &V, json::Path At) {             \
    return read(From, V, At);                                                  \
  }
#define ALWAYS(TYPE, FIELD, KEY)
#define IF_ANY ALWAYS
#define END
#include "shared/Reported.def"

std::string print(const Report &R) { return written(R, 2) + '\n'; }

std::string printSorted(const Report &R) {
  return formatv("{0:2}\n", toJSON(R));
}

Expected<Report> parse(StringRef Text) {
  return json::parse<Report>(Text, "report");
}

void append(Report &R, Report More) {
  fields(R, [&](StringRef, auto Member, bool IsAlways) {
    if (!IsAlways && !isAny(R.*Member))
      R.*Member = std::move(More.*Member);
  });
  for (Automaton &A : More.Automata)
    R.Automata.push_back(std::move(A));
}

} // namespace transver::reported
