# Executors in memory: the product's own code against simulated servers and a store in memory.
baokeeper_test(snapshot_job_test SOURCES snapshot_job_test.cpp snapshot_sweep_test.cpp snapshot_stage.cpp
               LIBS sim_bao sim_objectstore baokeeper_pki TIER scenario TIMEOUT 300)
baokeeper_test(restore_job_test SOURCES restore_job_test.cpp snapshot_choice_test.cpp restore_stage.cpp snapshot_stage.cpp
               LIBS sim_bao sim_kube sim_objectstore baokeeper_pki TIER scenario TIMEOUT 300)
baokeeper_test(peer_job_test OPTIMISED SOURCES peer_sweep_test.cpp LIBS sim_bao sim_kube baokeeper_pki TIER scenario TIMEOUT 300)
# Taking clusters over from the other operator of this API.
baokeeper_test(take_over_test SOURCES take_over_test.cpp LIBS sim_kube baokeeper_app TIER scenario TIMEOUT 60)
foreach(test snapshot_job_test restore_job_test take_over_test)
  baokeeper_in_gate(${test} ${test})
endforeach()
