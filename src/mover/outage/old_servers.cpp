// Stopping the old servers, and starting them again.
#include "../vault/quotas.hpp"
#include "outage.hpp"

#include "baokeeper/api/restore_from/move_outage.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/base/url.hpp"

#include <boost/asio/ip/address.hpp>

#include <algorithm>

namespace baokeeper::mover {
namespace {

/// New network policies and rights need a moment. Once something has stopped, neither side can be
/// made to serve without the API server, so it is awaited for as long as the way back may take.
constexpr int kApiPatienceSeconds = 30;
constexpr int kRightsPatienceSeconds = 5;
constexpr std::chrono::milliseconds kAskAgain{250};
/// The kubelet kills a container three seconds after this deletion at the latest.
constexpr int kEndSeconds = 20;
constexpr int kReviveSeconds = 1800;
/// For the other servers, once a majority serves.
constexpr int kStragglerSeconds = 60;
/// A server with auto-unseal that a request has sealed unseals itself only when it starts.
constexpr std::chrono::seconds kSealedTooLong{20};

using ApiRequest = std::function<async::Task<Result<json::object>>()>;

async::Task<Result<json::object>> ask_api(Outage& outage, kube::Ref ref, ApiRequest request) {
  const bool is_preparing = text_at(outage.state, {"stage"}) == api::outage::kPreparing;
  const auto end = in_seconds(outage, is_preparing ? kApiPatienceSeconds : kReviveSeconds);
  const auto end_of_refusals = in_seconds(outage, kRightsPatienceSeconds);
  for (;;) {
    auto answer = co_await request();
    if (answer || answer.is(ErrorKind::NotFound)) {
      co_return answer ? std::move(*answer) : json::object();
    }
    const bool refused = answer.is(ErrorKind::Forbidden) || answer.is(ErrorKind::Invalid);
    if (outage.tools.clock.now() >= (refused ? end_of_refusals : end)) {
      co_return make_error(answer.error().kind,
                           "A request of the mover pod for " + ref.text() +
                               " failed: " + answer.error().message + ".");
    }
    co_await outage.tools.clock.sleep_for(kAskAgain);
  }
}

/// One old server on the way back.
struct Revival {
  std::optional<Server> server{};
  bool is_open = false;
  std::optional<async::TimePoint> sealed_since{};
  std::string trouble{};
};

async::Task<void> tend_server(Outage& outage, std::size_t place, Revival& revival) {
  const std::vector<std::string> pods = old_pods(outage);
  if (pods.empty()) {
    revival.server = servers_of(outage.tools, outage.order)[place];
  } else {
    const kube::Ref ref = old_object(outage, kube::kPods, pods[place]);
    const auto pod = co_await read_object(outage, ref);
    // A pod that was made with the gate keeps it.
    if (pod && kube::contains(*pod, object_at(outage.order, {"old", "gated"}))) {
      static_cast<void>(
          co_await remove_object(outage, ref, {.uid = std::string(kube::uid_of(*pod))}));
    }
    // One that is being deleted still answers, and would take the keys in vain.
    revival.server =
        pod && !kube::is_deleting(*pod) ? server_in(outage, *pod, place) : std::nullopt;
  }
  if (!revival.server) {
    revival = {.trouble = "Pod " + pods[place] + " does not run."};
    co_return;
  }
  const auto keys = texts_in(array_at(outage.order, {"keys"}));
  const auto seen = co_await unseal_with(outage.tools, *revival.server, keys);
  revival.trouble = seen ? text_at(*seen, {"waiting"}) : std::string_view(seen.error().message);
  revival.is_open = revival.trouble.empty();
  const auto now = outage.tools.clock.now();
  if (!seen || !flag_at(*seen, {"sealed"}) || !keys.empty() || pods.empty()) {
    revival.sealed_since.reset();
  } else if (!revival.sealed_since) {
    revival.sealed_since = now;
  } else if (now - *revival.sealed_since > kSealedTooLong) {
    static_cast<void>(co_await end_pods(outage, std::vector(1, pods[place])));
  }
}

async::Task<void> keep_tending(Outage& outage, std::size_t place, Revival& revival) {
  for (;;) {
    co_await tend_server(outage, place, revival);
    co_await outage.tools.clock.sleep_for(kAskAgain);
  }
}

async::Task<Result<Done>> await_service(Outage& outage, const std::vector<Revival>& revivals) {
  const auto end = in_seconds(outage, kReviveSeconds);
  for (;;) {
    std::vector<Server> open;
    std::string troubles;
    for (const Revival& revival : revivals) {
      troubles += revival.trouble.empty() ? "" : " " + revival.trouble;
      if (revival.is_open && revival.server) {
        open.push_back(*revival.server);
      }
    }
    const auto leader = co_await leader_among(std::move(open));
    Result<Done> serves = leader ? Result<Done>(Done{}) : leader.error();
    if (leader && outage.order.contains("quotas")) {
      serves = co_await let_clients_in(*leader, object_at(outage.order, {"quotas"}));
    }
    if (serves.is(ErrorKind::Forbidden)) {
      co_return make_error(ErrorKind::Forbidden,
                           "Vault runs, but still turns its clients away, because it refuses this "
                           "token. Run this again with a token of an administrator from before the "
                           "move, or one from vault operator generate-root. " +
                               serves.error().message);
    }
    if (serves) {
      co_return Done{};
    }
    outage.state["waiting"] = serves.error().message + troubles;
    report(outage, api::outage::kGoingBack);
    const auto paused = co_await pause_until(outage, end, serves.error().message + troubles);
    CO_RETURN_IF_ERROR(paused);
    co_await outage.tools.clock.sleep_for(kAskAgain);
  }
}

async::Task<void> follow_revival(Outage& outage,
                                 const std::vector<Revival>& revivals,
                                 Result<Done>& outcome) {
  outcome = co_await await_service(outage, revivals);
  if (!outcome) {
    co_return;
  }
  outage.state["waiting"] = "It waits a minute at most for the other servers, to unseal them.";
  report(outage, api::outage::kGoingBack, "The old servers serve again.");
  const auto end = in_seconds(outage, kStragglerSeconds);
  while (!std::ranges::all_of(revivals, &Revival::is_open) && outage.tools.clock.now() < end) {
    co_await outage.tools.clock.sleep_for(kAskAgain);
  }
  for (const Revival& revival : revivals) {
    if (!revival.is_open) {
      report(outage, api::outage::kGoingBack, revival.trouble + " Start and unseal it yourself.");
    }
  }
  report(outage, api::outage::kTakenBack);
}

}  // namespace

kube::Ref old_object(const Outage& outage, const kube::Resource& resource, std::string_view name) {
  return {resource, {std::string(text_at(outage.order, {"old", "namespace"})), std::string(name)}};
}

kube::Ref old_set(const Outage& outage) {
  return old_object(outage, kube::kStatefulSets, text_at(outage.order, {"old", "statefulSet"}));
}

std::vector<std::string> old_pods(const Outage& outage) {
  return texts_in(array_at(outage.order, {"old", "pods"}));
}

async::Task<Result<json::object>> read_object(Outage& outage, kube::Ref ref) {
  return ask_api(outage, ref, [&api = outage.api, ref] { return api.get(ref); });
}

async::Task<Result<Done>> patch_object(Outage& outage,
                                       kube::Ref ref,
                                       json::object patch,
                                       bool dry_run) {
  const kube::WriteOptions how{.field_manager = "baokeeper-move", .dry_run = dry_run};
  const ApiRequest request = [&] { return outage.api.merge_patch(ref, patch, how); };
  const auto patched = co_await ask_api(outage, ref, request);
  CO_RETURN_IF_ERROR(patched);
  co_return Done{};
}

async::Task<Result<Done>> remove_object(Outage& outage, kube::Ref ref, kube::DeleteOptions how) {
  const ApiRequest request = [&] { return outage.api.remove(ref, how); };
  const auto removed = co_await ask_api(outage, ref, request);
  CO_RETURN_IF_ERROR(removed);
  co_return Done{};
}

async::Task<Result<Done>> end_pods(Outage& outage, std::vector<std::string> pods) {
  for (const std::string& pod : pods) {
    const auto removed =
        co_await remove_object(outage, old_object(outage, kube::kPods, pod), {.grace_seconds = 1});
    CO_RETURN_IF_ERROR(removed);
  }
  co_return Done{};
}

async::Task<Result<Done>> await_ended(Outage& outage, std::vector<std::string> pods) {
  const auto end = in_seconds(outage, kEndSeconds);
  while (!pods.empty()) {
    const auto pod = co_await read_object(outage, old_object(outage, kube::kPods, pods.back()));
    CO_RETURN_IF_ERROR(pod);
    if (!may_run(*pod)) {
      pods.pop_back();
      continue;
    }
    const auto paused = co_await pause_until(outage, end, "Pod " + pods.back() + " does not stop.");
    CO_RETURN_IF_ERROR(paused);
  }
  co_return Done{};
}

std::optional<Server> server_in(Outage& outage, const json::object& pod, std::size_t place) {
  if (!may_run(pod) || text_at(pod, {"status", "podIP"}).empty()) {
    return std::nullopt;
  }
  const Server named = servers_of(outage.tools, outage.order).at(place);
  bao::Endpoint at = named.endpoint();
  boost::system::error_code is_name;
  boost::asio::ip::make_address(at.address, is_name);
  if (at.server_name.empty() && is_name) {
    at.server_name = at.address;
  }
  at.address = text_at(pod, {"status", "podIP"});
  at.cluster = "Pod " + kube::key_of(pod).name;
  return Server(
      std::bind_front(&bao::HttpClient::request, &outage.tools.bao), std::move(at), named.token());
}

async::Task<Result<Done>> revive_old_servers(Outage& outage) {
  const bool by_person = old_pods(outage).empty();
  report(outage,
         api::outage::kGoingBack,
         by_person ? "Start the Vault servers that are stopped. Their clients are let in once a "
                     "majority runs."
                   : "The old servers are started again.");
  if (!by_person) {
    const auto started =
        co_await patch_object(outage, old_set(outage), object_at(outage.order, {"old", "start"}));
    CO_RETURN_IF_ERROR(started);
  }
  std::vector<Revival> revivals(array_at(outage.order, {"addresses"}).size());
  Result<Done> outcome;
  async::TaskGroup tenders(outage.tools.context);
  for (std::size_t place = 0; place < revivals.size(); ++place) {
    tenders.spawn("tend", keep_tending(outage, place, revivals[place]));
  }
  co_await tenders.close_after(follow_revival(outage, revivals, outcome));
  co_return outcome;
}

}  // namespace baokeeper::mover
