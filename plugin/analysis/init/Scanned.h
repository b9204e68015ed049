//===- Scanned.h - What scanf() writes --------------------------*- C++ -*-===//

#ifndef TRANSVER_ANALYSIS_INIT_SCANNED_H
#define TRANSVER_ANALYSIS_INIT_SCANNED_H

#include "clang/AST/ASTContext.h"
#include <optional>
#include <vector>

namespace transver {

/// How many bytes each conversion of a format for scanf() writes, in their order; 0
/// where that depends on the input. None if the arguments are not the conversions'
/// in that order, or the result does not count them.
std::optional<std::vector<uint64_t>>
scannedBytes(llvm::StringRef Format, const clang::ASTContext &Context);

} // namespace transver

#endif
