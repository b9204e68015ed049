# libtransver_rt: where the inputs of an instrumented program come from, and what a violation says. What an
# instrumented object has for the case that it is linked without it is weak.

add_library(transver_rt STATIC transver_rt.c explain.c files.c linked.c)
set_target_properties(transver_rt PROPERTIES
  ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib C_STANDARD 11 C_EXTENSIONS ON)
install(TARGETS transver_rt ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})

# The allocator that answers for the memory of a program in parts: an object for programs (what an archive has a linker
# may be told to hide), and a library to preload into those that are not woven.
add_library(transver_memory MODULE watch/watch.c)
add_library(transver_watch OBJECT watch/watch.c)
foreach(target transver_memory transver_watch)
  target_compile_options(${target} PRIVATE -O2 -fno-builtin)
endforeach()
set(WATCH ${CMAKE_BINARY_DIR}/lib/transver_memory.o)
add_custom_command(OUTPUT ${WATCH} COMMAND ${CMAKE_COMMAND} -E copy $<TARGET_OBJECTS:transver_watch> ${WATCH}
  DEPENDS transver_watch $<TARGET_OBJECTS:transver_watch> VERBATIM)
add_custom_target(watch ALL DEPENDS ${WATCH})
install(TARGETS transver_memory LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR})
install(FILES ${WATCH} DESTINATION ${CMAKE_INSTALL_LIBDIR})

# The harnesses are compiled with the program that they run.
file(GLOB RUNTIME_SOURCES CONFIGURE_DEPENDS *.[ch])
foreach(source ${RUNTIME_SOURCES})
  get_filename_component(name ${source} NAME)
  configure_file(${source} ${CMAKE_BINARY_DIR}/share/transver/runtime/${name} COPYONLY)
endforeach()
install(FILES ${RUNTIME_SOURCES} DESTINATION ${CMAKE_INSTALL_DATADIR}/transver/runtime)
