//===- SiteWriter.h - What is written at a site -----------------*- C++ -*-===//
//
// Who has found a place for a site (weave/place) asks here for its code, in one of two
// kinds: a statement, or an expression of type void that may stand anywhere. The latter is
// the call of a helper, since ghosts that are written within an expression of the program
// would be unsequenced; only what needs variables of the function stays where it is.
//
//     Firing ──> Reactions ──> Actions ──> blocks/
//        └── Templates: once for each transition, and for each shape of an lvalue
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_SITEWRITER_H
#define TRANSVER_WEAVE_WRITE_SITEWRITER_H

#include "weave/unit/Ledger.h"
#include "weave/write/Templates.h"

namespace transver {

/// Whether all that S does is `ASSERT {FITS($0)}` of an arithmetic operation.
bool isPlainFits(const Site &S, const UnitWeave &Unit);

/// Whether F may be expanded in other units, where no static helper is visible.
inline bool isExternalInline(const clang::FunctionDecl &F) {
  return F.isInlined() && F.isExternallyVisible();
}

class SiteWriter {
public:
  SiteWriter(Operands &Program, SiteTemplates &Templates, Ledger &Book)
      : Unit(Program.Unit), Program(Program), Templates(Templates), Book(Book) {
  }

  /// S as a statement; nothing if it has no effect, or is refused.
  Code statement(const Site &S);
  /// The same as an expression. Text may write its operands.
  Code call(const Site &S, const OperandText &Text = nullptr);

  /// Those of Sites that are something, which are booked as woven: in form S, or in Form.
  Codes statements(llvm::ArrayRef<const Site *> Sites);
  Codes calls(llvm::ArrayRef<const Site *> Sites, const char *Form,
              const OperandText &Text = nullptr);

  /// How a helper that can fail learns for which operation: its last parameter
  /// and argument, what uses the parameter, and what it does at the violation.
  struct HelperPlace {
    Code Parameter, Argument, Use, Error;
  };
  /// For a helper that checks S, of which isPlainFits holds, and whose parameters a and b
  /// are the operands of A.
  HelperPlace placeForHelper(const Site &S, const Arith &A);

private:
  Code write(const Site &S, const OperandText &Text, bool IsCall);
  Code writeByShape(Firing &F, bool IsCall);
  Code writeCall(Firing &F);
  Code reactions(Firing &F);
  Code goal(Firing &F);
  Code placeArgument(const Site &S) const;
  HelperPlace helperPlace(const Code &Argument) const;

  UnitWeave &Unit;
  Operands &Program;
  SiteTemplates &Templates;
  Ledger &Book;
};

} // namespace transver

#endif
