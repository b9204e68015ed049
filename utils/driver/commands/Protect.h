//===- Protect.h - Keeping outputs off the user's files ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_COMMANDS_PROTECT_H
#define TRANSVER_DRIVER_COMMANDS_PROTECT_H

#include "driver/support/Arguments.h"

namespace transver {

/// Reports an error and returns false if an option in \p Args names an output
/// that must not be replaced (shared/OwnFiles.h). Outputs whose names depend on
/// the results are checked when they are written.
bool protectUsersFiles(const Arguments &Args);

} // namespace transver

#endif
