# The toolchain of a release: clang builds for BAOKEEPER_ARCHITECTURE with the Debian packages of dev/releasing/packages.txt,
# never with those of this machine. dev/release passes BAOKEEPER_SYSROOT.
set(CMAKE_SYSTEM_NAME Linux)
if(BAOKEEPER_ARCHITECTURE STREQUAL "arm64")
  set(CMAKE_SYSTEM_PROCESSOR aarch64)
elseif(BAOKEEPER_ARCHITECTURE STREQUAL "amd64")
  set(CMAKE_SYSTEM_PROCESSOR x86_64)
else()
  message(FATAL_ERROR "BAOKEEPER_ARCHITECTURE is '${BAOKEEPER_ARCHITECTURE}': use the preset release-amd64 or release-arm64")
endif()
if(NOT BAOKEEPER_SYSROOT)
  set(BAOKEEPER_SYSROOT "$ENV{BAOKEEPER_SYSROOT}")
endif()
if(NOT EXISTS "${BAOKEEPER_SYSROOT}/usr/include")
  message(FATAL_ERROR "BAOKEEPER_SYSROOT names no directory with Debian's packages. Run: "
                      "BAOKEEPER_SYSROOT=$(dev/releasing/sysroot.py ${BAOKEEPER_ARCHITECTURE}) dev/build --preset release-${BAOKEEPER_ARCHITECTURE}")
endif()
# CMake tries the compiler in projects of its own, which read this file again.
set(CMAKE_TRY_COMPILE_PLATFORM_VARIABLES BAOKEEPER_ARCHITECTURE BAOKEEPER_SYSROOT)

set(CMAKE_CXX_COMPILER clang++-19)
set(CMAKE_CXX_COMPILER_TARGET ${CMAKE_SYSTEM_PROCESSOR}-linux-gnu)
set(CMAKE_SYSROOT ${BAOKEEPER_SYSROOT})
# The packages hold no shared libraries. linked.d tells dev/release what is in the program.
set(CMAKE_EXE_LINKER_FLAGS_INIT "-static-pie -fuse-ld=lld-19 -Wl,--dependency-file=linked.d")
# __FILE__ of a header does not say where this machine keeps it.
set(CMAKE_CXX_FLAGS_INIT "-ffile-prefix-map=${BAOKEEPER_SYSROOT}=")
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
