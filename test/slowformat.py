"""lit's format for RUN lines, without the tests that have a line `MARK: why`, for the marks in TRANSVER_WITHOUT (a|b)."""

import os
import re

import lit.formats
import lit.Test


class ShTest(lit.formats.ShTest):
    def execute(self, test, litConfig):
        marks = os.environ.get("TRANSVER_WITHOUT")
        if marks:
            with open(test.getSourcePath(), errors="replace") as file:
                if re.search(rf"^(# |// )?({marks}): \S", file.read(), re.M):
                    return lit.Test.Result(lit.Test.EXCLUDED, "slow\n")
        return super().execute(test, litConfig)
