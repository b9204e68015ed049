//===- Engine.cpp - The interface of verifiers and testers ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/adapters/Engine.h"
#include "driver/support/Target.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Program.h"
#include <cstdlib>

using namespace llvm;

namespace transver {

std::string Engine::checkDataModel(const Task &T) const {
  if (Caps.isTester() || Caps.DataModels == DataModelSupport::Any)
    return {};
  if (isBareMetal(targetOfFlags(T.Flags)) && T.Facts.HasVolatile &&
      !T.Linked.HasModels)
    return "not run: without models, volatile objects are not inputs";
  for (const std::string &Deviation : T.DataModelDeviations)
    if (!(Deviation == CharIsUnsigned &&
          Caps.DataModels >= DataModelSupport::UnsignedChar) &&
        !(Deviation == AlignedToEight &&
          Caps.DataModels >= DataModelSupport::Embedded))
      return "not run: on this target " + Deviation +
             ", which the engine does not support";
  return {};
}

std::string findProgram(ArrayRef<StringRef> Names, const char *Variable) {
  SmallString<128> Found;
  if (const char *Named = Variable ? std::getenv(Variable) : nullptr)
    Found = Named;
  for (StringRef Name : Names)
    if (Found.empty())
      if (ErrorOr<std::string> Path = sys::findProgramByName(Name))
        Found = *Path;
  // Make the path absolute, because engines run in their own working
  // directories.
  if (!Found.empty())
    (void)sys::fs::make_absolute(Found);
  return Found.str().str();
}

} // namespace transver
