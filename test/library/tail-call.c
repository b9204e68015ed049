// A stack overflow is only a warning if the project's own optimization removes it.
// RUN: %open %fuzz %s -- -O2 | grep 'warning: stack overflow, but not with'

static const char *after_letters(const char *at) {
  if (*at < 'a' || *at > 'z')
    return at;
  return after_letters(at + 1);
}

int is_word(const char *text) { return !*after_letters(text); }
