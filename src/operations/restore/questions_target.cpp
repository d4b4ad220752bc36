#include "questions_target.hpp"

#include "../job/mounted_secrets.hpp"
#include "observe.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/base64.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::restore {
namespace {

using RestorePtr = std::shared_ptr<const api::Restore>;

constexpr std::size_t kKeyBytes = 32;

api::FieldProblem problem(std::string path, Reason reason, const std::string& message) {
  std::string sentence = path + ": " + message + ".";
  return {std::move(path), std::move(reason), std::move(sentence)};
}

api::FieldProblem left_behind(const std::string& what, const std::string& why) {
  return problem("spec.cluster",
                 "TargetNameTaken",
                 fmt::format("{} of an earlier cluster with this name exists, so {}. Delete it if "
                             "nobody needs it, or use another name; then create the restore again",
                             what,
                             why));
}

/// Nothing where there is none.
async::Task<Result<std::optional<kube::Object>>> find(kube::Api& api,
                                                      kube::Resource resource,
                                                      std::string ns,
                                                      std::string name) {
  kube::Ref ref{resource, {std::move(ns), std::move(name)}};
  auto found = co_await api.get(std::move(ref));
  if (found) {
    co_return std::optional(std::move(found).value());
  }
  if (found.is(ErrorKind::NotFound)) {
    co_return std::optional<kube::Object>();
  }
  co_return found.error();
}

/// A key of ours would be made where there is none, and could not open the snapshot.
std::optional<api::FieldProblem> doubt_of_key(const std::optional<kube::Object>& secret,
                                              const api::Cluster& target) {
  const auto name = api::unseal_key_name(target);
  if (!secret) {
    return problem(
        "spec.clusterTemplate.unseal",
        "TargetKeyMissing",
        fmt::format(
            "Secret {0} does not exist. Copy the seal key's Secret of the "
            "snapshot's cluster to that name, with the label {1}={2}, and create the restore "
            "again",
            name,
            api::kClusterLabel,
            target.key.name));
  }
  const auto key = base64_decode(kube::text_at(*secret, {"data", "key"}));
  if (!key || key.value().size() != kKeyBytes) {
    return problem("spec.clusterTemplate.unseal",
                   "TargetKeyInvalid",
                   fmt::format("Secret {} has no key \"key\" of {} bytes", name, kKeyBytes));
  }
  const bool ours = kube::controller_uid_of(*secret).empty() &&
                    kube::label_of(*secret, api::kClusterLabel) == target.key.name;
  return ours ? std::nullopt
              : std::optional(problem("spec.clusterTemplate.unseal",
                                      "TargetKeyInvalid",
                                      fmt::format("Secret {} is not meant for the new cluster: "
                                                  "give it the label {}={} and no owner",
                                                  name,
                                                  api::kClusterLabel,
                                                  target.key.name)));
}

/// What of an earlier cluster would become the new one's. Nothing: neither volume nor token.
async::Task<Result<std::optional<api::FieldProblem>>> ask_left_behind(kube::Api& api,
                                                                      RestorePtr restore) {
  const auto target = api::restore_target(*restore);
  kube::ListOptions options;
  options.label_selector = api::cluster_selector(target.key.name);
  const auto claims =
      co_await api.list(kube::kPersistentVolumeClaims, target.key.namespace_, std::move(options));
  CO_RETURN_IF_ERROR(claims);
  std::string claim_name = api::volume_claim_name(target, 0);
  const auto named = co_await find(
      api, kube::kPersistentVolumeClaims, target.key.namespace_, std::move(claim_name));
  CO_RETURN_IF_ERROR(named);
  if (named.value() || !claims->items.empty()) {
    const auto& claim = named.value() ? *named.value() : claims->items.front();
    co_return std::optional(left_behind("PersistentVolumeClaim " + kube::key_of(claim).name,
                                        "the new cluster would not start empty"));
  }
  std::vector<std::string> secrets{api::root_token_name(target)};
  if (restore->disposable()) {
    secrets.push_back(api::tls_ca_name(target));
  }
  for (const auto& name : secrets) {
    const auto secret = co_await find(api, kube::kSecrets, target.key.namespace_, name);
    CO_RETURN_IF_ERROR(secret);
    if (secret.value()) {
      co_return std::optional(left_behind("Secret " + name, "the new cluster would use it"));
    }
  }
  co_return std::optional<api::FieldProblem>();
}

}  // namespace

async::Task<Result<AskedCluster>> ask_cluster(kube::Api& api,
                                              RestorePtr restore,
                                              Observation seen) {
  AskedCluster asked{std::move(seen), nullptr};
  const auto key = restore->cluster();
  auto cluster = co_await find(api, kube::kOpenBaoClusters, key.namespace_, key.name);
  CO_RETURN_IF_ERROR(cluster);
  asked.seen.cluster.reset();
  if (cluster.value()) {
    auto parsed = api::parse_cluster(std::move(*cluster.value()));
    CO_RETURN_IF_ERROR(parsed);
    asked.cluster = std::make_shared<const api::Cluster>(std::move(parsed).value());
    asked.seen.cluster = view_cluster(*asked.cluster);
  }
  if (restore->fresh()) {
    const auto claim = co_await find(api,
                                     kube::kPersistentVolumeClaims,
                                     key.namespace_,
                                     api::volume_claim_name(api::restore_target(*restore), 0));
    CO_RETURN_IF_ERROR(claim);
    asked.seen.claim = view_claim(*restore, claim.value() ? &*claim.value() : nullptr);
  }
  co_return asked;
}

async::Task<Result<AskedCluster>> ask_before_target(kube::Api& api,
                                                    RestorePtr restore,
                                                    Observation seen) {
  auto answered = co_await ask_cluster(api, restore, std::move(seen));
  CO_RETURN_IF_ERROR(answered);
  auto asked = std::move(answered).value();
  const auto source = restore->source().target;
  MountedSecret credentials{source.credentials_secret,
                            "spec.source.target.credentialsSecretRef",
                            credential_keys(source)};
  auto trouble = co_await ask_secret(
      api, restore->key.namespace_, std::move(credentials), kRestoreSecretReasons);
  if (trouble && trouble->passing) {
    co_return make_error(ErrorKind::Unreachable, std::move(trouble->message));
  }
  if (trouble) {
    asked.seen.secret =
        api::FieldProblem{trouble->field, trouble->reason, std::move(trouble->message)};
    co_return asked;
  }
  auto left = co_await ask_left_behind(api, restore);
  CO_RETURN_IF_ERROR(left);
  asked.seen.in_the_way = std::move(left).value();
  if (asked.seen.in_the_way) {
    co_return asked;
  }
  const auto target = api::restore_target(*restore);
  if (!api::has_static_seal(target)) {
    co_return asked;  // whether its key opens the snapshot, only the servers can tell
  }
  if (asked.seen.reader.wanted) {
    co_return asked;  // the operator copies the key when it makes the cluster
  }
  const auto key =
      co_await find(api, kube::kSecrets, target.key.namespace_, api::unseal_key_name(target));
  CO_RETURN_IF_ERROR(key);
  asked.seen.in_the_way = doubt_of_key(key.value(), target);
  co_return asked;
}

}  // namespace baokeeper::operations::restore
