# SPDX-License-Identifier: Apache-2.0
# Gives a project that uses FetchContent or add_subdirectory what find_package(TransVer) would.
#
# TransVer is built as a separate project. It runs on the host and inside Clang, so the parent's compiler and flags
# would not suit it. Nor does the parent get our settings, tests, install rules or names of targets.

set(TRANSVER_CMAKE_FLAGS "" CACHE STRING "A list of additional flags for configuring TransVer")
set(TREE ${CMAKE_CURRENT_BINARY_DIR}/build)
set(OWN_CMAKE ${CMAKE_COMMAND} -E env)
foreach(name CC CXX CFLAGS CXXFLAGS LDFLAGS CMAKE_BUILD_TYPE CMAKE_TOOLCHAIN_FILE)
  list(APPEND OWN_CMAKE --unset=${name})
endforeach()
list(APPEND OWN_CMAKE ${CMAKE_COMMAND})

# CMake would keep the Clang that it found for other settings.
set(SETTINGS -DTRANSVER_LLVM=${TRANSVER_LLVM} -DTRANSVER_LLVM_PREFIX=${TRANSVER_LLVM_PREFIX} ${TRANSVER_CMAKE_FLAGS})
if(NOT "${SETTINGS}" STREQUAL "${TRANSVER_LAST_SETTINGS}")
  file(REMOVE ${TREE}/CMakeCache.txt)
endif()
set(TRANSVER_LAST_SETTINGS "${SETTINGS}" CACHE INTERNAL "")
execute_process(COMMAND ${OWN_CMAKE} -G Ninja -S ${CMAKE_CURRENT_SOURCE_DIR} -B ${TREE} -DBUILD_TESTING=OFF ${SETTINGS}
  OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)

include(${TREE}/lib/cmake/TransVer/TransVerConfig.cmake)
foreach(name EXECUTABLE CC PLUGIN CLANG CLANG_MAJOR)
  set(TRANSVER_${name} ${TRANSVER_${name}} CACHE INTERNAL "")
endforeach()
add_custom_target(transver-build ALL COMMAND ${OWN_CMAKE} --build ${TREE}
  BYPRODUCTS ${TRANSVER_EXECUTABLE} ${TRANSVER_CC} ${TRANSVER_PLUGIN} COMMENT "Building TransVer" USES_TERMINAL VERBATIM)
foreach(name transver cc plugin)
  add_dependencies(TransVer::${name} transver-build)
endforeach()
