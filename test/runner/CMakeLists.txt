# The runner of the tiers, dev/testing, that of the benchmarks, and dev/setup.
foreach(test scheduler resume plan processes figures setup)
  add_test(NAME runner_${test}_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/${test}_test.py)
  set_tests_properties(runner_${test}_test PROPERTIES LABELS "unit;gate" TIMEOUT 60 ENVIRONMENT BUILD_DIRECTORY=${CMAKE_BINARY_DIR})
endforeach()
