//===- ReplayFile.cpp - The inputs of an execution, as text ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/adapters/ReplayFile.h"
#include "llvm/ADT/APInt.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

StringRef typeOfNondet(StringRef Name) {
  return StringSwitch<StringRef>(Name)
#define NONDET(NAME, TYPE) .Case(NAME, TYPE)
#include "shared/Nondet.def"
      .Default("");
}

Input readInput(StringRef Line) {
  auto [Type, Value] = Line.rsplit(' ');
  return {Type.str(), Value.str()};
}

std::string valueFromBits(StringRef Type, StringRef Text, StringRef Bits) {
  if (Type == "_Bool")
    return Text == "FALSE" || Text == "0" ? "0" : "1";
  std::string Digits;
  for (char C : Bits)
    if (C == '0' || C == '1')
      Digits += C;
  if (Digits.empty() || Digits.size() > 128)
    return "0";
  APInt Value(Digits.size(), Digits, 2);
  std::string Result;
  raw_string_ostream OS(Result);
  if (Type == "float" && Digits.size() == 32) {
    OS << format("%a", static_cast<double>(Value.bitsToFloat()));
  } else if (Type == "double" && Digits.size() == 64) {
    OS << format("%a", Value.bitsToDouble());
  } else if (Type.contains('*')) {
    OS << "0x" << utohexstr(Value.getLimitedValue(), true);
  } else {
    bool IsSigned = !Type.contains("unsigned") && Type != "__SIZE_TYPE__";
    SmallString<40> Decimal;
    Value.toString(Decimal, 10, IsSigned);
    OS << Decimal;
  }
  return OS.str();
}

std::string replayText(ArrayRef<Input> Inputs) {
  std::string Text;
  for (const Input &I : Inputs)
    Text += I.Type + " " + I.Value + "\n";
  return Text;
}

} // namespace transver
