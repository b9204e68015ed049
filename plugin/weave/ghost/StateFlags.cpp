//===- StateFlags.cpp - Flags that qualify a saved state ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/StateFlags.h"
#include "support/Compat.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver {

/// Returns true if \p Call scans for a number first. At other text it then returns 0 forever.
static bool mayStayAtMismatch(const CallExpr &Call) {
  const FunctionDecl &F = *Call.getDirectCallee();
  const auto *Format =
      has(F, Trait::Scans) && F.getNumParams()
          ? dyn_cast<StringLiteral>(
                Call.getArg(F.getNumParams() - 1)->IgnoreParenImpCasts())
          : nullptr;
  return Format && Format->getCharByteWidth() == 1 &&
         llvm::Regex("^[[:space:]]*%[0-9]*[hlLjzt]*[diuoxXfeg]")
             .match(Format->getString());
}

StateFlags::StateFlags(UnitWeave &Unit, const ShadowStorage &Storage,
                       const ShadowPlan &Plan)
    : Unit(Unit), Storage(Storage), Plan(Plan),
      TestsEndOfFile(
          llvm::any_of(Plan.Places, std::mem_fn(&Place::TestsEndOfFile))) {}

Code StateFlags::unitFlag(StringRef Stem) {
  Code &Flag = UnitFlags[Stem];
  if (Flag.empty()) {
    Flag = Unit.Fresh.fresh(Stem);
    Unit.Shared.line(Storage.declarePersistent(c::quote("int $0 = 0", Flag)));
  }
  return Flag;
}

Code StateFlags::addMark(Instance &Inst, StringRef Stem,
                         ArrayRef<const Expr *> Operations) {
  const Code Flag = Unit.Fresh.fresh((Stem + "_" + Inst.Number).str());
  Inst.Declarations.push_back(c::statements("int $0 = 0;", Flag));
  Inst.Resets.push_back(c::statement(c::assign(Flag, 0)));
  for (const Expr *E : Operations)
    if (Codes &Set = Marks[{Inst.P, E}];
        Set.empty() || !Set.back().isSame(Flag))
      Set.push_back(Flag);
  return Flag;
}

void StateFlags::addDiscards(Instance &Inst) {
  const auto Clear = [&](const Code &Flag) {
    Inst.Save.push_back(c::assign(Flag, 0));
    return Flag;
  };
  if (Inst.P->MayDiscard && !Unit.isNative())
    Inst.Differs.push_back(Clear(unitFlag("discarded")));
  if (Inst.P->TestsEndOfFile) {
    const Code HasRead = Clear(unitFlag("has_read"));
    Inst.Differs.push_back(
        c::quote("($0 && $1)", HasRead, Clear(unitFlag("expects_input"))));
  }
  if (!Inst.P->ArgumentReads.empty())
    Inst.Differs.push_back(
        Clear(addMark(Inst, "consumed", Inst.P->ArgumentReads)));
}

Code StateFlags::isValid(Instance &Inst, const SlicedObject &Object) {
  if (Object.ValidAfter.empty())
    return {};
  const ObjectPath Base = Object.Object.prefix(Object.Object.baseLength());
  for (const auto &[Known, Flag] : ValidFlags[&Inst])
    if (Known == Base)
      return Flag;
  const Code Flag = addMark(Inst, Base.stem() + "_valid", Object.ValidAfter);
  const Code Old = Unit.Fresh.fresh(Base.stem() + "_was_valid_" + Inst.Number);
  Inst.Declarations.push_back(c::statements("int $0;", Old));
  Inst.Differs.push_back(c::quote("$0 != $1", Flag, Old));
  Inst.Save.push_back(c::assign(Old, Flag));
  return ValidFlags[&Inst].emplace_back(Base, Flag).second;
}

void StateFlags::forget(const Instance &Inst) {
  for (auto &[Key, Flags] : Marks)
    if (Key.first == Inst.P)
      Flags.clear();
}

/// Returns the size of \p T without naming a type of the program.
static Code spellSize(QualType T, const ASTContext &Context) {
  if (const auto *Array = Context.getAsConstantArrayType(T))
    return c::quote("$0 * $1", Array->getSize().getZExtValue(),
                    spellSize(Array->getElementType(), Context));
  if (!T->isScalarType())
    return Context.getTypeSizeInChars(T).getQuantity();
  return c::quote("sizeof($0)", T->isPointerType()
                                    ? "void *"
                                    : typeName(bare(T, Context), Context));
}

const StateFlags::Guard &StateFlags::guardOf(const Place &P) {
  Guard &G = Guards[&P];
  if (!G.Aliased.empty())
    return G;
  G.Aliased = Unit.Fresh.fresh("aliased");
  Codes Overlaps;
  for (const SlicedObject &S : P.Watched) {
    G.Addresses.push_back(Unit.Fresh.fresh(S.Object.stem() + "_address"));
    Overlaps.push_back(c::when(
        c::quote("($0)p < $1 + $2 && $1 < ($0)p + n", Unit.AddressType,
                 G.Addresses.back(), spellSize(S.Object.type(), Unit.Context)),
        c::assign(G.Aliased, 1)));
  }
  Unit.Shared.line(Storage.declarePersistent(c::quote(
      "$0 $1, $2", Unit.AddressType, c::list(G.Addresses), G.Aliased)));
  G.Function = Unit.Shared.function(
      "note_read", "void",
      c::quote("const volatile void *p, $0 n", Unit.AddressType),
      c::braces(c::sequence(Overlaps)));
  return G;
}

Code StateFlags::guard(const NoteAt &N, const OperandText &Text) {
  const Code Function = guardOf(Plan.Places[N.Owner]).Function;
  const Expr *Pointer = nullptr;
  Code Object;
  if (N.ByLibrary) {
    Pointer = N.ByLibrary->Pointer;
    if (N.ByLibrary->Extent == LibraryAccess::Size::Everything)
      return c::call(Function, {"0", c::cast(Unit.AddressType, "-1")});
    if (N.ByLibrary->Extent == LibraryAccess::Size::Counted)
      return c::call(Function, {Text(Pointer),
                                Text(cast<CallExpr>(N.Subject)->getArg(2))});
    if (N.ByLibrary->Extent == LibraryAccess::Size::String)
      return c::call(Function,
                     {Text(Pointer),
                      c::call(lengthFunction(Unit, "string_size", "char", 1),
                              Text(Pointer))});
  } else if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(N.Subject)) {
    Object = c::quote("$0[$1]", Text(Subscript->getBase()),
                      Text(Subscript->getIdx()));
  } else if (const auto *Member = dyn_cast<MemberExpr>(N.Subject)) {
    const auto &Field = *cast<FieldDecl>(Member->getMemberDecl());
    if (Field.isBitField() || !Field.getIdentifier()) {
      const uint64_t Begin = Unit.Context.getFieldOffset(&Field),
                     Bits = Field.isBitField()
                                ? compat::bitWidth(Field, Unit.Context)
                                : Unit.Context.getTypeSize(Field.getType());
      return c::quote("$0((const volatile char *)$1 + $2, $3)", Function,
                      Text(Member->getBase()), Begin / 8,
                      llvm::divideCeil(Begin % 8 + Bits, 8));
    }
    Object = c::quote("$0->$1", Text(Member->getBase()),
                      Unit.Fresh.renamed(Field.getNameAsString()));
  } else {
    Pointer = cast<UnaryOperator>(N.Subject)->getSubExpr();
  }
  return Object.empty()
             ? c::quote("$0($1, sizeof *$1)", Function, Text(Pointer))
             : c::quote("$0(&$1, sizeof $1)", Function, Object);
}

Code StateFlags::note(const NoteAt &N, const OperandText &Text, bool IsAlone) {
  const auto Set = [&](const Code &Flag, const Code &If = {}) {
    if (IsAlone)
      return If.empty() ? c::assign(Flag, 1) : c::quote("$0 |= $1", Flag, If);
    const Code Function = Unit.Shared.function(
        "set_if", "void", "int *p, int c", "{ if (c) *p = 1; }");
    return c::quote("$0(&$1, $2)", Function, Flag, If.empty() ? "1" : If);
  };
  switch (N.NoteKind) {
  case Note::Discard:
    return Set(unitFlag("discarded"));
  case Note::Read: {
    if (TestsEndOfFile && Unit.Opts.mayUseMacros() &&
        mayStayAtMismatch(*cast<CallExpr>(N.Subject)))
      return c::sequence(
          {Set(unitFlag("discarded"), c::quote("$0 > 0", Text(N.Subject))),
           Set(unitFlag("expects_input"), c::quote("!$0", Text(N.Subject))),
           Set(unitFlag("has_read"), c::quote("$0 < 0", Text(N.Subject)))});
    const bool IsZero = has(*cast<CallExpr>(N.Subject)->getDirectCallee(),
                            Trait::EndOfFileIsZero);
    return c::sequence(
        {Set(unitFlag("discarded"),
             c::quote(IsZero ? "$0 != 0" : "$0 >= 0", Text(N.Subject))),
         TestsEndOfFile ? Set(unitFlag("has_read")) : Code()});
  }
  case Note::EndOfFileTest:
    return Set(unitFlag("expects_input"), c::quote("!$0", Text(N.Subject)));
  case Note::Guard:
    return guard(N, Text);
  case Note::Mark: {
    Codes All;
    for (const Code &Flag : Marks.lookup({&Plan.Places[N.Owner], N.Subject}))
      All.push_back(Set(Flag));
    return All.empty() ? "(void)0" : c::sequence(All);
  }
  default:
    llvm_unreachable("the note sets no flag");
  }
}

} // namespace transver
