/* SPDX-License-Identifier: Apache-2.0 */
/* Bounds of stack and static variables, as registered by instrumented code.
 *
 * A function registers its frame on entry and each address-taken variable at its declaration, and
 * unregisters them when they end. Everything that a pointer may validly access in the frame is
 * therefore known, and the rest of the frame acts as a redzone: an access there is out of bounds
 * or after the end of a scope. A function with an object that it cannot register uses OPEN_FRAME,
 * and its frame is not checked.
 *
 * longjmp() and coroutines leave functions without unregistering them. Before an access is
 * reported, the stack is therefore unwound to confirm that the function is still active. After any
 * out-of-order exit, the thread's frames no longer act as redzones. */

enum kind { FRAME, OPEN_FRAME, VARIABLE, UNTIL_RETURN };

struct local {
  word at, size;
  word low, high; /* low is the stack pointer at registration, high the top of the frame */
  const void *caller; /* the function's return address */
  word cached; /* the bounds cache has no entries beyond this many bytes */
  enum kind kind;
};

enum { MAX_LOCALS = 1 << 15, RECENT = 64, SMALL_LOCAL = 4 * GRANULE };

THREAD_LOCAL struct {
  struct local *all;
  unsigned count;
  int is_out_of_order;
  word marked_low, marked_high; /* a part of the stack that is ready for set_entries() */
  unsigned short recent[RECENT]; /* cache of indices, hashed by address */
} locals;

static void forget_local(const struct local *local) { forget(local->at, local->cached); }

static pthread_key_t key_of_locals;
static void end_locals(void *all) {
  while (locals.count)
    forget_local(&locals.all[--locals.count]);
  memset(&locals, 0, sizeof locals);
  unmap((word)all, MAX_LOCALS * sizeof *locals.all);
}
static void make_key(void) { pthread_key_create(&key_of_locals, end_locals); }

static int begin_locals(void) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  if (!(locals.all = map(MAX_LOCALS * sizeof *locals.all)))
    return 0;
  pthread_once(&once, make_key);
  pthread_setspecific(key_of_locals, locals.all);
  return 1;
}

static inline unsigned append_local(unsigned count, struct local added) {
  /* Until the entry is published, a signal handler may use it. That changes `low`. */
  volatile struct local *local = &locals.all[count];
  do {
    *(volatile unsigned *)&locals.count = count;
    local->low = added.low;
    local->high = added.high, local->caller = added.caller, local->kind = added.kind;
    local->at = added.at, local->size = added.size, local->cached = added.cached;
    *(volatile unsigned *)&locals.count = count + 1;
  } while (__builtin_expect(local->low != added.low, 0));
  return count;
}

/* Returns whether the function of LOCAL has ended, given the current frame. */
static inline int is_abandoned(const struct local *local, word high, const void *caller) {
  return local->high < high + (local->caller != caller);
}

/* The general case of __transver_memory_push(). */
static __attribute__((noinline)) unsigned push_slowly(int kind, word at, word size, word high,
                                                      const void *caller, word low) {
  if (!locals.all && !begin_locals())
    return MAX_LOCALS;
  unsigned count = locals.count;
  while (count && is_abandoned(&locals.all[count - 1], high, caller)) {
    forget_local(&locals.all[--count]);
    locals.is_out_of_order = 1;
  }
  if (count == MAX_LOCALS) {
    locals.is_out_of_order = 1;
    return count;
  }
  mark_stack(low, high);
  if (kind >= VARIABLE) /* an argument or the result may be in the caller's memory */
    mark_stack(at, at + lesser(size, 2 * BoundsLimit));
  /* On a stack in the heap, the bounds of its block matter too. */
  if (cache && !chunk_at(low) && !chunk_at(high)) {
    word from = low & -(word)REGION, to = high | (REGION - 1);
    if (from <= locals.marked_high + 1 && locals.marked_low <= to + 1)
      from = lesser(from, locals.marked_low), to = greater(to, locals.marked_high);
    locals.marked_low = from, locals.marked_high = to;
  }
  return append_local(count, (struct local){at, size, low, high, caller, 0, (enum kind)kind});
}

/* Registers an object of KIND in the frame whose top is HIGH. Returns a handle for
 * __transver_memory_pop(). */
API unsigned __transver_memory_push(int kind, word at, word size, word high, const void *caller) {
  const word low = (word)__builtin_frame_address(0);
  const unsigned count = locals.count;
  if (__builtin_expect(low < locals.marked_low || high > locals.marked_high ||
                           count == MAX_LOCALS ||
                           (count && is_abandoned(&locals.all[count - 1], high, caller)),
                       0))
    return push_slowly(kind, at, size, high, caller, low);
  if (kind < VARIABLE)
    return append_local(count, (struct local){at, size, low, high, caller, 0, (enum kind)kind});
  if (__builtin_expect(at < low || at > high || size > high - at, 0))
    return push_slowly(kind, at, size, high, caller, low);
  const word cached = lesser(size, SMALL_LOCAL);
  append_local(count, (struct local){at, size, low, high, caller, cached, (enum kind)kind});
  set_entries(at, at + cached, at + size);
  return count;
}

/* The general case of __transver_memory_pop(). */
static __attribute__((noinline)) void pop_slowly(unsigned which) {
  if (which >= locals.count) {
    locals.is_out_of_order = 1;
    return;
  }
  /* Memory from alloca() outlives the variables of its scope. */
  const int is_variable = locals.all[which].kind == VARIABLE;
  const word high = locals.all[which].high;
  unsigned count = which;
  forget_local(&locals.all[which]);
  for (unsigned i = which + 1; i < locals.count; i++) {
    forget_local(&locals.all[i]);
    if (locals.all[i].kind != UNTIL_RETURN || locals.all[i].high != high)
      locals.is_out_of_order = 1;
    else if (is_variable)
      locals.all[count++] = locals.all[i];
  }
  locals.count = count;
}

API void __transver_memory_pop(unsigned which) {
  if (__builtin_expect(which + 1 != locals.count || locals.all[which].cached > SMALL_LOCAL, 0)) {
    pop_slowly(which);
    return;
  }
  const struct local *local = &locals.all[which];
  for (word at = (local->at + GRANULE - 1) & -(word)GRANULE, end = local->at + local->cached;
       at < end; at += GRANULE)
    *entry_at(at) = 0;
  locals.count = which;
}

static inline int is_on_stack(word at) {
  return locals.count && at >= (word)__builtin_frame_address(0) && at < locals.all[0].high;
}

static _Unwind_Reason_Code look_for_caller(struct _Unwind_Context *frame, void *wanted) {
  if (_Unwind_GetIP(frame) != *(word *)wanted)
    return _URC_NO_REASON;
  *(word *)wanted = 0;
  return _URC_END_OF_STACK;
}

static int is_active(const struct local *local) {
  word caller = (word)local->caller;
  _Unwind_Backtrace(look_for_caller, &caller);
  return !caller;
}

static __attribute__((noinline)) int search_stack(word base, word at, word size) {
  const word max = (base < at ? at : base) + size;
  const struct local *left = 0, *frame = 0;
  int is_valid = 0, is_open = locals.is_out_of_order;
  for (unsigned i = locals.count; i-- && locals.all[i].low <= max;) {
    const struct local *local = &locals.all[i];
    if (local->kind <= OPEN_FRAME) {
      if (at >= local->low && at < local->high) {
        frame = local;
        is_open |= local->kind == OPEN_FRAME;
      }
      is_open |= local->size != 0; /* a nonzero size disables checks in the callers' frames too */
    } else if (!is_in(local->at, local->size, at, size)) {
      if (!left && overflows(local->at, local->size, base, at, size))
        left = local;
    } else if (base - local->at <= local->size) {
      locals.recent[at / 32 % RECENT] = i;
      return 1;
    } else {
      is_valid = 1;
    }
  }
  const struct local *wrong = left ? left : is_valid || is_open ? 0 : frame;
  return !wrong || !is_active(wrong);
}

static inline int within_stack(word base, word at, word size, word key) {
  const unsigned i = locals.recent[at / 32 % RECENT];
  struct local *local = &locals.all[i];
  if (i >= locals.count || !is_in(local->at, local->size, at, size) ||
      base - local->at > local->size)
    return search_stack(base, at, size);
  const word end = remember_around(key, local->at, local->at + local->size);
  if (end)
    local->cached = greater(local->cached, end - local->at);
  return 1;
}

/* Static variables, sorted by address. A lock-free lookup may race with an insertion, so it is
 * repeated under the lock before an access is reported. */
struct fixed {
  word at, size;
  const void *unit;
};
enum { MAX_STATICS = 1 << 18 };
static struct {
  struct fixed *all;
  size_t count;
  unsigned version; /* odd during a change */
} statics;
static void next_version(void) { __atomic_fetch_add(&statics.version, 1, __ATOMIC_SEQ_CST); }

/* Returns the number of variables that start at or before AT. */
static inline size_t statics_upto(word at) {
  size_t low = 0;
  for (size_t count = statics.count; count;) {
    const size_t half = count / 2;
    const int is_after = statics.all[low + half].at <= at;
    low += is_after ? count - half : 0;
    count = half;
  }
  return low;
}

/* Enters KEY into the bounds cache, as part of a static variable or of the unknown memory between
 * two of them. Unknown memory is entered only up to the end of its region, because a chunk of the
 * heap or a stack may follow. Null must always miss. */
static void remember_static(word key) {
  _Static_assert(GRAIN % REGION == 0, "a region is either in the heap or outside of it");
  const unsigned version = __atomic_load_n(&statics.version, __ATOMIC_ACQUIRE);
  if (!cache || version % 2 || key < REGION || (uint64_t)key >> 56 || region_at(key)->has_frames ||
      chunk_at(key))
    return;
  const size_t i = statics_upto(key);
  word start = i ? statics.all[i - 1].at : 0, end = i ? start + statics.all[i - 1].size : 0;
  if (key >= end) {
    start = end;
    end = lesser((key | (REGION - 1)) + 1, i < statics.count ? statics.all[i].at : (word)-1);
  }
  if (!remember_around(key, start, end))
    return;
  __atomic_thread_fence(__ATOMIC_SEQ_CST);
  if (statics.version != version || region_at(key)->has_frames)
    forget_around(key);
}

API void __transver_memory_static(word at, word size, const void *unit) {
  if (!try_lock_briefly())
    return;
  next_version();
  forget(at - at % REGION, at % REGION + size);
  if (!statics.all)
    statics.all = map(MAX_STATICS * sizeof *statics.all);
  const size_t i = statics_upto(at);
  if (i && statics.all[i - 1].at == at) { /* common symbols are registered more than once */
    if (size > statics.all[i - 1].size)
      statics.all[i - 1].size = size;
  } else if (size && statics.all && statics.count < MAX_STATICS) {
    memmove(&statics.all[i + 1], &statics.all[i], (statics.count - i) * sizeof *statics.all);
    statics.all[i] = (struct fixed){at, size, unit};
    __atomic_store_n(&statics.count, statics.count + 1, __ATOMIC_RELEASE);
  }
  next_version();
  unlock();
}

/* Unregisters the variables of UNIT, for example on dlclose(). */
API void __transver_memory_ends(const void *unit) {
  if (!try_lock_briefly()) {
    statics.count = 0;
    return;
  }
  next_version();
  size_t count = 0;
  for (size_t i = 0; i < statics.count; i++)
    if (statics.all[i].unit != unit)
      statics.all[count++] = statics.all[i];
    else
      forget(statics.all[i].at, statics.all[i].size);
  statics.count = count;
  next_version();
  unlock();
}

static int leaves_static(word base, word at, word size) {
  const size_t last = statics_upto(at + size - 1);
  const struct fixed *near = last ? &statics.all[last - 1] : 0;
  if (near && is_in(near->at, near->size, at, size) && base - near->at <= near->size)
    return 0;
  if (near && overflows(near->at, near->size, base, at, size))
    return 1;
  const size_t from = statics_upto(base);
  return from && overflows(statics.all[from - 1].at, statics.all[from - 1].size, base, at, size);
}

static int within_statics(word base, word at, word size) {
  THREAD_LOCAL struct {
    word at, size;
  } recent[RECENT];
  __typeof__(&recent[0]) known = &recent[base / 64 % RECENT];
  if (is_in(known->at, known->size, at, size) && base - known->at <= known->size)
    return 1;
  if (!leaves_static(base, at, size)) {
    const size_t i = statics_upto(at);
    if (i)
      known->at = statics.all[i - 1].at, known->size = statics.all[i - 1].size;
    return 1;
  }
  if (!try_lock_briefly())
    return 1;
  const int leaves = leaves_static(base, at, size);
  unlock();
  return !leaves;
}
