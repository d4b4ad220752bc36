# The fault tier: every story spoiled at the points of a sample; one ctest entry a story, so that they run side by side.
add_executable(fault_test fault_test.cpp successor_test.cpp branches.cpp spoil.cpp reference.cpp end_state.cpp spoiler.cpp)
target_sources(fault_test PRIVATE people_test.cpp people_run.cpp person.cpp advice.cpp remedies.cpp oracle.cpp desk.cpp client.cpp phases.cpp troubles.cpp)
target_sources(fault_test PRIVATE operations.cpp crossing.cpp outage.cpp incidents_test.cpp)
target_sources(fault_test PRIVATE life/life_test.cpp life/life.cpp life/plan.cpp life/shrink.cpp life/victims.cpp)
target_link_libraries(fault_test PRIVATE scenario gtest gmock gtest_main)

file(GLOB_RECURSE stories CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/test/scenario/stories/*.txt)
if(BAOKEEPER_SANITIZE)
  # Ten times slower, and what is watched is memory: a few stories go through every kind of step.
  list(FILTER stories INCLUDE REGEX
       "/(create|self_init|drift|config_change|certificates|delete_volumes|join_interrupted)\\.txt$")
endif()
foreach(story ${stories})
  get_filename_component(name ${story} NAME_WE)
  # The longest first, so that none of them is left alone at the end.
  set(cost 1)
  if(name MATCHES "^(bad|blue_green|seal)_")
    set(cost 100)
  endif()
  add_test(NAME fault_${name} COMMAND fault_test --gtest_brief=1 --gtest_filter=Stories/Fault.*/${name}:Stories/People.*/${name} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  # No time limit: all points of a story can take a day, and each point has a limit of its own.
  # A third of the time goes to malloc and free; a larger cache there saves a tenth.
  set_tests_properties(fault_${name} PROPERTIES LABELS fault COST ${cost} ENVIRONMENT GLIBC_TUNABLES=glibc.malloc.tcache_count=65535)
  if(NOT BAOKEEPER_SANITIZE)
    baokeeper_label(sampled fault_${name})
  endif()
endforeach()

# People act once in each phase of each operation, and ask for every action there, whatever the day's sample has.
if(NOT BAOKEEPER_SANITIZE)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS operations.cpp)
  file(STRINGS operations.cpp rows REGEX "^ *\\{\\.name = \"[a-z-]+\",$")
  foreach(row ${rows})
    string(REGEX REPLACE ".*\"(.*)\".*" "\\1" operation "${row}")
    string(REPLACE "-" "_" operation ${operation})
    add_test(NAME crossings_in_${operation} COMMAND fault_test --gtest_brief=1 --gtest_filter=Operations/EveryAction.*/${operation} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
    set_tests_properties(crossings_in_${operation} PROPERTIES LABELS fault COST 100)
    if(NOT operation STREQUAL state)  # which has no phases of its own
      add_test(NAME people_in_${operation} COMMAND fault_test --gtest_brief=1 --gtest_filter=Operations/EveryPhase.*/${operation} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
      set_tests_properties(people_in_${operation} PROPERTIES LABELS "fault;sampled" COST 100)
    endif()
  endforeach()
  add_test(NAME people_in_backup COMMAND fault_test --gtest_brief=1 --gtest_filter=Backup.*:Kms.* WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(people_in_backup PROPERTIES LABELS "fault;sampled")
  # One act of each kind, and the proof that the oracle sees lost writes.
  add_test(NAME people_sample COMMAND fault_test --gtest_brief=1 --gtest_filter=Stories/People.*/people_restore:Oracle.*:Registry.* WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(people_sample PROPERTIES LABELS fault TIMEOUT 300 ENVIRONMENT BAOKEEPER_FAULT_SAMPLE=story)
  baokeeper_in_gate(fault_test people_sample)
endif()

# Whole lives: some new ones each day, and in the gate the short ones that have found something.
if(NOT BAOKEEPER_SANITIZE)
  add_test(NAME lives_of_today COMMAND fault_test --gtest_brief=1 --gtest_filter=Lives.* WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(lives_of_today PROPERTIES LABELS fault COST 100)
  add_test(NAME lives_that_failed COMMAND fault_test --gtest_brief=1 --gtest_filter=Stories/FoundLife.*:LifeSearch.* WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(lives_that_failed PROPERTIES LABELS fault TIMEOUT 300 COST 100)
  baokeeper_in_gate(fault_test lives_that_failed)
endif()

# It plays each story whole, so it belongs to the scenario tier. A run with small samples plays one of these shards.
if(NOT BAOKEEPER_SANITIZE)
  foreach(shard RANGE 3)
    add_test(NAME successor_${shard} COMMAND fault_test --gtest_brief=1 --gtest_filter=Stories/Successor.* WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
    set_tests_properties(successor_${shard} PROPERTIES LABELS "scenario;sampled" TIMEOUT 1800 ENVIRONMENT "GTEST_TOTAL_SHARDS=4;GTEST_SHARD_INDEX=${shard}")
  endforeach()
endif()

if(NOT BAOKEEPER_SANITIZE)
  add_test(NAME incidents COMMAND fault_test --gtest_brief=1 --gtest_filter=Faults/Incidents.* WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(incidents PROPERTIES LABELS fault TIMEOUT 1800 COST 100)
endif()
