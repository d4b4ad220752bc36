// Asks the API server whether Green fits: quotas of the namespace, nodes, what runs on them, and
// one of Blue's pods for what admission makes of a template. Lists and gets, page by page, and no
// watches: only the pre-flight wants to know. Lifetime: `api` outlives every call. Reactor thread
// only.
#pragma once

#include "../../record.hpp"
#include "../memory.hpp"
#include "room.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/kube/store.hpp"

#include <memory>
#include <string>

namespace baokeeper::operations::blue_green {

struct RoomQuestion {
  std::string ns;
  GreenDemand green;
  kube::Object blue_template;  // spec.template.spec of Blue's StatefulSet
  std::string blue_pod;        // one of its pods; its volume is data-<pod>
};

/// Never "enough" where something that may be read could not be: the sentence says what. Without
/// the right to read nodes, as where the operator watches one namespace, quotas alone decide.
async::Task<RoomView> ask_room(kube::Api& api, RoomQuestion question);

/// What the operator is told that Green's pods depend on.
struct RoomSettings {
  std::string operator_image;
  resources::Platform platform = resources::Platform::Kubernetes;
};

/// The answer for the upgrade of `record`, which is what `cluster` says: nothing but in its
/// pre-flight. It costs a list of all pods, so `memory` keeps it for some seconds. `clock` and
/// `store` outlive the call.
async::Task<std::optional<RoomView>> ask_room_in_preflight(
    kube::Api& api,
    async::Clock& clock,
    const kube::Store& store,
    std::shared_ptr<const api::Cluster> cluster,
    Record record,
    RoomSettings settings,
    Memory& memory);

}  // namespace baokeeper::operations::blue_green
