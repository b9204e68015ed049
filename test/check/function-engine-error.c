// If an engine fails, its function stays open.
// RUN: env TRANSVER_CBMC=/bin/false %check --list functions --engine cbmc --property division-by-zero %s > %t; test $? = 2
// RUN: grep '0 proved, 0 violated, 1 unknown' %t
unsigned inverse(unsigned n) { return 1 / (n * n + 1); }
