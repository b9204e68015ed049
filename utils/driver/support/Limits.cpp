//===- Limits.cpp - Parsing resource limits -------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Limits.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

bool parseSeconds(StringRef Text, double &Seconds) {
  double Unit = 1;
  if (Text.consume_back("m"))
    Unit = 60;
  else if (Text.consume_back("h"))
    Unit = 3600;
  else
    Text.consume_back("s");
  if (Text.getAsDouble(Seconds) || !(Seconds > 0) || Seconds > 1e7)
    return false;
  Seconds *= Unit;
  return true;
}

bool parseBytes(StringRef Text, uint64_t &Bytes) {
  Text.consume_back("B");
  unsigned Shift = Text.consume_back("G")   ? 30
                   : Text.consume_back("M") ? 20
                   : Text.consume_back("K") ? 10
                                            : 0;
  if (Text.getAsInteger(10, Bytes) || Bytes == 0 || Bytes > (1ull << 32))
    return Shift == 0 && Bytes != 0 && !Text.getAsInteger(10, Bytes);
  Bytes <<= Shift;
  return true;
}

std::string seconds(double Value) {
  std::string Text;
  raw_string_ostream(Text) << format("%.2f", Value) << " s";
  return Text;
}

} // namespace transver
