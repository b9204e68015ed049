//===- Profile.cpp - Output profiles --------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// These definitions follow each tool's documentation or observed behavior;
// docs/verifiers.md gives the source for each.
//
//===----------------------------------------------------------------------===//

#include "shared/Profile.h"

namespace transver {
namespace {

constexpr Primitives AsTheyAre = {};

// CBMC's own checks are disabled, because they test other properties (version
// 6.6 crashes without the `push`). __CPROVER_input puts each value in the
// trace. A nondeterministic `_Bool` can exceed 1. Memory is havocked in one
// step, since a loop would need unwinding; the trace shows it as
// `transver_bytes`. CBMC tracks out-of-scope objects only if
// `pointer-primitive` checks are enabled.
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

// ESBMC predeclares `nondet_int` and its relatives. Each input is stored in a
// variable so that it appears in counterexample traces.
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

// SV-COMP no longer has __VERIFIER_assume; its programs call abort() instead.
constexpr Primitives ForSvCompOfToday = {"extern void abort(void);", nullptr,
                                         "abort();"};

// klee_assume() reports an unsatisfiable assumption as a user error.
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

// Eva refines its state at a branch, but not through the argument of a call.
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
    {"native", "a compiler, for execution", 0, AsTheyAre},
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
    {"klee", "KLEE, via Clang", AvoidExitHandlers, ForKLEE},
    {"frama-c", "Frama-C with Eva", AvoidExtensions | AvoidExitHandlers,
     ForFramaC},
    {"ultimate", "UltimateAutomizer", AvoidExtensions | AvoidExitHandlers,
     ForSvCompOfToday},
};

constexpr AvoidableConstruct Constructs[] = {
    {"line-markers", AvoidLineMarkers},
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
    {"backward-jumps", AvoidBackwardJumps},
    {"equivalent-inputs", AvoidEquivalentInputs},
    {"constructors", AvoidConstructors},
    {"blocking", AvoidBlocking}};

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

llvm::ArrayRef<AvoidableConstruct> avoidableConstructs() { return Constructs; }

bool needsLowering(Profile P, unsigned Avoids) {
  return P > Profile::Native || (Avoids & ~AvoidLineMarkers);
}

} // namespace transver
