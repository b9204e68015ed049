// In the sandbox, functions that change the system are called too. A harness for other tools leaves them out.
// RUN: touch %t.victim && %not %fuzz --max-runs 1000 %s -- '-DVICTIM="%t.victim"' | grep 'error: division by zero'
// RUN: test -e %t.victim
// RUN: %transver harness %s -- '-DVICTIM=""' | %FileCheck %s --implicit-check-not=step_wipe
// CHECK: step_peek
#include <fcntl.h>
#include <unistd.h>

unsigned wipe(unsigned n) { return unlink(VICTIM), n > 9 ? fork() : 9 / n; }
int peek(void) { return close(open("/dev/urandom", O_RDONLY | O_CLOEXEC)); }
