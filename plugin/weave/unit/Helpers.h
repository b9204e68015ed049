//===- Helpers.h - File-scope definitions of the weave ----------*- C++ -*-===//
//
// What cannot stand inside an expression (statements, several uses of an
// operand) becomes a function at file scope. Helpers are shared: the same text
// is defined once, behind the external declaration before its first use, where
// all that it mentions is declared already.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_HELPERS_H
#define TRANSVER_WEAVE_UNIT_HELPERS_H

#include "source/Edits.h"
#include "weave/unit/Names.h"
#include "llvm/ADT/StringMap.h"
#include <string>

namespace transver {

class Helpers {
public:
  Helpers(Names &Fresh, EditSet &Edits) : Fresh(Fresh), Edits(Edits) {}

  /// Definitions that are asked for from now on stand before token At, which
  /// begins an external declaration.
  void moveTo(TokenIndex At) { Place = At; }

  /// The name of the function `ResultType NAME(Parameters) Body`. Stem names
  /// it.
  Code function(llvm::StringRef Stem, const Code &ResultType,
                const Code &Parameters, const Code &Body);

  /// The name of a type, a typedef. Declare declares a name with that type.
  Code type(llvm::function_ref<std::string(llvm::StringRef)> Declare);

  /// Defines something once; each of Declarations is a whole line.
  void line(llvm::ArrayRef<Code> Declarations);

  /// The same for a line that is asked for once only: it is not remembered.
  void newLine(const Code &Declaration) {
    Edits.insertLine(Place, Declaration);
  }

  /// True if that line has been defined.
  bool knows(const Code &Declaration) const {
    return Known.count(Declaration.str());
  }

private:
  Names &Fresh;
  EditSet &Edits;
  TokenIndex Place = 0;
  llvm::StringMap<Code> Known;
};

} // namespace transver

#endif
