/* SPDX-License-Identifier: Apache-2.0 */
/* sscanf() for a verifier whose alarms no replay confirms; a part of stdio.c.
 *
 * It reads the text as the real function does, but has no loop over it. It gives up at a long
 * field, at a number that may not fit, and at rare syntax. The caller then makes the results
 * arbitrary. The fraction of a floating-point number is arbitrary too. */

enum outcome { goes_on, mismatch, end_of_text, gives_up };

struct reader {
  const char *text, *format;
  size_t at;
  int done;
};

#define TIMES_32(...) EIGHT_TIMES(__VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__)

static _Bool is_space(char c) { return c == ' ' || (c >= '\t' && c <= '\r'); }

static enum outcome skip_spaces(struct reader *r) {
  const char *s = r->text + r->at;
  size_t i = 0;
  EIGHT_TIMES(if (!is_space(s[i++])) return r->at += i - 1, goes_on;)
  return gives_up;
}

static unsigned digit_value(char c) {
  return is_digit(c)            ? (unsigned)c - '0'
         : c >= 'a' && c <= 'f' ? (unsigned)c - 'a' + 10
         : c >= 'A' && c <= 'F' ? (unsigned)c - 'A' + 10
                                : 16;
}

/* Reads at most WIDTH digits at S into VALUE. Returns their number, but no more than 16. */
static size_t read_digits(const char *s, size_t width, unsigned base, unsigned long long *value) {
  size_t i = 0;
#define DIGIT                                  \
  if (i == width || digit_value(s[i]) >= base) \
    return i;                                  \
  *value = *value * base + digit_value(s[i++]);
  EIGHT_TIMES(DIGIT DIGIT)
#undef DIGIT
  return i;
}

static enum outcome read_number(struct reader *r, const struct conversion *c, void *to) {
  const char *s = r->text + r->at, kind = c->kind | 32;
  const _Bool is_real = kind == 'f' || kind == 'g' || kind == 'e';
  const size_t width = c->width ? (size_t)c->width : 99, sign = *s == '-' || *s == '+';
  unsigned long long value = 0, fraction = 0;
  const size_t digits = read_digits(s + sign, width - sign,
                                    kind == 'x'   ? 16
                                    : kind == 'o' ? 8
                                                  : 10,
                                    &value);
  size_t length = sign + digits, decimals = 0;
  if (is_real && length < width && s[length] == '.') {
    decimals = read_digits(s + length + 1, width - length - 1, 10, &fraction);
    length += 1 + decimals;
  }
  const char next = length < width ? s[length] | 32 : 0;
  if (digits == 16 || decimals == 16 ||
      (digits && s[sign] == '0' &&
       (kind == 'i' ? digits > 1 || next == 'x' || next == 'b'
                    : (is_real || kind == 'x') && next == 'x')) ||
      (is_real && (digits + decimals ? next == 'e' : next == 'i' || next == 'n')))
    return gives_up;
  if (!digits && !decimals)
    return mismatch;
  r->at += length;
  if (to && is_real) {
    const double rest = fraction ? __VERIFIER_nondet_double() : 0,
                 size = (double)value + (rest >= 0 && rest <= 1 ? rest : 0);
    if (c->length == 0)
      *(float *)to = (float)(*s == '-' ? -size : size);
    else if (c->length == 'l')
      *(double *)to = *s == '-' ? -size : size;
    else
      return gives_up;
  } else if (to) {
    store_integer(to, c->length, *s == '-' ? -(long long)value : (long long)value);
  }
  return goes_on;
}

/* Whether C belongs to the scan set from SET to END, which has no brackets. */
static _Bool is_in_set(unsigned char c, const char *set, const char *end) {
  const unsigned char *const first = (const unsigned char *)set + (*set == '^'),
                             *p = first, *const last = (const unsigned char *)end - 1;
  _Bool is_in = 0;
  while (p <= last) {
    EIGHT_TIMES(if (p <= last) {
      is_in |=
          *p == '-' && p > first && p < last && p[-1] <= p[1] ? c >= p[-1] && c <= p[1] : c == *p;
      p++;
    })
  }
  return is_in != (*set == '^');
}

static enum outcome read_letters(struct reader *r, const struct conversion *c, char *to) {
  const char *s = r->text + r->at;
  const size_t width = c->width ? (size_t)c->width : c->kind == 'c' ? 1 : 99;
  size_t i = 0, length;
  TIMES_32(length = i; if (i == width || !s[i] || (c->kind == 's' && is_space(s[i])) ||
                           (c->kind == '[' && !is_in_set(s[i], c->set, r->format - 1))) goto ended;
           if (to) to[i] = s[i]; i++;)
  return gives_up;
ended:
  if (!length)
    return mismatch;
  if (to && c->kind != 'c')
    to[length] = 0;
  r->at += length;
  return goes_on;
}

/* Executes one directive. The format advances before any branch on the text, and so stays constant.
 */
static enum outcome read_directive(struct reader *r, va_list *list) {
  const char *const begin = r->format;
  if (*begin != '%' || begin[1] == '%') {
    r->format += 1 + (*begin == '%');
    if ((is_space(*begin) || *begin == '%') && skip_spaces(r) == gives_up)
      return gives_up;
    return is_space(*begin)             ? goes_on
           : !r->text[r->at]            ? end_of_text
           : r->text[r->at++] == *begin ? goes_on
                                        : mismatch;
  }
  struct conversion c;
  r->format = next_conversion(begin, &c);
  const char kind = c.kind;
  const _Bool is_text = kind == 'c' || kind == 's' || kind == '[';
  if (c.allocates ||
      (is_text ? c.length != 0
               : kind != 'd' && kind != 'i' && kind != 'u' && kind != 'o' && kind != 'n' &&
                     (kind | 32) != 'x' && ((kind | 32) < 'e' || (kind | 32) > 'g')))
    return gives_up;
  void *to = c.is_kept ? va_arg(*list, void *) : 0;
  if (kind == 'n')
    return to ? store_integer(to, c.length, (long long)r->at) : (void)0, goes_on;
  if (kind != 'c' && kind != '[' && skip_spaces(r) == gives_up)
    return gives_up;
  if (!r->text[r->at])
    return end_of_text;
  const enum outcome result = is_text ? read_letters(r, &c, to) : read_number(r, &c, to);
  r->done += to && result == goes_on;
  return result;
}

/* Stores the result of vsscanf() in RESULT, or gives up and returns false. */
static _Bool read_text(const char *text, const char *format, va_list *list, int *result) {
  struct reader r = {text, format, 0, 0};
  enum outcome last = goes_on;
  for (;;) {
    EIGHT_TIMES(if (!*r.format || (last = read_directive(&r, list)) != goes_on) break;)
  }
  *result = last == end_of_text && !r.done ? EOF : r.done;
  return last != gives_up;
}
