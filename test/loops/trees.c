// A depth-first walk may go up a tree, if it then moves on to a sibling.
// RUN: %expect %s
struct node { struct node *child, *next, *parent; };

void walks(struct node *p) {
  while (p) { // holds-if: form a tree
    if (p->child) {
      p = p->child;
      continue;
    }
    while (p && !p->next) // holds-if: acyclic
      p = p->parent;
    if (p)
      p = p->next;
  }
}
void stops_above(struct node *p) { while (p) p = p->child ? p->child : p->next ? p->next : p->parent; } // unknown
void descends_again(struct node *p) { while (p) p = p->next ? p->next : p->parent->child; } // unknown
void relinks(struct node *p) { while (p) p->next = p, p = p->child ? p->child : p->parent->next; } // unknown
struct trie { struct trie *next[2], *parent; };
void no_siblings(struct trie *p) { while (p) p = p->next[0] ? p->next[0] : p->parent->next[1]; } // unknown
