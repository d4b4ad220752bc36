# The source format, the Python of the tree, and the static analysis of .clang-format and .clang-tidy.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
foreach(check format tidy)
  add_test(NAME clang_${check}
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/style.py ${check} ${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR})
endforeach()
add_test(NAME python_check
         COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/python_check.py ${CMAKE_SOURCE_DIR})
set_tests_properties(python_check PROPERTIES LABELS "style;gate" TIMEOUT 180)
set_tests_properties(clang_format PROPERTIES LABELS "style;gate" TIMEOUT 120)
# It analyses with the compile commands of this build directory, on all cores.
set_tests_properties(clang_tidy PROPERTIES LABELS style TIMEOUT 1800 RUN_SERIAL ON)
# The gate analyses new files only, and those of tests too.
add_test(NAME clang_tidy_new
         COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/tidy_new.py ${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR})
set_tests_properties(clang_tidy_new PROPERTIES LABELS "style;gate" TIMEOUT 1200 SKIP_RETURN_CODE 77 COST 300)
add_test(NAME tidy_new_test COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/tidy_new_test.py)
set_tests_properties(tidy_new_test PROPERTIES LABELS "unit;gate" TIMEOUT 60)
add_test(NAME python_check_test COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/python_check_test.py)
set_tests_properties(python_check_test PROPERTIES LABELS "unit;gate" TIMEOUT 180)
