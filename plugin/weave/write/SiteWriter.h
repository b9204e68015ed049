//===- SiteWriter.h - Generates the code for a site -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Once weave/place has found a position for a site, SiteWriter generates its
// code, either as a statement or as a void expression. The expression is
// normally a call of a helper function, because assignments to ghosts inside a
// program expression could be unsequenced. Code that uses shadow copies stays
// inline, since those are local variables.
//
//     Firing --> Reactions --> Actions --> blocks/
//        `-- Templates: cached per transition and per lvalue shape
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_SITEWRITER_H
#define TRANSVER_WEAVE_WRITE_SITEWRITER_H

#include "weave/unit/Ledger.h"
#include "weave/write/Templates.h"

namespace transver {

/// Returns true if the only action of \p S is the overflow check `ASSERT
/// {FITS($0)}` on an arithmetic operation.
bool isPlainFits(const Site &S, const UnitWeave &Unit);

/// Returns true if \p F is an inline function with external linkage, which must
/// not refer to static helpers.
inline bool isExternalInline(const clang::FunctionDecl &F) {
  return F.isInlined() && F.isExternallyVisible();
}

/// Generates the code for the sites of one function.
class SiteWriter {
public:
  SiteWriter(Operands &Program, SiteTemplates &Templates, Ledger &Outcomes)
      : Unit(Program.Unit), Program(Program), Templates(Templates),
        Outcomes(Outcomes) {}

  /// Returns the instrumentation for the site \p S as a statement. The result
  /// is empty if the site has no effect or cannot be instrumented.
  Code statement(const Site &S);
  /// Returns the instrumentation for the site \p S as a void expression. The
  /// result is empty if the site has no effect or cannot be instrumented. \p
  /// Text, if given, returns the C code for the operands.
  Code call(const Site &S, const OperandText &Text = nullptr) {
    return write(S, Text, /*IsCall=*/true);
  }

  /// Generate the code of several sites as statements or as expressions,
  /// omitting empty results. The report lists the sites as instrumented; \p
  /// Form is the kind of instrumentation (weave/place/FunctionWeave.h).
  Codes statements(llvm::ArrayRef<const Site *> Sites);
  Codes calls(llvm::ArrayRef<const Site *> Sites, const char *Form,
              const OperandText &Text = nullptr);

  /// The code with which a generated checking function receives the source
  /// location of the check. Parameter is the function's last parameter, and
  /// Argument is passed for it. Use is a statement that marks the parameter as
  /// used, and Error is the code that reports the violation.
  struct HelperPlace {
    Code Parameter, Argument, Use, Error;
  };
  /// Returns the code that passes the source location to, and reports a
  /// violation in, a helper function that performs the overflow check of the
  /// site \p S. \p S must satisfy isPlainFits(). The helper's parameters `a`
  /// and `b` must be the operands of \p A.
  HelperPlace placeForHelper(const Site &S, const Arith &A);

  /// Returns a call that takes \p Value, the code of the scalar \p E, runs the instrumentation of \p S, and returns the value.
  Code passThrough(const Site &S, const clang::Expr *E, const Code &Value);

private:
  Code write(const Site &S, const OperandText &Text, bool IsCall,
             const clang::Expr *Returned = nullptr);
  Code writeByShape(Firing &F, bool IsCall);
  Code writeCall(Firing &F);
  Code reactions(Firing &F);
  Code goal(Firing &F);
  Code placeArgument(const Site &S) const;
  HelperPlace helperPlace(const Code &Argument) const;

  UnitWeave &Unit;
  Operands &Program;
  SiteTemplates &Templates;
  Ledger &Outcomes;
};

} // namespace transver

#endif
