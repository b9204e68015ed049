// A loop over a finite input must stop at its end and at an error, and must not read it again.
// RUN: %expect %s
#include <errno.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>
char line[80];
static int next(FILE *f) { return getc(f); }

void characters(FILE *f) { while (next(f) != EOF) {} } // proved-if: the input is finite
void lines(FILE *f) { while (fgets(line, sizeof line, f)) {} } // proved-if: the input is finite
void blocks(int fd) { while (read(fd, line, sizeof line) > 0) {} } // proved-if: the input is finite
void ignores_end(FILE *f) { while (getc(f) != '\n') {} } // unknown
void ignores_error(int fd) { while (read(fd, line, sizeof line)) {} } // unknown
void truncates(FILE *f) { for (unsigned char c; (c = getc(f)) != EOF;) {} } // unknown
void no_room(FILE *f) { while (fgets(line, 1, f)) {} } // unknown
void rewinds(FILE *f) { while (getc(f) != EOF) rewind(f); } // unknown
void pushes_back(FILE *f) { for (int c; (c = getc(f)) != EOF;) ungetc(c, f); } // unknown
void mismatch(int *n) { while (scanf("%d", n) != EOF) {} } // unknown
void retries(int fd) { while (read(fd, line, 1) < 0 && errno == EINTR) {} } // proved-if: system calls
void stale_errno(int fd) { while (read(fd, line, 1) <= 0 && errno == EINTR) {} } // unknown
void options(int n, char **words) { while (getopt(n, words, "a") != -1) {} } // proved-if: the input is finite
void same_option(int n, char **words) { while (getopt(n, words, "a") != -1) optind--; } // unknown
void peeks(int fd) { while (recv(fd, line, 4, MSG_PEEK) > 0) {} } // unknown
void longer(int fd) { while (recv(fd, line, 1, MSG_TRUNC | MSG_PEEK) > 1) {} } // unknown
void other_errno(void) { while (printf("again") && errno == EINTR) {} } // unknown
void either(int fd, int in) { while ((in ? read(fd, line, 1) : write(fd, line, 1)) < 0 && errno == EINTR) {} } // proved-if: system calls
void opens_others(FILE *f) { while (fgets(line, sizeof line, f)) fclose(fopen(line, "r")); } // proved-if: the input is finite
void reopens(FILE *f) { while (fgets(line, sizeof line, f)) f = fopen(line, "r"); } // unknown
int inflate(void *stream, int flush);
void inflates(void *z) { while (inflate(z, 0) == 0) {} } // proved-if: finite stream
void ignores_truncation(void *z) { while (inflate(z, 0) != 1) {} } // unknown
struct stream { char *next_in; unsigned avail_in; };
int deflate(void *stream, int flush), open(const char *name, int flags, ...);
void feeds_again(struct stream *z, unsigned n) { while (inflate(z, 0) == 0) z->next_in = line, z->avail_in = n; } // unknown
void repeats_marker(void *z) { while (deflate(z, /*Z_SYNC_FLUSH*/ 2) == 0) {} } // unknown
void same_descriptor(void) { while (read(0, line, 1) > 0) close(0), open("file", 0); } // unknown
void stale_at_end(FILE *f) { while (getc(f) == EOF && errno == EINTR) {} } // unknown
struct source { long (*read)(struct source *, void *, unsigned long); };
void named_like_input(struct source *s) { while (s->read(s, line, 1) > 0) {} } // unknown
void *getgrent(void), endgrent(void);
void starts_again(void) { while (getgrent()) endgrent(); } // unknown
