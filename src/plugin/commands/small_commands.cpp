// pause, resume, restart, exec: one edit or one call each.
#include "../openbao/session.hpp"
#include "../output/text.hpp"
#include "../run.hpp"
#include "../view.hpp"
#include "change.hpp"
#include "follow.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/duration.hpp"

#include <ostream>

namespace baokeeper::plugin {
namespace {

using kube::Object;

int set_paused(World& world, const Request& request, bool paused) {
  const std::string& name = request.names.front();
  const auto cluster = read_cluster(world, request, name);
  if (!cluster) {
    return kNotDone;
  }
  if (flag_at(*cluster, schema::kOpenBaoCluster.spec.paused) == paused) {
    world.out << name << (paused ? " is paused already.\n" : " is not paused.\n");
    return kDone;
  }
  Object spec;
  put_at(spec, schema::kSpec.paused) = paused;
  const std::string flags = repeated_flags(request);
  const std::string waiting = condition_of(*cluster, "RequestsWaiting").message;
  if (!paused && !waiting.empty()) {
    world.out << paragraph("", printable(waiting), 0);
  }
  if (const auto upgrade = condition_of(*cluster, "Upgrading");
      !paused && upgrade.reason == "UpgradePending") {
    world.out << paragraph("",
                           "An upgrade waits, to version " +
                               printable(text_at(*cluster, schema::kOpenBaoCluster.spec.version)) +
                               ".",
                           0);
  }
  return change_spec(world,
                     request,
                     *cluster,
                     spec,
                     paused ? name +
                                  " is paused: its servers go on, and nothing is repaired, "
                                  "restarted or backed up until: " +
                                  command_for("resume", name, flags)
                            : "The operator looks after " + name + " again.");
}

}  // namespace

int run_pause(World& world, const Request& request) { return set_paused(world, request, true); }

int run_resume(World& world, const Request& request) { return set_paused(world, request, false); }

int run_restart(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const auto cluster = read_cluster(world, request, name);
  if (!cluster || !may_ask_for(world, api::Action::Restart, *cluster)) {
    return kNotDone;
  }
  Object spec;
  put_at(spec, schema::kSpec.runtime.restartAt) = format_rfc3339(world.now());
  if (!text_at(*cluster, schema::kOpenBaoCluster.spec.maintenance.restartAt).empty()) {
    // The older spelling is refused beside another value of the newer one.
    put_at(spec, schema::kSpec.maintenance.restartAt) = nullptr;
  }
  const std::string flags = repeated_flags(request);
  const std::string more =
      request.has("wait") ? "" : "\nFollow it: " + command_for("status", name, flags) + " -w";
  const std::string gap = number_at(*cluster, schema::kOpenBaoCluster.spec.replicas, 3) < 3
                              ? " With fewer than three servers, nobody is served meanwhile."
                              : "";
  const int code = change_spec(world,
                               request,
                               *cluster,
                               spec,
                               "The servers of " + name + " restart one by one." + gap + more);
  if (code != kDone || !request.has("wait")) {
    return code;
  }
  return follow(world, request, name, [&](const Object& seen, Time now) {
    return judge_settled(seen, now, flags);
  });
}

int run_exec(World& world, const Request& request) {
  if (request.rest.empty()) {
    return fail(world,
                "Say what to run there, after \"--\": " +
                    command_for("exec", request.names.front(), "") + " -- bao status",
                kMistyped);
  }
  const auto cluster = read_cluster(world, request, request.names.front());
  if (!cluster) {
    return kNotDone;
  }
  const std::string leader = leader_of(world, *cluster);
  if (leader.empty()) {
    return fail(world, why_no_leader(*cluster, repeated_flags(request)));
  }
  const bool tls = flag_at(*cluster, schema::kOpenBaoCluster.spec.tls.enabled, true);
  const std::string token = world.variable("BAO_TOKEN");
  std::vector<std::string> words{"exec", leader, "--container=openbao", "--stdin"};
  if (world.terminal && token.empty()) {
    words.emplace_back("--tty");
  }
  words.emplace_back("--");
  for (auto& word :
       environment_words(has_our_tools(world, {leader}), loopback_variables(tls), !token.empty())) {
    words.push_back(std::move(word));
  }
  words.insert(words.end(), request.rest.begin(), request.rest.end());
  return world.kubectl.hand_over(words, token.empty() ? "" : token + "\n");
}

}  // namespace baokeeper::plugin
