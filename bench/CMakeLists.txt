# The in-process benchmarks. `bench/run reconcile` builds and runs them with the preset `bench`; in
# other presets they are only kept compiling.
find_package(benchmark)  # dev/setup --all installs it
if(NOT benchmark_FOUND)
  return()
endif()
add_executable(reconcile_benchmark reconcile_benchmark.cpp operator_bench.cpp allocations.cpp)
target_include_directories(reconcile_benchmark PRIVATE ${CMAKE_SOURCE_DIR}/src/app)
target_link_libraries(reconcile_benchmark PRIVATE scenario benchmark::benchmark)

add_executable(snapshot_benchmark snapshot_benchmark.cpp)
target_include_directories(snapshot_benchmark PRIVATE ${CMAKE_SOURCE_DIR}/test)
target_link_libraries(snapshot_benchmark PRIVATE baokeeper_snapshot benchmark::benchmark)

add_executable(store_copy store_copy.cpp)
target_link_libraries(store_copy PRIVATE baokeeper_objectstore)

# The preset `bench` optimises everything.
set_target_properties(reconcile_benchmark snapshot_benchmark store_copy PROPERTIES UNOPTIMISED ON)
