// kubectl baokeeper export: prints what is configured in a running cluster as an
// OpenBaoConfiguration, so that a cluster that was set up by hand can go on from Git. It reads at
// the leader with the person's token. The manifest goes to standard output, all else to standard
// error.
#include "../run.hpp"
#include "../view.hpp"
#include "collect.hpp"
#include "items.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/base/text.hpp"

#include <ostream>

namespace baokeeper::plugin {
namespace {

/// `kubectl apply` keeps a copy in an annotation, which takes no more.
constexpr std::size_t kMostForClientSideApply = std::size_t{256} * 1024;

std::string chosen_bao_namespace(World& world, const Request& request) {
  std::string path = request.has("bao-namespace") ? request.flag("bao-namespace")
                                                  : world.variable("BAO_NAMESPACE");
  path.erase(path.find_last_not_of('/') + 1);
  path.erase(0, path.find_first_not_of('/'));
  return path == "root" ? "" : path;
}

std::string why_not_exported(const BaoReply& reply,
                             const exported::Manifest& manifest,
                             const std::string& flags) {
  const std::string nothing = "Nothing was exported: ";
  if (!reply.right.empty()) {
    return nothing + "you may not " + reply.right + " in namespace " + manifest.cluster.namespace_ +
           ". Ask who manages this Kubernetes cluster for that right.";
  }
  if (reply.status == 403) {
    return nothing +
           "BAO_TOKEN may not read sys/mounts and sys/auth, or has expired. Log in as an "
           "administrator, and then: export BAO_TOKEN=$(bao print token)";
  }
  if (reply.status == 404 && !manifest.bao_namespace.empty()) {
    return nothing + "OpenBao has no namespace " + manifest.bao_namespace +
           ". Name another with --bao-namespace.";
  }
  return nothing + as_sentence(reply.error) +
         "\nSee how the cluster stands: " + command_for("status", manifest.cluster.name, flags);
}

BaoSession session_at(World& world,
                      const api::Cluster& cluster,
                      const std::string& leader,
                      const std::string& bao_namespace) {
  // Certificates that people bring need not name the loopback address.
  const bool external = cluster.tls_mode() == api::TlsMode::External;
  auto variables =
      loopback_variables(cluster.tls_enabled(), external ? api::tls_server_name(cluster) : "");
  if (!bao_namespace.empty()) {
    variables.push_back("BAO_NAMESPACE=" + bao_namespace);
  }
  return {world.kubectl, {leader}, has_our_tools(world, {leader}), variables};
}

int print_export(World& world,
                 const api::Cluster& cluster,
                 const exported::Manifest& manifest,
                 bool refused) {
  const std::string text = manifest_text(manifest);
  world.out << text << std::flush;
  auto gaps = left_out(manifest);
  if (refused) {
    gaps.emplace_back("An administrator's BAO_TOKEN may read what could not be read.");
  }
  const auto limits = exceeded_limits(manifest);
  gaps.insert(gaps.end(), limits.begin(), limits.end());
  for (const auto& gap : gaps) {
    world.err << paragraph("", printable(gap), 0);
  }
  if (text.size() > kMostForClientSideApply) {
    world.err << "The manifest is large: apply it with --server-side.\n";
  }
  if (api::management(cluster) != api::Management::On) {
    world.err << "The operator applies it once " << cluster.key.name
              << " has spec.management.enabled: true.\n";
  }
  return limits.empty() && !lacks_items(manifest) ? kDone : kNotDone;
}

}  // namespace

int run_export(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const std::string flags = repeated_flags(request);
  const std::string token = trimmed(world.variable("BAO_TOKEN"));
  if (token.empty()) {
    return fail(world,
                "export needs an administrator's token. Log in, and then: export "
                "BAO_TOKEN=$(bao print token)",
                kMistyped);
  }
  const std::string bao_namespace = chosen_bao_namespace(world, request);
  if (!bao_namespace.empty() && !api::is_plain_path(bao_namespace)) {
    return fail(world,
                "--bao-namespace and BAO_NAMESPACE take a path such as team-a/shop, and not " +
                    printable(bao_namespace),
                kMistyped);
  }
  const auto object = read_cluster(world, request, name);
  if (!object) {
    return kNotDone;
  }
  const auto cluster = api::parse_cluster(*object);
  const std::string leader = leader_of(world, *object);
  if (!cluster || leader.empty()) {
    return fail(world, why_no_leader(*object, flags));
  }
  exported::Manifest manifest{
      .api_version = std::string(kube::text_at(*object, {"apiVersion"})),
      .cluster = cluster->key,
      .bao_namespace = bao_namespace,
      .comments = {"Not exported: secrets, keys, audit devices, the plugin catalog, "
                   "and what the operator owns."}};
  BaoSession session = session_at(world, *cluster, leader, bao_namespace);
  session.use_token(token);
  const exported::Source source{
      leader, std::string(text_at(cluster->spec, schema::kSpec.configuration.apiAddress))};
  const auto collected =
      exported::collect(session, source, manifest, [&world](const std::string& words) {
        world.err << words << std::endl;
      });
  if (collected.failure) {
    return fail(world, why_not_exported(*collected.failure, manifest, flags));
  }
  return print_export(world, *cluster, manifest, collected.refused);
}

}  // namespace baokeeper::plugin
