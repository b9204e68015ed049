// A proof does not depend on the order in which operands are evaluated.
// RUN: %expect %s
static unsigned skip(unsigned *at) { return ++*at; }
static unsigned peek(unsigned *at) { return *at; }
static unsigned second(unsigned a, unsigned b) { return b; }

void calls(unsigned short n) { for (unsigned at = 0; at < n;) at = second(skip(&at), peek(&at)); } // unknown
void load(unsigned short n) { for (unsigned at = 0; at < n;) at = second(skip(&at), at); } // unknown
void increment(unsigned short n) { for (unsigned at = 0; at < n;) at = second(at++, peek(&at)); } // unknown
void statements(unsigned short n) { for (unsigned at = 0; at < n;) { skip(&at); at = second(0, peek(&at)); } } // proved
void only_reads(unsigned short n) { for (unsigned at = 0; at < n;) at = second(peek(&at), peek(&at) + 1); } // proved
