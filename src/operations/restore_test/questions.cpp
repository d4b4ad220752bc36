#include "questions.hpp"

#include "../job/mounted_secrets.hpp"
#include "observe.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/store_target.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::drill {
namespace {

/// Whether `list`, separated by commas, names `ns`.
bool names(std::string_view list, std::string_view ns) {
  for (;;) {
    const auto comma = list.find(',');
    auto entry = list.substr(0, comma);
    while (entry.starts_with(' ')) {
      entry.remove_prefix(1);
    }
    while (entry.ends_with(' ')) {
      entry.remove_suffix(1);
    }
    if (entry == ns || entry == "*") {
      return true;
    }
    if (comma == std::string_view::npos) {
      return false;
    }
    list.remove_prefix(comma + 1);
  }
}

/// Whoever may edit a cluster must not thereby get to make pods in a namespace that is not theirs:
/// its own owner has to agree.
async::Task<std::optional<api::Problem>> ask_namespace(kube::Api& api,
                                                       std::string ns,
                                                       std::string source) {
  if (ns == source) {
    co_return std::nullopt;
  }
  const auto found = co_await api.get(kube::Ref{kube::kNamespaces, {"", ns}});
  if (found.is(ErrorKind::NotFound)) {
    co_return api::Problem{
        "NamespaceNotFound",
        fmt::format("Namespace {}, which spec.backup.restoreTest.namespace names, does not exist.",
                    ns)};
  }
  if (!found) {
    co_return api::Problem{
        "NamespaceUnreadable",
        fmt::format("Namespace {}, which spec.backup.restoreTest.namespace names, could not be "
                    "read: {}",
                    ns,
                    found.error().message)};
  }
  if (kube::is_deleting(*found)) {
    co_return api::Problem{
        "NamespaceTerminating",
        fmt::format("Namespace {}, which spec.backup.restoreTest.namespace names, is being "
                    "deleted.",
                    ns)};
  }
  if (!names(kube::annotation_of(*found, api::kRestoreTestsFromAnnotation), source)) {
    co_return api::Problem{
        "NamespaceNotGranted",
        fmt::format("Namespace {0} does not allow restore tests of namespace {1}, which create "
                    "pods and a copy of the seal key there. To allow them: kubectl annotate "
                    "namespace {0} {2}={1}",
                    ns,
                    source,
                    api::kRestoreTestsFromAnnotation)};
  }
  co_return std::nullopt;
}

std::optional<api::Problem> told(std::optional<SecretTrouble> trouble,
                                 const std::string& name,
                                 const std::string& ns) {
  if (!trouble) {
    return std::nullopt;
  }
  if (trouble->reason == "SecretMissing") {
    return api::Problem{std::move(trouble->reason),
                        fmt::format("Secret {}, which {} needs, does not exist in namespace {}.",
                                    name,
                                    trouble->field,
                                    ns)};
  }
  return api::Problem{std::move(trouble->reason),
                      fmt::format("In namespace {}: {}", ns, trouble->message)};
}

}  // namespace

async::Task<std::optional<api::Problem>> ask_obstacle(kube::Api& api,
                                                      std::shared_ptr<const api::Cluster> cluster) {
  const auto spec = api::restore_test_spec(*cluster);
  auto obstacle = co_await ask_namespace(api, spec->namespace_, cluster->key.namespace_);
  if (obstacle) {
    co_return obstacle;
  }
  const bool own = !text_at(object_at(cluster->spec, schema::kSpec.backup.restoreTest),
                            schema::kRestoreTest.credentialsSecretRef.name)
                        .empty();
  MountedSecret credentials{spec->credentials_secret,
                            own ? "spec.backup.restoreTest.credentialsSecretRef"
                                : "spec.backup.target.credentialsSecretRef",
                            credential_keys(api::store_target(spec->target))};
  auto trouble =
      co_await ask_secret(api, spec->namespace_, std::move(credentials), kRestoreTestSecretReasons);
  if (auto found = told(std::move(trouble), spec->credentials_secret, spec->namespace_)) {
    co_return found;
  }
  if (spec->static_seal) {
    MountedSecret key{api::unseal_key_name(*cluster),
                      "spec.backup.restoreTest.clusterTemplate.unseal of type static",
                      {{"key"}}};
    trouble = co_await ask_secret(
        api, cluster->key.namespace_, std::move(key), kRestoreTestSecretReasons);
    obstacle = told(std::move(trouble), api::unseal_key_name(*cluster), cluster->key.namespace_);
  }
  co_return obstacle;
}

async::Task<Result<RestoreView>> ask_restore(kube::Api& api,
                                             std::shared_ptr<const api::Cluster> cluster,
                                             api::ActiveRestoreTest test) {
  const auto found =
      co_await api.get(kube::Ref{kube::kOpenBaoRestores, {test.namespace_, test.name}});
  if (!found && !found.is(ErrorKind::NotFound)) {
    co_return found.error();
  }
  co_return view_restore(*cluster, found ? &found.value() : nullptr);
}

}  // namespace baokeeper::operations::drill
