# Tests by tier. Unit tests of module M are test/unit/M/*_test.cpp, one executable M_test.
find_package(GTest REQUIRED)
add_library(gtest ALIAS GTest::gtest)
add_library(gmock ALIAS GTest::gmock)
add_library(gtest_main ALIAS GTest::gtest_main)

# baokeeper_label(LABEL TEST...): dev/testing/plan.py explains the labels that are no tiers.
function(baokeeper_label label)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS ${label})
endfunction()

foreach(module base telemetry async net kube_types kube bao objectstore job pki registry schedule snapshot api resources runtime status servers workload operations pod crds takeover management inventory mover app)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/unit/${module}/*_test.cpp)
  if(module STREQUAL operations)
    # Searches and random worlds take minutes: a program of its own, below.
    list(FILTER sources EXCLUDE REGEX "model_test\\.cpp$")
  endif()
  baokeeper_test(${module}_test SOURCES ${sources} LIBS baokeeper_${module})
endforeach()

set_tests_properties(net_test pod_test runtime_test PROPERTIES COST 200)  # they wait more than they work: first

target_link_libraries(pod_test PRIVATE baokeeper_pki)

# Field and golden tests read manifests.
foreach(module api resources)
  target_sources(${module}_test PRIVATE golden/golden.cpp sim/kube/schema/yaml_reader.cpp)
  target_link_libraries(${module}_test PRIVATE baokeeper_resources yaml-cpp)
endforeach()

# The member table of status.workload is tested with the others.
target_sources(api_test PRIVATE ${CMAKE_SOURCE_DIR}/src/status/workload_status.cpp)

file(GLOB_RECURSE models CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/unit/operations/*_model_test.cpp)
baokeeper_test(operations_model_test SLOW TIMEOUT 900 LIBS baokeeper_operations SOURCES ${models}
  unit/operations/restore/restore_world.cpp unit/operations/restore/restore_world_job.cpp
  unit/operations/restore/restore_world_operator.cpp unit/operations/restore/target_world.cpp)
set_tests_properties(operations_model_test PROPERTIES COST 500)

# A program of its own, because it is at work for minutes.
set(model unit/operations/blue_green_model)
baokeeper_test(blue_green_model_test SLOW TIMEOUT 900 LIBS baokeeper_operations SOURCES ${model}/world.cpp
  ${model}/jobs.cpp ${model}/events.cpp ${model}/operator.cpp ${model}/mistakes.cpp
  ${model}/model_test.cpp)
set_tests_properties(blue_green_model_test PROPERTIES COST 600)

# The gate is not optimised, and searches less.
add_test(NAME operations_model_sample WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
         COMMAND operations_model_test --gtest_brief=1 --gtest_filter=RestoreModel.NoOrder*:*Quiet*:*Random*)
add_test(NAME blue_green_model_sample WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
         COMMAND blue_green_model_test --gtest_brief=1 --gtest_filter=BlueGreenModel.Between*)
foreach(model operations blue_green)
  set_tests_properties(${model}_model_sample PROPERTIES TIMEOUT 300
                       ENVIRONMENT "BAOKEEPER_MODEL_TROUBLES=1;BAOKEEPER_WORLDS=20;BAOKEEPER_STATES=12000")
  baokeeper_in_gate(${model}_model_test ${model}_model_sample)
  baokeeper_label(covered_by=${model}_model_test ${model}_model_sample)
  baokeeper_label(pure ${model}_model_sample)
endforeach()

# Its model checks are ten times slower there: fewer random worlds, and time for the rest.
if(BAOKEEPER_SANITIZE)
  set_tests_properties(operations_model_test PROPERTIES ENVIRONMENT "BAOKEEPER_WORLDS=80")
  set_tests_properties(blue_green_model_test PROPERTIES ENVIRONMENT "BAOKEEPER_STATES=20000")
endif()

target_include_directories(objectstore_test PRIVATE ${CMAKE_SOURCE_DIR}/src/objectstore)
target_sources(objectstore_test PRIVATE unit/objectstore/fake_s3.cpp unit/objectstore/real_time.cpp
  unit/objectstore/dialogue.cpp)
# Retention is tried against the same bucket.
target_sources(job_test PRIVATE unit/objectstore/fake_s3.cpp unit/objectstore/real_time.cpp)

# With this interpreter, tests find the packages of the tree.
set(Python3_EXECUTABLE ${CMAKE_SOURCE_DIR}/dev/python)
find_package(Python3 REQUIRED COMPONENTS Interpreter)

# Under sanitizers run what dev/test runs under them; the contracts can be built by name.
if(BAOKEEPER_SANITIZE)
  add_subdirectory(sim)
  add_subdirectory(job)
  add_subdirectory(scenario)
  add_subdirectory(fault)
  add_subdirectory(contract EXCLUDE_FROM_ALL)
  # What CI has time for: decisions and renderings are values in and values out, and the stories
  # go through them.
  add_custom_target(tests_with_state)
  add_dependencies(tests_with_state baokeeper-sandbox)
  foreach(directory . sim job scenario fault)
    get_property(targets DIRECTORY ${directory} PROPERTY BUILDSYSTEM_TARGETS)
    list(FILTER targets INCLUDE REGEX "_test$")
    foreach(module api blue_green_model operations operations_model pki resources schedule status workload)
      list(REMOVE_ITEM targets ${module}_test)
      if(TARGET ${module}_test)
        set_property(TEST ${module}_test APPEND PROPERTY LABELS pure)
      endif()
    endforeach()
    add_dependencies(tests_with_state ${targets})
  endforeach()
  return()
endif()

add_test(NAME manifests_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/manifests_test.py)
add_test(NAME history_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/history_test.py)
set_tests_properties(history_test PROPERTIES LABELS "unit;gate" TIMEOUT 60)
add_test(NAME presets_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/presets_test.py)
set_tests_properties(presets_test PROPERTIES LABELS "unit;gate" TIMEOUT 300 COST 100)
add_test(NAME argocd_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/argocd_test.py)
add_test(NAME completion_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/completion_test.py
         $<TARGET_FILE:kubectl-baokeeper>)
set_tests_properties(manifests_test argocd_test completion_test PROPERTIES
  LABELS contract TIMEOUT 120 SKIP_RETURN_CODE 77)

add_test(NAME seeded_patches_apply COMMAND ${CMAKE_SOURCE_DIR}/dev/seeded --check)
set_tests_properties(seeded_patches_apply PROPERTIES LABELS "unit;gate" TIMEOUT 60)
foreach(tier fuzz seeded)  # each builds what it needs
  add_test(NAME ${tier}_command COMMAND ${CMAKE_SOURCE_DIR}/dev/${tier})
  set_tests_properties(${tier}_command PROPERTIES LABELS ${tier} TIMEOUT 5400)
endforeach()

foreach(directory toolchain docs crd sim job scenario fault contract live alerts layers style runner chaos e2e release)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${directory}/CMakeLists.txt)
    add_subdirectory(${directory})
  endif()
endforeach()
