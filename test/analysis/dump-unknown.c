// An unknown analysis is an error that lists the known ones.
// RUN: %not %clang -fsyntax-only %plugin %arg dump-analysis=signs %s 2>&1 | %FileCheck %s
// CHECK: error: transver: invalid value 'signs' for option 'dump-analysis'; expected one of intervals, races

int x;
