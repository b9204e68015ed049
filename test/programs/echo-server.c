// An echo server that handles one client at a time.
#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

static int send_all(int fd, const char *data, size_t n) {
  while (n > 0) {
    ssize_t sent = write(fd, data, n);
    if (sent <= 0)
      return -1;
    data += sent;
    n -= (size_t)sent;
  }
  return 0;
}

int main(void) {
  struct sockaddr_in address;
  int server = socket(AF_INET, SOCK_STREAM, 0);
  if (server < 0) {
    perror("socket");
    return 1;
  }
  memset(&address, 0, sizeof address);
  address.sin_family = AF_INET;
  address.sin_port = htons(7007);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  if (bind(server, (struct sockaddr *)&address, sizeof address) < 0 || listen(server, 5) < 0) {
    perror("bind");
    close(server);
    return 1;
  }
  for (;;) {
    char buffer[512];
    ssize_t n;
    int client = accept(server, NULL, NULL);
    if (client < 0)
      continue;
    while ((n = read(client, buffer, sizeof buffer)) > 0)
      if (send_all(client, buffer, (size_t)n) < 0)
        break;
    close(client);
  }
}
