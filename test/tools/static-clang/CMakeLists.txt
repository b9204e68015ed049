# See Main.cpp.

add_executable(static-clang Main.cpp)
set(BIN ${CMAKE_CURRENT_BINARY_DIR}/bin)
set_target_properties(static-clang PROPERTIES OUTPUT_NAME clang RUNTIME_OUTPUT_DIRECTORY ${BIN} ENABLE_EXPORTS ON)
target_compile_options(static-clang PRIVATE -O0)
set(STATIC_CLANG ${BIN}/clang PARENT_SCOPE)
add_dependencies(unit-tests static-clang)

# The plugin also uses parts of the libraries that Clang itself does not.
set(MODULES transver-plugin transver-shapes transver-harness transver-modular)
list(TRANSFORM MODULES REPLACE "(.+)" "$<TARGET_FILE:\\1>" OUTPUT_VARIABLE FILES)
set(IMPORTS ${CMAKE_CURRENT_BINARY_DIR}/imports)
add_custom_command(OUTPUT ${IMPORTS}
  COMMAND ${CMAKE_NM} -D --undefined-only ${FILES} | sed -nE "s/^ *U (_Z[^@]*(4llvm|5clang)[^@]*).*/-u \\1/p" | grep -v transver > ${IMPORTS}
  DEPENDS ${MODULES} VERBATIM)
target_sources(static-clang PRIVATE ${IMPORTS})
set_target_properties(static-clang PROPERTIES LINK_DEPENDS ${IMPORTS})

file(GLOB ARCHIVES ${LLVM_LIBRARY_DIR}/libclang[A-Z]*.a ${LLVM_LIBRARY_DIR}/libLLVM*.a)
find_static_llvm(SYSTEM_LIBRARIES support)
target_link_options(static-clang PRIVATE -no-pie -fuse-ld=gold -s -Wl,@${IMPORTS})
# Main.cpp replaces CreateZ3Solver. The linker then discards all uses of Z3 but one, in a method for debuggers.
target_link_options(static-clang PRIVATE -Wl,-z,muldefs -Wl,--defsym=Z3_model_to_string=0)
target_link_libraries(static-clang PRIVATE -Wl,--start-group ${ARCHIVES} -Wl,--end-group ${SYSTEM_LIBRARIES})
