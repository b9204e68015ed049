//===- TermPrinter.h - Terms as the function's author would say them -*- C++ -*-===//

#ifndef TRANSVER_PRECOND_TERMPRINTER_H
#define TRANSVER_PRECOND_TERMPRINTER_H

#include "Object.h"

namespace transver::precond {

/// A number or a condition as C, with words for what C cannot say: `n <= the number of
/// elements at s->buffer`.
std::string phrase(Ref T);
/// The pointer that leads to O; of a variable, its name.
std::string phrase(const Object &O);
/// The Size bytes at Offset in O.
std::string phrase(const Object &O, Ref Offset, Int Size, bool IsPointer);
/// ` for each i`, if T speaks of whichever element or node a loop has come to; else empty.
std::string forEach(Ref T);

} // namespace transver::precond

#endif
