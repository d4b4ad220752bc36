# Contract tests: the simulated systems and the real ones answer alike.
foreach(directory kube bao chart config schedule objectstore job admission vault)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${directory}/CMakeLists.txt)
    add_subdirectory(${directory})
  endif()
endforeach()
