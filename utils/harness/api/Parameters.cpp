//===- Parameters.cpp - What a parameter stands for -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/api/Parameters.h"
#include "harness/api/Names.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver::api {

constexpr StringLiteral LengthWords =
    "*len *length *size *siz *sz *count *cnt *bytes capacity avail* remain*";

bool suggestsIndex(StringRef Name) {
  // The last word decides between `from_len` and `size_index`. `bytes_to_read`
  // is a length too.
  return mentions(Name, "*index *idx i j pos position *offset off ofs start "
                        "begin end from to at which row col") &&
         !matchesAny(wordsOf(Name).back(), LengthWords) &&
         !matchesAny(join(wordsOf(Name), "_"), "*_to_*");
}

Hint suggestsLength(StringRef Name, StringRef TypeName) {
  if (TypeName == "size_t" && Name == "end")
    return Hint::Strong;
  if (suggestsIndex(Name))
    return Hint::None;
  if (mentions(Name, LengthWords) ||
      matchesAny(Name.lower(), "n l num cap max argc nmemb nelem* nitems n_* "
                               "num_* len* siz* *lenp *sizep"))
    return Hint::Strong;
  if (matchesAny(TypeName, "*size_t *sz_t *len_t") &&
      !mentions(Name, "flag* opt* mode seed hash indent depth"))
    return TypeName != "size_t" ||
                   matchesAny(Name.lower(),
                              "k *pos* *off* *start* *begin* *idx* *index*")
               ? Hint::Weak
               : Hint::Strong;
  return mentions(
             Name,
             "n l nb nr num nmemb nelem* nitems cap max qty argc width height")
             ? Hint::Weak
             : Hint::None;
}

Hint suggestsEnd(StringRef Name) {
  if (Name == "e" || mentions(Name, "end* pend limit plimit stop pstop"))
    return Hint::Strong;
  return mentions(Name, "*end last") ? Hint::Weak : Hint::None;
}

} // namespace transver::api
