#include "ask_room.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <functional>

namespace baokeeper::operations::blue_green {
namespace {

using kube::Object;
using kube::text_at;

constexpr kube::Resource kResourceQuotas{"", "v1", "resourcequotas", "ResourceQuota"};
/// Of the cluster autoscaler, also where it runs out of sight.
constexpr const char* kGrowthNamespace = "kube-system";
constexpr const char* kGrowthStatus = "cluster-autoscaler-status";

/// For so long an answer is good enough.
constexpr async::Duration kRoomKnown = std::chrono::seconds(10);

struct Listing {
  kube::Resource resource;
  std::string ns;
  std::string field_selector{};
};

/// Takes each page as it comes: all pods of a big cluster are never held at once.
async::Task<Result<Done>> read_pages(kube::Api& api,
                                     Listing listing,
                                     std::function<void(std::vector<Object>)> take) {
  std::string next;
  do {
    kube::ListOptions options;
    options.field_selector = listing.field_selector;
    options.continue_token = next;
    auto page = co_await api.list(listing.resource, listing.ns, std::move(options));
    CO_RETURN_IF_ERROR(page);
    next = page->continue_token;
    take(std::move(page->items));
  } while (!next.empty());
  co_return Done{};
}

async::Task<Result<std::vector<Object>>> read_all(kube::Api& api, Listing listing) {
  std::vector<Object> all;
  std::function<void(std::vector<Object>)> take = [&all](std::vector<Object> items) {
    all.insert(
        all.end(), std::make_move_iterator(items.begin()), std::make_move_iterator(items.end()));
  };
  const auto read = co_await read_pages(api, std::move(listing), std::move(take));
  CO_RETURN_IF_ERROR(read);
  co_return all;
}

/// The spec of an object; an empty one where it is not there.
async::Task<Result<Object>> spec_of(kube::Api& api, kube::Ref ref) {
  const auto found = co_await api.get(std::move(ref));
  if (found.is(ErrorKind::NotFound)) {
    co_return Object{};
  }
  CO_RETURN_IF_ERROR(found);
  co_return kube::object_at(*found, {"spec"});
}

async::Task<Result<Twin>> ask_twin(kube::Api& api, RoomQuestion question) {
  Twin twin;
  kube::Ref claim_ref{kube::kPersistentVolumeClaims, {question.ns, "data-" + question.blue_pod}};
  auto pod = co_await spec_of(api, kube::Ref{kube::kPods, {question.ns, question.blue_pod}});
  CO_RETURN_IF_ERROR(pod);
  auto claim = co_await spec_of(api, std::move(claim_ref));
  CO_RETURN_IF_ERROR(claim);
  twin.pod_template = std::move(question.blue_template);
  twin.pod = std::move(pod).value();
  twin.claim = std::move(claim).value();
  co_return twin;
}

/// Karpenter labels what it makes; where its like is not known there is the override.
bool made_on_demand(const Object& node) {
  const auto& labels = kube::object_at(node, {"metadata", "labels"});
  return std::any_of(labels.begin(), labels.end(), [](const auto& label) {
    return label.key().starts_with("karpenter.sh/");
  });
}

async::Task<Result<bool>> nodes_grow(kube::Api& api) {
  const auto found =
      co_await api.get(kube::Ref{kube::kConfigMaps, {kGrowthNamespace, kGrowthStatus}});
  if (!found && !found.is(ErrorKind::NotFound) && !found.is(ErrorKind::Forbidden)) {
    co_return found.error();
  }
  co_return found.ok();
}

/// Nothing where nodes, or what runs on them, may not be read.
async::Task<Result<std::optional<NodeSupply>>> ask_nodes(kube::Api& api,
                                                         std::optional<std::int64_t> priority) {
  NodeSupply supply;
  auto nodes = co_await read_all(api, Listing{kube::kNodes, {}});
  if (nodes.is(ErrorKind::Forbidden)) {
    co_return std::optional<NodeSupply>();
  }
  CO_RETURN_IF_ERROR(nodes);
  supply.nodes = std::move(nodes).value();
  std::function<void(std::vector<Object>)> take = [&supply, priority](std::vector<Object> pods) {
    add_loads(pods, priority, supply.loads);
  };
  const auto pods =
      co_await read_pages(api,
                          Listing{kube::kPods, {}, "status.phase!=Succeeded,status.phase!=Failed"},
                          std::move(take));
  if (pods.is(ErrorKind::Forbidden)) {
    co_return std::optional<NodeSupply>();
  }
  CO_RETURN_IF_ERROR(pods);
  const auto grow = co_await nodes_grow(api);
  CO_RETURN_IF_ERROR(grow);
  supply.grows = *grow || std::any_of(supply.nodes.begin(), supply.nodes.end(), made_on_demand);
  co_return std::optional<NodeSupply>(std::move(supply));
}

RoomView not_read(std::string_view what, const Error& why) {
  return {false,
          fmt::format("Whether twice the servers fit is not known: {} could not be read ({}: {}).",
                      what,
                      why.shown_reason(),
                      why.message)};
}

}  // namespace

async::Task<RoomView> ask_room(kube::Api& api, RoomQuestion question) {
  const GreenDemand green = question.green;
  const auto quotas = co_await read_all(api, Listing{kResourceQuotas, question.ns});
  if (!quotas) {
    co_return not_read("the quotas of the namespace", quotas.error());
  }
  const auto twin = co_await ask_twin(api, std::move(question));
  if (!twin) {
    co_return not_read("a server's pod or volume", twin.error());
  }
  const NamespaceDemand demand = namespace_demand(green, *twin);
  const auto nodes = co_await ask_nodes(api, demand.pods.front().priority);
  if (!nodes) {
    co_return not_read("what the nodes have left", nodes.error());
  }
  co_return decide_room(demand, *quotas, *nodes);
}

async::Task<std::optional<RoomView>> ask_room_in_preflight(
    kube::Api& api,
    async::Clock& clock,
    const kube::Store& store,
    std::shared_ptr<const api::Cluster> cluster,
    Record record,
    RoomSettings settings,
    Memory& memory) {
  if (!record.blue_green || record.blue_green->phase != api::BlueGreenPhase::Preflight ||
      !cluster->release()) {
    co_return std::nullopt;
  }
  const api::BlueGreenStatus& status = *record.blue_green;
  if (memory.room && memory.room_of == status.operation_id && clock.now() < memory.room_until) {
    co_return memory.room;
  }
  RoomQuestion question;
  question.ns = cluster->key.namespace_;
  question.green = green_demand(*cluster, status.green, settings.operator_image, settings.platform);
  const std::string blue = api::stateful_set_name(*cluster, status.blue.revision);
  if (const auto* cached = store.find(kube::kStatefulSets, {question.ns, blue})) {
    const Object set = kube::Store::parse(*cached);
    question.blue_template = kube::object_at(set, {"spec", "template", "spec"});
  }
  question.blue_pod = api::pod_name(*cluster, status.blue.revision, 0);
  memory.room = co_await ask_room(api, std::move(question));
  memory.room_of = status.operation_id;
  memory.room_until = clock.now() + kRoomKnown;
  co_return memory.room;
}

}  // namespace baokeeper::operations::blue_green
