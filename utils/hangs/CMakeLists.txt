# SPDX-License-Identifier: Apache-2.0
# The hang detector's compiler pass and analyzer (README.md). Its runtime is in utils/runtime/hangs.

add_library(transver-loops MODULE pass/CountLoops.cpp pass/SourceLoops.cpp)
by_folder(transver-loops pass/CountLoops.cpp pass/SourceLoops.cpp)
target_link_libraries(transver-loops PRIVATE ${CMAKE_DL_LIBS})

file(GLOB MACHINE_SOURCES CONFIGURE_DEPENDS machine/*.cpp)
file(GLOB ANALYZER_SOURCES CONFIGURE_DEPENDS analysis/*.cpp report/*.cpp)
add_library(hang-machine OBJECT ${MACHINE_SOURCES})
add_executable(transver-hang-analyzer Main.cpp ${ANALYZER_SOURCES} $<TARGET_OBJECTS:hang-machine>)
by_folder(hang-machine ${MACHINE_SOURCES})
by_folder(transver-hang-analyzer ${ANALYZER_SOURCES})
# Budgets count instructions, so an unoptimized emulator would stall the program.
target_compile_options(hang-machine PRIVATE -O2)
# The program waits for the analyzer to start, and relocations take time and memory.
set_target_properties(hang-machine transver-hang-analyzer PROPERTIES POSITION_INDEPENDENT_CODE OFF)
target_link_options(transver-hang-analyzer PRIVATE -no-pie)
target_link_libraries(transver-hang-analyzer PRIVATE library-table)
link_llvm_parts(transver-hang-analyzer debuginfodwarf object x86desc x86disassembler x86info)
if(HAS_OWN_LLVM)
  target_link_options(transver-hang-analyzer PRIVATE -static-libstdc++ -static-libgcc)
endif()
set_target_properties(transver-hang-analyzer PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_LIBRARY_OUTPUT_DIRECTORY})

install(TARGETS transver-loops transver-hang-analyzer
  LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR} RUNTIME DESTINATION ${CMAKE_INSTALL_LIBDIR})
add_custom_target(hang-detector)
add_dependencies(hang-detector transver-loops transver-hang-analyzer hang-runtime)
add_dependencies(transver-cc hang-detector)
