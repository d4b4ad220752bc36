#include "orders.hpp"

#include "mesh.hpp"
#include "phases.hpp"

#include <algorithm>
#include <limits>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::MeshAction;

/// A Job ends this long before its attempt is called overdue, and says what it was waiting for.
constexpr std::chrono::seconds kWords{15};

std::vector<std::string> pods_of(const api::Cluster& cluster, const api::Colour& colour) {
  std::vector<std::string> names;
  for (int ordinal = 0; ordinal < colour.replicas; ++ordinal) {
    names.push_back(api::workload_name(cluster.key.name, colour.revision) + "-" +
                    std::to_string(ordinal));
  }
  return names;
}

std::vector<std::string> texts_at(const kube::Object& object, const schema::List& field) {
  std::vector<std::string> texts;
  for (const auto& entry : array_at(object, field)) {
    if (const auto* text = entry.if_string()) {
      texts.emplace_back(text->data(), text->size());
    }
  }
  return texts;
}

}  // namespace

resources::PeerJob executor_order(const api::Cluster& cluster, const api::BlueGreenStatus& status) {
  resources::PeerJob order;
  order.action = api::to_string(*status.job);
  order.blue_revision = status.blue.revision;
  order.green_revision = status.green.revision;
  order.blue = pods_of(cluster, status.blue);
  order.green = pods_of(cluster, status.green);
  if (status.job == MeshAction::RemovePeers) {
    order.remove = status.phase == BlueGreenPhase::Cleanup ? "blue" : "green";
  }
  if (status.job == MeshAction::Demote && replaces_one_volume(status)) {
    // One server hands its vote over, and all others stay.
    std::erase(order.blue, status.replacement->server);
    order.green.insert(order.green.end(), order.blue.begin(), order.blue.end());
    order.blue = {status.replacement->server};
  }
  const auto time = row_of(*status.phase).job_time - kWords;
  order.timeout_seconds = static_cast<int>(time.count());
  order.sync_threshold = static_cast<int>(kMaxLag);
  return order;
}

resources::Attempt executor_attempt(const api::BlueGreenStatus& status) {
  return {status.operation_id, status.job_attempt};
}

std::string executor_name(const api::Cluster& cluster, const api::BlueGreenStatus& status) {
  return resources::peer_job_name(
      cluster, executor_attempt(status), executor_order(cluster, status));
}

std::optional<resources::ValidationHook> hook_of(const api::Cluster& cluster) {
  const auto& hook =
      object_at(cluster.spec, schema::kSpec.upgrade.blueGreen.verification.prePromotionHook);
  if (text_at(hook, schema::kHook.image).empty()) {
    return std::nullopt;
  }
  resources::ValidationHook found;
  found.image = text_at(hook, schema::kHook.image);
  found.command = texts_at(hook, schema::kHook.command);
  found.args = texts_at(hook, schema::kHook.args);
  if (const auto timeout = number_at(hook, schema::kHook.timeoutSeconds); timeout > 0) {
    found.timeout_seconds =
        static_cast<int>(std::min<std::int64_t>(timeout, std::numeric_limits<std::int32_t>::max()));
  }
  return found;
}

}  // namespace baokeeper::operations::blue_green
