# The C library and the system as C: a program that is checked is given what it calls of them. They are compiled
# here to see that they can be, and for the index: which file has which name.

file(GLOB WORLD_SOURCES CONFIGURE_DEPENDS *.c)
file(GLOB WORLD_HEADERS CONFIGURE_DEPENDS *.h)
set(WORLD ${CMAKE_BINARY_DIR}/share/transver/world)
foreach(source ${WORLD_SOURCES} ${WORLD_HEADERS})
  get_filename_component(name ${source} NAME)
  configure_file(${source} ${WORLD}/${name} COPYONLY)
endforeach()

file(GLOB CONTRACTS CONFIGURE_DEPENDS contracts/*.[ch])
foreach(source ${CONTRACTS})
  get_filename_component(name ${source} NAME)
  configure_file(${source} ${WORLD}/contracts/${name} COPYONLY)
endforeach()
install(FILES ${CONTRACTS} DESTINATION ${CMAKE_INSTALL_DATADIR}/transver/world/contracts)
add_library(contracts OBJECT ${CONTRACTS})
target_compile_options(contracts PRIVATE -fno-builtin -O0)
set_target_properties(contracts PROPERTIES C_STANDARD 17 C_EXTENSIONS ON)

add_library(world OBJECT ${WORLD_SOURCES})
target_compile_definitions(world PRIVATE _GNU_SOURCE)
target_compile_options(world PRIVATE -fno-builtin -O0)
set_target_properties(world PROPERTIES C_STANDARD 17 C_EXTENSIONS ON)
add_custom_command(OUTPUT ${WORLD}/index
  COMMAND ${CMAKE_COMMAND} "-DOUTPUT=${WORLD}/index" "-DNM=${CMAKE_NM}" "-DOBJECTS=$<TARGET_OBJECTS:world>"
          -P ${PROJECT_SOURCE_DIR}/utils/cmake/ModelIndex.cmake
  DEPENDS $<TARGET_OBJECTS:world> ${PROJECT_SOURCE_DIR}/utils/cmake/ModelIndex.cmake
  COMMENT "Indexing the world" VERBATIM)
add_custom_target(world-index ALL DEPENDS ${WORLD}/index)
install(FILES ${WORLD_SOURCES} ${WORLD_HEADERS} ${WORLD}/index DESTINATION ${CMAKE_INSTALL_DATADIR}/transver/world)
