//===- Limits.cpp - Parsing resource limits -------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Limits.h"
#include "llvm/Support/FormatVariadic.h"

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

std::string seconds(double Value) { return formatv("{0:f2} s", Value); }

} // namespace transver
