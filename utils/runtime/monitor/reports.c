/* SPDX-License-Identifier: Apache-2.0 */
#include "reports.h"
#include <stdarg.h>
#include <string.h>
#include <unistd.h>

/* A program may replace __transver_violation() and reach_error(), so their parameters are fixed.
 * These variables are their further arguments. */
static __thread struct violation announced, current;

struct slice {
  const char *text;
  int length;
};
static struct slice up_to(const char *text, const char *delimiter) {
  const char *end = strstr(text, delimiter);
  return (struct slice){text, (int)(end ? (size_t)(end - text) : strlen(text))};
}
static struct slice location_of(const char *where) { return up_to(where, ": "); }
static struct slice property_of(const char *where) {
  where += location_of(where).length;
  return up_to(*where ? where + 2 : where, ": ");
}

static struct suppression {
  struct suppression *next;
  const char *property, *pattern;
  int has_matched;
} *suppressions;

int has_suppressions(void) { return suppressions != 0; }

void read_suppressions(const char *name) {
  FILE *file = open_for(name, "r");
  for (char line[4096]; fscanf(file, " %4095[^\r\n]", line) == 1;) {
    char *text = line + (strncmp(line, "\xEF\xBB\xBF", 3) ? 0 : 3), *end = line + strlen(line);
    text += strspn(text, " \t");
    while (end > text && strchr(" \t", end[-1]))
      *--end = 0;
    errno = 0;
    if ((unsigned char)*text >= 0xFE)
      option_error("expected UTF-8, but there is the byte order mark of UTF-16 in", name);
    if (!*text || *text == '#')
      continue;
    const char *colon = strchr(text, ':');
    if (!colon || colon == text || !colon[1])
      option_error("expected a suppression PROPERTY:PATTERN, got", text);
    const char *pattern = colon + 1 + strspn(colon + 1, " \t");
    struct suppression *rule = allocate(sizeof *rule);
    *rule = (struct suppression){suppressions, copy_text(text, strcspn(text, ": \t")),
                                 copy_text(pattern, end - pattern), 0};
    suppressions = rule;
  }
  fclose(file);
}

/* Returns whether all of NAME matches PATTERN, in which `*` stands for any text. */
static int matches(const char *pattern, struct slice name) {
  if (*pattern == '*' && matches(pattern + 1, name))
    return 1;
  if (!name.length)
    return !*pattern;
  return (*pattern == '*' || *pattern == *name.text) &&
         matches(pattern + (*pattern != '*'), (struct slice){name.text + 1, name.length - 1});
}

/* Like matches(), but PATTERN may omit leading directories, and the line or column. */
static int matches_name(const char *pattern, const char *name) {
  const int length = location_of(name).length;
  for (int begin = 0; begin < length; begin++)
    if (begin == 0 || name[begin - 1] == '/')
      for (int end = begin + 1; end <= length; end++)
        if ((end == length || name[end] == ':') &&
            matches(pattern, (struct slice){name + begin, end - begin}))
          return 1;
  return 0;
}

int is_suppressed(const struct stack *stack) {
  for (struct suppression *rule = suppressions; rule && stack; rule = rule->next) {
    if (!matches(rule->property, property_of(stack->where)))
      continue;
    if (matches_name(rule->pattern, stack->where))
      return rule->has_matched = 1;
    symbolize(stack);
    for (unsigned i = 0; i < stack->count; i++) {
      const struct symbol *symbol = symbol_at(stack->addresses[i]);
      for (const struct frame *frame = symbol->frames; frame; frame = frame->caller)
        if (!is_generated(frame) && (matches_name(rule->pattern, frame->function) ||
                                     matches_name(rule->pattern, frame->location) ||
                                     matches_name(rule->pattern, symbol->module)))
          return rule->has_matched = 1;
    }
  }
  return 0;
}

static const struct stack *stack_of(const struct violation *violation) {
  return violation->stack ? violation->stack
                          : record_stack(violation->where, violation->caller, MAX_FRAMES);
}

/* Marks the suppressed findings of VIOLATION, and returns whether others remain. */
static int apply_suppressions(const struct violation *violation) {
  if (!suppressions || !violation->findings)
    return 1;
  if (is_suppressed(stack_of(violation)))
    return 0;
  int remains = 0;
  for (struct finding *finding = violation->findings; finding; finding = finding->next)
    if (is_suppressed(finding->origin))
      finding->count = 0;
    else
      remains = 1;
  return remains;
}

char report_text[1 << 17];
size_t report_length;
void append(const char *format, ...) {
  va_list values;
  va_start(values, format);
  vsnprintf(report_text + report_length, sizeof report_text - report_length, format, values);
  va_end(values);
  report_length += strlen(report_text + report_length);
}
static void append_slice(struct slice slice) { append("%.*s", slice.length, slice.text); }

const char *append_stack(const struct stack *stack) {
  const char *innermost = "";
  unsigned number = 0;
  symbolize(stack);
  for (unsigned i = 0; i < stack->count; i++) {
    const struct symbol *symbol = symbol_at(stack->addresses[i]);
    for (const struct frame *frame = symbol->frames; frame; frame = frame->caller) {
      if (is_generated(frame))
        continue;
      if (number == 0)
        innermost = frame->function;
      append("    #%u 0x%lx%s%s ", number++, (unsigned long)symbol->address,
             *frame->function ? " in " : "", frame->function);
      /* Instrumentation preserves lines, but shifts columns. */
      const char *column = strrchr(frame->location, ':');
      if (column && !strstr(frame->location, ":0:0"))
        append("%.*s\n", (int)(column - frame->location), frame->location);
      else
        append("(%s+0x%lx)\n", symbol->module, (unsigned long)symbol->offset);
      if (strcmp(frame->function, "main") == 0)
        return innermost;
    }
  }
  return innermost;
}

/* Returns the replacement for the placeholder NAME (docs/automata.md, "Messages"). */
static struct slice expand(struct slice name, const char *where, const struct finding *finding) {
  if (*name.text == '@') {
    const int is_key = matches(finding->key, (struct slice){name.text + 1, name.length - 1});
    const struct stack *stack = is_key || !finding->change ? finding->origin : finding->change;
    return location_of(stack ? stack->where : "an earlier location");
  }
  if (matches("$location", name) || matches("$line", name))
    return location_of(where);
  const struct slice property = property_of(where);
  if (matches("$rawstatement", name) && property.text[property.length])
    return up_to(property.text + property.length + 2, "\n");
  while (*(where += strlen(where) + 1))
    if (strncmp(where, name.text, name.length) == 0 && where[name.length] == '=')
      return up_to(where + name.length + 1, "\n");
  return name;
}

static void append_message(const char *where, const struct finding *finding) {
  static const char word[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";
  append("==%d==ERROR: TransVer: ", (int)getpid());
  for (const char *at = finding->message; *at;) {
    const struct slice part = {at, 1 + (strchr("$@", *at) ? (int)strspn(at + 1, word) : 0)};
    append_slice(part.length > 1 ? expand(part, where, finding) : part);
    at += part.length;
  }
  if (finding->count > 1)
    append(" (%lu times)", finding->count);
  append("\n");
}

int print_monitor_report(void) {
  enum { MAX_FINDINGS = 20 };
  const struct violation violation = current;
  if (!violation.findings || settings.is_brief)
    return 0;
  /* The functions called below may be instrumented. */
  current.findings = 0;
  lock();
  report_length = 0;
  append("%s\n", violation.where);
  /* The summary names the operation or, for a check at exit, the first object's origin. */
  const struct stack *summary = stack_of(&violation);
  const struct slice property = property_of(violation.where);
  const int has_operation = property.text[property.length] != 0;
  const char *function = "";
  unsigned count = 0;
  for (const struct finding *finding = violation.findings; finding; finding = finding->next) {
    if (!finding->count || count++ >= MAX_FINDINGS)
      continue;
    append_message(violation.where, finding);
    if (count == 1 && (has_operation || !finding->origin))
      function = append_stack(summary);
    if (finding->change)
      append("  last changed at %.*s\n", location_of(finding->change->where).length,
             finding->change->where);
    if (!finding->origin)
      continue;
    append("  tracked since %.*s\n", location_of(finding->origin->where).length,
           finding->origin->where);
    const char *creator = append_stack(finding->origin);
    if (count == 1 && !has_operation)
      summary = finding->origin, function = creator;
  }
  if (count > MAX_FINDINGS)
    append("  and %u more\n", count - MAX_FINDINGS);
  if (violation.details)
    append("%s", violation.details);
  /* A correct program must stay silent, so only a report can point to a mistyped rule. */
  static int has_listed;
  for (const struct suppression *rule = has_listed ? 0 : suppressions; rule; rule = rule->next)
    if (!rule->has_matched)
      append("  note: the suppression '%s:%s' has matched nothing\n", rule->property,
             rule->pattern);
  has_listed = 1;
  append("SUMMARY: TransVer: %.*s %.*s%s%s", property.length, property.text,
         location_of(summary->where).length, summary->where, *function ? " in " : "", function);
  __transver_tell(report_text);
  unlock();
  return 1;
}

API void __transver_violation(const char *where) {
  const int error = errno;
  const struct violation violation = announced;
  announced.findings = 0;
  lock();
  read_options();
  const int is_reported = apply_suppressions(&violation);
  unlock();
  if (is_reported) {
    current = violation;
    __transver_where = where;
    reach_error();
    current.findings = 0;
  }
  errno = error;
}

void raise_violation(struct violation violation) {
  announced = violation;
  __transver_violation(violation.where);
  announced.findings = 0;
}

/* Reports that a check of a deterministic automaton has failed. */
API void __transver_fails(const char *where, const char *message) {
  struct finding finding = {0, message, "", 0, 0, 1};
  raise_violation((struct violation){where, __builtin_return_address(0), &finding, 0, 0});
}
