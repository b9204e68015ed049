/* SPDX-License-Identifier: Apache-2.0 */
/* Shrinks a failing sequence by delta debugging (Zeller and Hildebrandt, 2002). The driver relies
 * on the result: an unusual argument or a failed allocation that remains is taken to be necessary
 * for the fault, or for reaching the change. */

struct minimizer {
  struct tv_sequence *sequence;
  struct fault fault;
  unsigned deadline; /* A value of `ticks`. */
};

static unsigned limit_for(struct fault fault) {
  return fault.kind == StackFault ? LONG_LIMIT : NORMAL_LIMIT;
}

static int still_fails(const struct minimizer *m) {
  if (ticks > m->deadline)
    return 0;
  for (unsigned i = 0; i < changed_blocks.count; i++)
    __start___sancov_cntrs[changed_blocks.indices[i]] = 0;
  execute(m->sequence, m->fault.kind == HangFault ? SHORT_LIMIT : limit_for(m->fault));
  /* On a busy machine, any execution may exceed the short limit once. */
  if (m->fault.kind == HangFault && outcome.is_slow)
    execute(m->sequence, SHORT_LIMIT);
  return m->fault.kind == HangFault ? outcome.is_slow : has_fault(m->fault.site);
}

/* Assigns VALUE to PLACE, unless the fault then disappears. Yields true if PLACE has changed. */
#define TRY(m, place, value)                  \
  ({                                          \
    const __typeof__(place) before = (place); \
    (place) = (value);                        \
    if ((place) != before && !still_fails(m)) \
      (place) = before;                       \
    (place) != before;                        \
  })

/* Tries the first allocations of one call in place of a late allocation of a repeated call. */
static void minimize_failure(const struct minimizer *m, struct tv_call *call) {
  const struct tv_call before = *call;
  call->repetitions = 0;
  for (call->failing_allocation = 1;
       call->failing_allocation < before.failing_allocation && call->failing_allocation <= 64;
       call->failing_allocation++)
    if (still_fails(m))
      return;
  *call = before;
}

static void minimize_calls(const struct minimizer *m) {
  for (unsigned at = m->sequence->count; at--;) {
    const struct tv_call removed = m->sequence->calls[at];
    tv_remove_call(m->sequence, at);
    if (still_fails(m))
      continue;
    tv_insert_call(m->sequence, at, removed);
    struct tv_call *call = &m->sequence->calls[at];
    (void)TRY(m, call->failing_allocation, 0);
    minimize_failure(m, call);
    /* A new leak on a changed error path must not shrink to an old leak of the same allocation. */
    if (m->fault.kind == LeakFault && call->failing_allocation != removed.failing_allocation &&
        proximity_to_change() < m->fault.proximity)
      *call = removed;
    (void)TRY(m, call->repetitions, 0);
    if (!TRY(m, call->stride, 0) && call->stride)
      (void)TRY(m, call->stride, 1);
    for (unsigned less = 128; less; less /= 2)
      if (call->repetitions >= less)
        (void)TRY(m, call->repetitions, call->repetitions - less);
    for (unsigned i = 0; call->step->fields[i]; i++) {
      (void)TRY(m, call->fields[i].number, 0);
      (void)TRY(m, call->fields[i].size, 0);
    }
  }
}

/* Removes two calls that cancel each other, such as a constructor and a destructor. */
static int remove_pair(const struct minimizer *m) {
  const struct tv_sequence before = *m->sequence;
  for (unsigned second = 1; second < before.count; second++)
    for (unsigned first = 0; first < second; first++) {
      tv_remove_call(m->sequence, second);
      tv_remove_call(m->sequence, first);
      if (still_fails(m))
        return 1;
      *m->sequence = before;
    }
  return 0;
}

static void minimize_number(const struct minimizer *m, struct tv_field *field) {
  if (field->number > 1 && !TRY(m, field->number, 1) && !TRY(m, field->number, field->number % 64))
    (void)TRY(m, field->number, field->number % 4096);
  for (uint64_t bit = 1 << 15; bit && field->number >> 16 == 0; bit /= 2)
    (void)TRY(m, field->number, field->number & ~bit);
}

/* Removes COUNT bytes at offset AT from FIELD, unless the fault then disappears. Returns true if
 * FIELD has changed. */
static int remove_bytes(const struct minimizer *m, struct tv_field *field, size_t at,
                        size_t count) {
  static uint8_t shorter[TV_MAX_DATA];
  const struct tv_field before = *field;
  memcpy(shorter, before.data, at);
  memcpy(shorter + at, before.data + at + count, before.size - at - count);
  *field = (struct tv_field){before.number, shorter, before.size - count};
  if (at + count <= TV_PUMP_START(before.number))
    field->number -= TV_PUMP(count, 0, 0);
  if (!still_fails(m)) {
    *field = before;
    return 0;
  }
  field->data = memcpy((uint8_t *)before.data, shorter, field->size);
  return 1;
}

/* Removes whole lines from text input, in which most other cuts are syntax errors. */
static void minimize_lines(const struct minimizer *m, struct tv_field *field) {
  enum { MIN_CHUNK = 16 };
  if (!field->size || memchr(field->data, 0, field->size))
    return;
  for (size_t chunk = field->size / 2; chunk >= MIN_CHUNK; chunk /= 2)
    for (size_t at = 0; at < field->size && ticks <= m->deadline;) {
      size_t end = at + 1;
      while (end < field->size && (end < at + chunk || field->data[end - 1] != '\n'))
        end++;
      if (end - at == field->size || !remove_bytes(m, field, at, end - at))
        at = end;
    }
}

/* The data of FIELD must be writable. */
static void minimize_data(const struct minimizer *m, struct tv_field *field) {
  minimize_lines(m, field);
  for (size_t chunk = (field->size + 1) / 2; chunk; chunk = chunk > 4 ? chunk / 2 : chunk - 1)
    for (size_t at = 0; at + chunk <= field->size && ticks <= m->deadline;)
      if (!remove_bytes(m, field, at, chunk))
        at += chunk;
  /* A recursion keeps its depth, so that it also overflows the smaller frames of other builds. */
  while (
      m->fault.kind != StackFault &&
      TRY(m, field->number, TV_WITH_COPIES(field->number, TV_PUMP_COPIES(field->number) * 3 / 4)))
    continue;
}

/* Drops the first repetitions of CALL by starting with a later value of FIELD, whose data must be
 * writable. */
static void skip_repetitions(const struct minimizer *m, struct tv_call *call,
                             struct tv_field *field) {
  uint8_t *first = (uint8_t *)field->data;
  for (unsigned less = 128; less && call->stride && field->size && *first; less /= 2) {
    const uint8_t before = *first;
    *first = 1 + (before - 1 + (uint8_t)(less * call->stride)) % 255;
    if (call->repetitions < less || !TRY(m, call->repetitions, call->repetitions - less))
      *first = before;
  }
}

static void minimize(struct tv_sequence *sequence, struct fault fault) {
  const unsigned factor = mode < CampaignFuzzTargets ? 1 : ENTRY_FACTOR;
  const struct minimizer m = {sequence, fault, ticks + factor * LONG_LIMIT};
  for (int round = 0; round < 2; round++) {
    do
      minimize_calls(&m);
    while (remove_pair(&m));
    for (struct tv_call *call = sequence->calls; call < sequence->calls + sequence->count; call++)
      for (unsigned i = 0; call->step->fields[i]; i++) {
        (call->step->fields[i] == 'd' ? minimize_data : minimize_number)(&m, &call->fields[i]);
        if (call->step->fields[i] == 'd')
          skip_repetitions(&m, call, &call->fields[i]);
      }
  }
}
