"""lit's ShTest format, which can leave out tests that another run has.

If TRANSVER_QUICK is set, it skips those with a line `SLOW: why`. If TRANSVER_SHARD is K/N, it runs only the Kth of N shards of
the tests that run an engine. Each test starts with a cache directory of its own, which has only the parsed library models.
"""

import os
import re
import tempfile
import zlib

import lit.formats
import lit.Test


def in_other_shard(test):
    """Returns whether TRANSVER_SHARD leaves this test to another run. Its name determines its shard."""
    which, of = map(int, (os.environ.get("TRANSVER_SHARD") or "0/1").split("/"))
    return zlib.crc32("/".join(test.path_in_suite).encode()) % of != which % of


class ShTest(lit.formats.ShTest):
    def execute(self, test, litConfig):
        with open(test.getSourcePath(), errors="replace") as file:
            text = file.read()
        if os.environ.get("TRANSVER_QUICK") and re.search(r"^(# |// )?SLOW: \S", text, re.M):
            return lit.Test.Result(lit.Test.EXCLUDED, "slow\n")
        if re.search(r"%check|%chain|%transver check|REQUIRES:.*(cbmc|sandbox)", text) and in_other_shard(test):
            return lit.Test.Result(lit.Test.EXCLUDED, "in another shard\n")
        with tempfile.TemporaryDirectory() as cache:
            os.mkdir(os.path.join(cache, "transver"))
            os.symlink(test.config.oracles, os.path.join(cache, "transver", "models"))
            test.config.environment["XDG_CACHE_HOME"] = cache
            return super().execute(test, litConfig)
