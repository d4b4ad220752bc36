// Renders every object and writes the ones that differ; removes the ones that must not exist. One
// object in the way (somebody else's, or refused by the API server) is noted and never keeps the
// others from being repaired.
#include "../bootstrap/decide_initialization.hpp"
#include "../bootstrap/init_values.hpp"
#include "../bootstrap/old_servers.hpp"
#include "../raft/decide_members.hpp"
#include "../return/copied_volumes.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../standby/peer_site.hpp"
#include "../steps.hpp"
#include "../tls/client_authority.hpp"
#include "../ways.hpp"
#include "decide_traffic.hpp"
#include "keep_template.hpp"
#include "live_set.hpp"
#include "retired_maps.hpp"
#include "write_object.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/members.hpp"
#include "baokeeper/resources/catalog.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::workload {
namespace {

/// Without it the servers' own API access is left out of the network policy, and nothing says so.
void check_api_address(Pass& pass, const resources::Inputs& inputs) {
  const auto& network = object_at(pass.cluster.spec, schema::kSpec.network);
  const std::string& unreadable = pass.services.api_endpoints.problem();
  if (!text_at(network, schema::kNetwork.apiServerCIDR).empty() ||
      !array_at(network, schema::kNetwork.apiServerEndpointIPs).empty()) {
    return;
  }
  if (!unreadable.empty() && inputs.api_server.endpoints.empty()) {
    pass.problem(degrading(
        "APIServerEndpointsUnknown",
        "The network policy may keep the servers from the API server, because the operator cannot "
        "read its address: " +
            excerpt(unreadable, 100),
        {way::repair({},
                     "Apply the operator's Role in namespace default, which comes with its chart"),
         way::edit("spec.network.apiServerEndpointIPs", "Or, to name the addresses yourself")}));
  } else if (inputs.api_server.cidr.empty() && inputs.api_server.endpoints.empty()) {
    pass.problem(degrading("APIServerAddressUnknown",
                           "The network policy keeps the servers from the API server, because the "
                           "operator does not know its address.",
                           {way::edit("spec.network.apiServerCIDR"),
                            way::repair({}, "Or start the operator with --api-server-cidr")}));
  }
}

const kube::Object& stateful_set_in(const std::vector<resources::Desired>& all) {
  return std::find_if(
             all.begin(),
             all.end(),
             [](const auto& desired) { return desired.ref.resource == kube::kStatefulSets; })
      ->body;
}

/// The upgrade whose target pods are to run by now.
std::optional<api::UpgradeStatus> accepted_upgrade(const Pass& pass) {
  const auto upgrade = api::upgrade_status(pass.cluster);
  const auto release = pass.cluster.release();
  const bool accepted = upgrade && release && release->version == upgrade->target_version &&
                        release->image == upgrade->target_image;
  return accepted ? upgrade : std::nullopt;
}

/// How many servers a StatefulSet ran that is gone. Those beyond spec.replicas may still vote, and
/// only the shrink can take them out: it deletes a server's volume before its pod.
std::int64_t servers_left_behind(const Observation& seen) {
  int highest = -1;
  for (const auto& [ordinal, claim] : seen.claims) {
    highest = !claim.deleting && seen.cluster.has_uid(claim.owner_uid) ? ordinal : highest;
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    highest = pod.deleting ? highest : std::max(highest, ordinal);
  }
  return highest + 1;
}

/// All at once at first: those that wait for server 0 get their nodes and volumes meanwhile. As
/// many as an earlier cluster of this name had; never fewer than run, unless one has left; as many
/// as an upgrade began with until it ends, because a new server would start with the version that
/// it is not the turn of yet.
std::int64_t replicas_to_run(const Pass& pass, const LiveSet& live, const Observation& seen) {
  const std::int64_t running = live.view ? live.view->replicas : 0;
  if (!pass.workload.initialized) {
    const bool returns = seen.lived_before && !seen.claims.empty();
    const std::int64_t first = live.view ? 1 : pass.cluster.replicas();
    const std::int64_t recorded = pass.workload.returning ? pass.workload.replicas : 0;
    return std::max<std::int64_t>(
        {returns ? seen.claims.rbegin()->first + 1 : first, running, recorded});
  }
  // A blue-green upgrade has its own number in serving_colour().
  std::int64_t wanted = api::serving_colour(pass.cluster).replicas;
  if (api::is_blocked(api::Action::Grow, pass.cluster)) {
    const auto upgrade = api::upgrade_status(pass.cluster);
    if (upgrade && upgrade->replicas > 0) {
      wanted = upgrade->replicas;
    } else if (running > 0 && !is_frozen(pass.cluster)) {
      wanted = std::min(wanted, running);
    }
  }
  if (pass.raft.scale_to) {
    return *pass.raft.scale_to;
  }
  if (wanted < running && api::is_in(api::State::Standby, pass.cluster)) {
    return wanted;  // no quorum needs them
  }
  // A server does not start on the volume of one that has left.
  std::int64_t replicas = running;
  while (replicas < wanted) {
    const auto claim = seen.claims.find(static_cast<int>(replicas));
    if (claim != seen.claims.end() && claim->second.deleting) {
      break;
    }
    ++replicas;
  }
  const bool may_vote = !live.view && !api::is_in(api::State::Standby, pass.cluster);
  const std::int64_t left = may_vote ? servers_left_behind(seen) : 0;
  // The last of them may have lost both pod and volume, and still be in Raft.
  return left > replicas ? std::max<std::int64_t>(left, pass.workload.replicas) : replicas;
}

/// Which pods get the template that is rendered, from this ordinal up.
int partition_to_keep(const Pass& pass, const LiveSet& live, const Observation& seen) {
  if (!is_paced(pass.cluster) && live.view) {
    // A template that was corrected before anything lived reaches every pod.
    const bool walks = rollout_pending(seen);
    return !live.view->status_is_current ? live.view->partition : walks ? 0 : live.view->replicas;
  }
  if (const auto upgrade = accepted_upgrade(pass)) {
    return upgrade->current_partition;  // the operation says who is let through
  }
  if (live.view && !pass.workload.initialized && !api::has_moved_votes(pass.cluster)) {
    return live.view->partition;  // where a template was corrected, server 0 is to get it
  }
  const bool restarting = live.view && rollout_pending(seen);
  if (restarting && !api::green_colour(pass.cluster)) {
    return pass.rollout.partition.value_or(paced_partition(seen, *live.view));
  }
  return static_cast<int>(replicas_to_run(pass, live, seen));
}

/// The Service that sends clients to one of two sets of servers.
bool is_for_clients(const api::Cluster& cluster, const kube::Ref& ref) {
  return ref.resource == kube::kServices && ref.key.name == api::public_service_name(cluster);
}

/// What the pods of a StatefulSet run by.
bool is_of_pods(const api::Cluster& cluster, const kube::Ref& ref) {
  return ref.resource == kube::kStatefulSets ||
         (ref.resource == kube::kConfigMaps &&
          (api::is_config_map_name(cluster, ref.key.name) ||
           api::revision_of_accepted_map(cluster, ref.key.name)));
}

/// The configuration names the files of the Secret with the seal's credentials: while nobody knows
/// which these are, what was rendered is not what servers may start with.
bool knows_credentials(const Pass& pass) {
  return api::has_static_seal(pass.cluster) || pass.memory.seal.credentials.has_value();
}

/// Whether nothing is written over the object, although it differs: what the pods of a StatefulSet
/// that is being removed had; a Service that nobody can say the right pods of.
bool is_left_alone(const Pass& pass, const kube::Ref& ref, const Traffic& traffic) {
  const api::Cluster& cluster = pass.cluster;
  if (is_of_pods(cluster, ref)) {
    const auto colours = api::rendered_colours(cluster);
    return colours.empty() || colours.front().revision != api::serving_revision(cluster);
  }
  return is_for_clients(cluster, ref) && !traffic.known;
}

/// Who followed before this restart has to prove it again in it.
void forget_following(Pass& pass) {
  for (auto& [ordinal, server] : pass.memory.health.servers) {
    server.view.following = false;
    server.view.commit_after_start.reset();
  }
}

}  // namespace

async::Task<Next> step_objects(Pass& pass) {
  Derived& basis = pass.derived();
  const LiveSet& live = live_set(pass, api::stateful_set_name(pass.cluster));
  pass.objects.held_back = false;
  const Observation& seen = pass.observe();
  const Traffic traffic = decide_traffic(seen);
  resources::Inputs inputs = rendering_inputs(pass, api::serving_colour(pass.cluster), live);
  inputs.replicas = replicas_to_run(pass, live, seen);
  inputs.self_init_wanted = wants_initialize_block(seen);
  inputs.members =
      decide_members(seen, pass.memory.raft.admitted, static_cast<int>(inputs.replicas));
  const bool joins_known = co_await name_old_servers(pass, inputs);
  const bool peer_known = co_await name_peer_site(pass, inputs);
  if (!joins_known || !peer_known) {
    co_return Next::Continue;
  }
  auto authority = co_await authority_for_clients(pass);
  if (!authority) {
    co_return Next::Continue;
  }
  inputs.authority = std::move(*authority);
  const bool may_initialize = co_await has_init_values(pass);
  for (const std::string& name : seen.named) {
    const std::string pod = name.substr(0, name.find(kLaterMark));
    if (pod != name && naming_of(inputs.members, pod) == Naming::Voter) {
      pass.memory.raft.called.insert(pod);
    }
  }
  pass.memory.objects.members = inputs.members;
  note_running_pods(seen, inputs);
  inputs.server_pods = server_pods(pass);
  // The disruption budget would count a Ready pod that has no vote.
  const VoteMemory& votes = pass.memory.raft.votes;
  inputs.holds_drains |=
      !votes.outsiders.empty() || votes.problem.needs_person || !votes.newcomer.empty();
  inputs.traffic = traffic.label;
  inputs.partition = partition_to_keep(pass, live, seen);
  const bool unreserved = !api::is_blocked(api::Action::Recreate, pass.cluster);
  const bool electing = unreserved && awaits_election(pass.cluster);
  inputs.on_delete = (unreserved && (pass.rollout.on_delete || awaits_newest(seen))) ||
                     (electing && live.view && live.view->on_delete);
  check_api_address(pass, inputs);
  if (inputs.self_init_wanted && pass.cluster.oidc()) {
    auto facts = co_await pass.services.oidc.facts();
    if (!facts) {
      pass.failed(facts.error(), "The API server's OIDC keys could not be read");
      co_return Next::Continue;
    }
    inputs.oidc.issuer = facts->issuer;
    inputs.oidc.jwks_pems = facts->jwks_pems;
  }

  Rendering desired = render_objects(pass, inputs, basis);
  const auto settings = [](const kube::Object& set) {
    return kube::annotation_of(set, api::kSettingsHashAnnotation);
  };
  pass.objects.settings_in_place =
      live.view && settings(live.object) == settings(stateful_set_in(*desired));
  std::optional<resources::Accepted> accepted;
  const std::string live_hash = live.view ? live.view->template_hash : std::string();
  const bool held = pass.objects.holds_template && live.view;
  if (held || keeps_template(pass.cluster, live, stateful_set_in(*desired), inputs.release.image)) {
    accepted = is_new_to_us(live) ? co_await accept_running(pass, inputs)
                                  : co_await read_accepted(pass, inputs.revision, live_hash);
    if (pass.error) {
      co_return Next::Continue;
    }
    if (live.view && !held && !is_frozen(pass.cluster) && !api::upgrade_status(pass.cluster) &&
        accepted) {
      for (int ordinal = 0; ordinal < live.view->replicas; ++ordinal) {
        pass.facts.older_servers.push_back(seen.pod_name(ordinal));
      }
    }
    pass.facts.gives_old_values = api::forwards_reads(pass.cluster) && !inputs.pods_forward_reads &&
                                  std::ssize(seen.pods) + api::read_replicas(pass.cluster) > 1;
    pass.facts.reads_briefly =
        accepted &&
        kube::text_at(accepted->pods, {"metadata", "annotations", api::kRequestReadAnnotation})
            .empty();
  }
  pass.objects.as_spec_says =
      live.view && !accepted && live_hash == template_hash(stateful_set_in(*desired));
  if (pass.objects.as_spec_says && pass.objects.settings_in_place &&
      api::upgrade_status(pass.cluster)) {
    // The upgrade is about to put its image into this template, which then need not be read back.
    pass.memory.objects.accepted[inputs.revision] = resources::render_accepted(inputs);
  }
  if (accepted) {
    resources::use_server_image(*accepted, inputs.release.image);
    inputs.accepted = &*accepted;
    desired = render_objects(pass, inputs, basis);
  }
  if (live.view && live_hash != template_hash(stateful_set_in(*desired))) {
    // A new template reaches no pod by itself: the rollout step lets it through server by server,
    // or the upgrade that asks for it.
    const auto upgrade = accepted_upgrade(pass);
    inputs.partition = upgrade                  ? upgrade->current_partition
                       : is_paced(pass.cluster) ? inputs.replicas
                                                : 0;
    inputs.on_delete = inputs.on_delete || electing;
    pass.rollout.partition.reset();
    forget_following(pass);
    desired = render_objects(pass, inputs, basis);
  }

  std::optional<std::pair<kube::Ref, std::uint64_t>> for_clients;  // and its hash
  std::set<std::string> maps;
  for (const auto& object : *desired) {
    if (object.ref.resource == kube::kConfigMaps) {
      maps.insert(object.ref.key.name);
    }
    if (is_for_clients(pass.cluster, object.ref)) {
      for_clients.emplace(object.ref, object.hash);
    }
    const NeededWrite needed = needed_write(pass, object, live);
    const bool early = object.ref.resource == kube::kStatefulSets &&
                       (!api::may_have_servers(pass.cluster) || !may_initialize);
    if (early) {
      forget_made(pass, object.ref);  // a move that was taken back deletes it
    }
    if (needed == NeededWrite::None || early || is_left_alone(pass, object.ref, traffic)) {
      continue;
    }
    const bool is_set =
        object.ref.resource == kube::kStatefulSets && needed != NeededWrite::Foreign;
    const bool unknown = !knows_credentials(pass) && is_of_pods(pass.cluster, object.ref);
    if (unknown || (is_set && !prerequisites_met(pass)) ||
        awaits_isolation(pass, object.ref, *desired)) {
      pass.objects.held_back = true;
      continue;
    }
    resources::Desired request = object;
    if (is_set && (pass.rollout.partition || pass.raft.scale_to) && live.view) {
      // The restart or end of a server was decided on exactly this StatefulSet.
      kube::Object& metadata = kube::make_at(request.body, {"metadata"});
      metadata["uid"] = live.view->uid;
      metadata["resourceVersion"] = live.view->resource_version;
    }
    const auto* known = pass.services.store.find(object.ref.resource, object.ref.key);
    if (needed == NeededWrite::Apply && known != nullptr &&
        object.ref.key.name == api::members_map_name(pass.cluster)) {
      // From an old list it would name servers again that have joined since.
      kube::make_at(request.body, {"metadata"})["resourceVersion"] = known->resource_version();
    }
    co_await write_object(pass, std::move(request), needed);
    if (pass.error) {
      co_return Next::Continue;  // the API server is in trouble: the pass runs again with backoff
    }
  }
  pass.objects.traffic_placed = traffic.known;
  if (for_clients) {
    const auto* cached =
        pass.services.store.find(for_clients->first.resource, for_clients->first.key);
    pass.objects.traffic_placed =
        traffic.known && cached != nullptr && cached->matched() == for_clients->second;
  }
  for (auto& ref : resources::unwanted(inputs)) {
    const auto* cached = pass.services.store.find(ref.resource, ref.key);
    if (cached != nullptr && !cached->deleting() && cached->controller_uid() == pass.cluster.uid &&
        !is_kept_for_pods(pass, *cached)) {
      std::string uid(cached->uid());
      co_await remove_object(pass, std::move(ref), std::move(uid));
    }
  }
  for (auto& ref : retired_maps(pass, maps)) {
    const auto* cached = pass.services.store.find(ref.resource, ref.key);
    std::string uid(cached != nullptr ? cached->uid() : std::string_view());
    if (!uid.empty()) {
      co_await remove_object(pass, std::move(ref), std::move(uid));
    }
  }
  pass.rollout.partition.reset();
  pass.raft.scale_to.reset();
  pass.rollout.on_delete = false;
  pass.objects.rendered = true;
  if (pass.workload.initialized && !is_frozen(pass.cluster)) {
    // Operations wait for as many servers as this says, so it leaves out those that wait for them.
    const bool grows = !api::is_blocked(api::Action::Grow, pass.cluster);
    pass.workload.replicas = static_cast<int>(
        grows ? pass.cluster.replicas() : std::min(pass.cluster.replicas(), inputs.replicas));
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
