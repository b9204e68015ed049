/* SPDX-License-Identifier: Apache-2.0 */
/* Formatted output to memory; a part of stdio.c.
 *
 * The output is exact, except that floating-point numbers have arbitrary digits. */
struct out {
  char *to;
  size_t capacity, length; /* length keeps counting beyond the capacity */
  size_t disjoint_size; /* bytes at TO that overlap no `%s` argument */
};
/* The model limits of printing do not apply under the inductive loop abstraction
 * (__MODEL_IN_ROUNDS), which havocs the format and the output. */
#ifdef __MODEL_IN_ROUNDS
#define PRINT_LIMIT(condition, what) ((void)0)
#define note_string_argument(o, s, size) ((void)0)
#else
#define PRINT_LIMIT BEYOND_UNWINDING
static void note_string_argument(struct out *o, const char *s, size_t size) {
  const size_t ahead = (size_t)o->to - (size_t)s < size ? 0 : (size_t)s - (size_t)o->to;
  if (size && ahead < o->disjoint_size)
    o->disjoint_size = ahead;
}
#endif
struct directive {
  _Bool is_left, has_zeros, is_alternate, has_precision;
  char sign; /* printed before a nonnegative value, or 0 */
  char length, kind;
  long width, precision;
};

static void put(struct out *o, char c) {
  if (o->length < o->capacity)
    o->to[o->length] = c;
  o->length++;
}
static void put_times(struct out *o, char c, long times) {
  for (; times > 0; times--)
    put(o, c);
}

static void put_string_field(struct out *o, const struct directive *d, const char *s) {
  long size = 0;
  for (;;) {
    EIGHT_TIMES(if ((d->has_precision && size == d->precision) || !s[size]) break; size++;)
  }
  note_string_argument(o, s, (size_t)size + !(d->has_precision && size == d->precision));
  if (!d->is_left)
    put_times(o, ' ', d->width - size);
  for (long i = 0;;) {
    EIGHT_TIMES(if (i == size) break; put(o, s[i]); i++;)
  }
  if (d->is_left)
    put_times(o, ' ', d->width - size);
}

static char digit_of(unsigned value, char ten) {
  return (char)(value < 10 ? '0' + value : ten + value - 10);
}

static void put_integer(struct out *o, const struct directive *d, unsigned long long value,
                        char sign) {
  char digits[22]; /* least significant first */
  int count = 0;
  const unsigned base = d->kind == 'o'                                       ? 8
                        : d->kind == 'x' || d->kind == 'X' || d->kind == 'p' ? 16
                                                                             : 10;
  const char ten = d->kind == 'X' ? 'A' : 'a';
  const _Bool is_zero = value == 0;
  for (;;) {
    EIGHT_TIMES(if (value == 0) break; digits[count++] = digit_of((unsigned)(value % base), ten);
                value /= base;)
  }
  long zeros = (d->has_precision ? d->precision : 1) - count;
  if (base == 8 && d->is_alternate && zeros < 1 && !(is_zero && count))
    zeros = 1;
  const int prefix = base == 16 && (d->kind == 'p' || (d->is_alternate && !is_zero)) ? 2 : 0;
  long size = count + (zeros > 0 ? zeros : 0) + prefix + (sign != 0);
  if (d->has_zeros && !d->is_left && !d->has_precision && size < d->width) {
    zeros = (zeros > 0 ? zeros : 0) + d->width - size;
    size = d->width;
  }
  if (!d->is_left)
    put_times(o, ' ', d->width - size);
  if (sign)
    put(o, sign);
  if (prefix) {
    put(o, '0');
    put(o, d->kind == 'X' ? 'X' : 'x');
  }
  put_times(o, '0', zeros);
  for (;;) {
    EIGHT_TIMES(if (count == 0) break; put(o, digits[--count]);)
  }
  if (d->is_left)
    put_times(o, ' ', d->width - size);
}

/* Prints COUNT arbitrary digits. */
static void put_digits(struct out *o, long count, _Bool is_hexadecimal) {
  for (; count > 0; count--) {
    unsigned char digit = __VERIFIER_nondet_uchar();
    put(o, is_hexadecimal && digit > 9 ? (char)('a' + (digit > 15 ? 5 : digit - 10))
                                       : (char)('0' + (digit > 9 ? 9 : digit)));
  }
}

/* Returns the number of digits before the decimal point. */
static long digits_of(double value) {
  return 1 + (value >= 1e1) + (value >= 1e2) + (value >= 1e3) + (value >= 1e4) + (value >= 1e5) +
         (value >= 1e6) + (value >= 1e7) + (value >= 1e8) + (value >= 1e9) + (value >= 1e10) +
         (value >= 1e11) + (value >= 1e12) + (value >= 1e13) + (value >= 1e14) + (value >= 1e15);
}
/* Like digits_of(), after rounding to PRECISION decimals. A near tie may round either way. */
static long integer_digits(double value, long precision) {
  double half = 0.5;
  for (; precision > 0 && half > 0; precision--)
    half /= 10;
  if (value >= 1e16 || value + half >= 1e16)
    return __model_within(17, 309);
  const double tolerance = half * 1e-3 + value * 1e-15;
  return __model_within(digits_of(value + half - tolerance), digits_of(value + half + tolerance));
}

static void put_floating(struct out *o, const struct directive *d, double value) {
  const _Bool is_large = d->kind >= 'A' && d->kind <= 'Z', is_number = value - value == 0;
  const char kind = is_large ? (char)(d->kind - 'A' + 'a') : d->kind;
  const char sign =
      value < 0 || (value == 0 && 1 / value < 0) || (value != value && __VERIFIER_nondet_bool())
          ? '-'
          : d->sign;
  const long precision = d->has_precision ? d->precision : 6;
  /* These count the digits before and after the decimal point, and in the exponent. */
  long before = 1, after = precision, exponent = 0;
  if (kind == 'f' && is_number) {
    before = integer_digits(value < 0 ? -value : value, precision);
  } else if (kind == 'g') { /* %g: the shorter of %e and %f, without trailing zeros */
    const long all = precision ? precision : 1;
    exponent = __VERIFIER_nondet_bool() ? __model_within(2, 3) : 0;
    before = exponent ? 1 : __model_within(1, all);
    after = __model_within(0, before > 1 ? all - before : exponent ? all - 1 : all + 3);
  } else if (kind == 'a') {
    after = d->has_precision ? precision : __model_within(0, 13);
    exponent = __model_within(1, 4);
  } else if (kind == 'e') {
    exponent = __model_within(2, 3);
  }
  const _Bool has_point = after > 0 || d->is_alternate;
  const long size = (sign != 0) + (!is_number ? 3
                                              : (kind == 'a' ? 2 : 0) + before + has_point + after +
                                                    (exponent ? 2 + exponent : 0));
  const _Bool has_zeros = d->has_zeros && !d->is_left && is_number;
  if (!d->is_left && !has_zeros)
    put_times(o, ' ', d->width - size);
  if (sign)
    put(o, sign);
  if (!is_number) {
    const char *word = value != value ? is_large ? "NAN" : "nan" : is_large ? "INF" : "inf";
    put(o, word[0]), put(o, word[1]), put(o, word[2]);
  } else {
    if (kind == 'a')
      put(o, '0'), put(o, is_large ? 'X' : 'x');
    if (has_zeros)
      put_times(o, '0', d->width - size);
    put_digits(o, before, kind == 'a');
    if (has_point)
      put(o, '.');
    put_digits(o, after, kind == 'a');
    if (exponent) {
      put(o, (char)((kind == 'a' ? 'p' : 'e') - (is_large ? 'a' - 'A' : 0)));
      put(o, __VERIFIER_nondet_bool() ? '-' : '+');
      put_digits(o, exponent, 0);
    }
  }
  if (d->is_left)
    put_times(o, ' ', d->width - size);
}

/* A wide character takes at most four bytes in the supported locales. */
static void put_wide(struct out *o, wint_t c) {
  BEYOND_UNWINDING(c >= 128, printing_wide_characters_outside_of_ASCII);
  if (c < 128) {
    put(o, (char)c);
    return;
  }
  for (long remaining = __model_within(1, 4); remaining > 0; remaining--)
    put(o, (char)(__VERIFIER_nondet_uchar() | 128));
}

/* Long because it is a single switch over the conversions, all of which take arguments from LIST.
 */
static int print(struct out *o, const char *f, va_list list) {
  for (;;) {
    for (;;) {
      EIGHT_TIMES(if (!*f || *f == '%') break; put(o, *f); f++;)
    }
    if (!*f)
      break;
    struct directive d = {0};
    for (f++;; f++) {
      if (*f == '-')
        d.is_left = 1;
      else if (*f == '0')
        d.has_zeros = 1;
      else if (*f == '+')
        d.sign = '+';
      else if (*f == ' ')
        d.sign = d.sign ? d.sign : ' ';
      else if (*f == '#')
        d.is_alternate = 1;
      else if (*f != '\'')
        break;
    }
    if (*f == '*') {
      f++;
      d.width = va_arg(list, int);
      if (d.width < 0) {
        d.width = -d.width;
        d.is_left = 1;
      }
    }
    for (; is_digit(*f); f++)
      d.width = d.width < 1 << 24 ? d.width * 10 + *f - '0' : d.width;
    if (*f == '.') {
      d.has_precision = 1;
      f++;
      if (*f == '*') {
        f++;
        d.precision = va_arg(list, int);
        d.has_precision = d.precision >= 0;
      }
      for (; is_digit(*f); f++)
        d.precision = d.precision < 1 << 24 ? d.precision * 10 + *f - '0' : d.precision;
    }
    f = read_length(f, &d.length);
    d.kind = *f;
    PRINT_LIMIT(d.width >= 1 << 24 || d.precision >= 1 << 24, such_a_large_width_or_precision);
    if (!*f)
      return -1;
    f++;
    const _Bool is_long = d.length == 'L' || (d.length == 'l' && sizeof(long) == 8);
    switch (d.kind) {
    case 'd':
    case 'i': {
      long long value = is_long           ? va_arg(list, long long)
                        : d.length == 'l' ? va_arg(list, long)
                                          : va_arg(list, int);
      if (d.length == 'h')
        value = (short)value;
      else if (d.length == 'H')
        value = (signed char)value;
      put_integer(o, &d, value < 0 ? 0 - (unsigned long long)value : (unsigned long long)value,
                  value < 0 ? '-' : d.sign);
      break;
    }
    case 'u':
    case 'x':
    case 'X':
    case 'o': {
      unsigned long long value = is_long           ? va_arg(list, unsigned long long)
                                 : d.length == 'l' ? va_arg(list, unsigned long)
                                                   : va_arg(list, unsigned);
      if (d.length == 'h')
        value = (unsigned short)value;
      else if (d.length == 'H')
        value = (unsigned char)value;
      put_integer(o, &d, value, 0);
      break;
    }
    case 'p': {
      const void *value = va_arg(list, void *);
      if (value)
        put_integer(o, &d, (unsigned long)value, d.sign);
      else
        put_string_field(o, &d, "(nil)");
      break;
    }
    case 'a':
    case 'A':
    case 'e':
    case 'E':
    case 'f':
    case 'F':
    case 'g':
    case 'G':
      PRINT_LIMIT(d.length == 'L' && (d.kind | 32) != 'g', printing_a_long_double);
      put_floating(o, &d,
                   d.length == 'L' ? (double)va_arg(list, long double) : va_arg(list, double));
      break;
    case 'C':
    case 'c':
      if (!d.is_left)
        put_times(o, ' ', d.width - 1);
      if (d.kind == 'c' && d.length != 'l')
        put(o, (char)va_arg(list, int));
      else
        put_wide(o, va_arg(list, wint_t));
      if (d.is_left)
        put_times(o, ' ', d.width - 1);
      break;
    case 's':
    case 'S': {
      const void *s = va_arg(list, const void *);
      PRINT_LIMIT((d.kind == 'S' || d.length == 'l') && (d.has_precision || d.width),
                  a_wide_string_with_a_width_or_precision);
      if (s && (d.kind == 'S' || d.length == 'l'))
        for (const wchar_t *w = s; *w && !d.has_precision; w++)
          put_wide(o, (wint_t)*w);
      else
        put_string_field(o, &d, s ? s : "(null)");
      break;
    }
    case 'm':
      put_times(o, 'E', __model_within(1, 60));
      break;
    case 'n':
      store_integer(va_arg(list, void *), d.length, (long long)o->length);
      break;
    case '%':
      put(o, '%');
      break;
    default:
      PRINT_LIMIT(1, this_format_conversion);
      return -1;
    }
  }
  return o->length > INT_MAX ? __model_fail(-1) : (int)o->length;
}

static int print_into(char *to, size_t size, const char *format, va_list list) {
  struct out o = {.to = to, .capacity = size ? size - 1 : 0, .disjoint_size = (size_t)-1};
#ifdef __MODEL_RUNS
  /* A native execution calls the real function, and copies its output in this model so that
   * memory-safety checks see the writes. */
  struct out guess = {0};
  va_list again;
  __builtin_va_copy(again, list);
  GUESSES(1);
  print(&guess, format, again);
  GUESSES(0);
  va_end(again);
  __builtin_va_copy(again, list);
  const int result = __model_real_vsnprintf(0, 0, format, again);
  va_end(again);
  char text[result < 0 ? 1 : result + 1];
  __model_real_vsnprintf(text, sizeof text, format, list);
  for (int i = 0; i < result; i++)
    put(&o, text[i]);
#else
  const int result = print(&o, format, list);
#endif
  PRINT_LIMIT(size && o.disjoint_size <= (o.length < o.capacity ? o.length : o.capacity),
              a_string_argument_that_overlaps_the_output);
  if (size)
    to[o.length < o.capacity ? o.length : o.capacity] = 0;
  return result;
}
static int print_new(char **to, const char *format, va_list list) {
  va_list again;
  __builtin_va_copy(again, list);
  struct out o = {0};
  int result = print(&o, format, list);
  char *new = result < 0 ? 0 : malloc((size_t)result + 1);
  if (new)
    print_into(new, (size_t)result + 1, format, again);
  va_end(again);
  *to = new;
  return new ? result : -1;
}
