// How an operation tells people what becomes of a cluster: Events on its object, audit lines in the
// log, and metrics that have its name. What is worth telling is decided in the tell.cpp of each
// operation; restores tell of their own objects in restore/tell.cpp. Lifetime: a local of one turn;
// Services and cluster outlive it. Reactor thread only.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/job/snapshot_report.hpp"
#include "baokeeper/operations/operations.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::operations {

class Teller {
 public:
  /// `operation`: as its Events name it.
  Teller(const Services& services, const api::Cluster& cluster, std::string_view operation)
      : services_(services), cluster_(cluster), operation_(operation) {}

  const api::Cluster& cluster() const { return cluster_; }

  /// An Event of type Normal.
  void event(Reason reason, std::string note) const;
  /// An Event of type Warning.
  void warn(Reason reason, std::string note) const;

  void audit(std::string_view type, std::vector<telemetry::Field> fields = {}) const;
  /// An audit line that says whose lock it is.
  void audit_lock(std::string_view type, const api::OperationLock& lock) const;

  // Metrics. `labels`: those that follow namespace and name of the cluster.
  void count(std::string_view metric, std::vector<std::string> labels = {}, double by = 1) const;
  void observe(std::string_view metric,
               std::vector<std::string> labels,
               std::chrono::duration<double> time) const;
  /// Nothing: the gauge goes.
  void set(std::string_view metric,
           std::optional<double> value,
           std::vector<std::string> labels = {}) const;

  /// What the Job that took a snapshot did with older ones.
  void tell_retention(const job::SnapshotReport& report) const;

 private:
  void notify(bool warning, Reason reason, std::string note) const;
  /// Namespace and name of the cluster, then `more`.
  std::vector<std::string> with_cluster(std::vector<std::string> more) const;

  const Services& services_;
  const api::Cluster& cluster_;
  std::string_view operation_;
};

}  // namespace baokeeper::operations
