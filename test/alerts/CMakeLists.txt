# The chart's alerts and dashboard. Two programs need promtool and take seconds; the third has real servers and a real Prometheus.
# They are not in the contract tier: that runs in a network of its own, where Go cannot fetch Grafana's types.
foreach(test alerts dashboard)
  add_test(NAME ${test}_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${test}_test.py)
  set_tests_properties(${test}_test PROPERTIES LABELS "unit;pure" TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
add_test(NAME live_metrics COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/upgrade_test.py)
set_tests_properties(live_metrics PROPERTIES
  LABELS live TIMEOUT 900 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
