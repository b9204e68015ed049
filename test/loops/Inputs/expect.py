"""usage: expect.py JSON COMMAND...

Each loop of the checked files must have a comment `// VERDICT` or `// VERDICT: part of the message`, and vice versa.
"""
import json
import pathlib
import re
import subprocess
import sys

output, command = pathlib.Path(sys.argv[1]), sys.argv[2:]
at = command.index("--engine")
assert subprocess.run(command[:at] + ["--json", output] + command[at:], stdout=subprocess.DEVNULL).returncode in (0, 2)
actual = {(pathlib.Path(loop["file"]).name, loop["line"]): loop
          for function in json.loads(output.read_text()) for loop in function.get("loops", [])}
problems = [loop["text"] for loop in actual.values() if "has failed" in loop["text"]]
for file in (pathlib.Path(word) for word in command if word.endswith(".c")):
    for number, line in enumerate(file.read_text().splitlines(), 1):
        expected = re.search(r"// (holds-if|proved-if|proved|unknown|intended)(?:: (.*))?$", line)
        loop = actual.get((file.name, number))
        if (expected or loop) and not (expected and loop and loop["verdict"] == expected[1] and (expected[2] or "") in loop["text"]):
            problems.append(f"{file.name}:{number}: {line.strip()}\n  got: {loop and loop['text']}")
sys.exit("\n".join(problems) if problems else not actual)
