#include "warning_rows.hpp"

#include <algorithm>

namespace baokeeper::telemetry {

std::vector<MetricRow> with_warning_rows(std::vector<MetricRow> rows) {
  using enum MetricType;
  const std::vector<MetricRow> more{
      {"baokeeper_cluster_recovery_kit_problem",
       Gauge,
       {"namespace", "cluster", "reason"},
       "1 for the reason of the condition RecoveryKitReady while it is False; otherwise no series.",
       {}},
      {"baokeeper_cluster_warning",
       Gauge,
       {"namespace", "cluster", "reason", "subject"},
       "1 for each entry of status.warnings. The subject is a mount, a server, or a check that "
       "cannot be made.",
       {}},
      {"baokeeper_cluster_revocations_pending",
       Gauge,
       {"namespace", "cluster"},
       "Roles and users whose tokens or leases still have a right that Git has withdrawn.",
       {}},
      {"baokeeper_cluster_leases",
       Gauge,
       {"namespace", "cluster"},
       "Leases in OpenBao, tokens among them. No series while the operator cannot read them.",
       {}},
      {"baokeeper_cluster_lease_capacity",
       Gauge,
       {"namespace", "cluster"},
       "About how many leases fit into the leader's memory limit. No series without a limit.",
       {}},
      {"baokeeper_cluster_reclaimable_bytes",
       Gauge,
       {"namespace", "cluster"},
       "Unused space in the leader's database files, which new volumes would win back.",
       {}},
      {"baokeeper_cluster_pki_issuer_expiry_timestamp_seconds",
       Gauge,
       {"namespace", "cluster"},
       "When the first CA that a PKI mount uses expires, in Unix seconds.",
       {}},
      {"baokeeper_cluster_pki_crl_expiry_timestamp_seconds",
       Gauge,
       {"namespace", "cluster"},
       "When the first CRL of a PKI mount expires, in Unix seconds.",
       {}},
  };
  const auto place = std::ranges::find(
      rows, "baokeeper_cluster_certificate_expiry_timestamp_seconds", &MetricRow::name);
  rows.insert(place, more.begin(), more.end());
  return rows;
}

}  // namespace baokeeper::telemetry
