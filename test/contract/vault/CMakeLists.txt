# What the checks and the inventory believe of Vault and OpenBao, against real ones.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
foreach(name inventory lists volume)
  add_test(NAME vault_${name}_contract_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(vault_${name}_contract_test PROPERTIES
    LABELS contract TIMEOUT 900 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()
