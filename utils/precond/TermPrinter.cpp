//===- TermPrinter.cpp - Terms as the function's author would say them ----===//

#include "TermPrinter.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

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
      (T->isConstant() && phrase(T).find(' ') == std::string::npos) ||
      T->Means || T->Kind == Op::Wrap;
  return IsSimple ? phrase(T) : "(" + phrase(T) + ")";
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
            (IsTight ? phrase(Part) : operand(Part));
  }
  if (Constant)
    Text +=
        (Constant < 0 ? " - " : " + ") + operand(number(magnitude(Constant)));
  return Text;
}

std::string typeName(Range Type) {
  if (Type.Bits == 32)
    return Type.IsSigned ? "int" : "unsigned";
  return (Type.IsSigned ? "int" : "uint") + std::to_string(Type.Bits) + "_t";
}

/// `Needed <= Room`, where Room is one of an object.
std::string roomFor(Ref Needed, Ref Room) {
  const Object &O = *Room->Means->Of;
  const bool IsBefore = plays(Room, Meaning::Before);
  if (!IsBefore && Needed == add(O.Length, 1))
    return "a string at " + phrase(O);
  if (!IsBefore && Needed->isConstant())
    if (const auto *View = viewUpTo(O, Needed->Constant))
      if (const auto [Type, Begin] = *View;
          Needed->Constant == Begin + sizeOf(Type))
        return "a " + nameOf(Type) + " at " +
               (Begin ? "(char *)" + phrase(O) + (Begin < 0 ? " - " : " + ") +
                            decimal(magnitude(Begin))
                      : phrase(O));
  const Int Size = sizeOf(O.Type);
  // Who needs a member of an element needs the element.
  const Ref Whole = Size && (!Needed->isConstant() || O.Views.empty())
                        ? add(Needed, modulo(-constantOf(Needed), Size))
                        : Needed;
  const bool IsCounted = Size && divisorOf(Whole) % Size == 0;
  Needed = IsCounted ? dividedBy(Whole, Size) : Needed;
  const std::string What = std::string(IsCounted ? "elements" : "bytes") +
                           (IsBefore ? " before " : " at ") + phrase(O);
  if (Needed->isConstant())
    return phrase(Needed) + " or more " + What;
  return constantOf(Needed) > 0
             ? sumOf(partsOf(Needed), constantOf(Needed) - 1) +
                   " < the number of " + What
             : sumOf(partsOf(Needed), constantOf(Needed)) +
                   " <= the number of " + What;
}

/// `T <= 0`, `T == 0` or `T != 0`.
std::string comparison(Ref T, StringRef Relation) {
  Parts Left, Right;
  for (const auto &[Part, Factor] : partsOf(T))
    (Factor > 0 ? Left : Right).push_back({Part, magnitude(Factor)});
  Int Constant = constantOf(T);
  if (Relation == "!=" && T->Low == 0 &&
      plays(add(T, -Constant), Meaning::Room))
    return roomFor(number(1 - Constant), add(T, -Constant));
  if (Relation != "<=") {
    if (!Constant && Right.empty() && plays(T, Meaning::Address))
      return phrase(*T->Means->Of) + " " + Relation.str() + " NULL";
    return sumOf(Left, 0) + " " + Relation.str() + " " +
           sumOf(Right, -Constant);
  }
  for (const auto &[Part, Factor] : Right)
    if (Factor == 1 &&
        (plays(Part, Meaning::Room) || plays(Part, Meaning::Before)))
      return roomFor(add(T, Part), Part);
  if (magnitude(Constant) >= powerOfTwo(30)) { // a limit stands alone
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

std::string symbolText(const Meaning &M) {
  switch (M.What) {
  case Meaning::Unknown:
    return "i";
  case Meaning::Named:
  case Meaning::Descends:
    return M.Name;
  case Meaning::Cell:
    return phrase(*M.Of, M.Offset, M.Size, false);
  case Meaning::Address:
    return (M.Of->What == Object::Global ? "(char *)&"
            : M.Of->Index                ? "(char *)"
                                         : "") +
           phrase(*M.Of);
  case Meaning::Index:
    return phrase(*M.Of);
  case Meaning::Room:
    return "the number of bytes at " + phrase(*M.Of);
  case Meaning::Before:
    return "the number of bytes before " + phrase(*M.Of);
  case Meaning::Length:
    return "strlen(" + phrase(*M.Of) + ")";
  case Meaning::IsBlock:
    return "a block of malloc() at " +
           (M.Offset == number(0) ? phrase(*M.Of)
                                  : phrase(add(M.Of->Address, M.Offset)));
  case Meaning::Ends:
    return "an end of the list " + phrase(*M.Of) + ", " +
           phrase(*M.Of, M.Offset, pointerSize(*M.Of), true) + ", ..." +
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
  if (IsIndex && !T->IsGiven) {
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

std::string phrase(const Object &O, Ref Offset, Int Size, bool IsPointer) {
  std::pair<CType, Int> View = {nullptr, 0};
  const Member M = memberAt(O, Offset, Size, IsPointer, &View);
  std::string Text = phrase(O);
  const auto Cast = [&](const std::string &Type, Ref By) {
    if (O.What == Object::Global)
      Text = "&" + Text;
    if (By != number(0))
      Text = "((char *)" + Text + (By->High < 0 ? " - " : " + ") +
             (!By->IsGiven   ? "i"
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
  const bool IsThrough = O.What != Object::Global || View.first;
  for (size_t I = 0; I < M.Way.size(); ++I) {
    const auto &[Name, Index] = M.Way[I];
    if (!Index)
      Text += "." + Name.str();
    else if (I || !IsThrough || Index != number(0))
      Text += "[" + (Index->IsGiven ? phrase(Index) : "i") + "]";
    else if (M.Way.size() == 1)
      Text = "*" + Text;
    else if (M.Way[1].second)
      Text += "[0]";
    else
      Text += "->" + M.Way[++I].first.str();
  }
  return Text;
}

std::string phrase(const Object &O) {
  if (!O.Parent)
    return O.Name.empty() ? "a pointer" : O.Name;
  return phrase(*O.Parent, O.Offset, pointerSize(O), true);
}

std::string phrase(Ref T) {
  const auto Between = [&](const char *Operator) {
    return operand((*T)[0]) + Operator + operand((*T)[1]);
  };
  switch (T->Kind) {
  case Op::Sum:
    return sumOf(T->Parts, T->Constant);
  case Op::Symbol:
  case Op::Flag:
    return symbolText(*T->Means);
  case Op::Choice:
    return phrase((*T)[0]) + " ? " + phrase((*T)[1]) + " : " + operand((*T)[2]);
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
                                     : "not " + phrase((*T)[0]);
  case Op::All:
  case Op::Any: {
    std::vector<std::string> Each;
    for (Ref C : T->Operands)
      Each.push_back(C->Kind >= Op::All ? operand(C) : phrase(C));
    return Each.empty() ? (isTrue(T) ? "1" : "0")
                        : join(Each, T->Kind == Op::All ? " && " : " || ");
  }
  }
  return "";
}

std::string forEach(Ref T) {
  SetVector<StringRef> Names;
  addVarying(T, Names, false);
  return Names.empty() ? "" : " for each " + join(Names, ", ");
}

} // namespace transver::precond
