// The caller provides a pointer member that the library only restores.
// RUN: %not %fuzz %s | grep 'error: heap-buffer-overflow'
// RUN: %open %fuzz --max-runs 3000 %s -- -DFIXED

#include <string.h>

struct route { unsigned stops; };
struct job {
  struct route *route; /* Set by the caller. */
  int status;
};

static void forget_status(struct job *job) {
  struct route *kept = job->route;
  memset(job, 0, sizeof *job);
  job->route = kept;
}

int route_parse(struct job *job, const char *text) {
  forget_status(job);
  job->route->stops = 0;
  for (; *text; text++)
    if (*text == '@') {
#ifdef FIXED
      if (!text[1])
        return job->status = -1;
#endif
      job->route->stops++;
      text++;
    }
  return 0;
}
