# The rendered configuration files, started by real servers.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(
  NAME server_config_contract_test
  COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/config_test.py)
set_tests_properties(
  server_config_contract_test PROPERTIES LABELS contract TIMEOUT 900 SKIP_RETURN_CODE 77)
add_test(
  NAME server_settings_contract_test
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/settings_test.py)
set_tests_properties(
  server_settings_contract_test PROPERTIES LABELS contract TIMEOUT 900 SKIP_RETURN_CODE 77)
