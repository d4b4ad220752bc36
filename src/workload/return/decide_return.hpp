// How a cluster without status goes on with the data that it finds under its name. Pure. The record
// on the volumes says what the data needs (data_record.hpp). Volumes of a release that wrote none
// are judged by what else is left: a StatefulSet, its pods, ConfigMap <c>-accepted. Only where
// nothing is left does spec choose the version and the seal.
#pragma once

#include "data_record.hpp"

#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/returning.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::workload {

/// What is left of the earlier cluster.
struct Remains {
  std::optional<DataRecord> record;
  std::vector<std::string> owners;  // UIDs of the clusters that the volumes were made for
  std::string revision;             // of the servers that served
  std::string image;    // of their StatefulSet, or of <c>-accepted; "" = neither is left
  std::string version;  // of that image; "" = not known
  bool fast_raft_timings = true;
  std::optional<kube::Object> unseal;  // in <c>-accepted
  bool found_servers = false;          // their StatefulSet is there, or is about to be restored
  bool unused = false;  // the volumes were made for spec.restoreFrom, and got no further
};

struct ReturnDecision {
  status::WorkloadStatus workload;
  kube::Object operations;  // the members of status that operations own
  api::Release release;
};

/// `wanted`: what spec asks to run.
ReturnDecision decide_return(const api::Cluster& cluster,
                             const Remains& remains,
                             const api::Release& wanted,
                             api::WallTime now);

/// Whether the servers of a returning cluster get `wanted` at once. An upgrade needs a leader, so
/// without one this is the only way in which a corrected spec can help. Never a version that is too
/// old for the data, and a later one only when a person asks for it after the return.
bool takes_spec_directly(const api::Cluster& cluster,
                         const api::Returning& returning,
                         const api::Release& wanted);

/// spec.unseal that a returning cluster runs with, where today's would not open the data.
std::optional<kube::Object> unseal_of_return(const api::Cluster& cluster,
                                             const status::WorkloadStatus& workload);

}  // namespace baokeeper::workload
