//===- DriverOptions.h - The option table of Clang's driver -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SUPPORT_DRIVEROPTIONS_H
#define TRANSVER_SUPPORT_DRIVEROPTIONS_H

#include "clang/Basic/Version.h"
#include "llvm/Option/ArgList.h"
#include "llvm/Option/OptTable.h"
#if CLANG_VERSION_MAJOR >= 22
#include "clang/Options/Options.h"
#else
#include "clang/Driver/Options.h"
#endif

namespace transver::compat {

/// Returns the option table of Clang's driver.
#if CLANG_VERSION_MAJOR >= 22
namespace options = clang::options;
using clang::getDriverOptTable;
#else
namespace options = clang::driver::options;
using clang::driver::getDriverOptTable;
#endif

/// Parses Args as options of Clang's driver.
inline llvm::opt::InputArgList
parseDriverOptions(llvm::ArrayRef<const char *> Args) {
  unsigned Index, Missing;
#if CLANG_VERSION_MAJOR >= 18
  return getDriverOptTable().ParseArgs(
      Args, Index, Missing, llvm::opt::Visibility(options::ClangOption));
#else
  return getDriverOptTable().ParseArgs(
      Args, Index, Missing, 0, options::NoDriverOption | options::CLOption);
#endif
}

} // namespace transver::compat

#endif
