#include "proof_of_no_data.hpp"

#include "../annotate_cluster.hpp"
#include "../return/data_record.hpp"
#include "../secrets.hpp"
#include "../storage/data_claims.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/servers/read.hpp"

namespace baokeeper::workload {
namespace {

/// Its value is the cluster's UID, so a copy of the object does not inherit the proof.
constexpr std::string_view kFoundEmptyAnnotation = "openbao.org/volumes-found-empty";

/// The StatefulSet controller creates a PVC and its first pod in one go.
constexpr std::chrono::seconds kCreatedTogether{5};

/// Status or spec say that a server may have received data.
bool may_have_begun(const Pass& pass) {
  const auto move = api::move_in_status(pass.cluster);
  const bool joined = move && (move->phase >= api::BlueGreenPhase::DeployingGreen ||
                               move->completed_at.has_value());
  return pass.workload.initialized || pass.workload.returning ||
         !pass.workload.initialization_started_at.empty() || !pass.workload.accepted_loss.empty() ||
         pass.cluster.self_init() || joined || pass.cluster.status.contains("standby");
}

bool is_proven_empty(const Observation& seen, const kube::Object& object) {
  const auto claim = servers::view_claim(object, seen.name);
  if (!claim || claim->second.is_filled) {
    return false;
  }
  if (claim->second.never_bound) {
    return true;
  }
  const auto found = seen.pods.find(claim->first);
  if (found == seen.pods.end() || found->second.labelled_initialized || found->second.ready) {
    return false;
  }
  const PodView& pod = found->second;
  if (const auto server = seen.servers.find(claim->first);
      server != seen.servers.end() && server->second.initialized) {
    return false;
  }
  const auto created = parse_rfc3339(kube::text_at(object, {"metadata", "creationTimestamp"}));
  const bool first_pod = created && pod.created_at - *created <= kCreatedTogether;
  const bool never_started = !pod.running && pod.restarts == 0 && !pod.last_exit;
  return pod.waits_for_name || pod.found_no_data || (first_pod && never_started);
}

/// The root token and the copy of the seal key are only made when a server is initialized.
async::Task<std::optional<bool>> has_secret_of_data(Pass& pass) {
  const std::vector<std::string> names{api::root_token_name(pass.cluster),
                                       api::unseal_key_copy_name(pass.cluster)};
  for (const std::string& name : names) {
    const auto read = co_await read_secret(pass, name);
    if (read.state == SecretRead::State::Failed) {
      co_return std::nullopt;
    }
    if (read.state == SecretRead::State::Ours &&
        pass.cluster.has_uid(kube::annotation_of(read.object, api::kOwnerUidAnnotation))) {
      co_return true;
    }
  }
  co_return false;
}

}  // namespace

async::Task<std::optional<bool>> prove_no_data(Pass& pass) {
  if (may_have_begun(pass)) {
    co_return false;
  }
  if (pass.cluster.annotation(kFoundEmptyAnnotation) == pass.cluster.uid) {
    co_return true;
  }
  const auto claims = co_await list_data_claims(pass);
  if (!claims) {
    co_return std::nullopt;
  }
  const Observation& seen = pass.observe();
  for (const kube::Object& claim : *claims) {
    const bool own = pass.cluster.has_uid(kube::annotation_of(claim, api::kOwnerUidAnnotation));
    if (record_on(claim) || (own && !is_proven_empty(seen, claim))) {
      co_return false;
    }
  }
  const auto lived = co_await has_secret_of_data(pass);
  if (lived != false) {
    co_return lived ? std::optional(false) : std::nullopt;
  }
  if (!seen.stateful_set && claims->empty()) {
    co_return true;
  }
  const bool noted =
      co_await annotate_cluster(pass, std::string(kFoundEmptyAnnotation), pass.cluster.uid);
  co_return noted ? std::optional(true) : std::nullopt;
}

}  // namespace baokeeper::workload
