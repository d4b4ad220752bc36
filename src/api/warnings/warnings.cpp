#include "baokeeper/api/warnings/warnings.hpp"

#include "baokeeper/base/quantity.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

constexpr std::int64_t kOneMiB = std::int64_t{1} << 20;

/// 0 for what is no quantity.
std::int64_t bytes_in_quantity(std::string_view quantity) {
  constexpr double kMost = 1e18;
  const auto parsed = parse_quantity(quantity);
  return parsed ? static_cast<std::int64_t>(std::clamp(*parsed, 0.0, kMost)) : 0;
}

std::vector<WarningSettings::Ignored> ignored_checks(const Cluster& cluster) {
  std::vector<WarningSettings::Ignored> all;
  for (const auto& entry : array_at(cluster.spec, schema::kSpec.warnings.ignore)) {
    const auto* ignored = entry.if_object();
    for (const WarningCheck check : enumerators<WarningCheck>()) {
      if (ignored == nullptr ||
          text_at(*ignored, schema::kIgnoredCheck.check) != enum_name(check)) {
        continue;
      }
      std::string mount(text_at(*ignored, schema::kIgnoredCheck.mount));
      mount.erase(mount.find_last_not_of('/') + 1);
      mount.erase(0, mount.find_first_not_of('/'));
      all.push_back({check, mount.empty() ? mount : mount + "/"});
    }
  }
  return all;
}

}  // namespace

void describe(MemberTable& table, Warning& warning) {
  const auto& key = schema::kWarningItem;
  table.add(key.reason, warning.reason);
  table.add(key.subject, warning.subject);
  table.add(key.message, warning.message);
  table.add(key.since, warning.since);
  table.add(key.value, warning.value);
}

void describe(MemberTable& table, WarningsStatus& status) {
  table.add(schema::kWarningsStatus.active, status.active);
  table.add(schema::kWarningsStatus.unchecked, status.unchecked);
}

WarningsStatus warnings_status(const Object& status) {
  return MemberTable::read<WarningsStatus>(object_at(status, schema::kStatus.warnings));
}

Object to_json(const WarningsStatus& status) { return MemberTable::write(status); }

bool WarningSettings::wants(WarningCheck check, std::string_view path) const {
  return enabled && std::ranges::none_of(ignored, [&](const Ignored& one) {
           return one.check == check && path.starts_with(one.mount);
         });
}

std::chrono::seconds start_limit(const Cluster& cluster) {
  constexpr std::int64_t kUsualSteps = 60;
  constexpr std::chrono::seconds kStep{5};
  return number_at(cluster.spec, schema::kSpec.probes.startup.failureThreshold, kUsualSteps) *
         kStep;
}

WarningSettings warning_settings(const Cluster& cluster) {
  const auto& key = schema::kSpec.warnings;
  const auto positive = [](std::int64_t number, std::int64_t most) {
    return number > 0 ? std::optional(std::min(number, most)) : std::nullopt;
  };
  WarningSettings settings;
  settings.enabled = flag_at(cluster.spec, key.enabled, true);
  settings.leases = positive(number_at(cluster.spec, key.leases), INT32_MAX);
  if (const auto days = positive(number_at(cluster.spec, key.issuerDays), 3650)) {
    settings.issuer_notice = std::chrono::days{*days};
  }
  const auto volume = bytes_in_quantity(text_at(cluster.spec, schema::kSpec.storage.size));
  const auto wanted = positive(number_at(cluster.spec, key.reclaimableMiB), INT32_MAX);
  settings.reclaimable_bytes =
      wanted ? *wanted * kOneMiB : std::clamp(volume / 20, 128 * kOneMiB, 1024 * kOneMiB);
  settings.start_limit = start_limit(cluster);
  settings.slow_start = settings.start_limit *
                        positive(number_at(cluster.spec, key.startPercent), 100).value_or(50) / 100;
  settings.ignored = ignored_checks(cluster);
  return settings;
}

std::optional<std::int64_t> lease_capacity(std::string_view memory_limit) {
  constexpr std::int64_t kEmptyServer = 48 * kOneMiB;  // with our own programs in its container
  const std::int64_t limit = bytes_in_quantity(memory_limit);
  if (limit == 0) {
    return std::nullopt;
  }
  return std::max(limit - kEmptyServer, limit / 4) / kBytesPerLease;
}

}  // namespace baokeeper::api
