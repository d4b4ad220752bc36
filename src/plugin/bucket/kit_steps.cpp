#include "kit_steps.hpp"

#include "../output/text.hpp"
#include "../watched.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/backup/store.hpp"
#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <sstream>

namespace baokeeper::plugin {
namespace {

bool has_root_token(const api::Cluster& cluster, const api::KitOrder& order) {
  const auto found = order.contents.find(api::KitSource{api::root_token_name(cluster), {}}.text());
  return found != order.contents.end() && !kube::text_at(found->second, {"data", "token"}).empty();
}

KitStep operator_step(const api::Cluster& cluster, const kube::json::array& deployments) {
  const std::string& where = cluster.key.namespace_;
  KitStep step{"In a new Kubernetes, install the operator for this namespace: " +
               manual_page("docs/install.md#helm") + "\n"};
  const auto* deployment = operator_with_role_in(deployments, where);
  if (deployment != nullptr) {
    step.words += "In the same Kubernetes, the operator's Role was lost with the namespace. To " +
                  how_to_renew_roles(*deployment, Request{}) + "\n";
  }
  step.words += "This checks the operator's rights there, and says how to give them:";
  step.commands = {"kubectl baokeeper doctor -n " + where};
  return step;
}

/// "" where no pod of the cluster has an identity in a cloud.
std::string about_identities(const api::Cluster& cluster, const api::Cluster& made) {
  std::vector<std::string> accounts;
  if (!object_at(cluster.spec, schema::kSpec.serviceAccount.annotations).empty()) {
    accounts.push_back(api::service_account_name(made) + " use the seal");
  }
  if (const auto backup = api::backup_spec(cluster);
      backup && backup->target.credentials_secret.empty()) {
    accounts.push_back(api::restore_service_account_name(made) + " list and read the bucket");
    accounts.push_back(api::backup_service_account_name(made) + " write to it");
  }
  return accounts.empty()
             ? std::string()
             : fmt::format("Make your cloud trust this Kubernetes, and let ServiceAccount {}.",
                           fmt::join(accounts, ", "));
}

/// The operator binds its own mount to the new Kubernetes, but leaves those of people.
std::set<std::string> mounts_of_this_kubernetes(const api::Cluster& cluster) {
  std::set<std::string> mounts;
  for (const api::KitLogin& login : api::kit_logins(cluster)) {
    if (!login.follows && login.mount != api::kLoginMount) {
      mounts.insert(login.mount);
    }
  }
  return mounts;
}

KitStep login_step(const api::Cluster& cluster,
                   const api::KitOrder& order,
                   const api::Cluster& made) {
  const std::string kubectl = "kubectl -n " + cluster.key.namespace_;
  const auto logins = api::kit_logins(cluster);
  KitStep step{"Log in:"};
  step.commands.push_back(
      fmt::format("{} port-forward service/{}-active 8200 > /dev/null &", kubectl, order.name));
  if (cluster.tls_enabled()) {
    step.commands.push_back(
        fmt::format(R"({} get configmap {}-connection -o jsonpath='{{.data.ca\.crt}}' > ca.crt)",
                    kubectl,
                    order.name));
    step.commands.emplace_back("export BAO_ADDR=https://127.0.0.1:8200 BAO_CACERT=$PWD/ca.crt");
  } else {
    step.commands.emplace_back("export BAO_ADDR=http://127.0.0.1:8200");
  }
  if (has_root_token(cluster, order)) {
    step.words =
        "Log in with the root token. If it was revoked, or the data came from another cluster, use "
        "the login or token that you had for that data instead:";
    step.commands.push_back(fmt::format(
        "export BAO_TOKEN=$({} get secret {} -o jsonpath='{{.data.token}}' | base64 -d)",
        kubectl,
        api::root_token_name(made)));
  } else if (logins.empty()) {
    step.words = "Connect, and log in as you did before:";
  } else {
    // The first that follows is the likeliest to be an administrator's.
    const api::KitLogin& login = logins.front();
    step.commands.push_back(fmt::format(
        R"sh(export BAO_TOKEN=$(bao write -field=token {} {} jwt="$({} create token {}{})"))sh",
        shell_word("auth/" + login.mount + "/login"),
        shell_word("role=" + login.role),
        kubectl,
        shell_word(login.account),
        login.audience.empty() ? "" : " --audience " + shell_word(login.audience)));
  }
  return step;
}

}  // namespace

std::vector<KitStep> kit_steps(const api::Cluster& cluster,
                               const api::KitOrder& order,
                               const kube::json::array& deployments,
                               const std::string& file) {
  const std::string& where = cluster.key.namespace_;
  api::Cluster made = cluster;
  made.key.name = order.name;
  std::vector<KitStep> steps;
  steps.push_back(
      {"Make sure that the former cluster is off, and that this is its newest kit. If an empty "
       "cluster has taken its name, delete that first: see " +
       manual_page("docs/recovery/other-data.md") + "."});
  for (std::string& caveat : kit_caveats(cluster, order)) {
    steps.back().words += "\n" + caveat;
  }
  steps.push_back({"Create the namespace if it is gone:", {"kubectl create namespace " + where}});
  steps.push_back(operator_step(cluster, deployments));
  if (std::string identities = about_identities(cluster, made); !identities.empty()) {
    steps.push_back({std::move(identities)});
  }
  steps.push_back(
      {"Apply this file, and wait:",
       {"kubectl apply --server-side -f " + shell_word(file),
        fmt::format("kubectl -n {} wait openbaocluster {} --for=condition=Ready --timeout=10m",
                    where,
                    order.name)}});
  steps.push_back(login_step(cluster, order, made));
  for (const std::string& mount : mounts_of_this_kubernetes(cluster)) {
    steps.push_back({fmt::format(
        "If this is another Kubernetes, mount auth/{0} still lets in whoever can sign tokens of "
        "the "
        "former one. Write the new issuer or keys to auth/{0}/config, or disable the mount.",
        mount)});
  }
  steps.push_back({"See which snapshot came back, and what is left to do:",
                   {fmt::format("kubectl baokeeper status {} -n {}", order.name, where)}});
  return steps;
}

std::string steps_as_comment(const std::vector<KitStep>& steps) {
  constexpr std::size_t kIndent = 3;
  std::string plain;
  int number = 0;
  for (const KitStep& step : steps) {
    plain += paragraph(fmt::format("{}.", ++number), harmless(step.words), kIndent);
    for (const std::string& command : step.commands) {
      plain += "     " + printable(command) + "\n";
    }
  }
  std::string text;
  std::istringstream lines(plain);
  for (std::string line; std::getline(lines, line);) {
    text += "# " + line + "\n";
  }
  return text;
}

std::vector<std::string> kit_caveats(const api::Cluster& cluster, const api::KitOrder& order) {
  std::vector<std::string> caveats;
  if (const auto said = api::read_condition(cluster.status, api::condition::kRecoveryKitReady);
      said && (said->reason == "NoLoginAfterRecovery" || said->reason == "RootTokenUnusable")) {
    caveats.push_back(fmt::format(
        "Status has said {}, so this kit may let nobody in. Keep your earlier kit until condition "
        "RecoveryKitReady is True.",
        said->reason));
  }
  if (api::needs_earlier_kit(cluster)) {
    caveats.emplace_back(api::kKeepEarlierKit);
  }
  if (const auto peer = api::other_site(cluster)) {
    caveats.push_back(fmt::format(
        "The kit finds the snapshots of both sites if they have the same bucket and pathPrefix. "
        "While the other site, {0}, has its volumes, it may have newer data than any snapshot. "
        "Then do not apply this kit, but promote that site: kubectl baokeeper recover {0} -n {1}",
        peer->name,
        peer->namespace_));
  }
  if (api::other_site(cluster) && !cluster.self_init() && !has_root_token(cluster, order)) {
    caveats.emplace_back("This kit has no root token. Keep the other site's kit, too.");
  }
  std::vector<std::string> lacking;
  for (const api::KitSource& source : api::kit_sources(cluster)) {
    if (source.may_be_generated && !api::is_in_kit(cluster, order, source)) {
      lacking.push_back(source.text());
    }
  }
  if (!lacking.empty() && order.name != cluster.key.name) {
    caveats.push_back(fmt::format(
        "The kit lacks {}. Provide the like for {}, with certificates for its own DNS names.",
        fmt::join(lacking, ", "),
        order.name));
  } else if (!lacking.empty()) {
    caveats.push_back(fmt::format(
        "The kit lacks {}. Provide that again, or what generates it, such as a Certificate.",
        fmt::join(lacking, ", ")));
  }
  if (text_at(cluster.status, schema::kStatus.workload.recoveryLogin).empty()) {
    caveats.push_back(
        "The cluster has no recovery login, so a new operator will need an administrator's token; "
        "see " +
        manual_page("docs/operations/from-a-bucket.md") + ".");
  }
  const auto logins = api::kit_logins(cluster);
  if (!logins.empty() && !logins.front().follows && !has_root_token(cluster, order)) {
    caveats.push_back(fmt::format(
        "Mount auth/{} trusts only this Kubernetes cluster. In another one, you need a login that "
        "does not; see {}.",
        logins.front().mount,
        manual_page("docs/operations/login.md#the-administrator-of-the-samples")));
  }
  return caveats;
}

}  // namespace baokeeper::plugin
