// Prints numbers from 1 to 3999 as Roman numerals.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct {
  int value;
  const char *digits;
} table[] = {{1000, "M"}, {900, "CM"}, {500, "D"}, {400, "CD"}, {100, "C"}, {90, "XC"}, {50, "L"},
             {40, "XL"},  {10, "X"},   {9, "IX"},  {5, "V"},    {4, "IV"},  {1, "I"}};

static void to_roman(int n, char *out) {
  *out = '\0';
  for (size_t i = 0; i < sizeof table / sizeof table[0]; i++)
    while (n >= table[i].value) {
      strcat(out, table[i].digits);
      n -= table[i].value;
    }
}

int main(int argc, char *argv[]) {
  char roman[16]; /* MMMDCCCLXXXVIII is the longest */
  for (int i = 1; i < argc; i++) {
    int n = atoi(argv[i]);
    if (n < 1 || n > 3999) {
      printf("%s: the Romans had no such number\n", argv[i]);
      continue;
    }
    to_roman(n, roman);
    printf("%d = %s\n", n, roman);
  }
  return 0;
}
