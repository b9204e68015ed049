// -fwrapv does not disable the property. (UBSan in older versions of Clang treats it as allowing overflow.)
// REQUIRES: since-llvm-19
// RUN: %python %S/Inputs/agree.py %clang %build/lib/libtransver.so %S/flags.c -fwrapv -std=gnu11 -fms-extensions -fblocks
int unused;
