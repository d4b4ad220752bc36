file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
add_executable(bao_contract_test ${sources})
target_link_libraries(bao_contract_test PRIVATE sim_bao baokeeper_resources baokeeper_pki baokeeper_snapshot gtest gmock gtest_main)
set_target_properties(bao_contract_test PROPERTIES UNOPTIMISED ON)
add_test(NAME bao_contract_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:bao_contract_test>
         WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
set_tests_properties(bao_contract_test PROPERTIES LABELS contract TIMEOUT 900)
