// AFL++ saves an infinite loop as a crash, not as a timeout.
// REQUIRES: afl
// RUN: rm -rf %t && mkdir -p %t/seeds && cd %t && printf '\1\1\1' > seeds/a
// RUN: %monitored -O2 -fsanitize-coverage=trace-pc-guard %s $(dirname $(which afl-fuzz))/../lib/afl/afl-compiler-rt.o -o program
// RUN: env AFL_NO_UI=1 AFL_SKIP_CPUFREQ=1 AFL_NO_AFFINITY=1 AFL_I_DONT_CARE_ABOUT_MISSING_CRASHES=1 AFL_BENCH_UNTIL_CRASH=1 \
// RUN:   afl-fuzz -i seeds -o out -t 20000 -V 120 -- ./program
// RUN: ls out/default/crashes/*sig:06* && test -z "$(ls out/default/hangs)"
#include <unistd.h>

int main(void) {
  unsigned char data[16];
  for (long size = read(0, data, sizeof data), at = 0; at < size;)
    at += data[at];
}
