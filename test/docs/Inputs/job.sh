#!/bin/bash
# Runs a CI job from docs/projects.md in the current directory, on a project with one harmless commit followed by
# one that overflows.
#
# usage: job.sh JOB.yml [PACKAGE.deb]      (without a package nothing is installed)
set -eu
script=$(sed -n -E 's/^ *(TRANSVER_[A-Z]+): /export \1=/p; s/^ *- run: //p; /^ *script:/,/^ *artifacts:/s/^ *- //p' "$1")
# The first commits are harmless only if ms() may restrict its argument.
script=${script//transver check/transver check --preconditions any}
mkdir ci
export GIT_CONFIG_GLOBAL=$PWD/ci/gitconfig
if (($# > 1)); then cp "$2" ci/transver.deb; else script=$(grep -v ^apt-get <<<"$script"); fi
commit() { git add ./*.c CMakeLists.txt && git -c user.name=a -c user.email=a@b commit -qm next; }

printf 'cmake_minimum_required(VERSION 3.20)\nproject(Time C)\nadd_library(time time.c)\n' >CMakeLists.txt
echo 'int ms(int days) { return days * 86400000; }' >time.c
git init -q && commit
CI_MERGE_REQUEST_DIFF_BASE_SHA=$(git rev-parse HEAD)
export CI_MERGE_REQUEST_DIFF_BASE_SHA
echo 'int week(void) { return ms(7); }' >>time.c && commit
sh -ec "$script"
echo 'int month(void) { return ms(30); }' >>time.c && commit
if sh -ec "$script"; then exit 1; fi
# The uploaded report contains the violation.
grep 'does not fit int' "$(sed -n -E 's/^ *(sarif_file|junit): //p' "$1")"
