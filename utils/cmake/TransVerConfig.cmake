# Checks the programs of a CMake project as part of its tests:
#
#   find_package(TransVer REQUIRED)
#   enable_testing()
#   transver_check(app)                                         # the default properties
#   transver_check(app --property no-overflow --timelimit 30s)  # options for `transver check`
#
# Each call adds a test that runs `transver check` on the C files of the target and of the project libraries that it
# links, with the project's compile flags. The test fails on a violation and is skipped if the verdict is unknown.
# Call it after all sources and libraries have been added to the target.

get_filename_component(TRANSVER_PREFIX ${CMAKE_CURRENT_LIST_DIR}/../../.. ABSOLUTE)
set(TRANSVER_EXECUTABLE ${TRANSVER_PREFIX}/bin/transver)
set(TRANSVER_CC ${TRANSVER_PREFIX}/bin/transver-cc)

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
      string(REGEX REPLACE "^\\$<(LINK_ONLY|TARGET_OBJECTS):(.*)>$" "\\2" other "${other}")
      if(TARGET "${other}")
        _transver_targets(${other} ${FOUND})
      endif()
    endforeach()
  endforeach()
  set(${FOUND} ${${FOUND}} PARENT_SCOPE)
endfunction()

function(transver_check TARGET)
  set(targets)
  _transver_targets(${TARGET} targets)
  set(files)
  foreach(target ${targets})
    set_property(TARGET ${target} PROPERTY EXPORT_COMPILE_COMMANDS ON)
    get_target_property(folder ${target} SOURCE_DIR)
    get_target_property(sources ${target} SOURCES)
    foreach(source ${sources})
      if(source MATCHES "\\.c$")
        get_filename_component(source ${source} ABSOLUTE BASE_DIR ${folder})
        list(APPEND files ${source})
      endif()
    endforeach()
  endforeach()
  string(REGEX REPLACE "[^A-Za-z0-9]+" "-" words "${ARGN}")
  add_test(NAME transver-${TARGET}${words}
    COMMAND ${TRANSVER_EXECUTABLE} check ${ARGN} -p ${CMAKE_BINARY_DIR} ${files})
  set_property(TEST transver-${TARGET}${words} PROPERTY SKIP_RETURN_CODE 2)
endfunction()
