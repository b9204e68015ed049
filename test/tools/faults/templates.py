"""The grammar of generated programs.

Each file in grammar/ holds templates, which start with `//--- NAME [KEY=VALUE]...`. A template defines
`void test(long long a, long long b)`. Its other names at file scope start with `g_`, and `test` initializes the variables.

    {{x $ y $ z}}   a hole with three alternatives
    {{type}}        a hole with the alternatives of an entry of DOMAINS
    <<name>>        a random line of the rule that starts with `//--- <<name>>`; its first line must end the recursion
    PROBE(e)        a place where an error may be planted that depends on the integer e
    PAUSE(c)        delays this thread in an execution if c holds; provers do not see it
    INCREMENT(x)    x++, with a delay between its load and its store in an execution

Each seed expands the rules once. A variant then chooses an alternative for each hole. Templates do not say which variants
are faulty: executions decide that.
The keys are `sanitizer` (default: address), `provers` (default: those for sequential programs) and `hangs=yes`.
"""

import copy
import pathlib
import re

DOMAINS = {
    "type": ["signed char", "char", "unsigned char", "short", "unsigned short", "int", "unsigned", "long", "size_t",
             "long long", "unsigned long long"],
    "word": ["int", "unsigned", "long", "size_t"],
    "less": ["<", "<=", "!="],
    "more": [">", ">=", "!="],
    "compare": ["<", "<=", "==", "!=", ">=", ">"],
    "operator": ["+", "-", "*", "/", "%", ">>", "<<", "&", "|", "^"],
    "small": ["0", "1", "2", "3"],
    "size": ["3", "4", "5", "6"],
    "constant": ["-129", "-128", "-2", "-1", "0", "1", "1u", "2", "2u", "7", "31", "32", "127", "255", "256", "65535",
                 "2147483647", "4294967295u"],
}
HOLE = re.compile(r"\{\{(.*?)\}\}", re.S)
# Only the headers that a program needs are included, because each prover parses them several times.
HEADERS = {"stddef.h": "size_t|offsetof", "stdlib.h": r"alloc\(|free\(|qsort|bsearch|abs\(|atoi", "stdio.h": "printf",
           "string.h": r"\b(str(?!uct)|mem)[a-z]+", "pthread.h": "pthread_", "stdarg.h": "va_list"}


class Template:
    def __init__(self, name, keys, text, rules):
        self.name, self.text, self.rules, self.holes = name, text, rules, []
        self.sanitizer, self.may_hang = keys.get("sanitizer", "address"), "hangs" in keys
        self.provers = tuple(keys["provers"].split(",")) if "provers" in keys else None

    def derive(self, draw):
        """Returns a copy in which the rules are expanded. Only this has variants."""
        def expand(text, depth):
            choose = lambda lines: draw.choice(lines) if depth < 4 else lines[0]
            return re.sub(r"<<[a-z-]+>>", lambda name: expand(choose(self.rules[name[0]]), depth + 1), text)

        result = copy.copy(self)
        result.text = expand(self.text, 0)
        result.holes = [DOMAINS.get(hole) or [each.strip() for each in hole.split("$")] for hole in HOLE.findall(result.text)]
        assert all(len(hole) > 1 for hole in result.holes), f"{self.name} names an unknown domain"
        return result

    def choose(self, draw):
        return tuple(draw.randrange(len(hole)) for hole in self.holes)

    def neighbors(self, variant, draw):
        """Returns variants that differ in one hole: by one step in each direction, and by a random distance."""
        return [variant[:index] + (other,) + variant[index + 1:]
                for index, (hole, own) in enumerate(zip(self.holes, variant))
                for other in sorted({(own + step) % len(hole) for step in (-1, 1, draw.randrange(len(hole)))} - {own})]

    def render(self, variant):
        chosen = (hole[index] for hole, index in zip(self.holes, variant))
        text = HOLE.sub(lambda _: next(chosen), self.text)
        return "".join(f"#include <{name}>\n" for name, uses in HEADERS.items() if re.search(uses, text)) + text


def load():
    found, rules = [], {}
    for path in sorted(pathlib.Path(__file__).with_name("grammar").glob("*.txt")):
        for part in path.read_text(encoding="utf-8").split("//--- ")[1:]:
            heading, text = part.split("\n", 1)
            name, *keys = heading.split()
            if name.startswith("<<"):
                rules[name] = text.splitlines()
            else:
                found.append(Template(f"{path.stem}/{name}", dict(key.split("=") for key in keys), text, rules))
    return found
