# The engine that checks functions one by one. It is a program of its own: the driver starts sooner without LLVM's code
# and a solver, and does not end with it.

file(GLOB NEEDS_SOURCES CONFIGURE_DEPENDS *.cpp)
find_path(Z3_HEADERS z3.h REQUIRED)
find_library(Z3_HERE z3 REQUIRED)
add_executable(transver-needs ${NEEDS_SOURCES} ../driver/support/Files.cpp)
target_include_directories(transver-needs SYSTEM PRIVATE ${Z3_HEADERS})
if(TARGET LLVM)
  set(NEEDS_LLVM LLVM)
else()
  llvm_map_components_to_libnames(NEEDS_LLVM analysis bitreader bitwriter core support)
endif()
target_link_libraries(transver-needs PRIVATE ${NEEDS_LLVM} ${Z3_HERE})
set_target_properties(transver-needs PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_LIBRARY_OUTPUT_DIRECTORY}
  BUILD_RPATH ${LLVM_LIBRARY_DIR} INSTALL_RPATH ${LLVM_LIBRARY_DIR})
by_folder(transver-needs ${NEEDS_SOURCES})
install(TARGETS transver-needs RUNTIME DESTINATION ${CMAKE_INSTALL_LIBDIR})

configure_file(library.c ${CMAKE_BINARY_DIR}/share/transver/precond/library.c COPYONLY)
install(FILES library.c DESTINATION ${CMAKE_INSTALL_DATADIR}/transver/needs)
