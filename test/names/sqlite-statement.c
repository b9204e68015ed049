// The example rule accepts a correct use of the real library, and rejects each fault.
// REQUIRES: sqlite3
// RUN: %python %S/Inputs/faults.py %transver %clang %S/../../docs/examples/rules/sqlite-statement.ia %s %t -lsqlite3
#include <stdlib.h>
#include <sqlite3.h>
int main(int argc, char **argv) {
  const int fault = atoi(argv[1]);
  sqlite3 *db;
  sqlite3_stmt *query;
  int sum = 0;
  sqlite3_open(":memory:", &db);
  if (sqlite3_prepare_v2(db, "no SQL", -1, &query, NULL) == SQLITE_OK) return 1;
  for (int round = 0; round < 2; round++) {
    sqlite3_prepare_v2(db, "select ?", -1, &query, NULL);
    for (int i = 1; i < 3; i++) {
      sqlite3_bind_int(query, 1, i);
      while (sqlite3_step(query) == SQLITE_ROW) sum += sqlite3_column_int(query, 0);
      if (fault == 1) sqlite3_column_int(query, 0);
      if (fault != 2) sqlite3_reset(query);
    }
    if (fault != 3 || !round) sqlite3_finalize(query);
  }
  if (fault == 4) sqlite3_finalize(query);
  if (fault == 5) sqlite3_step(query);
  sqlite3_close(db);
  return sum != 6;
}
