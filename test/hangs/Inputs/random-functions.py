"""Prints COUNT random C functions f0, f1, ... that compute on `unsigned char data[256]`, mostly without branches."""
import random
import sys

random.seed(int(sys.argv[2]))
INTEGERS = [f"{sign}int{bits}_t" for sign in ("", "u") for bits in (8, 16, 32, 64)]
FORMS = [f"(A {operator} B)" for operator in "+ - * & | ^ < == >=".split()] + [
    "(A << (B & 31))", "(A >> (B & 31))", "(A >> 3)", "(A + 1)", "(A - 1)", "(~A & B)", "-(A < B)", "!A",
    "(A >> (B & 7) & 1)", "(A / ((uint8_t)B + 1))", "(A % ((uint16_t)B + 1))", "pick(A < B, A, B)",
    "__builtin_bswap32(A)", "__builtin_popcountll(A)", "__builtin_ctz(A | 256)", "__builtin_clz(A | 1)",
    "__builtin_rotateleft32(A, B)", "__builtin_add_overflow(A, B, &sum)", "(uint64_t)((__uint128_t)A * B >> 64)",
    "(uint64_t)((__uint128_t)A + B >> 64)", "(int)((int16_t)A * 0.37 + (int8_t)B)", "((float)(int)A < (int)B)",
    "(int)((long double)(int16_t)A / 3)", "__atomic_fetch_add(&sum, A, 5)", "__atomic_exchange_n(&sum, A, 5)",
    "__sync_val_compare_and_swap(&sum, A, B)", "data[A & 31]"]


def expression(depth, leaf):
    if not depth:
        return leaf()
    form = random.choice(FORMS).replace("A", "{0}").replace("B", "{1}")
    return f"(({random.choice(INTEGERS)}){form.format(expression(depth - 1, leaf), expression(depth - 1, leaf))})"


print("#include <stdint.h>\nstatic long pick(int c, long a, long b) { return c ? a : b; }")
for number in range(int(sys.argv[1])):
    print(f"void f{number}(unsigned char *data) {{\n  unsigned sum = 0;")
    for index in range(8, 12):
        value = expression(2, lambda: f"(({random.choice(INTEGERS)} *)data)[{random.randrange(4)}]")
        print(f"  ((uint64_t *)data)[{index}] {random.choice(['=', '+=', '^='])} {value};")
    # For the vectorizer.
    value = expression(1, lambda: f"(({random.choice(INTEGERS)} *)data)[{random.choice(['i', '15 - i', '2'])}]")
    print(f"  for (int i = 0; i < 16; i++) (({random.choice(INTEGERS)} *)(data + 128))[i] = {value};\n}}")
