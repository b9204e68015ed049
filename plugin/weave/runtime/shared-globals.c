/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces the part "globals" of table-of-blocks.c in a program of several units. */
#include "holes.h"
#define STRIDE 16
#define GLOBALS /* Scans each global variable of the unit. */

/*- units */
struct SET_unit { void (*scan_globals)(void); struct SET_unit *next; };
LINKAGE struct SET_unit *SET_units = 0;

/*- register */
static void SET_scan_globals(void) { GLOBALS }
__attribute__((constructor)) static void SET_register(void) {
  static struct SET_unit unit = {SET_scan_globals, 0};
  unit.next = SET_units;
  SET_units = &unit;
}

/*- globals */
static void SET_globals(void) {
  struct SET_unit *unit = SET_units;
  unsigned i;
  for (;;) { for (i = 0; i < STRIDE; i++) { if (!unit) return; unit->scan_globals(); unit = unit->next; } }
}
