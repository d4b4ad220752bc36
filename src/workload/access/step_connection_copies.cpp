// Copies ConfigMap <c>-connection into the namespaces of spec.clientConfig.namespaceSelector, and
// takes the copies away again. Namespaces are not watched, because many installations may not: they
// are listed twice a minute, and only for clusters that have a selector.
#include "../steps.hpp"
#include "../tls/client_authority.hpp"
#include "../ways.hpp"
#include "shared_objects.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/resources/connection.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace baokeeper::workload {
namespace {

using Namespaces = std::set<std::string>;

constexpr Reason kNotCopied = "ClientConfigNotCopied";
constexpr std::chrono::seconds kNamespacesPoll{30};

bool wants_copies(const api::Cluster& cluster) {
  return at(cluster.spec, schema::kSpec.clientConfig.namespaceSelector).is_object();
}

async::Task<Result<std::vector<kube::Object>>> list_everywhere(kube::Api& api,
                                                               kube::Resource resource,
                                                               std::string selector) {
  std::vector<kube::Object> all;
  kube::ListOptions options;
  options.label_selector = std::move(selector);
  do {
    auto page = co_await api.list(resource, std::string(), options);
    CO_RETURN_IF_ERROR(page);
    options.continue_token = page->continue_token;
    for (kube::Object& object : page->items) {
      if (!kube::is_deleting(object)) {
        all.push_back(std::move(object));
      }
    }
  } while (!options.continue_token.empty());
  co_return all;
}

/// `live`: the copy that is there, or an empty object. A ConfigMap of somebody else is never
/// overwritten, because a new one is created and not applied.
async::Task<Result<kube::Object>> write_copy(Pass& pass, kube::Object copy, kube::Object live) {
  kube::Ref ref{kube::kConfigMaps, kube::key_of(copy)};
  if (live.empty()) {
    co_return co_await pass.create(std::move(ref), std::move(copy));
  }
  kube::Object patch;
  kube::make_at(patch, {"metadata"})["uid"] = kube::uid_of(live);
  kube::Object& data = kube::make_at(patch, {"data"}) = kube::object_at(copy, {"data"});
  for (const auto& entry : kube::object_at(live, {"data"})) {
    data.emplace(entry.key(), nullptr);
  }
  co_return co_await pass.patch(std::move(ref), std::move(patch));
}

/// One namespace that refuses does not keep the others from theirs. Gives the first failure.
async::Task<Result<Done>> place_copies(Pass& pass, Namespaces wanted, kube::Object data) {
  auto listed = co_await list_everywhere(
      pass.services.api, kube::kConfigMaps, resources::connection_copy_selector(pass.cluster));
  CO_RETURN_IF_ERROR(listed);
  std::map<std::string, kube::Object> copies;
  for (kube::Object& copy : *listed) {
    if (const auto key = kube::key_of(copy);
        key.name == resources::connection_copy_name(pass.cluster)) {
      copies[key.namespace_] = std::move(copy);
    }
  }
  for (const std::string& ns : wanted) {
    copies.try_emplace(ns);
  }
  std::optional<Error> failure;
  for (const auto& [ns, live] : copies) {
    Result<kube::Object> written = kube::Object();
    if (!wanted.contains(ns)) {
      kube::DeleteOptions options;
      options.uid = kube::uid_of(live);
      kube::Ref ref{kube::kConfigMaps, kube::key_of(live)};
      written = co_await pass.services.api.remove(std::move(ref), std::move(options));
    } else if (kube::object_at(live, {"data"}) != data) {
      written = co_await write_copy(pass, resources::connection_copy(pass.cluster, ns, data), live);
    }
    if (!written && !written.is(ErrorKind::NotFound) && !failure) {
      failure = written.error();
      failure->message = fmt::format("in namespace {}, {}", ns, failure->message);
    }
  }
  if (failure) {
    co_return *failure;
  }
  co_return Done{};
}

async::Task<Result<Done>> reconcile_copies(Pass& pass, kube::Object data) {
  Namespaces wanted;
  std::uint64_t hash = fnv1a(kube::canonical_text(data));
  if (wants_copies(pass.cluster)) {
    const auto listed = co_await list_everywhere(
        pass.services.api, kube::kNamespaces, resources::connection_namespaces(pass.cluster));
    CO_RETURN_IF_ERROR(listed);
    for (const kube::Object& found : *listed) {
      const std::string& name = *wanted.insert(kube::key_of(found).name).first;
      hash = fnv1a(kube::uid_of(found), fnv1a(name, hash));
    }
  }
  if (std::exchange(pass.memory.access.copies, 0) != hash || pass.full) {
    const auto placed = co_await place_copies(pass, std::move(wanted), std::move(data));
    CO_RETURN_IF_ERROR(placed);
  }
  pass.memory.access.copies = hash;
  co_return Done{};
}

}  // namespace

async::Task<Next> step_connection_copies(Pass& pass) {
  const bool wanted = wants_copies(pass.cluster);
  if (!pass.workload.initialized || (!wanted && !pass.workload.client_config_copied)) {
    co_return Next::Continue;
  }
  auto& next_list = pass.memory.access.next_namespaces_list;
  const async::TimePoint now = pass.services.clock.now();
  if (now < next_list && !pass.full && pass.memory.seen_generation == pass.cluster.generation) {
    pass.problems.unchanged(kNotCopied);
    pass.requeue_after(next_list - now);
    co_return Next::Continue;
  }
  const auto authority = co_await authority_for_clients(pass);
  if (!authority) {
    co_return Next::Continue;
  }
  if (!pass.workload.client_config_copied) {
    pass.workload.client_config_copied = true;  // first, so that no copy is ever forgotten
    const bool recorded = co_await persist(pass);
    if (!recorded) {
      co_return Next::Continue;
    }
  }
  const auto done =
      co_await reconcile_copies(pass, resources::connection_data(pass.cluster, *authority));
  if (!done && is_transient(done.error().kind)) {
    pass.failed(done.error(), "The ConfigMap for clients could not be copied");
    co_return Next::Continue;
  }
  if (!wanted) {
    pass.workload.client_config_copied = false;  // a copy that it may not delete does no harm
    co_return Next::Continue;
  }
  if (!done) {
    pass.problem(degrading(
        kNotCopied,
        fmt::format("The operator cannot copy ConfigMap {} to the clients' namespaces: {}",
                    resources::connection_copy_name(pass.cluster),
                    excerpt(done.error().message, 150)),
        {way::repair({},
                     "Let the operator list namespaces and write ConfigMaps there, or remove a "
                     "ConfigMap that is in the way"),
         way::edit("spec.clientConfig.namespaceSelector")}));
  }
  next_list = now + kNamespacesPoll;
  pass.requeue_after(kNamespacesPoll);
  co_return Next::Continue;
}

async::Task<void> delete_connection_copies(Pass& pass) {
  if (!wants_copies(pass.cluster) && !pass.workload.client_config_copied) {
    co_return;
  }
  const auto done = co_await place_copies(pass, Namespaces(), kube::Object());
  if (!done && is_transient(done.error().kind)) {
    pass.failed(done.error(), "The copies of the ConfigMap for clients could not be deleted");
  }
}

}  // namespace baokeeper::workload
