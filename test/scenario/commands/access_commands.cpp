#include "scenario/commands/access_commands.hpp"

#include "scenario/reading.hpp"
#include "scenario/stage.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/pki/issue.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <map>

namespace baokeeper::scenario {
namespace {

kube::Ref review_binding() { return {kube::kClusterRoleBindings, {"", "token-review"}}; }

sim::Server* leader_of(World& world, const std::string& cluster) {
  return world.fleet.active(std::string(World::kNamespace) + "/" + cluster);
}

std::string put_in_data(World& world,
                        const std::string& cluster,
                        const std::string& path,
                        const kube::json::value& value) {
  auto* leader = leader_of(world, cluster);
  if (leader == nullptr) {
    return "nobody leads\n";
  }
  leader->data().group->append(
      [path, value](sim::Storage& storage, sim::Index index) { storage.put(path, value, index); });
  return {};
}

/// bao-write CLUSTER PATH JSON: a person writes that into OpenBao.
std::string bao_write(World& world, std::istringstream& arguments) {
  std::string cluster;
  std::string path;
  arguments >> cluster >> path;
  return put_in_data(world, cluster, path, parse_object(rest_of(arguments)));
}

/// bao-list CLUSTER PREFIX: the paths that OpenBao has below it.
std::string bao_list(World& world, std::istringstream& arguments) {
  std::string cluster;
  std::string prefix;
  arguments >> cluster >> prefix;
  const auto* leader = leader_of(world, cluster);
  if (leader == nullptr) {
    return "nobody leads\n";
  }
  std::string text;
  for (const auto& key :
       leader->data().group->storage().list(prefix, leader->data().applied_index)) {
    text += prefix + key + "\n";
  }
  return text;
}

/// earlier-logins CLUSTER: the operator's role and the policies are as an earlier release wrote
/// them.
std::string earlier_logins(World& world, std::istringstream& arguments) {
  std::string cluster;
  arguments >> cluster;
  const auto* leader = leader_of(world, cluster);
  if (leader == nullptr) {
    return "nobody leads\n";
  }
  std::string trace;
  for (const std::string name : {"openbao-operator", "openbao-operator-backup"}) {
    std::ifstream file("test/golden/earlier_policies/" + name + ".hcl");
    const std::string text(std::istreambuf_iterator<char>(file), {});
    trace += text.empty() ? "no file has policy " + name + "\n" : "";
    trace += put_in_data(
        world, cluster, "sys/policies/acl/" + name, kube::Object{{"policy", trimmed(text)}});
  }
  for (const std::string mount : {"jwt-operator", "jwt-operator-discovery"}) {
    const std::string path = "auth/" + mount + "/role/openbao-operator";
    const sim::DataDirectory& data = leader->data();
    kube::Object role = data.group->storage().get(path, data.applied_index).value().as_object();
    role["bound_audiences"].emplace_array().emplace_back("openbao-internal");
    trace += put_in_data(world, cluster, path, std::move(role));
  }
  return trace;
}

/// earlier-access CLUSTER NAMESPACE NAME: a granted access is as an earlier release left it, with
/// no UID in the name of its policy.
std::string earlier_access(World& world, std::istringstream& arguments) {
  std::string cluster;
  ObjectKey key;
  arguments >> cluster >> key.namespace_ >> key.name;
  const auto* leader = leader_of(world, cluster);
  if (leader == nullptr) {
    return "nobody leads\n";
  }
  const sim::DataDirectory& data = leader->data();
  const auto stored = [&data](const std::string& path) {
    return data.group->storage().get(path, data.applied_index).value_or(kube::Object()).as_object();
  };
  const std::string role_path = "auth/jwt-apps/role/" + key.namespace_ + "." + key.name;
  kube::Object role = stored(role_path);
  if (role.empty()) {
    return "it is not granted\n";
  }
  const std::string name(role.at("token_policies").as_array().at(0).as_string());
  const std::string former = name.substr(0, name.rfind('-'));
  const kube::Object policy = stored("sys/policies/acl/" + name);
  role["token_policies"].emplace_array().emplace_back(former);
  world.server.edit({kube::kConfigMaps, {key.namespace_, key.name + "-openbao"}},
                    [](kube::Object& map) {
                      kube::make_at(map, {"metadata", "annotations"}).erase("openbao.org/policy");
                    });
  put_in_data(world, cluster, "sys/policies/acl/" + former, policy);
  put_in_data(world, cluster, "sys/policies/acl/" + name, nullptr);
  return put_in_data(world, cluster, role_path, role);
}

/// lose-access-objects NAMESPACE NAME: its status and its ConfigMap are gone.
std::string lose_access_objects(World& world, std::istringstream& arguments) {
  ObjectKey key;
  arguments >> key.namespace_ >> key.name;
  world.server.edit(
      {kube::kOpenBaoAccesses, key},
      [](kube::Object& access) { access.erase("status"); },
      "status");
  world.server.remove({kube::kConfigMaps, {key.namespace_, key.name + "-openbao"}});
  return {};
}

/// revoke-root CLUSTER: a person revokes the root token, and leaves its Secret.
std::string revoke_root(World& world, std::istringstream& arguments) {
  std::string cluster;
  arguments >> cluster;
  const kube::Object secret = world.object(kube::kSecrets, cluster + "-root-token");
  const auto token = base64_decode(kube::text_at(secret, {"data", "token"}));
  return put_in_data(world, cluster, "token/" + token.value(), nullptr);
}

/// login-token CLUSTER POLICY: the Secret of `kubectl baokeeper create-login`, with a new token.
std::string login_token(World& world, std::istringstream& arguments) {
  std::string cluster;
  std::string policy;
  arguments >> cluster >> policy;
  const std::string token = "s.of-a-person-with-" + policy;
  kube::Object secret;
  kube::make_at(secret, {"metadata", "labels"})["openbao.org/cluster"] = cluster;
  kube::make_at(secret, {"data"})["token"] = base64_encode(token);
  world.server.add(ref(kube::kSecrets, cluster + "-login-token"), std::move(secret), "somebody");
  kube::Object record;
  record["policies"].emplace_array().emplace_back(policy);
  return put_in_data(world, cluster, "token/" + token, record);
}

/// put KIND [NAMESPACE/]NAME JSON: a person creates the object, or replaces the members of JSON.
std::string put_object(World& world, std::istringstream& arguments) {
  std::string kind;
  std::string name;
  arguments >> kind >> name;
  kube::Ref where = ref(resource_of(kind), name);
  if (const auto slash = name.find('/'); slash != std::string::npos) {
    where.key = {name.substr(0, slash), name.substr(slash + 1)};
  }
  const kube::Object body = parse_object(rest_of(arguments));
  const auto change = [&body](kube::Object& object) {
    for (const auto& member : body) {
      object[member.key()] = member.value();
    }
  };
  if (!world.server.edit(where, change, {}, "somebody")) {
    world.server.add(where, body, "somebody");
  }
  return {};
}

/// put-certificate ConfigMap|Secret NAME: a new CA under ca.crt; a Secret also gets a certificate
/// of that CA for bao.example.com, which lasts for 32 days.
std::string put_certificate(World& world, std::istringstream& arguments) {
  std::string kind;
  std::string name;
  arguments >> kind >> name;
  const auto now = world.clock.wall_now();
  const auto ca = pki::generate_ca("Company", now).value();
  kube::Object data{{"ca.crt", ca.certificate_pem}};
  if (kind == "Secret") {
    const auto pair = pki::issue_server_certificate(
                          ca, {{"bao.example.com"}, {}}, name, now, std::chrono::days{32})
                          .value();
    data = {{"ca.crt", base64_encode(ca.certificate_pem)},
            {"tls.crt", base64_encode(pair.certificate_pem)},
            {"tls.key", base64_encode(pair.key_pem.reveal())}};
  }
  world.server.remove(ref(resource_of(kind), name));
  world.server.add(ref(resource_of(kind), name), {{"data", data}}, "somebody");
  return {};
}

/// copies NAME: the ConfigMaps of this name in all namespaces, with their address and keys.
std::string connection_copies(World& world, std::istringstream& arguments) {
  std::string name;
  arguments >> name;
  sim::Request request;
  request.verb = sim::Verb::List;
  request.ref = {kube::kConfigMaps, {}};
  const auto reply = world.server.perform(request);
  std::string text;
  for (const auto& item : kube::array_at(reply.body, {"items"})) {
    const kube::Object& map = item.get_object();
    if (kube::key_of(map).name == name) {
      text += fmt::format("{} {}{}\n",
                          kube::key_of(map).namespace_,
                          kube::text_at(map, {"data", "address"}),
                          kube::text_at(map, {"data", "ca.crt"}).empty() ? "" : " with ca.crt");
    }
  }
  return text.empty() ? "no copy\n" : text;
}

std::string bound_accounts(World& world) {
  std::string text;
  const kube::Object binding = world.server.object(review_binding());
  for (const auto& subject : kube::array_at(binding, {"subjects"})) {
    text += fmt::format("system:serviceaccount:{}:{}\n",
                        kube::text_at(subject.get_object(), {"namespace"}),
                        kube::text_at(subject.get_object(), {"name"}));
  }
  return text;
}

/// token-reviews chart | none | everybody: who may review tokens from now on: the subjects of the
/// chart's binding, which the next operator is told of; nobody; or all. Without a word: those
/// subjects.
std::string token_reviews(World& world, std::istringstream& arguments) {
  std::string who;
  if (!(arguments >> who)) {
    const std::string accounts = bound_accounts(world);
    return accounts.empty() ? "nobody\n" : accounts;
  }
  world.server.allows = [&world, who](const kube::Object& review) {
    const std::string user = std::string(kube::text_at(review, {"user"})) + "\n";
    return who == "everybody" || bound_accounts(world).find(user) != std::string::npos;
  };
  if (who == "chart") {
    world.server.add(review_binding(),
                     parse_object(R"({"roleRef": {"apiGroup": "rbac.authorization.k8s.io",
                                                  "kind": "ClusterRole", "name": "token-review"}})"));
    world.options.settings.token_review_binding = review_binding().key.name;
  }
  return {};
}

}  // namespace

std::optional<std::string> perform_access(World& world,
                                          const std::string& name,
                                          std::istringstream& arguments) {
  static const std::map<std::string, std::string (*)(World&, std::istringstream&)> kAccess = {
      {"bao-write", bao_write},
      {"earlier-logins", earlier_logins},
      {"earlier-access", earlier_access},
      {"lose-access-objects", lose_access_objects},
      {"bao-list", bao_list},
      {"revoke-root", revoke_root},
      {"login-token", login_token},
      {"put", put_object},
      {"put-certificate", put_certificate},
      {"copies", connection_copies},
      {"token-reviews", token_reviews},
  };
  const auto found = kAccess.find(name);
  return found == kAccess.end() ? std::nullopt : std::optional(found->second(world, arguments));
}

}  // namespace baokeeper::scenario
