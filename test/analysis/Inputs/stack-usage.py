"""Compares FRAME_SIZE() with -fstack-usage. usage: stack-usage.py BUILD DIRECTORY"""
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "tools"))
import harness

tools = harness.Tools(sys.argv[1])
for source in harness.c_files([pathlib.Path(sys.argv[2])])[::2]:
    harness.must([*tools.with_plugin("stack-overflow", "form=preprocessed", "output=out.c"), "-w", "-Dmain=entry", "-fstack-usage", "-c", source, "-o", "out.o"])
    output = pathlib.Path("out.c").read_text()
    for line in pathlib.Path("out.su").read_text().splitlines():
        place, real, _ = line.split("\t")
        assumed = re.search(rf"\b{place.split(':')[-1]} ?\([^()]*\)\s*{{.*?used\w* \+= \(?(\d+)", output, re.S)
        if source.name in place and int(assumed[1]) < int(real):
            sys.exit(f"{place}: {assumed[1]} bytes are assumed, but Clang uses {real}")
