// Reads spec.standby, and says what in it cannot work. Pure.
#include "../validation/field_rules.hpp"

#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/seal.hpp"

namespace baokeeper::api {

std::optional<StandbySpec> standby_spec(const Cluster& cluster) {
  const Object& wanted = object_at(cluster.spec, schema::kSpec.standby);
  if (wanted.empty()) {
    return std::nullopt;
  }
  StandbySpec spec;
  spec.peer.name = text_at(wanted, schema::kStandby.peer.name);
  const auto other = text_at(wanted, schema::kStandby.peer.namespace_);
  spec.peer.namespace_ = other.empty() ? std::string_view(cluster.key.namespace_) : other;
  for (const auto& range : array_at(wanted, schema::kStandby.peer.cidrs)) {
    if (range.is_string()) {
      spec.peer.cidrs.emplace_back(range.get_string());
    }
  }
  spec.peer.ca_secret = text_at(wanted, schema::kStandby.peer.caSecretRef.name);
  spec.starts_as_primary = text_at(wanted, schema::kStandby.startAs) == "Primary";
  spec.token_secret = text_at(wanted, schema::kStandby.tokenSecretRef.name);
  spec.max_lag =
      std::chrono::seconds{number_at(wanted, schema::kStandby.maxLagSeconds, spec.max_lag.count())};
  return spec;
}

void check_standby(const Cluster& cluster, Problems& problems) {
  const auto spec = standby_spec(cluster);
  if (!spec) {
    return;
  }
  if (spec->peer.name == cluster.key.name) {
    invalid(problems,
            "spec.standby.peer.name",
            "must differ from this cluster's name, because Raft knows each server by the name of "
            "its pod");
  }
  if (cluster.tls_enabled() && spec->peer.ca_secret.empty()) {
    invalid(problems,
            "spec.standby.peer.caSecretRef",
            "must name a Secret whose key ca.crt holds the CA of the peer's servers");
  }
  if (!awaits_peer(cluster)) {
    return;
  }
  if (!object_at(cluster.spec, schema::kSpec.moveFrom).empty() ||
      !object_at(cluster.spec, schema::kSpec.restoreFrom).empty()) {
    invalid(problems,
            "spec.standby.startAs",
            "must be Primary with spec.moveFrom or spec.restoreFrom, because the data can come "
            "from one place only");
  }
  if (spec->token_secret.empty()) {
    invalid(problems,
            "spec.standby.tokenSecretRef",
            "must name a Secret whose key token holds an administrator's token of the primary. If "
            "this cluster is to be the primary, set spec.standby.startAs to Primary");
  }
  if (has_static_seal(cluster) && !brings_seal_key(cluster)) {
    invalid(problems,
            "spec.unseal.credentialsSecretRef",
            "must name a Secret with the primary's static key, and spec.unseal.static.currentKeyID "
            "its name: a standby unseals as its primary does");
  }
}

}  // namespace baokeeper::api
