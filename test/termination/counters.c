// A variable that cannot repeat is the whole state of its loop, whatever else the loop does.
// RUN: %transform --property termination --remarks all %s -o %t.c 2>&1 | grep 'remark: .*this loop' | %FileCheck %s
int work(unsigned, ...); // A variadic function has no summary.
void loops(int n, unsigned u, char *p) {
  for (int i = 0; i < n; i += 2) work(i);        // CHECK: is i; no false alarms; no missed violations
  while (*p) work(*p++);                         // CHECK-NEXT: is p; no false alarms; no missed violations
  for (unsigned i = 0; i < u; i++) work(i);      // CHECK-NEXT: is i; no false alarms; no missed violations
  while (u--) work(u);                           // CHECK-NEXT: is u; no false alarms; no missed violations
  for (unsigned i = 0; i <= u; i++) work(i);     // CHECK-NEXT: is not checked
  for (unsigned i = 0; i < u; i += 2) work(i);   // CHECK-NEXT: is not checked
  for (unsigned char i = 0; i < n; i++) work(i); // CHECK-NEXT: is not checked
  for (int i = 0; i < n; i++) if (work(i)) i--;  // CHECK-NEXT: is not checked
  for (int i = 0; i < n;) if (work(i)) i++;      // CHECK-NEXT: is not checked
  for (int i = 0; work(i); i++);                 // CHECK-NEXT: is not checked
}
