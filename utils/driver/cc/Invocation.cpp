//===- Invocation.cpp - Classifying a Clang command line ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/cc/Invocation.h"
#include "support/Compat.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Config/llvm-config.h"
#include "llvm/Support/Allocator.h"
#include "llvm/Support/CommandLine.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/StringSaver.h"

using namespace llvm;
namespace options = transver::compat::options;

namespace transver {

/// Returns true if Clang treats \p File as a header, which it precompiles
/// instead of linking. \p Language is the value of the preceding `-x` flag, if
/// any.
static bool isHeader(StringRef File, StringRef Language) {
  if (!Language.empty() && Language != "none")
    return compat::endsWith(Language, "-header");
  return StringSwitch<bool>(sys::path::extension(File))
      .Cases(".h", ".H", ".hh", ".hp", ".hpp", ".hxx", true)
      .Default(false);
}

/// Returns the target for which \p Clang compiles with \p Args.
static Triple targetOf(StringRef Clang, const opt::InputArgList &Args) {
  // A compiler name such as aarch64-linux-gnu-clang implies the target.
  StringRef Name = sys::path::filename(Clang).split("-clang").first;
  if (Triple(Name).getArch() == Triple::UnknownArch)
    Name = LLVM_DEFAULT_TARGET_TRIPLE;
  Triple Target(
      Triple::normalize(Args.getLastArgValue(options::OPT_target, Name)));
  if (const opt::Arg *A = Args.getLastArg(options::OPT_m16, options::OPT_m32,
                                          options::OPT_mx32, options::OPT_m64))
    return A->getOption().matches(options::OPT_m64)
               ? Target.get64BitArchVariant()
               : Target.get32BitArchVariant();
  return Target;
}

static bool isThisMachine(const Triple &Target) {
  Triple Host(Triple::normalize(LLVM_HOST_TRIPLE));
  return Target.getArch() == Host.getArch() && Target.getOS() == Host.getOS() &&
         (!Target.hasEnvironment() ||
          Target.getEnvironment() == Host.getEnvironment());
}

Invocation::Invocation(StringRef Clang, ArrayRef<const char *> Argv) {
  BumpPtrAllocator Allocator;
  StringSaver Saver(Allocator);
  SmallVector<const char *, 64> Expanded(Argv.begin(), Argv.end());
  // Clang itself reports unreadable response files.
  cl::ExpandResponseFiles(Saver, cl::TokenizeGNUCommandLine, Expanded);
  opt::InputArgList Args = compat::parseDriverOptions(Expanded);

  bool HasObjects = false;
  StringRef Language;
  for (const opt::Arg *A : Args) {
    if (A->getOption().matches(options::OPT_x)) {
      Language = A->getValue();
    } else if (A->getOption().getKind() == opt::Option::InputClass) {
      HasInput = true;
      IsConfigureProbe |= sys::path::filename(A->getValue()) == "conftest.c";
      HasObjects |= !isHeader(A->getValue(), Language);
    } else if (A->getOption().hasFlag(options::LinkerInput)) {
      // `-lm` or `-Wl,--version` alone also runs the linker.
      HasInput = HasObjects = true;
    }
  }
  bool StopsBefore = Args.hasArg(
      options::OPT_c, options::OPT_S, options::OPT_E, options::OPT_M,
      options::OPT_MM, options::OPT_fsyntax_only, options::OPT__analyze,
      options::OPT_emit_ast, options::OPT__precompile);
  Links =
      HasObjects && !StopsBefore && !Args.hasArg(options::OPT__HASH_HASH_HASH);
  Triple Target = targetOf(Clang, Args);
  IsHosted = isThisMachine(Target) &&
             !Args.hasArg(options::OPT_ffreestanding, options::OPT_nostdlib);
  MayBeDynamic = Links && Target.isOSBinFormatELF() &&
                 !Args.hasArg(options::OPT_r, options::OPT_static);
  TakesLibraries =
      HasObjects && !StopsBefore && isThisMachine(Target) &&
      !Args.hasArg(options::OPT_nolibc, options::OPT_nostartfiles) &&
      !Args.hasArg(options::OPT_r, options::OPT_nostdlib,
                   options::OPT_nodefaultlibs);
  IsShared = Args.hasArg(options::OPT_shared);
  IsStatic =
      !IsShared && Args.hasArg(options::OPT_static, options::OPT_static_pie);
  Output = Args.getLastArgValue(options::OPT_o, "a.out").str();
}

} // namespace transver
