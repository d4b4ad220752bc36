# One entry for each story, on one stage (a real node with the operator on it)
# that the first needs and the last leaves. `dev/e2e` plays them without ctest.

function(e2e_program name timeout)
  add_test(NAME e2e_${name} COMMAND Python3::Interpreter ${ARGN})
  set_tests_properties(e2e_${name} PROPERTIES
    LABELS e2e TIMEOUT ${timeout} SKIP_RETURN_CODE 77
    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endfunction()

e2e_program(stage_up 2400 ${CMAKE_SOURCE_DIR}/dev/stage up)
set_tests_properties(e2e_stage_up PROPERTIES FIXTURES_SETUP stage)

# These share the node: each has a namespace of its own, and mostly waits.
set(side_by_side access upgrade upgrade_disturbed restore refusal drill isolation distroless backup upgrade_stops backup_trouble
    neighbours quorum_lost upgrade_pending lost_volume leader_loss rotation seals config_change drift
    backup_load services self_init growth pause deletion upgrade_snapshot
    blue_green blue_green_rollback blue_green_switch blue_green_trouble blue_green_by_hand own_certificates samples waiting_tools
    read_replicas network quota mirror move_in sick_pods own_login external_secrets
    one_secret rehearsal standby configuration hung_leader stateful_sets volumes leave)
# These hurt the operator or the node of all, measure them, or install what another story installs too.
set(alone lease_flood create cured drain login_keys operator_loss operator_upgrade operator_rollback operator_killed
    one_namespace uninstall
    flux argocd release_files take_over tenants openshift registry chaos installations imported switch_chart switch_clients switch_vault from_bucket applications)
# These add three workers, and make them fail.
set(on_workers node_contract dead_node node_in_jobs node_in_upgrades node_gone crowded_node drained_nodes node_in_switch kubernetes_away)
list(APPEND alone ${on_workers})
foreach(story ${side_by_side} ${alone})
  file(GLOB file ${CMAKE_CURRENT_SOURCE_DIR}/*/${story}_test.py)
  if(NOT file)
    message(FATAL_ERROR "no folder of test/e2e has ${story}_test.py")
  endif()
  e2e_program(${story} 1200 ${file})
  set_tests_properties(e2e_${story} PROPERTIES FIXTURES_REQUIRED stage)
endforeach()
# The first time they build Flux, Argo CD or a release.
set_tests_properties(e2e_flux e2e_argocd e2e_waiting_tools e2e_release_files e2e_external_secrets e2e_applications e2e_imported e2e_switch_chart
  e2e_switch_clients e2e_switch_vault PROPERTIES TIMEOUT 3600)
set_tests_properties(e2e_chaos PROPERTIES TIMEOUT 2400)
set_tests_properties(e2e_from_bucket e2e_leave e2e_operator_killed PROPERTIES TIMEOUT 1800)
foreach(story ${on_workers})
  set_tests_properties(e2e_${story} PROPERTIES TIMEOUT 2400 COST 400)
  baokeeper_label(needs=programs e2e_${story})
endforeach()
baokeeper_label(quiet e2e_chaos)
baokeeper_label(needs=flux e2e_flux)
baokeeper_label(needs=argocd e2e_argocd e2e_switch_clients)
baokeeper_label(needs=external_secrets e2e_external_secrets e2e_applications)
baokeeper_label(needs=helm4 e2e_waiting_tools e2e_take_over e2e_imported e2e_switch_chart)
baokeeper_label(needs=next_version e2e_operator_rollback)
baokeeper_label(needs=shipped_files e2e_release_files)
baokeeper_label(for_release e2e_release_files)
# The sandbox plays the same files with real servers, at a fifth of the CPU time. The stories of a whole life
# still have read replicas and a restore test on the node.
foreach(story backup_load backup_trouble blue_green_trouble configuration drill from_bucket quorum_lost read_replicas)
  baokeeper_label(covered_by=live_${story} e2e_${story})
endforeach()
foreach(story ${alone})
  set_tests_properties(e2e_${story} PROPERTIES RUN_SERIAL ON)
endforeach()

# No other story starts from a bucket under the chart's rights and network policies, so one test of it stays on the node.
e2e_program(recovery_kit 900 ${CMAKE_CURRENT_SOURCE_DIR}/restore/from_bucket_test.py FromBucket.test_kit_of_a_cluster_without_root_token)
set_tests_properties(e2e_recovery_kit PROPERTIES FIXTURES_REQUIRED stage RUN_SERIAL ON)

# They run the kubectl plugin.
baokeeper_label(needs=programs e2e_applications e2e_configuration e2e_from_bucket e2e_imported e2e_one_secret e2e_own_login
  e2e_lease_flood e2e_quorum_lost e2e_recovery_kit e2e_rehearsal e2e_switch_chart e2e_switch_clients)

# The newest Kubernetes, on a node of its own that is gone before the stage comes up.
e2e_program(newest_kubernetes 3600 ${CMAKE_SOURCE_DIR}/dev/e2e --own-node stateful_sets every_operation)
set_tests_properties(e2e_newest_kubernetes PROPERTIES RUN_SERIAL ON ENVIRONMENT CLUSTER_KUBERNETES=1.37)
set_tests_properties(e2e_stage_up PROPERTIES DEPENDS e2e_newest_kubernetes)
baokeeper_label("own_node;needs=newest_kubernetes" e2e_newest_kubernetes)

e2e_program(stage_down 120 ${CMAKE_SOURCE_DIR}/dev/stage down)
set_tests_properties(e2e_stage_down PROPERTIES FIXTURES_CLEANUP stage RUN_SERIAL ON)

# What `dev/demo --node` alone shows, on the node that is up already.
e2e_program(demo 600 ${CMAKE_SOURCE_DIR}/dev/stage/demo --inside node)
set_tests_properties(e2e_demo PROPERTIES FIXTURES_REQUIRED stage RUN_SERIAL ON)

# `dev/test --all` plays create, chaos and newest_kubernetes in every run, and a sample of the others.
set(sampled ${side_by_side} ${alone} recovery_kit demo)
list(REMOVE_ITEM sampled create chaos release_files)
list(TRANSFORM sampled PREPEND e2e_)
baokeeper_label(sampled ${sampled})
# COST is in seconds. Long stories start first, and each day's sample gets its share of them.
set_tests_properties(e2e_one_secret e2e_quota e2e_installations e2e_operator_killed e2e_openshift e2e_registry e2e_leave PROPERTIES COST 800)
set_tests_properties(e2e_sick_pods e2e_upgrade e2e_samples e2e_restore e2e_blue_green e2e_deletion e2e_seals e2e_mirror e2e_move_in
  e2e_upgrade_disturbed e2e_upgrade_stops e2e_hung_leader e2e_rehearsal e2e_flux e2e_argocd e2e_take_over e2e_imported PROPERTIES COST 400)

# The same with simulated servers.
add_test(NAME demo_in_memory COMMAND Python3::Interpreter ${CMAKE_SOURCE_DIR}/dev/stage/demo --simulated)
set_tests_properties(demo_in_memory PROPERTIES LABELS "scenario;real_time" TIMEOUT 600)
