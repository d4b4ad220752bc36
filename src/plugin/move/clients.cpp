// What is left to do after a move: the clients' new address, what still leads to the old release,
// and how to remove that release. It only reads.
#include "../commands/change.hpp"
#include "../kubectl/api_group.hpp"
#include "move.hpp"
#include "printed_commands.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/kube/resource.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving {
namespace {

using chart::Node;

/// With a limit, kubectl's complaints about kinds that do not exist here stay off the terminal.
constexpr std::chrono::seconds kListLimit{60};

/// The objects in the old namespace that the page speaks of.
struct Remains {
  json::array objects;
  std::vector<std::string> unread;  // kinds

  std::vector<Node> of(std::string_view kinds) const {
    std::vector<Node> found;
    for (const auto& object : objects) {
      if (const Node one{&object, {}, {}}; chart::is_among(one["kind"].text(), kinds)) {
        found.push_back(one);
      }
    }
    return found;
  }
};

Remains read_remains(const Move& move) {
  const auto kinds = chart::split_at(
      "services ingresses deployments daemonsets statefulsets cronjobs persistentvolumeclaims "
      "secrets configmaps serviceaccounts "
      "httproutes.gateway.networking.k8s.io tlsroutes.gateway.networking.k8s.io "
      "routes.route.openshift.io",
      ' ');
  std::vector<Call> calls;
  calls.reserve(kinds.size());
  for (const std::string& kind : kinds) {
    calls.push_back(
        {{"get", kind, "--namespace=" + move.old.namespace_, "--output=json"}, {}, kListLimit});
  }
  Remains remains;
  auto kind = kinds.begin();
  for (const Answer& answer : move.world.kubectl.run(calls)) {
    const json::value list = kube::parse_or_null(answer.ok() ? answer.out : "");
    for (const Node& item : Node{&list, {}, {}}["items"].items()) {
      remains.objects.push_back(*item.value);
    }
    if (!answer.ok() && !chart::has_text(answer.err, "doesn't have a resource type")) {
      remains.unread.push_back(kind->substr(0, kind->find('.')));
    }
    ++kind;
  }
  return remains;
}

std::string page_item(const std::string& words, const std::vector<std::string>& commands = {}) {
  std::string text = paragraph("  -", printable(words), 4);
  for (const std::string& command : commands) {
    text += "      " + printable(command) + "\n";
  }
  return text;
}

std::string page_part(std::string_view heading, const std::string& items) {
  return items.empty() ? "" : "\n" + std::string(heading) + "\n" + items;
}

std::string leader_address(const Move& move, const api::Cluster& cluster) {
  return (cluster.tls_enabled() ? "https://" : "http://") + api::active_service_name(cluster) +
         "." + move.namespace_ + ".svc:" + std::to_string(api::kApiPort);
}

std::string new_addresses(const Move& move, const api::Cluster& cluster) {
  std::string text = page_item("The new address is " + leader_address(move, cluster) +
                               ". Tokens, logins and paths stay as they are.");
  if (cluster.tls_enabled()) {
    text += page_item(
        "Its certificate is of another CA, which is in ConfigMap " + move.name + "-connection:",
        {"kubectl get configmap " + move.name + "-connection" + flags_for(move, move.namespace_) +
         " -o jsonpath='{.data.ca\\.crt}'"});
  }
  if (cluster.public_service_wanted()) {
    const std::string secret = api::public_secret_name(cluster);
    text += page_item("Service " + api::public_service_name(cluster) + " serves on port " +
                      std::to_string(api::service_port(cluster)) +
                      (secret.empty() ? "." : ", with the certificate in Secret " + secret + "."));
  }
  if (move.old.vault) {
    text += page_item(
        "New tokens begin with s. instead of hvs., and batch tokens with b. instead "
        "of hvb. Change programs that test the prefix.");
  }
  return text;
}

/// After a migration of file storage, move.old describes the interim server.
std::string_view release_set(const Move& move) {
  const auto before = kube::text_at(move.progress, {"files", "statefulSet"});
  return before.empty() ? std::string_view(move.old.stateful_set) : before;
}

bool is_of_release(const Move& move, const Node& object) {
  return object["metadata.labels"].member("app.kubernetes.io/instance").text() == move.release;
}

/// The chart's injector and CSI provider.
std::vector<Node> companions(const Move& move, const Remains& remains) {
  auto found = remains.of("Deployment DaemonSet");
  std::erase_if(found, [&move](const Node& one) {
    const std::string name = one["metadata.name"].text();
    return !is_of_release(move, one) ||
           !(name.ends_with("-agent-injector") || name.ends_with("-csi-provider"));
  });
  return found;
}

/// Whether one of `services` is named anywhere below `node`, as routes name their backends.
bool names_service(const Node& node, const std::vector<std::string>& services) {
  return (node.name == "name" && std::ranges::count(services, node.text()) > 0) ||
         std::ranges::any_of(node.is_map() ? node.members() : node.items(), [&](const Node& child) {
           return child.name != "parentRefs" && names_service(child, services);
         });
}

std::string old_entrances(const Move& move, const Remains& remains) {
  const auto sets = remains.of("StatefulSet");
  const auto set = std::ranges::find_if(
      sets, [&move](const Node& one) { return one["metadata.name"].text() == release_set(move); });
  const Node labels = set == sets.end() ? Node() : (*set)["spec.template.metadata.labels"];
  std::vector<std::string> services;
  std::string list;
  for (const Node& service : remains.of("Service")) {
    const auto selector = service["spec.selector"].members();
    // The servers set labels such as openbao-active on their pods themselves.
    if (!selector.empty() && std::ranges::all_of(selector, [&labels](const Node& label) {
          return labels.member(label.name).text() == label.text() ||
                 chart::is_among(label.name, "openbao-active vault-active");
        })) {
      services.push_back(service["metadata.name"].text());
      const std::string type = service["spec.type"].text("ClusterIP");
      list += (list.empty() ? "" : ", ") + services.back() +
              (type == "ClusterIP" ? "" : " (" + type + ")");
    }
  }
  std::string text = list.empty() ? "" : page_item("Services " + list + ".");
  for (const Node& route : remains.of("Ingress HTTPRoute TLSRoute Route")) {
    if (names_service(route["spec"], services)) {
      text += page_item(route["kind"].text() + " " + route["metadata.name"].text() + ".");
    }
  }
  for (const Node& one : companions(move, remains)) {
    text += page_item(one["kind"].text() + " " + one["metadata.name"].text() +
                      ", and the pods that it has given the old address. Restart those once it has "
                      "the new one.");
  }
  for (const Node& job : remains.of("CronJob")) {
    text +=
        is_of_release(move, job) ? page_item("CronJob " + job["metadata.name"].text() + ".") : "";
  }
  for (const std::string& kind : remains.unread) {
    text += page_item("Unknown: the " + kind + " in namespace " + move.old.namespace_ +
                      " could not be read.");
  }
  return text;
}

bool names_object(const Node& node, const std::string& name) {
  return node.text() == name ||
         std::ranges::any_of(node.is_map() ? node.members() : node.items(),
                             [&name](const Node& child) { return names_object(child, name); });
}

/// Those that go with the release, although the new cluster needs them.
std::string shared_objects(const Move& move, const Remains& remains) {
  const json::value spec = kube::object_at(move.manifest, {"spec"});
  std::string text;
  for (const Node& one : remains.of("Secret ConfigMap ServiceAccount")) {
    const std::string name = one["metadata.name"].text();
    const Node notes = one["metadata.annotations"];
    if (move.namespace_ != move.old.namespace_ || !names_object({&spec, {}, {}}, name) ||
        notes.member("helm.sh/resource-policy").text() == "keep") {
      continue;
    }
    const std::string needs = "The new cluster needs " + one["kind"].text() + " " + name;
    if (notes.member("meta.helm.sh/release-name").text() == move.release ||
        is_of_release(move, one)) {
      text +=
          page_item(needs +
                    ", which is part of the release. Without it no new server can start. Give it "
                    "the annotation helm.sh/resource-policy: keep in the values and upgrade the "
                    "release, before you remove that.");
    } else if (one["metadata.ownerReferences"] ||
               notes.member("cert-manager.io/certificate-name")) {
      text += page_item(needs +
                        ", which another object keeps up to date. If that is part of the "
                        "release, take it out of the release first.");
    }
  }
  return text;
}

std::string release_removal(const Move& move, const Remains& remains, const std::string& address) {
  Object set;
  for (const Node& one : remains.of("StatefulSet")) {
    set = one["metadata.name"].text() == release_set(move) ? one.value->get_object() : set;
  }
  const std::string flags = flags_for(move, move.old.namespace_);
  std::string text = shared_objects(move, remains);
  for (const Node& claim : remains.of("PersistentVolumeClaim")) {
    const Node notes = claim["metadata.annotations"];
    if (notes.member("meta.helm.sh/release-name").text() == move.release &&
        notes.member("helm.sh/resource-policy").text() != "keep") {
      const std::string name = claim["metadata.name"].text();
      text += page_item("PVC " + name +
                        " is part of the release, and Helm would delete it. Give it the annotation "
                        "helm.sh/resource-policy: keep in the values first.");
    }
  }
  const bool of_vault = kube::label_of(kube::object_at(set, {"spec", "template"}), "helm.sh/chart")
                            .starts_with("vault");
  const std::string setting =
      std::string("global.external") + (of_vault ? "Vault" : "Bao") + "Addr=" + address;
  const bool keeps = !companions(move, remains).empty();
  const std::string keeper = keeper_of(set);
  if (kube::annotation_of(set, "meta.helm.sh/release-name").empty() || keeper != "Helm") {
    const bool in_git = !keeper.empty() && keeper != "Helm";
    return text +
           page_item(
               (keeps ? "Set " + setting + " in the values of release " + move.release +
                            ", which removes its servers and keeps its injector or CSI provider."
                      : "Remove release " + move.release + " in the way that it was installed.") +
               (in_git ? " Do that in Git, and only then let " + keeper +
                             " sync again: before, it would start the old servers."
                       : "") +
               " The servers' volumes stay.");
  }
  std::string helm_flags = flags;
  if (const auto at = helm_flags.find(" --context"); at != std::string::npos) {
    helm_flags.insert(at + 3, "kube-");
  }
  if (keeps) {
    text += page_item(
        "If pods use the injector or the CSI provider, keep the release without its servers. CHART "
        "and VERSION are those that it was installed from:",
        {"helm upgrade " + move.release + " CHART --version VERSION" + helm_flags +
         " --reuse-values --set " + setting});
  }
  return text +
         page_item(std::string(keeps ? "Otherwise remove" : "Remove") +
                       " the release with all that it has installed. The servers' volumes stay:",
                   {"helm uninstall " + move.release + helm_flags});
}

/// People who come from Shamir keys believe that those still open the data.
std::string seal_key_item(const Move& move, const api::Cluster& cluster) {
  if (!api::has_static_seal(cluster)) {
    return {};
  }
  const std::string secret = api::unseal_key_name(cluster);
  return page_item(
      "Only the key in Secret " + secret +
          " opens the new volumes and their snapshots; your unseal keys do not. Keep a "
          "copy outside Kubernetes:",
      {"(umask 077; kubectl get secret " + secret + flags_for(move, move.namespace_) +
       " -o yaml > " + secret + ".yaml)"});
}

}  // namespace

void hold_back_entrances(Move& move) {
  Object& fields = kube::make_at(move.manifest, {"spec"});
  const auto hold =
      [&move](Object& from, std::string_view key, std::initializer_list<std::string_view> into) {
        if (const auto* value = from.if_contains(key)) {
          kube::make_at(move.progress, into)[key] = *value;
          from.stable_erase(key);
        }
      };
  hold(fields, "ingress", {"entrances"});
  hold(fields, "gateway", {"entrances"});
  if (kube::object_at(fields, {"service"}).empty()) {
    return;
  }
  Object& service = kube::make_at(fields, {"service"});
  hold(service, "nodePort", {"entrances", "service"});
  hold(service, "loadBalancerIP", {"entrances", "service"});
  for (const auto& note : Object(kube::object_at(service, {"annotations"}))) {
    const std::string key = lower(note.key());
    // They claim a DNS name or a fixed address.
    if (std::ranges::any_of(chart::split_at("hostname ip ips ipv4 ipv6 ipv4-addresses "
                                            "eip-allocations pip-name load-balancer-name",
                                            ' '),
                            [&key](const std::string& end) {
                              return key.ends_with("/" + end) || key.ends_with("-" + end) ||
                                     key.ends_with("balancer" + end);
                            })) {
      hold(kube::make_at(service, {"annotations"}),
           note.key(),
           {"entrances", "service", "annotations"});
    }
  }
}

std::string client_page(const Move& move) {
  api::Cluster cluster;
  cluster.key.namespace_ = move.namespace_;
  cluster.key.name = move.name;
  cluster.spec = kube::object_at(move.manifest, {"spec"});
  std::string page = page_part("WHAT CLIENTS MUST CHANGE", new_addresses(move, cluster));
  std::string last;
  if (move.old.stateful_set.empty()) {
    last = page_item(
        "Keep the old servers from starting again: they would revoke leases and rotate passwords "
        "that the new cluster owns now. Keep their data as the way back.");
  } else {
    const Remains remains = read_remains(move);
    page += page_part("WHAT STILL POINTS AT THE OLD RELEASE", old_entrances(move, remains));
    last = page_item(
        "Until then the scheduling gate openbao.org/moved keeps the old pods from starting, also "
        "after a helm upgrade. Leave it: they would revoke leases and rotate passwords that the "
        "new cluster owns now. Removing the release ends the way back with --back.");
    last += release_removal(move, remains, leader_address(move, cluster));
  }
  last += page_item(
      "Delete the record of the move, which --back needs:",
      {"kubectl delete configmap " + record_name(move) + flags_for(move, move.old.namespace_)});
  if (const Object& held = kube::object_at(move.progress, {"entrances"}); !held.empty()) {
    last += page_item(
        "A host name, node port or load balancer address can lead to only one installation, so the "
        "new cluster has none of the release's yet. Once the release has given them up:",
        {patch_command(
            move, full_name(kube::kOpenBaoClusters) + " " + move.name, move.namespace_, held)});
  }
  if (move.old.shamir) {
    page += page_part(
        "KEYS",
        seal_key_item(move, cluster) +
            page_item(
                "The unseal keys are recovery keys now. They have passed through Kubernetes, so "
                "rotate them. Keep the old ones for as long as the old volumes:",
                {"bao operator rotate-keys -target=recovery -init -key-shares=5 -key-threshold=3",
                 "bao operator rotate-keys -target=recovery    # with each old key, until there "
                 "are enough"}));
  }
  return page + page_part("WHEN YOU ARE CONTENT", last);
}

}  // namespace baokeeper::plugin::moving
