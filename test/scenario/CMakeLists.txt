# The world, shared with the fault tier, and the scenario tier.
add_library(scenario STATIC script.cpp world.cpp reading.cpp stage.cpp stage_damage.cpp stage_look.cpp stage_kubernetes.cpp stage_groups.cpp invariants.cpp commands/upgrade_commands.cpp commands/backup_commands.cpp commands/restore_commands.cpp commands/drill_commands.cpp commands/colour_commands.cpp commands/watch_commands.cpp commands/move_commands.cpp commands/taken_over_commands.cpp hashed_names.cpp)
target_sources(scenario PRIVATE commands/people_commands.cpp commands/velero.cpp)
target_sources(scenario PRIVATE promises/undo_invariants.cpp)
target_sources(scenario PRIVATE commands/setup_commands.cpp commands/management_commands.cpp)
target_sources(scenario PRIVATE commands/change_commands.cpp commands/access_commands.cpp commands/worst_day_commands.cpp)
target_sources(scenario PRIVATE witness.cpp commands/rehearsal_commands.cpp)
target_sources(scenario PRIVATE promises/kit_promise.cpp commands/kit_commands.cpp)
target_sources(scenario PRIVATE promises/least_rights.cpp promises/message_promise.cpp)
target_sources(scenario PRIVATE promises/snapshot_invariants.cpp)
target_sources(scenario PRIVATE commands/warning_commands.cpp commands/node_commands.cpp promises/spread_invariant.cpp promises/leader_invariant.cpp)
target_include_directories(scenario PUBLIC ${CMAKE_SOURCE_DIR}/test)
target_link_libraries(scenario PUBLIC baokeeper_app sim_bao sim_kube sim_objectstore)

baokeeper_test(scenario_test OPTIMISED SOURCES scenario_test.cpp LIBS scenario TIER scenario TIMEOUT 2400)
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
baokeeper_stories(stories_of_clusters create self_init status_of_others drift grow leader_lost certificates delete_volumes wiped_server
                  shrink hardened volume_full several_refused)
baokeeper_stories(stories_of_kubernetes members_edited watched_labels taken_over_on_1_30 gateway_not_accepted service_monitor_interval
                  upgrade_distroless)
baokeeper_stories(stories_of_other_operators taken_over taken_over_transit taken_over_refused)
baokeeper_stories(stories_of_plugins plugin_upgrade plugin_edit_conflict upgrade_namespace_locked move_in_plugins)
baokeeper_stories(stories_of_leading reads_are_current setup_fails_restart upgrade_setup_fails upgrade_audit_first stale_cache stale_cache_late_watch restore_stale_cache_at_once stale_cache_two_voters)
baokeeper_stories(stories_of_health hung_leader hung_leader_earlier_pods seal_not_answering killed_for_memory)
baokeeper_stories(stories_of_warnings warnings_flood warnings_one_node warnings_busy warnings_survive warnings_rights warnings_space warnings_slow_start)
baokeeper_stories(stories_of_audit_devices audit_edits audit_earlier_release audit_restore_fresh move_in_audit)
baokeeper_stories(stories_of_installations own_login own_login_on_request token_review mounts_cut_off audit_per_server references
                  connection_copies move_in_mounts)
baokeeper_stories(stories_of_keys seal_key_awaited seal_key_copies secret_owners login_keys_earlier_release)
baokeeper_stories(stories_of_changes seal_other_key_one_server seal_move_setting_changed seal_move_with_shares seal_token_changed
                  external_ca_ends external_certificate_holds_restart active_label clients_ca empty_volume_waits_new_operator)
baokeeper_stories(stories_of_operations backup_really restore_really upgrade_in_place upgrade_revert upgrade_one_server upgrade_revert_late
                  upgrade_costs upgrade_snapshot_asked_about upgrade_revert_unseen_leader)
baokeeper_stories(stories_of_waiting waiting_two_servers waiting_standby_refuses
                  waiting_after_stopped_upgrade waiting_restore_in_survey waiting_restore_while_growing
                  seal_move_two_servers
                  restart_on_1_37 recover_in_move)
baokeeper_stories(stories_of_buckets from_bucket from_bucket_corrected from_bucket_newer_snapshot drill_after_rotations
                  from_bucket_earlier_logins from_bucket_waits)
baokeeper_stories(stories_of_two_colours blue_green_back_too_late blue_green_last_copy blue_green_promote blue_green_cleanup_lasts)
baokeeper_stories(stories_of_volumes volumes_other_class
                  volumes_lost_before_vote first_node_gone velero_with_other_size return_with_empty_voter)
baokeeper_stories(stories_of_moves move_in move_in_refused move_in_shamir_voters_restart move_in_deleted_before_login move_in_deleted)
baokeeper_stories(stories_of_returns delete_without_status never_lived two_volumes_lost return_older_manifest return_without_record
                  return_in_upgrade return_in_key_rotation return_seal_taken_back velero_version_ahead velero_in_restore)
baokeeper_stories(stories_of_recoveries recover recover_by_term recover_cancelled recover_wrong_approval recover_old_majority_returns
                  standby_switch_over standby_promoted)
baokeeper_stories(stories_of_backups backup_scheduled backup_retried backup_killed backup_field_refused backup_of_empty_cluster backup_store_changed drill_once drill_damaged drill_not_enforced)
baokeeper_stories(stories_of_restores restore_killed_before restore_killed_after restore_operator_restarts restore_answer_lost
                  restore_comes_back restore_from_git_again restore_fresh_other_policy restore_fresh_cloud_seal restore_foreign_then_grow
                  restore_undone restore_without_snapshot)
baokeeper_stories(stories_of_rights copy_beside_original copy_is_replaced volumes_overwritten_log copy_is_deleted_in_foreground access_namespace_only)
baokeeper_stories(stories_of_manifests two_manifests access_stays_in_prefix access_deleted login_of_its_own rotated_password
                  mount_deleted_after_snapshot compared_after_restore)
baokeeper_stories(stories_of_answers secret_id_into_secret secret_id_after_restore generated_password intermediate_ca rate_limited)
baokeeper_stories(stories_of_votes votes_demoted_by_hand votes_after_switch_over votes_in_upgrade deleted_volume_in_shrink deleted_volume_of_two deleted_volumes_of_all drain_waits_for_new_vote)
baokeeper_stories(stories_of_rehearsals rehearsal_passes rehearsal_refused rehearsal_lost)
baokeeper_stories(stories_of_lost_pods lost_backup_job lost_restore_job drains_in_turn drains_nodes_added)
baokeeper_stories(stories_of_dead_nodes dead_leader_node dead_leader_earlier_pods dead_node_under_new_pod dead_node_after_start temporary_server_apart all_disks_stall hung_audit_no_hand_over hung_collector_after_restarts quota_refuses_operator quota_holds_restart lost_zone_in_shrink)
baokeeper_stories(stories_of_kubernetes_away election_without_kubernetes no_leader_without_kubernetes kubernetes_returns job_on_unheard_node disks_return_in_turn)
baokeeper_stories(stories_of_kits kit_of_production_sample keys_outlive_deletion)
baokeeper_stories(stories_of_one_secret one_secret one_secret_unknown)
# The same stories, where every pod gets a sidecar that never ends.
baokeeper_stories(stories_with_sidecars restore_well upgrade_distroless)
baokeeper_more_stories(more_with_sidecars restore_really restore_killed_after blue_green_promote drill_once)
set_tests_properties(stories_with_sidecars more_with_sidecars PROPERTIES ENVIRONMENT "BAOKEEPER_SIDECAR=1")
# The API's other group: the same stories, with another answer to one question.
baokeeper_stories(stories_of_other_group create delete_volumes restore_well)
baokeeper_more_stories(more_of_other_group drift upgrade_in_place backup_scheduled self_init grow leader_lost seal_key_copies upgrade_replace
                  blue_green_promote restore_fresh_kept drill_once)
set_tests_properties(stories_of_other_group more_of_other_group PROPERTIES ENVIRONMENT "OPENBAO_API_GROUP=kubebao.org")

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
baokeeper_test(many_clusters_test OPTIMISED SOURCES many_upgrades_test.cpp crowded_start_test.cpp LIBS scenario TIER scenario TIMEOUT 600)
baokeeper_test(upgrade_test SOURCES upgrade_test.cpp late_watch_test.cpp LIBS scenario TIER scenario TIMEOUT 300)
baokeeper_test(move_in_test SOURCES move_in_test.cpp LIBS scenario TIER scenario TIMEOUT 300)
baokeeper_test(blue_green_test SOURCES blue_green_test.cpp LIBS scenario TIER scenario TIMEOUT 300)
baokeeper_test(blue_green_questions_test SOURCES blue_green_questions_test.cpp LIBS scenario baokeeper_operations TIER scenario TIMEOUT 300)

# scenario_test plays the stories of every list, but not with the variables that some lists set.
get_property(lists DIRECTORY PROPERTY TESTS)
list(FILTER lists INCLUDE REGEX "^stories_")
list(REMOVE_ITEM lists stories_of_tenants)
foreach(list ${lists})
  get_test_property(${list} ENVIRONMENT variables)
  if(NOT variables)
    baokeeper_label(covered_by=scenario_test ${list})
  endif()
endforeach()
baokeeper_label(covered_by=tenants_test stories_of_tenants)
baokeeper_label(real_time metrics_endpoint_test)
set_tests_properties(scenario_test PROPERTIES COST 1000)

# Stories are ten times slower there, so a run plays only some of these shards.
if(BAOKEEPER_SANITIZE)
  baokeeper_label(pure more_with_sidecars more_of_other_group)  # the gate's lists have the same variables
  set(shards 16)
  set_tests_properties(scenario_test PROPERTIES LABELS "scenario;sampled"
                       ENVIRONMENT "GTEST_TOTAL_SHARDS=${shards};GTEST_SHARD_INDEX=0")
  math(EXPR last "${shards} - 1")
  foreach(shard RANGE 1 ${last})
    add_test(NAME scenario_test_${shard} COMMAND scenario_test --gtest_brief=1 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
    set_tests_properties(scenario_test_${shard} PROPERTIES LABELS "scenario;sampled" TIMEOUT 2400 COST 1000
                         ENVIRONMENT "GTEST_TOTAL_SHARDS=${shards};GTEST_SHARD_INDEX=${shard}")
  endforeach()
endif()
