# SPDX-License-Identifier: Apache-2.0
# GoogleTest unit tests: one executable for the plugin's code, one for the driver's. lit finds and runs them.

add_custom_target(unit-tests)
find_package(GTest)
if(NOT GTest_FOUND)
  message(WARNING "GoogleTest was not found (Debian: libgtest-dev): no unit tests")
  return()
endif()

# Builds the sources in DIRECTORY into the executable NAME, and links the remaining arguments.
function(add_unit_tests NAME DIRECTORY)
  file(GLOB SOURCES CONFIGURE_DEPENDS ${DIRECTORY}/*.cpp)
  add_executable(${NAME} ${SOURCES})
  target_link_libraries(${NAME} PRIVATE $<TARGET_OBJECTS:automaton> ${ARGN} GTest::gtest_main)
  target_include_directories(${NAME} SYSTEM PRIVATE ${Z3_HEADERS})
  set_target_properties(${NAME} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}
    BUILD_RPATH ${LLVM_LIBRARY_DIR})
  # Compiling the tests takes far longer than running them.
  target_compile_options(${NAME} PRIVATE -O0)
  by_folder(${NAME} ${SOURCES})
  add_dependencies(${NAME} automaton)
  add_dependencies(unit-tests ${NAME})
endfunction()

add_unit_tests(PluginTests plugin $<TARGET_OBJECTS:transver-plugin> $<TARGET_OBJECTS:transver-shapes>
  plugin-hot clang-cpp LLVM ${Z3_HERE})
add_dependencies(PluginTests transver-plugin transver-shapes)
add_unit_tests(DriverTests driver $<TARGET_OBJECTS:driver> api clang-cpp LLVM)
add_dependencies(DriverTests driver)
add_unit_tests(LoopTests loops LLVM ${Z3_HERE})
foreach(name analysis/Ranking term/Solver term/Term)
  target_sources(LoopTests PRIVATE ${PROJECT_SOURCE_DIR}/utils/engines/loops/${name}.cpp)
endforeach()
if(TRANSVER_HAS_HANG_DETECTOR)
  # Runs functions both natively and in the hang analyzer's emulator (test/hangs/emulator.test).
  add_executable(compare-emulator ../hangs/Inputs/CompareEmulator.cpp $<TARGET_OBJECTS:hang-machine>)
  target_link_options(compare-emulator PRIVATE -no-pie)
  target_link_libraries(compare-emulator PRIVATE library-table)
  link_llvm_parts(compare-emulator object x86desc x86disassembler x86info)
  set_target_properties(compare-emulator PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/test)
  add_dependencies(unit-tests compare-emulator)
endif()

configure_file(lit.site.cfg.py.in lit.site.cfg.py @ONLY)
