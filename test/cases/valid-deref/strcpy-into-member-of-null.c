// case: a string is copied into a member through a null pointer
// property: valid-deref
// verdict: false
// explore: -fno-sanitize=null
#include <string.h>
struct book {
  int pages;
  char title[20];
};
static struct book *find(struct book *all, int n) {
  for (int i = 0; i < 3; i++)
    if (all[i].pages == n)
      return &all[i];
  return 0;
}
int main(void) {
  struct book all[3] = {{10, ""}, {20, ""}, {30, ""}};
  strcpy(find(all, 20)->title, "The Castle");
  struct book *other = find(all, 40);
  strcpy(other->title, "Amerika");
  return all[1].title[0] != 'T';
}
