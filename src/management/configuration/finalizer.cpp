// The finalizer of an OpenBaoConfiguration whose items are to be deleted. It never waits for a
// cluster or a namespace that is going. Reactor thread only.
#include "configurations.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/duration.hpp"

namespace baokeeper::management {
namespace {

constexpr std::string_view kFinalizer = "openbao.org/configuration-finalizer";

/// Read past the watches: the namespace is not watched, and the cluster's deletion may be new.
async::Task<Result<bool>> is_cluster_going(Pass& pass) {
  const auto cluster = co_await pass.services.api.get({kube::kOpenBaoClusters, pass.cluster->key});
  if (cluster.is(ErrorKind::NotFound) || (cluster && kube::is_deleting(*cluster))) {
    co_return true;
  }
  CO_RETURN_IF_ERROR(cluster);
  const auto ns =
      co_await pass.services.api.get({kube::kNamespaces, {{}, pass.cluster->key.namespace_}});
  if (!ns && is_transient(ns.error().kind)) {
    co_return ns.error();
  }
  co_return ns&& kube::is_deleting(*ns);
}

}  // namespace

Effect set_finalizer(const Services& services, Declared& declared, bool wanted) {
  const kube::json::array& before = kube::array_at(declared.object, {"metadata", "finalizers"});
  kube::json::array finalizers;
  std::ranges::copy_if(before, std::back_inserter(finalizers), [](const auto& one) {
    return one != kube::json::value(kFinalizer);
  });
  if (wanted == (finalizers.size() != before.size()) ||
      (wanted && kube::is_deleting(declared.object))) {
    co_return Done{};
  }
  if (wanted) {
    finalizers.emplace_back(kFinalizer);
  }
  kube::Object patch;
  kube::make_at(patch, {"metadata"})["finalizers"] = std::move(finalizers);
  co_return co_await patch_declared(services, declared, std::move(patch), {});
}

std::vector<Line> stored_lines(const kube::Object& configuration) {
  std::vector<Line> lines =
      read_lines(array_at(configuration, schema::kOpenBaoConfiguration.status.items));
  for (const Item& item : read_items(configuration)) {
    for (Line& line : lines) {
      if (static_cast<const Place&>(line) != item) {
        continue;
      }
      line.retains = item.retains;
      line.by_default = line.grants && !item.deletes;
      if (item.retains || (!item.deletes && !line.grants)) {
        line.keep();
      }
    }
  }
  return lines;
}

bool has_open_duty(const Pass& pass, std::string_view configuration) {
  return std::ranges::any_of(pass.memory.revocation.duties, [configuration](const auto& one) {
    return one.second->duty.configuration == configuration && !one.second->is_carried_out();
  });
}

async::Task<bool> may_delete_items(Pass& pass, Declared& declared, ConfigurationMemory& memory) {
  const auto going = co_await is_cluster_going(pass);
  const bool is_held =
      std::ranges::count(kube::array_at(declared.object, {"metadata", "finalizers"}),
                         kube::json::value(kFinalizer)) > 0;
  if (going && (*going || !is_held)) {
    const auto released = co_await set_finalizer(pass.services, declared, false);
    memory.retry.at = pass.now() + std::chrono::seconds{released ? 60 : 1};
    co_return false;
  }
  const auto since =
      parse_rfc3339(kube::text_at(declared.object, {"metadata", "deletionTimestamp"}));
  const bool due = going && since && pass.wall_now() >= *since + kDeletionGrace;
  memory.retry.at = pass.now() + std::chrono::seconds{1};
  co_return due;
}

Effect report_idle(const Services& services, Declared& declared, Outcome outcome) {
  std::vector<Line> lines = stored_lines(declared.object);
  const bool passes = outcome.waits() || outcome.reason == "ManagementLoginRefused" ||
                      outcome.reason == "RateLimited";
  if (kube::is_deleting(declared.object)) {
    if (!passes || !any_deletes(lines)) {
      co_return co_await set_finalizer(services, declared, false);
    }
    outcome.message += " To end the deletion now and keep its items, remove finalizer " +
                       std::string(kFinalizer) + ".";
  }
  for (Line& line : lines) {
    line.snapshot_requested.reset();  // the data may be other data afterwards
    if (outcome.reason == "ClusterMissing") {
      line.applied.clear();  // the next cluster of that name has never had the item
    }
  }
  co_return co_await report(services, declared, std::move(outcome), to_json(lines));
}

}  // namespace baokeeper::management
