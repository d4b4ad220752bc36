#include "../canonical_quantity.hpp"
#include "../config/acme.hpp"
#include "../config/init_values.hpp"
#include "../config/more_listeners.hpp"
#include "../config/seal.hpp"
#include "../metadata.hpp"
#include "audit_volumes.hpp"
#include "log_directories.hpp"
#include "plugin_directory.hpp"
#include "pod_extras.hpp"
#include "pod_parts.hpp"
#include "server_proxy.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/warnings/warnings.hpp"
#include "baokeeper/base/quantity.hpp"
#include "baokeeper/resources/isolation.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::resources {
namespace {

constexpr std::string_view kProgram = api::kPodProgram;
constexpr std::string_view kTemplate = "/etc/bao/config/config.hcl";
constexpr std::string_view kSelfInit = "/etc/bao/config-init/config.hcl";
constexpr std::string_view kMembers = "/etc/bao/members";
constexpr std::string_view kHoldFile = "/utils/hold";
constexpr std::string_view kRendered = "/etc/bao/rendered-config/config.hcl";
/// Beside it. The pod's program adds the other servers, so that an election needs no DNS.
constexpr std::string_view kHostsFile = "hosts";

Object mount(std::string_view name, std::string_view path, bool read_only = false) {
  Object made{{"name", name}, {"mountPath", path}};
  if (read_only) {
    made["readOnly"] = true;
  }
  return made;
}

Object from_field(std::string_view name, std::string_view field) {
  return {{"name", name},
          {"valueFrom", {{"fieldRef", {{"apiVersion", "v1"}, {"fieldPath", field}}}}}};
}

Object locked_down(bool non_root) {
  Object context{{"allowPrivilegeEscalation", false},
                 {"capabilities", {{"drop", kube::json::array{"ALL"}}}},
                 {"readOnlyRootFilesystem", true}};
  if (non_root) {
    context["runAsNonRoot"] = true;
  }
  return context;
}

struct ProbeTiming {
  std::string_view mode;
  int period_seconds;
  int failures;
};
// Ready fast, because a replaced server is back in two seconds; dead slowly, because a restart
// costs more than patience.
constexpr ProbeTiming kReadiness{"readiness", 2, 2};
constexpr ProbeTiming kLiveness{"liveness", 10, 6};

Object probe(const api::Cluster& cluster, const ProbeTiming& timing) {
  const bool tls = cluster.tls_enabled();
  std::vector<std::string> command{std::string(kProgram),
                                   "pod",
                                   "probe",
                                   "--mode=" + std::string(timing.mode),
                                   std::string("--addr=") + (tls ? "https" : "http") +
                                       "://127.0.0.1:" + std::to_string(api::kApiPort)};
  if (tls) {
    command.emplace_back("--ca-file=/etc/bao/tls/ca.crt");
    // Certificates that people bring need not name localhost.
    const bool external = cluster.tls_mode() == api::TlsMode::External;
    command.emplace_back("--server-name=" +
                         (external ? api::tls_server_name(cluster) : std::string("localhost")));
  }
  if (timing.mode == kReadiness.mode) {
    command.push_back("--hold-file=" + std::string(kHoldFile));
  }
  command.emplace_back("--timeout=4s");
  return {{"exec", {{"command", texts(command)}}},
          {"periodSeconds", timing.period_seconds},
          {"timeoutSeconds", 5},
          {"failureThreshold", timing.failures}};
}

/// A server that never listens is killed when its time to start is over; spec counts that in steps
/// of five seconds. A startup probe would say the same, and cost each restart a second: the kubelet
/// asks for readiness only at its next look at the pod.
Object liveness_probe(const api::Cluster& cluster) {
  Object made = probe(cluster, kLiveness);
  made["initialDelaySeconds"] = api::start_limit(cluster).count() -
                                std::int64_t{kLiveness.period_seconds} * (kLiveness.failures - 1);
  return made;
}

kube::json::array ports(const api::Cluster& cluster) {
  const auto port = [](std::string_view name, int number) {
    return Object{{"name", name}, {"containerPort", number}, {"protocol", "TCP"}};
  };
  kube::json::array list{port("api", api::kApiPort), port("cluster", api::kClusterPort)};
  if (const auto metrics = cluster.metrics_only_port()) {
    list.push_back(port("metrics", *metrics));
  }
  if (api::acme(cluster)) {
    list.push_back(port("acme", api::kAcmePort));
  } else if (api::has_public_listener(cluster)) {
    list.push_back(port("public", api::kAcmePort));
  }
  for (const api::ExtraListener& listener : api::extra_listeners(cluster)) {
    if (!listener.loopback) {
      list.push_back(port(listener.name, listener.port));
    }
  }
  return list;
}

kube::json::array server_mounts(const api::Cluster& cluster) {
  kube::json::array mounts{
      mount("config", "/etc/bao/config", true),
      mount("members", kMembers, true),
      mount("config-rendered", "/etc/bao/rendered-config"),
      mount("data", "/bao/data"),
      mount("tmp", "/tmp"),
      mount("kube-api-access", "/var/run/secrets/kubernetes.io/serviceaccount", true)};
  Object hosts = mount("config-rendered", "/etc/hosts", true);
  hosts["subPath"] = kHostsFile;
  mounts.push_back(std::move(hosts));
  if (cluster.tls_enabled()) {
    mounts.push_back(mount("tls", "/etc/bao/tls", true));
  }
  if (!api::public_secret_name(cluster).empty()) {
    mounts.push_back(mount(kPublicTlsVolume, kPublicTlsDirectory, true));
  }
  for (auto& values : init_value_mounts(cluster)) {
    mounts.push_back(std::move(values));
  }
  for (auto& acme : acme_mounts(cluster)) {
    mounts.push_back(std::move(acme));
  }
  for (auto& seal : seal_mounts(cluster)) {
    mounts.push_back(std::move(seal));
  }
  mounts.push_back(mount("utils", "/utils", true));
  if (needs_plugin_volume(cluster)) {
    mounts.push_back(mount("plugins", plugin_directory(cluster)));
  }
  std::size_t index = 0;
  for (const std::string& directory : log_directories(cluster)) {
    mounts.push_back(mount(log_volume(index++), directory));
  }
  return mounts;
}

/// The init container asks for the same as the server: it runs before it, so a pod costs no more,
/// and keeps its quality of service.
void add_resources(Object& container, const Inputs& inputs) {
  const auto& resources = object_at(inputs.cluster.spec, schema::kSpec.resources);
  if (!resources.empty()) {
    container["resources"] = canonical_resources(resources);
  } else {
    // Without any a pod is the first to be evicted. No limits: a server that is throttled or killed
    // at one loses its lead.
    container["resources"] = {{"requests", {{"cpu", "100m"}, {"memory", "256Mi"}}}};
  }
}

/// Go lets garbage grow as large as what is in use, and does not know the container's limit. The
/// rest is for what Go does not count: probes, plugins, and the mapped pages of the database.
void add_go_memory_limit(Object& container, const api::Cluster& cluster) {
  constexpr std::string_view kName = "GOMEMLIMIT";
  constexpr double kShare = 0.8;
  constexpr double kMebibyte = 1024 * 1024;
  auto& variables = container["env"].as_array();
  const bool is_set = std::ranges::any_of(variables, [&](const kube::json::value& variable) {
    return kube::text_at(variable.as_object(), {"name"}) == kName;
  });
  const Object resources = canonical_resources(object_at(cluster.spec, schema::kSpec.resources));
  const auto limit = parse_quantity(kube::text_at(resources, {"limits", "memory"}));
  if (!is_set && limit && *limit * kShare >= kMebibyte) {
    variables.push_back(
        Object{{"name", kName}, {"value", fmt::format("{:.0f}MiB", *limit * kShare / kMebibyte)}});
  }
}

Object render_container(const Inputs& inputs) {
  const auto& cluster = inputs.cluster;
  std::vector<std::string> args{"pod",
                                "render",
                                "--copy-to=" + std::string(kProgram),
                                "--template=" + std::string(kTemplate),
                                "--output=" + std::string(kRendered),
                                "--hosts-copy=/etc/bao/rendered-config/" + std::string(kHostsFile),
                                "--data-dir=/bao/data"};
  if (!inputs.read_replicas) {  // a server without a vote may start on an empty volume at any time
    args.push_back("--members=" + std::string(kMembers) + "/" + std::string(api::kMembersKey));
  }
  args.push_back("--hold-file=" + std::string(kHoldFile));
  kube::json::array mounts{mount("config", "/etc/bao/config", true),
                           mount("members", kMembers, true),
                           mount("config-rendered", "/etc/bao/rendered-config"),
                           mount("utils", "/utils"),
                           mount("data", "/bao/data", true)};
  if (initializes_itself(inputs)) {
    args.push_back("--self-init=" + std::string(kSelfInit));
    mounts.push_back(mount("config-init", "/etc/bao/config-init", true));
  }
  Object container{
      {"name", api::kInitContainer},
      {"image", api::as_verified(cluster, api::init_image(cluster, inputs.operator_image))},
      {"command", kube::json::array{"/baokeeper"}},
      {"args", texts(args)},
      {"env",
       kube::json::array{from_field("HOSTNAME", "metadata.name"),
                         from_field("POD_NAMESPACE", "metadata.namespace"),
                         from_field("POD_IP", "status.podIP")}},
      {"volumeMounts", std::move(mounts)},
      {"securityContext", locked_down(true)}};
  add_audit_to_init(container, cluster);
  add_resources(container, inputs);
  return container;
}

/// Its image has the plugin and nothing else: what runs there is our program.
Object plugin_container(const Inputs& inputs, const PulledPlugin& plugin, std::size_t index) {
  Object container{
      {"name", "plugin-" + std::to_string(index)},
      {"image", plugin.image},
      {"command", kube::json::array{kProgram}},
      {"args",
       texts({"pod",
              "copy",
              "--from=" + plugin.program,
              fmt::format("--to={}/{}", kPluginDirectory, plugin.file)})},
      {"volumeMounts",
       kube::json::array{mount("utils", "/utils", true), mount("plugins", kPluginDirectory)}},
      {"securityContext", locked_down(true)},
      {"terminationMessagePolicy", "FallbackToLogsOnError"}};
  add_resources(container, inputs);
  return container;
}

}  // namespace

kube::json::array init_containers(const Inputs& inputs) {
  kube::json::array containers{render_container(inputs)};
  for (const PulledPlugin& pulled : pulled_plugins(inputs)) {
    containers.push_back(plugin_container(inputs, pulled, containers.size() - 1));
  }
  if (auto check = isolation_container(inputs)) {
    containers.push_back(std::move(*check));
  }
  return containers;
}

Object server_container(const Inputs& inputs) {
  const auto& cluster = inputs.cluster;
  std::vector<std::string> args{"pod", "run"};
  if (cluster.tls_enabled()) {
    args.emplace_back("--watch-file=/etc/bao/tls/tls.crt");
    args.emplace_back("--watch-file=/etc/bao/tls/tls.key");  // it may be replaced after the other
  }
  if (!api::public_secret_name(cluster).empty()) {
    args.push_back(fmt::format("--watch-file={}/tls.crt", kPublicTlsDirectory));
    args.push_back(fmt::format("--watch-file={}/tls.key", kPublicTlsDirectory));
  }
  for (const auto* word : {"--", "bao", "server"}) {
    args.emplace_back(word);
  }
  args.push_back("-config=" + std::string(kRendered));
  Object container{{"name", api::kServerContainer},
                   {"image", inputs.release.image},
                   {"command", kube::json::array{kProgram}},
                   {"args", texts(args)},
                   {"ports", ports(cluster)},
                   {"env",
                    kube::json::array{from_field("HOSTNAME", "metadata.name"),
                                      from_field("BAO_K8S_POD_NAME", "metadata.name"),
                                      from_field("BAO_K8S_NAMESPACE", "metadata.namespace"),
                                      from_field("POD_IP", "status.podIP"),
                                      Object{{"name", "UMASK"}, {"value", "0077"}}}},
                   {"volumeMounts", server_mounts(cluster)},
                   {"securityContext", locked_down(false)},
                   {"livenessProbe", liveness_probe(cluster)},
                   {"readinessProbe", probe(cluster, kReadiness)},
                   {"terminationMessagePolicy", "FallbackToLogsOnError"}};
  add_audit_to_server(container, cluster);
  for (auto& variable : seal_variables(inputs)) {
    container["env"].as_array().push_back(std::move(variable));
  }
  for (auto& variable : plugin_variables(inputs)) {
    container["env"].as_array().push_back(std::move(variable));
  }
  for (auto& variable : proxy_variables(inputs)) {
    container["env"].as_array().push_back(std::move(variable));
  }
  add_extras_to_server(container, cluster);
  add_go_memory_limit(container, cluster);
  add_resources(container, inputs);
  return container;
}

}  // namespace baokeeper::resources
