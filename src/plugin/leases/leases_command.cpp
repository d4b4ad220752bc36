// kubectl baokeeper leases: shows who holds a cluster's leases, and prints the commands that would
// slow or revoke them. It changes nothing. The leader may be short of memory just then, so `bao`
// runs in the pod of another server where there is one.
#include "../run.hpp"
#include "../servers.hpp"
#include "page.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/base/text.hpp"

#include <ostream>

namespace baokeeper::plugin {
namespace {

struct LeasePods {
  std::string leader_address;
  std::string memory_limit;  // the leader's
  std::string other;         // a server that is Ready and does not lead; "" where there is none
};

LeasePods find_lease_pods(World& world, const std::string& cluster, const std::string& leader) {
  const auto answer = world.kubectl.run(
      {"get", "pods", "--selector=openbao.org/cluster=" + cluster, "--output=json"});
  const auto parsed = kube::parse_or_null(answer.out);
  LeasePods found;
  if (!parsed.is_object()) {
    return found;
  }
  for (const auto& item : kube::array_at(parsed.get_object(), {"items"})) {
    const auto* pod = item.if_object();
    if (pod == nullptr || !is_server(*pod)) {
      continue;
    }
    if (kube::key_of(*pod).name != leader) {
      found.other = holds(*pod, "Ready") ? kube::key_of(*pod).name : found.other;
      continue;
    }
    found.leader_address = kube::text_at(*pod, {"status", "podIP"});
    for (const auto& container : kube::array_at(*pod, {"spec", "containers"})) {
      if (container.is_object() &&
          kube::text_at(container.get_object(), {"name"}) == kBaoContainer) {
        found.memory_limit =
            kube::text_at(container.get_object(), {"resources", "limits", "memory"});
      }
    }
  }
  return found;
}

/// BAO_TOKEN, or else the root token if the person may read its Secret. "" without either.
std::string token_for_census(World& world, const api::Cluster& cluster) {
  if (std::string own = trimmed(world.variable("BAO_TOKEN")); !own.empty()) {
    return own;
  }
  const std::string name = api::root_token_name(cluster);
  const auto secret =
      kube::parse_or_null(world.kubectl.run({"get", "secret", name, "--output=json"}).out);
  const auto token = base64_decode(
      secret.is_object() ? kube::text_at(secret.get_object(), {"data", "token"}) : "");
  if (!token || token->empty()) {
    return {};
  }
  world.err << "BAO_TOKEN is not set, so this reads with the token in Secret " << name << ".\n";
  return trimmed(*token);
}

leases::Census census_from(World& world,
                           const api::Cluster& cluster,
                           const PodName& pod,
                           const std::string& address,
                           const std::string& token) {
  const bool tls = cluster.tls_enabled();
  auto variables = loopback_variables(tls, api::tls_server_name(cluster));
  const std::string host = address.find(':') == std::string::npos ? address : "[" + address + "]";
  variables.front() = std::string("BAO_ADDR=") + (tls ? "https://" : "http://") + host + ":" +
                      std::to_string(api::kApiPort);
  BaoSession session(world.kubectl, pod, has_our_tools(world, pod), variables);
  session.use_token(token);
  return leases::take_census(session);
}

std::string why_no_census(const BaoReply& reply,
                          const api::Cluster& cluster,
                          const std::string& flags) {
  const std::string nothing = "The leases were not counted: ";
  if (!reply.right.empty()) {
    return nothing + "you may not " + reply.right + " in namespace " + cluster.key.namespace_ + ".";
  }
  if (reply.status == 403) {
    return nothing +
           "the token has expired, or lacks list and sudo on sys/leases/lookup/*. Log in as an "
           "administrator, and then: export BAO_TOKEN=$(bao print token)";
  }
  return nothing + as_sentence(reply.error) +
         "\nSee how the cluster stands: " + command_for("status", cluster.key.name, flags);
}

}  // namespace

int run_leases(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const std::string flags = repeated_flags(request);
  const auto object = read_cluster(world, request, name);
  if (!object) {
    return kNotDone;
  }
  const auto cluster = api::parse_cluster(*object);
  const std::string leader = leader_of(world, *object);
  if (!cluster || leader.empty()) {
    return fail(world, why_no_leader(*object, flags));
  }
  const std::string token = token_for_census(world, *cluster);
  if (token.empty()) {
    return fail(world,
                "leases needs an administrator's token. Log in, and then: export "
                "BAO_TOKEN=$(bao print token)",
                kMistyped);
  }
  const LeasePods pods = find_lease_pods(world, name, leader);
  if (world.terminal) {
    world.err << "Counting. That takes some dozen requests, and a busy leader answers slowly.\n";
  }
  std::optional<leases::Census> census;
  if (!pods.other.empty() && !pods.leader_address.empty()) {
    census = census_from(world, *cluster, {pods.other}, pods.leader_address, token);
  }
  if (!census || (census->failure && census->failure->status == 0)) {
    census = census_from(world, *cluster, {leader}, "127.0.0.1", token);
  }
  if (const auto& failure = census->failure) {
    return fail(world, why_no_census(*failure, *cluster, flags));
  }
  const leases::Subject subject{name, flags, pods.memory_limit};
  world.out << (request.has("output") ? kube::json::serialize(census_json(*census, subject)) + "\n"
                                      : census_page(*census, subject));
  return kDone;
}

}  // namespace baokeeper::plugin
