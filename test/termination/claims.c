// Checks the claims in the report and remarks for loops that involve stateful functions, fresh inputs, threads, signal
// handlers and volatile objects.
// RUN: %transform --property termination --remarks all --report %t.json %s -o %t.c 2>&1 | %FileCheck %s
// RUN: %FileCheck %s --check-prefix=REPORT < %t.json
// REPORT: "places": [
// REPORT: "function": "input",
// REPORT-NEXT: "kind": "loop",
// REPORT-NEXT: "shadow": [],
// REPORT-NEXT: "memory": false,
// REPORT: "noFalseAlarms": {
// REPORT-NEXT: "holds": true
// REPORT: "sound": {
// REPORT-NEXT: "holds": false,
// REPORT-NEXT: "reason": "it calls 'getchar', which counts as progress except at the end of the file"
// RUN: %transform --property termination --remarks all --environment repeats %s -o %t.repeats.c 2>&1 | %FileCheck %s --check-prefix=REPEATS
// RUN: %transform --property termination --remarks all %s -o %t.h.c -- -DHANDLER 2>&1 | %FileCheck %s --check-prefix=HANDLER
// RUN: %transform --property termination --remarks all --fairness none %s -o %t.u.c -- -DHANDLER 2>&1 | %FileCheck %s --check-prefix=UNFAIR
// RUN: %transform --property termination %s -o %t.s.c -- -DHANDLER 2>&1 | %FileCheck %s --check-prefix=SUMMARY
// SUMMARY: claims.c:{{.*}} warning: transver:
// SUMMARY: note: {{.*}}this loop is not checked: it calls 'rand'
extern int getchar(void);
extern int rand(void);
extern int __VERIFIER_nondet_int(void);
extern void *malloc(unsigned long);
extern void *signal(int, void (*)(int));
static int flag;
static void handler(int n) { flag = n; }
void input(void) {
  // CHECK: claims.c:[[#@LINE+2]]:3: remark: transver: the state of this loop is empty; no false alarms; violations may be missed: it calls 'getchar', which counts as progress except at the end of the file
  // REPEATS: claims.c:[[#@LINE+1]]:3: remark: transver: the state of this loop is empty; no false alarms if 'getchar' may repeat its results; violations may be missed: it calls 'getchar', which may have internal state
  while (getchar() != -1)
    ;
}
void random_walk(void) {
  int x = 5;
  // CHECK: claims.c:[[#@LINE+1]]:3: remark: transver: this loop is not checked: it calls 'rand', which may have internal state
  while (x > 0)
    x += rand() % 3 - 1;
}
void fresh(void) {
  // CHECK: claims.c:[[#@LINE+1]]:3: remark: transver: the state of this loop is empty; no false alarms; no missed violations
  while (__VERIFIER_nondet_int())
    ;
}
void waits(void) {
#ifdef HANDLER
  signal(2, handler);
#endif
  // CHECK: claims.c:[[#@LINE+3]]:3: remark: transver: the state of this loop is empty; no false alarms; no missed violations
  // HANDLER: claims.c:[[#@LINE+2]]:3: remark: transver: the state of this loop is empty; no false alarms if the program has no data race; no missed violations
  // UNFAIR: claims.c:[[#@LINE+1]]:3: remark: transver: the state of this loop is empty; no false alarms if threads and handlers may never run; no missed violations
  while (!flag)
    ;
}
void device(void) {
  extern volatile int port;
  // CHECK: claims.c:[[#@LINE+1]]:3: remark: transver: this loop is not checked: it changes 'port', which is volatile, and depends on its value
  while (port)
    port = port - 1;
}
void grows(void) {
  void *last = 0;
  // CHECK: claims.c:[[#@LINE+1]]:3: remark: transver: the state of this loop is empty; no false alarms if memory is unbounded; violations may be missed: it allocates memory
  do
    last = malloc(1);
  while (last);
}
int main(void) { return 0; }
