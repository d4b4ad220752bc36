// spec.moveFrom, from the pods that run, and the Secrets that a move needs.
#include "draft.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/url.hpp"

namespace baokeeper::plugin::chart {
namespace {

/// The host of the pod's cluster address, under which Raft lists it; "" where it has none.
std::string raft_host(const Node& pod) {
  const std::string name = pod["metadata.name"].text();
  std::string address;
  for (const Node& container : pod["spec.containers"].items()) {
    for (const Node& entry : container["env"].items()) {
      if (is_among(entry["name"].text(), "BAO_CLUSTER_ADDR VAULT_CLUSTER_ADDR") &&
          is_among(container["name"].text(), "openbao vault")) {
        address = entry["value"].text();
      }
    }
  }
  std::string host;
  Cursor in{split_url(address).rest};
  while (host += in.until("$:/"), in.take("$(")) {
    const auto variable = in.until(")");
    in.take(")");
    host += variable == "POD_IP"              ? pod["status.podIP"].text(kFillIn)
            : variable.ends_with("NAMESPACE") ? pod["metadata.namespace"].text()
            : variable == "HOSTNAME" || variable.ends_with("POD_NAME") ? name
                                                                       : std::string(kFillIn);
  }
  return host;
}

std::string address_of(const Draft& draft, const Node& pod) {
  const std::string in_namespace = pod["metadata.name"].text() + "." +
                                   pod["spec.subdomain"].text(draft.full_name + "-internal") + "." +
                                   draft.old_namespace + ".svc";
  // A short name resolves only in the old namespace, and the move takes one that extends it.
  const std::string listed = raft_host(pod);
  const std::string host = in_namespace.starts_with(listed) ? in_namespace : listed;
  return (flag_at(draft.spec, kSpec.tls.enabled) ? "https://" : "http://") + shown(host) + ":" +
         std::to_string(api::kApiPort);
}

SecretSource old_ca(Draft& draft) {
  std::vector<Node> files;
  for (const Node& storage : draft.config["storage"].labelled()) {
    for (const Node& join : storage["retry_join"].blocks()) {
      files.push_back(join["leader_ca_cert_file"]);
    }
  }
  if (const Variable* variable = draft.variable("*_CACERT")) {
    files.push_back(variable->node);
  }
  for (const Node& file : files) {
    if (SecretSource source = draft.file_source(file.text(), file); !source.secret.empty()) {
      return source;
    }
  }
  return {{}, {}, "the certificate of that CA"};
}

}  // namespace

void carry_move(Draft& draft) {
  if (!draft.made.immovable.empty()) {
    return;
  }
  if (!draft.runs()) {
    draft.note(
        "There is no spec.moveFrom, so this cluster starts empty. To keep the data of a "
        "running release, name it: kubectl baokeeper import RELEASE");
    return;
  }
  const auto& field = kSpec.moveFrom;
  json::array addresses;
  for (const auto& object : draft.order.pods) {
    const Node pod{&object, {}, {}};
    addresses.emplace_back(address_of(draft, pod));
    if (pod["metadata.labels"][api::kSealedLabel].flag() ||
        pod["status.phase"].text("Running") != "Running") {
      draft.note("Pod " + shown(pod["metadata.name"].text()) +
                 " is sealed or does not run. The move waits until every old server is unsealed.");
    }
  }
  if (std::ssize(addresses) != number_at(draft.spec, kSpec.replicas)) {
    draft.note("The release has " + std::to_string(addresses.size()) +
               " pods, which is not its number of "
               "replicas. spec.moveFrom.addresses must name every server in bao operator raft "
               "list-peers.");
  }
  draft.set(field.addresses, std::move(addresses));
  const std::string create = "kubectl create secret generic ";
  if (flag_at(draft.spec, kSpec.tls.enabled)) {
    draft.set(field.caSecretRef.name, "old-ca");
    draft.ask_for_secret(
        "old-ca", {{"ca.crt", old_ca(draft)}}, "the CA that signed the old servers' certificates");
  }
  draft.set(field.tokenSecretRef.name, "old-token");
  draft.made.steps.push_back(
      {"Create Secret old-token with a token of an administrator of the old servers.",
       create + "old-token" + draft.namespace_flag() + " --from-literal=token=TOKEN"});
  if (draft.shamir) {
    draft.set(field.unsealKeysSecretRef.name, "old-keys");
    draft.made.steps.push_back(
        {"Create Secret old-keys with as many unseal keys as it takes to unseal a server.",
         create + "old-keys" + draft.namespace_flag() +
             " --from-literal=one=KEY --from-literal=two=KEY --from-literal=three=KEY"});
  }
  draft.note("Clients use Service " + draft.name + "-active or " + draft.name +
             "-public afterwards.");
}

void ask_for_copies(Draft& draft) {
  if (!draft.changes_namespace()) {
    return;
  }
  std::vector<std::string> names;
  const std::function<void(const Node&)> collect = [&](const Node& node) {
    const bool names_object =
        node.path.ends_with("ecretName") || node.path.ends_with("claimName") ||
        node.path.ends_with("KeyRef.name") || node.path.ends_with("configMap.name") ||
        node.path.ends_with("ecret.name") ||
        (node.path.starts_with("imagePullSecrets") && node.name == "name");
    if (names_object && !node.text().starts_with(draft.name + "-") &&
        std::ranges::count(names, node.text()) == 0) {
      names.push_back(node.text());
    }
    for (const Node& child : node.is_map() ? node.members() : node.items()) {
      collect(child);
    }
  };
  const json::value made = draft.spec;
  collect({&made, {}, {}});
  std::string list;
  for (const std::string& name : names) {
    list += (list.empty() ? "" : ", ") + name;
  }
  if (!list.empty()) {
    draft.made.steps.push_back({"Provide these Secrets, ConfigMaps or PVCs in namespace " +
                                    draft.namespace_ + ", too: " + list + ".",
                                {}});
  }
}

}  // namespace baokeeper::plugin::chart
