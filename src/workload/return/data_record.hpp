// What a cluster's data needs, written on its data volumes (annotation openbao.org/data-record).
// Pure. Status goes with the OpenBaoCluster, and backup tools drop it; an annotation of a PVC lives
// exactly as long as the data. A cluster without status goes on from the newest record
// (step_return.cpp).
//
// Each change costs one request for each volume. So the record has only what changes the way in
// which servers must be started, and no clocks, counters or progress. It holds no secret: nothing
// but parts of status, and spec.unseal without credentials.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/status/workload_status.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::workload {

inline constexpr std::string_view kDataRecordAnnotation = "openbao.org/data-record";

struct DataRecord {
  std::int64_t serial = 0;        // the highest one among a cluster's volumes counts
  std::vector<std::string> uids;  // of the OpenBaoClusters that had this data, oldest first
  kube::Object status;            // the parts of it that the data depends on
  kube::Object unseal;            // spec.unseal that the data has
  kube::Object earlier_release;   // of before an unfinished upgrade whose way back is open
  std::string cluster;            // NAMESPACE/NAME of the last of them; "" in earlier records
  std::string copy_of;            // the original, if the data is that of a kept copy
  bool restoring = false;         // the cluster was deleted while a restore held it

  bool operator==(const DataRecord&) const = default;
};

/// Nothing where the PVC has none, or one that cannot be read.
std::optional<DataRecord> record_on(const kube::Object& claim);
std::optional<DataRecord> newest_record(const std::vector<kube::Object>& claims);
/// The annotation's value.
std::string record_text(const DataRecord& record);

/// What the volumes are to say now: `before` itself where nothing has changed, else a record with a
/// higher serial. Nothing while no volume can hold data.
/// REQUIRES: spec.unseal of `cluster` is the one that the servers get, unless it is being deleted.
std::optional<DataRecord> wanted_record(const api::Cluster& cluster,
                                        const status::WorkloadStatus& workload,
                                        const std::optional<DataRecord>& before);

/// `cluster` with the status that the record has.
api::Cluster as_recorded(api::Cluster cluster, const DataRecord& record);

/// Copies, from one status to another, what the registry of operations wants kept on the volumes.
void copy_kept_members(const kube::Object& from, kube::Object& to);

}  // namespace baokeeper::workload
