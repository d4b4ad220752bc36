# Every reader of outside bytes: for libFuzzer in the presets with sanitizers, as a test in the others.
add_library(fuzz_targets STATIC target.cpp mutate.cpp text_targets.cpp wire_targets.cpp store_targets.cpp object_targets.cpp
            ../sim/kube/schema/yaml_reader.cpp)
target_include_directories(fuzz_targets PUBLIC ${CMAKE_SOURCE_DIR}/test PRIVATE ${CMAKE_SOURCE_DIR}/src)
foreach(module objectstore plugin pod)  # their headers name each other without the module
  target_include_directories(fuzz_targets PRIVATE ${CMAKE_SOURCE_DIR}/src/${module})
endforeach()
target_link_libraries(fuzz_targets PUBLIC baokeeper_app baokeeper_plugin yaml-cpp)

if(BAOKEEPER_SANITIZE)
  add_executable(fuzzer fuzzer.cpp)
  target_link_libraries(fuzzer PRIVATE fuzz_targets)
  target_link_options(fuzzer PRIVATE -fsanitize=fuzzer)
else()
  baokeeper_test(fuzz_test SOURCES fuzz_test.cpp LIBS fuzz_targets)
  set_target_properties(fuzz_targets PROPERTIES UNOPTIMISED ON)
endif()
