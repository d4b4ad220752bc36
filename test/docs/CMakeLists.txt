# The manual: its links, and the manifests that people copy from it.
add_test(NAME docs_links_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/links_test.py)
set_tests_properties(docs_links_test PROPERTIES LABELS "unit;gate" TIMEOUT 60)
add_test(NAME docs_reference_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/api_reference_test.py)
set_tests_properties(docs_reference_test PROPERTIES LABELS "unit;gate" TIMEOUT 60)
add_test(NAME docs_kms_commands_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/kms_commands_test.py)
set_tests_properties(docs_kms_commands_test PROPERTIES LABELS "unit;gate" TIMEOUT 60)
add_test(NAME docs_manifests_test
         COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/manifests_test.py $<TARGET_FILE_DIR:baokeeper>)
set_tests_properties(docs_manifests_test PROPERTIES LABELS scenario TIMEOUT 120)
baokeeper_in_gate(baokeeper-sandbox docs_manifests_test)
add_test(NAME docs_security_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/security_test.py)
set_tests_properties(docs_security_test PROPERTIES LABELS "unit;gate" TIMEOUT 60)
