# The world, shared with the fault tier, and the scenario tier.
add_library(scenario STATIC script.cpp world.cpp reading.cpp stage.cpp stage_damage.cpp stage_look.cpp stage_kubernetes.cpp stage_groups.cpp invariants.cpp upgrade_commands.cpp backup_commands.cpp restore_commands.cpp drill_commands.cpp colour_commands.cpp watch_commands.cpp move_commands.cpp taken_over_commands.cpp hashed_names.cpp)
target_sources(scenario PRIVATE people_commands.cpp velero.cpp)
target_sources(scenario PRIVATE setup_commands.cpp)
target_sources(scenario PRIVATE change_commands.cpp)
target_include_directories(scenario PUBLIC ${CMAKE_SOURCE_DIR}/test)
target_link_libraries(scenario PUBLIC baokeeper_app sim_bao sim_kube sim_objectstore)

baokeeper_test(scenario_test SOURCES scenario_test.cpp LIBS scenario TIER scenario TIMEOUT 2400)
function(baokeeper_more_stories name)
  list(TRANSFORM ARGN PREPEND "*/")
  list(JOIN ARGN ":" filter)
  add_test(NAME ${name} COMMAND scenario_test --gtest_brief=1 --gtest_filter=${filter} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES LABELS scenario TIMEOUT 300 COST 100)
endfunction()
# The gate plays these, in entries of about the same length; the tier plays all. The gate has 15 minutes on a new machine,
# and five with a warm compiler cache.
function(baokeeper_stories name)
  baokeeper_more_stories(${name} ${ARGN})
  baokeeper_in_gate(scenario_test ${name})
endfunction()
baokeeper_stories(stories_of_clusters create self_init status_of_others drift grow leader_lost certificates delete_volumes
                  join_interrupted wiped_server key_brought shrink external_certificates hardened edge drill_once version_with_v
                  ordinary_values volume_full volume_full_unseen certificate_names_missing several_refused paused_without_pods
                  metrics_alerts pass_breaks_off)
baokeeper_stories(stories_of_kubernetes api_server_moves template_after_crash storage_mistyped members_edited shared_volumes watched_namespaces
                  watched_labels images_block images_warn read_replicas_restore)
baokeeper_stories(stories_of_other_operators taken_over taken_over_paused taken_over_blue_green taken_over_transit
                  taken_over_refused taken_over_half_upgraded taken_over_pools)
baokeeper_stories(stories_of_surroundings taken_over_on_1_30 status_refused gateway_not_accepted service_monitor_interval)
baokeeper_stories(stories_of_plugins plugin_upgrade plugin_upgrade_conflict plugin_blue_green_conflict plugin_new_version
                  plugin_edit_conflict upgrade_namespace_locked seal_leaves_plugin move_in_plugins)
baokeeper_stories(stories_of_leading setup_fails_restart setup_fails_as_leader setup_fails_everywhere upgrade_setup_fails
                  upgrade_setup_fails_as_leader upgrade_setup_corrected upgrade_audit_first restore_setup_fails stale_cache stale_cache_quorum)
baokeeper_stories(stories_of_audit_devices audit_edits audit_earlier_release audit_applied_again audit_restores audit_restore_fresh move_in_audit)
baokeeper_stories(stories_of_logins login_keys login_keys_missed login_keys_not_followed nobody_signs_in upgrade_refused_right)
baokeeper_stories(stories_of_keys seal_key_awaited seal_key_copies seal_key_named seal_refuses_keys seal_refuses_label
                  seal_refuses_self_init restored_elsewhere template_crashes pod_terminating secret_owners secrets_refuse_changes)
baokeeper_stories(stories_of_changes seal_other_key seal_other_key_one_server seal_other_key_taken_back seal_other_key_on_return seal_key_location_unknown seal_address_gone
                  seal_address_of_another seal_move_mistyped seal_move_taken_back_late seal_move_cannot_finish seal_other_key_inline_token seal_move_with_shares
                  seal_token_changed external_ca_ends external_certificate_holds_restart external_certificate_holds_upgrade
                  active_label clients_ca key_rotation_waits_new_operator empty_volume_waits_new_operator
                  login_keys_earlier_release)
baokeeper_stories(stories_of_operations backup_really restore_really upgrade_in_place upgrade_replace upgrade_revert
                  upgrade_refused_mounts upgrade_one_server upgrade_lock_lost upgrade_asked_about upgrade_pending
                  upgrade_image_missing upgrade_snapshot_taken upgrade_revert_late upgrade_from_2_5 upgrade_costs
                  upgrade_stalled_and_edited)
baokeeper_stories(stories_of_two_colours blue_green_back_too_late blue_green_behind blue_green_broken blue_green_leader_dies
                  blue_green_one blue_green_refused_versions)
baokeeper_stories(stories_of_taking_over blue_green_last_copy blue_green_leads_early blue_green_promote blue_green_rollback)
baokeeper_stories(stories_of_moves taken_over_twice move_in move_in_refused move_in_away move_in_shamir move_in_shamir_elected_back)
baokeeper_stories(stories_of_returns move_in_deleted_before_login move_in_deleted move_in_deleted_at_once delete_without_status never_lived
                  two_volumes_lost return_older_manifest return_newer_manifest return_without_record return_in_upgrade return_in_key_rotation
                  return_in_seal_change return_in_blue_green return_in_restore return_own_login
                  return_without_init_values velero_version_ahead velero_in_upgrade velero_in_restore velero_cluster_first)
baokeeper_stories(stories_of_backups backup_schedule_changed backup_restore_unknown backup_secret_missing backup_missed
                  backup_killed backup_manual backup_scheduled backup_never_good drill_bad_input drill_damaged)
baokeeper_stories(stories_of_people people_bring_back backup_field_refused move_in_from_removed move_in_returns_edited velero_in_restart velero_in_move_back
                  velero_in_cleanup velero_after_cleanup return_seal_corrected return_seal_taken_back move_in_version_edited)
baokeeper_stories(stories_of_restores restore_object_missing restore_job_refused restore_killed_before restore_killed_after
                  restore_unverified restore_operator_restarts restore_bad_input restore_refused restore_well restore_answer_lost
                  restore_two restore_not_restored restore_fresh_taken restore_fresh_deleted restore_fresh_disposable)
baokeeper_stories(stories_of_restores_that_return restore_comes_back restore_comes_back_earlier restore_comes_back_running
                  restore_from_git_again restore_tried_again restore_fresh_comes_back)
baokeeper_stories(stories_of_isolated_copies drill_not_enforced restore_fresh_other_policy restore_fresh_cloud_seal)
baokeeper_stories(stories_without_a_shell upgrade_distroless)
# The same stories, where every pod gets a sidecar that never ends.
baokeeper_stories(stories_with_sidecars restore_really restore_well restore_killed_after upgrade_distroless blue_green_promote drill_once)
set_tests_properties(stories_with_sidecars PROPERTIES ENVIRONMENT "BAOKEEPER_SIDECAR=1")
# The API's other group: the same stories, with another answer to one question.
baokeeper_stories(stories_of_other_group create drift delete_volumes upgrade_in_place backup_scheduled restore_well)
baokeeper_more_stories(more_of_other_group self_init grow leader_lost seal_key_copies upgrade_replace blue_green_promote
                  restore_fresh_kept drill_once)
set_tests_properties(stories_of_other_group more_of_other_group PROPERTIES ENVIRONMENT "OPENBAO_API_GROUP=kubebao.org")
set_tests_properties(stories_of_operations stories_of_clusters stories_of_taking_over PROPERTIES COST 250)  # the longest

baokeeper_test(tenants_test SOURCES tenants_test.cpp LIBS scenario TIER scenario TIMEOUT 900)
add_test(NAME stories_of_tenants COMMAND tenants_test --gtest_brief=1 --gtest_filter=*Trace* WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
set_tests_properties(stories_of_tenants PROPERTIES LABELS scenario TIMEOUT 120)
baokeeper_in_gate(tenants_test stories_of_tenants)
baokeeper_test(invariants_test SOURCES invariants_test.cpp LIBS scenario TIER scenario TIMEOUT 120)
baokeeper_test(executor_test SOURCES executor_test.cpp LIBS scenario baokeeper_operations TIER scenario TIMEOUT 300)
baokeeper_test(metrics_endpoint_test SOURCES metrics_endpoint_test.cpp LIBS sim_kube baokeeper_app TIER scenario TIMEOUT 60)
baokeeper_test(pull_secrets_test SOURCES pull_secrets_test.cpp LIBS sim_kube baokeeper_workload TIER scenario TIMEOUT 60)
baokeeper_in_gate(pull_secrets_test pull_secrets_test)
baokeeper_test(room_test SOURCES room_test.cpp LIBS sim_kube baokeeper_operations TIER scenario TIMEOUT 60)
baokeeper_test(many_clusters_test SOURCES many_upgrades_test.cpp crowded_start_test.cpp LIBS scenario TIER scenario TIMEOUT 600)
baokeeper_test(upgrade_test SOURCES upgrade_test.cpp late_watch_test.cpp LIBS scenario TIER scenario TIMEOUT 300)
baokeeper_test(move_in_test SOURCES move_in_test.cpp LIBS scenario TIER scenario TIMEOUT 300)
baokeeper_test(blue_green_test SOURCES blue_green_test.cpp LIBS scenario TIER scenario TIMEOUT 300)
baokeeper_test(blue_green_questions_test SOURCES blue_green_questions_test.cpp LIBS scenario baokeeper_operations TIER scenario TIMEOUT 300)

# Ten times slower there, and by far the longest: every second story, in parts, so that no core waits for it.
if(BAOKEEPER_SANITIZE)
  set_property(TEST stories_of_clusters stories_of_keys stories_of_logins stories_of_operations stories_of_two_colours stories_of_taking_over
                    stories_of_backups stories_of_restores stories_of_kubernetes stories_of_moves APPEND PROPERTY LABELS pure)  # the parts play them, too
  set(shards 8)
  set_tests_properties(scenario_test PROPERTIES COST 1000
                       ENVIRONMENT "GTEST_TOTAL_SHARDS=${shards};GTEST_SHARD_INDEX=0")
  math(EXPR last "${shards} - 1")
  foreach(shard RANGE 2 ${last} 2)
    add_test(NAME scenario_test_${shard} COMMAND scenario_test --gtest_brief=1 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
    set_tests_properties(scenario_test_${shard} PROPERTIES LABELS scenario TIMEOUT 2400 COST 1000
                         ENVIRONMENT "GTEST_TOTAL_SHARDS=${shards};GTEST_SHARD_INDEX=${shard}"
                         ENVIRONMENT_MODIFICATION GTEST_OUTPUT=string_append:scenario_test_${shard}.xml)
  endforeach()
endif()
