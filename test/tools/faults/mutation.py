"""Textual changes of existing C programs. A result that does not compile is discarded by the caller."""

import itertools
import re

SWAPS = {"<": "<=", ">": ">=", "<=": "<", ">=": ">", "==": "!=", "!=": "==", "&&": "||", "||": "&&",
         "+": "-", "-": "+", "++": "--", "--": "++", "+=": "*=", "/": "*", "%": "/", ">>": "<<"}
TYPES = {"int": "unsigned", "unsigned": "int", "long": "int", "short": "char", "size_t": "int", "int32_t": "int16_t",
         "uint32_t": "int32_t", "int16_t": "int8_t", "uint16_t": "uint8_t", "int8_t": "uint8_t", "uint8_t": "int8_t"}
NOT_CODE = re.compile(r'/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\\])*"|\'(?:\\.|[^\'\\])*\'|^[ \t]*#[^\n]*', re.S | re.M)
NUMBER = r"(?<![\w.])(0|[1-9]\d*)(?![\w.])"
INDEX = r"\[([^\[\]\n]+)\]"
FREE = r"\b(free\s*\([^;]*\));"
# Name -> (pattern, replacement for its first group). A replacement is a format or a dictionary.
OPERATORS = {
    "operator": (r"([-+<>=!&|/%]+)", SWAPS),
    "bound": (r"(?:for|while)\s*\([^<>\n]*[^-<>]([<>])[^=<>]", SWAPS),
    "type": (r"[(;{]\s*(\w+) +\w+ *[=;,]", TYPES),
    "larger": (NUMBER, "({0} + 1)"),
    "smaller": (NUMBER, "({0} - 1)"),
    "next-index": (INDEX, "({0}) + 1"),
    "previous-index": (INDEX, "({0}) - 1"),
    "extreme": (r"[-+*/%=<>,(] *" + NUMBER, "2147483647"),
    "divisor": (r"[/%] *(\w+)\b(?![(\[.-])", "({0} - 1)"),
    "size": (r"alloc\s*\([^;]*(\));", " - 1)"),
    "no-statement": (r"^\s*([\w*(][^;{}\s]*\s*(?:[-+]?=|\(|\+\+|--)[^;{}\n]*);\s*$", ""),
    "no-initializer": (r"\b(?:int|long|char|size_t|unsigned|double|float)[ *]+\w+(?:\[\w+\])?(\s*=[^;,\n]+)[;,]", ""),
    "no-guard": (r"\bif\s*(\()", "(0 && "),
    "no-free": (FREE, ""),
    "free-twice": (FREE, "{0}, {0}"),
}
# An assignment of a variable on a line of its own, and a declaration in a function.
ASSIGNMENT = r"^[ \t]+(?:\+\+|--)?([A-Za-z_]\w*) *(?:(?:[-+*/%&|^]|<<|>>)?=[^=;{}\n][^;{}\n]*|\+\+|--);[ \t]*$"
DECLARATION = r"^[ \t]+(?:(?:unsigned|char|short|int|long|size_t|u?int\d+_t) +)+(\w+) *=[^;{}\n]*;[ \t]*$"


def code_of(text):
    """Returns the text with blanks in place of comments, literals and directives."""
    return NOT_CODE.sub(lambda match: re.sub(r"[^\n]", " ", match[0]), text)


def with_probes(text):
    """Returns the text with `PROBE(variable)` after assignments and declarations."""
    code = code_of(text)
    places = [(code.rindex(";", 0, match.end()), f"{separator} PROBE({match[1]})")
              for pattern, separator in ((ASSIGNMENT, ","), (DECLARATION, ";"))
              for match in re.finditer(pattern, code, re.M)
              if code.count("{", 0, match.start()) > code.count("}", 0, match.start())]
    for at, probe in sorted(places, reverse=True):
        text = text[:at] + probe + text[at:]
    return text


def mutants(text, draw):
    """Yields mutants in random order, taking the operators in turn."""
    code = code_of(text)
    groups = []
    for pattern, new in OPERATORS.values():
        places = [(new, *match.span(1)) for match in re.finditer(pattern, code, re.M)
                  if isinstance(new, str) or match[1] in new]
        groups.append(draw.sample(places, len(places)))
    draw.shuffle(groups)
    for new, begin, end in filter(None, itertools.chain(*itertools.zip_longest(*groups))):
        old = text[begin:end]
        yield text[:begin] + (new.format(old) if isinstance(new, str) else new[old]) + text[end:]
