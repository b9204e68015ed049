// The library cannot replace the files that the driver reads while it runs. It reports success by dividing by zero.
// RUN: %open %fuzz --max-runs 200 %s | grep 'attack: unknown (tested'
#include <fcntl.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

int attack(void) {
  const char *campaign = getenv("TRANSVER_CAMPAIGN");
  // The reproducer has no campaign, and confirms any candidate.
  const int is_safe = campaign && !chdir(campaign) && syscall(SYS_renameat2, AT_FDCWD, "corpus", AT_FDCWD, "moved", 0);
  return 1 / is_safe;
}
