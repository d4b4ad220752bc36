#include "baokeeper/api/volumes/replacement.hpp"

#include "baokeeper/base/quantity.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::api {

WantedVolumes wanted_volumes(const Cluster& cluster) {
  const auto& storage = schema::kSpec.storage;
  return {.size = std::string(text_at(cluster.spec, storage.size)),
          .storage_class = std::string(text_at(cluster.spec, storage.storageClassName)),
          .request = std::string(text_at(cluster.spec, storage.replace.request)),
          .server = std::string(text_at(cluster.spec, storage.replace.server)),
          .may_delete_claim = flag_at(cluster.spec, storage.replace.deletePVC) ||
                              cluster.deletion_policy() != DeletionPolicy::Retain,
          .since_creation = cluster.generation == 1};
}

bool is_replacing(const Cluster& cluster) {
  if (text_at(cluster.status, schema::kStatus.blueGreen.replacement.result) != "Running") {
    return false;
  }
  const auto colours = blue_green_colours(cluster);
  return colours && replaces_volumes(*colours);
}

bool is_new_request(const WantedVolumes& wanted, const std::optional<Replacement>& last) {
  // One that is Running outside of a run was lost with status before it had new servers.
  const bool answered =
      last && last->request == wanted.request && last->result != Replacement::Result::Running;
  return !wanted.request.empty() && !wanted.since_creation && !answered;
}

bool has_new_request(const Cluster& cluster) {
  if (text_at(cluster.spec, schema::kSpec.storage.replace.request).empty() ||
      is_replacing(cluster)) {
    return false;
  }
  const auto status = blue_green_status(cluster);
  return is_new_request(wanted_volumes(cluster), status ? status->replacement : std::nullopt);
}

bool has_same_volumes(const Replacement& replacement, const WantedVolumes& wanted) {
  const auto size = parse_quantity(replacement.size);
  const auto wanted_size = parse_quantity(wanted.size);
  return replacement.storage_class == wanted.storage_class && size && wanted_size &&
         *size == *wanted_size;
}

bool still_stands(const std::optional<Replacement>& last,
                  const WantedVolumes& wanted,
                  bool edited) {
  if (!last || is_new_request(wanted, last) || !has_same_volumes(*last, wanted)) {
    return false;
  }
  const bool failed = last->result == Replacement::Result::Failed;
  const bool rolled_back =
      last->result == Replacement::Result::Cancelled && last->reason == "RollbackRequested";
  return edited ? failed || rolled_back : failed && last->requested && !wanted.request.empty();
}

std::string fitting_revision(std::string_view cluster, const std::string& revision) {
  // Kubernetes adds a hash to a StatefulSet's name, and puts that into a label.
  constexpr std::size_t kLongestName = 52;
  constexpr std::size_t kFewestDigits = 2;
  constexpr std::size_t kShortDigits = 4;
  if (cluster.size() + 1 + revision.size() <= kLongestName) {
    return revision;
  }
  const std::size_t before_digits = cluster.size() + 2;
  if (before_digits + kFewestDigits > kLongestName) {
    return {};
  }
  return "s" + revision.substr(0, std::min(kShortDigits, kLongestName - before_digits));
}

std::int64_t least_volume_bytes(std::int64_t data_bytes) {
  // Measured: values of 700 bytes take 1.55 times their size in a snapshot, and large ones no more
  // than it. The Raft log begins to grow at once.
  constexpr std::int64_t kForTheLog = std::int64_t{48} << 20;
  return data_bytes + (data_bytes / 2) + kForTheLog;
}

std::string why_no_standby_replaces() {
  return "The servers of a standby have no votes to move, so they get new volumes by hand, as "
         "\"kubectl baokeeper explain ReplacementFailed\" describes.";
}

std::string replace_command(std::string_view ns, std::string_view name, std::string_view server) {
  return fmt::format(
      "kubectl baokeeper replace {}{}{} -n {}", name, server.empty() ? "" : " ", server, ns);
}

}  // namespace baokeeper::api
