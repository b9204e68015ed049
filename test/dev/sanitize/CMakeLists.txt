# SPDX-License-Identifier: Apache-2.0
# Instruments the plugin, its modules and the driver, for test/dev/check-sanitized.

execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=libclang_rt.asan-${CMAKE_SYSTEM_PROCESSOR}.so
  OUTPUT_VARIABLE ASAN OUTPUT_STRIP_TRAILING_WHITESPACE)
if(NOT EXISTS ${ASAN})
  message(FATAL_ERROR "TRANSVER_SANITIZE needs Clang and its ${ASAN}")
endif()
cmake_path(GET ASAN PARENT_PATH RUNTIMES)

add_library(sanitizer-options SHARED options.c)
foreach(target automaton api driver plugin-hot transver-plugin transver-shapes transver-harness transver-modular)
  # LLVM may lack RTTI, which the checks of vptr and function need.
  target_compile_options(${target} PRIVATE -fsanitize=address,undefined -fno-sanitize=vptr,function -fno-sanitize-recover=all)
endforeach()
foreach(target transver transver-cc PluginTests DriverTests)
  target_link_options(${target} PRIVATE -fsanitize=address,undefined -shared-libasan -Wl,-rpath,${RUNTIMES})
  target_sources(${target} PRIVATE options.c)
endforeach()

target_sources(transver-loader PRIVATE preload.c)
target_compile_definitions(transver-loader PRIVATE PRELOAD="$<TARGET_FILE:sanitizer-options>:${ASAN}")
add_dependencies(transver-loader sanitizer-options)
