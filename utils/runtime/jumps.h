/* longjmp() makes loops that have no head to weave anything into. So a program that is to end calls
 * these instead, and who includes this says by AT_JUMP(place, frame) how the run is watched (recurs.h). */
#include <setjmp.h>

#define WATCHED_JUMP(name)                                                     \
  __attribute__((weak)) void transver_##name(jmp_buf to, int value) {          \
    AT_JUMP(__builtin_return_address(0), __builtin_frame_address(0));          \
    name(to, value);                                                           \
  }
WATCHED_JUMP(longjmp)
WATCHED_JUMP(_longjmp)
WATCHED_JUMP(siglongjmp)
