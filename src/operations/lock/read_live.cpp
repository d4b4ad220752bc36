#include "read_live.hpp"

namespace baokeeper::operations::lock {
async::Task<Result<api::Cluster>> read_live(kube::Api& api, api::Cluster cluster, Record record) {
  auto live = co_await api.get(kube::Ref{kube::kOpenBaoClusters, cluster.key});
  CO_RETURN_IF_ERROR(live);
  auto fresh = api::parse_cluster(std::move(live).value());
  if (!fresh || fresh->uid != cluster.uid || fresh->deleting) {
    co_return make_error(ErrorKind::Conflict,
                         "the cluster is another one now, or is being deleted");
  }
  Record now = record_of(*fresh);
  now.lock = record.lock;
  now.current_version =
      record.current_version;  // the status writer's too, before the first upgrade
  if (now != record) {
    co_return make_error(ErrorKind::Conflict,
                         "the cluster's status has moved on; it is read again");
  }
  co_return std::move(fresh).value();
}

async::Task<Outcome> take(kube::Api& api,
                          std::shared_ptr<const api::Cluster>& cluster,
                          Record record,
                          Claim claim,
                          Existence other,
                          api::WallTime now) {
  auto fresh = co_await read_live(api, *cluster, std::move(record));
  if (!fresh) {
    co_return outcome_of(fresh.error());
  }
  const auto live = api::operation_lock(*fresh);
  const auto decision = acquire(live, claim, other, now);
  cluster = std::make_shared<const api::Cluster>(std::move(fresh).value());
  if (decision.kind == Decision::Kind::Held) {
    co_return Outcome{Outcome::Kind::Held, decision.held->message};
  }
  Outcome outcome;
  outcome.lock = decision.lock ? decision.lock : live;
  co_return outcome;
}

async::Task<Existence> ask_holder(kube::Api& api, std::string ns, std::string holder) {
  constexpr std::string_view kRestore = "openbaorestore/";
  if (!holder.starts_with(kRestore)) {
    co_return Existence::Unknown;
  }
  kube::Ref ref{kube::kOpenBaoRestores, {std::move(ns), holder.substr(kRestore.size())}};
  const auto found = co_await api.get(std::move(ref));
  co_return found                 ? Existence::Exists
  : found.is(ErrorKind::NotFound) ? Existence::Gone
                                  : Existence::Unknown;
}

}  // namespace baokeeper::operations::lock
