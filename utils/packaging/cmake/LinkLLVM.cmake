# SPDX-License-Identifier: Apache-2.0
find_package(Threads REQUIRED)
include(CheckCXXSourceCompiles)

# Sets RESULT to the linker arguments for the static libraries of the LLVM components in the remaining arguments.
# LLVM's CMake targets would also require the headers of their dependencies.
function(find_static_llvm RESULT)
  execute_process(COMMAND ${LLVM_TOOLS_BINARY_DIR}/llvm-config --link-static --libfiles ${ARGN}
    OUTPUT_VARIABLE LIBRARIES OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  separate_arguments(LIBRARIES)
  find_library(ZLIB_HERE NAMES z libz.so.1)
  find_library(ZSTD_HERE NAMES zstd libzstd.so.1)
  find_library(TINFO_HERE NAMES tinfo libtinfo.so.6)
  foreach(library ${ZLIB_HERE} ${ZSTD_HERE} ${TINFO_HERE})
    if(library)
      list(APPEND LIBRARIES ${library})
    endif()
  endforeach()
  set(${RESULT} -Wl,--gc-sections -Wl,--as-needed ${LIBRARIES} Threads::Threads dl PARENT_SCOPE)
endfunction()

# Links the LLVM components in the remaining arguments into the executable NAME. Loading the shared LLVM library takes
# longer than most commands do, so they are linked statically if they and their dependencies are installed.
function(link_llvm_parts NAME)
  find_static_llvm(CMAKE_REQUIRED_LIBRARIES symbolize)
  set(CMAKE_REQUIRED_INCLUDES ${LLVM_INCLUDE_DIRS})
  set(CMAKE_REQUIRED_FLAGS -fno-rtti)
  check_cxx_source_compiles("#include <llvm/DebugInfo/Symbolize/Symbolize.h>
    int main(int, char **words) { return !llvm::symbolize::LLVMSymbolizer().symbolizeCode(std::string(words[0]), {0, 0}); }"
    HAS_OWN_LLVM)
  if(HAS_OWN_LLVM)
    find_static_llvm(LIBRARIES ${ARGN})
  elseif(TARGET LLVM)
    set(LIBRARIES LLVM)
  else()
    llvm_map_components_to_libnames(LIBRARIES ${ARGN})
  endif()
  target_link_libraries(${NAME} PRIVATE ${LIBRARIES} Threads::Threads)
  set_target_properties(${NAME} PROPERTIES BUILD_RPATH ${LLVM_LIBRARY_DIR} INSTALL_RPATH ${LLVM_LIBRARY_DIR})
endfunction()

# Likewise for an executable that also uses Clang's libraries. The linker takes from them what it needs.
function(link_clang_parts NAME)
  file(GLOB ARCHIVES ${LLVM_LIBRARY_DIR}/libclang[A-Z]*.a ${LLVM_LIBRARY_DIR}/libLLVM[A-Z]*.a)
  find_static_llvm(SYSTEM support)
  list(JOIN ARCHIVES "," ARCHIVES)
  set(CMAKE_REQUIRED_LIBRARIES -Wl,--start-group,${ARCHIVES},--end-group ${SYSTEM})
  set(CMAKE_REQUIRED_INCLUDES ${LLVM_INCLUDE_DIRS} ${CLANG_INCLUDE_DIRS})
  set(CMAKE_REQUIRED_FLAGS -fno-rtti)
  check_cxx_source_compiles("#include <clang/Tooling/CompilationDatabase.h>
    #include <llvm/DebugInfo/Symbolize/Symbolize.h>
    int main(int, char **words) {
      std::string text = words[0];
      return !clang::tooling::CompilationDatabase::loadFromDirectory(text, text) +
             !llvm::symbolize::LLVMSymbolizer().symbolizeCode(text, {0, 0});
    }" HAS_OWN_CLANG)
  if(HAS_OWN_CLANG)
    target_link_libraries(${NAME} PRIVATE ${CMAKE_REQUIRED_LIBRARIES})
  else()
    target_link_libraries(${NAME} PRIVATE clang-cpp LLVM Threads::Threads)
  endif()
  set_target_properties(${NAME} PROPERTIES BUILD_RPATH ${LLVM_LIBRARY_DIR} INSTALL_RPATH ${LLVM_LIBRARY_DIR})
endfunction()
