//===- Speech.cpp - How a sketch says "any value" -------------------------===//

#include "rounds/Values.h"
#include "support/Inputs.h"
#include "support/Types.h"
#include "clang/AST/Attr.h"
#include "clang/AST/ExprCXX.h"

using namespace clang;

namespace transver {

std::string Speech::any(QualType T, const ASTContext &Context) {
  T = Context.getCanonicalType(T).getUnqualifiedType();
  if (const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl()))
    T = Enum->getIntegerType().isNull()
            ? Context.IntTy
            : Context.getCanonicalType(Enum->getIntegerType());
  if (T->isPointerType()) {
    UsesPointers = true;
    if (PointersAreNumbers && ForSearch)
      return "__transver_any_address()";
    return Links ? "__transver_any_older()" : "__transver_any_pointer()";
  }
  StringRef Name = inputName(T);
  if (Name.empty())
    return "";
  Used[Name.str()] = T;
  return ("__transver_any_" + Name + "()").str();
}

std::string Speech::setAny(const std::string &Text, QualType T,
                           const ASTContext &Context) {
  if (const auto *Record = T->getAs<RecordType>()) {
    std::string All;
    for (const FieldDecl *F : Record->getDecl()->getDefinition()->fields()) {
      if (F->isBitField() && !F->getDeclName())
        continue;
      // The members of a struct without a name are members of this one.
      std::string Member =
          F->getDeclName() ? Text + "." + F->getNameAsString() : Text;
      All += setAny(Member, F->getType(), Context);
    }
    return All;
  }
  std::string Any = any(T, Context);
  if (Any.empty())
    Any = "({ __typeof__(" + Text + ") __transver_v; __transver_v; })";
  return Text + " = " + Any + ", ";
}

std::vector<std::string> Speech::prologue(const Names &Fresh,
                                          ASTContext &Context) const {
  std::vector<std::string> Lines;
  for (unsigned I = 0; I < Links; ++I) {
    const std::string N = std::to_string(I), Down = std::to_string(2 * I),
                      Up = std::to_string(2 * I + 1),
                      Older = "!__transver_link" + Down +
                              " || (unsigned long)v < (unsigned long)of",
                      Younger =
                          "!__transver_link" + Up +
                          " || !v || (unsigned long)v > (unsigned long)of";
    Lines.push_back("static void *__transver_get" + N +
                    "(const void *of) { void *v = __transver_any_older(); " +
                    assume(Older) + "; " + assume(Younger) + "; return v; }");
    Lines.push_back("static void *__transver_set" + N +
                    "(const void *of, void *v) { " + check(Older, "l" + Down) +
                    "; " + check(Younger, "l" + Up) + "; return v; }");
  }
  if (ForSearch) // has the rest in utils/runtime/rounds-*.h
    return Lines;
  Lines.push_back(std::string("typedef ") + (Is32 ? "long long" : "__int128") +
                  " __transver_wide;");
  Lines.push_back(
      prototype("reach_error", Context.VoidTy, Context.VoidTy, Fresh, Context));
  Lines.push_back(prototype("__VERIFIER_assume", Context.VoidTy, Context.IntTy,
                            Fresh, Context));
  std::map<std::string, QualType> Inputs = Used;
  Inputs["bool"] = Context.BoolTy;
  if (UsesPointers)
    Inputs["ulong"] = Context.UnsignedLongTy;
  for (const auto &[Name, T] : Inputs) {
    Lines.push_back(prototype("__VERIFIER_nondet_" + Name, T, Context.VoidTy,
                              Fresh, Context));
    Lines.push_back("static " + typeName(T, Context) + " __transver_any_" +
                    Name + "(void) { return __VERIFIER_nondet_" + Name +
                    "(); }");
  }
  if (UsesPointers)
    Lines.push_back("static void *__transver_any_pointer(void) { return (void "
                    "*)__transver_any_ulong(); }");
  return Lines;
}

} // namespace transver
