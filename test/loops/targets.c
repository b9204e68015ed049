// A call through a pointer has the effects of the functions that can get into that pointer.
// RUN: %expect %s
struct state { unsigned left; };
typedef void handler(struct state *);
struct table { handler *quiet, *loud, *set; };
static void nothing(struct state *s) {}
static void resets(struct state *s) { s->left = 9; }
struct table fixed = {nothing, resets};
static void install(struct table *t, handler *h) { t->set = h; }
void setup(struct table *t) { install(t, t->loud); }

void quiet(struct table *t, struct state *s) { while (s->left--) t->quiet(s); } // holds-if: no callback
void loud(struct table *t, struct state *s) { while (s->left--) t->loud(s); } // unknown
void global(struct state *s) { while (s->left--) fixed.loud(s); } // unknown
void copied(struct table *t, struct state *s) { while (s->left--) t->set(s); } // unknown
void indirect(handler **h, struct state *s) { while (s->left--) (*h)(s); } // unknown

struct node { struct node *next; };
static void poison(void *block) { *(char *)block = 1; }
void (*free_hook)(void *) = poison;
void frees(struct node *p) { for (struct node *n; p; p = n) n = p->next, free_hook(p); } // holds-if: acyclic
__attribute__((weak)) int retries(void) { return 0; }
void replaceable(void) { while (retries()) {} } // unknown
