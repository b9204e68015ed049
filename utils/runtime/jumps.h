/* longjmp() creates loops that have no loop head to instrument. When termination is checked, the
 * program calls these wrappers instead. The including file defines AT_JUMP(place, frame) to check
 * for a recurring state (recurrence.h). */
#include <setjmp.h>

#define WATCHED_JUMP(name)                                                     \
  __attribute__((weak)) void transver_##name(jmp_buf to, int value) {          \
    AT_JUMP(__builtin_return_address(0), __builtin_frame_address(0));          \
    name(to, value);                                                           \
  }
WATCHED_JUMP(longjmp)
WATCHED_JUMP(_longjmp)
WATCHED_JUMP(siglongjmp)
