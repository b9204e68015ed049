//===- CheckOptions.h - Parsing the options of check ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_CHECK_CHECKOPTIONS_H
#define TRANSVER_DRIVER_CHECK_CHECKOPTIONS_H

#include "driver/portfolio/Portfolio.h"

namespace transver {

/// Parses the portfolio's options. Returns false after reporting an error.
bool parseCheckOptions(const CheckRequest &Request, CheckOptions &Options);

/// Returns which traces of a violation must be recorded for the output files
/// that \p Request requests.
AlarmDetail parseAlarmDetail(const CheckRequest &Request);

} // namespace transver

#endif
