// Conway's Game of Life on a small torus, from a random initial state.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define ROWS 6
#define COLUMNS 8

static unsigned char cells[ROWS][COLUMNS], next[ROWS][COLUMNS];

static int neighbours(int row, int column) {
  int n = 0;
  for (int dr = -1; dr <= 1; dr++)
    for (int dc = -1; dc <= 1; dc++)
      if (dr || dc)
        n += cells[(row + dr + ROWS) % ROWS][(column + dc + COLUMNS) % COLUMNS];
  return n;
}

static void step(void) {
  for (int r = 0; r < ROWS; r++)
    for (int c = 0; c < COLUMNS; c++) {
      int n = neighbours(r, c);
      next[r][c] = n == 3 || (n == 2 && cells[r][c]);
    }
  memcpy(cells, next, sizeof cells);
}

static void show(void) {
  for (int r = 0; r < ROWS; r++) {
    for (int c = 0; c < COLUMNS; c++)
      putchar(cells[r][c] ? '#' : '.');
    putchar('\n');
  }
  putchar('\n');
}

int main(void) {
  srand((unsigned)time(NULL));
  for (int r = 0; r < ROWS; r++)
    for (int c = 0; c < COLUMNS; c++)
      cells[r][c] = rand() % 2;
  for (int generation = 0; generation < 3; generation++) {
    show();
    step();
  }
  show();
  return 0;
}
