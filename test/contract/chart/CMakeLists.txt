# The charts: every way to install the CRDs gives the same ones; the values of the operator's chart do what their names say.
add_test(NAME chart_crds_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/crds_test.py)
set_tests_properties(chart_crds_test PROPERTIES LABELS "unit;gate" TIMEOUT 60)
add_test(NAME chart_install_crds_test COMMAND Python3::Interpreter -B ${CMAKE_SOURCE_DIR}/test/crd/with_api_server.py
         ${CMAKE_CURRENT_SOURCE_DIR}/install_crds_test.py $<TARGET_FILE:baokeeper>)
set_tests_properties(chart_install_crds_test PROPERTIES LABELS contract TIMEOUT 900 SKIP_RETURN_CODE 77)
add_test(NAME chart_values_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/values_test.py)
set_tests_properties(chart_values_test PROPERTIES LABELS contract TIMEOUT 120 SKIP_RETURN_CODE 77)
add_test(NAME chart_helm4_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/helm4_test.py $<TARGET_FILE_DIR:baokeeper>)
set_tests_properties(chart_helm4_test PROPERTIES LABELS contract TIMEOUT 900 SKIP_RETURN_CODE 77)
add_test(NAME chart_group_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/group_test.py $<TARGET_FILE_DIR:baokeeper>)
set_tests_properties(chart_group_test PROPERTIES LABELS contract TIMEOUT 300 SKIP_RETURN_CODE 77)
baokeeper_label(needs=helm4 chart_helm4_test)
