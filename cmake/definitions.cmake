# The program carries the CustomResourceDefinitions of the chart baokeeper-crds: it installs them, and looks whether the API server has them.
set(packed ${CMAKE_BINARY_DIR}/generated/packed_definitions.cpp)
file(GLOB definitions CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/helm/baokeeper-crds/crds/*.yaml)
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/generated)
add_custom_command(OUTPUT ${packed}
  COMMAND /usr/bin/python3 ${CMAKE_SOURCE_DIR}/cmake/pack.py ${packed} kPackedDefinitions ${definitions}
  DEPENDS ${CMAKE_SOURCE_DIR}/cmake/pack.py ${definitions}
  COMMENT "Packing the CRDs" VERBATIM)
# A unit of its own: a changed description compiles nothing else again.
set_source_files_properties(${packed} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_sources(baokeeper_crds PRIVATE ${packed})
