# Compiler, flags and libraries that every target shares. They must be the same in each translation unit: Boost's
# separate compilation depends on it.
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang" OR CMAKE_CXX_COMPILER_VERSION VERSION_LESS 19)
  message(FATAL_ERROR "Baokeeper needs clang 19 or newer: GCC 12 and 16 miscompile coroutines (test/toolchain shows how). "
                      "Run dev/setup, then use dev/build or a preset of CMakePresets.json.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are none, and looking for them would preprocess every file twice
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

option(BAOKEEPER_TESTS "Build tests and benchmarks" ON)
option(BAOKEEPER_SANITIZE "AddressSanitizer and UBSan" OFF)
option(BAOKEEPER_FUZZ "Tell libFuzzer which values the code compares, and llvm-cov which lines it reaches" OFF)
option(BAOKEEPER_STATIC "Link one static binary" OFF)

# The optimiser would take minutes for tests that run for seconds, so they have the property UNOPTIMISED. In the preset
# deep they then compile as in the gate, and the compiler cache serves them.
set(BAOKEEPER_OPTIMISE "" CACHE STRING "Compiler options for each target without the property UNOPTIMISED")
add_compile_options("$<$<NOT:$<BOOL:$<TARGET_PROPERTY:UNOPTIMISED>>>:${BAOKEEPER_OPTIMISE}>")

if(BAOKEEPER_STATIC)
  set(OPENSSL_USE_STATIC_LIBS ON)
  set(CMAKE_FIND_LIBRARY_SUFFIXES .a)
endif()
find_package(Threads REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(ZLIB REQUIRED)
find_path(BOOST_HEADERS boost/json.hpp REQUIRED)  # only its headers are used; src/boost checks the version
find_library(DEFLATE_LIBRARY deflate REQUIRED)
find_library(LZ4_LIBRARY lz4 REQUIRED)

add_library(baokeeper_flags INTERFACE)
target_include_directories(baokeeper_flags INTERFACE ${CMAKE_SOURCE_DIR}/include)
target_include_directories(baokeeper_flags SYSTEM INTERFACE ${BOOST_HEADERS})
target_compile_definitions(baokeeper_flags INTERFACE
  BOOST_ASIO_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED BOOST_ASIO_DISABLE_BOOST_DATE_TIME
  BOOST_JSON_STATIC_LINK BOOST_ALL_NO_LIB BOOST_ENABLE_ASSERT_HANDLER
  BAOKEEPER_VERSION="${PROJECT_VERSION}")
target_compile_options(baokeeper_flags INTERFACE -Wall -Wextra -Werror -Wno-missing-field-initializers
  -ffunction-sections -fdata-sections
  # __FILE__ is the same in every folder: the compiler cache then serves clones, and no path of the machine is in the binary.
  -ffile-prefix-map=${CMAKE_SOURCE_DIR}/=)
target_link_options(baokeeper_flags INTERFACE -fuse-ld=lld-19 -Wl,--gc-sections)
# Every preset but a release has the target, so that clang-tidy knows how the file is compiled.
if(NOT BAOKEEPER_STATIC)
  add_library(optimised_strings OBJECT EXCLUDE_FROM_ALL ${CMAKE_SOURCE_DIR}/cmake/optimised_strings.cpp)
  target_compile_options(optimised_strings PRIVATE -O2 -Wall -Wextra -Werror)
endif()
if(TARGET optimised_strings AND CMAKE_BUILD_TYPE STREQUAL "Debug" AND NOT BAOKEEPER_OPTIMISE)
  # The stories of the gate take a seventh less time with it. A link option stands before the program's own objects.
  target_link_options(baokeeper_flags INTERFACE $<TARGET_OBJECTS:optimised_strings>)
  add_dependencies(baokeeper_flags optimised_strings)
endif()
if(BAOKEEPER_SANITIZE)
  target_compile_options(baokeeper_flags INTERFACE -fsanitize=address,undefined -fno-sanitize-recover=undefined -fno-omit-frame-pointer)
  target_link_options(baokeeper_flags INTERFACE -fsanitize=address,undefined)
  # Frame recycling hides leaks and use-after-free of coroutine frames.
  target_compile_definitions(baokeeper_flags INTERFACE BOOST_ASIO_DISABLE_AWAITABLE_FRAME_RECYCLING)
  # An index past the end of a string_view is often still inside some allocation, where ASan sees nothing.
  target_compile_definitions(baokeeper_flags INTERFACE _GLIBCXX_ASSERTIONS)
  # libFuzzer needs these counters of branches. With them, a short run of it needs no build of its own.
  target_compile_options(baokeeper_flags INTERFACE -fsanitize-coverage=inline-8bit-counters,pc-table)
endif()
if(BAOKEEPER_FUZZ)
  target_compile_options(baokeeper_flags INTERFACE -fsanitize=fuzzer-no-link -fprofile-instr-generate -fcoverage-mapping)
  target_link_options(baokeeper_flags INTERFACE -fprofile-instr-generate)
endif()
if(BAOKEEPER_STATIC)
  # Small: what is mapped of it is most of an idle operator's memory. Symbols would be a fifth of the image.
  # What works on clusters lies together, as dev/hot-functions found it: the kernel maps sixteen pages at a time.
  option(BAOKEEPER_SYMBOLS "keep the symbols of the static programs" OFF)
  target_link_options(baokeeper_flags INTERFACE -static-pie -Wl,--icf=all $<$<NOT:$<BOOL:${BAOKEEPER_SYMBOLS}>>:-Wl,-s>
                      -Wl,--symbol-ordering-file=${CMAKE_SOURCE_DIR}/cmake/hot_functions.txt -Wl,--no-warn-symbol-ordering)
  # Hardening; test/hardening_test.py looks for each measure in the programs.
  target_compile_options(baokeeper_flags INTERFACE -fPIE -fstack-protector-strong -fstack-clash-protection
                         -ftrivial-auto-var-init=zero)
  target_compile_definitions(baokeeper_flags INTERFACE _FORTIFY_SOURCE=3 _GLIBCXX_ASSERTIONS)
  target_link_options(baokeeper_flags INTERFACE -Wl,-z,relro,-z,now,-z,noexecstack,-z,pack-relative-relocs)
endif()
# The same reason as for optimised_strings: cmake/precompiled.cmake is not part of every build.
add_library(precompiled_for_linters OBJECT EXCLUDE_FROM_ALL ${CMAKE_SOURCE_DIR}/cmake/precompiled.cpp)
target_link_libraries(precompiled_for_linters PRIVATE baokeeper_flags)
target_link_libraries(baokeeper_flags INTERFACE OpenSSL::SSL OpenSSL::Crypto ZLIB::ZLIB Threads::Threads)
if(BAOKEEPER_STATIC)
  # Debian has no static library of fmt, and its OpenSSL can compress certificates with zstd.
  target_compile_definitions(baokeeper_flags INTERFACE FMT_HEADER_ONLY)
  find_library(ZSTD_LIBRARY zstd)
  target_link_libraries(baokeeper_flags INTERFACE $<$<BOOL:${ZSTD_LIBRARY}>:${ZSTD_LIBRARY}>)
else()
  find_package(fmt 9 REQUIRED)  # as headers alone, it would add a second to each unit
  target_link_libraries(baokeeper_flags INTERFACE fmt::fmt)
endif()
