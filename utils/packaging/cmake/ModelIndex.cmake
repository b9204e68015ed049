# SPDX-License-Identifier: Apache-2.0
# Generates OUTPUT, with a line `FILE: NAME...` for each of OBJECTS that lists its external definitions according to NM.

set(TEXT "")
foreach(OBJECT IN LISTS OBJECTS)
  execute_process(COMMAND ${NM} --defined-only -g -P ${OBJECT} OUTPUT_VARIABLE SYMBOLS COMMAND_ERROR_IS_FATAL ANY)
  get_filename_component(FILE ${OBJECT} NAME)
  string(REGEX REPLACE "\\.(o|obj)$" "" FILE ${FILE})
  string(REGEX REPLACE " [^\n]*" "" SYMBOLS "${SYMBOLS}")
  string(REPLACE "\n" " " SYMBOLS "${SYMBOLS}")
  string(APPEND TEXT "${FILE}: ${SYMBOLS}\n")
endforeach()
file(WRITE ${OUTPUT} "${TEXT}")
