# SPDX-License-Identifier: Apache-2.0
# The precondition engine. It is a separate executable so that the driver starts without loading LLVM's IR libraries
# and Z3, and survives a crash of the engine.

file(GLOB_RECURSE PRECOND_SOURCES CONFIGURE_DEPENDS *.cpp)
find_path(Z3_HEADERS z3.h REQUIRED)
find_library(Z3_HERE z3 REQUIRED)
foreach(name Cache Clang Files Messages Paths)
  list(APPEND PRECOND_SOURCES ${PROJECT_SOURCE_DIR}/utils/driver/support/${name}.cpp)
endforeach()
add_executable(transver-precond ${PRECOND_SOURCES} ${PROJECT_SOURCE_DIR}/plugin/shared/Documents.cpp)
target_include_directories(transver-precond SYSTEM PRIVATE ${Z3_HEADERS})
if(TARGET LLVM)
  set(PRECOND_LLVM LLVM)
else()
  llvm_map_components_to_libnames(PRECOND_LLVM analysis bitreader bitwriter core support transformutils)
endif()
target_link_libraries(transver-precond PRIVATE ${PRECOND_LLVM} ${Z3_HERE})
set_target_properties(transver-precond PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_LIBRARY_OUTPUT_DIRECTORY}
  BUILD_RPATH ${LLVM_LIBRARY_DIR} INSTALL_RPATH ${LLVM_LIBRARY_DIR})
precompile(transver-precond ${LLVM_HEADERS} llvm/Analysis/LoopInfo.h llvm/IR/DebugInfoMetadata.h llvm/IR/IntrinsicInst.h
  llvm/IR/Module.h)
by_folder(transver-precond ${PRECOND_SOURCES})
install(TARGETS transver-precond RUNTIME DESTINATION ${CMAKE_INSTALL_LIBDIR})
