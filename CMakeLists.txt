# SPDX-License-Identifier: Apache-2.0
# Builds the TransVer Clang plugin, the driver `transver`, and their tests.
#
#   cmake -G Ninja -B build [-DTRANSVER_LLVM=14..22 | -DTRANSVER_LLVM_PREFIX=... | -DClang_DIR=...] && ninja -C build [check]

cmake_minimum_required(VERSION 4.4)
set(TRANSVER_LLVM 19 CACHE STRING "Major version of the LLVM to build against")
set(TRANSVER_LLVM_PREFIX "" CACHE PATH "Prefix of LLVM and the other dependencies, such as a conda environment")
if(NOT CMAKE_CURRENT_SOURCE_DIR STREQUAL CMAKE_SOURCE_DIR)
  include(utils/packaging/cmake/Subproject.cmake)
  return()
endif()
if(TRANSVER_LLVM_PREFIX)
  list(PREPEND CMAKE_PREFIX_PATH "${TRANSVER_LLVM_PREFIX}")
else()
  set(TRANSVER_LLVM_PREFIX /usr/lib/llvm-${TRANSVER_LLVM})
endif()

# Prefer Clang as the compiler: it is installed anyway, and compiles its own headers twice as fast as GCC.
find_program(TRANSVER_CLANG clang PATHS "${TRANSVER_LLVM_PREFIX}/bin" NO_DEFAULT_PATH)
if(TRANSVER_CLANG AND NOT CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX} AND NOT DEFINED ENV{CC})
  set(CMAKE_C_COMPILER "${TRANSVER_CLANG}")
  set(CMAKE_CXX_COMPILER "${TRANSVER_CLANG}++")
endif()
project(TransVer VERSION 1.0.0 LANGUAGES C CXX)

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, RelWithDebInfo or Debug" FORCE)
endif()

# Select the Clang to build against: Clang_DIR if set, otherwise the one in TRANSVER_LLVM_PREFIX.
if(NOT Clang_DIR)
  set(Clang_DIR "${TRANSVER_LLVM_PREFIX}/lib/cmake/clang" CACHE PATH "" FORCE)
endif()
if(NOT LLVM_DIR)
  set(LLVM_DIR "${Clang_DIR}/../llvm")
endif()
find_package(Clang REQUIRED CONFIG)
# find_package falls back to any installed version. That is welcome only in place of the default.
if(NOT TRANSVER_LLVM EQUAL 19 AND NOT TRANSVER_LLVM EQUAL LLVM_VERSION_MAJOR)
  unset(Clang_DIR CACHE)
  unset(LLVM_DIR CACHE)
  message(FATAL_ERROR "Found Clang ${LLVM_VERSION_MAJOR}, not ${TRANSVER_LLVM}; run utils/install-deps ${TRANSVER_LLVM}")
endif()
message(STATUS "Clang ${LLVM_PACKAGE_VERSION} in ${LLVM_TOOLS_BINARY_DIR}")

# The driver and the plugin find each other and their data by relative paths, in a build tree as in an installation.
set(CMAKE_INSTALL_BINDIR bin)
set(CMAKE_INSTALL_LIBDIR lib)
set(CMAKE_INSTALL_DATADIR share)
if(NOT CMAKE_INSTALL_DOCDIR)
  set(CMAKE_INSTALL_DOCDIR share/doc/transver)
endif()
include(GNUInstallDirs)
# The Clang that loads the plugin also compiles it, and Clang 14 cannot compile its own headers as C++23.
set(CMAKE_CXX_STANDARD 17)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
# Release builds use -O2, like Debian's LLVM. CI tests the older LLVM versions with assertions (see .ci/run).
string(REPLACE "-O3" "-O2" CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")

add_compile_options(-Wall -Wextra $<$<COMPILE_LANGUAGE:CXX>:-fno-plt> $<$<COMPILE_LANGUAGE:CXX>:-fno-exceptions> $<$<COMPILE_LANGUAGE:CXX>:-fvisibility-inlines-hidden>)
# GCC reports false positives in LLVM's headers and in std::optional. LLVM's own build disables these warnings too.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_compile_options(-Wno-maybe-uninitialized -Wno-nonnull)
endif()
# The replacements for deprecated APIs do not exist in the older LLVM versions that we support.
if(LLVM_VERSION_MAJOR GREATER 19)
  add_compile_options(-Wno-deprecated-declarations)
endif()
if(NOT LLVM_ENABLE_RTTI)
  add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-fno-rtti>)
endif()
separate_arguments(LLVM_DEFINITIONS_LIST NATIVE_COMMAND "${LLVM_DEFINITIONS}")
add_definitions(${LLVM_DEFINITIONS_LIST})
include_directories(plugin utils ${CMAKE_BINARY_DIR}/include)
include_directories(SYSTEM ${CLANG_INCLUDE_DIRS} ${LLVM_INCLUDE_DIRS})

configure_file(utils/packaging/cmake/Config.h.in include/transver/Config.h)
# Embed the C support code of instrumented programs as string literals (plugin/shared/code/Fixed.h).
file(GLOB_RECURSE FIXED_C CONFIGURE_DEPENDS plugin/*.c utils/runtime/fuzz/harness/*.h)
foreach(TEXT ${FIXED_C})
  cmake_path(GET TEXT STEM NAME)
  file(READ ${TEXT} CONTENT)
  file(CONFIGURE OUTPUT include/transver/${NAME}.inc CONTENT "R\"C(@CONTENT@)C\"\n" @ONLY)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${TEXT})
endforeach()

# Use ccache if it is installed, unless the user has chosen a compiler launcher.
option(TRANSVER_CCACHE "Use ccache if it is installed" ON)
find_program(TRANSVER_CCACHE_PROGRAM ccache)
if(TRANSVER_CCACHE AND TRANSVER_CCACHE_PROGRAM AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  # ccache caches users of a precompiled header only with these settings.
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_SLOPPINESS=pch_defines,time_macros
    ${TRANSVER_CCACHE_PROGRAM})
  add_compile_options("$<$<COMPILE_LANG_AND_ID:CXX,Clang>:SHELL:-Xclang -fno-pch-timestamp>")
elseif(CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()

# Precompiles the headers that most sources of TARGET include; parsing them is most of the compile time.
function(precompile TARGET)
  list(TRANSFORM ARGN REPLACE "(.+)" "<\\1>")
  target_precompile_headers(${TARGET} PRIVATE ${ARGN})
endfunction()
# TARGET must have the flags of OWNER. Clang 22 rejects even another optimization level.
function(reuse_precompiled TARGET OWNER)
  if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(${TARGET} REUSE_FROM ${OWNER})
  endif()
endfunction()
# Unity builds avoid instantiating the same templates repeatedly. The files of a directory are compiled as one
# translation unit, so file-local names must be unique within the directory.
option(TRANSVER_UNITY "Compile each directory as one unit (faster full builds, slower incremental builds)" ON)
function(by_folder TARGET)
  set_target_properties(${TARGET} PROPERTIES UNITY_BUILD ${TRANSVER_UNITY} UNITY_BUILD_MODE GROUP)
  foreach(source ${ARGN})
    cmake_path(ABSOLUTE_PATH source)
    cmake_path(GET source PARENT_PATH folder)
    string(REGEX REPLACE "(/(plugin/weave|plugin/reduce|engines/shapes))/.*" "\\1" group ${folder})
    if(NOT folder MATCHES "/(shadow|numeric|threads)$")
      set(folder ${group})
    endif()
    cmake_path(GET folder FILENAME folder)
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${folder})
  endforeach()
endfunction()
set(LLVM_HEADERS llvm/ADT/StringExtras.h llvm/Support/FileSystem.h llvm/Support/JSON.h llvm/Support/Path.h
  llvm/Support/FormatVariadic.h llvm/Support/raw_ostream.h deque future map set)
# For a TARGET that does little computing. Less inlining halves the time in the optimizer.
function(optimize_lightly TARGET)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_CXX_FLAGS_RELEASE MATCHES -O2)
    target_compile_options(${TARGET} PRIVATE -O1 "SHELL:-mllvm -inline-threshold=25 -mllvm -inlinehint-threshold=50")
  endif()
endfunction()

# Embed the built-in property automata in the plugin and the driver.
file(GLOB AUTOMATA CONFIGURE_DEPENDS automata/*.ia)
set(EMBEDDED ${CMAKE_BINARY_DIR}/EmbeddedAutomata.cpp)
add_custom_command(OUTPUT ${EMBEDDED}
  COMMAND ${CMAKE_COMMAND} "-DOUTPUT=${EMBEDDED}" "-DFILES=${AUTOMATA}" "-DLIBRARY=${PROJECT_SOURCE_DIR}/automata/library.txt"
          -P ${PROJECT_SOURCE_DIR}/utils/packaging/cmake/EmbedAutomata.cmake
  DEPENDS ${AUTOMATA} automata/library.txt utils/packaging/cmake/EmbedAutomata.cmake
  COMMENT "Embedding the automata" VERBATIM)

# Code that does not depend on Clang, shared by the plugin and the driver.
file(GLOB_RECURSE AUTOMATON_SOURCES CONFIGURE_DEPENDS plugin/automaton/*.cpp plugin/shared/*.cpp)
add_library(automaton OBJECT ${AUTOMATON_SOURCES} ${EMBEDDED})
precompile(automaton ${LLVM_HEADERS})
by_folder(automaton ${AUTOMATON_SOURCES})
optimize_lightly(automaton)
# The description of the C library alone, for the loop prover and the hang detector.
add_library(library-table STATIC plugin/shared/LibraryTable.cpp plugin/shared/Wildcards.cpp ${EMBEDDED})
add_dependencies(library-table automaton)

# The plugin leaves LLVM's and Clang's symbols undefined and uses those of the clang that loads it; linking them
# again would register their command-line options twice. `-z now` turns a missing symbol into a load-time error.
# The plugin's own functions are bound at link time. Clang loads it through utils/loader.
file(GLOB_RECURSE PLUGIN_SOURCES CONFIGURE_DEPENDS plugin/*.cpp)
list(FILTER PLUGIN_SOURCES EXCLUDE REGEX "/plugin/(automaton|shared|passes/modular)/")
# Only these directories take a noticeable part of the time on a large program.
set(HOT "/plugin/(analysis/(dataflow|value)|cfa|product|support|support/(ast|source))/[^/]*$")
set(HOT_SOURCES ${PLUGIN_SOURCES})
set(COLD_SOURCES ${PLUGIN_SOURCES})
list(FILTER HOT_SOURCES INCLUDE REGEX ${HOT})
list(FILTER COLD_SOURCES EXCLUDE REGEX ${HOT})
add_library(plugin-hot OBJECT ${HOT_SOURCES})
by_folder(plugin-hot ${HOT_SOURCES})
set(PLUGIN_HEADERS clang/AST/ASTContext.h clang/AST/Attr.h clang/AST/ExprCXX.h clang/AST/StmtOpenMP.h
  clang/Basic/Builtins.h clang/Basic/TargetInfo.h clang/Frontend/CompilerInstance.h llvm/Option/ArgList.h
  llvm/Support/FormatVariadic.h llvm/Support/thread.h deque set
  clang/Lex/Preprocessor.h llvm/ADT/BitVector.h llvm/ADT/SetVector.h llvm/ADT/StringExtras.h llvm/ADT/StringSet.h
  llvm/Support/JSON.h functional map optional
  product/Product.h shared/Reported.h support/Library.h support/Types.h support/ast/Children.h support/ast/LValue.h
  support/ast/Visitor.h support/options/Options.h support/source/Edits.h support/source/TokenBuffer.h)
precompile(plugin-hot ${PLUGIN_HEADERS})

# Adds a library that is loaded into Clang, with the sources in the remaining arguments.
function(add_clang_module TARGET)
  add_library(${TARGET} MODULE ${ARGN})
  set_target_properties(${TARGET} PROPERTIES DEFINE_SYMBOL "")
  target_link_options(${TARGET} PRIVATE -Wl,-z,now -Wl,-Bsymbolic-functions)
  by_folder(${TARGET} ${ARGN})
  install(TARGETS ${TARGET} LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR})
endfunction()
add_clang_module(transver-plugin ${COLD_SOURCES})
target_link_libraries(transver-plugin PRIVATE automaton plugin-hot)
set_target_properties(transver-plugin PROPERTIES OUTPUT_NAME transver-core)
precompile(transver-plugin ${PLUGIN_HEADERS})
optimize_lightly(transver-plugin)

# The modules that the plugin loads on demand (plugin/frontend/Modules.cpp).
file(GLOB_RECURSE SHAPES_SOURCES CONFIGURE_DEPENDS utils/engines/shapes/*.cpp)
add_clang_module(transver-shapes ${SHAPES_SOURCES})
reuse_precompiled(transver-shapes plugin-hot)
file(GLOB MODULAR_SOURCES CONFIGURE_DEPENDS plugin/passes/modular/*.cpp)
add_clang_module(transver-modular ${MODULAR_SOURCES})
reuse_precompiled(transver-modular transver-plugin)
optimize_lightly(transver-modular)
file(GLOB API_SOURCES CONFIGURE_DEPENDS utils/harness/api/*.cpp)
add_library(api OBJECT ${API_SOURCES})
reuse_precompiled(api automaton)
by_folder(api ${API_SOURCES})
optimize_lightly(api)
file(GLOB HARNESS_SOURCES CONFIGURE_DEPENDS utils/harness/*.cpp)
add_clang_module(transver-harness ${HARNESS_SOURCES})
target_link_libraries(transver-harness PRIVATE api)
reuse_precompiled(transver-harness transver-plugin)
optimize_lightly(transver-harness)

install(FILES ${AUTOMATA} automata/library.txt DESTINATION ${CMAKE_INSTALL_DATADIR}/transver/automata)
install(DIRECTORY docs/ DESTINATION ${CMAKE_INSTALL_DOCDIR} PATTERN "*.1" EXCLUDE)
install(PROGRAMS utils/packaging/hooks/pre-commit utils/get-engines DESTINATION ${CMAKE_INSTALL_DATADIR}/transver)
install(DIRECTORY utils/packaging/benchexec DESTINATION ${CMAKE_INSTALL_DATADIR}/transver PATTERN __pycache__ EXCLUDE)
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME copyright)

# CBMC, if utils/get-engines has unpacked it. A package leaves that to its user.
set(DATA_HOME "$ENV{XDG_DATA_HOME}")
if(NOT DATA_HOME)
  set(DATA_HOME "$ENV{HOME}/.local/share")
endif()
file(MAKE_DIRECTORY ${CMAKE_LIBRARY_OUTPUT_DIRECTORY}/transver)
file(CREATE_LINK "${DATA_HOME}/transver/cbmc" ${CMAKE_LIBRARY_OUTPUT_DIRECTORY}/transver/cbmc SYMBOLIC)
# The links in bin/ work as soon as it is unpacked. They must not hide a CBMC of the system.
file(MAKE_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
foreach(name cbmc goto-cc goto-instrument)
  file(REMOVE ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${name})
  execute_process(COMMAND sh -c "command -v ${name}" OUTPUT_VARIABLE ON_PATH)
  if(NOT ON_PATH)
    file(CREATE_LINK ../lib/transver/cbmc/${name} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${name} SYMBOLIC)
  endif()
endforeach()
install(CODE "if(NOT CMAKE_INSTALL_PREFIX MATCHES /_CPack_Packages/ AND \"\$ENV{DESTDIR}\" STREQUAL \"\")
  file(INSTALL \"${DATA_HOME}/transver/cbmc\" DESTINATION \"\${CMAKE_INSTALL_PREFIX}/lib/transver\" OPTIONAL USE_SOURCE_PERMISSIONS)
endif()")
set(GOTO_CC ${PROJECT_SOURCE_DIR}/utils/packaging/cbmc/transver-goto-cc)
file(CREATE_LINK ${GOTO_CC} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/transver-goto-cc SYMBOLIC)
install(PROGRAMS ${GOTO_CC} DESTINATION ${CMAKE_INSTALL_BINDIR})

include(utils/packaging/cmake/LinkLLVM.cmake)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  set(TRANSVER_HAS_HANG_DETECTOR ON)
endif()

add_subdirectory(utils/loader)
add_subdirectory(utils/runtime)
add_subdirectory(utils/models)
add_dependencies(transver-plugin models-index)
add_subdirectory(utils/engines/loops)
add_subdirectory(utils/driver)
if(TRANSVER_HAS_HANG_DETECTOR)
  add_subdirectory(utils/hangs)
endif()
add_subdirectory(utils/sandbox)
option(BUILD_TESTING "Build the tests" ON)
if(BUILD_TESTING)
  add_subdirectory(test)
endif()

set(TRANSVER_ASSERTIONS "" CACHE STRING "The targets that keep their assertions in a release build, such as driver")
foreach(target ${TRANSVER_ASSERTIONS})
  target_compile_options(${target} PRIVATE -UNDEBUG)
endforeach()

# What `transver transform` and `transver check` need to find a violation in a program. utils/demo builds only this.
add_custom_target(minimal)
add_dependencies(minimal transver models-index transver_fuzz transver_rt)
include(utils/packaging/cmake/Package.cmake)

option(TRANSVER_SANITIZE "Build with AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
if(TRANSVER_SANITIZE)
  add_subdirectory(test/dev/sanitize)
endif()
option(TRANSVER_FUZZERS "Build the fuzzers of test/dev/fuzz" OFF)
if(TRANSVER_FUZZERS)
  add_subdirectory(test/dev/fuzz)
endif()
