//===- NondetEmitter.cpp - Nondeterministic values in a sketch ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/induction/Havoc.h"
#include "shared/code/Fixed.h"
#include "support/Inputs.h"
#include "support/Types.h"
#include "clang/AST/ExprCXX.h"

using namespace clang;

namespace transver {

static constexpr c::Fixed NondetC{
#include "transver/nondet.inc"
};

Code SketchEmitter::any(QualType T, const ASTContext &Context) {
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
    return {};
  Used[Name.str()] = T;
  return c::quote("__transver_any_$0()", Name);
}

Code SketchEmitter::havoc(const Code &LValue, QualType T,
                          const ASTContext &Context,
                          const PointerBounds *Bounds) {
  if (ForSearch && ForTermination && !ForRecurrentSet && T->isPointerType() &&
      Bounds && !Bounds->isBounded(LValue.str()))
    return c::assign(LValue, "__transver_any_address()");
  if (const auto *Record = T->getAs<RecordType>()) {
    Codes All;
    // An anonymous struct adds no component to the member's path.
    for (const FieldDecl *F : Record->getDecl()->getDefinition()->fields())
      if (!F->isBitField() || F->getDeclName())
        All.push_back(havoc(c::list({LValue, F->getName()}, "."), F->getType(),
                            Context, Bounds));
    return c::list(All);
  }
  const Code Any = any(T, Context);
  return c::quote(Any.empty()
                      ? "$0 = ({ __typeof__($0) __transver_v; __transver_v; })"
                      : "$0 = $1",
                  LValue, Any);
}

std::vector<std::string> SketchEmitter::prologue(const Names &Fresh,
                                                 ASTContext &Context) const {
  std::vector<std::string> Lines;
  const auto Add = [&](const Code &Line) { Lines.push_back(Line.str()); };
  for (unsigned I = 0; I < Links; ++I) {
    const unsigned Down = 2 * I, Up = Down + 1;
    const Code
        Older = c::quote(
            "!__transver_link$0 || (unsigned long)v < (unsigned long)of", Down),
        Younger = c::quote(
            "!__transver_link$0 || !v || (unsigned long)v > (unsigned long)of",
            Up);
    Add(c::statements("static void *__transver_get$0(const void *of) "
                      "{ void *v = __transver_any_older(); $1; $2; return v; }",
                      I, assume(Older), assume(Younger)));
    Add(c::statements("static void *__transver_set$0(const void *of, void *v) "
                      "{ $1; $2; return v; }",
                      I, check(Older, "l" + std::to_string(Down)),
                      check(Younger, "l" + std::to_string(Up))));
  }
  // With CBMC's primitives, the remaining helper functions are defined in
  // utils/runtime/induction/induction-*.h.
  if (ForSearch)
    return Lines;
  Add(NondetC.part("wide", {{"WIDE", Is32 ? "long long" : "__int128"}}));
  Add(prototype("reach_error", Context.VoidTy, Context.VoidTy, Fresh, Context));
  Add(prototype("__VERIFIER_assume", Context.VoidTy, Context.IntTy, Fresh,
                Context));
  std::map<std::string, QualType> Inputs = Used;
  Inputs["bool"] = Context.BoolTy;
  if (UsesPointers)
    Inputs["ulong"] = Context.UnsignedLongTy;
  for (const auto &[Name, T] : Inputs) {
    const std::string Input = "__VERIFIER_nondet_" + Name;
    Add(prototype(Input, T, Context.VoidTy, Fresh, Context));
    Add(NondetC.part("any", {{"TYPE", typeName(T, Context)},
                             {"ANY", "__transver_any_" + Name},
                             {"INPUT", Input}}));
  }
  if (UsesPointers)
    Add(NondetC.part("pointer"));
  return Lines;
}

} // namespace transver
