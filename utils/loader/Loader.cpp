//===- Loader.cpp - Loads the plugin into the right Clang only ------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Clang's C++ ABI changes with each major version. The plugin cannot check the
// version itself, because the dynamic linker rejects it over a mangled name
// before any of its code runs. This library requires no symbol of Clang or
// LLVM, and no recent one of the C++ library, so every Clang can load it.
//
//===----------------------------------------------------------------------===//

#include "transver/Config.h"
#include <climits>
#include <cstdarg>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <dlfcn.h>
#include <string>

namespace clang {
/// Returns the value of `__VERSION__`, such as "Debian Clang 19.1.7".
[[gnu::weak]] std::string getClangFullCPPVersion();
} // namespace clang

/// Prints an error and ends the process, which would otherwise compile the
/// program without instrumentation.
[[noreturn, gnu::format(printf, 1, 2)]] static void fail(const char *Format,
                                                         ...) {
  va_list Args;
  va_start(Args, Format);
  std::fputs("transver: error: ", stderr);
  std::vfprintf(stderr, Format, Args);
  std::fputc('\n', stderr);
  va_end(Args);
  std::_Exit(1);
}

[[noreturn]] static void rejectHost(const char *Host) {
  fail("this plugin was built for Clang %s, but was loaded into %s\n"
       "transver: note: use %s, or rebuild TransVer for this compiler",
       TRANSVER_CLANG_VERSION, Host, TRANSVER_CLANG_PATH);
}

static void checkHost() {
  if (!clang::getClangFullCPPVersion)
    rejectHost("a program that does not export Clang's API for the same C++ "
               "library");
  const std::string Host = clang::getClangFullCPPVersion();
  // The vendor's name comes first, and may itself contain "Clang".
  for (const char *Rest = Host.c_str(); *Rest; ++Rest)
    if (int Major; std::sscanf(Rest, "Clang %d", &Major) == 1 &&
                   Major == std::atoi(TRANSVER_CLANG_VERSION))
      return;
  rejectHost(Host.c_str());
}

[[gnu::constructor]] static void loadPlugin() {
  checkHost();
  // $ORIGIN would not follow a symbolic link to this library.
  Dl_info Self;
  char Path[PATH_MAX + sizeof TRANSVER_CORE];
  if (!dladdr(reinterpret_cast<void *>(&loadPlugin), &Self) ||
      !realpath(Self.dli_fname, Path))
    fail("cannot find the directory of the plugin");
  std::strcpy(std::strrchr(Path, '/') + 1, TRANSVER_CORE);
  if (!dlopen(Path, RTLD_NOW | RTLD_GLOBAL))
    fail("cannot load the plugin, which was built for %s: %s",
         TRANSVER_CLANG_PATH, dlerror());
}
