#include "baokeeper/api/seal_change.hpp"

#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/status_tables.hpp"

namespace baokeeper::api {
namespace {

constexpr std::pair<std::string_view, bool> kSealChangeStages[] = {
    {"BothSeals", true},
    {"NewSeal", false},
};

}  // namespace

void describe(MemberTable& table, SealChange& change) {
  const auto& key = schema::kWorkloadStatus.sealChange;
  table.require(table.add_named(key.stage, change.both, kSealChangeStages));
  table.add(key.before, change.before, Write::Always);
  table.add(key.after, change.after, Write::Always);
  table.add(key.credentialKeys, change.credentials);
  table.add(key.takenBack, change.taken_back);
}

std::optional<SealChange> seal_change(const Object& status) {
  return MemberTable::read_optional<SealChange>(at(status, schema::kStatus.workload.sealChange));
}

Object to_json(const SealChange& change) { return MemberTable::write(change); }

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
