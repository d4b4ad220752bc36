#include "scenario/commands/colour_commands.hpp"

#include "scenario/stage.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/policies.hpp"
#include "baokeeper/api/server_names.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/pki/certificate.hpp"
#include "baokeeper/pki/issue.hpp"
#include "baokeeper/resources/cilium_policy.hpp"
#include "baokeeper/resources/gateway.hpp"
#include "baokeeper/resources/service_monitor.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <set>
#include <stdexcept>
#include <vector>

namespace baokeeper::scenario {
namespace json = boost::json;

namespace {

using kube::text_at;

api::Cluster cluster_of(World& world, const std::string& name) {
  return api::parse_cluster(world.object(kube::kOpenBaoClusters, name)).value();
}

std::string server_image_of(const kube::Object& pod_template) {
  for (const auto& entry : kube::array_at(pod_template, {"spec", "containers"})) {
    const std::string image(text_at(entry.as_object(), {"image"}));
    return image.substr(image.rfind('/') + 1);
  }
  return {};
}

void merge_status(kube::Object& into, const kube::Object& patch) {
  for (const auto& member : patch) {
    if (member.value().is_null()) {
      into.erase(member.key());
    } else {
      into[member.key()] = member.value();
    }
  }
}

bool is_ready(const kube::Object& pod) {
  for (const auto& entry : kube::array_at(pod, {"status", "conditions"})) {
    if (text_at(entry.as_object(), {"type"}) == "Ready") {
      return text_at(entry.as_object(), {"status"}) == "True";
    }
  }
  return false;
}

bool has_labels(const kube::Object& pod, const kube::Object& labels) {
  for (const auto& label : labels) {
    if (kube::label_of(pod, label.key()) != label.value().get_string()) {
      return false;
    }
  }
  return true;
}

}  // namespace

World& ColourCommands::world() { return stage_.world(); }

std::optional<std::string> ColourCommands::perform(const std::string& name,
                                                   std::istringstream& arguments) {
  using Command = std::string (ColourCommands::*)(Arguments&);
  static const std::map<std::string, Command> commands = {
      {"ask", &ColourCommands::ask},
      {"break-glass", &ColourCommands::acknowledge},
      {"colours", &ColourCommands::colours},
      {"at-each-colour-phase", &ColourCommands::at_each_phase},
      {"blue-green", &ColourCommands::blue_green},
      {"traffic", &ColourCommands::traffic},
      {"sets", &ColourCommands::sets},
      {"peers", &ColourCommands::peers},
      {"vote", &ColourCommands::vote},
      {"rights", &ColourCommands::rights},
      {"executor-role", &ColourCommands::executor_role},
      {"bring-certificate", &ColourCommands::bring_certificate},
      {"define", &ColourCommands::define},
      {"publish", &ColourCommands::publish},
      {"replace", &ColourCommands::replace},
      {"until-replaced", &ColourCommands::until_replaced},
      {"data-volumes", &ColourCommands::data_volumes},
      {"never-ends", &ColourCommands::never_ends},
      {"sans", &ColourCommands::sans},
  };
  const auto found = commands.find(name);
  return found == commands.end() ? std::nullopt : std::optional((this->*found->second)(arguments));
}

/// ask NAME retry|promote|rollback TOKEN: a person does.
std::string ColourCommands::ask(Arguments& arguments) {
  std::string name, what, token;
  arguments >> name >> what >> token;
  return stage_.perform(fmt::format(
      R"(edit {} {{"spec": {{"upgrade": {{"requests": {{"{}": "{}"}}}}}}}})", name, what, token));
}

/// replace NAME TOKEN|no [SERVER]: a person asks for new volumes, or takes the request back.
std::string ColourCommands::replace(Arguments& arguments) {
  std::string name, token, server;
  arguments >> name >> token >> server;
  const std::string request = token == "no"
                                  ? "null"
                                  : fmt::format(R"({{"request": "{}", "server": {}}})",
                                                token,
                                                server.empty() ? "null" : '"' + server + '"');
  return stage_.perform(
      fmt::format(R"(edit {} {{"spec": {{"storage": {{"replace": {}}}}}}})", name, request));
}

/// until-replaced NAME [LIMIT]: until the replacement that spec asks for has ended or needs a
/// person. The Events of its phases are left out.
std::string ColourCommands::until_replaced(Arguments& arguments) {
  std::string name, limit = "40m";
  arguments >> name >> limit;
  std::uint64_t looked_at = 0;
  const auto condition = [&](std::string_view type) {
    return api::read_condition(cluster_of(world(), name).status, type).value_or(api::Condition{});
  };
  const bool ended = stage_.wait(
      [&] {
        const std::uint64_t revision = world().server.store().revision();
        if (std::exchange(looked_at, revision) == revision) {
          return false;
        }
        const api::Cluster cluster = cluster_of(world(), name);
        const api::Condition now = condition(api::condition::kReplacingVolumes);
        const bool stops = api::is_in(api::State::ReplacementStopped, cluster) &&
                           condition(api::condition::kStalled).status == api::ConditionStatus::True;
        return now.observed_generation == cluster.generation &&
               (stops ||
                (now.status == api::ConditionStatus::False && now.reason != "ReplacementPending"));
      },
      parse_duration(limit).value());
  std::istringstream notices(stage_.perform("run 15s"));
  std::string trace;
  for (std::string line; std::getline(notices, line);) {
    const bool routine = line.starts_with("Normal BlueGreenPhase ") ||
                         line.starts_with("Normal CertificateReissued ");
    trace += routine ? "" : line + "\n";
  }
  const api::Condition ready = condition(api::condition::kReady);
  return fmt::format("{}{}ReplacingVolumes: {}; Ready: {}\n",
                     trace,
                     ended ? "" : "not ended after " + limit + "\n",
                     condition(api::condition::kReplacingVolumes).reason,
                     ready.reason);
}

/// data-volumes: each PVC with its size and class.
std::string ColourCommands::data_volumes(Arguments& /*arguments*/) {
  std::string text;
  for (const auto& claim :
       world().server.store().list(kube::kPersistentVolumeClaims, World::kNamespace)) {
    const auto storage_class = text_at(*claim, {"spec", "storageClassName"});
    text += fmt::format("{} {}{}{}\n",
                        kube::key_of(*claim).name,
                        text_at(*claim, {"spec", "resources", "requests", "storage"}),
                        storage_class.empty() ? "" : " ",
                        storage_class);
  }
  return text;
}

/// never-ends POD: when it is deleted, its node does not confirm that.
std::string ColourCommands::never_ends(Arguments& arguments) {
  std::string pod;
  arguments >> pod;
  world().kubelet().never_end.insert(pod);
  return {};
}

/// break-glass NAME [NONCE]: a person lets automation go on, with the nonce in status or another.
std::string ColourCommands::acknowledge(Arguments& arguments) {
  std::string name, nonce;
  arguments >> name >> nonce;
  if (nonce.empty()) {
    nonce =
        text_at(world().object(kube::kOpenBaoClusters, name), {"status", "breakGlass", "nonce"});
  }
  return stage_.perform(
      fmt::format(R"(edit {} {{"spec": {{"breakGlassAck": "{}"}}}})", name, nonce));
}

/// "over", "given-up", "Failed", "glass", "awaits", or the phase.
std::string ColourCommands::state_of(const std::string& name) {
  const api::Cluster cluster = cluster_of(world(), name);
  const auto status = api::blue_green_status(cluster).value_or(api::BlueGreenStatus{});
  const auto glass = api::break_glass(cluster);
  if (!api::is_active(status)) {
    return status.failed_target ? "given-up" : "over";
  }
  return glass && glass->active                         ? "glass"
         : status.failure                               ? "Failed"
         : status.waiting_reason == "AwaitingPromotion" ? "awaits"
                                                        : std::string(to_string(*status.phase));
}

std::string ColourCommands::until(const std::string& name, std::istringstream& arguments) {
  std::string wanted, limit = "30m";
  arguments >> wanted >> limit;
  std::uint64_t looked_at = 0;
  const bool reached = stage_.wait(
      [&] {
        if (looked_at == world().server.store().revision()) {
          return false;
        }
        looked_at = world().server.store().revision();
        const auto object = world().object(kube::kOpenBaoClusters, name);
        const auto now = state_of(name);
        const bool same = text_at(object, {"status", "release", "version"}) ==
                          text_at(object, {"spec", "version"});
        return wanted == "begun" ? now != "over" : wanted == now && (wanted != "over" || same);
      },
      parse_duration(limit).value());
  const bool rests = wanted == "over" || wanted == "given-up" || wanted == "Failed" ||
                     wanted == "awaits" || wanted == "glass";
  std::string trace = rests ? stage_.perform("run 1s") : stage_.take_notices();
  if (!reached) {
    trace += fmt::format(
        "{}: the upgrade is {}, not {}, after {}\n", name, state_of(name), wanted, limit);
  }
  return trace;
}

/// colours NAME: what status.blueGreen says, who holds the lock, and the broken glass.
std::string ColourCommands::colours(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const api::Cluster cluster = cluster_of(world(), name);
  const auto found = api::blue_green_status(cluster);
  const auto status = found.value_or(api::BlueGreenStatus{});
  std::string text;
  if (!api::is_active(status)) {
    text = fmt::format("no upgrade; version {}; serves {}\n",
                       cluster.current_version(),
                       api::stateful_set_name(cluster));
  } else {
    text = fmt::format("{} -> {} {}; way back {}; traffic {}; elections {}\n",
                       status.blue.version,
                       status.green.version,
                       to_string(*status.phase),
                       to_string(status.way_back),
                       to_string(status.traffic),
                       status.elections);
  }
  if (status.job || status.job_failures > 0) {
    text += fmt::format("job {} attempt {}, failures {}, last {}\n",
                        status.job ? to_string(*status.job) : "none",
                        status.job_attempt,
                        status.job_failures,
                        status.last_job_failure);
  }
  if (!status.waiting_for.empty()) {
    text += fmt::format("waits {}: {}\n", status.waiting_reason, status.waiting_for);
  }
  for (const auto& check : status.checks) {
    if (check.verdict != api::CheckVerdict::Passed) {
      text += fmt::format("check {}: {}\n", check.name, check.message);
    }
  }
  if (status.hook) {
    text += fmt::format("hook {} {}\n", status.hook->job, to_string(status.hook->stage));
  }
  if (status.failure) {
    text += fmt::format("stopped {}: {}\n", status.failure->reason, status.failure->message);
  }
  if (status.failed_target) {
    text += fmt::format("failed target {} {}: {}\n",
                        status.failed_target->version,
                        status.failed_target->reason,
                        status.failed_target->message);
  }
  for (const auto& retired : status.retired) {
    text += fmt::format("retired {} of {}, {}\n",
                        api::stateful_set_name(cluster, retired.revision),
                        retired.version,
                        retired.delete_after ? "held for a time" : "kept");
  }
  if (const auto lock = api::operation_lock(cluster)) {
    text += fmt::format("lock {}\n", lock->holder);
  }
  if (const auto glass = api::break_glass(cluster)) {
    text += fmt::format("glass {} {}: {}\n",
                        glass->active ? "broken" : "acknowledged",
                        glass->reason,
                        glass->message);
    for (const auto& step : glass->steps) {
      text += glass->active ? "  " + step + "\n" : "";
    }
  }
  return text;
}

/// at-each-colour-phase NAME COMMAND: performs it when the upgrade enters a phase that it was not
/// in before, until the upgrade is over, was taken back, or waits for a person.
std::string ColourCommands::at_each_phase(Arguments& arguments) {
  std::string name, command;
  arguments >> name;
  std::getline(arguments >> std::ws, command);
  std::set<std::string> seen;
  std::string trace;
  for (;;) {
    std::string state;
    const bool entered = stage_.wait(
        [&] {
          state = state_of(name);
          const bool rests = state == "over" || state == "given-up";
          return rests ? !seen.empty() : !seen.contains(state);
        },
        std::chrono::minutes{30});
    trace += stage_.take_notices();
    if (!entered) {
      return trace + fmt::format("{}: still {} after 30m\n", name, state);
    }
    if (state == "over" || state == "given-up" || state == "Failed" || state == "awaits" ||
        state == "glass") {
      return trace + fmt::format("{}\n", state);
    }
    seen.insert(state);
    trace += "in " + state + "\n" + stage_.perform(command);
  }
}

/// blue-green NAME JSON: a person sets members of status.blueGreen; null for none.
std::string ColourCommands::blue_green(Arguments& arguments) {
  std::string name, text;
  arguments >> name;
  std::getline(arguments >> std::ws, text);
  const auto patch = kube::parse_or_null(text);
  if (!patch.is_object()) {
    throw std::runtime_error("not a JSON object: " + text);
  }
  stage_.edit_status(name, [&](kube::Object& status) {
    merge_status(kube::make_at(status, {"blueGreen"}), patch.get_object());
  });
  return {};
}

/// traffic NAME: which Ready pods each Service selects.
std::string ColourCommands::traffic(Arguments& arguments) {
  std::string name, text;
  arguments >> name;
  const auto pods = world().server.store().list(kube::kPods, World::kNamespace);
  for (const std::string& service : {name, name + "-public", name + "-active"}) {
    const auto object = world().object(kube::kServices, service);
    const auto& selector = kube::object_at(object, {"spec", "selector"});
    std::vector<std::string> selected;
    for (const auto& pod : pods) {
      if (!selector.empty() && has_labels(*pod, selector) && is_ready(*pod)) {
        selected.push_back(kube::key_of(*pod).name);
      }
    }
    text += object.empty() ? "" : fmt::format("{}: {}\n", service, fmt::join(selected, " "));
  }
  return text;
}

/// sets NAME: the StatefulSets of a cluster.
std::string ColourCommands::sets(Arguments& arguments) {
  std::string name, text;
  arguments >> name;
  for (const auto& set : world().server.store().list(kube::kStatefulSets, World::kNamespace)) {
    if (kube::label_of(*set, api::kClusterLabel) != name) {
      continue;
    }
    const auto& pods = kube::object_at(*set, {"spec", "template"});
    text +=
        fmt::format("{} {} {} {} partition {} ready {}\n",
                    kube::key_of(*set).name,
                    kube::number_at(*set, {"spec", "replicas"}),
                    server_image_of(pods),
                    text_at(*set, {"spec", "updateStrategy", "type"}),
                    kube::number_at(*set, {"spec", "updateStrategy", "rollingUpdate", "partition"}),
                    kube::number_at(*set, {"status", "readyReplicas"}));
  }
  return text;
}

/// peers NAME: the Raft configuration.
std::string ColourCommands::peers(Arguments& arguments) {
  std::string name, text;
  arguments >> name;
  const auto* active = world().fleet.active(std::string(World::kNamespace) + "/" + name);
  if (active == nullptr) {
    return "nobody leads\n";
  }
  const auto& group = *active->data().group;
  for (const auto& member : group.configuration()) {
    text +=
        fmt::format("{} {}{}\n",
                    member.node_id,
                    member.voter ? "voter" : "non-voter",
                    group.leader() && group.leader()->node_id() == member.node_id ? " leads" : "");
  }
  return text;
}

/// vote POD [no]: the upgrade promotes the server, or demotes it.
std::string ColourCommands::vote(Arguments& arguments) {
  std::string pod, no;
  arguments >> pod >> no;
  auto* server = world().fleet.find(std::string(World::kNamespace) + "/" + pod);
  if (server == nullptr || !server->data().group) {
    return "not there\n";
  }
  auto& group = *server->data().group;
  const auto answer = no.empty() ? group.promote(pod, false) : group.demote(pod, false);
  return answer.error.empty() ? "" : answer.error + "\n";
}

/// rights NAME few|all: what the policy of its executors allows from now on.
std::string ColourCommands::rights(Arguments& arguments) {
  std::string name, which;
  arguments >> name >> which;
  auto* active = world().fleet.active(std::string(World::kNamespace) + "/" + name);
  if (active == nullptr) {
    return "nobody leads\n";
  }
  const std::string policy =
      which == "all" ? api::upgrade_policy()
                     : R"(path "sys/storage/raft/configuration" { capabilities = ["read"] })";
  active->data().group->append([&](sim::Storage& storage, sim::Index index) {
    storage.put(
        "sys/policies/acl/openbao-operator-upgrade", json::object{{"policy", policy}}, index);
  });
  return {};
}

/// executor-role NAME gone|back: a person renames the role of its executors, or undoes that.
std::string ColourCommands::executor_role(Arguments& arguments) {
  std::string name, which;
  arguments >> name >> which;
  auto* active = world().fleet.active(std::string(World::kNamespace) + "/" + name);
  if (active == nullptr) {
    return "nobody leads\n";
  }
  active->data().group->append([&](sim::Storage& storage, sim::Index index) {
    const std::string role = "auth/jwt-operator/role/openbao-operator-upgrade";
    const std::string from = which == "gone" ? role : role + "-renamed";
    const std::string to = which == "gone" ? role + "-renamed" : role;
    storage.put(to, storage.get(from, index).value_or(nullptr), index);
    storage.put(from, nullptr, index);
  });
  return {};
}

/// bring-certificate NAME DAYS [DNS...]: both Secrets of tls.mode External, as a person makes them,
/// with a new CA each time; for these names, or for all that the servers have.
std::string ColourCommands::bring_certificate(Arguments& arguments) {
  std::string name, dns;
  int days = 0;
  arguments >> name >> days;
  const api::ServerNames all = api::server_names(cluster_of(world(), name));
  pki::SubjectNames names;
  while (arguments >> dns) {
    names.dns.push_back(dns);
  }
  if (names.dns.empty()) {
    names = {all.dns, all.ip_addresses};
  }
  const auto now = world().clock.wall_now();
  const auto ca = pki::generate_ca("People", now).value();
  const auto pair =
      pki::issue_server_certificate(ca, names, name, now, std::chrono::hours{24 * days}).value();
  const std::string authority = base64_encode(ca.certificate_pem);
  const auto put = [&](const std::string& secret, const json::object& data) {
    const kube::Ref ref{kube::kSecrets, {std::string(World::kNamespace), secret}};
    world().server.remove(ref);
    world().server.add(ref, {{"data", data}}, "somebody");
  };
  put(name + "-tls-ca", {{"ca.crt", authority}});
  put(name + "-tls-server",
      {{"ca.crt", authority},
       {"tls.crt", base64_encode(pair.certificate_pem)},
       {"tls.key", base64_encode(pair.key_pem.reveal())}});
  return {};
}

/// publish NAME: an Ingress controller says where it answers for an Ingress.
std::string ColourCommands::publish(Arguments& arguments) {
  std::string name;
  arguments >> name;
  world().server.edit(
      {kube::kIngresses, {std::string(World::kNamespace), name}},
      [](kube::Object& object) {
        kube::make_at(object, {"status", "loadBalancer"})["ingress"] =
            json::array{json::object{{"ip", "192.0.2.7"}}};
      },
      "status",
      "nginx");
  return {};
}

/// define gateways|monitors|cilium: somebody installs the definitions of the Gateway API, the
/// Prometheus Operator or Cilium, with the oldest version of each kind that serves.
std::string ColourCommands::define(Arguments& arguments) {
  std::string what;
  arguments >> what;
  for (const auto& kind : what == "monitors" ? resources::monitor_kinds()
                          : what == "cilium" ? resources::cilium_kinds()
                                             : resources::route_kinds()) {
    const kube::Resource& version = kind.versions.back();
    const std::string name = fmt::format("{}.{}", version.plural, version.group);
    const json::object names{{"plural", version.plural}, {"kind", version.kind}};
    const json::object anything{{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}};
    const json::object whole{
        {"type", "object"}, {"properties", json::object{{"spec", anything}, {"status", anything}}}};
    const json::object served{{"name", version.version},
                              {"served", true},
                              {"schema", json::object{{"openAPIV3Schema", whole}}}};
    world().server.add({kube::kCustomResourceDefinitions, {"", name}},
                       {{"spec",
                         json::object{{"group", version.group},
                                      {"scope", "Namespaced"},
                                      {"names", names},
                                      {"versions", json::array{served}}}}},
                       "somebody");
  }
  return {};
}

/// sans NAME: the servers that its certificate names.
std::string ColourCommands::sans(Arguments& arguments) {
  std::string name, text;
  arguments >> name;
  const auto secret = world().object(kube::kSecrets, name + "-tls-server");
  const auto pem = base64_decode(text_at(secret, {"data", "tls.crt"}));
  const auto certificate = pki::parse_certificate(pem ? *pem : std::string());
  if (!certificate) {
    return "none\n";
  }
  const api::Cluster cluster = cluster_of(world(), name);
  const std::string below = fmt::format(".{}.{}.svc", name, World::kNamespace);
  for (const auto& dns : certificate->names.dns) {
    if (dns.ends_with(below) && api::revision_of_pod(cluster, dns.substr(0, dns.find('.')))) {
      text += dns + "\n";
    }
  }
  return text;
}

}  // namespace baokeeper::scenario
