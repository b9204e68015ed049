# SPDX-License-Identifier: Apache-2.0
# Settings for working on TransVer: cmake -G Ninja -C utils/packaging/cmake/Developer.cmake -B build-dev
#
# Each file is compiled on its own, with assertions. An edit rebuilds little, and compile_commands.json suits clangd.
set(TRANSVER_UNITY OFF CACHE BOOL "")
set(CMAKE_BUILD_TYPE Debug CACHE STRING "")
