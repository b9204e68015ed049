//===- CheckOptions.h - Parsing the options of check ------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_COMMANDS_CHECKOPTIONS_H
#define TRANSVER_DRIVER_COMMANDS_CHECKOPTIONS_H

#include "driver/portfolio/Portfolio.h"

namespace transver {

/// Parses the portfolio's options. Returns false after reporting an error.
bool parseCheckOptions(const Arguments &Args, CheckOptions &Options);

/// Returns the detail that the requested outputs need about a violation.
AlarmDetail parseAlarmDetail(const Arguments &Args);

} // namespace transver

#endif
