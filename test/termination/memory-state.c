// Objects in memory are saved by name if they decide the loop, and left out otherwise.
// SLOW: only CBMC shows that the log of writes finds a hang.
// REQUIRES: cbmc
// RUN: %clang %plugin %arg termination %arg remarks=all %arg output=%t.c -fsyntax-only -fno-caret-diagnostics %s 2>&1 | %FileCheck %s
// RUN: %S/Inputs/verify %program_cbmc %t.c 4
struct input { unsigned left, reads; };
struct reader { const unsigned char *at, *end; unsigned long records; struct input *in; };
static unsigned char data[4];
int puts(const char *);

static void nested(struct reader *s, unsigned n) {
  // CHECK: :[[#@LINE+1]]:3: remark: {{.*}} is s->in->left; no false alarms; no missed violations
  while (s->in->left) s->in->left -= n, s->in->reads++, s->records++;
}
void hangs_two_pointers_deep(void) { struct input in = {3}; struct reader r = {0, 0, 0, &in}; nested(&r, 0); }
void ends_two_pointers_deep(void) { struct input in = {3}; struct reader r = {0, 0, 0, &in}; nested(&r, 1); }

static int more(const struct reader *r) { return r->at < r->end; }
static void skip(struct reader *r) { r->records++; r->at += *r->at; }
static void through_callees(struct reader *r) {
  // CHECK: :[[#@LINE+1]]:3: remark: {{.*}} is r->at; no false alarms; no missed violations
  while (more(r)) skip(r);
}
void hangs_in_callees(void) { struct reader r = {data, data + 4}; through_callees(&r); }

void hangs_in_a_local_struct(void) {
  struct reader r = {data, data + 4};
  // CHECK: :[[#@LINE+1]]:3: remark: {{.*}} is r.at; no false alarms; no missed violations
  while (more(&r)) skip(&r);
}

static void late(const unsigned char *at, struct input *statistics) {
  // CHECK: :[[#@LINE+1]]:3: remark: {{.*}} is at; no false alarms; no missed violations
  while (at < data + 4) {
    if (*at > 4) return;
    if (statistics) statistics->reads++;
    at += *at;
  }
}
void hangs_with_optional_statistics(void) { struct input in = {0}; late(data, &in); }
void hangs_without_statistics(void) { late(data, 0); }

void hangs_while_reporting_progress(void) {
  // CHECK: :[[#@LINE+1]]:3: remark: {{.*}} is at; no false alarms; no missed violations
  for (unsigned at = 0, count = 0; at < 4; at += data[at])
    if (++count % 100 == 0) puts("working");
}

static void logged(struct reader *r, unsigned char *out, unsigned k) {
  // CHECK: :[[#@LINE+1]]:3: remark: {{.*}} is memory; no false alarms; violations may be missed
  while (r->at[0] < 3) r->records++, out[k] = r->at[0] + k;
}
void hangs_with_the_log(void) { struct reader r = {data}; logged(&r, data, 0); }
void ends_with_the_log(void) { struct reader r = {data + 1}; logged(&r, data, 1); }
