// case: The getline of Kernighan and Ritchie is not POSIX getline.
// property: valid-free
// verdict: true
extern void *malloc(__SIZE_TYPE__), free(void *);
static int getline(char *line, int room) { return room > 0 ? line[0] = 0 : 0; }
int main(void) {
  char line[8] = "text";
  free(malloc(1));
  return getline(line, sizeof line);
}
