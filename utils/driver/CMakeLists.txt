# SPDX-License-Identifier: Apache-2.0
# The driver `transver`, which runs the plugin and the verification engines.

file(GLOB_RECURSE DRIVER_SOURCES CONFIGURE_DEPENDS *.cpp)
list(FILTER DRIVER_SOURCES EXCLUDE REGEX "/driver/(cc/|commands/Main.cpp)")
# Embed the page template of `check --report html`.
set(REPORT ${CMAKE_BINARY_DIR}/EmbeddedReport.cpp)
set(REPORT_FILES report/frame.html report/common.js report/page.html report/page.css report/page.js report/index.html report/index.js
  report/steps.ia report/ways.ia)
add_custom_command(OUTPUT ${REPORT}
  COMMAND ${CMAKE_COMMAND} "-DOUTPUT=${REPORT}" "-DFOLDER=${CMAKE_CURRENT_SOURCE_DIR}/report"
          -P ${PROJECT_SOURCE_DIR}/utils/packaging/cmake/EmbedReport.cmake
  DEPENDS ${REPORT_FILES} ${PROJECT_SOURCE_DIR}/utils/packaging/cmake/EmbedReport.cmake
  COMMENT "Embedding the report's page" VERBATIM)
# Everything but main(), so that the unit tests can link it.
add_library(driver OBJECT ${DRIVER_SOURCES} ${REPORT})
add_executable(transver commands/Main.cpp $<TARGET_OBJECTS:driver> $<TARGET_OBJECTS:api> $<TARGET_OBJECTS:automaton>)
link_clang_parts(transver)
precompile(driver ${LLVM_HEADERS} driver/adapters/Engine.h driver/result/Result.h llvm/Object/Binary.h)
by_folder(driver ${DRIVER_SOURCES})
optimize_lightly(driver)
set(REVISION ${CMAKE_BINARY_DIR}/include/transver/Revision.h)
set(WRITE_REVISION ${CMAKE_COMMAND} -DOUTPUT=${REVISION} -DSOURCE=${PROJECT_SOURCE_DIR}
  -P ${PROJECT_SOURCE_DIR}/utils/packaging/cmake/Revision.cmake)
execute_process(COMMAND ${WRITE_REVISION}) # The lint does not build.
add_custom_target(revision COMMAND ${WRITE_REVISION} BYPRODUCTS ${REVISION} COMMENT "Checking the commit" VERBATIM)
add_dependencies(transver revision)
# The driver needs the plugin at run time.
add_dependencies(transver transver-loader)

# transver-cc, a drop-in C compiler. It uses Clang's driver library to parse the command line.
file(GLOB CC_SOURCES CONFIGURE_DEPENDS cc/*.cpp)
add_executable(transver-cc ${CC_SOURCES} support/Arguments.cpp support/Clang.cpp support/Messages.cpp support/Property.cpp
  $<TARGET_OBJECTS:automaton>)
if(TARGET LLVM)
  target_link_libraries(transver-cc PRIVATE clang-cpp LLVM)
else()
  llvm_map_components_to_libnames(CC_LLVM_LIBS support object option)
  target_link_libraries(transver-cc PRIVATE clangDriver ${CC_LLVM_LIBS})
endif()
set_target_properties(transver-cc PROPERTIES
  BUILD_RPATH ${LLVM_LIBRARY_DIR} INSTALL_RPATH ${LLVM_LIBRARY_DIR})
by_folder(transver-cc ${CC_SOURCES})
optimize_lightly(transver-cc)
add_library(transver-roots MODULE ../roots/KeepRoots.cpp)
install(TARGETS transver-roots LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR})
add_dependencies(transver-cc transver-loader transver-roots transver_rt)
# CMake looks for these tools next to the compiler, with the same name prefix. Otherwise it may find those of another
# LLVM version, which cannot read our -flto objects.
foreach(tool llvm-ar llvm-ranlib)
  file(MAKE_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  file(CREATE_LINK ${LLVM_TOOLS_BINARY_DIR}/${tool} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/transver-${tool} SYMBOLIC)
  install(FILES ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/transver-${tool} DESTINATION ${CMAKE_INSTALL_BINDIR})
endforeach()

install(TARGETS transver transver-cc RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})

# The manual page: docs/reference/transver.1 with the help text of each command inserted.
set(MANUALS ${CMAKE_BINARY_DIR}/share/man/man1)
file(WRITE ${MANUALS}/transver-cc.1 ".so man1/transver.1\n")
add_custom_command(OUTPUT ${MANUALS}/transver.1
  COMMAND transver --manual ${PROJECT_SOURCE_DIR}/docs/reference/transver.1 > ${MANUALS}/transver.1
  DEPENDS transver ${PROJECT_SOURCE_DIR}/docs/reference/transver.1
  COMMENT "Writing the manual page" VERBATIM)
add_custom_target(manual ALL DEPENDS ${MANUALS}/transver.1)
install(DIRECTORY ${MANUALS} DESTINATION ${CMAKE_INSTALL_MANDIR})

install(FILES completion/transver.bash RENAME transver
  DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
# Debian's zsh reads site-functions for local installations and vendor-completions for packages.
foreach(folder site-functions vendor-completions)
  install(FILES completion/_transver DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/${folder})
endforeach()
