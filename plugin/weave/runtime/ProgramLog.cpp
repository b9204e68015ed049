//===- ProgramLog.cpp - A memory log shared by all units ------------------===//

#include "weave/runtime/ProgramLog.h"
#include "code/Fixed.h"
#include "support/Types.h"
#include "weave/runtime/NativeRuntime.h"
#include "clang/Basic/TargetInfo.h"

using namespace clang;

namespace transver {

constexpr c::Fixed ProgramLogC{
#include "transver/program-log.inc"
};

void reserveProgramLogNames(Names &Fresh) {
  for (const char *Name :
       {"saving",   "saves",    "turns",        "owner",       "patience",
        "taken",    "log_full", "wide",         "visited",     "deep",
        "pending",  "others",   "cell",         "block",       "cells",
        "log_size", "born",     "cell_count",   "born_count",  "log_add",
        "log_save", "go_out",   "enter",        "log_differs", "log_forget",
        "log_born", "log_free", "start_others", "seen",        "write",
        "forgets"})
    Fresh.fresh(Name);
}

Code programLog(const ASTContext &Context, unsigned Cells, bool ErrorIfFull,
                bool StartsAsyncCode) {
  const bool HasThreads = Context.getTargetInfo().isTLSSupported();
  const Code Log = ProgramLogC.part(
      "log",
      {{"SHARED", c::list({WeakVariable, HasThreads ? "__thread" : ""}, " ")},
       {"PLAIN", WeakVariable},
       {"FUNCTION", "__attribute__((weak, visibility(\"default\"), noinline, "
                    "minsize, no_instrument_function))"},
       {"WORD", typeName(Context.getUIntPtrType(), Context)},
       {"CELLS", Cells},
       {"WHENFULL", ErrorIfFull ? "__transver_reach_error();" : ""}});
  return c::quote(StartsAsyncCode ? "$0\n\n$1" : "$0\n", Log,
                  ProgramLogC.part("others"));
}

} // namespace transver
