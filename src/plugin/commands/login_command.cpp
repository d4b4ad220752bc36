// kubectl baokeeper create-login: lets the operator create its own logins and those of its Jobs.
// The person's token goes to kubectl's standard input and into a Secret that lives for seconds.
#include "../run.hpp"
#include "change.hpp"
#include "follow.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/kube/resource.hpp"

namespace baokeeper::plugin {
namespace {

/// The cluster owns it, so that it cannot outlast that even if nobody deletes it.
kube::Object login_token_secret(const api::Cluster& cluster,
                                std::string_view api_version,
                                const std::string& token) {
  kube::Object secret{{"apiVersion", "v1"}, {"kind", "Secret"}};
  kube::Object& metadata = kube::make_at(secret, {"metadata"});
  metadata["name"] = api::login_token_name(cluster);
  metadata["namespace"] = cluster.key.namespace_;
  kube::make_at(metadata, {"labels"})[api::kClusterLabel] = cluster.key.name;
  metadata["ownerReferences"].emplace_array().push_back(
      kube::Object{{"apiVersion", api_version},
                   {"kind", kube::kOpenBaoClusters.kind},
                   {"name", cluster.key.name},
                   {"uid", cluster.uid}});
  kube::make_at(secret, {"data"})["token"] = base64_encode(token);
  return secret;
}

Progress judge_login(const kube::Object& cluster, std::string_view asked) {
  const auto& login = schema::kOpenBaoCluster.status.workload.login;
  if (text_at(cluster, login.request) != asked) {
    return {Progress::End::NotYet, "waits for the operator and a server that leads"};
  }
  if (const auto error = text_at(cluster, login.error); !error.empty()) {
    return {Progress::End::Badly,
            "The logins were not created: " + as_sentence(std::string(error)),
            "run this again with BAO_TOKEN set to a token that may enable auth methods and write "
            "policies."};
  }
  return {Progress::End::Well,
          "The operator and its Jobs have logins of their own. Backups, restores and upgrades need "
          "no token, so you may revoke the root token."};
}

}  // namespace

int run_create_login(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const std::string flags = repeated_flags(request);
  const auto object = read_cluster(world, request, name);
  if (!object) {
    return kNotDone;
  }
  const auto cluster = api::parse_cluster(*object);
  if (!cluster || !cluster->initialized() || cluster->paused()) {
    return fail(world,
                name + " is paused or not initialized, so the operator would do nothing. See: " +
                    command_for("status", name, flags));
  }
  const std::string token = world.variable("BAO_TOKEN");
  const std::vector<std::string> removal{
      "delete", "secret", api::login_token_name(*cluster), "--ignore-not-found"};
  if (!token.empty()) {
    world.kubectl.run(removal);
    const auto secret = login_token_secret(*cluster, kube::text_at(*object, {"apiVersion"}), token);
    if (const auto made =
            world.kubectl.run({"create", "--filename=-"}, kube::json::serialize(secret));
        !made.ok()) {
      return fail(world, explain(made, "hand your token to the operator in a Secret", flags));
    }
  }
  const std::string asked = world.token();
  const auto answer = annotate(world, name, api::kCreateLoginAnnotation, asked);
  const int code =
      answer.ok() ? follow(world,
                           request,
                           name,
                           [&](const kube::Object& now, Time) { return judge_login(now, asked); })
                  : fail(world, explain(answer, "ask for the logins", flags));
  if (!token.empty()) {
    world.kubectl.run(removal);  // the operator has, unless it never came to it
  }
  return code;
}

}  // namespace baokeeper::plugin
