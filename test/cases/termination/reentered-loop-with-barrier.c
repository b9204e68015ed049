// case: An inner activation of the loop must not make the outer one forget that it has passed an unknown call.
// property: termination
// verdict: true
#include <string.h>
char text[] = "a b c d";
int end;
void list(int depth) {
  end = !strtok(0, " ");
  int i = 0;
  while (!end && i < 1) {
    if (depth == 0) list(1); else i = 1;
  }
}
int main(void) { strtok(text, " "); list(0); return 0; }
