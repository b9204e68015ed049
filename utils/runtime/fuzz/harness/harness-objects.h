/* SPDX-License-Identifier: Apache-2.0 */
/* The values that steps draw, the library's objects, and the rules that keep a sequence legal.
 *
 * Declarations do not say who owns an object, so the harness looks at the heap after each call:
 *
 *   - A result that is reachable from an argument is *borrowed* from it. It is never destroyed, and
 *     it becomes invalid when its owner is modified.
 *   - If two objects share memory, one *holds* the other, as a container holds an item or an
 *     iterator its container. A held object is not modified, stored or destroyed while its holder
 *     lives.
 *   - An object whose memory has been freed is gone. */
#include "harness-heap.h"
#include "harness-input.h"

/*--- Values ---*/

static const struct tv_call *tv_current;
static unsigned tv_fields_drawn;
static unsigned tv_variation;
static size_t tv_latest_count, tv_pumped_size;
static FILE *tv_files[64];
static unsigned tv_file_count;
static int tv_is_unavailable; /* The current step lacks an argument. */

static struct tv_field tv_next_field(void) {
  static const struct tv_field none = {0, NULL, 0};
  return tv_current->step->fields[tv_fields_drawn] ? tv_current->fields[tv_fields_drawn++] : none;
}

static int64_t tv_drawn(int64_t value) {
  TV_TRACE("integer %lld", (long long)value);
  return value;
}

int64_t tv_integer(int64_t least, int64_t most) {
  const uint64_t number = tv_next_field().number + tv_variation, span = (uint64_t)most - least + 1;
  return tv_drawn(span ? least + (number - least) % span : number);
}

uint64_t tv_size(uint64_t most) {
  const uint64_t size = tv_next_field().number & most;
  return tv_drawn(size < 1u << 28 ? size % (TV_PADDING + 1) : size);
}

uint64_t tv_flags(uint64_t mask) { return tv_drawn(tv_next_field().number & mask); }

size_t tv_count(void) { return tv_drawn(tv_latest_count); }

double tv_real(void) {
  union {
    uint64_t bits;
    double real;
  } value = {tv_next_field().number};
  if ((int64_t)value.bits == (int32_t)value.bits || !__builtin_isfinite(value.real))
    value.real = (int32_t)value.bits / 4.0;
  TV_TRACE("real %.17g", value.real);
  return value.real;
}

static int tv_selects_null(struct tv_field field, int flags) {
  if (!(flags & TV_NULLABLE) || (uint8_t)field.number != TV_USE_NULL)
    return 0;
  TV_TRACE("null");
  tv_latest_count = 0;
  return 1;
}

static uint8_t *tv_buffer(size_t size, int flags) {
  /* Sanitizers allow access to one byte of an empty allocation, so an empty buffer is the end of a
   * block. */
  const size_t offset = size ? 0 : 16;
  uint8_t *buffer = tv_track(TV_NEXT(calloc)(1, offset + size), offset + size, TV_BY_HARNESS, 0);
  tv_blocks[tv_block_count].is_data = 1;
  tv_blocks[tv_block_count].is_guessed = (flags & TV_GUESSED) != 0;
  TV_TRACE("buffer %zu", size);
  return buffer + offset;
}

/* Returns a buffer with the pumped data of FIELD, followed by PADDING zero bytes. */
static void *tv_expand(struct tv_field field, size_t element_size, size_t padding, int flags) {
  size_t start = TV_PUMP_START(field.number), length = TV_PUMP_LENGTH(field.number);
  size_t copies = TV_PUMP_COPIES(field.number);
  field.size -= field.size % element_size;
  if (!length || length % element_size || start + length > field.size ||
      copies > (TV_MAX_PUMPED - tv_pumped_size) / length)
    start = length = copies = 0;
  const size_t extra = length * copies;
  uint8_t *buffer = tv_buffer(field.size + extra + padding, flags);
  tv_pumped_size += extra;
  tv_latest_count = (field.size + extra) / element_size;
  if (!field.size)
    return buffer;
  memcpy(buffer, field.data, field.size);
  if (tv_variation && buffer[0])
    buffer[0] = 1 + (buffer[0] - 1 + tv_variation) % 255;
  TV_TRACE("data %zu %zu %zu %s", start, length, copies, hex(buffer, field.size));
  if (extra)
    memmove(buffer + start + extra, buffer + start, field.size - start);
  for (size_t i = start + length; i < start + extra; i++)
    buffer[i] = buffer[i - length];
  return buffer;
}

static void *tv_data(struct tv_field field, size_t element_size, int flags) {
  if (tv_selects_null(field, flags))
    return NULL;
  const size_t padding = flags & TV_GUESSED ? TV_PADDING : flags & TV_TERMINATED ? element_size : 0;
  return tv_expand(field, element_size, padding, flags);
}

void *tv_input(size_t element_size, int flags) {
  return tv_data(tv_next_field(), element_size, flags);
}

void *tv_string_or(const void *member, int flags) {
  struct tv_field field = tv_next_field();
  const struct tv_block *b =
      &tv_blocks[(uint8_t)field.number == TV_USE_ALIAS ? tv_block_at((uintptr_t)member) : 0];
  if (member && b->begin == (uintptr_t)member && memchr(member, 0, b->size)) {
    TV_TRACE("alias");
    return (void *)member;
  }
  if (field.size)
    field.size = strnlen((const char *)field.data, field.size);
  return tv_data(field, 1, flags | TV_TERMINATED);
}

void *tv_string(int flags) { return tv_string_or(NULL, flags); }

void *tv_element(void) {
  const uint8_t key = 1 + (tv_next_field().number + 'a' - 1) % 255;
  return tv_expand((struct tv_field){0, &key, 1}, 1, 63, TV_GUESSED);
}

void *tv_output(size_t element_size, int flags) {
  const struct tv_field field = tv_next_field();
  if (tv_selects_null(field, flags))
    return NULL;
  tv_latest_count = field.number % 1024 ? field.number % 1024 : element_size > 4 ? 32 : 256;
  return tv_buffer(tv_latest_count * element_size, flags);
}

void *tv_zeroed(size_t size, int flags) {
  return flags & TV_NULLABLE && tv_selects_null(tv_next_field(), flags) ? NULL
                                                                        : tv_buffer(size, flags);
}

FILE *tv_stream(int flags) {
  const void *data = tv_input(1, TV_TERMINATED);
  FILE *file = tv_file_count < sizeof tv_files / sizeof *tv_files ? TV_TEMPORARY_FILE() : NULL;
  tv_is_unavailable |= !file;
  if (!file)
    return NULL;
  fwrite(data, 1, tv_latest_count, file);
  rewind(file);
  if (!(flags & TV_FREED))
    tv_files[tv_file_count++] = file;
  return file;
}

char *tv_path(void) {
  static char paths[sizeof tv_files / sizeof *tv_files][32];
  FILE *file = tv_stream(0);
  if (!file)
    return NULL;
  snprintf(paths[tv_file_count - 1], sizeof *paths, "/proc/self/fd/%d", fileno(file));
  return paths[tv_file_count - 1];
}

/*--- Objects ---*/

enum { TV_MAX_OBJECTS = 128 };

static struct tv_handle {
  void *pointer;
  int type, flags;
  unsigned block;
  struct tv_handle *parent, *holder;
} tv_handles[TV_MAX_OBJECTS], *tv_handles_end = tv_handles, *tv_to_destroy;

static struct tv_argument {
  struct tv_handle *handle;
  int flags;
} tv_arguments[TV_MAX_OBJECT_ARGUMENTS], *tv_arguments_end;

#define TV_FOR_HANDLES(h) for (struct tv_handle *h = tv_handles_end; h != tv_handles && h--;)
#define TV_FOR_ARGUMENTS(a) for (struct tv_argument *a = tv_arguments; a != tv_arguments_end; a++)

static int tv_is_alive(const struct tv_handle *h) {
  return !(h->flags & (TV_DESTROYED | TV_ESCAPES)) && (!h->block || tv_blocks[h->block].is_live) &&
         (!h->parent || tv_is_alive(h->parent));
}

static int tv_is_in_place(const struct tv_handle *h) {
  return tv_blocks[h->block].origin == TV_BY_HARNESS;
}

static struct tv_handle *tv_owner(struct tv_handle *h) {
  return h->parent ? tv_owner(h->parent) : h;
}

/* Returns the representative of all objects that share memory with H. */
static struct tv_handle *tv_group(struct tv_handle *h) {
  return tv_owner(h)->holder ? tv_group(tv_owner(h)->holder) : tv_owner(h);
}

static int tv_is_argument(const struct tv_handle *h) {
  TV_FOR_ARGUMENTS(a)
  if (a->handle == h)
    return 1;
  return 0;
}

static int tv_may_pass(struct tv_handle *h, int flags) {
  const int takes = flags & (TV_STORED | TV_FREED | TV_DESTROYED | TV_ESCAPES);
  if (!tv_is_alive(h) || tv_is_argument(h) || (h->flags & TV_FINISHED && !(flags & TV_DESTROYED)) ||
      (h->flags & TV_READ_ONLY && (flags & (TV_MODIFIED | TV_DESTROYED)) == TV_MODIFIED) ||
      (flags & TV_FREED && tv_is_in_place(h)))
    return 0;
  if (flags & TV_PART)
    return tv_arguments_end != tv_arguments && h->parent == tv_arguments[0].handle;
  if (takes && (h->flags & TV_BORROWED || h->holder))
    return 0;
  TV_FOR_ARGUMENTS(a) {
    const int is_related = tv_group(a->handle) == tv_group(h), both = flags | a->flags;
    if (is_related &&
        (both & TV_STORED || (h->holder == a->handle && tv_is_in_place(h) && flags & TV_MODIFIED) ||
         a->handle->type == h->type))
      return 0;
    /* A part of one object is not passed together with another object of that kind. */
    if (!is_related && a->handle->type != h->type &&
        (tv_owner(h)->type == a->handle->type || tv_owner(a->handle)->type == h->type))
      return 0;
  }
  return 1;
}

void *tv_object(int type, int flags) {
  const struct tv_field field = tv_next_field();
  struct tv_handle *candidates[TV_MAX_OBJECTS];
  unsigned count = 0;
  if (tv_selects_null(field, flags))
    return NULL;
  TV_FOR_HANDLES(h)
  if (h->type == type && (!tv_to_destroy || !(flags & TV_DESTROYED) || h == tv_to_destroy) &&
      tv_may_pass(h, flags))
    candidates[count++] = h;
  if (!count) {
    tv_is_unavailable |= !(flags & TV_NULLABLE);
    TV_TRACE("null");
    return NULL;
  }
  struct tv_handle *h = candidates[field.number % count];
  *tv_arguments_end++ = (struct tv_argument){h, flags};
  if (flags & TV_GUESSED && h->block)
    tv_blocks[h->block].is_guessed = 1;
  TV_TRACE("object %d", (int)(h - tv_handles));
  return h->pointer;
}

int tv_ready(void) {
  TV_FOR_ARGUMENTS(a) {
    const struct tv_handle *holder = tv_owner(a->handle)->holder;
    tv_is_unavailable |= a->flags & TV_MODIFIED && holder && !tv_is_argument(holder);
  }
  return !tv_is_unavailable;
}

void tv_enter(void) {
  TV_TRACE("call");
  tv_allocation_count = tv_has_refused = 0;
  tv_in_call = 1;
}

static int tv_is_within(const struct tv_handle *h, const struct tv_handle *ancestor) {
  return h && (h == ancestor || tv_is_within(h->parent, ancestor));
}

void tv_leave(void) {
  TV_ON_LEAVE();
  tv_in_call = 0;
  TV_FOR_ARGUMENTS(a) {
    if (a->flags & TV_MODIFIED)
      TV_FOR_HANDLES(h)
    if (h->parent && tv_group(h) == tv_group(a->handle) && !tv_is_within(a->handle, h))
      h->flags |= TV_DESTROYED;
    if (a->flags & TV_DESTROYED && tv_is_alive(a->handle) && tv_is_in_place(a->handle) &&
        tv_blocks[a->handle->block].begin == (uintptr_t)a->handle->pointer) {
      TV_TRACE("free %d", (int)(a->handle - tv_handles));
      free(a->handle->pointer);
    }
    a->handle->flags |= a->flags & (TV_FINISHED | TV_DESTROYED | TV_ESCAPES);
  }
}

void tv_keep(const void *result) { tv_blocks[tv_block_at((uintptr_t)result)].is_root = 1; }

/* Decides whether the new object H is borrowed from an argument, or holds one. */
static void tv_relate_result(struct tv_handle *h) {
  TV_FOR_ARGUMENTS(a) {
    struct tv_handle *owner = tv_owner(a->handle);
    if (!tv_is_alive(owner) || tv_group(owner) == h)
      continue;
    const int is_inside = h->flags & TV_BORROWED || tv_reaches(owner->block, h->block);
    if (!is_inside && !tv_share_memory(owner->block, h->block))
      continue;
    if (is_inside || owner->holder || h->flags & TV_VIEW) {
      h->parent = a->handle;
      h->flags |= TV_BORROWED | (is_inside ? a->handle->flags & TV_READ_ONLY : TV_READ_ONLY);
      return;
    }
    owner->holder = h;
    if (h->type == a->handle->type && !(a->flags & TV_MODIFIED))
      h->flags |= TV_READ_ONLY; /* A reference to a constant. */
  }
}

void tv_add_object(int type, const void *object, int flags) {
  const unsigned block = tv_block_at((uintptr_t)object);
  int is_new = object && tv_handles_end != tv_handles + TV_MAX_OBJECTS;
  tv_keep(object);
  TV_FOR_HANDLES(h) {
    if (!block || h->block != block || !tv_is_alive(h))
      continue;
    if (h->pointer != object || h->type != type) {
      flags |= TV_BORROWED;
      continue;
    }
    is_new = 0;
    if (h->holder && tv_is_argument(h->holder) && !tv_share_memory(h->holder->block, block))
      h->holder = NULL;
  }
  TV_TRACE("result %d", is_new ? (int)(tv_handles_end - tv_handles) : -1);
  if (!is_new)
    return;
  tv_blocks[block].is_data = 0;
  *tv_handles_end = (struct tv_handle){(void *)object, type, flags | (block ? 0 : TV_BORROWED),
                                       block,          NULL, NULL};
  tv_relate_result(tv_handles_end++);
}

/* Lets one of the owners A and B hold the other if they share memory. */
static void tv_relate(struct tv_handle *a, struct tv_handle *b) {
  if (!tv_is_alive(a) || !tv_is_alive(b) || tv_group(a) == tv_group(b) ||
      !tv_share_memory(a->block, b->block))
    return;
  const int is_reversed = tv_reaches(b->block, a->block) && !tv_reaches(a->block, b->block);
  struct tv_handle *held = is_reversed ? a : b;
  tv_group(held)->holder = is_reversed ? b : a;
}

/* Returns true if the caller's struct H points to memory that the library has freed. A function
 * that has copied the struct has then taken over its contents. */
static int tv_is_moved(const struct tv_handle *h) {
  const struct tv_block *own = &tv_blocks[h->block];
  if (!tv_is_alive(h) || !tv_is_in_place(h) || own->size > 256)
    return 0;
  for (const struct tv_block *b = own + 1; b <= tv_blocks + tv_block_count; b++)
    for (size_t i = 0; !b->is_live && i < own->size / sizeof b->begin; i++)
      if (((const uintptr_t *)own->begin)[i] == b->begin)
        return 1;
  return 0;
}

static void tv_update_holders(void) {
  TV_FOR_ARGUMENTS(a)
  if ((a != tv_arguments || a->flags & TV_COPIED) && tv_is_moved(a->handle))
    a->handle->flags |= TV_ESCAPES;
  TV_FOR_ARGUMENTS(a)
  for (struct tv_argument *b = a + 1; b != tv_arguments_end; b++)
    tv_relate(tv_owner(a->handle), tv_owner(b->handle));
  TV_FOR_HANDLES(h) {
    if (h->holder && tv_is_argument(h->holder) && !tv_is_argument(h) && tv_is_moved(h))
      h->flags |= TV_ESCAPES;
    if (!h->holder || tv_is_alive(h->holder))
      continue;
    /* A holder that is out of the harness's hands but still in memory keeps the object for good. */
    if (tv_is_alive(h) && tv_share_memory(h->holder->block, h->block))
      h->flags |= TV_ESCAPES;
    h->holder = NULL;
    TV_FOR_HANDLES(other)
    if (!other->parent)
      tv_relate(other, h);
  }
}

static int tv_has_global_pointers;

static void tv_run_call(const struct tv_call *call) {
  tv_current = call;
  tv_failure.remaining = tv_may_fail(call->step) ? call->failing_allocation & 0xff : 0;
  tv_failure.site = call->failing_allocation >> 8;
  tv_failure.site_count = 0;
  tv_has_global_pointers |= call->step->flags & TV_GLOBAL;
  tv_is_unavailable = 0;
  for (unsigned i = 0; i <= call->repetitions && !tv_is_unavailable; i++) {
    tv_variation = (uint8_t)(i * call->stride);
    tv_fields_drawn = 0;
    tv_arguments_end = tv_arguments;
    TV_TRACE("step %s", call->step->name);
    call->step->run();
    tv_update_holders();
  }
}

static void tv_run_with_defaults(const struct tv_step *step) {
  static struct tv_call call;
  call.step = step;
  tv_run_call(&call);
}

static struct tv_handle *tv_next_to_destroy(void) {
  TV_FOR_HANDLES(h)
  if (tv_is_alive(h) && !(h->flags & TV_BORROWED) && !h->holder)
    return h;
  return NULL;
}

static void tv_destroy_objects(void) {
  while ((tv_to_destroy = tv_next_to_destroy())) {
    struct tv_handle *h = tv_to_destroy;
    const char *name = tv_is_in_place(h) ? tv_destructors[h->type].allocated_by_caller
                                         : tv_destructors[h->type].allocated_by_library;
    if (name)
      tv_run_with_defaults(tv_step_named(name));
    else if (tv_is_in_place(h))
      h->block = 0; /* An iterator releases its container by going out of use. */
    h->flags |= TV_DESTROYED;
    tv_arguments_end = tv_arguments;
    tv_update_holders();
  }
}

static void tv_run_setup(void) {
  for (unsigned i = 0; i < tv_step_count; i++)
    if (tv_steps[i].flags & TV_SETUP)
      tv_run_with_defaults(&tv_steps[i]);
}

static void tv_run_sequence(const struct tv_sequence *sequence) {
  for (unsigned i = 0; i < sequence->count; i++)
    if (!(sequence->calls[i].step->flags & TV_SETUP) && TV_MAY_RUN(sequence->calls[i].step))
      tv_run_call(&sequence->calls[i]);
  tv_destroy_objects();
}

static void tv_end_execution(void) {
  tv_in_execution = 0;
  while (tv_file_count)
    fclose(tv_files[--tv_file_count]);
  while (tv_handles_end != tv_handles)
    (--tv_handles_end)->pointer = NULL;
  tv_to_destroy = NULL;
  tv_pumped_size = tv_has_global_pointers = 0;
  tv_forget_blocks();
}

#ifndef TV_SUPERVISED
/* libFuzzer 14 gives up if no seed has any coverage. */
__attribute__((section("__libfuzzer_extra_counters"), used)) static volatile uint64_t tv_has_run;

__attribute__((weak)) void __lsan_ignore_object(const void *);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  static struct tv_sequence sequence;
  static int is_set_up;
  tv_decode(data, size, &sequence);
  tv_in_execution = 1;
  if (!is_set_up)
    tv_run_setup();
  is_set_up = tv_has_run = 1;
  tv_run_sequence(&sequence);
  /* What remains after this loop has leaked. */
  tv_mark_roots();
  for (const struct tv_block *b = tv_blocks + 1; b <= tv_blocks + tv_block_count; b++) {
    if (!b->is_live || b->mark != tv_epoch)
      continue;
    if (!tv_has_global_pointers && b->origin != TV_BY_SYSTEM)
      free((void *)b->begin);
    else if (__lsan_ignore_object)
      __lsan_ignore_object((void *)b->begin);
  }
  tv_end_execution();
  return 0;
}
#endif
