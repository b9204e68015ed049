# SPDX-License-Identifier: Apache-2.0
# The loop prover. It is a separate executable so that the driver starts without loading LLVM's IR libraries
# and Z3, and survives a crash of the engine.

file(GLOB_RECURSE PROVER_SOURCES CONFIGURE_DEPENDS *.cpp)
find_path(Z3_HEADERS z3.h REQUIRED)
find_library(Z3_HERE z3 REQUIRED)
foreach(name Cache Clang Files Messages Paths)
  list(APPEND PROVER_SOURCES ${PROJECT_SOURCE_DIR}/utils/driver/support/${name}.cpp)
endforeach()
set(PROVER_SHARED Documents OutputFiles OwnFiles sketch/LoopClauses)
list(TRANSFORM PROVER_SHARED REPLACE "(.+)" "${PROJECT_SOURCE_DIR}/plugin/shared/\\1.cpp")
add_executable(transver-loop-prover ${PROVER_SOURCES} ${PROVER_SHARED})
target_include_directories(transver-loop-prover SYSTEM PRIVATE ${Z3_HEADERS})
if(TARGET LLVM)
  set(PROVER_LLVM LLVM)
else()
  llvm_map_components_to_libnames(PROVER_LLVM analysis bitreader bitwriter core support transformutils)
endif()
target_link_libraries(transver-loop-prover PRIVATE library-table ${PROVER_LLVM} ${Z3_HERE})
set_target_properties(transver-loop-prover PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_LIBRARY_OUTPUT_DIRECTORY}
  BUILD_RPATH ${LLVM_LIBRARY_DIR} INSTALL_RPATH ${LLVM_LIBRARY_DIR})
precompile(transver-loop-prover ${LLVM_HEADERS} llvm/Analysis/LoopInfo.h llvm/IR/DebugInfoMetadata.h llvm/IR/IntrinsicInst.h
  llvm/IR/Module.h)
by_folder(transver-loop-prover ${PROVER_SOURCES})
install(TARGETS transver-loop-prover RUNTIME DESTINATION ${CMAKE_INSTALL_LIBDIR})
