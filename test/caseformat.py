"""A lit format for cases, which are C programs with a known verdict.

A case starts with `// key: value` lines:
  property, automaton or condition   what to check; the last two name a file next to the case
  verdict                            true or false
  model                              LP64 or ILP32 (optional)
  flags                              options for `transver transform` (optional)
  explore                            environment variables for utils/runtime/explore/explore.c (optional)

The transformed program is built with undefined-behavior traps and executed for every sequence of
__VERIFIER_nondet_* values. The case passes if that gives the expected verdict. A case with a condition must give it
with the reducers `product` and `ghost`, and `false` with `identity`, because every such case can reach the error.

TRANSVER_SHARD=K/N in the environment runs only the Kth of N shards. A case's name determines its shard.
"""

import os
import re
import subprocess

import lit.formats
import lit.Test
import slowformat


def header(path):
    keys = {}
    with open(path, errors="replace") as file:
        for line in file:
            found = re.match(r"// ([a-z]+): *(.*)", line)
            if not found:
                break
            keys[found[1]] = found[2].strip()
    return keys


class CaseTest(lit.formats.FileBasedTest):
    def execute(self, test, litConfig):
        path = test.getSourcePath()
        config = test.config
        if slowformat.in_other_shard(test):
            return lit.Test.Result(lit.Test.EXCLUDED, "in another shard\n")
        keys = header(path)
        missing = [key for key in ("verdict",) if key not in keys]
        if not ("property" in keys or "automaton" in keys or "condition" in keys):
            missing.append("property")
        if missing:
            return lit.Test.Result(lit.Test.UNRESOLVED, "no `// %s:` in the header\n" % missing[0])
        narrow = ["-m32"] if keys.get("model") == "ILP32" else []
        if narrow and "m32" not in config.available_features:
            return lit.Test.Result(lit.Test.UNSUPPORTED, "no 32-bit C library here\n")

        output = test.getTempDir() if hasattr(test, "getTempDir") else os.path.dirname(test.getExecPath())
        os.makedirs(output, exist_ok=True)
        output = os.path.join(output, os.path.basename(path) + ".transformed.c")
        if os.path.exists(output):
            os.remove(output)
        if "condition" in keys:
            return self.reduce(config, path, keys, narrow, output)
        if "automaton" in keys:
            what = ["--automaton", os.path.join(os.path.dirname(path), keys["automaton"])]
        else:
            what = ["--property", keys["property"]]
        transform = [config.transver, "transform", *what, *keys.get("flags", "").split(), path, "-o", output]
        commands = [transform + (["--", *narrow] if narrow else []),
                    self.explore(config, keys, narrow, keys["verdict"], output)]
        if keys.get("property") in ("no-overflow", "unsigned-overflow") and "--form" not in keys.get("flags", ""):
            # The two forms test for overflow in different ways.
            commands += [[*transform[:2], "--form=preprocessed", *commands[0][2:]], commands[1]]
        return self.run(config, commands)

    def explore(self, config, keys, narrow, verdict, output):
        return [os.path.join(config.test_source_root, "Inputs", "explore"), "--expect", verdict,
                *narrow, *keys.get("explore", "").split(), output]

    def reduce(self, config, path, keys, narrow, output):
        commands = []
        for reducer in ("product", "ghost", "identity"):
            made = output + "." + reducer + ".c"
            commands.append([config.transver, "reduce", "--condition",
                             os.path.join(os.path.dirname(path), keys["condition"]), "--reducer", reducer,
                             *keys.get("flags", "").split(), path, "-o", made] + (["--", *narrow] if narrow else []))
            verdict = "false" if reducer == "identity" else keys["verdict"]
            commands.append(self.explore(config, keys, narrow, verdict, made))
        return self.run(config, commands)

    def run(self, config, commands):
        log = ""
        for command in commands:
            log += "$ " + " ".join(command) + "\n"
            try:
                ran = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL,
                                     env=dict(os.environ, CC=config.clang, TRANSVER_CLANG=config.clang,
                                              EXPLORE_CACHE=config.oracles, TRANSVER_VERIFY="yes"),
                                     timeout=1800, text=True, errors="replace")
            except subprocess.TimeoutExpired:
                return lit.Test.Result(lit.Test.FAIL, log + "timed out\n")
            log += ran.stdout
            if ran.returncode or "cannot keep the source text" in ran.stdout:
                return lit.Test.Result(lit.Test.FAIL, log + "exit status %d\n" % ran.returncode)
        return lit.Test.Result(lit.Test.PASS, log)
