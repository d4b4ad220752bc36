// Break glass, and the answers to a person's requests.
#include "../member_codec.hpp"

#include "baokeeper/api/blue_green.hpp"

namespace baokeeper::api {

std::optional<BreakGlass> break_glass(const Cluster& cluster) {
  const Object& from = kube::object_at(cluster.status, {"breakGlass"});
  if (from.empty()) {
    return std::nullopt;
  }
  BreakGlass glass;
  glass.active = kube::flag_at(from, {"active"});
  glass.reason = Reason::from_text(text(from, "reason"));
  glass.message = text(from, "message");
  glass.nonce = text(from, "nonce");
  glass.entered_at = time(from, "enteredAt");
  glass.acknowledged_at = time(from, "acknowledgedAt");
  glass.refused_ack = text(from, "refusedAck");
  for (const auto& step : kube::array_at(from, {"steps"})) {
    if (const auto* words = step.if_string()) {
      glass.steps.emplace_back(words->data(), words->size());
    }
  }
  return glass;
}

Object to_json(const BreakGlass& glass) {
  Object object{{"active", glass.active}};
  put(object, "reason", glass.reason);
  put(object, "message", glass.message);
  put(object, "nonce", glass.nonce);
  put(object, "enteredAt", glass.entered_at);
  put(object, "acknowledgedAt", glass.acknowledged_at);
  put(object, "refusedAck", glass.refused_ack);
  if (!glass.steps.empty()) {
    object["steps"] = kube::json::array(glass.steps.begin(), glass.steps.end());
  }
  return object;
}

HandledRequests handled_requests(const Cluster& cluster) {
  const Object& from = kube::object_at(cluster.status, {"upgradeRequests"});
  return {text(from, "lastHandledRetry"),
          text(from, "lastHandledPromote"),
          text(from, "lastHandledRollback"),
          text(from, "lastHandledForceRollback")};
}

Object to_json(const HandledRequests& requests) {
  Object object;
  put(object, "lastHandledRetry", requests.retry);
  put(object, "lastHandledPromote", requests.promote);
  put(object, "lastHandledRollback", requests.rollback);
  put(object, "lastHandledForceRollback", requests.force_rollback);
  return object;
}

}  // namespace baokeeper::api
