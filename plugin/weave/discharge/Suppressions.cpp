//===- Suppressions.cpp - Checks suppressed by the user -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/Suppressions.h"
#include "weave/discharge/SiteKinds.h"
#include "weave/unit/SiteText.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

/// Returns true if a `no_sanitize` attribute of \p F names a sanitizer that
/// corresponds to \p A, such as "signed-integer-overflow".
static bool isUnsanitized(const FunctionDecl &F, const Automaton &A) {
  for (const auto *Attribute : F.specific_attrs<NoSanitizeAttr>())
    for (const std::string &Own : A.Native) {
      StringRef Remaining = Own;
      llvm::SmallVector<StringRef, 4> Names;
      if (Remaining.consume_front("sanitizer "))
        Remaining.split(Names, ' ', -1, false);
      if (llvm::any_of(Attribute->sanitizers(), [&](StringRef Name) {
            return llvm::is_contained(Names, Name);
          }))
        return true;
    }
  return false;
}

bool Suppressions::covers(const Site &S, const FunctionDecl &F,
                          const Automaton &A, StringRef Name) {
  if (!onlyChecks(S))
    return false;
  bool Covers = isUnsanitized(F, A);
  if (Rules.empty())
    return Covers;
  const PresumedLoc Place = SM.getPresumedLoc(locationOf(S, F)),
                    Begin = SM.getPresumedLoc(F.getBeginLoc()),
                    Body = SM.getPresumedLoc(F.getBody()->getBeginLoc());
  for (size_t I = 0; I < Rules.size(); ++I)
    if (Rules[I].covers(Name, Place, F.getNameAsString(),
                        Begin.isValid() ? Begin.getLine() : 0,
                        Body.isValid() ? Body.getLine() : 0))
      Covers = IsUsed[I] = true;
  return Covers;
}

void Suppressions::forEachUnused(
    llvm::ArrayRef<std::string> Names,
    llvm::function_ref<void(const Ignored &)> Callback) const {
  for (size_t I = 0; I < Rules.size(); ++I)
    if (!IsUsed[I] && Rules[I].Line &&
        llvm::any_of(Rules[I].Properties, [&](const std::string &Name) {
          return llvm::is_contained(Names, Name);
        }))
      Callback(Rules[I]);
}

} // namespace transver
