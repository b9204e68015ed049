//===- Serialize.h - Records as JSON ----------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Requests and results travel to child processes, work units and caches in one
// private format. A record lists its fields once, for reading and for writing:
//
//   struct Point {
//     int X, Y;
//     TRANSVER_FIELDS(X, Y)
//   };
//
// A field is a number, an enumerator, a string of any bytes, a record, or a
// pair, optional or vector of these.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_SERIALIZE_H
#define TRANSVER_SHARED_SERIALIZE_H

#include "shared/Documents.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/JSON.h"
#include <optional>
#include <tuple>

namespace transver {

/// Lists the members of a record that are serialized.
#define TRANSVER_FIELDS(...)                                                   \
  static constexpr const char *FieldNames = #__VA_ARGS__;                      \
  auto fields() { return std::tie(__VA_ARGS__); }                              \
  auto fields() const { return std::tie(__VA_ARGS__); }

namespace serialization {

template <typename T, template <typename...> class Template>
constexpr bool Is = false;
template <template <typename...> class Template, typename... Ts>
constexpr bool Is<Template<Ts...>, Template> = true;

/// Calls \p Visit with the name and the value of each field of \p Record.
template <typename T, typename Visitor>
void forEachField(T &Record, Visitor Visit) {
  if constexpr (Is<std::remove_const_t<T>, std::pair>) {
    Visit("First", Record.first);
    Visit("Second", Record.second);
  } else {
    std::pair<llvm::StringRef, llvm::StringRef> Name = {"", T::FieldNames};
    const auto Next = [&] {
      return (Name = llvm::getToken(Name.second, "(), ")).first;
    };
    std::apply([&](auto &...Field) { (Visit(Next(), Field), ...); },
               Record.fields());
  }
}

template <typename T> llvm::json::Value write(const T &From) {
  if constexpr (std::is_same_v<T, std::string>) {
    if (llvm::json::isUTF8(From))
      return From;
    return llvm::json::Object{{"hex", llvm::toHex(From)}};
  } else if constexpr (std::is_floating_point_v<T>) {
    return From;
  } else if constexpr (std::is_scalar_v<T>) {
    return int64_t(From);
  } else if constexpr (Is<T, std::optional>) {
    return From ? write(*From) : nullptr;
  } else if constexpr (Is<T, std::vector>) {
    llvm::json::Array Elements;
    for (const auto &Each : From)
      Elements.push_back(write(Each));
    return Elements;
  } else {
    llvm::json::Object Fields;
    forEachField(From, [&](llvm::StringRef Name, const auto &Field) {
      Fields[Name] = write(Field);
    });
    return Fields;
  }
}

template <typename T> bool read(const llvm::json::Value &From, T &To) {
  const llvm::json::Object *Fields = From.getAsObject();
  if constexpr (std::is_same_v<T, std::string>) {
    const auto Text = Fields ? Fields->getString("hex") : From.getAsString();
    if (Text && !Fields)
      To = Text->str();
    return Text && (!Fields || llvm::tryGetFromHex(*Text, To));
  } else if constexpr (std::is_floating_point_v<T>) {
    const auto Number = From.getAsNumber();
    To = Number ? *Number : 0;
    return bool(Number);
  } else if constexpr (std::is_scalar_v<T>) {
    const auto Number = From.getAsInteger();
    To = T(Number ? *Number : 0);
    return bool(Number);
  } else if constexpr (Is<T, std::optional>) {
    return From.getAsNull() || read(From, To.emplace());
  } else if constexpr (Is<T, std::vector>) {
    const llvm::json::Array *Elements = From.getAsArray();
    return Elements && llvm::all_of(*Elements, [&](const auto &Each) {
             return read(Each, To.emplace_back());
           });
  } else {
    bool IsValid = Fields;
    forEachField(To, [&](llvm::StringRef Name, auto &Field) {
      IsValid = IsValid && Fields->get(Name) && read(*Fields->get(Name), Field);
    });
    return IsValid;
  }
}

} // namespace serialization

/// Returns \p Record as a string. Equal records give equal strings.
template <typename T> std::string serialize(const T &Record) {
  std::string Text;
  llvm::raw_string_ostream(Text) << serialization::write(Record) << '\n';
  return Text;
}

/// The inverse of serialize(). Returns nothing if a field is missing or has
/// another type.
template <typename T> std::optional<T> deserialize(llvm::StringRef Text) {
  const auto Value = llvm::expectedToOptional(parseJSON(Text));
  if (T Record; Value && serialization::read(*Value, Record))
    return Record;
  return std::nullopt;
}

} // namespace transver

#endif
