# SPDX-License-Identifier: Apache-2.0
# Writes the commit of the directory SOURCE to the header OUTPUT, if it has changed.

set(COMMIT "$Format:%h$") # `git archive` fills this in.
if(EXISTS "${SOURCE}/.git")
  execute_process(COMMAND git -C "${SOURCE}" describe --always --dirty --exclude=*
    OUTPUT_VARIABLE COMMIT OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if(NOT COMMIT MATCHES "^[0-9a-f]")
  set(COMMIT unknown)
endif()
file(CONFIGURE OUTPUT "${OUTPUT}" CONTENT "#define TRANSVER_REVISION \"${COMMIT}\"\n")
