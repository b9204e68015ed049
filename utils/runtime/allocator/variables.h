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
  word low,
      high; /* low is the stack pointer at registration, high the top of the frame */
  const void *caller; /* the function's return address */
  enum kind kind;
};

enum { MAX_LOCALS = 1 << 15, RECENT = 64 };

THREAD_LOCAL struct {
  struct local *all;
  unsigned count;
  int is_out_of_order;
  unsigned short
      recent[RECENT]; /* cache of indices, hashed by address */
} locals;

static pthread_key_t key_of_locals;
static void end_locals(void *all) {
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

/* Registers an object of KIND in the frame whose top is HIGH. Returns a handle for
 * __transver_memory_pop(). */
API unsigned __transver_memory_push(int kind, word at, word size, word high,
                                    const void *caller) {
  const word low = (word)__builtin_frame_address(0);
  if (!locals.all && !begin_locals())
    return MAX_LOCALS;
  unsigned count = locals.count;
  while (count && (locals.all[count - 1].high < high ||
                   (locals.all[count - 1].high == high &&
                    locals.all[count - 1].caller != caller))) {
    count--;
    locals.is_out_of_order = 1;
  }
  if (count == MAX_LOCALS) {
    locals.is_out_of_order = 1;
    return count;
  }
  /* A signal handler may run at any point here, so publish a harmless placeholder before filling
   * in the entry. */
  const struct local nothing = {0, 0, low, high, caller, OPEN_FRAME};
  struct local *local = &locals.all[count];
  *local = nothing;
  __atomic_signal_fence(__ATOMIC_SEQ_CST);
  locals.count = count + 1;
  __atomic_signal_fence(__ATOMIC_SEQ_CST);
  *local = nothing;
  local->at = at;
  local->size = size;
  __atomic_signal_fence(__ATOMIC_SEQ_CST);
  local->kind = (enum kind)kind;
  return count;
}

API void __transver_memory_pop(unsigned which) {
  if (which >= locals.count) {
    locals.is_out_of_order = 1;
    return;
  }
  /* Memory from alloca() outlives the variables of its scope. */
  const int is_variable = locals.all[which].kind == VARIABLE;
  const word high = locals.all[which].high;
  unsigned count = which;
  for (unsigned i = which + 1; i < locals.count; i++)
    if (locals.all[i].kind != UNTIL_RETURN || locals.all[i].high != high)
      locals.is_out_of_order = 1;
    else if (is_variable)
      locals.all[count++] = locals.all[i];
  locals.count = count;
}

static inline int is_on_stack(word at) {
  return locals.count && at >= (word)__builtin_frame_address(0) &&
         at < locals.all[0].high;
}

static _Unwind_Reason_Code look_for_caller(struct _Unwind_Context *frame,
                                           void *wanted) {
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

static __attribute__((noinline)) int search_stack(word base, word at,
                                                  word size) {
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
      is_open |=
          local->size != 0; /* a nonzero size disables checks in the callers' frames too */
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

static inline int within_stack(word base, word at, word size) {
  const unsigned i = locals.recent[at / 32 % RECENT];
  return (i < locals.count &&
          is_in(locals.all[i].at, locals.all[i].size, at, size) &&
          base - locals.all[i].at <= locals.all[i].size) ||
         search_stack(base, at, size);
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
} statics;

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

API void __transver_memory_static(word at, word size, const void *unit) {
  if (!try_lock_briefly())
    return;
  if (!statics.all)
    statics.all = map(MAX_STATICS * sizeof *statics.all);
  const size_t i = statics_upto(at);
  if (i &&
      statics.all[i - 1].at == at) { /* common symbols are registered more than once */
    if (size > statics.all[i - 1].size)
      statics.all[i - 1].size = size;
  } else if (size && statics.all && statics.count < MAX_STATICS) {
    memmove(&statics.all[i + 1], &statics.all[i],
            (statics.count - i) * sizeof *statics.all);
    statics.all[i] = (struct fixed){at, size, unit};
    __atomic_store_n(&statics.count, statics.count + 1, __ATOMIC_RELEASE);
  }
  unlock();
}

/* Unregisters the variables of UNIT, for example on dlclose(). */
API void __transver_memory_ends(const void *unit) {
  if (!try_lock_briefly()) {
    statics.count = 0;
    return;
  }
  size_t count = 0;
  for (size_t i = 0; i < statics.count; i++)
    if (statics.all[i].unit != unit)
      statics.all[count++] = statics.all[i];
  statics.count = count;
  unlock();
}

static int leaves_static(word base, word at, word size) {
  const size_t last = statics_upto(at + size - 1);
  const struct fixed *near = last ? &statics.all[last - 1] : 0;
  if (near && is_in(near->at, near->size, at, size) &&
      base - near->at <= near->size)
    return 0;
  if (near && overflows(near->at, near->size, base, at, size))
    return 1;
  const size_t from = statics_upto(base);
  return from && overflows(statics.all[from - 1].at, statics.all[from - 1].size,
                          base, at, size);
}

static int within_statics(word base, word at, word size) {
  THREAD_LOCAL struct {
    word at, size;
  } recent[RECENT];
  __typeof__(&recent[0]) known = &recent[base / 64 % RECENT];
  if (is_in(known->at, known->size, at, size) &&
      base - known->at <= known->size)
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
