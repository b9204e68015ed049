//===- Traits.h - The classes of automata/library.txt -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SHARED_TRAITS_H
#define TRANSVER_SHARED_TRAITS_H

#include "llvm/ADT/StringRef.h"

namespace transver {

/// The effect of an undefined function on the state visible to the program.
enum class External {
#define EFFECT(NAME, WORD) NAME,
#include "shared/Traits.def"
};

/// Further known properties of an undefined function.
enum class Trait {
#define TRAIT(NAME, WORD) NAME,
#include "shared/Traits.def"
};

/// The keywords in library.txt, indexed by enumerator.
inline constexpr llvm::StringRef EffectKeywords[] = {
#define EFFECT(NAME, WORD) WORD,
#include "shared/Traits.def"
};
inline constexpr llvm::StringRef TraitKeywords[] = {
#define TRAIT(NAME, WORD) WORD,
#include "shared/Traits.def"
};

constexpr llvm::StringRef keywordOf(External E) {
  return EffectKeywords[unsigned(E)];
}
constexpr llvm::StringRef keywordOf(Trait T) {
  return TraitKeywords[unsigned(T)];
}

} // namespace transver

#endif
