# The layer table and the source rules, and proof that the checks can fail.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
foreach(check check_layers check_rules)
  add_test(NAME ${check} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${check}.py ${CMAKE_SOURCE_DIR})
endforeach()
add_test(NAME checks_test COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/checks_test.py)
add_test(NAME reports_test COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/reports_test.py)
add_test(NAME tree_test COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/tree_test.py)
set_tests_properties(tree_test check_layers check_rules checks_test reports_test PROPERTIES LABELS "unit;gate" TIMEOUT 60)
