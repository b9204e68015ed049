"""lit's ShTest format, which skips the tests that have a line `SLOW: why` if TRANSVER_QUICK is set.

Each test starts with an empty cache directory of its own.
"""

import os
import re
import tempfile

import lit.formats
import lit.Test


class ShTest(lit.formats.ShTest):
    def execute(self, test, litConfig):
        if os.environ.get("TRANSVER_QUICK"):
            with open(test.getSourcePath(), errors="replace") as file:
                if re.search(r"^(# |// )?SLOW: \S", file.read(), re.M):
                    return lit.Test.Result(lit.Test.EXCLUDED, "slow\n")
        with tempfile.TemporaryDirectory() as cache:
            test.config.environment["XDG_CACHE_HOME"] = cache
            return super().execute(test, litConfig)
