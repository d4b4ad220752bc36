#include "baokeeper/api/seal_change.hpp"

#include "baokeeper/api/seal.hpp"

namespace baokeeper::api {
namespace {

constexpr std::string_view kBoth = "BothSeals";
constexpr std::string_view kNew = "NewSeal";

}  // namespace

std::optional<SealChange> seal_change(const Object& status) {
  const auto& written = kube::object_at(status, {"workload", "sealChange"});
  const auto stage = kube::text_at(written, {"stage"});
  if (stage != kBoth && stage != kNew) {
    return std::nullopt;
  }
  SealChange change;
  change.both = stage == kBoth;
  change.taken_back = kube::at(written, {"takenBack"}) == true;
  change.before = kube::object_at(written, {"before"});
  change.after = kube::object_at(written, {"after"});
  for (const auto& key : kube::array_at(written, {"credentialKeys"})) {
    if (key.is_string()) {
      change.credentials.emplace_back(key.get_string());
    }
  }
  return change;
}

Object to_json(const SealChange& change) {
  Object written{{"stage", change.both ? kBoth : kNew}};
  written["before"] = change.before;
  written["after"] = change.after;
  if (!change.credentials.empty()) {
    written["credentialKeys"] = kube::json::value_from(change.credentials);
  }
  if (change.taken_back) {
    written["takenBack"] = true;
  }
  return written;
}

Cluster with_seal(const Cluster& cluster, const Object& unseal) {
  Cluster other = cluster;
  if (unseal.empty()) {
    erase_at(other.spec, schema::kSpec.unseal);
  } else {
    put_at(other.spec, schema::kSpec.unseal) = unseal;
  }
  return other;
}

std::optional<Cluster> with_former_seal(const Cluster& cluster) {
  const auto change = seal_change(cluster.status);
  return change && change->both ? std::optional(with_seal(cluster, change->before)) : std::nullopt;
}

}  // namespace baokeeper::api
