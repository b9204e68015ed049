# SPDX-License-Identifier: Apache-2.0
# The library models. `transver check` links a program with the models of the functions that it calls. They are
# compiled here only to check them and to build the index that maps each function to its file.
#
# The subdirectories are merged in the build and install trees, so file names must be unique.

file(GLOB MODELS_SOURCES CONFIGURE_DEPENDS *.c iso/*.c posix/*.c linux/*.c)
file(GLOB MODELS_HEADERS CONFIGURE_DEPENDS *.h iso/*.h posix/*.h linux/*.h)
set(MODELS ${CMAKE_BINARY_DIR}/share/transver/models)
foreach(source ${MODELS_SOURCES} ${MODELS_HEADERS})
  get_filename_component(name ${source} NAME)
  configure_file(${source} ${MODELS}/${name} COPYONLY)
endforeach()

file(GLOB CONTRACTS CONFIGURE_DEPENDS contracts/*.[ch])
foreach(source ${CONTRACTS})
  get_filename_component(name ${source} NAME)
  configure_file(${source} ${MODELS}/contracts/${name} COPYONLY)
endforeach()
install(FILES ${CONTRACTS} DESTINATION ${CMAKE_INSTALL_DATADIR}/transver/models/contracts)
add_library(contracts OBJECT ${CONTRACTS})
target_compile_options(contracts PRIVATE -fno-builtin -O0)
set_target_properties(contracts PROPERTIES C_STANDARD 17 C_EXTENSIONS ON)

add_library(models OBJECT ${MODELS_SOURCES})
target_include_directories(models PRIVATE .)
target_compile_definitions(models PRIVATE _GNU_SOURCE)
target_compile_options(models PRIVATE -fno-builtin -O0)
set_target_properties(models PROPERTIES C_STANDARD 17 C_EXTENSIONS ON)
add_custom_command(OUTPUT ${MODELS}/index
  COMMAND ${CMAKE_COMMAND} "-DOUTPUT=${MODELS}/index" "-DNM=${CMAKE_NM}" "-DOBJECTS=$<TARGET_OBJECTS:models>"
          -P ${PROJECT_SOURCE_DIR}/utils/packaging/cmake/ModelIndex.cmake
  DEPENDS $<TARGET_OBJECTS:models> ${PROJECT_SOURCE_DIR}/utils/packaging/cmake/ModelIndex.cmake
  COMMENT "Indexing the models" VERBATIM)
add_custom_target(models-index ALL DEPENDS ${MODELS}/index)
install(FILES ${MODELS_SOURCES} ${MODELS_HEADERS} ${MODELS}/index DESTINATION ${CMAKE_INSTALL_DATADIR}/transver/models)
