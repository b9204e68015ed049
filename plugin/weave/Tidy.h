//===- Tidy.h - Parentheses that nobody needs -------------------*- C++ -*-===//

#ifndef TRANSVER_WEAVE_TIDY_H
#define TRANSVER_WEAVE_TIDY_H

#include <string>

namespace transver {

/// `if (!((x))) …` reads badly: FITS is parenthesised by itself. What stands in
/// string literals stays.
std::string tidy(std::string Text);

} // namespace transver

#endif
