"""Reports broken links, pages that do not open with a summary, and sessions (session.py) that no test runs.

The first paragraph after a page's title must begin with "This " ("This guide shows how to ...",
"This page describes ..."). README.md files are exempt.

usage: pages.py FILE.md...
"""
import pathlib
import re
import sys


def anchors(page):
    return {re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
            for title in re.findall(r"^#+ (.*)", page.read_text(), re.M)}


faults = []
tests = "".join(test.read_text() for test in pathlib.Path(__file__).parents[1].glob("*.test"))
for page in map(pathlib.Path, sys.argv[1:]):
    text = page.read_text()
    if page.name != "README.md" and not text.split("\n\n")[1].startswith("This "):
        faults.append(f"{page}: the first paragraph does not begin with 'This '")
    faults += [f"{page}: no test runs the session {name}" for name in re.findall(r"^<!-- session: (\S+) -->", text, re.M)
               if f"{page.name}#{name} " not in tests]
    prose = re.sub(r"^    .*|`[^`\n]*`", "", text, flags=re.M)
    for file, anchor in re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", prose):
        target = page.parent / file if file else page
        if not target.exists() or (anchor and anchor not in anchors(target)):
            faults.append(f"{page}: broken link {file}#{anchor}")
sys.exit("\n".join(faults) or None)
