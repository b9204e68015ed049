//===- Streams.h - Whether closed streams are used again --------*- C++ -*-===//
//
// Who uses a stream that was closed uses memory that is none any more, and to see
// that, each function of the library has to look. But most programs close a stream
// by the only variable that has it, and do not name that again: in their text
// nobody has to look.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_LINK_STREAMS_H
#define TRANSVER_LINK_STREAMS_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// Whether no stream is used after it was closed, as one sees by the names.
bool closesLast(clang::ASTContext &Context);

} // namespace transver

#endif
