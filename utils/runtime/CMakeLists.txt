# libtransver_rt: where the inputs of an instrumented program come from, and what a violation says. What an
# instrumented object has for the case that it is linked without it is weak.

add_library(transver_rt STATIC transver_rt.c explain.c files.c linked.c)
set_target_properties(transver_rt PROPERTIES
  ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib C_STANDARD 11 C_EXTENSIONS ON)
install(TARGETS transver_rt ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})

# The harnesses are compiled with the program that they run.
file(GLOB RUNTIME_SOURCES CONFIGURE_DEPENDS *.[ch])
foreach(source ${RUNTIME_SOURCES})
  get_filename_component(name ${source} NAME)
  configure_file(${source} ${CMAKE_BINARY_DIR}/share/transver/runtime/${name} COPYONLY)
endforeach()
install(FILES ${RUNTIME_SOURCES} DESTINATION ${CMAKE_INSTALL_DATADIR}/transver/runtime)
