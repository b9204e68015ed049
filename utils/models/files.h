/* SPDX-License-Identifier: Apache-2.0 */
/* Interface to the simulated file system of native executions (utils/runtime/replay/files.c), in
 * which a file that is read twice has the same contents. A model first makes its nondeterministic
 * choice and passes it as a guess. For a verifier, these macros yield the guess unchanged. */
#ifndef TRANSVER_MODELS_FILES_H
#define TRANSVER_MODELS_FILES_H

/* Converts a file descriptor to the key that identifies it in the simulated file system. */
#define FD_KEY(file) ((const void *)((long)(file) + 1))

#ifdef __MODEL_RUNS
#define WEAK __attribute__((weak))
extern void __transver_opens(const void *stream, const char *name, int empties, int appends) WEAK;
extern void __transver_is_also(const void *stream, const void *other) WEAK;
extern void __transver_connects(const void *from, const void *to) WEAK;
extern void __transver_renames(const char *old, const char *name) WEAK;
extern long __transver_at(const void *stream) WEAK;
extern void __transver_seek(const void *stream, long at) WEAK;
extern long __transver_rest(const void *stream, long guess) WEAK;
extern long __transver_reads(void *to, const void *stream, long size) WEAK;
extern long __transver_line(char *to, const void *stream, long max, long guess, int last) WEAK;
extern void __transver_writes(const void *stream, const void *from, long size) WEAK;
extern const char *__transver_text(const void *stream, long at, long *size) WEAK;
extern int __transver_is_open(const void *stream) WEAK;
extern void __transver_adds(const void *stream, const void *from, long size, int kind) WEAK;
extern void __transver_ends(const void *stream) WEAK;
extern void __transver_asks(size_t size) WEAK;

#define HAS_FILES (__transver_opens != 0)
/* Executes its arguments only if the simulated file system is linked. */
#define IF_NATIVE(...) \
  if (HAS_FILES) {     \
    __VA_ARGS__;       \
  }
#define NATIVE_OR(call, guess) (HAS_FILES ? (call) : (guess))
#else
#define IF_NATIVE(...)
#define NATIVE_OR(call, guess) (guess)
#endif

/* REST yields the number of unread bytes of STREAM, AT its position, and READS the number of bytes
 * that it reads to TO. automata/library.txt lists the effects of the underlying functions. */
#define REST(stream, guess) NATIVE_OR(__transver_rest(stream, guess), guess)
#define AT(stream, guess) NATIVE_OR(__transver_at(stream), guess)
#define READS(to, stream, guess) NATIVE_OR(__transver_reads(to, stream, guess), guess)
/* Reads a line of at most MAX bytes to TO and yields its length. */
#define LINE(to, stream, max, guess, last) \
  NATIVE_OR(__transver_line(to, stream, max, guess, last), guess)

#endif
