//===- Interface.h - Facts about a library's functions ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A harness is generated in three stages:
//
//   1. The plugin describes each translation unit (utils/harness/DescribeInterface.h).
//   2. link() combines the descriptions and propagates facts along calls.
//   3. planHarness() guesses the calling conventions from them (Harness.h).
//
// Only the first stage depends on Clang. The facts are syntactic evidence, and
// neither an over- nor an under-approximation. No proof relies on them.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_INTERFACE_H
#define TRANSVER_HARNESS_API_INTERFACE_H

#include "llvm/ADT/StringSet.h"
#include "llvm/Support/JSON.h"
#include <string>
#include <vector>

namespace transver::api {

enum class TypeKind {
  Other,
  Void,
  Bool,
  Integer,
  Enum,
  Real,
  Pointer,
  Array,
  Record,
  Function,
  Stream
};

/// What a function does with a parameter, or with the memory it points to.
enum UseKind : int64_t {
  Read = 1 << 0,
  Written = 1 << 1,
  WrittenFirst = 1 << 2, ///< The first access is a write.
  Cleared = 1 << 3,      ///< The first access overwrites the whole object.
  Indexed = 1 << 4,
  Scanned = 1 << 5,      ///< An element is compared with zero.
  UsedAsString = 1 << 6, ///< The whole of it is passed to strlen() or the like.
  UsedAsPath = 1 << 7,
  Structured =
      1 << 8, ///< It is accessed as a struct, or has a header before it.
  Freed = 1 << 9,
  Stored = 1 << 10,
  StoredGlobally = 1 << 11,
  NullTested = 1 << 12, ///< It is compared with null before any other use.
  Validated = 1 << 13,  ///< The number is compared, other than as a loop bound.
  SignTested = 1 << 14,
  AllocationSize = 1 << 15,
  Subscript = 1 << 16, ///< The number is added to a pointer.
  /// It is passed to strlen() only if a length is negative or zero.
  OptionalString = 1 << 17,
  AllUses = (1 << 18) - 1
};

enum Effect : int64_t {
  ModifiesObjects = 1 << 0,
  WritesGlobals = 1 << 1,
  StoresGlobalPointers = 1 << 2,
  Deallocates = 1 << 3,
  CreatesFiles = 1 << 4
};

// clang-format off
#define STRUCT(NAME)                                                           \
  struct NAME;                                                                 \
  llvm::json::Value toJSON(const NAME &);                                      \
  bool fromJSON(const llvm::json::Value &, NAME &, llvm::json::Path);          \
  struct NAME {
#define FIELD(TYPE, NAME) TYPE NAME = {};
#define END };
#include "harness/api/Interface.def"
// clang-format on

/// Returns the type that \p T points to, or a type of kind Other.
const Type &pointee(const Type &T);
inline bool pointsTo(const Type &T, TypeKind Kind) {
  return pointee(T).Kind == Kind;
}

/// Returns a declaration of \p Name from a Type::Spelling.
std::string declare(llvm::StringRef Spelling, llvm::StringRef Name);

/// Combines the descriptions of translation units, and summarizes each function
/// together with its callees.
Interface link(std::vector<Interface> Units);

/// Answers which functions a function can call. Identifies functions by name.
class CallGraph {
public:
  /// With \p FollowsData, a call that passes data through a function pointer may
  /// reach each static function of that type.
  explicit CallGraph(const Interface &Library, bool FollowsData = false);
  /// Returns \p Name and its transitive callees, including undefined ones.
  llvm::StringSet<> reachableFrom(llvm::StringRef Name) const;
  bool isDefined(llvm::StringRef Name) const { return Callees.count(Name); }

private:
  llvm::StringMap<std::vector<std::string>> Callees;
};

} // namespace transver::api

#endif
