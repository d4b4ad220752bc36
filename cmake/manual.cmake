# The programs link to the manual where the chart says that it is published; dev/plugin does the same. Tests
# run without an address, so that what they expect does not change with it.
set(chart helm/baokeeper/Chart.yaml)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${chart})
file(STRINGS ${chart} address REGEX "^  manual: ")
string(REGEX REPLACE "^  manual: *\"?([^\"]*)\"?$" "\\1" address "${address}")
set_source_files_properties(src/app/main.cpp src/plugin/main.cpp PROPERTIES
  COMPILE_DEFINITIONS "BAOKEEPER_MANUAL=\"${address}\"")

# The plugin carries the manual, for `kubectl baokeeper explain`; dev/plugin does the same.
set(embedded ${CMAKE_BINARY_DIR}/generated/manual_pages.cpp)
file(GLOB_RECURSE pages CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/docs/*.md)
# A page that is removed changes only this list.
file(CONFIGURE OUTPUT ${embedded}.list CONTENT "${pages}")
add_custom_command(OUTPUT ${embedded}
  COMMAND /usr/bin/python3 ${CMAKE_SOURCE_DIR}/cmake/embed_manual.py ${embedded} ${CMAKE_SOURCE_DIR}/docs
  DEPENDS ${CMAKE_SOURCE_DIR}/cmake/embed_manual.py ${embedded}.list ${pages}
  COMMENT "Embedding the manual" VERBATIM)
# A unit of its own: an edited page compiles nothing else again.
set_source_files_properties(${embedded} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
target_sources(baokeeper_plugin PRIVATE ${embedded})
