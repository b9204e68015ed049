//===- Location.h - Memory as access paths ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A location is a variable followed by offsets and dereferences, such as `r->at`
// or `text[i]`. Two locations are disjoint only if their variables or offsets show
// it. Types play no part, since programs pun them, and any two pointers may be
// equal. An index is taken to stay within an array of a declared length, unless
// that array ends its struct.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_MODULAR_LOCATION_H
#define TRANSVER_PASSES_MODULAR_LOCATION_H

#include "clang/AST/Decl.h"
#include "llvm/ADT/DenseSet.h"
#include <optional>

namespace transver::modular {

/// Some bytes of the program's memory.
struct Location {
  /// An offset within an object, plus Index * Scale.
  struct Step {
    int64_t Offset = 0;
    const clang::VarDecl *Index = nullptr;
    int64_t Scale = 0;
    auto key() const { return std::tie(Offset, Index, Scale); }
    bool operator==(const Step &Other) const { return key() == Other.key(); }
    bool operator<(const Step &Other) const { return key() < Other.key(); }
  };
  /// What a location without a Root may be. Each includes the earlier ones.
  enum class Reach {
    Nothing,   ///< It is behind a null pointer.
    Exposed,   ///< Whatever an unknown pointer may point to.
    Shared,    ///< Also any variable of static storage.
    Everything ///< Also the rest of the input.
  };
  using Bytes = std::pair<int64_t, int64_t>;

  const clang::VarDecl *Root = nullptr; ///< The canonical declaration.
  /// The first step is within Root. Each later one follows the pointer there.
  llvm::SmallVector<Step, 2> Steps = {};
  Reach Extent = Reach::Exposed;
  bool IsVague = false; ///< The last step has an unknown offset.
  int64_t Size = 0;     ///< Zero if unknown.
  std::optional<Bytes> Within = std::nullopt; ///< The array that it is part of.
  std::string Text = {};                      ///< As an lvalue of C.

  bool IsCast =
      false; ///< Text omits a cast, so it only describes the location.

  static Location of(const clang::VarDecl &V);
  static Location anywhere(Reach Extent) { return {nullptr, {}, Extent}; }

  bool isDirect() const { return Steps.size() == 1; }
  bool isExact() const { return Root && !IsVague && Size; }
  bool hasIndex() const;
  /// Returns the bytes that it may cover in its object.
  Bytes bytes() const;
  /// Returns the start of the object to which the pointer in it points.
  Location pointee() const;
  /// Returns a location anywhere in the same object.
  Location whole() const;
  Location shifted(int64_t Offset) const;
  /// Returns the start of the member \p Name at \p Offset.
  Location member(llvm::StringRef Name, int64_t Offset) const;

  auto key() const {
    return std::tie(Root, Steps, Extent, IsVague, Size, Within);
  }
  bool operator==(const Location &Other) const { return key() == Other.key(); }
};

/// Translates \p L, which is behind a parameter, for a call whose argument points to \p Target.
Location rebase(const Location &L, const Location &Target);

enum class Overlap {
  No,
  UnlessApart, ///< It depends on the arguments, so a caller may exclude it.
  Possible
};

/// What is known about the variables while one function runs.
struct Aliasing {
  /// The variables to which an unknown pointer may point.
  llvm::function_ref<bool(const clang::VarDecl &)> IsExposed;
  llvm::DenseSet<const clang::VarDecl *> EscapedLocals = {};
  /// The parameters that keep their values.
  llvm::DenseSet<const clang::VarDecl *> Stable = {};
  const clang::VarDecl *Input =
      nullptr; ///< The ghost for the input that is left.
  const clang::VarDecl *Errno =
      nullptr; ///< Likewise for `errno`, which is only written.
  int64_t PointerSize = 8;

  bool isExposed(const clang::VarDecl &V) const {
    return V.hasGlobalStorage() ? &V != Input && IsExposed(V)
                                : EscapedLocals.count(&V);
  }
  /// Returns true if a caller can tell which memory \p L is.
  bool isVisible(const Location &L) const;
  Overlap overlap(const Location &A, const Location &B) const;
  /// Tells whether \p Written may change which memory \p L is.
  Overlap redirects(const Location &Written, const Location &L) const;
  /// Returns true if it may matter whether \p L is accessed before \p Written or after.
  bool interferes(const Location &Written, const Location &L) const {
    return overlap(Written, L) != Overlap::No ||
           redirects(Written, L) != Overlap::No;
  }

private:
  bool isBehindParameter(const Location &L) const {
    return L.Steps.size() == 2 && Stable.count(L.Root);
  }
};

} // namespace transver::modular

#endif
