#include "baokeeper/api/restore_from/kit_record.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/restore_from/recovery_login.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/restore_from/snapshot_key.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/schedule/schedule.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <sstream>

namespace baokeeper::api {
namespace {

using KitParts = std::map<std::string, std::string>;

constexpr std::string_view kKitFormat = "2";
/// It differs in each cluster that a snapshot has started.
constexpr const char* kOriginPart = "origin";
constexpr const char* kTargetPart = "spec.backup.target";

struct KitRecord {
  std::string time;
  KitParts parts;  // none: the first format, "MARK TIME", which covers only the seal
};

std::string kit_digest(const std::string& text) {
  constexpr std::size_t kDigits = 8;
  return sha256_hex("part of a recovery kit\n" + text).substr(0, kDigits);
}

KitRecord read_kit_record(const Cluster& cluster) {
  std::istringstream words{std::string(cluster.annotation(kRecoveryKitAnnotation))};
  KitRecord record;
  std::string format;
  words >> format >> record.time;
  for (std::string word; format == kKitFormat && words >> word;) {
    const auto sign = word.find('=');
    record.parts[word.substr(0, sign)] = word.substr(sign + 1);
  }
  return record;
}

KitParts parts_of_cluster(const Cluster& cluster) {
  KitParts parts;
  const auto add = [&parts](const std::string& name, const kube::json::value& value) {
    if (!value.is_object() || !value.get_object().empty()) {
      parts[name] = kit_digest(kube::canonical_text(value));
    }
  };
  Object spec = spec_of_way_back(cluster);
  add(kTargetPart, at(spec, schema::kSpec.backup.target));
  erase_at(spec, schema::kSpec.backup.target);
  for (const auto& member : spec) {
    add("spec." + std::string(member.key()), member.value());
  }
  parts["metadata.name"] = kit_digest(site_text(cluster.key));
  if (const auto peer = other_site(cluster)) {
    parts["spec.standby.peer"] = kit_digest(site_text(peer));
  }
  if (!wants_recovery_login(cluster)) {
    parts[std::string(kRecoveryLoginAnnotation)] = "false";
  }
  if (is_kept_copy(cluster)) {
    parts[std::string(kCopyOfAnnotation)] = "true";
  }
  if (const std::string origin = backup_origin(cluster); !origin.empty()) {
    parts[kOriginPart] = kit_digest(origin);
  }
  return parts;
}

std::string part_name(const KitSource& source) {
  return fmt::format("{}/{}", source.kind(), source.name);
}

std::string data_text(const Object& object) {
  return kube::canonical_text(kube::at(object, {"data"})) +
         kube::canonical_text(kube::at(object, {"binaryData"}));
}

/// Without the cluster's own key, the UID of each object keeps its digest from being guessed.
KitParts parts_of_contents(const Cluster& cluster, const KitContents& contents) {
  const auto sources = kit_sources(cluster);
  const auto own = contents.find(sources.front().text());
  const std::string key(own == contents.end() ? "" : kube::text_at(own->second, {"data", "key"}));
  KitParts parts;
  for (const KitSource& source : sources) {
    const auto found = contents.find(source.text());
    if (found == own && found != contents.end()) {
      parts[part_name(source)] = kit_digest(key);
    } else if (found != contents.end() && !is_left_out(source, found->second)) {
      const std::string salt = key.empty() ? std::string(kube::uid_of(found->second)) : key;
      parts[part_name(source)] = kit_digest(salt + "\n" + data_text(found->second));
    }
  }
  return parts;
}

bool is_recorded(const KitParts& recorded, const KitParts::value_type& part) {
  const auto found = recorded.find(part.first);
  return found != recorded.end() && found->second == part.second;
}

std::set<std::string> changed_fields(const Cluster& cluster, const KitParts& recorded) {
  const KitParts parts = parts_of_cluster(cluster);
  std::set<std::string> changed;
  for (const auto& part : parts) {
    if (!is_recorded(recorded, part)) {
      changed.insert(part.first);
    }
  }
  for (const auto& [name, digest] : recorded) {
    if (!parts.contains(name) && !name.starts_with("Secret/") && !name.starts_with("ConfigMap/")) {
      changed.insert(name);
    }
  }
  return changed;
}

std::set<std::string> changed_sources(const Cluster& cluster,
                                      const KitContents& contents,
                                      const KitParts& recorded) {
  const KitParts parts = parts_of_contents(cluster, contents);
  const auto sources = kit_sources(cluster);
  std::set<std::string> changed;
  if (recorded.contains(part_name(sources.front())) &&
      !parts.contains(part_name(sources.front()))) {
    return changed;  // no digest can be compared without the key
  }
  for (const KitSource& source : sources) {
    const auto part = parts.find(part_name(source));
    if (part != parts.end() && !is_recorded(recorded, *part)) {
      changed.insert(source.text());
      if (&source == &sources.front()) {
        break;  // another key changes every digest
      }
    }
  }
  return changed;
}

/// `same_store`: spec still names the store that the snapshot came from.
std::string about_restored_data(const Cluster& cluster, bool same_store) {
  const auto from = restore_from(cluster);
  return fmt::format(
      "The data is that of snapshot {}{}. If later backups went to another bucket or prefix, "
      "newer data is there.",
      text_at(cluster.status, schema::kStatus.workload.restoreFrom.snapshotKey),
      from && same_store ? " in bucket " + store_target(from->target).bucket : "");
}

}  // namespace

std::string kit_annotation(const Cluster& cluster,
                           const KitContents& contents,
                           const std::string& time) {
  KitParts parts = parts_of_cluster(cluster);
  parts.merge(parts_of_contents(cluster, contents));
  std::string text = fmt::format("{} {}", kKitFormat, time);
  for (const auto& [name, digest] : parts) {
    text += fmt::format(" {}={}", name, digest);
  }
  return text;
}

std::optional<Problem> kit_problem(const Cluster& cluster, const KitContents& contents) {
  const std::string later =
      gets_other_seal(cluster.status) ? " when the cluster is Ready again" : "";
  const std::string take = later + ", and keep it outside Kubernetes.";
  const bool is_restored = !backup_origin(cluster).empty();
  if (cluster.annotation(kRecoveryKitAnnotation).empty()) {
    return Problem{
        "RecoveryKitMissing",
        is_restored
            ? about_restored_data(cluster, false) + " Otherwise take a recovery kit" + later + "."
            : "Nobody has taken a recovery kit, so the backups may be useless once this "
              "namespace is lost. Take one" +
                  take};
  }
  const KitRecord record = read_kit_record(cluster);
  std::set<std::string> changed = changed_fields(cluster, record.parts);
  if (is_restored && changed.contains(kOriginPart)) {
    return Problem{"RecoveryKitUsed",
                   about_restored_data(cluster, !changed.contains(kTargetPart)) +
                       " Otherwise take a new recovery kit" + later + "."};
  }
  if (record.parts.empty()) {
    return Problem{
        "RecoveryKitOutdated",
        "The last recovery kit did not record its bucket, credentials and version, so "
        "they may be outdated. Take a new one with the plugin of the operator's release" +
            take};
  }
  if (changed.erase(kOriginPart) > 0) {
    changed.insert("the cluster's data");
  }
  changed.merge(changed_sources(cluster, contents, record.parts));
  if (changed.empty()) {
    return std::nullopt;
  }
  constexpr std::size_t kMostNamed = 3;
  const std::size_t more = changed.size() - std::min(changed.size(), kMostNamed);
  return Problem{
      "RecoveryKitOutdated",
      fmt::format(
          "Changed since the last recovery kit: {}{}. That kit may fail, or bring "
          "old data back. Take a new one{}",
          fmt::join(
              changed.begin(), std::prev(changed.end(), static_cast<std::ptrdiff_t>(more)), ", "),
          more == 0 ? "" : fmt::format(" and {} more", more),
          take)};
}

std::optional<WallTime> snapshot_expected_since(const Cluster& cluster, WallTime now) {
  // The time that people may need to get to the kit, however frequent the backups were.
  constexpr std::chrono::hours kOutage{24};
  const auto from = restore_from(cluster);
  const auto backup = backup_spec(cluster);
  if (!from || !backup || !from->key.empty() || !from->before.empty() ||
      cluster.annotation(kRecoveryKitAnnotation).empty()) {
    return std::nullopt;
  }
  const auto times = schedule::parse_schedule(backup->schedule);
  if (!times) {
    return std::nullopt;
  }
  const auto due = times->previous(std::chrono::floor<std::chrono::seconds>(now - kOutage));
  return due ? std::optional<WallTime>(*due) : std::nullopt;
}

}  // namespace baokeeper::api
