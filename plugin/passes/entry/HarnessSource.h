//===- HarnessSource.h - The text of a function's harness -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PASSES_ENTRY_HARNESSSOURCE_H
#define TRANSVER_PASSES_ENTRY_HARNESSSOURCE_H

#include "shared/ModelLimits.h"
#include "support/ModelSource.h"
#include "clang/AST/ASTContext.h"
#include "clang/Basic/SourceManager.h"

namespace transver {

/// Builds the source of the harness. Line markers name the object that each
/// input initializes, and record where the harness is incomplete.
class HarnessSource {
public:
  explicit HarnessSource(const clang::FunctionDecl &F)
      : Before(F.getASTContext()) {
    const clang::PresumedLoc Place =
        F.getASTContext().getSourceManager().getPresumedLoc(F.getLocation());
    File = Place.isValid() ? Place.getFilename() : "";
    Line = Place.isValid() ? Place.getLine() : 1;
  }

  void variable(const Code &Declaration) {
    Variables.push_back(c::statements("  $0;\n", Declaration));
  }
  /// Appends statements to the current line.
  template <typename... Ts> void add(const char *Form, const Ts &...Parts) {
    Body.append({c::statements(Form, Parts...), " "});
    IsInLine = true;
  }
  /// Appends a statement and ends the line.
  void line(const Code &Step) {
    Body.push_back(c::statements("  $0;\n", Step));
    IsInLine = false;
  }
  Code assumption(const Code &Condition) {
    Before.add("extern void __VERIFIER_assume(int);");
    return c::assume(Condition);
  }
  void assume(const Code &Condition) { add("$0;", assumption(Condition)); }

  void mark(const llvm::Twine &Name, unsigned At = 1) {
    Body.append({std::exchange(IsInLine, false) ? "\n" : "",
                 modelLineMarker(Name, At)});
  }
  /// Emits a line marker so that the nondeterministic values read next are
  /// reported as values of the object named \p Text. If \p Text is empty, they
  /// count as internal choices of the harness.
  void attributeInputsTo(llvm::StringRef Text) {
    mark(":" + Text + "@" + File, Line);
  }
  /// Appends the statement \p Step, which initializes the object \p Text.
  void addInitialization(llvm::StringRef Text, const Code &Step) {
    attributeInputsTo(Text);
    add("$0;", Step);
    attributeInputsTo("");
  }
  /// Records that a proof rests on \p Assumption.
  void require(const ModelAssumption &Assumption) {
    variable(c::quote("enum { $0 }", Assumption.Enumerator));
  }
  /// Records that the harness omits some inputs here, for the reason \p Reason.
  void markIncomplete(const llvm::Twine &Reason) {
    mark("!" + Reason);
    line({});
    attributeInputsTo("");
  }

  Code text(llvm::StringRef Name) const {
    return c::statements("$0$1int $4(void) {\n$2$3  return 0;\n}\n",
                         modelLineMarker("entry"), Before.text(),
                         c::paste(Variables), c::paste(Body), Name);
  }
  size_t size() const { return Body.size(); }

  ModelDeclarations Before;

private:
  std::string File; ///< The location of the entry function.
  unsigned Line;
  Codes Variables, Body;
  bool IsInLine = false;
};

} // namespace transver

#endif
