//===- LineMarkers.h - Removing redundant line markers ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SUPPORT_SOURCE_LINEMARKERS_H
#define TRANSVER_SUPPORT_SOURCE_LINEMARKERS_H

#include "llvm/ADT/StringRef.h"
#include <string>

namespace transver {

/// Removes blank lines from the preprocessed source Text, and the line markers
/// of included files that contribute no code. All other lines keep their
/// presumed file and line number.
std::string tidyLineMarkers(llvm::StringRef Text);

} // namespace transver

#endif
