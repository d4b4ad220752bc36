#include "scenario/commands/management_commands.hpp"

#include "scenario/reading.hpp"
#include "scenario/refusal.hpp"
#include "sim/bao/engines.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/management/management.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/resources/management.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

namespace baokeeper::scenario {
namespace management_commands {

std::string next_word(std::istringstream& arguments) {
  std::string word;
  arguments >> word;
  return word;
}

/// [NAMESPACE/]NAME
ObjectKey next_key(std::istringstream& arguments) {
  const std::string name = next_word(arguments);
  const auto slash = name.find('/');
  return slash == std::string::npos ? ObjectKey{World::kNamespace, name}
                                    : ObjectKey{name.substr(0, slash), name.substr(slash + 1)};
}

/// The data of a cluster, as its leader has it.
struct Data {
  sim::RaftGroup& group;
  sim::Index applied;

  const sim::Storage& storage() const { return group.storage(); }
};

std::string apply(World& world, const kube::Ref& where, const kube::Object& patch) {
  if (world.server.object({kube::kNamespaces, {"", where.key.namespace_}}).empty()) {
    world.server.add({kube::kNamespaces, {"", where.key.namespace_}}, {});
  }
  return refusal_of([&] {
    if (!world.server.edit(
            where, [&](kube::Object& object) { merge(object, patch); }, {}, "user")) {
      world.server.add(where, patch, "user");
    }
  });
}

/// apply-access [NAMESPACE/]NAME JSON: a person creates it, or merges JSON into it.
std::string apply_access(World& world, std::istringstream& arguments) {
  const ObjectKey key = next_key(arguments);
  return apply(world, {kube::kOpenBaoAccesses, key}, parse_object(rest_of(arguments)));
}

/// apply-configuration NAME JSON: the same.
std::string apply_configuration(World& world, std::istringstream& arguments) {
  const ObjectKey key = next_key(arguments);
  return apply(world, {kube::kOpenBaoConfigurations, key}, parse_object(rest_of(arguments)));
}

/// password NAME VALUE: a Secret with that under key `password`.
std::string password(World& world, std::istringstream& arguments) {
  const ObjectKey key = next_key(arguments);
  kube::Object secret;
  kube::make_at(secret, {"data"})["password"] = base64_encode(next_word(arguments));
  return apply(world, {kube::kSecrets, key}, secret);
}

/// secret-value NAME KEY: what the Secret has there.
std::string secret_value(World& world, std::istringstream& arguments) {
  const kube::Object secret = world.server.object({kube::kSecrets, next_key(arguments)});
  const std::string key = next_word(arguments);
  const auto value = base64_decode(kube::text_at(secret, {"data", key}));
  return fmt::format("{}: {}\n", key, value && !value->empty() ? *value : "nothing");
}

/// label-namespace NAME [VALUE]: its label `secrets`, or none.
std::string label_namespace(World& world, std::istringstream& arguments) {
  const kube::Ref where{kube::kNamespaces, {"", next_word(arguments)}};
  const std::string value = next_word(arguments);
  if (world.server.object(where).empty()) {
    world.server.add(where, {});
  }
  world.server.edit(where, [&value](kube::Object& object) {
    kube::Object& labels = kube::make_at(object, {"metadata", "labels"});
    labels.erase("secrets");
    if (!value.empty()) {
      labels["secrets"] = value;
    }
  });
  return {};
}

/// delete-access [NAMESPACE/]NAME
std::string delete_access(World& world, std::istringstream& arguments) {
  world.server.remove({kube::kOpenBaoAccesses, next_key(arguments)});
  return {};
}

/// lose-configuration-status NAME: as when a backup tool brings it back.
std::string lose_status(World& world, std::istringstream& arguments) {
  world.server.edit(
      {kube::kOpenBaoConfigurations, next_key(arguments)},
      [](kube::Object& object) { object.erase("status"); },
      "status");
  return {};
}

/// declared: how every access and configuration stands, with the items of the latter.
std::string declared(World& world, std::istringstream&) {
  std::string text;
  for (const auto& resource : {kube::kOpenBaoConfigurations, kube::kOpenBaoAccesses}) {
    sim::Request request;
    request.verb = sim::Verb::List;
    request.ref = {resource, {}};
    const auto reply = world.server.perform(request);
    for (const auto& item : kube::array_at(reply.body, {"items"})) {
      const kube::Object& object = item.get_object();
      const auto ready = api::read_condition(kube::object_at(object, {"status"}), "Ready")
                             .value_or(api::Condition());
      const bool held = !kube::array_at(object, {"metadata", "finalizers"}).empty();
      text += fmt::format("{} {}{}: Ready={} {}: {}\n",
                          resource.kind,
                          kube::key_of(object).text(),
                          held ? " (finalizer)" : "",
                          api::to_string(ready.status),
                          ready.reason.text(),
                          ready.message);
      for (const auto& element : kube::array_at(object, {"status", "items"})) {
        const kube::Object& line = element.get_object();
        const auto message = kube::text_at(line, {"message"});
        text += fmt::format("  {} {} {}{}{}\n",
                            kube::text_at(line, {"kind"}),
                            kube::text_at(line, {"name"}),
                            kube::text_at(line, {"state"}),
                            message.empty() ? "" : ": ",
                            message);
      }
    }
  }
  return text.empty() ? "nothing is declared\n" : text;
}

/// beside ConfigMap|SecretStore NAMESPACE/NAME: what it says, without the certificate's text.
std::string beside(World& world, std::istringstream& arguments) {
  const bool is_map = next_word(arguments) == "ConfigMap";
  const kube::Object object = world.server.object(
      {is_map ? kube::kConfigMaps : resources::kSecretStores, next_key(arguments)});
  kube::Object content = kube::object_at(object, {is_map ? "data" : "spec"});
  if (auto* certificate = content.if_contains("ca.crt")) {
    *certificate = *certificate == kube::at(world.object(kube::kConfigMaps, "c-connection"),
                                            {"data", "ca.crt"})
                       ? "the cluster's"
                       : "another";
  }
  return object.empty() ? "none\n" : kube::canonical_text(content) + "\n";
}

/// define-secret-stores: somebody installs External Secrets.
std::string define_stores(World& world, std::istringstream&) {
  world.server.add({kube::kCustomResourceDefinitions, {"", "secretstores.external-secrets.io"}},
                   parse_object(R"(
      {"spec": {"group": "external-secrets.io", "scope": "Namespaced", "names": {"plural": "secretstores", "kind": "SecretStore"},
                "versions": [{"name": "v1", "served": true, "schema": {"openAPIV3Schema": {"type": "object", "properties": {
                    "spec": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}}}]}})"));
  return {};
}

/// changes-sent: the requests of this operator that could change OpenBao, since the last time.
std::string changes_sent(World& world, std::istringstream&) {
  if (!world.operator_runs()) {
    return {};
  }
  std::string text;
  const auto& journal = world.life().bao.journal();
  for (std::size_t& at = world.life().changes_shown; at < journal.size(); ++at) {
    const sim::BaoCall& call = journal[at];
    const bool of_others = call.path.ends_with("/login") || call.path.starts_with("auth/token/") ||
                           call.path.starts_with("sys/storage/");
    if (call.mutating && !of_others && !call.path.starts_with(api::kRecordsMount) &&
        call.path.find(api::kRecordsKeyMount) == std::string::npos) {
      text += fmt::format("{} {} {}\n", call.verb, call.path, call.status);
    }
  }
  return text.empty() ? "nothing was sent\n" : text;
}

/// forget-changes: the same, without showing them.
std::string forget_changes(World& world, std::istringstream& arguments) {
  changes_sent(world, arguments);
  return {};
}

/// sessions: how often this operator has logged in for the manifests, and which servers it has
/// asked for a policy of theirs, in that order.
std::string sessions(World& world, std::istringstream&) {
  if (!world.operator_runs()) {
    return {};
  }
  int logins = 0;
  std::vector<std::string> servers;
  for (const sim::BaoCall& call : world.life().bao.journal()) {
    logins += call.path == "auth/jwt-operator-configuration/login" && call.status == 200 ? 1 : 0;
    const bool is_declared =
        call.path.starts_with("sys/policies/acl/") && !api::reserved_for_operator(call.path);
    if (is_declared && call.status != 0 && (servers.empty() || servers.back() != call.server)) {
      servers.push_back(call.server);
    }
  }
  return fmt::format("logins {}\nasked {}\n", logins, fmt::join(servers, ", "));
}

/// bao-read CLUSTER PATH: what is stored there, passwords included.
std::string bao_read(World&, const Data& data, std::istringstream& arguments) {
  const std::string path = next_word(arguments);
  const auto stored = data.storage().get(path, data.applied);
  if (stored && path.starts_with("sys/policies/")) {
    return fmt::format("{}\n", trimmed_view(kube::text_at(stored->get_object(), {"policy"})));
  }
  return fmt::format("{}: {}\n", path, stored ? kube::canonical_text(*stored) : "nothing");
}

/// bao-delete CLUSTER PATH: a person deletes it; a mount goes with its data.
std::string bao_delete(World&, const Data& data, std::istringstream& arguments) {
  data.group.append([path = next_word(arguments)](sim::Storage& storage, sim::Index index) {
    if (path.starts_with("sys/mounts/") || path.starts_with("sys/auth/")) {
      sim::unmount(storage, index, path);
    }
    storage.put(path, nullptr, index);
  });
  return {};
}

/// bao-move CLUSTER FROM TO: a person moves an empty secrets engine.
std::string bao_move(World&, const Data& data, std::istringstream& arguments) {
  const std::string from = "sys/mounts/" + next_word(arguments);
  const std::string to = "sys/mounts/" + next_word(arguments);
  data.group.append([from, to](sim::Storage& storage, sim::Index index) {
    storage.put(to, sim::listed_mount(storage, index, from), index);
    sim::unmount(storage, index, from);
  });
  return {};
}

/// may CLUSTER NAMESPACE/ACCOUNT MOUNT/ROLE AUDIENCE PATH...: it logs in, and may do this there.
std::string may(World& world, const Data& data, std::istringstream& arguments) {
  const ObjectKey account = next_key(arguments);
  const ObjectKey role = next_key(arguments);
  const auto now = world.clock.wall_now();
  const std::string jwt = world.server.tokens().issue(
      account, "uid", {next_word(arguments)}, now, std::chrono::hours{1});
  const auto login = sim::plan_login(data.storage(),
                                     data.applied,
                                     role.namespace_,
                                     role.name,
                                     jwt,
                                     world.fleet.signing_keys(),
                                     now);
  if (login.status != 200) {
    return fmt::format("{} cannot log in: {}\n", account.text(), login.error);
  }
  std::string text = account.text() + " logs in\n";
  for (std::string path; arguments >> path;) {
    std::vector<std::string_view> granted;
    for (const std::string_view capability : {"read", "list", "update", "delete"}) {
      if (sim::allows(data.storage(),
                      data.applied,
                      login.stored.at("policies").as_array(),
                      path,
                      capability,
                      false)) {
        granted.push_back(capability);
      }
    }
    text += fmt::format(
        "  {}: {}\n", path, granted.empty() ? "nothing" : fmt::to_string(fmt::join(granted, " ")));
  }
  return text;
}

}  // namespace management_commands

std::optional<std::string> perform_management(World& world,
                                              const std::string& name,
                                              std::istringstream& arguments) {
  namespace commands = management_commands;
  static const std::map<std::string, std::string (*)(World&, std::istringstream&)> kInKubernetes = {
      {"apply-access", commands::apply_access},
      {"apply-configuration", commands::apply_configuration},
      {"password", commands::password},
      {"secret-value", commands::secret_value},
      {"label-namespace", commands::label_namespace},
      {"delete-access", commands::delete_access},
      {"lose-configuration-status", commands::lose_status},
      {"declared", commands::declared},
      {"beside", commands::beside},
      {"define-secret-stores", commands::define_stores},
      {"changes-sent", commands::changes_sent},
      {"sessions", commands::sessions},
      {"forget-changes", commands::forget_changes},
  };
  static const std::map<std::string,
                        std::string (*)(World&, const commands::Data&, std::istringstream&)>
      kInOpenBao = {
          {"bao-read", commands::bao_read},
          {"bao-delete", commands::bao_delete},
          {"bao-move", commands::bao_move},
          {"may", commands::may},
      };
  if (const auto found = kInKubernetes.find(name); found != kInKubernetes.end()) {
    return found->second(world, arguments);
  }
  const auto found = kInOpenBao.find(name);
  if (found == kInOpenBao.end()) {
    return std::nullopt;
  }
  auto* leader = world.fleet.active(commands::next_key(arguments).text());
  if (leader == nullptr) {
    return "nobody leads\n";
  }
  return found->second(world, {*leader->data().group, leader->data().applied_index}, arguments);
}

}  // namespace baokeeper::scenario
