//===- MapSource.h - The source map of a unit, from its AST -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_OUTPUT_MAPSOURCE_H
#define TRANSVER_OUTPUT_MAPSOURCE_H

#include "shared/SourceMap.h"
#include "clang/AST/ASTContext.h"

namespace transver {

SourceMap mapSource(const clang::ASTContext &Context);

} // namespace transver

#endif
