# The tools of the chaos story, without a node.
foreach(name availability parts plan judge)
  add_test(NAME chaos_${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
endforeach()
set_tests_properties(chaos_availability chaos_parts chaos_plan PROPERTIES LABELS "unit;gate" TIMEOUT 60)
set_tests_properties(chaos_judge PROPERTIES LABELS contract TIMEOUT 600 SKIP_RETURN_CODE 77)  # it needs Go
