// The subjects of test/tools/mutate-modular: functions that the modular termination proof confirms.
//
// A subject starts at a `subject:` comment, which names the function that is called. `data` has `size` bytes and
// then a zero. Subjects share only the types below, and use no globals, heap or library, so their state is on the stack or
// in `data`. Few of them count or sum anything: a mutant is seen to hang only if its whole state repeats.
#include <stddef.h>
#include <stdint.h>

struct reader {
  const uint8_t *data;
  size_t size, at;
};
struct span {
  const uint8_t *data;
  size_t left;
};

// subject: count_bytes
int count_bytes(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  for (uint8_t i = 0; i < (uint8_t)a; i++)
    if (i == b)
      return 1;
  return 0;
}

// subject: count_down16
int count_down16(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  uint16_t left = a;
  while (left > 0) {
    if (left == b)
      break;
    left--;
  }
  return left;
}

// subject: count_signed8
int count_signed8(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  int8_t level = a;
  while (level < 100) {
    if (level < 0)
      level += 2;
    else
      level += 1;
  }
  return level;
}

// subject: until_equal
int until_equal(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  uint8_t slot = a;
  uint8_t last = b;
  while (slot != last)
    slot++;
  return slot;
}

// subject: chunks64
int chunks64(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  uint64_t left = a;
  while (left != 0) {
    uint64_t chunk = left < 16 ? left : 16;
    left -= chunk;
  }
  return 0;
}

// subject: stride
int stride(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  if (b == 0 || b > 64 || a > 1000)
    return -1;
  uint32_t offset = 0;
  while (offset < a)
    offset += b;
  return offset - a;
}

// subject: remainder_of
int remainder_of(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  if (b == 0)
    return -1;
  while (a >= b)
    a -= b;
  return a;
}

// subject: euclid
int euclid(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  while (b != 0) {
    uint32_t rest = a % b;
    a = b;
    b = rest;
  }
  return a;
}

// subject: top_bit
int top_bit(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  uint32_t last = 0;
  while (a != 0) {
    last = a;
    a >>= 1;
  }
  return last == b;
}

// subject: parity
int parity(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  int odd = 0;
  while (a) {
    a &= a - 1;
    odd = !odd;
  }
  return odd;
}

// subject: walk_mask
int walk_mask(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  for (uint8_t mask = 128; mask != 0; mask >>= 1)
    if (a & mask)
      return mask;
  return 0;
}

// subject: grow_capacity
int grow_capacity(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  uint32_t capacity = 1;
  if (a > 65536)
    return -1;
  while (capacity < a)
    capacity *= 2;
  return capacity;
}

// subject: leading_digit
int leading_digit(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  uint32_t digit = 0;
  do {
    digit = a % 10;
    a /= 10;
  } while (a > 0);
  return digit;
}

// subject: binary_search
int binary_search(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  size_t low = 0;
  size_t high = size;
  while (low < high) {
    size_t middle = low + (high - low) / 2;
    if (data[middle] == a)
      return 1;
    if (data[middle] < a)
      low = middle + 1;
    else
      high = middle;
  }
  return 0;
}

// subject: reverse
int reverse(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  size_t left = 0;
  size_t right = size;
  while (left + 1 < right) {
    uint8_t byte = data[left];
    right--;
    data[left] = data[right];
    data[right] = byte;
    left++;
  }
  return 0;
}

// subject: trim
int trim(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  const uint8_t *begin = data;
  const uint8_t *end = data + size;
  while (begin < end && *begin == ' ')
    begin++;
  while (end > begin && (end[-1] == ' ' || end[-1] == '\n'))
    end--;
  return end - begin;
}

// subject: unescape
int unescape(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  const uint8_t *p = data;
  const uint8_t *end = data + size;
  while (p < end) {
    if (*p == '"')
      return 1;
    if (*p == '\\' && end - p > 1) {
      p += 2;
      continue;
    }
    p++;
  }
  return 0;
}

// subject: records
int records(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  size_t at = 0;
  while (at < size) {
    size_t length = data[at];
    if (length == 0 || length > size - at)
      return -1;
    at += length;
  }
  return 0;
}

// subject: options
int options(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  while (size >= 2) {
    size_t length = data[1];
    if (data[0] == 1) {
      data += 1;
      size -= 1;
      continue;
    }
    if (length < 2 || length > size)
      return -1;
    data += length;
    size -= length;
  }
  return 0;
}

// subject: utf8
int utf8(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  size_t at = 0;
  while (at < size) {
    size_t length = 1;
    if (data[at] >= 240)
      length = 4;
    else if (data[at] >= 128)
      length = 2;
    if (length > size - at)
      return -1;
    at += length;
  }
  return 0;
}

// subject: words
int words(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  size_t at = 0;
  while (at < size) {
    if (data[at] == ' ') {
      at++;
      continue;
    }
    do {
      at++;
    } while (at < size && data[at] != ' ' && data[at] != ',');
  }
  return 0;
}

// subject: insertion_sort
int insertion_sort(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  for (size_t i = 1; i < size; i++) {
    size_t j = i;
    while (j > 0 && data[j - 1] > data[j]) {
      uint8_t byte = data[j];
      data[j] = data[j - 1];
      data[j - 1] = byte;
      j--;
    }
  }
  return 0;
}

// subject: grid
int grid(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  for (int row = 0; row < 6; row++)
    for (int column = row; column < 8; column += 2)
      if (row * 8 + column == a)
        return 1;
  return 0;
}

// subject: merge
int merge(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  size_t i = 0;
  size_t j = size / 2;
  while (i < size / 2 && j < size) {
    if (data[i] <= data[j])
      i++;
    else
      j++;
  }
  return i == j;
}

// subject: countdown_clock
int countdown_clock(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  uint8_t minutes = a % 4;
  uint8_t seconds = b;
  while (minutes > 0 || seconds > 0) {
    if (seconds > 0) {
      seconds--;
    } else {
      minutes--;
      seconds = 9;
    }
  }
  return 0;
}

// subject: probe
int probe(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  uint32_t slot = a % 8;
  if (size < 8)
    return -1;
  for (int tries = 8; tries > 0; tries--) {
    if (data[slot] == 0)
      return slot;
    slot = (slot + 1) % 8;
  }
  return -1;
}

// subject: retry
int retry(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  uint8_t attempts = 0;
again:
  if (attempts >= 5)
    return -1;
  attempts++;
  if (attempts < size && data[attempts] != 0)
    goto again;
  return attempts;
}

// subject: goto_scanner
int goto_scanner(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  size_t at = 0;
next:
  if (at >= size)
    return 0;
  if (data[at] == '#') {
    while (at < size && data[at] != '\n')
      at++;
    if (at == size)
      return 1;
  }
  at += 1;
  goto next;
}

// subject: switch_scanner
int switch_scanner(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  size_t at = 0;
  while (at < size) {
    switch (data[at]) {
    case ' ':
      at++;
      break;
    case '<':
      if (size - at < 2)
        return -1;
      at += 2;
      break;
    case ';':
      return 1;
    default:
      at += 1;
    }
  }
  return 0;
}

// subject: phases
int phases(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  int phase = 0;
  while (phase < 3) {
    switch (phase) {
    case 0:
      phase = a > 4 ? 2 : 1;
      break;
    case 1:
      phase = 2;
      break;
    default:
      phase = 3;
    }
  }
  return phase;
}

// subject: read_until
static int next_byte(struct reader *r) {
  if (r->at >= r->size)
    return -1;
  return r->data[r->at++];
}
int read_until(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  struct reader r = {data, size, 0};
  for (;;) {
    int c = next_byte(&r);
    if (c < 0)
      return 0;
    if (c == '\n')
      return 1;
  }
}

// subject: skip_fields
static int skip(struct reader *r, size_t count) {
  if (count > r->size - r->at)
    return 0;
  r->at += count;
  return 1;
}
int skip_fields(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  struct reader r = {data, size, 0};
  while (r.at < r.size) {
    size_t length = r.data[r.at];
    if (!skip(&r, length + 1))
      return -1;
  }
  return 0;
}

// subject: number_list
static int skip_digits(const uint8_t *text, size_t *at, size_t max) {
  size_t i = *at;
  while (i < max && text[i] >= '0' && text[i] <= '9')
    i++;
  if (i == *at)
    return 0;
  *at = i;
  return 1;
}
int number_list(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  size_t at = 0;
  while (at < size) {
    if (data[at] == ',')
      at++;
    else if (!skip_digits(data, &at, size))
      return -1;
  }
  return 0;
}

// subject: varints
static int read_varint(const uint8_t **p, const uint8_t *end) {
  while (*p < end) {
    uint8_t byte = **p;
    *p += 1;
    if (byte < 128)
      return 1;
  }
  return 0;
}
int varints(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  const uint8_t *p = data;
  const uint8_t *end = data + size;
  while (p < end)
    if (!read_varint(&p, end))
      return -1;
  return 0;
}

// subject: write_all
static int write_some(size_t wanted, uint32_t room) {
  if (room == 0)
    return -1;
  if (wanted > 4)
    return 4;
  return wanted;
}
int write_all(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  while (size > 0) {
    int written = write_some(size, a);
    if (written <= 0)
      return -1;
    size -= written;
  }
  return 0;
}

// subject: drain
static int take(struct span *s) {
  if (s->left == 0)
    return 0;
  s->data++;
  s->left--;
  return 1;
}
int drain(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  struct span s = {data, size};
  while (take(&s))
    if (*s.data == ';')
      break;
  return s.left;
}

// subject: power
static uint32_t raise_to(uint32_t base, uint32_t exponent) {
  if (exponent == 0)
    return 1;
  uint32_t half = raise_to(base, exponent / 2);
  return exponent % 2 ? half * half * base : half * half;
}
int power(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  return raise_to(a, b) == 1;
}

// subject: tree_sum
static uint32_t sum_range(const uint8_t *bytes, size_t count) {
  if (count == 0)
    return 0;
  if (count == 1)
    return bytes[0];
  size_t half = count / 2;
  return sum_range(bytes, half) + sum_range(bytes + half, count - half);
}
int tree_sum(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  return sum_range(data, size) == a;
}

// subject: nesting
static int descend(const uint8_t *text, size_t max, size_t at, int depth) {
  if (depth <= 0 || at >= max)
    return 0;
  if (text[at] == '=')
    return descend(text, max, at, depth - 1);
  if (text[at] == '[')
    return descend(text, max, at + 1, depth - 1);
  return 1;
}
int nesting(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  return descend(data, size, 0, 8);
}

// subject: even_or_odd
static int is_odd(uint8_t n);
static int is_even(uint8_t n) {
  if (n == 0)
    return 1;
  return is_odd(n - 1);
}
static int is_odd(uint8_t n) {
  if (n == 0)
    return 0;
  return is_even(n - 1);
}
int even_or_odd(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  return is_even(a);
}

// subject: bit_reader
int bit_reader(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  struct reader r = {data, size, 0};
  int bits = 0;
  while (r.at < r.size) {
    if (bits > 0) {
      bits -= 3;
    } else {
      bits = 8;
      r.at++;
    }
  }
  return bits;
}

// subject: converge
int converge(uint8_t *data, size_t size, uint32_t a, uint32_t b) {
  int x = a % 64;
  int y = b % 64;
  while (x < y) {
    if (x % 2 == 0)
      x += 1;
    else
      y -= 1;
  }
  return x;
}
