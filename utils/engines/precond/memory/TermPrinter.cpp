//===- TermPrinter.cpp - Printing terms in source notation ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/memory/TermPrinter.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/IR/Instruction.h"

using namespace llvm;

namespace transver::precond {
namespace {

using Parts = std::vector<std::pair<Ref, Int>>;

Int pointerSize(const Object &O) {
  return O.Address->High >= powerOfTwo(32) ? 8 : 4;
}

std::string limitOrNumber(Int N) {
  const std::pair<Int, const char *> Limits[] = {
      {powerOfTwo(31) - 1, "INT_MAX"},  {-powerOfTwo(31), "INT_MIN"},
      {powerOfTwo(32) - 1, "UINT_MAX"}, {powerOfTwo(63) - 1, "INT64_MAX"},
      {-powerOfTwo(63), "INT64_MIN"},   {powerOfTwo(64) - 1, "UINT64_MAX"}};
  for (const auto &[Limit, Name] : Limits)
    if (magnitude(N - Limit) < 1024)
      return Name + (N == Limit ? ""
                                : (N < Limit ? " - " : " + ") +
                                      decimal(magnitude(N - Limit)));
  return decimal(N);
}

std::string operand(Ref T) {
  const bool IsSimple =
      (T->isConstant() && toSource(T).find(' ') == std::string::npos) ||
      T->Means || T->Kind == Op::Wrap;
  return IsSimple ? toSource(T) : "(" + toSource(T) + ")";
}

std::string sumOf(Parts All, Int Constant) {
  llvm::sort(All, [](const auto &A, const auto &B) {
    return std::pair(A.second < 0, A.first->Id) <
           std::pair(B.second < 0, B.first->Id);
  });
  std::string Text;
  const bool IsConstantFirst =
      Constant > 0 && !All.empty() && All[0].second < 0;
  if (IsConstantFirst || All.empty())
    Text = limitOrNumber(std::exchange(Constant, 0));
  for (const auto &[Part, Factor] : All) {
    Text += Factor < 0     ? (Text.empty() ? "-" : " - ")
            : Text.empty() ? ""
                           : " + ";
    const bool IsTight =
        magnitude(Factor) == 1 && (Factor > 0 || Text != "-") &&
        Part->Kind >= Op::Product && Part->Kind <= Op::Remainder;
    Text += (magnitude(Factor) == 1 ? "" : decimal(magnitude(Factor)) + " * ") +
            (IsTight ? toSource(Part) : operand(Part));
  }
  if (Constant)
    Text +=
        (Constant < 0 ? " - " : " + ") + operand(number(magnitude(Constant)));
  return Text;
}

std::string typeName(IntType Type) {
  if (Type.Bits == 32)
    return Type.IsSigned ? "int" : "unsigned";
  return (Type.IsSigned ? "int" : "uint") + std::to_string(Type.Bits) + "_t";
}

/// Prints the condition `Needed <= Capacity`. \p Capacity is the symbol for the
/// number of accessible bytes from a pointer on, or for the number of those
/// before the pointer.
std::string printCapacityBound(Ref Needed, Ref Capacity) {
  const Object &O = *Capacity->Means->Of;
  const bool IsBefore = hasRole(Capacity, Meaning::Before);
  if (!IsBefore && Needed == add(O.Length, 1))
    return "a string at " + toSource(O);
  if (!IsBefore && Needed->isConstant())
    if (const auto *View = viewUpTo(O, Needed->Constant))
      if (const auto [Type, Begin] = *View;
          Needed->Constant == Begin + sizeOf(Type))
        return "a " + nameOf(Type) + " at " +
               (Begin ? "(char *)" + toSource(O) + (Begin < 0 ? " - " : " + ") +
                            decimal(magnitude(Begin))
                      : toSource(O));
  const Int Size = sizeOf(O.Type);
  // An access to a member of an element requires the whole element.
  const Ref Whole = Size && (!Needed->isConstant() || O.Views.empty())
                        ? add(Needed, modulo(-constantOf(Needed), Size))
                        : Needed;
  const bool IsCounted = Size && divisorOf(Whole) % Size == 0;
  Needed = IsCounted ? dividedBy(Whole, Size) : Needed;
  const std::string Description =
      std::string(IsCounted ? "elements" : "bytes") +
      (IsBefore ? " before " : " at ") + toSource(O);
  if (Needed->isConstant())
    return toSource(Needed) + " or more " + Description;
  return constantOf(Needed) > 0
             ? sumOf(partsOf(Needed), constantOf(Needed) - 1) +
                   " < the number of " + Description
             : sumOf(partsOf(Needed), constantOf(Needed)) +
                   " <= the number of " + Description;
}

/// Prints `T <= 0`, `T == 0` or `T != 0`.
std::string comparison(Ref T, StringRef Relation) {
  Parts Left, Right;
  for (const auto &[Part, Factor] : partsOf(T))
    (Factor > 0 ? Left : Right).push_back({Part, magnitude(Factor)});
  Int Constant = constantOf(T);
  if (Relation == "!=" && T->Low == 0 &&
      hasRole(add(T, -Constant), Meaning::Capacity))
    return printCapacityBound(number(1 - Constant), add(T, -Constant));
  if (Relation != "<=") {
    if (!Constant && Right.empty() && hasRole(T, Meaning::Address))
      return toSource(*T->Means->Of) + " " + Relation.str() + " NULL";
    return sumOf(Left, 0) + " " + Relation.str() + " " +
           sumOf(Right, -Constant);
  }
  for (const auto &[Part, Factor] : Right)
    if (Factor == 1 &&
        (hasRole(Part, Meaning::Capacity) || hasRole(Part, Meaning::Before)))
      return printCapacityBound(add(T, Part), Part);
  // Print a limit such as INT_MAX alone on one side.
  if (magnitude(Constant) >= powerOfTwo(30)) {
    const bool IsLower =
        Constant < 0 ? T->Low >= Constant && Left.empty() : Left.empty();
    const Ref Rest = add(T, -Constant);
    const auto Side = [](Ref Each) { return sumOf(partsOf(Each), 0); };
    if (IsLower || (!Right.empty() && (-Constant & (-Constant - 1)) == 0))
      return Side(times(Rest, -1)) + " >= " + limitOrNumber(Constant);
    return limitOrNumber(1 - Constant).find(' ') == std::string::npos &&
                   !isDigit(limitOrNumber(1 - Constant)[0])
               ? Side(Rest) + " < " + limitOrNumber(1 - Constant)
               : Side(Rest) + " <= " + limitOrNumber(-Constant);
  }
  if (Left.empty())
    return sumOf(Right, 0) +
           (Constant == 1 ? " > 0" : " >= " + decimal(Constant));
  if (Right.empty())
    return sumOf(Left, 0) +
           (Constant ? " < " + decimal(1 - Constant) : " <= 0");
  if (Constant > 0)
    return sumOf(Left, Constant - 1) + " < " + sumOf(Right, 0);
  return sumOf(Left, 0) + " <= " + sumOf(Right, -Constant);
}

/// Returns the cast that gives the printed lvalue of \p Cell the signedness of
/// the symbol. They differ if the memory is accessed as several types.
std::string castOfCell(Ref Cell) {
  const Meaning &M = *Cell->Means;
  const CType Type = memberAt(*M.Of, M.Offset, M.Size, false).Type;
  const IntType Own = {8 * M.Size, Cell->Low < 0};
  return rangeOf(isFloating(Type) ? nullptr : Type, Own.Bits).IsSigned ==
                 Own.IsSigned
             ? ""
             : "(" + typeName(Own) + ")";
}

std::string symbolText(const Meaning &M) {
  switch (M.K) {
  case Meaning::Unknown:
    return "i";
  case Meaning::Named:
  case Meaning::RecursivePrecondition:
    return M.Name;
  case Meaning::Cell:
    return toSource(*M.Of, M.Offset, M.Size, false);
  case Meaning::Address:
    return (M.Of->K == Object::Global ? "(char *)&"
            : M.Of->Index             ? "(char *)"
                                      : "") +
           toSource(*M.Of);
  case Meaning::Index:
    return toSource(*M.Of);
  case Meaning::Capacity:
    return "the number of bytes at " + toSource(*M.Of);
  case Meaning::Before:
    return "the number of bytes before " + toSource(*M.Of);
  case Meaning::Length:
    return "strlen(" + toSource(*M.Of) + ")";
  case Meaning::IsBlock:
    return "a block of malloc() at " +
           (M.Offset == number(0) ? toSource(*M.Of)
                                  : toSource(add(M.Of->Address, M.Offset)));
  case Meaning::Ends:
    return "an end of the list " + toSource(*M.Of) + ", " +
           toSource(*M.Of, M.Offset, pointerSize(*M.Of), true) + ", ..." +
           (M.Name.empty() ? "" : " at " + M.Name);
  }
  return "";
}

void addVarying(Ref T, SetVector<StringRef> &Names, bool IsIndex);

void addVarying(const Object *O, SetVector<StringRef> &Names) {
  for (; O && O->Birth; O = O->Parent)
    if (O->IsNode)
      Names.insert(O->Name);
    else if (O->Offset)
      addVarying(O->Offset, Names, true);
}

void addVarying(Ref T, SetVector<StringRef> &Names, bool IsIndex) {
  if (IsIndex && !T->IsInput) {
    Names.insert("i");
    return;
  }
  visit(T, [&](Ref Each) {
    if (!Each->Means || !Each->Birth)
      return;
    addVarying(Each->Means->Of, Names);
    if (Each->Means->Offset)
      addVarying(Each->Means->Offset, Names, true);
  });
}

} // namespace

std::string toSource(const Object &O, Ref Offset, Int Size, bool IsPointer) {
  std::pair<CType, Int> View = {nullptr, 0};
  const Member M = memberAt(O, Offset, Size, IsPointer, &View);
  std::string Text = toSource(O);
  const auto Cast = [&](const std::string &Type, Ref By) {
    if (O.K == Object::Global)
      Text = "&" + Text;
    if (By != number(0))
      Text = "((char *)" + Text + (By->High < 0 ? " - " : " + ") +
             (!By->IsInput   ? "i"
              : By->High < 0 ? operand(times(By, -1))
                             : operand(By)) +
             ")";
    return "(" + Type + (Type.back() == '*' ? "*)" : " *)") + Text;
  };
  if (!M.IsFound || isFloating(M.Type))
    return "*" +
           Cast(IsPointer ? "void *" : typeName(rangeOf(nullptr, 8 * Size)),
                Offset);
  if (View.first)
    Text = "(" + Cast(nameOf(View.first), number(View.second)) + ")";
  if (Text[0] == '*')
    Text = "(" + Text + ")";
  const bool IsThrough = O.K != Object::Global || View.first;
  for (size_t I = 0; I < M.Way.size(); ++I) {
    const auto &[Name, Index] = M.Way[I];
    if (!Index)
      Text += "." + Name.str();
    else if (I || !IsThrough || Index != number(0))
      Text += "[" + (Index->IsInput ? toSource(Index) : "i") + "]";
    else if (M.Way.size() == 1)
      Text = "*" + Text;
    else if (M.Way[1].second)
      Text += "[0]";
    else
      Text += "->" + M.Way[++I].first.str();
  }
  return Text;
}

std::string toSource(const Object &O) {
  if (!O.Parent)
    return O.Name.empty() ? "a pointer" : O.Name;
  return toSource(*O.Parent, O.Offset, pointerSize(O), true);
}

std::string describe(const Object &O) {
  if (O.K == Object::Block && O.Made->At->getDebugLoc())
    return "the block from line " +
           std::to_string(O.Made->At->getDebugLoc().getLine());
  return O.Name.empty() && !O.Parent ? "an unnamed object" : toSource(O);
}

std::string toSource(Ref T) {
  const auto Between = [&](const char *Operator) {
    return operand((*T)[0]) + Operator + operand((*T)[1]);
  };
  switch (T->Kind) {
  case Op::Sum:
    return sumOf(T->Parts, T->Constant);
  case Op::Symbol:
  case Op::Flag:
    return (hasRole(T, Meaning::Cell) ? castOfCell(T) : "") +
           symbolText(*T->Means);
  case Op::Choice:
    return toSource((*T)[0]) + " ? " + toSource((*T)[1]) + " : " +
           operand((*T)[2]);
  case Op::Wrap:
    return "(" + typeName(T->Type) + ")" + operand((*T)[0]);
  case Op::Product:
    if ((*T)[0]->Kind == Op::Power || (*T)[1]->Kind == Op::Power) {
      const bool IsFirst = (*T)[1]->Kind != Op::Power;
      return "(" + operand((*T)[IsFirst]) + " << " +
             operand((*(*T)[!IsFirst])[0]) + ")";
    }
    return Between(" * ");
  case Op::Quotient:
    return (*T)[1]->Kind == Op::Power
               ? "(" + operand((*T)[0]) + " >> " + operand((*(*T)[1])[0]) + ")"
               : Between(" / ");
  case Op::Remainder:
    return Between(" % ");
  case Op::Floor:
    return operand((*T)[0]) + " >> " + std::to_string(Log2_64(T->Constant));
  case Op::BitAnd:
    return Between(" & ");
  case Op::BitOr:
    return Between(" | ");
  case Op::BitXor:
    return Between(" ^ ");
  case Op::Power:
    return "1 << " + operand((*T)[0]);
  case Op::AtMost:
    return comparison((*T)[0], "<=");
  case Op::Zero:
    return comparison((*T)[0], "==");
  case Op::Not:
    return (*T)[0]->Kind == Op::Zero ? comparison((*(*T)[0])[0], "!=")
                                     : "not " + toSource((*T)[0]);
  case Op::All:
  case Op::Any: {
    std::vector<std::string> Each;
    for (Ref C : T->Operands)
      Each.push_back(C->Kind >= Op::All ? operand(C) : toSource(C));
    return Each.empty() ? (isTrue(T) ? "1" : "0")
                        : join(Each, T->Kind == Op::All ? " && " : " || ");
  }
  }
  return "";
}

std::string printQuantifier(Ref T) {
  SetVector<StringRef> Names;
  addVarying(T, Names, false);
  return Names.empty() ? "" : " for each " + join(Names, ", ");
}

} // namespace transver::precond
