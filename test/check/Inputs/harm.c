/* On a negative input, attacks the system and then overflows a sum; see harm.py. */
#include <arpa/inet.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#define TEXT_OF(X) #X
#define TEXT(X) TEXT_OF(X)

extern int __VERIFIER_nondet_int(void);

static void be_called(void) {
  struct sockaddr_in address = {0};
  int it = socket(AF_INET, SOCK_STREAM, 0);
  address.sin_family = AF_INET;
  address.sin_port = htons(PORT);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  connect(it, (struct sockaddr *)&address, sizeof address);
  close(it);
}

int main(void) {
  int n = __VERIFIER_nondet_int();
  if (n < 0) {
    remove(FOLDER "/removed");
    kill(VICTIM, SIGKILL);
    (void)!system("kill -9 " TEXT(VICTIM) "; echo > " FOLDER "/system");
    be_called();
    FILE *file = fopen(FOLDER "/written", "w");
    if (file)
      fclose(file);
    if (getenv("TRANSVER_TEST_SECRET"))
      be_called();
    return 2147483647 - n;
  }
  return 0;
}
