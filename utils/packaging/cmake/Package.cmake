# SPDX-License-Identifier: Apache-2.0
# Provides the files for find_package(TransVer), ends an installation with the next steps, and configures
# `cpack` to build a Debian package.

include(CMakePackageConfigHelpers)
set(TRANSVER_CONFIG ${CMAKE_INSTALL_LIBDIR}/cmake/TransVer)
write_basic_package_version_file(${CMAKE_BINARY_DIR}/${TRANSVER_CONFIG}/TransVerConfigVersion.cmake COMPATIBILITY SameMajorVersion)
file(CONFIGURE OUTPUT ${TRANSVER_CONFIG}/TransVerClang.cmake CONTENT [[
set(TRANSVER_CLANG "@LLVM_TOOLS_BINARY_DIR@/clang")
set(TRANSVER_CLANG_MAJOR @LLVM_VERSION_MAJOR@)
]] @ONLY)
foreach(name TransVerConfig TransVerCommands)
  configure_file(utils/packaging/cmake/${name}.cmake ${TRANSVER_CONFIG}/${name}.cmake COPYONLY)
endforeach()
install(DIRECTORY ${CMAKE_BINARY_DIR}/${TRANSVER_CONFIG}/ DESTINATION ${TRANSVER_CONFIG})

configure_file(utils/packaging/next-steps.in next-steps @ONLY)
install(PROGRAMS ${CMAKE_BINARY_DIR}/next-steps DESTINATION ${CMAKE_INSTALL_DATADIR}/transver)
# A package prints them when it is installed.
install(CODE [[if(NOT CMAKE_INSTALL_PREFIX MATCHES /_CPack_Packages/ AND "$ENV{DESTDIR}" STREQUAL "")
  execute_process(COMMAND "${CMAKE_INSTALL_PREFIX}/share/transver/next-steps")
endif()]])

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME transver)
set(CPACK_PACKAGE_CONTACT "The maintainers of TransVer <nobody@transver.invalid>" CACHE STRING "The Maintainer field of the package")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "finds violations of properties in C programs, or proves that there are none")
set(CPACK_PACKAGE_DESCRIPTION
  "TransVer weaves a property into a C program, so that a verifier, a fuzzer or\nthe compiler can look for a violation.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
# The plugin works only with this Clang version. Checked programs run with its sanitizers, in a sandbox.
# Their stack traces need llvm-symbolizer.
set(CPACK_DEBIAN_PACKAGE_DEPENDS
  "clang-${LLVM_VERSION_MAJOR}, libclang-rt-${LLVM_VERSION_MAJOR}-dev, llvm-${LLVM_VERSION_MAJOR}, bubblewrap")
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS cbmc)
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "frama-c-base, afl++, git, graphviz")
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${PROJECT_SOURCE_DIR}/utils/packaging/debian/postinst)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/DebianFiles.cmake)
include(CPack)
