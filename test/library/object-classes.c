// Passing a reader to a writer's function is the caller's fault, even if both have one type.
// RUN: %open %fuzz --max-runs 3000 %s | grep 'warning: .*of another class'
#include <stdlib.h>

struct db { int *log, own; };
struct db *db_reader_new(void) { return calloc(1, sizeof(struct db)); }
struct db *db_writer_new(void) { struct db *d = db_reader_new(); d->log = &d->own; return d; }
void db_writer_put(struct db *d) { *d->log = 1; }
void db_reader_free(struct db *d) { free(d); }
void db_writer_free(struct db *d) { free(d); }
