# SPDX-License-Identifier: Apache-2.0
# libFuzzer targets. They require -DTRANSVER_FUZZERS=ON and Clang as the C++ compiler.
# The script `run` builds and runs those for the parsers. fuzz-unit.cpp explains how to run it.

if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  message(FATAL_ERROR "TRANSVER_FUZZERS needs Clang: -DCMAKE_CXX_COMPILER=clang++-${TRANSVER_LLVM}")
endif()
# LLVM is built without RTTI, so the vptr and function sanitizers are disabled.
set(SANITIZERS address,undefined)
add_compile_options(-gline-tables-only -O0 -UNDEBUG -fsanitize=fuzzer-no-link,${SANITIZERS}
  -fno-sanitize=vptr,function -fno-sanitize-recover=undefined -fsanitize-ignorelist=${CMAKE_CURRENT_SOURCE_DIR}/ignorelist.txt)

set_source_files_properties(${EMBEDDED} PROPERTIES GENERATED ON)
add_library(fuzzed-automaton OBJECT ${AUTOMATON_SOURCES} ${EMBEDDED})
by_folder(fuzzed-automaton ${AUTOMATON_SOURCES})
add_dependencies(fuzzed-automaton automaton)
target_compile_options(fuzzed-automaton PRIVATE -O1) # Unoptimized, it parses only 50 inputs per second.

add_executable(fuzz-automata fuzz-automata.cpp $<TARGET_OBJECTS:fuzzed-automaton>)
target_link_libraries(fuzz-automata PRIVATE LLVM)

add_executable(fuzz-conditions fuzz-conditions.cpp $<TARGET_OBJECTS:fuzzed-automaton>
  ${PROJECT_SOURCE_DIR}/plugin/reduce/condition/Condition.cpp
  ${PROJECT_SOURCE_DIR}/plugin/reduce/condition/Contraction.cpp
  ${PROJECT_SOURCE_DIR}/plugin/reduce/condition/Witness.cpp)
target_link_libraries(fuzz-conditions PRIVATE LLVM)

add_executable(fuzz-unit fuzz-unit.cpp ${PLUGIN_SOURCES} $<TARGET_OBJECTS:fuzzed-automaton>)
target_link_libraries(fuzz-unit PRIVATE clang-cpp LLVM)

get_target_property(DRIVER_SOURCES driver SOURCES)
add_executable(fuzz-driver fuzz-driver.cpp ${DRIVER_SOURCES} ${API_SOURCES} $<TARGET_OBJECTS:fuzzed-automaton>)
by_folder(fuzz-driver ${DRIVER_SOURCES} ${API_SOURCES})
precompile(fuzz-driver ${LLVM_HEADERS})
add_dependencies(fuzz-driver driver)
set(RUN_PROCESS _ZN8transver10runProcessEN4llvm8ArrayRefINSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEEEENS0_9StringRefES9_NS_6LimitsES8_)
target_compile_definitions(fuzz-driver PRIVATE RUN_PROCESS="${RUN_PROCESS}")
target_link_libraries(fuzz-driver PRIVATE clang-cpp LLVM -Wl,--wrap=${RUN_PROCESS} -Wl,--require-defined=${RUN_PROCESS})

foreach(FUZZER fuzz-automata fuzz-conditions fuzz-driver fuzz-unit)
  target_link_options(${FUZZER} PRIVATE -fsanitize=fuzzer,${SANITIZERS})
  set_target_properties(${FUZZER} PROPERTIES BUILD_RPATH ${LLVM_LIBRARY_DIR})
endforeach()
