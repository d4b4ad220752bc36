// The ConfigMaps and the StatefulSet of the servers that a blue-green upgrade puts beside those
// that serve, as status.blueGreen asks for them, and nothing of their pods: who joins, votes, leads
// and goes is the upgrade's. They start only when no client can come to them and every server that
// may speak to another one is named in the certificate.
//
// Their StatefulSet has the update strategy of every other one (RollingUpdate), with no pod below
// its partition: whatever somebody does to its template meanwhile restarts nobody, and a pod that
// is lost comes back from the template it had. OnDelete would bring it back from the newest one,
// and would have to be changed again before the first restart after the upgrade. For the same
// reason the partition of the serving one is raised to its size at the start (step_objects.cpp).
#include "../health/decide_trouble.hpp"
#include "../steps.hpp"
#include "decide_traffic.hpp"
#include "keep_template.hpp"
#include "live_set.hpp"
#include "write_object.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/resources/catalog.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr const char* kHeld = "GreenHeldBack";

/// Why no server of it may start now; "" when one may.
std::string why_held(const Pass& pass, const Observation& seen) {
  if (!prerequisites_met(pass)) {
    return "the Secrets that the pods mount are not there.";
  }
  if (!pass.objects.unusable.empty()) {
    return pass.objects.unusable;
  }
  if (!certificate_names_all(pass)) {
    return "the server certificate does not name them yet.";
  }
  std::string why = why_green_waits(seen, decide_traffic(seen));
  if (why.empty() && !pass.objects.traffic_placed) {
    why = "the Service for clients would send some to them.";
  }
  return why;
}

}  // namespace

async::Task<Next> step_green(Pass& pass) {
  const auto green = api::green_colour(pass.cluster);
  const auto colours = api::rendered_colours(pass.cluster);
  if (!green || std::find(colours.begin(), colours.end(), *green) == colours.end()) {
    pass.memory.timers.reset(kHeld);
    co_return Next::Continue;
  }
  const LiveSet& live = live_set(pass, api::stateful_set_name(pass.cluster, green->revision));
  const std::string why = live.view ? std::string() : why_held(pass, pass.observe());
  if (pass.debounce("PrerequisitesMissing", why, kTroublePatience, kHeld)) {
    pass.problem(
        "PrerequisitesMissing",
        api::is_replacing(pass.cluster)
            ? "The servers for the new volumes do not start: " + why
            : fmt::format(
                  "The servers of the upgrade to {} do not start: {}", green->version, why));
  }
  if (!why.empty()) {
    co_return Next::Continue;  // a watch tells when that is over, or who could not write tries
                               // again
  }
  resources::Inputs inputs = rendering_inputs(pass, *green, live);
  inputs.replicas = green->replicas;
  inputs.partition = green->replicas;
  std::vector<resources::Desired> desired = resources::render_revision(inputs);
  std::optional<resources::Accepted> accepted;
  const bool keeps = keeps_template(pass.cluster, live, desired.back().body, inputs.release.image);
  if (keeps) {
    std::string hash = live.view ? live.view->template_hash : std::string();
    accepted = co_await read_accepted(pass, inputs.revision, std::move(hash));
  }
  if (pass.error || (keeps && !accepted && live.view)) {
    co_return Next::Continue;  // what has started stays as it is until the upgrade is over
  }
  if (accepted) {
    inputs.accepted = &*accepted;
    desired = resources::render_revision(inputs);
  }
  for (auto& object : desired) {
    const NeededWrite needed = needed_write(pass, object, live);
    if (needed == NeededWrite::None) {
      continue;
    }
    co_await write_object(pass, std::move(object), needed);
    if (pass.error) {
      co_return Next::Continue;
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
