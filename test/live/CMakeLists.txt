# Stories with real OpenBao servers in the sandbox: as an ordinary user, without Kubernetes.
foreach(story create readiness acme audit copied end lease volume volume_full upgrade keys renamed return transit transit_changes changes recovery_keys plugins awskms pkcs11 cloud_seals take_over taken_over group move_in other_network standby)
  add_test(NAME live_${story}
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${story}_test.py)
  set_tests_properties(live_${story} PROPERTIES
    LABELS live TIMEOUT 900 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()

set_tests_properties(live_transit_changes live_move_in live_standby PROPERTIES TIMEOUT 1500)

# The same as `create`, in the API's other group.
add_test(NAME live_create_kubebao COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/create_test.py)
set_tests_properties(live_create_kubebao PROPERTIES LABELS live TIMEOUT 900 SKIP_RETURN_CODE 77
  WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} ENVIRONMENT "OPENBAO_API_GROUP=kubebao.org")

# Stories of the node tier that ask nothing of a node: the same files.
foreach(story sick_pods backup backup_load backup_trouble restore drill quorum_lost blue_green blue_green_trouble blue_green_rollback)
  add_test(NAME live_${story}
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/story_test.py ${story})
  set_tests_properties(live_${story} PROPERTIES
    LABELS live TIMEOUT 900 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()

add_test(NAME live_one_secret COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/story_test.py one_secret 2.6.2 2.7.2)
set_tests_properties(live_one_secret PROPERTIES
  LABELS live TIMEOUT 1500 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})

add_test(NAME live_rehearsal
         COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/story_test.py rehearsal 2.6.2 2.7.1 2.7.2)
set_tests_properties(live_rehearsal PROPERTIES
  LABELS "live;needs=kubernetes;sampled;covered_by=e2e_rehearsal" COST 600 TIMEOUT 1500 SKIP_RETURN_CODE 77
  WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})

# An image without a shell, and the check that a restored copy is isolated.
foreach(story distroless isolation)
  add_test(NAME live_${story} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${story}_test.py)
  set_tests_properties(live_${story} PROPERTIES
    LABELS live TIMEOUT 900 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()

add_test(NAME live_read_replicas
         COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/story_test.py read_replicas 2.6.2 2.7.2)
set_tests_properties(live_read_replicas PROPERTIES
  LABELS live TIMEOUT 900 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})

add_test(NAME live_configuration
         COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/story_test.py configuration 2.6.2 2.7.2)
set_tests_properties(live_configuration PROPERTIES
  LABELS live TIMEOUT 1200 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})

foreach(story engines recipes configuration_recipes edit_is_sent read_back left_alone one_item references answers generated intermediate
              rate_limit made_once remembered several public_forms taking_over withdrawn offboarding issued resumed_scan random_withdrawals moving random_changes access export earlier_operator last_release
              left_before)
  add_test(NAME live_${story} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/management/${story}_test.py)
  set_tests_properties(live_${story} PROPERTIES
    LABELS live TIMEOUT 900 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()

set_tests_properties(live_earlier_operator live_last_release live_left_before PROPERTIES TIMEOUT 3600)  # the first run builds the released operator

# Every field of OpenBao's own OpenAPI document.
foreach(version 2.6.2 2.7.2)
  add_test(NAME live_fields_${version}
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/management/fields/fields_test.py ${version})
  set_tests_properties(live_fields_${version} PROPERTIES
    LABELS live TIMEOUT 1800 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()

add_test(NAME live_from_bucket
         COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/story_test.py from_bucket 2.6.2 2.7.2)
set_tests_properties(live_from_bucket PROPERTIES
  LABELS live TIMEOUT 1200 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})

# The shortest. It waits more than it works: begun first, it costs the gate no time.
baokeeper_in_gate(baokeeper live_create)
set_tests_properties(live_create PROPERTIES COST 200)
add_dependencies(gate baokeeper-sandbox)

# The scene fails where a step does not end as it says.
add_test(NAME live_demo_access COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_SOURCE_DIR}/dev/stage/demo --scenario access)
set_tests_properties(live_demo_access PROPERTIES
  LABELS live TIMEOUT 900 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})

# Every field of the servers' configuration, a group of the table in edits/ at a time.
foreach(group audit settings newer plugins seals)
  add_test(NAME live_edits_${group}
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/edits_test.py ${group})
  set_tests_properties(live_edits_${group} PROPERTIES
    LABELS live TIMEOUT 1500 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()
add_test(NAME live_edits_table COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/edits_table_test.py)
set_tests_properties(live_edits_table PROPERTIES LABELS live TIMEOUT 60)
baokeeper_in_gate(baokeeper live_edits_table)

foreach(path health/hung_leader health/next_start health/no_harm login/logins raft/forwarded_limits raft/large_write raft/older_primary raft/older_volumes snapshots/newest_copy
             snapshots/rehearsal_copies snapshots/undo reads/reads reads/released_cluster)
  get_filename_component(story ${path} NAME)
  add_test(NAME live_${story} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${path}_test.py)
  set_tests_properties(live_${story} PROPERTIES
    LABELS live TIMEOUT 1500 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()

add_test(NAME live_sick_volumes COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/health/sick_volumes_test.py)
set_tests_properties(live_sick_volumes PROPERTIES
  LABELS "live;sampled" COST 150 TIMEOUT 1200 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})

# Warnings from inside OpenBao, and kubectl baokeeper leases.
foreach(version 2.6.2 2.7.2)
  add_test(NAME live_warnings_${version}
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/health/warnings_test.py ${version})
  set_tests_properties(live_warnings_${version} PROPERTIES
    LABELS "live;needs=kubernetes;sampled" COST 400 TIMEOUT 1800 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()

# kubectl baokeeper move, from releases of OpenBao's chart.
foreach(story chart files)
  add_test(NAME live_switch_${story} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/switch/${story}_test.py)
  set_tests_properties(live_switch_${story} PROPERTIES
    LABELS "live;needs=kubernetes;sampled" COST 600 TIMEOUT 2400 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()

foreach(story can_lead stale_cache witness)
  add_test(NAME live_${story}
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${story}_test.py)
  set_tests_properties(live_${story} PROPERTIES
    LABELS live TIMEOUT 1500 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()

baokeeper_label(needs=kubernetes live_take_over)  # for Helm
baokeeper_label(needs=kubernetes live_one_secret)  # for kubectl
baokeeper_label(needs=kubernetes live_newest_copy live_undo)  # the same
# Of the stories that both tiers have, a run with both plays these on the node, and the others here.
foreach(story distroless sick_pods backup restore blue_green blue_green_rollback one_secret)
  baokeeper_label(covered_by=e2e_${story} live_${story})
endforeach()

add_test(NAME live_replace COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/raft/replace_test.py)
set_tests_properties(live_replace PROPERTIES LABELS live TIMEOUT 1500 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})

add_test(NAME live_votes COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/raft/votes_test.py)
set_tests_properties(live_votes PROPERTIES
  LABELS live TIMEOUT 1800 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})

# `dev/test --all` plays a sample of the stories that take more than two minutes. COST is in seconds: long stories start
# first, and each day's sample gets its share of them.
function(sampled_live_stories seconds)
  list(TRANSFORM ARGN PREPEND live_ OUTPUT_VARIABLE tests)
  baokeeper_label(sampled ${tests})
  set_tests_properties(${tests} PROPERTIES COST ${seconds})
endfunction()
sampled_live_stories(900 move_in votes one_secret transit_changes can_lead)
sampled_live_stories(600 released_cluster earlier_operator taken_over hung_leader no_harm return newest_copy)
sampled_live_stories(400 stale_cache readiness keys audit standby restore quorum_lost pkcs11 edits_seals blue_green_trouble awskms)
sampled_live_stories(250 undo rehearsal_copies logins next_start edits_audit blue_green_rollback transit volume acme edits_settings edits_newer edits_plugins
  from_bucket blue_green sick_pods cloud_seals)
sampled_live_stories(150 plugins read_replicas backup large_write configuration drill volume_full)

# The campaign of dev/life: one seeded walk with real servers, and its plans without any.
add_test(NAME live_life COMMAND ${Python3_EXECUTABLE} -B -m dev.life --sample)
set_tests_properties(live_life PROPERTIES
  LABELS "live;needs=kubernetes" TIMEOUT 1500 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
add_test(NAME live_life_plan COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/life/plan_test.py)
set_tests_properties(live_life_plan PROPERTIES LABELS live TIMEOUT 600)
baokeeper_in_gate(baokeeper live_life_plan)

# Vault, which comes from conda-forge: the release that other stories move away from, the checks, the inventory.
foreach(story vault_release traps)
  add_test(NAME live_${story} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/switch/${story}_test.py)
  set_tests_properties(live_${story} PROPERTIES
    LABELS live TIMEOUT 900 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()

# The move from Vault as a whole: one entry for each class of stories.
foreach(class Switch WithTraps Large Refusals NotShutIn Interruptions WithoutThePlugin)
  string(TOLOWER live_from_vault_${class} name)
  add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/switch/from_vault_test.py ${class})
  set_tests_properties(${name} PROPERTIES
    LABELS "live;needs=kubernetes;sampled" COST 600 TIMEOUT 2400 SKIP_RETURN_CODE 77 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endforeach()
