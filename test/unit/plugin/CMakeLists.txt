# The kubectl plugin: what it decides and shows, and its commands against a kubectl that is played.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_test.cpp)
baokeeper_test(plugin_test LIBS baokeeper_plugin SOURCES ${sources} played_kubectl.cpp)
target_include_directories(plugin_test PRIVATE ${CMAKE_SOURCE_DIR}/src/plugin)
if(BAOKEEPER_SANITIZE)
  set_property(TEST plugin_test APPEND PROPERTY LABELS pure)  # as the other tests of values
endif()
