/* What a text of one round begins with (Speech.cpp). For a search the rest is in
   utils/runtime/rounds-*.h. */
#define WIDE long long
#define TYPE unsigned long
#define ANY __transver_any_ulong
#define INPUT __VERIFIER_nondet_ulong
extern TYPE INPUT(void);

/*- wide: holds any term, and small sums of them. */
typedef WIDE __transver_wide;

/*- any: one for each type. */
static TYPE ANY(void) { return INPUT(); }

/*- pointer */
static void *__transver_any_pointer(void) { return (void *)__transver_any_ulong(); }
