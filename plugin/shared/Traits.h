//===- Traits.h - The classes of automata/library.txt -----------*- C++ -*-===//

#ifndef TRANSVER_SHARED_TRAITS_H
#define TRANSVER_SHARED_TRAITS_H

#include "llvm/ADT/StringRef.h"

namespace transver {

/// What a call does to the state that the program can see.
enum class External {
#define EFFECT(NAME, WORD) NAME,
#include "shared/Traits.def"
};

/// What else is known of a function.
enum class Trait {
#define TRAIT(NAME, WORD) NAME,
#include "shared/Traits.def"
};

/// Their words, by their numbers.
inline constexpr llvm::StringRef EffectWords[] = {
#define EFFECT(NAME, WORD) WORD,
#include "shared/Traits.def"
};
inline constexpr llvm::StringRef TraitWords[] = {
#define TRAIT(NAME, WORD) WORD,
#include "shared/Traits.def"
};

constexpr llvm::StringRef wordOf(External E) {
  return EffectWords[unsigned(E)];
}
constexpr llvm::StringRef wordOf(Trait T) { return TraitWords[unsigned(T)]; }

} // namespace transver

#endif
