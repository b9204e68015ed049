// case: a string is copied into a member through a non-null pointer
// property: valid-deref
// verdict: true
#include <string.h>
struct book {
  int pages;
  char title[20];
};
int main(void) {
  struct book all[3] = {{10, ""}, {20, ""}, {30, ""}}, *p = 0;
  for (int i = 0; i < 3; i++)
    if (all[i].pages == 20)
      p = &all[i];
  if (p)
    strcpy(p->title, "The Castle");
  return all[1].title[0] != 'T';
}
