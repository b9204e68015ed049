# `ninja check` runs all tests in this directory with lit.

find_package(Python3 3.15 REQUIRED COMPONENTS Interpreter)
# Search Debian's locations for lit, as well as PATH.
find_program(TRANSVER_LIT NAMES lit.py lit llvm-lit
  PATHS ${LLVM_TOOLS_BINARY_DIR} ${LLVM_TOOLS_BINARY_DIR}/../build/utils/lit NO_CACHE)
if(NOT TRANSVER_LIT)
  message(WARNING "lit was not found (Debian: llvm-${LLVM_VERSION_MAJOR}-tools): no tests")
  return()
endif()
# conda-forge keeps FileCheck and the other test utilities apart from the tools.
find_path(TRANSVER_TEST_TOOLS FileCheck HINTS ${LLVM_TOOLS_BINARY_DIR} ${LLVM_TOOLS_BINARY_DIR}/../libexec/llvm)
add_subdirectory(unit)
option(TRANSVER_STATIC_CLANG "Speed up the tests with a statically linked Clang (needs Clang's static libraries)" OFF)
if(TRANSVER_STATIC_CLANG)
  add_subdirectory(tools/static-clang)
endif()
configure_file(lit.site.cfg.py.in lit.site.cfg.py @ONLY)
add_custom_target(check
  COMMAND ${Python3_EXECUTABLE} ${TRANSVER_LIT} --verbose ${CMAKE_CURRENT_BINARY_DIR} ${CMAKE_CURRENT_BINARY_DIR}/unit
  DEPENDS transver transver-cc transver-shapes transver-harness transver-modular transver-loop-prover unit-tests USES_TERMINAL)
