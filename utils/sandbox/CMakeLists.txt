# SPDX-License-Identifier: Apache-2.0
# The sandbox for systems without namespaces. If it is not built, the driver says so where it is needed.

find_path(SECCOMP_HEADERS seccomp.h)
find_library(SECCOMP_HERE seccomp)
if(NOT SECCOMP_HEADERS OR NOT SECCOMP_HERE)
  message(WARNING "libseccomp was not found, so programs can be sandboxed only with bubblewrap")
  return()
endif()
add_executable(transver-sandbox main.c landlock.c syscalls.c)
target_compile_definitions(transver-sandbox PRIVATE _GNU_SOURCE)
target_include_directories(transver-sandbox SYSTEM PRIVATE ${SECCOMP_HEADERS})
target_link_libraries(transver-sandbox PRIVATE ${SECCOMP_HERE})
set_target_properties(transver-sandbox PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_LIBRARY_OUTPUT_DIRECTORY}
  INSTALL_RPATH_USE_LINK_PATH ON)
add_dependencies(transver transver-sandbox)
install(TARGETS transver-sandbox RUNTIME DESTINATION ${CMAKE_INSTALL_LIBDIR})
