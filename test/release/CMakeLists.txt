# What dev/release makes. They build the product several times, so they are no part of the gate.
foreach(test made_twice arm64 checked dockerfile)
  add_test(NAME release_${test} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/${test}_test.py)
  set_tests_properties(release_${test} PROPERTIES LABELS release TIMEOUT 7200 SKIP_RETURN_CODE 77 RUN_SERIAL ON)
endforeach()

# Its parts, without a build.
add_test(NAME release_parts COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/parts_test.py)
set_tests_properties(release_parts PROPERTIES LABELS "contract" TIMEOUT 120)

# The plugin has a build of its own, which does not notice by itself when the plugin needs another module.
add_test(NAME plugin_cross_build COMMAND ${CMAKE_SOURCE_DIR}/dev/plugin darwin-arm64)
set_tests_properties(plugin_cross_build PROPERTIES LABELS toolchain TIMEOUT 1800)
baokeeper_label(covered_by=release_made_twice plugin_cross_build)
