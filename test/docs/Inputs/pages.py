"""Tells pages that do not begin with "You get", and links that lead nowhere.

usage: pages.py FILE.md...
"""
import pathlib
import re
import sys


def anchors(page):
    return {re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
            for title in re.findall(r"^#+ (.*)", page.read_text(), re.M)}


faults = []
for page in map(pathlib.Path, sys.argv[1:]):
    text = page.read_text()
    if page.name != "README.md" and not text.split("\n\n")[1].startswith("You get"):
        faults.append(f"{page}: it does not begin with what one gets")
    prose = re.sub(r"^    .*|`[^`\n]*`", "", text, flags=re.M)
    for file, anchor in re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", prose):
        target = page.parent / file if file else page
        if not target.exists() or (anchor and anchor not in anchors(target)):
            faults.append(f"{page}: {file}#{anchor} leads nowhere")
sys.exit("\n".join(faults) or None)
