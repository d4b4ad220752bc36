#include "tell.hpp"

#include "../teller.hpp"
#include "next_status.hpp"

#include <fmt/format.h>

#include <set>

namespace baokeeper::operations::warnings {
namespace {

constexpr std::string_view kInspect = "Inspect";

std::optional<double> as_gauge(const std::optional<std::int64_t>& number) {
  return number ? std::optional(static_cast<double>(*number)) : std::nullopt;
}

std::optional<double> as_gauge(const std::optional<Time>& time) {
  return time ? std::optional(static_cast<double>(std::chrono::system_clock::to_time_t(*time)))
              : std::nullopt;
}

}  // namespace

void tell_changes(const Services& services,
                  const api::Cluster& cluster,
                  const api::WarningsStatus& before,
                  const api::WarningsStatus& after) {
  const Teller teller(services, cluster, kInspect);
  for (const api::Warning& warning : before.active) {
    if (!has_successor(after.active, warning)) {
      teller.event("WarningEnded",
                   fmt::format("Warning {}{} has ended.",
                               warning.reason.text(),
                               warning.subject.empty() ? "" : " about " + warning.subject));
    }
  }
  for (const api::Warning& warning : after.active) {
    if (!has_same(before.active, warning)) {
      teller.warn(warning.reason, warning.message);
    }
  }
  std::set<std::string> said;  // one cause often stops several checks
  for (const api::Warning& gap : before.unchecked) {
    said.insert(gap.message);
  }
  for (const api::Warning& gap : after.unchecked) {
    if (said.insert(gap.message).second) {
      teller.warn(gap.reason, gap.message);
    }
  }
}

void measure_warnings(const Services& services,
                      const api::Cluster& cluster,
                      const api::WarningsStatus& status) {
  constexpr std::string_view kWarning = "baokeeper_cluster_warning";
  services.metrics.choose(kWarning, {cluster.key.namespace_, cluster.key.name, "", ""});
  const Teller teller(services, cluster, kInspect);
  for (const auto* list : {&status.active, &status.unchecked}) {
    for (const api::Warning& warning : *list) {
      teller.set(kWarning, 1, {warning.reason, warning.subject});
    }
  }
}

void measure_figures(const Services& services,
                     const api::Cluster& cluster,
                     const Memory& memory,
                     const std::optional<std::string>& memory_limit) {
  const Teller teller(services, cluster, kInspect);
  const bool is_known = memory_limit.has_value();
  const Reading none;
  const Reading& last = is_known && memory.metrics.failing.next_try == async::TimePoint()
                            ? memory.metrics.history.last()
                            : none;
  teller.set("baokeeper_cluster_leases", as_gauge(last.leases));
  teller.set("baokeeper_cluster_lease_capacity",
             as_gauge(api::lease_capacity(memory_limit.value_or(""))));
  teller.set("baokeeper_cluster_reclaimable_bytes",
             last.unused_data
                 ? std::optional(static_cast<double>(*last.unused_data + last.unused_log))
                 : std::nullopt);
  teller.set("baokeeper_cluster_pki_issuer_expiry_timestamp_seconds",
             is_known ? as_gauge(memory.pki.first_issuer_end) : std::nullopt);
  teller.set("baokeeper_cluster_pki_crl_expiry_timestamp_seconds",
             is_known ? as_gauge(memory.pki.first_crl_end) : std::nullopt);
}

}  // namespace baokeeper::operations::warnings
