//===- Profile.cpp - For whom the text is written -------------------------===//
//
// What stands here is documented by, or was watched with, the programs
// themselves: docs/profiles.md says which.
//
//===----------------------------------------------------------------------===//

#include "shared/Profile.h"

namespace transver {
namespace {

constexpr Primitives AsTheyAre = {"",      nullptr, nullptr, nullptr,
                                  nullptr, nullptr, nullptr};

// CBMC's own checks are about other properties. (Without the `push` version 6.6
// crashes.) The value is also an input of the trace. A `_Bool` that is unknown
// may be more than 1. Bytes are written all at once, since a loop would have to
// be unwound; in the trace they are the value of `transver_bytes`. Whose scope
// has ended it only notes where its checks of `pointer-primitive` are on.
constexpr Primitives ForCBMC = {
    "#pragma CPROVER check push\n"
    "#pragma CPROVER check disable \"bounds\"\n"
    "#pragma CPROVER check disable \"pointer\"\n"
    "#pragma CPROVER check disable \"pointer-overflow\"\n"
    "#pragma CPROVER check disable \"div-by-zero\"\n"
    "#pragma CPROVER check disable \"signed-overflow\"\n"
    "#pragma CPROVER check disable \"undefined-shift\"",
    "__CPROVER_assert(0, \"reach_error\");",
    nullptr,
    "{ __CPROVER_assume($C); }",
    "extern $T nondet_$N(void);\n"
    "$F { $V = nondet_$N(); __CPROVER_input(\"$T\", value); return value; }",
    "extern unsigned char nondet_$N(void);\n"
    "$F { $V = nondet_$N() & 1; __CPROVER_input(\"$T\", value); return value; "
    "}",
    "$F { if (size) { unsigned char transver_bytes[size]; "
    "__CPROVER_array_replace((unsigned char *)block, transver_bytes); "
    "__CPROVER_input(\"memory\", size); } }",
    "__CPROVER_rw_ok",
    "#pragma CPROVER check enable \"pointer-primitive\"",
    "#pragma CPROVER check disable \"pointer-primitive\"",
    /*DeclaresInputs=*/false,
    "__CPROVER_"};

// ESBMC declares `nondet_int` and the like itself, each with its own type. The
// variable is what the trace of an alarm tells of an input.
constexpr Primitives ForESBMC = {
    "extern void __ESBMC_assert(_Bool, const char *);\n"
    "extern void __ESBMC_assume(_Bool);",
    "__ESBMC_assert(0, \"reach_error\");",
    nullptr,
    "{ __ESBMC_assume($C); }",
    "extern $T nondet_transver_$O(void);\n"
    "$T __transver_input_$O;\n"
    "$F { __transver_input_$O = nondet_transver_$O(); return "
    "__transver_input_$O; }",
    "extern unsigned char nondet_transver_$O(void);\n"
    "_Bool __transver_input_$O;\n"
    "$F { __transver_input_$O = nondet_transver_$O() & 1; return "
    "__transver_input_$O; }",
    "extern unsigned char nondet_transver_uchar(void);\n"
    "unsigned char __transver_input_uchar;\n"
    "$F { for (unsigned long i = 0; i < size; i++) ((unsigned char *)block)[i] "
    "= __transver_input_uchar = nondet_transver_uchar(); }",
    nullptr,
    nullptr,
    nullptr,
    /*DeclaresInputs=*/true};

// SV-COMP has given up __VERIFIER_assume: its programs say it by abort().
constexpr Primitives ForSvCompOfToday = {"extern void abort(void);",
                                         nullptr,
                                         "abort();",
                                         nullptr,
                                         nullptr,
                                         nullptr,
                                         nullptr};

// An assumption that cannot hold is an error of the user to klee_assume.
constexpr Primitives ForKLEE = {
    "extern void klee_make_symbolic(void *, __typeof__(sizeof 0), const char "
    "*);\n"
    "extern void klee_silent_exit(int) __attribute__((noreturn));\n"
    "extern void __assert_fail(const char *, const char *, unsigned int, const "
    "char *) __attribute__((noreturn));",
    "__assert_fail(\"0\", \"reach_error\", 0, \"reach_error\");",
    "klee_silent_exit(0);",
    nullptr,
    "$F { $V; klee_make_symbolic(&value, sizeof value, \"$N\"); return value; "
    "}",
    "$F { unsigned char value; klee_make_symbolic(&value, sizeof value, "
    "\"$N\"); return value & 1; }",
    "$F { for (unsigned long i = 0; i < size; i++) { unsigned char value; "
    "klee_make_symbolic(&value, 1, \"$N\"); "
    "((unsigned char *)block)[i] = value; } }"};

// Eva does not connect the argument of a call with what it is computed from,
// but refines by a condition.
constexpr Primitives ForFramaC = {"/*@ assigns \\nothing; ensures \\false; */\n"
                                  "extern void __transver_stop(void);",
                                  "/*@ assert reach_error: \\false; */",
                                  "__transver_stop();",
                                  nullptr,
                                  "/*@ assigns \\result \\from \\nothing; */\n"
                                  "extern $F;",
                                  "/*@ assigns \\result \\from \\nothing; "
                                  "ensures \\result == 0 || \\result == "
                                  "1; */\n"
                                  "extern $F;",
                                  "/*@ assigns ((char *)block)[0 .. size - 1] "
                                  "\\from \\nothing; */\n"
                                  "extern $F;"};

constexpr OutputProfile Table[] = {
    {"svcomp", "a verifier that knows SV-COMP's functions", 0, AsTheyAre},
    {"native", "a compiler, to be run", 0, AsTheyAre},
    {"cbmc", "CBMC",
     AvoidExitHandlers | AvoidLateReads | AvoidLayouts | AvoidCBMCBugs |
         AvoidLiterals,
     ForCBMC},
    {"esbmc", "ESBMC", AvoidExitHandlers | AvoidLateReads | AvoidLiterals,
     ForESBMC},
    {"cpachecker", "CPAchecker",
     AvoidExtensions | AvoidExitHandlers | AvoidLateReads | AvoidConversions,
     ForSvCompOfToday},
    {"theta", "Theta",
     AvoidLineMarkers | AvoidSequences | AvoidHelpers | AvoidStructCopies |
         AvoidBool | AvoidExtensions | AvoidExitHandlers,
     ForSvCompOfToday},
    {"klee", "KLEE, by Clang", AvoidExitHandlers, ForKLEE},
    {"frama-c", "Frama-C with Eva", AvoidExtensions | AvoidExitHandlers,
     ForFramaC},
    {"ultimate", "UltimateAutomizer", AvoidExtensions | AvoidExitHandlers,
     ForSvCompOfToday},
};

constexpr AvoidOption Words[] = {{"line-markers", AvoidLineMarkers},
                                 {"sequences", AvoidSequences},
                                 {"helpers", AvoidHelpers},
                                 {"struct-copies", AvoidStructCopies},
                                 {"bool", AvoidBool},
                                 {"extensions", AvoidExtensions},
                                 {"exit-handlers", AvoidExitHandlers},
                                 {"late-reads", AvoidLateReads},
                                 {"layouts", AvoidLayouts},
                                 {"cbmc-bugs", AvoidCBMCBugs},
                                 {"conversions", AvoidConversions},
                                 {"threads", AvoidThreads},
                                 {"literals", AvoidLiterals},
                                 {"parameters", AvoidParameters},
                                 {"offsets", AvoidOffsets},
                                 {"constructors", AvoidConstructors}};

} // namespace

const OutputProfile &getProfileInfo(Profile P) {
  return Table[static_cast<unsigned>(P)];
}

std::vector<llvm::StringRef> profileNames() {
  std::vector<llvm::StringRef> Names;
  for (const OutputProfile &P : Table)
    Names.push_back(P.Name);
  return Names;
}

llvm::ArrayRef<AvoidOption> avoidOptions() { return Words; }

bool needsLowering(Profile P, unsigned Avoids) {
  return P > Profile::Native || (Avoids & ~AvoidLineMarkers);
}

} // namespace transver
