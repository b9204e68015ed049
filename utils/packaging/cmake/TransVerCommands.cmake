# SPDX-License-Identifier: Apache-2.0
# Writes the entries of the compilation database INPUT that belong to TARGET to OUTPUT, if they have changed.
# Several targets may compile one file, each with its own flags.

cmake_policy(VERSION 3.20)
file(READ ${INPUT} rest)
set(entries "")
while(TRUE)
  # CMake writes the braces of each entry at the start of a line. string(JSON) would parse the whole file for each.
  string(FIND "${rest}" "CMakeFiles/${TARGET}.dir/" at)
  if(at EQUAL -1)
    break()
  endif()
  string(SUBSTRING "${rest}" 0 ${at} before)
  string(FIND "${before}" "\n{" begin REVERSE)
  string(SUBSTRING "${rest}" ${begin} -1 rest)
  string(FIND "${rest}" "\n}" end)
  string(SUBSTRING "${rest}" 0 ${end} entry)
  string(SUBSTRING "${rest}" ${end} -1 rest)
  string(APPEND entries "${comma}${entry}\n}")
  set(comma ,)
endwhile()
file(CONFIGURE OUTPUT ${OUTPUT} CONTENT "[@entries@\n]\n" @ONLY)
