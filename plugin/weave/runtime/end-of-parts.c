/* The end of a program whose units are woven apart: they count themselves, and the last one that ends
 * does what the automaton does then. */
#define UNITS units
#define OFMAIN end_of_main /* which unit ends last, the linker decides; what is told has main's place */
#define END end            /* what is done, as this unit has it */
#define FIRST first
#define LAST last
#define MORE
void end(void);

/*- variables */
__attribute__((weak, visibility("default"))) int UNITS = 0;
__attribute__((weak, visibility("default"))) void (*OFMAIN)(void) = 0;

/*- quick: quick_exit() runs no destructors. */
static void quick(void) {
  if (UNITS > 0) {
    UNITS = 0;
    (OFMAIN ? OFMAIN : END)();
  }
}

/*- count: these are the first and the last that a program may have. */
__attribute__((constructor(101))) static void FIRST(void) {
  UNITS++;
  MORE
}
__attribute__((destructor(101))) static void LAST(void) {
  if (UNITS > 0 && --UNITS == 0) (OFMAIN ? OFMAIN : END)();
}
