# SPDX-License-Identifier: Apache-2.0
# libtransver_rt supplies the inputs of an instrumented program and reports violations. Instrumented objects
# have weak fallbacks, so they also link without it.

# The monitor is one object, so that its locks and allocations are inlined. Its constructors run in this order.
set(MONITOR_SOURCES monitor stacks standard-error reports configurations hang-reports sanitizers stack-limit leaks)
list(TRANSFORM MONITOR_SOURCES REPLACE ".+" "monitor/\\0.c")
add_library(transver_rt STATIC replay/transver_rt.c ${MONITOR_SOURCES} replay/explain.c replay/files.c)
set_source_files_properties(replay/transver_rt.c ${MONITOR_SOURCES} PROPERTIES UNITY_GROUP monitor)
target_compile_definitions(transver_rt PRIVATE _GNU_SOURCE TRANSVER_MONITOR
  TRANSVER_SYMBOLIZER="${LLVM_TOOLS_BINARY_DIR}/llvm-symbolizer")
set_target_properties(transver_rt PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP
  ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib C_STANDARD 11 C_EXTENSIONS ON)
install(TARGETS transver_rt ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})

# Most verification tasks are 32-bit programs. Without this library, each replay compiles its sources.
include(CheckIncludeFile)
check_include_file(errno.h TRANSVER_HAS_M32 -m32)
if(TRANSVER_HAS_M32)
  add_library(transver_rt32 STATIC replay/transver_rt.c replay/explain.c replay/files.c)
  target_compile_options(transver_rt32 PRIVATE -m32 -O0 -w)
  set_target_properties(transver_rt32 PROPERTIES
    ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib C_STANDARD 11 C_EXTENSIONS ON)
  install(TARGETS transver_rt32 ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
endif()

# The hang detector's runtime. A loop calls it without saving the vector registers.
function(add_hang_runtime NAME)
  add_library(${NAME} STATIC hangs/loops.c hangs/probe.c hangs/recursion.c)
  target_compile_definitions(${NAME} PRIVATE _GNU_SOURCE)
  target_compile_options(${NAME} PRIVATE -O2 -mgeneral-regs-only -fno-builtin -fno-lto -fexceptions -fvisibility=hidden ${ARGN})
  set_target_properties(${NAME} PROPERTIES ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
  install(TARGETS ${NAME} ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
  add_dependencies(hang-runtime ${NAME})
endfunction()
if(TRANSVER_HAS_HANG_DETECTOR)
  add_library(hang-runtime MODULE hangs/attach.c)
  set_target_properties(hang-runtime PROPERTIES OUTPUT_NAME transver_hangs)
  target_link_libraries(hang-runtime PRIVATE -Wl,--whole-archive transver_hangs transver_rt -Wl,--no-whole-archive)
  install(TARGETS hang-runtime LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR})
  add_hang_runtime(transver_hangs)
  if(TRANSVER_HAS_M32)
    add_hang_runtime(transver_hangs32 -m32)
  endif()
endif()

# The fuzzer of single programs. The driver compiles fuzz.c for each of them, and the rest too if a library is missing.
file(GLOB FUZZER_CORE CONFIGURE_DEPENDS fuzz/core/*.c)
file(GLOB FUZZER_MODULES CONFIGURE_DEPENDS fuzz/program/*.c)
list(FILTER FUZZER_MODULES EXCLUDE REGEX "/fuzz[.]c$")
function(add_fuzzer_runtime NAME)
  add_library(${NAME} STATIC ${FUZZER_CORE} ${FUZZER_MODULES})
  target_compile_definitions(${NAME} PRIVATE _GNU_SOURCE)
  target_compile_options(${NAME} PRIVATE -O2 -fno-builtin -fno-lto -fno-omit-frame-pointer -U_FORTIFY_SOURCE
    -U_FILE_OFFSET_BITS ${ARGN})
  set_target_properties(${NAME} PROPERTIES ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
  install(TARGETS ${NAME} ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
endfunction()
add_fuzzer_runtime(transver_fuzz)
if(TRANSVER_HAS_M32)
  add_fuzzer_runtime(transver_fuzz32 -m32)
endif()

# Runs generated harnesses under libFuzzer. It replaces malloc(), so it is linked as a whole. It reads the registers of
# a faulting thread, which depends on the processor.
if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|aarch64")
  file(GLOB LIBRARY_FUZZER CONFIGURE_DEPENDS fuzz/library/*.c)
  add_library(transver_supervisor STATIC ${LIBRARY_FUZZER} ${FUZZER_CORE})
  target_compile_options(transver_supervisor PRIVATE -O2 -fno-builtin -fno-omit-frame-pointer -U_FORTIFY_SOURCE)
  set_target_properties(transver_supervisor PROPERTIES ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
  install(TARGETS transver_supervisor ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
endif()

# The harnesses are compiled with the program that they run.
file(GLOB RUNTIME_SOURCES CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}
  common/* explore/* fuzz/core/* fuzz/program/* gcc/* hangs/hangs.h induction/* replay/*)
foreach(source ${RUNTIME_SOURCES})
  cmake_path(GET source PARENT_PATH folder)
  configure_file(${source} ${CMAKE_BINARY_DIR}/share/transver/runtime/${source} COPYONLY)
  install(FILES ${source} DESTINATION ${CMAKE_INSTALL_DATADIR}/transver/runtime/${folder})
endforeach()
