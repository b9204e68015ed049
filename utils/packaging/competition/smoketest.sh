#!/usr/bin/env bash
# Checks that TransVer works on this machine: it proves, fuzzes, replays and writes witnesses in both data models.

# SPDX-License-Identifier: Apache-2.0
set -euo pipefail
transver=$(dirname "$(readlink -f "$0")")/bin/transver
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >task.c <<'END'
extern unsigned char __VERIFIER_nondet_uchar(void);
int table[SIZE];
int main(void) { return table[__VERIFIER_nondet_uchar()] + (0x7fffffff - SIZE + 1 + __VERIFIER_nondet_uchar()); }
END

# usage: expect PATTERN ENGINE PROPERTY CLANG-FLAG...
expect() {
  rm -f witness.yml
  "$transver" check --timelimit 5m --engine "$2" --property "$3" --witness witness.yml task.c -- "${@:4}" >log 2>&1 || true
  if ! grep -q "$1" log || [[ ! -s witness.yml ]]; then
    cat log >&2
    echo "FAILED: ${*:2}; README.md lists the requirements" >&2
    exit 1
  fi
  echo "passed: ${*:2}"
}

"$transver" --version
expect '^proved' cbmc no-overflow -m64 -DSIZE=256
expect 'confirmed by running it' cbmc memory-safety -m64 -DSIZE=8
expect 'confirmed by running it' libfuzzer memory-safety -m32 -DSIZE=8
