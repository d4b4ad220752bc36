# The object stores, asked of real servers, and the one in memory that stories use. run.py starts the server that is named, or says why it cannot.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
list(FILTER sources EXCLUDE REGEX "/signer\\.cpp$")
add_executable(objectstore_contract_test ${sources})
target_link_libraries(objectstore_contract_test PRIVATE sim_objectstore gtest gmock gtest_main)
set_target_properties(objectstore_contract_test PROPERTIES UNOPTIMISED ON)
foreach(server memory versitygw versitygw-tls versitygw-proxy minio minio-locked seaweedfs moto azurite gcs)
  add_test(NAME objectstore_${server}_contract_test
           COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${server} $<TARGET_FILE:objectstore_contract_test>
           WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(objectstore_${server}_contract_test PROPERTIES LABELS contract TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()

# Signatures as the providers' own code makes them.
add_executable(objectstore_signer signer.cpp)
target_include_directories(objectstore_signer PRIVATE ${CMAKE_SOURCE_DIR}/src/objectstore)
target_link_libraries(objectstore_signer PRIVATE baokeeper_objectstore)
add_test(NAME objectstore_signatures_contract_test
         COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run.py signatures $<TARGET_FILE:objectstore_signer>
         WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
set_tests_properties(objectstore_signatures_contract_test PROPERTIES LABELS contract TIMEOUT 300 SKIP_RETURN_CODE 77)
