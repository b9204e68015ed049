#!/usr/bin/env python3
"""Checks the functions of a file with the engine `preconditions`, and compares each result with the comment before it:

    // proved[: COND; COND]      proved under exactly these preconditions
    // assuming: TEXT            proved under an assumption that contains TEXT
    // correct                   proved, assuming at most what is assumed of every undefined function
    // found: TEXT               a confirmed violation whose message contains TEXT
    // open[: TEXT]              undecided
    // wrong                     has a bug, and must not be proved

usage: expect.py TRANSVER FILE.c DIRECTORY [OPTION]...
"""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys

transver, file, folder, *words = sys.argv[1:]
shutil.rmtree(folder, ignore_errors=True)
os.makedirs(folder)
subprocess.run([transver, "check", "--functions", "--engine", "preconditions", "--preconditions", "any",
                "--timelimit", "10m", "-j", "1",
                "--json", f"{folder}/all.json", file, *words], env={**os.environ, "XDG_CACHE_HOME": folder})
answers = {answer["line"]: answer for answer in json.loads(pathlib.Path(folder, "all.json").read_text())}
compared = failed = 0
for number, line in enumerate(pathlib.Path(file).read_text().splitlines(), 1):
    if not (wanted := re.fullmatch(r"// (proved|assuming|correct|found|open|wrong)(?:: (.*))?", line)):
        continue
    answer = answers[min(at for at in answers if at > number)]
    verdict, what, text = answer["verdict"], answer.get("what", ""), wanted[2] or ""
    assumed = re.findall(r"assuming that (?![^;]* nothing that is still used)[^;]*", answer.get("assumes", ""))
    compared += 1
    if "has failed" in what or not {"proved": verdict == "proved" and answer.get("preconditions", "") == text,
                                    "assuming": verdict == "proved" and any(text in each for each in assumed),
                                    "correct": verdict == "proved" and not assumed,
                                    "found": verdict == "violated" and text in what,
                                    "open": verdict == "unknown" and text in what,
                                    "wrong": verdict != "proved"}[wanted[1]]:
        failed += 1
        print(f"{file}:{number}: error: not as expected: {answer}")
sys.exit(failed > 0 or not compared)
