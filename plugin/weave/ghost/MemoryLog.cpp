//===- MemoryLog.cpp - Undo log for the recorded state --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/MemoryLog.h"
#include "support/Library.h"

using namespace clang;

namespace transver {
namespace {

constexpr c::Fixed MemoryLogC{
#include "transver/memory-log.inc"
};

/// The maximum number of logged memory locations (cells) per type, unless the
/// options request more.
constexpr unsigned MaxCells = 64;
/// Likewise if the log's loops are unrolled and it has no bytes. A verifier then pays for each cell.
constexpr unsigned MaxUnrolledCells = 16;
/// The maximum number of heap blocks that the log can record as allocated since
/// the program state was last saved and not yet freed.
constexpr unsigned MaxBlocks = 8;

/// Estimates how many entries one execution of the operation \p N adds to the
/// log of memory writes.
unsigned cellsOf(const NoteAt &N, const ASTContext &Context) {
  constexpr unsigned Max = 16;
  uint64_t Bytes = 0;
  switch (N.NoteKind) {
  case Note::Write:
  case Note::OtherUnit:
    return 1;
  case Note::WriteBytes:
    Bytes = Context.getTypeSizeInChars(N.Subject->getType()).getQuantity();
    break;
  case Note::LibraryWrite: {
    Expr::EvalResult Size;
    if (N.ByLibrary->Extent != LibraryAccess::Size::Counted)
      Bytes = Max;
    else if (cast<CallExpr>(N.Subject)->getArg(2)->EvaluateAsInt(Size, Context))
      Bytes = Size.Val.getInt().getLimitedValue(Max);
    break;
  }
  case Note::CopyString:
    Bytes = Max;
    break;
  default:
    return 0;
  }
  return std::min<uint64_t>(std::max<uint64_t>(Bytes, 4), Max);
}

/// Returns the type with which the log stores the old value of a memory
/// location of type \p T.
QualType cellType(QualType T, const ASTContext &Context) {
  QualType Plain = Context.getCanonicalType(T).getUnqualifiedType();
  if (Plain->isBooleanType())
    // Log a _Bool as a byte, since its old value may be neither 0 nor 1.
    return Context.UnsignedCharTy;
  if (Plain->isEnumeralType() && !isVisibleAtFileScope(Plain))
    return cast<EnumDecl>(Plain->getAsTagDecl())->getIntegerType();
  if (Plain->isPointerType() && !isVisibleAtFileScope(Plain))
    return Context.VoidPtrTy;
  return Plain;
}

Code asPointerTo(QualType T, const Code &E, const ASTContext &Context) {
  return c::cast(declare(Context.getPointerType(T), "", Context), E);
}

/// Returns the address and the size of the lvalue \p E as two call arguments.
/// If \p E is a bit-field, they are the address and size of the enclosing
/// struct.
Code placeAndSize(const Expr *E, const OperandText &Text) {
  const auto *Bits =
      E->refersToBitField() ? cast<MemberExpr>(E->IgnoreParens()) : nullptr;
  return c::quote(Bits && Bits->isArrow() ? "$0, sizeof(*$0)"
                                          : "&$0, sizeof($0)",
                  Text(Bits ? Bits->getBase() : E));
}

} // namespace

MemoryLog::MemoryLog(UnitWeave &Unit, const ShadowStorage &Storage,
                     ShadowPlan &Plan, unsigned Functions)
    : Unit(Unit), Context(Unit.Context), Storage(Storage),
      Capacity(std::max(MaxCells, Unit.Opts.LogCells)) {
  if (!Plan.Notes.UsesLog)
    return;
  unsigned Writes = 0;
  bool HasBytes = false;
  llvm::SmallPtrSet<const clang::Type *, 4> Types;
  for (unsigned I = 0; I < Functions; ++I)
    for (const NoteAt &N : Plan.Notes.notes(I))
      if (const unsigned Cells = cellsOf(N, Context)) {
        Writes += Cells;
        if (N.NoteKind == Note::OtherUnit) {
          for (const QualType T : loggedTargets(*cast<CallExpr>(N.Subject)))
            if (!T.isNull())
              Types.insert(cellType(T, Context).getTypePtr());
          continue;
        }
        HasBytes |= N.NoteKind != Note::Write;
        Types.insert(N.NoteKind == Note::Write
                         ? cellType(N.Subject->getType(), Context).getTypePtr()
                         : Context.UnsignedCharTy.getTypePtr());
      }
  HasMixedCells = Types.size() > 1;
  if (Unit.Opts.mayUseMacros() && !HasBytes)
    Capacity = std::max(MaxUnrolledCells, Unit.Opts.LogCells);
  Capacity = std::min(Capacity, Unit.Opts.LogCells * std::max(Writes, 1u));
}

SmallVector<c::Substitution, 12> MemoryLog::holes() const {
  // Once the log is full, a repeated state can be missed. That is unsound
  // unless a full log is itself reported as an error.
  const Code WhenFull =
      c::sequence({Unit.Opts.FullLogIsError ? c::call(ReachError) : Code(),
                   Unit.isNative() ? "__transver_log_full |= 1"
                                   : "__transver_log_full = 1"});
  return {{"WORD", Unit.AddressType},
          {"SIZE", typeName(Context.getSizeType(), Context)},
          {"STORAGE", Storage.StorageClass},
          {"SAVING", Storage.Saving},
          {"CELLS", Capacity},
          {"BLOCKS", MaxBlocks},
          {"WHENFULL", Unit.Opts.FullLogIsError ? c::braces(WhenFull)
                                                : c::statement(WhenFull)}};
}

void MemoryLog::use() {
  if (std::exchange(IsDeclared, true))
    return;
  Unit.Shared.line(Storage.SavingLine);
  Unit.Shared.line(MemoryLogC.lines("declarations", holes()));
  if (HasMixedCells)
    Unit.Shared.line(MemoryLogC.lines("meets", holes()));
}

void MemoryLog::useForget() {
  use();
  if (!std::exchange(Forgets, true))
    Unit.Shared.line(MemoryLogC.lines("forget", holes()));
}

Code MemoryLog::functionFor(QualType T) {
  use();
  T = Context.getCanonicalType(T).getUnqualifiedType();
  const QualType Pointer = Context.getPointerType(T);
  const std::string Parameter = declare(Pointer, "__transver_p", Context);
  for (const OfType &Log : Logs)
    if (Log.Parameter == Parameter)
      return Log.Stem;
  const std::string First = "__transver_log_" + typeSuffix(T, Context);
  std::string Stem = First;
  for (unsigned Next = 2;
       llvm::any_of(Logs, [&](const OfType &Log) { return Log.Stem == Stem; });
       ++Next)
    Stem = First + std::to_string(Next);
  const auto Head = [&](const std::string &Name) {
    return declare(Pointer, c::call(Name, {Parameter}).str(), Context);
  };
  Unit.Shared.line(
      {Storage.declarePersistent(declare(
           Pointer, c::quote("$0_at[$1]", Stem, Capacity).str(), Context)),
       Storage.declarePersistent(
           declare(T, c::quote("$0_old[$1]", Stem, Capacity).str(), Context)),
       Storage.declarePersistent(c::quote("unsigned $0_n = 0", Stem))});
  // Log each byte only once, because a byte that is already logged no longer
  // has the value that it had when the state was saved. A write that overlaps
  // an existing log entry is therefore logged byte by byte, skipping the bytes
  // that are already logged.
  // A struct is logged whole all the same, which can only hide a repetition.
  Code IfMet;
  if (HasMixedCells && !T->isRecordType())
    IfMet = c::statements(
        "if (__transver_log_meets(($0)__transver_p, sizeof *__transver_p)) $1",
        Unit.AddressType,
        Context.hasSameType(T, Context.UnsignedCharTy)
            ? "return __transver_p;"
            : c::statements(
                  "$0 else",
                  Unit.unroll(c::statements(
                                  "for (i = 0; i < sizeof *__transver_p; i++) "
                                  "$0((unsigned char *)__transver_p + i);",
                                  functionFor(Context.UnsignedCharTy)),
                              Context.getTypeSizeInChars(T).getQuantity())));
  auto Substitutions = holes();
  Substitutions.append({{"LOG", Stem}, {"IFMET", IfMet}});
  // The logging function is called at every write, so keep the compiler from
  // inlining it, which would dominate the code size.
  Unit.Shared.line(c::statements(
      Unit.isNative() ? "static __attribute__((noinline)) $0 $1"
                      : "static $0 $1",
      Head(Unit.isNative() ? Stem + "_add" : Stem),
      Unit.unroll(MemoryLogC.body("add", Substitutions), Capacity)));
  if (Unit.isNative())
    Unit.Shared.line(c::statements(
        "static $0 { if ($1 && !__transver_log_full) $2; return __transver_p; "
        "}",
        Head(Stem), Storage.Saving, c::quote("$0_add(__transver_p)", Stem)));
  return Logs.emplace_back(OfType{T, Parameter, Stem}).Stem;
}

Code MemoryLog::bytesFunction() {
  auto Substitutions = holes();
  Substitutions.push_back({"BYTE", functionFor(Context.UnsignedCharTy)});
  return Unit.Shared.function(
      "log_bytes", "void",
      c::quote("void *p, $0 n", typeName(Context.getSizeType(), Context)),
      Unit.unroll(MemoryLogC.body("bytes", Substitutions), Capacity));
}

Code MemoryLog::blockFunction(StringRef Operation) {
  const std::string Stem = "log_" + Operation.str();
  use();
  if (!std::exchange(HasBlocks, true))
    Unit.Shared.line(MemoryLogC.lines("blocks", holes()));
  if (Operation == "free")
    useForget();
  return Unit.Shared.function(
      Stem, "void",
      Operation == "free" ? "void *p"
                          : c::quote("void *p, $0 size", Unit.AddressType),
      Unit.unroll(MemoryLogC.body(Operation, holes()), MaxBlocks));
}

Code MemoryLog::forget(const Code &Name) {
  useForget();
  return c::quote("__transver_log_forget(($0)&$1, sizeof $1)", Unit.AddressType,
                  Name);
}

Code MemoryLog::logCell(QualType T, const Code &LValue) {
  const QualType Cell = cellType(T, Context);
  const Code Address = c::quote("&$0", LValue);
  return c::call(functionFor(Cell), Context.hasSameType(Cell, T)
                                        ? Address
                                        : asPointerTo(Cell, Address, Context));
}

Code MemoryLog::wrap(const Expr &LValue, const Code &Text) {
  const QualType T = LValue.getType(),
                 Plain = Context.getCanonicalType(T).getUnqualifiedType();
  const bool IsOther = !Context.hasSameType(cellType(T, Context), Plain);
  if (IsOther && !isVisibleAtFileScope(Plain))
    return {};
  const Code Call = logCell(T, Text);
  return c::quote("(*$0)", IsOther ? asPointerTo(Plain, Call, Context) : Call);
}

Code MemoryLog::note(const NoteAt &N, const OperandText &Text) {
  const auto *Call = dyn_cast_or_null<CallExpr>(N.Subject);
  const auto Argument = [&](unsigned Index) {
    return Text(Call->getArg(Index));
  };
  const auto StringSize = [&](const Code &Pointer) {
    return c::call(lengthFunction(Unit, "log_length", "char", 1), Pointer);
  };
  switch (N.NoteKind) {
  case Note::Write:
    return logCell(N.Subject->getType(), Text(N.Subject));
  case Note::WriteBytes:
    return c::call(bytesFunction(), placeAndSize(N.Subject, Text));
  case Note::LibraryWrite: {
    const Expr *Pointer = N.ByLibrary->Pointer;
    const LibraryAccess::Size Extent = N.ByLibrary->Extent;
    if (Extent == LibraryAccess::Size::Counted)
      return c::call(bytesFunction(), {Text(Pointer), Argument(2)});
    const QualType T = Extent == LibraryAccess::Size::Object
                           ? Pointer->getType()->getPointeeType()
                           : Pointer->IgnoreParenImpCasts()->getType();
    // An output parameter, such as that of strtol(), may be null.
    const Code Function = Unit.Shared.function(
        "log_output", "void", c::quote("void *p, $0 n", Unit.AddressType),
        c::statements("{ if (p) $0(p, n); }", bytesFunction()));
    return c::call(
        Function, {Text(Pointer), Context.getTypeSizeInChars(T).getQuantity()});
  }
  case Note::OtherUnit:
    use();
    return Imports.before(
        *Call, Text, Storage.Saving, [&](QualType T, const Code &Pointer) {
          return c::call(functionFor(cellType(T, Context)), Pointer);
        });
  case Note::Discard:
  case Note::Invalidate:
    use();
    // The code that schedules saves tells an invalid log (2) from a full one.
    if (Unit.isNative())
      return "__transver_log_full |= 2";
    return c::call(Unit.Shared.function("log_unknown", "void", {},
                                        MemoryLogC.body("unknown", holes())));
  case Note::CopyString: {
    const Code Function = bytesFunction();
    return c::call(Function, {Argument(0), StringSize(Argument(1))});
  }
  case Note::Allocated: {
    const Code Function = blockFunction("born");
    const FunctionDecl &F = *Call->getDirectCallee();
    const unsigned Last = Call->getNumArgs() - 1;
    return c::call(
        Function,
        {Text(Call),
         has(F, Trait::DuplicatesString)
             ? c::quote("($0 ? $1 : 0)", Text(Call), StringSize(Text(Call)))
         : has(F, Trait::SizedByBoth)
             ? c::quote("$0 * $1", Argument(0), Argument(1))
         : Call->getArg(Last)->getType()->isIntegerType() ? Argument(Last)
                                                          : Code("0")});
  }
  case Note::Free:
    return c::call(blockFunction("free"), Argument(0));
  default:
    llvm_unreachable("not a memory log note");
  }
}

Codes MemoryLog::epilogue(Equality &Compare) const {
  if (!IsDeclared)
    return {};
  const Code Counter = Logs.empty() ? "" : "unsigned i";
  Codes Differs = {Counter, c::when("__transver_log_full", "return 1")},
        Reset = {"__transver_log_full = 0",
                 HasBlocks ? "__transver_born_n = 0" : ""},
        Meets = {Counter}, Forget = {Counter, "(void)from", "(void)size"};
  Reset.append(Imports.Save);
  for (const Code &Condition : Imports.Differs)
    Differs.push_back(c::when(Condition, "return 1"));
  if (!Logs.empty())
    Forget.insert(Forget.begin(), "unsigned k, n");
  for (const OfType &Log : Logs) {
    Differs.push_back(c::statements(
        "for (i = 0; i < $0_n; i++) if ($1) return 1;", Log.Stem,
        Compare.differs(c::quote("*$0_at[i]", Log.Stem),
                        c::quote("$0_old[i]", Log.Stem), Log.Type)));
    Reset.push_back(c::quote("$0_n = 0", Log.Stem));
    Meets.push_back(c::statements(
        "for (i = 0; i < $0_n; i++) if (($1)$0_at[i] - from < size || "
        "from - ($1)$0_at[i] < sizeof *$0_at[i]) return 1;",
        Log.Stem, Unit.AddressType));
    Forget.push_back(c::statements(
        "k = n = $0_n; for (i = 0; i < n; i++) if (($1)$0_at[--k] - from < "
        "size) { "
        "$0_n--; $0_at[k] = $0_at[$0_n]; $0_old[k] = $0_old[$0_n]; }",
        Log.Stem, Unit.AddressType));
  }
  Differs.push_back("return 0");
  Meets.push_back("return 0");
  const auto Define = [&](const char *Form, const Codes &Body) {
    return Unit.unroll(
        c::statements(Form, c::braces(c::sequence(Body)), Unit.AddressType),
        Capacity);
  };
  Codes Lines = {Define("static int __transver_log_differs(void) $0", Differs),
                 Define("static void __transver_log_reset(void) $0", Reset)};
  if (HasMixedCells)
    Lines.push_back(
        Define("static int __transver_log_meets($1 from, $1 size) $0", Meets));
  if (Forgets)
    Lines.push_back(Define(
        "static void __transver_log_forget($1 from, $1 size) $0", Forget));
  return Lines;
}

} // namespace transver
