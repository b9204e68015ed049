// The size after a version string is that of a struct, not the length of the string.
// RUN: %fuzz %s > %t; test $? = 0 -o $? = 2
struct stream { int state; };

int streamInit2_(struct stream *s, const char *version, int stream_size) {
  if (!version || version[0] != '1' || stream_size != sizeof *s)
    return -1;
  return s->state = 0;
}
