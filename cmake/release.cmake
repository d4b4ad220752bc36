# The toolchain of the static programs: clang builds for BAOKEEPER_ARCHITECTURE, or else for this machine's, with the Debian
# packages of dev/releasing/packages.txt, never with those of this machine. dev/build passes BAOKEEPER_SYSROOT.
set(CMAKE_SYSTEM_NAME Linux)
if(BAOKEEPER_ARCHITECTURE STREQUAL "arm64")
  set(CMAKE_SYSTEM_PROCESSOR aarch64)
elseif(BAOKEEPER_ARCHITECTURE STREQUAL "amd64")
  set(CMAKE_SYSTEM_PROCESSOR x86_64)
else()
  set(CMAKE_SYSTEM_PROCESSOR ${CMAKE_HOST_SYSTEM_PROCESSOR})
endif()
if(NOT BAOKEEPER_SYSROOT)
  execute_process(COMMAND ${CMAKE_CURRENT_LIST_DIR}/../dev/releasing/sysroot.py ${BAOKEEPER_ARCHITECTURE}
                  OUTPUT_VARIABLE found OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  set(BAOKEEPER_SYSROOT ${found} CACHE PATH "Debian's packages, unpacked")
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
