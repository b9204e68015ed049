"""lit's ShTest format, which skips the tests that have a line `SLOW: why` if TRANSVER_QUICK is set."""

import os
import re

import lit.formats
import lit.Test


class ShTest(lit.formats.ShTest):
    def execute(self, test, litConfig):
        if os.environ.get("TRANSVER_QUICK"):
            with open(test.getSourcePath(), errors="replace") as file:
                if re.search(r"^(# |// )?SLOW: \S", file.read(), re.M):
                    return lit.Test.Result(lit.Test.EXCLUDED, "slow\n")
        return super().execute(test, litConfig)
