"""Compares what TransVer reads from a compilation database with what the command preprocesses.

usage: commands.py TRANSVER CLANG ROUNDS
"""

import json
import random
import re
import shlex
import subprocess
import sys
from pathlib import Path

transver, clang, rounds = sys.argv[1], sys.argv[2], int(sys.argv[-1])
root = Path.cwd()
for folder in ("src", "real/out/a", "real/out/b c", "real/up", "up"):
    (root / folder).mkdir(parents=True)
    (root / folder / "pick.h").write_text(f'#define PICK "{folder}"\n')
    # A directory that a command spells in two ways has no one name.
    if folder != "real/out/a":
        (root / folder / "named.h").write_text("__FILE__\n")
    (root / folder / "forced.h").write_text(f'#define FORCED "{folder}"\n')
(root / "forced.h").write_text('#define FORCED "in the directory of the run"\n')
(root / "link").symlink_to("real/out")
(root / "real/out/here.h").write_text('#define FORCED "here"\n')
(root / "real/out/flags.rsp").write_text("-Ia '-DA=\"from file\"'\n")
source = root / "src/unit.c"
source.write_text("""#define QUOTE(x) #x
#define TEXT(x) QUOTE(x)
#if __has_include(<pick.h>)
#include <pick.h>
#endif
const char *seen[] = {TEXT(PICK), TEXT(FORCED), TEXT(A), TEXT(B), TEXT(__STDC_VERSION__), TEXT(__CHAR_UNSIGNED__),
  __FILE__,
#if __has_include(<named.h>)
#include <named.h>
#endif
};
""")

rng = random.Random(1)


def option():
    folder = rng.choice(["a", "./b c", "../up", "./a/", str(root / "up")])
    macro = rng.choice("AB") + rng.choice(["", "=2", '="\\t"', "='x'", '="a b"', "=%d"])
    return rng.choice([
        [f"-I{folder}"], ["-I", folder], ["-isystem", folder], [f"-idirafter{folder}"], [f"-Wp,-I{folder}"],
        [f"--include-directory={folder}"], ["-Xpreprocessor", f"-I{folder}"], ["-iprefix", "./", "-iwithprefix", "a"],
        [f"-D{macro}"], ["-D", macro], [f"-Wp,-D{macro}"], [f"--define-macro={macro}"], ["-UA"], ["-Wp,-UB"],
        ["-include", "here.h"], ["-imacros", "../up/forced.h"], ["-Ia", "-include", "forced.h"], ["-Wp,-include,here.h"],
        ["@flags.rsp"], ["-std=c99"], ["--std=gnu11"], ["-funsigned-char"], ["-O2"], ["-xc"], ["-Wp,-MD,unit.d"],
        ["-MD", "-MF", "unit.d"], ["-fmacro-prefix-map=../../=top/"],
    ])  # fmt: skip


def seen(text):
    return re.sub(r"\s+", " ", re.search(r"seen\[\] = \{.*?\};", text, re.S)[0]).replace("{ ", "{").replace(" }", "}")


for _ in range(rounds):
    compiler = rng.choice(["gcc", clang])
    flags = [word for _ in range(rng.randrange(1, 6)) for word in option()]
    directory = root / rng.choice(["link", "real/out"])
    file = rng.choice([str(source), "../../src/unit.c"])
    real = subprocess.run([compiler, "-w", *flags, "-E", "-P", file], cwd=directory, capture_output=True, text=True, check=True)
    words = [compiler, *flags, "-c", "-o", "unit.o", file]
    entry = rng.choice([{"arguments": words}, {"command": shlex.join(words)}])
    Path("compile_commands.json").write_text(json.dumps([{"directory": str(directory), "file": file, **entry}]))
    named = rng.choice([source, "src/unit.c"])
    ours = subprocess.run(
        [transver, "transform", "--property=no-overflow", "--form=preprocessed", "--line-markers=no", "-p", ".", named, "-o", "-"],
        capture_output=True, text=True, check=False,
    )  # fmt: skip
    if ours.returncode or seen(ours.stdout) != seen(real.stdout):
        sys.exit(f"{directory}: {shlex.join(words)}\n{real.stdout}\n{ours.stdout}\n{ours.stderr}")
