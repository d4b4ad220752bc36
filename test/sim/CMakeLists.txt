# Simulations of the two systems that the operator talks to. Headers and sources live together and are included as "sim/kube/x.hpp".
find_package(yaml-cpp REQUIRED)

function(baokeeper_simulation name)
  cmake_parse_arguments(S "" "" "DEPENDS" ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.cpp)
  list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
  if(NOT sources)
    return()
  endif()
  add_library(sim_${name} STATIC ${sources})
  set_target_properties(sim_${name} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)  # one unit, as for a module
  target_include_directories(sim_${name} PUBLIC ${CMAKE_SOURCE_DIR}/test)
  target_link_libraries(sim_${name} PUBLIC ${S_DEPENDS})
endfunction()

baokeeper_simulation(kube DEPENDS baokeeper_kube yaml-cpp)
target_compile_options(sim_kube PRIVATE -O2)  # as JSON is, for the stories' sake
baokeeper_simulation(objectstore DEPENDS baokeeper_objectstore)
baokeeper_simulation(bao DEPENDS sim_kube baokeeper_bao baokeeper_job baokeeper_snapshot baokeeper_pod)
baokeeper_simulation(sandbox DEPENDS sim_bao sim_objectstore baokeeper_pki)

add_executable(baokeeper-sandbox sandbox/main.cpp)
target_link_libraries(baokeeper-sandbox PRIVATE sim_sandbox)
baokeeper_finish(baokeeper-sandbox)

foreach(simulation kube bao sandbox objectstore)
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/test/unit/sim/${simulation}*_test.cpp)
  if(TARGET sim_${simulation})
    baokeeper_test(sim_${simulation}_test SOURCES ${sources} LIBS sim_${simulation})
  endif()
endforeach()
target_link_libraries(sim_bao_test PRIVATE baokeeper_pki)

add_test(NAME sandbox_ends_test
         COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_SOURCE_DIR}/test/unit/sim/sandbox_ends_test.py $<TARGET_FILE:baokeeper-sandbox>)
set_tests_properties(sandbox_ends_test PROPERTIES LABELS "unit;gate")
add_test(NAME sandbox_volumes_test COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_SOURCE_DIR}/test/unit/sim/sandbox_volumes_test.py)
set_tests_properties(sandbox_volumes_test PROPERTIES LABELS "unit;gate")
