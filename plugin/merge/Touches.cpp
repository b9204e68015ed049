//===- Touches.cpp - What builtins access ---------------------------------===//

#include "merge/Touches.h"
#include "support/HiddenAccesses.h"
#include "support/OfWorld.h"
#include "support/Types.h"

using namespace clang;

namespace transver {

void showAccesses(ASTContext &Context, std::string &Functions,
                  PassedValues &Passed) {
  llvm::StringSet<> Written;
  const std::vector<const Expr *> Pointers = hiddenAccesses(Context);
  for (const Expr *Pointer : llvm::reverse(Pointers)) { // inner ones first
    const QualType T = Pointer->getType();
    if (!isNameable(T) || T->getPointeeType()->isIncompleteType())
      continue;
    const std::string
        Last = std::to_string(
            Context.getTypeSizeInChars(T->getPointeeType()).getQuantity() - 1),
        Name = ShowsAccess + Last;
    if (Written.insert(Name).second)
      Functions += std::string("# 1 \"") + WorldPrefix +
                   "builtin\" 3\nstatic void *" + Name +
                   "(const volatile void *p) { const char *operand = (const "
                   "char *)p; (void)operand[0], (void)operand[" +
                   Last + "]; return (void *)p; }\n";
    Passed.emplace_back(Pointer, "(" + declare(T, "", Context) + ")" + Name);
  }
}

} // namespace transver
