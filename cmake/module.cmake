# baokeeper_module(NAME [DEPENDS m...] [APART folder...]): static library baokeeper_NAME from the sources below src/NAME (main.cpp aside).
# A module is compiled as one unit, because each further unit instantiates the same templates again. The folders
# that APART names are a second unit. Names in unnamed namespaces must differ within a unit.
function(baokeeper_module name)
  cmake_parse_arguments(M "THIRD_PARTY" "" "DEPENDS;APART" ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/src/${name}/*.cpp)
  list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
  set(target baokeeper_${name})
  if(NOT sources)
    add_library(${target} INTERFACE)
    set(visibility INTERFACE)
  else()
    add_library(${target} STATIC ${sources})
    set(visibility PUBLIC)
    if(M_THIRD_PARTY)
      target_compile_options(${target} PRIVATE -w)
      set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)  # each unit is a library of its own
    else()
      target_include_directories(${target} PRIVATE ${CMAKE_SOURCE_DIR}/src/${name})
      set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
      set_source_files_properties(${sources} PROPERTIES UNITY_GROUP main)
      if(M_APART)
        list(JOIN M_APART "|" folders)
        list(FILTER sources INCLUDE REGEX "/src/${name}/(${folders})/")
        set_source_files_properties(${sources} PROPERTIES UNITY_GROUP apart)
      endif()
    endif()
  endif()
  target_link_libraries(${target} ${visibility} baokeeper_flags)
  foreach(other ${M_DEPENDS})
    target_link_libraries(${target} ${visibility} baokeeper_${other})
  endforeach()
endfunction()

# Options of a final executable.
function(baokeeper_finish target)
  set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}
                                             LINK_DEPENDS ${CMAKE_SOURCE_DIR}/cmake/hot_functions.txt)
endfunction()

# Tests of the gate: `dev/test` builds the target `gate` and runs what carries that label.
add_custom_target(gate)
function(baokeeper_in_gate target test)
  add_dependencies(gate ${target})
  set_property(TEST ${test} APPEND PROPERTY LABELS gate)
endfunction()

# baokeeper_test(NAME SOURCES... [LIBS ...]): a GoogleTest executable, one ctest entry per executable, with the tier as its label.
# Every unit test is in the gate. SLOW marks a search that takes minutes: the gate runs a smaller one under another name.
# SLOW and OPTIMISED tests spend their time in their own code, so only they are optimised.
# Each test file has a namespace of its own, so that many fit into one unit.
function(baokeeper_test name)
  cmake_parse_arguments(T "SLOW;OPTIMISED" "TIER;TIMEOUT" "SOURCES;LIBS" ${ARGN})
  if(NOT T_SOURCES)
    return()
  endif()
  add_executable(${name} ${T_SOURCES})
  set_target_properties(${name} PROPERTIES UNITY_BUILD_BATCH_SIZE 40)
  target_include_directories(${name} PRIVATE ${CMAKE_SOURCE_DIR}/test)
  # Found by the include path: the compiler cache does not serve another clone if this option names a directory.
  target_compile_options(${name} PRIVATE --include=reason_matchers.hpp)
  target_link_libraries(${name} PRIVATE ${T_LIBS} gtest gmock gtest_main)
  add_test(NAME ${name} COMMAND ${name} --gtest_brief=1 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  if(NOT T_TIER)
    set(T_TIER unit)
  endif()
  if(NOT T_TIMEOUT)
    set(T_TIMEOUT 300)
  endif()
  set_tests_properties(${name} PROPERTIES LABELS ${T_TIER} TIMEOUT ${T_TIMEOUT})
  if(T_TIER STREQUAL unit AND NOT T_SLOW)
    baokeeper_in_gate(${name} ${name})
  endif()
  if(NOT T_SLOW AND NOT T_OPTIMISED)
    set_target_properties(${name} PROPERTIES UNOPTIMISED ON)
  endif()
endfunction()
