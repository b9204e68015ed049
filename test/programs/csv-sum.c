// Sums one column of a comma-separated table: csv-sum COLUMN <table.csv
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int main(int argc, char *argv[]) {
  char line[1024];
  int column = argc > 1 ? atoi(argv[1]) : 1;
  int sum = 0;
  if (column < 1) {
    fputs("columns count from 1\n", stderr);
    return 2;
  }
  while (fgets(line, sizeof line, stdin) != NULL) {
    char *field = strtok(line, ",\n");
    for (int i = 1; i < column && field != NULL; i++)
      field = strtok(NULL, ",\n");
    if (field != NULL)
      sum += atoi(field); // FLAW no-overflow
  }
  printf("%d\n", sum);
  return 0;
}
