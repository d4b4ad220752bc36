# The schemas of config/crd: without a server always, on an API server where its programs are built.
add_test(NAME crd_fields_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/fields_test.py)
set_tests_properties(crd_fields_test PROPERTIES LABELS "unit;gate" TIMEOUT 60)
add_test(NAME crd_rules_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/rules_test.py)
set_tests_properties(crd_rules_test PROPERTIES LABELS "unit;gate" TIMEOUT 60)
add_test(NAME crd_generated_test COMMAND ${CMAKE_SOURCE_DIR}/dev/schema --check)
add_test(NAME crd_generator_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/generator_test.py)
add_test(NAME crd_field_reads_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/field_reads_test.py)
add_test(NAME crd_misspelt_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/misspelt_test.py ${CMAKE_CXX_COMPILER})
set_tests_properties(crd_generated_test crd_generator_test crd_field_reads_test crd_misspelt_test
                     PROPERTIES LABELS "unit;gate" TIMEOUT 120)
add_test(NAME crd_packed_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/packed_test.py $<TARGET_FILE:baokeeper>)
set_tests_properties(crd_packed_test PROPERTIES LABELS unit TIMEOUT 60)
baokeeper_in_gate(baokeeper crd_packed_test)
foreach(test server explained)
  add_test(NAME crd_${test}_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/with_api_server.py
           ${CMAKE_CURRENT_SOURCE_DIR}/${test}_test.py)
endforeach()
add_test(NAME crd_unchanged_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/unchanged_test.py)
set_tests_properties(crd_server_test crd_explained_test crd_unchanged_test PROPERTIES LABELS contract TIMEOUT 300 SKIP_RETURN_CODE 77)

# What the operator makes of the same manifests, beside an API server in memory.
add_test(NAME crd_operator_test
         COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/operator_test.py $<TARGET_FILE_DIR:baokeeper>)
set_tests_properties(crd_operator_test PROPERTIES LABELS scenario TIMEOUT 900)
# Edits of running clusters, and the way back.
add_test(NAME crd_operations_test
         COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/operations_test.py $<TARGET_FILE_DIR:baokeeper>)
set_tests_properties(crd_operations_test PROPERTIES LABELS scenario TIMEOUT 3600 COST 1000)
add_test(NAME crd_operator_sample
         COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/operator_test.py $<TARGET_FILE_DIR:baokeeper>)
set_tests_properties(crd_operator_sample PROPERTIES ENVIRONMENT "MANIFESTS_EVERY=8" TIMEOUT 120)
baokeeper_in_gate(baokeeper-sandbox crd_operator_sample)
baokeeper_label(covered_by=crd_operator_test crd_operator_sample)
baokeeper_label(real_time crd_operator_test crd_operations_test)
