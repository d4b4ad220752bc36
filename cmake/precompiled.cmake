# Headers that nearly every file reads, read once for all: a quarter of the first build's time. The compiler cache cannot
# serve such files to another clone, so dev/build asks for this only where there is no cache yet.
# No others: a file that lacks an include, or has a name that one more header takes, would compile in one build only.
set(common <algorithm> <chrono> <functional> <map> <memory> <set> <sstream> <variant> <boost/json.hpp> <fmt/format.h>
  <baokeeper/async/deadline.hpp> <baokeeper/kube/object.hpp> ${CMAKE_SOURCE_DIR}/cmake/precompiled.hpp)
# A precompiled header serves one set of options: these have -O2 in every preset (test/presets_test.py).
set(optimised baokeeper_kube_types sim_kube)
foreach(name precompiled precompiled_optimised precompiled_tests)
  add_library(${name} STATIC EXCLUDE_FROM_ALL ${CMAKE_SOURCE_DIR}/cmake/precompiled.cpp)
  target_link_libraries(${name} PRIVATE baokeeper_flags)
  target_precompile_headers(${name} PRIVATE ${common})
endforeach()
target_compile_options(precompiled_optimised PRIVATE -O2)
target_precompile_headers(precompiled_tests PRIVATE <gtest/gtest.h> <gmock/gmock.h>)

function(baokeeper_precompile directory)
  get_property(targets DIRECTORY ${directory} PROPERTY BUILDSYSTEM_TARGETS)
  foreach(target ${targets})
    get_target_property(type ${target} TYPE)
    get_target_property(libraries ${target} LINK_LIBRARIES)
    if("gmock" IN_LIST libraries AND NOT target MATCHES "^toolchain_")
      target_precompile_headers(${target} REUSE_FROM precompiled_tests)
    elseif(target IN_LIST optimised)
      target_precompile_headers(${target} REUSE_FROM precompiled_optimised)
    elseif(type MATCHES "^(STATIC_LIBRARY|EXECUTABLE)$" AND NOT target MATCHES "^(baokeeper_boost|precompiled.*|toolchain_.*)$")
      target_precompile_headers(${target} REUSE_FROM precompiled)
    endif()
  endforeach()
  get_property(below DIRECTORY ${directory} PROPERTY SUBDIRECTORIES)
  foreach(next ${below})
    baokeeper_precompile(${next})
  endforeach()
endfunction()
baokeeper_precompile(${CMAKE_SOURCE_DIR})
