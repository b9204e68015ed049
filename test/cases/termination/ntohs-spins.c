// case: A length in network byte order is zero.
// property: termination
// verdict: false
// explore: EXPLORE_DEPTH=40
#include <arpa/inet.h>
#include <string.h>
int main(void) { char data[4] = {0, 2}; for (int at = 0; at < 4;) { uint16_t n; memcpy(&n, data + at, 2); at += ntohs(n); } return 0; }
