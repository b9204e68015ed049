# SPDX-License-Identifier: Apache-2.0
# Checks the programs of a CMake project as part of its tests, builds them with run-time monitors, or writes their
# instrumented sources:
#
#   find_package(TransVer REQUIRED)
#   enable_testing()
#   transver_check(app)                                         # the default properties
#   transver_check(app --property no-overflow --timelimit 30s)  # options for `transver check`
#   transver_instrument(app --property no-overflow)             # options for `transver-cc`
#   transver_transform(app --property termination)              # options for `transver transform`
#
# The functions apply to the C files of the target and of the project libraries that it links.
# The imported targets are TransVer::plugin, TransVer::transver and TransVer::cc.

get_filename_component(TRANSVER_PREFIX ${CMAKE_CURRENT_LIST_DIR}/../../.. ABSOLUTE)
set(TRANSVER_EXECUTABLE ${TRANSVER_PREFIX}/bin/transver)
set(TRANSVER_CC ${TRANSVER_PREFIX}/bin/transver-cc)
set(TRANSVER_PLUGIN ${TRANSVER_PREFIX}/lib/libtransver.so)
include(${CMAKE_CURRENT_LIST_DIR}/TransVerClang.cmake)

cmake_policy(VERSION 3.20)

if(NOT TARGET TransVer::plugin)
  add_library(TransVer::plugin MODULE IMPORTED GLOBAL)
  add_executable(TransVer::transver IMPORTED GLOBAL)
  add_executable(TransVer::cc IMPORTED GLOBAL)
  set_property(TARGET TransVer::plugin PROPERTY IMPORTED_LOCATION ${TRANSVER_PLUGIN})
  set_property(TARGET TransVer::transver PROPERTY IMPORTED_LOCATION ${TRANSVER_EXECUTABLE})
  set_property(TARGET TransVer::cc PROPERTY IMPORTED_LOCATION ${TRANSVER_CC})
endif()

# Appends TARGET and its transitive link dependencies to the list FOUND.
function(_transver_targets TARGET FOUND)
  get_target_property(name ${TARGET} ALIASED_TARGET)
  if(NOT name)
    set(name ${TARGET})
  endif()
  get_target_property(is_imported ${name} IMPORTED)
  if(is_imported OR name IN_LIST ${FOUND})
    return()
  endif()
  list(APPEND ${FOUND} ${name})
  foreach(property LINK_LIBRARIES INTERFACE_LINK_LIBRARIES SOURCES)
    get_target_property(others ${name} ${property})
    foreach(other ${others})
      string(REGEX REPLACE "^\\$<(BUILD_INTERFACE|LINK_ONLY|TARGET_OBJECTS):(.*)>$" "\\2" other "${other}")
      if(TARGET "${other}")
        _transver_targets(${other} ${FOUND})
      endif()
    endforeach()
  endforeach()
  set(${FOUND} ${${FOUND}} PARENT_SCOPE)
endfunction()

# Sets FILES to the C files of TARGET, and enters them in the compilation database.
function(_transver_sources TARGET FILES)
  set_property(TARGET ${TARGET} PROPERTY EXPORT_COMPILE_COMMANDS ON)
  get_target_property(folder ${TARGET} SOURCE_DIR)
  get_target_property(generated ${TARGET} BINARY_DIR)
  get_target_property(sources ${TARGET} SOURCES)
  set(files)
  foreach(source ${sources})
    if(source MATCHES "\\.c$")
      # As for CMake itself, a relative name may refer to a generated file.
      if(NOT EXISTS ${folder}/${source})
        get_filename_component(source ${source} ABSOLUTE BASE_DIR ${generated})
      endif()
      get_filename_component(source ${source} ABSOLUTE BASE_DIR ${folder})
      list(APPEND files ${source})
    endif()
  endforeach()
  set(${FILES} ${files} PARENT_SCOPE)
endfunction()

# Adds a test that runs `transver check` with the project's compile flags. The test fails on a violation and is skipped
# if the verdict is unknown. Call it after all sources and libraries have been added to the target.
function(transver_check TARGET)
  set(targets)
  _transver_targets(${TARGET} targets)
  set(files)
  foreach(target ${targets})
    _transver_sources(${target} sources)
    list(APPEND files ${sources})
  endforeach()
  string(REGEX REPLACE "[^A-Za-z0-9]+" "-" words "${ARGN}")
  add_test(NAME transver-${TARGET}${words}
    COMMAND ${TRANSVER_EXECUTABLE} check ${ARGN} -p ${CMAKE_BINARY_DIR} ${files})
  set_property(TEST transver-${TARGET}${words} PROPERTY SKIP_RETURN_CODE 2)
endfunction()

# Adds the target TARGET-PROPERTY, which writes the instrumented sources to a directory of that name. Its property
# TRANSVER_SOURCES lists them. Call it after all sources and libraries have been added to the target.
function(transver_transform TARGET)
  set(options)
  set(words)
  set(automata)
  set(previous "")
  string(REGEX REPLACE "(--automaton|--property)=" "\\1;" arguments "${ARGN}")
  foreach(option ${arguments})
    if(previous STREQUAL "--automaton")
      get_filename_component(option ${option} ABSOLUTE)
      list(APPEND automata ${option})
    endif()
    if(previous MATCHES "^--(automaton|property)$")
      get_filename_component(word ${option} NAME_WLE)
      list(APPEND words ${word})
    endif()
    list(APPEND options ${option})
    set(previous ${option})
  endforeach()
  if(NOT words)
    message(FATAL_ERROR "transver_transform(${TARGET}) needs --property or --automaton")
  endif()
  string(JOIN . suffix ${words} c)
  string(JOIN - name ${TARGET} ${words})
  string(REPLACE :: - name ${name})
  set(top ${CMAKE_CURRENT_BINARY_DIR}/${name})

  set(targets)
  _transver_targets(${TARGET} targets)
  set(outputs)
  foreach(target ${targets})
    _transver_sources(${target} sources)
    set(database ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${name}-commands/${target}/compile_commands.json)
    if(sources)
      add_custom_command(OUTPUT ${database}
        COMMAND ${CMAKE_COMMAND} -DINPUT=${CMAKE_BINARY_DIR}/compile_commands.json -DTARGET=${target} -DOUTPUT=${database}
                -P ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/TransVerCommands.cmake
        DEPENDS ${CMAKE_BINARY_DIR}/compile_commands.json COMMENT "Reading the flags of ${target}" VERBATIM)
    endif()
    foreach(source ${sources})
      file(RELATIVE_PATH path ${CMAKE_SOURCE_DIR} ${source})
      if(path MATCHES "^\\.\\./")
        set(path _outside${source})
      endif()
      string(REGEX REPLACE "c$" ${suffix} output ${top}/${path})
      if(output IN_LIST outputs)
        continue()
      endif()
      list(APPEND outputs ${output})
      get_filename_component(folder ${output} DIRECTORY)
      # The objects stand for the headers that the source includes.
      add_custom_command(OUTPUT ${output}
        COMMAND ${CMAKE_COMMAND} -E make_directory ${folder}
        COMMAND TransVer::transver transform ${source} -p ${database} -o ${output} ${options}
        DEPENDS ${source} ${database} ${automata} ${target} $<TARGET_OBJECTS:${target}> TransVer::plugin
        WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} COMMENT "Instrumenting ${path} for ${name}" VERBATIM)
    endforeach()
  endforeach()
  add_custom_target(${name} ALL DEPENDS ${outputs})
  # An output may have a header beside it.
  set_target_properties(${name} PROPERTIES TRANSVER_SOURCES "${outputs}" ADDITIONAL_CLEAN_FILES ${top})
endfunction()

# Compiles and links with transver-cc. A relative path of an automaton refers to the current source directory.
function(transver_instrument TARGET)
  if(CMAKE_VERSION VERSION_LESS 3.21 OR NOT CMAKE_GENERATOR MATCHES "Ninja|Makefiles")
    message(FATAL_ERROR "transver_instrument needs CMake 3.21 and a Ninja or Makefile generator")
  endif()
  if(NOT "${CMAKE_C_COMPILER_ID} ${CMAKE_C_COMPILER_VERSION}" MATCHES "^Clang ${TRANSVER_CLANG_MAJOR}\\.")
    message(FATAL_ERROR "transver_instrument needs Clang ${TRANSVER_CLANG_MAJOR}, not ${CMAKE_C_COMPILER_ID} "
      "${CMAKE_C_COMPILER_VERSION}. Configure with -DCMAKE_C_COMPILER=${TRANSVER_CLANG}")
  endif()
  get_target_property(is_imported ${TARGET} IMPORTED)
  if(is_imported)
    message(FATAL_ERROR "transver_instrument: this project does not build ${TARGET}")
  endif()
  set(launcher ${TRANSVER_CC})
  set(previous "")
  string(REPLACE "--automaton=" "--automaton;" options "${ARGN}")
  foreach(option ${options})
    if(previous STREQUAL "--automaton")
      get_filename_component(option ${option} ABSOLUTE)
    endif()
    list(APPEND launcher ${option})
    set(previous ${option})
  endforeach()
  # Wait until all libraries are defined. A deferred call would expand its arguments too late without EVAL.
  cmake_language(EVAL CODE "cmake_language(DEFER DIRECTORY [==[${CMAKE_SOURCE_DIR}]==]
    CALL _transver_set_launcher ${TARGET} [==[${launcher}]==] [==[${TRANSVER_CLANG}]==])")
endfunction()

# Makes the command LAUNCHER run the compiler and the linker for TARGET and its libraries.
function(_transver_set_launcher TARGET LAUNCHER CLANG)
  set(targets)
  _transver_targets(${TARGET} targets)
  string(MD5 digest "${LAUNCHER}")
  foreach(target ${targets})
    get_target_property(type ${target} TYPE)
    if(type STREQUAL "INTERFACE_LIBRARY")
      continue()
    endif()
    get_target_property(earlier ${target} TRANSVER_LAUNCHER)
    if(earlier AND NOT earlier STREQUAL LAUNCHER)
      message(FATAL_ERROR "transver_instrument(${TARGET}): ${target} is already instrumented with other options")
    endif()
    set_property(TARGET ${target} PROPERTY TRANSVER_LAUNCHER ${LAUNCHER})
    add_dependencies(${target} TransVer::cc)
    # CMake appends the compiler, which becomes the value of --clang.
    foreach(step C_COMPILER C_LINKER CXX_LINKER)
      set_property(TARGET ${target} PROPERTY ${step}_LAUNCHER ${LAUNCHER} --clang)
    endforeach()
    # Makefiles recompile when the flags change, but not when the launcher does.
    target_compile_definitions(${target} PRIVATE TRANSVER_BUILD_ID=${digest})
  endforeach()
  if(CMAKE_CXX_COMPILER_ID AND NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    message(STATUS "transver_instrument: if ${TARGET} contains C++, configure with -DCMAKE_CXX_COMPILER=${CLANG}++")
  endif()
endfunction()
