// A proof about a program that may wait on a socket says that it relies on the peer.
// RUN: %transver check --engine none --cross-check no --property termination %s | %FileCheck %s
// CHECK: {{^}}proved{{$}}
// CHECK: for network peers that eventually respond
#include <sys/socket.h>

int main(void) {
  char message[4];
  int peer = socket(AF_INET, SOCK_DGRAM, 0);
  return peer < 0 || recv(peer, message, sizeof message, 0) < 0;
}
