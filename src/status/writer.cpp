#include "baokeeper/status/writer.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/conditions.hpp"
#include "baokeeper/status/workload_status.hpp"

#include <algorithm>

namespace baokeeper::status {
namespace {

/// Which members of status each owner writes. One writer per field.
struct Owner {
  std::string_view manager;
  std::vector<std::string_view> members;
};

std::vector<std::string_view> members_of_operations() {
  std::vector<std::string_view> members{
      "release", "operationLock", "breakGlass", "upgradeRequests"};
  for (const api::OperationKind& kind : api::kOperationKinds) {
    if (kind.status != nullptr) {
      members.push_back(name_of(*kind.status));
    }
  }
  return members;
}

const std::vector<Owner>& owners() {
  static const std::vector<Owner> table = {
      {kWorkloadManager, {"initialized", "selfInitialized", "workload"}},
      {kOperationsManager, members_of_operations()},
      {kStatusManager,
       {"phase",
        "reason",
        "message",
        "problems",
        "activeLeader",
        "readyReplicas",
        "readReplicas",
        "currentVersion",
        "observedGeneration",
        "conditions"}},
  };
  return table;
}

}  // namespace

const std::vector<std::string_view>& members_of(std::string_view manager) {
  static const std::vector<std::string_view> none;
  const auto found = std::ranges::find(owners(), manager, &Owner::manager);
  return found == owners().end() ? none : found->members;
}

bool already_so(const kube::Object& status, const kube::Object& fields, std::string_view manager) {
  const auto& members = members_of(manager);
  return !members.empty() && std::ranges::all_of(members, [&](std::string_view member) {
    const auto* wanted = fields.if_contains(member);
    const auto* has = status.if_contains(member);
    return wanted == nullptr || has == nullptr
               ? wanted == has
               : kube::same(*wanted, *has) ||
                     kube::canonical_text(*wanted) == kube::canonical_text(*has);
  });
}

namespace {

constexpr int kTries = 3;

/// The version of exactly this cluster, as we know it by now; "" when it is another one.
std::string newest_version(const kube::Store& store, const api::Cluster& cluster) {
  const auto* newest = store.find(kube::kOpenBaoClusters, cluster.key);
  return newest == nullptr || newest->uid() != cluster.uid
             ? std::string()
             : std::string(newest->resource_version());
}

/// The operator that led before this one wrote something that lists did not show yet when `cluster`
/// was read. What was decided from it would undo that: the workload's fields say whether the
/// cluster has data, and those of operations how far each has come. The rest is only a summary.
bool knows_too_little(const kube::Store& store,
                      const api::Cluster& cluster,
                      std::string_view manager) {
  const auto* newest = store.find(kube::kOpenBaoClusters, cluster.key);
  if (manager == kStatusManager || newest == nullptr ||
      newest->resource_version() == cluster.resource_version) {
    return false;
  }
  const kube::Object object = kube::Store::parse(*newest);
  return !already_so(kube::object_at(object, {"status"}), cluster.status, manager);
}

kube::Object body_of(const api::Cluster& cluster, kube::Object fields, const std::string& version) {
  kube::Object body;
  body["apiVersion"] = kube::kOpenBaoClusters.api_version();
  body["kind"] = std::string(kube::kOpenBaoClusters.kind);
  kube::Object& metadata = kube::make_at(body, {"metadata"});
  metadata["name"] = cluster.key.name;
  metadata["namespace"] = cluster.key.namespace_;
  metadata["uid"] = cluster.uid;
  // The API server ignores the UID in an apply of a status: only the version keeps what was decided
  // for this cluster from landing in another one that was made under its name since.
  metadata["resourceVersion"] = version;
  body["status"] = std::move(fields);
  return body;
}

bool has_other_types(const kube::json::value& live, const kube::json::value& wanted) {
  const auto named = api::parse_conditions(wanted);
  const auto there = api::parse_conditions(live);
  return std::any_of(there.begin(), there.end(), [&named](const api::Condition& condition) {
    return api::find(named, condition.type) == nullptr;
  });
}

/// What `fields` leaves out and is there all the same, because another manager wrote it too: the
/// operator before this one, for example. As a merge patch that takes it away; empty when there is
/// nothing. Not of the workload manager, which may know less than status does.
kube::Object left_over(const kube::Object& status,
                       const kube::Object& fields,
                       std::string_view manager) {
  constexpr std::string_view kConditions = "conditions";
  kube::Object patch;
  if (manager == kWorkloadManager) {
    return patch;
  }
  for (const auto member : members_of(manager)) {
    if (status.contains(member) && !fields.contains(member)) {
      patch[member] = nullptr;
    }
  }
  if (manager == kStatusManager && fields.contains(kConditions) &&
      has_other_types(kube::at(status, {kConditions}), fields.at(kConditions))) {
    patch[kConditions] = fields.at(kConditions);
  }
  return patch;
}

/// With what a person can do where the API is older than its operator.
Error told(Error why) {
  if (why.kind == ErrorKind::Invalid) {
    why.reason = kStatusRefused;
    why.message =
        "The API server refuses the cluster's status. Install the CRDs of this release, "
        "or correct the field that it names: " +
        why.message;
    return why;
  }
  if (why.kind != ErrorKind::Misconfigured || why.reason != kube::kFieldNotInSchema) {
    return why;
  }
  why.reason = "CRDOutdated";
  // The API server names the field after its own words about the patch.
  const auto field = why.message.find(".status");
  why.message = "The CRDs are of another release than the operator (" +
                why.message.substr(field == std::string::npos ? 0 : field) +
                "). Upgrade the chart with crds.install: true, or run baokeeper crds apply.";
  return why;
}

}  // namespace

/// One user of a cluster's place, from before it waits until it has written.
class Writer::Turn {
 public:
  Turn(Writer& writer, const ClusterKey& key)
      : writer_(writer), at_(writer.places_.try_emplace(key, writer.context_).first) {
    ++place().users;
  }
  Turn(const Turn&) = delete;
  Turn& operator=(const Turn&) = delete;
  ~Turn() {
    if (has_) {
      place().taken = false;
      place().free.notify_all();
    }
    if (--place().users == 0) {
      writer_.places_.erase(at_);
    }
  }

  async::Task<void> take() {
    while (place().taken) {
      co_await place().free.wait();
    }
    place().taken = has_ = true;
  }

 private:
  Place& place() { return at_->second; }

  Writer& writer_;
  std::map<ClusterKey, Place>::iterator at_;
  bool has_ = false;
};

Writer::Writer(boost::asio::io_context& context, kube::Api& api, kube::Store& store)
    : context_(context), api_(api), store_(store) {}

async::Task<Result<api::Cluster>> Writer::write(const api::Cluster& cluster,
                                                std::string manager,
                                                kube::Object fields,
                                                std::string resource_version) {
  if (already_so(cluster.status, fields, manager)) {
    api::Cluster same = cluster;
    co_return same;
  }
  Turn turn(*this, cluster.key);
  co_await turn.take();
  auto written = co_await write_now(
      cluster, std::move(manager), std::move(fields), std::move(resource_version));
  co_return written;
}

async::Task<Result<api::Cluster>> Writer::write_now(const api::Cluster& cluster,
                                                    std::string manager,
                                                    kube::Object fields,
                                                    std::string resource_version) {
  const bool exact = !resource_version.empty();
  Error conflict;
  bool patched = false;  // then what has changed in status is this write's own doing
  for (int i = 0; i < kTries; ++i) {
    std::string version = exact ? resource_version : newest_version(store_, cluster);
    if (version.empty()) {
      co_return make_error(ErrorKind::NotFound, "the cluster is another one now");
    }
    if (!patched && knows_too_little(store_, cluster, manager)) {
      co_return make_error(ErrorKind::Conflict, "the status was read before it last changed");
    }
    kube::Object body = body_of(cluster, fields, version);
    kube::Ref ref{kube::kOpenBaoClusters, cluster.key};
    kube::WriteOptions options{manager, "status", true, false};
    auto written = co_await api_.apply(std::move(ref), std::move(body), std::move(options));
    // An apply leaves what another manager wrote. Where that is half a member, which is not valid,
    // the whole member goes first.
    kube::Object halves = written.is(ErrorKind::Invalid)
                              ? left_over(cluster.status, fields, manager)
                              : kube::Object();
    if (!halves.empty()) {
      conflict = written.error();
      kube::Object patch = body_of(cluster, std::move(halves), version);
      kube::Ref same{kube::kOpenBaoClusters, cluster.key};
      kube::WriteOptions as_before{manager, "status", false, false};
      written = co_await api_.merge_patch(std::move(same), std::move(patch), std::move(as_before));
      if (written) {
        patched = true;
        resource_version = exact ? kube::resource_version_of(*written) : std::string_view();
        store_.write_through(kube::kOpenBaoClusters, written.value(), 0);
        continue;
      }
    }
    kube::Object stale = written ? left_over(kube::object_at(*written, {"status"}), fields, manager)
                                 : kube::Object();
    if (!stale.empty()) {
      const std::string now(kube::resource_version_of(*written));
      kube::Object patch = body_of(cluster, std::move(stale), now);
      kube::Ref same{kube::kOpenBaoClusters, cluster.key};
      kube::WriteOptions as_before{manager, "status", false, false};
      written = co_await api_.merge_patch(std::move(same), std::move(patch), std::move(as_before));
    }
    if (written) {
      store_.write_through(kube::kOpenBaoClusters, written.value(), 0);
      co_return api::parse_cluster(std::move(written).value());
    }
    const bool is_unheard_of = newest_version(store_, cluster) == version;
    if (written.is(ErrorKind::Conflict) && is_unheard_of) {
      // Or every pass would decide on the old status, and fail here, until the watch has told.
      kube::Ref same{kube::kOpenBaoClusters, cluster.key};
      if (const auto live = co_await api_.get(std::move(same))) {
        store_.write_through(kube::kOpenBaoClusters, *live, 0);
      }
    }
    if (exact || !written.is(ErrorKind::Conflict) || is_unheard_of) {
      co_return told(written.error());
    }
    conflict = written.error();  // somebody else's write came between, and we know of it by now
  }
  co_return conflict;
}

}  // namespace baokeeper::status
