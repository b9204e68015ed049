# The conda package. Build it in the repository root:
#
#   [TRANSVER_LLVM=21] rattler-build build --recipe utils/packaging/conda --output-dir build-conda
#
# $TRANSVER_CMAKE_FLAGS holds additional flags for cmake.

context:
  llvm: ${{ env.get("TRANSVER_LLVM", default="19") }}

package:
  name: transver
  version: 1.0.0 # test/docs/release.test compares this with CMakeLists.txt.

source:
  path: ../../..

build:
  number: 0
  string: clang${{ llvm }}_0
  skip: not linux
  script:
    # GNU ld stores a string such as "clang" in the tail of a path, which conda overwrites when it installs the package.
    - export LDFLAGS=-fuse-ld=lld
    - >-
      cmake -G Ninja -B build-package -DCMAKE_INSTALL_PREFIX="$PREFIX" -DTRANSVER_LLVM_PREFIX="$PREFIX"
      -DTRANSVER_CCACHE=OFF -DBUILD_TESTING=OFF ${{ env.get("TRANSVER_CMAKE_FLAGS", default="") }}
    - cmake --build build-package --parallel "$CPU_COUNT"
    # With DESTDIR, the builder's own CBMC is not copied.
    - DESTDIR=/. cmake --install build-package --strip
    - install utils/packaging/conda/post-link.sh "$PREFIX/bin/.transver-post-link.sh"

requirements:
  build:
    - cmake >=4.4
    - lld
    - ninja
    - python
  # The Clang that will load the plugin also compiles it.
  host:
    - clangdev ${{ llvm }}.*
    - clangxx ${{ llvm }}.*
    - llvmdev ${{ llvm }}.*
    # Older versions of Clang cannot parse the headers of the latest libstdc++.
    - libgcc-devel_${{ target_platform }} 12.*
    - libstdcxx-devel_${{ target_platform }} 12.*
    - libstdcxx
    - libseccomp
    - libz3
    - sysroot_${{ target_platform }} 2.34.*
    - zlib
    - zstd
  run:
    - bubblewrap
    # libFuzzer is linked with the C++ library.
    - clangxx ${{ llvm }}.*
    - compiler-rt ${{ llvm }}.*
    - llvm-tools ${{ llvm }}.*
    - ${{ pin_compatible("libstdcxx", upper_bound=None) }}

tests:
  - script:
      - cp "$PREFIX/share/doc/transver/examples/average.c" .
      - transver transform --property no-overflow average.c -o - | grep reach_error
      - clang -fplugin=libtransver.so -Xclang -plugin-arg-transver -Xclang no-overflow -c average.c
      - grep reach_error average.no-overflow.c
      - transver-cc --property no-overflow average.c -o average
      - (yes 1999999999 | ./average 2>&1 || true) | grep no-overflow

about:
  summary: Finds violations of properties in C programs, or proves that there are none
  license: Apache-2.0
  license_file: LICENSE
