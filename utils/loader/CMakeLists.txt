# SPDX-License-Identifier: Apache-2.0
# libtransver.so, the library that users pass to -fplugin. It checks the version of Clang and then loads the plugin.

# Compiler caches hash only the library on the command line, so it must change whenever the plugin does.
set(DIGEST ${CMAKE_CURRENT_BINARY_DIR}/Digest.c)
add_custom_command(OUTPUT ${DIGEST}
  COMMAND ${CMAKE_COMMAND} "-DOUTPUT=${DIGEST}" "-DPLUGIN=$<TARGET_FILE:transver-plugin>"
          -P ${PROJECT_SOURCE_DIR}/utils/packaging/cmake/EmbedDigest.cmake
  DEPENDS transver-plugin ${PROJECT_SOURCE_DIR}/utils/packaging/cmake/EmbedDigest.cmake
  COMMENT "Hashing the plugin" VERBATIM)

add_library(transver-loader MODULE Loader.cpp ${DIGEST})
set_target_properties(transver-loader PROPERTIES OUTPUT_NAME transver)
target_compile_definitions(transver-loader PRIVATE TRANSVER_CORE="$<TARGET_FILE_NAME:transver-plugin>")
target_link_libraries(transver-loader PRIVATE ${CMAKE_DL_LIBS})
install(TARGETS transver-loader LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR})
