/* SPDX-License-Identifier: Apache-2.0 */
/* Parsing of scanf() and printf() formats for stdio.c. */
#ifndef TRANSVER_MODELS_FORMATS_H
#define TRANSVER_MODELS_FORMATS_H

static int is_digit(char c) { return c >= '0' && c <= '9'; }

/* Reads a length modifier. `hh` is stored as 'H', and all 64-bit modifiers but `l` as 'L'. */
static const char *read_length(const char *f, char *length) {
  if (*f == 'h' || *f == 'l') {
    const _Bool is_twice = f[1] == *f;
    *length = !is_twice ? *f : *f == 'h' ? 'H' : 'L';
    return f + 1 + is_twice;
  }
  if (*f == 'z' || *f == 't')
    *length = 'l';
  else if (*f == 'j' || *f == 'q' || *f == 'L')
    *length = 'L';
  else
    return f;
  return f + 1;
}

struct conversion {
  _Bool is_kept, allocates;
  _Bool follows_literal; /* preceded by literal text other than white space */
  long width;
  char length, kind; /* kind is 0 at the end of the format */
  const char *set; /* what follows a `[` */
};

/* Parses the next scanf() conversion into C and returns the rest of the format. */
static const char *next_conversion(const char *format, struct conversion *c) {
  *c = (struct conversion){0};
  for (;;) {
    UNROLLED(if (!*format || (*format == '%' && format[1] != '%')) break;
             c->follows_literal |= *format != ' ' && (*format < '\t' || *format > '\r');
             format += 1 + (*format == '%');)
  }
  if (!*format)
    return format;
  format++;
  c->is_kept = *format != '*';
  if (!c->is_kept)
    format++;
  for (; is_digit(*format); format++)
    c->width = c->width < 1 << 28 ? c->width * 10 + *format - '0' : c->width;
  c->allocates = *format == 'm';
  if (c->allocates)
    format++;
  format = read_length(format, &c->length);
  c->kind = *format;
  if (c->kind == '[') {
    c->set = format + 1;
    for (format += 2 + (format[1] == '^');;) {
      UNROLLED(if (!*format || *format == ']') break; format++;)
    }
  }
  return *format ? format + 1 : format;
}

#endif
