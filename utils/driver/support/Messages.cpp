//===- Messages.cpp - Error messages --------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Messages.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

int fail(const Twine &Message) {
  errs() << "transver: error: " << Message << '\n';
  return 1;
}

/// Returns the candidate with the least edit distance, if that is small
/// relative to the length of \p Arg, or else one that contains \p Arg.
static std::string nearest(StringRef Arg, ArrayRef<std::string> Candidates) {
  std::string Best;
  StringRef Letters = Arg.ltrim('-');
  unsigned Least = Letters.size() / 3;
  for (const std::string &Candidate : Candidates) {
    unsigned Distance = Arg.edit_distance(Candidate, true, Least);
    if (Distance <= Least && (Best.empty() || Distance < Least)) {
      Best = Candidate;
      Least = Distance;
    }
  }
  if (Best.empty() && Letters.size() >= 4)
    for (const std::string &Candidate : Candidates)
      if (StringRef(Candidate).contains(Letters))
        return Candidate;
  return Best;
}

std::string didYouMean(StringRef Arg, ArrayRef<std::string> Candidates) {
  std::string Best = nearest(Arg, Candidates);
  return Best.empty() ? "" : ", did you mean '" + Best + "'?";
}

std::string listOf(ArrayRef<std::string> Names) {
  std::string List;
  for (size_t I = 0; I != Names.size(); ++I)
    List += (I == 0                  ? "'"
             : I + 1 == Names.size() ? " and '"
                                     : ", '") +
            Names[I] + "'";
  return List;
}

} // namespace transver
