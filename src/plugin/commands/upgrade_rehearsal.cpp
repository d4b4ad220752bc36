#include "upgrade_rehearsal.hpp"

#include "../kubectl/api_group.hpp"
#include "../run.hpp"
#include "change.hpp"
#include "cluster_status.hpp"
#include "follow.hpp"
#include "upgrade_check.hpp"

#include "baokeeper/base/version.hpp"

#include <ostream>
#include <utility>

namespace baokeeper::plugin {
namespace {

/// Why the operator would not answer the annotation; "" where it would.
std::string refusal_to_rehearse(const kube::Object& cluster,
                                const std::string& version,
                                const std::string& image) {
  const api::Release running = read_status(cluster).release;
  const auto asked = text_at(cluster, schema::kOpenBaoCluster.spec.version);
  if (!running.version.empty() && !same_version(asked, running.version)) {
    return "spec asks for " + harmless(asked) + ", and the servers run " +
           harmless(running.version) + ". Let that upgrade end, or take it back first.";
  }
  const bool runs =
      same_version(running.version, version) && (image.empty() || image == running.image);
  return runs || is_newer(running.version, version)
             ? "The servers run " + harmless(running.version) + ", so " + version +
                   " is no upgrade."
             : "";
}

Progress judge_rehearsal(const kube::Object& cluster, const std::string& asked) {
  const auto status = read_status(cluster).rehearsal;
  if (!status || status->request != asked) {
    const auto parsed = api::parse_cluster(cluster);
    const auto blocker = parsed ? api::blocker(api::Action::Rehearse, *parsed) : std::nullopt;
    return {Progress::End::NotYet,
            "the rehearsal has not begun. " +
                (blocker ? harmless(blocker->message())
                         : "If this lasts, see condition Degraded and the operator's version.")};
  }
  if (!status->has_ended()) {
    return {Progress::End::NotYet,
            "rehearsal: " + std::string(enum_name(status->phase)) +
                (status->waiting_for.empty() ? "" : ": " + harmless(status->waiting_for))};
  }
  const std::string result = harmless(status->message) + " No server was changed.";
  const bool of_target =
      status->reason == "RehearsalDiffers" || status->reason == "RehearsalTargetFails";
  const std::string next = std::string("put that right and run this again") +
                           (of_target ? ", or choose another version." : ".");
  return status->phase == api::RehearsalPhase::Passed
             ? Progress{Progress::End::Well, result}
             : Progress{Progress::End::Badly,
                        "The rehearsal failed: " + harmless(status->reason) + ": " + result,
                        next};
}

}  // namespace

int rehearse_only(World& world,
                  const Request& request,
                  const kube::Object& cluster,
                  const std::string& version,
                  const std::string& image) {
  const std::string name(kube::text_at(cluster, {"metadata", "name"}));
  if (const auto why = refusal_to_rehearse(cluster, version, image); !why.empty()) {
    return fail(world, why + " Nothing was changed.");
  }
  if (!may_ask_for(world, api::Action::Rehearse, cluster)) {
    return kNotDone;
  }
  const std::string asked = version + " " + world.token() + (image.empty() ? "" : " " + image);
  if (const auto answer = annotate(world, name, api::kRehearseAnnotation, asked); !answer.ok()) {
    return fail(world, explain(answer, "ask for a rehearsal", repeated_flags(request)));
  }
  bool shown = false;
  const int code = follow(world, request, name, [&](const kube::Object& now, Time /*time*/) {
    Progress progress = judge_rehearsal(now, asked);
    if (const auto status = read_status(now).rehearsal;
        status && progress.end != Progress::End::NotYet && !std::exchange(shown, true)) {
      world.out << check_rows(status->findings, world.style);
    }
    return progress;
  });
  if (code != kTimedOut) {
    // Left behind, it would ask again after the next upgrade. A failure to remove it does no more.
    world.kubectl.run({"annotate",
                       full_name(kube::kOpenBaoClusters),
                       name,
                       std::string(api::kRehearseAnnotation) + "-"});
  }
  return code;
}

}  // namespace baokeeper::plugin
