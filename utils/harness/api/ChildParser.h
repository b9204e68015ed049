//===- ChildParser.h - A callback that feeds a child parser -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A parser may leave includes or external entities to a callback, which derives a
// second parser from the first, feeds it and destroys it. Some code runs only then.
//
// The project's own callbacks show which functions do that, and their constant
// arguments. If it has none, names and types decide. Children have no children.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_CHILDPARSER_H
#define TRANSVER_HARNESS_API_CHILDPARSER_H

#include "harness/api/PublicInterface.h"
#include "harness/api/Usage.h"

namespace transver::api {

/// Adds such a function to \p H for the parameter \p Callback of \p F, and returns
/// its name. Returns an empty string if the callback seems to be of another kind.
std::string defineChildParser(const Function &F, const Variable &Callback,
                              const PublicInterface &API, const Usage &Clients,
                              Harness &H);

} // namespace transver::api

#endif
