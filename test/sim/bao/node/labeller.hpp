// The labels of a simulated server's pod: those of `baokeeper pod run`, or of OpenBao itself where
// its configuration has service_registration. Lifetime: a member of a PodWorker, for one container.
#pragma once

#include "../../../../src/pod/labels/decide_labels.hpp"
#include "sim/bao/fleet.hpp"

#include <optional>

namespace baokeeper::sim {

class Labeller {
 public:
  explicit Labeller(async::TimePoint now = {}) : plan_(time_of(now)) {}

  /// `is_dispensable`: the API server would say that Service <c>-active does not need this pod.
  std::optional<pod::Labels> due(const Server& server, async::TimePoint now, bool is_dispensable) {
    const int status = Fleet::health_status(server);
    const pod::Role role = status == 200   ? pod::Role::Leader
                           : status == 429 ? pod::Role::Standby
                                           : pod::Role::Closed;
    is_openbao_ = server.config.service_registration;
    if (!server.hung) {
      plan_.observe(role, status != 0 || is_openbao_ ? server.spec.version : "", time_of(now));
    }
    if (is_dispensable && plan_.awaits_successor(time_of(now))) {
      plan_.stop_awaiting_successor();
    }
    auto labels = plan_.due(decided_at(now));
    if (labels && is_openbao_) {
      (*labels)["openbao-active"] = role == pod::Role::Leader ? "true" : "false";
    }
    return labels;
  }
  void written(const pod::Labels& labels, async::TimePoint now) {
    plan_.written(labels, time_of(now));
  }
  void failed() {
    plan_.failed();
    has_failed_ = true;
  }
  async::TimePoint next_look(async::TimePoint now) {
    const bool waits = !std::exchange(has_failed_, false) && plan_.waits(decided_at(now));
    return waits ? now + std::chrono::milliseconds{250} : async::TimePoint::max();
  }

 private:
  using Time = pod::LabelPlan::Time;
  static Time time_of(async::TimePoint now) {
    return std::chrono::floor<Time>(now.time_since_epoch());
  }
  /// OpenBao gives its label up at once.
  Time decided_at(async::TimePoint now) const { return is_openbao_ ? Time::max() : time_of(now); }

  pod::LabelPlan plan_;
  bool is_openbao_ = false;
  bool has_failed_ = false;  // the return of Kubernetes wakes the pod
};

}  // namespace baokeeper::sim
