// How the servers of a release that runs are reached: their addresses, a name that their
// certificate has, and its CA.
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
  for (const Node& entry : server_container(pod)["env"].items()) {
    if (is_among(entry["name"].text(), "BAO_CLUSTER_ADDR VAULT_CLUSTER_ADDR")) {
      address = entry["value"].text();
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

/// That member of each retry_join block that has it.
std::vector<Node> of_joins(const Draft& draft, std::string_view key) {
  std::vector<Node> found;
  for (const Node& storage : draft.config["storage"].labelled()) {
    for (const Node& join : storage["retry_join"].blocks()) {
      if (join[key]) {
        found.push_back(join[key]);
      }
    }
  }
  return found;
}

std::vector<std::string> joined_hosts(const Draft& draft) {
  std::vector<std::string> hosts;
  for (const Node& address : of_joins(draft, "leader_api_addr")) {
    const std::string text = address.text();
    hosts.emplace_back(split_url(text, ":/").authority);
  }
  return hosts;
}

std::string host_of_pod(const Draft& draft, const Node& pod) {
  std::string domain = "." + pod["spec.subdomain"].text(draft.full_name + "-internal") + "." +
                       draft.old_namespace + ".svc";
  // The servers join each other under this longer name, so it resolves and certificates have it.
  for (const std::string& joined : joined_hosts(draft)) {
    if (const auto at = joined.find(domain + "."); at != std::string::npos) {
      domain = has_placeholder(joined) ? domain : joined.substr(at);
      break;
    }
  }
  // A short name resolves only in the old namespace, and the move takes one that extends it.
  const std::string in_namespace = pod["metadata.name"].text() + domain;
  const std::string listed = raft_host(pod);
  return shown(in_namespace.starts_with(listed) ? in_namespace : listed);
}

/// The names under which the servers and their command line check the certificate.
std::vector<std::string> configured_names(const Draft& draft) {
  std::vector<std::string> names;
  for (const Node& name : of_joins(draft, "leader_tls_servername")) {
    names.push_back(name.text());
  }
  // A transit seal reads that variable too, and then it may name the other OpenBao.
  const bool ambiguous =
      text_at(draft.spec, kSpec.unseal.type) == "transit" && !draft.order.certificate;
  if (const Variable* variable = draft.variable("*_TLS_SERVER_NAME");
      variable != nullptr && !variable->in_secret && !ambiguous) {
    names.push_back(variable->node.text());
  }
  return names;
}

/// "" where the certificate has `hosts`, or where nothing names a better one.
std::string name_to_check(Draft& draft, const std::vector<std::string>& hosts) {
  const auto& chain = draft.order.certificate;
  const auto joined = joined_hosts(draft);
  std::vector<std::string> names = configured_names(draft);
  const auto is_known = [&](const std::string& host) {
    const auto domain = host.substr(std::min(host.find('.'), host.size()));
    return chain ? chain->covers(host)
                 : names.empty() && std::ranges::any_of(joined, [&](const std::string& one) {
                     return one.ends_with(domain);
                   });
  };
  if (std::ranges::all_of(hosts, is_known)) {
    return {};
  }
  if (!draft.made.certificate.secret.empty()) {  // so every pod shows the same certificate
    names.insert(names.end(), joined.begin(), joined.end());
  }
  if (chain) {
    for (const std::string& name : chain->names) {
      names.push_back(name.starts_with("*.") ? draft.made.old.pods.front() + name.substr(1) : name);
    }
    if (std::erase(names, "localhost") > 0) {  // it says least about who answers
      names.emplace_back("localhost");
    }
  }
  for (const std::string& name : names) {
    if (!has_placeholder(name) && !looks_secret(name) && (!chain || chain->covers(name)) &&
        name.find_first_of("$*_") == std::string::npos) {
      return name;
    }
  }
  draft.note(chain ? "The old servers' certificate has no name that a client could check. Issue "
                     "one with a subject alternative name before the move."
                   : "import could not read the old servers' certificate. If it lacks the hosts of "
                     "their addresses, the move's checks list the names that it has.");
  return {};
}

SecretSource old_ca(Draft& draft) {
  std::vector<SecretSource> sources;
  const auto add_file = [&](const Node& file) {
    sources.push_back(draft.file_source(file.text(), file));
  };
  std::ranges::for_each(of_joins(draft, "leader_ca_cert_file"), add_file);
  const SecretSource& own = draft.made.certificate;
  if (draft.order.ca_beside_certificate) {
    sources.push_back({own.secret, "ca.crt", own.place});
  }
  if (draft.order.certificate && draft.order.certificate->has_root) {
    sources.push_back(own);
  }
  if (const Variable* variable = draft.variable("*_CACERT")) {
    add_file(variable->node);
  }
  const auto found =
      std::ranges::find_if(sources, [](const SecretSource& one) { return !one.secret.empty(); });
  return found != sources.end() ? *found
                                : SecretSource{{}, {}, "the certificate of the old servers' CA"};
}

}  // namespace

Node server_container(const Node& pod) {
  Node found;
  for (const Node& container : pod["spec.containers"].items()) {
    if (!found || is_among(container["name"].text(), "openbao vault")) {
      found = container;
    }
  }
  return found;
}

void find_old_servers(Draft& draft) {
  OldServers& old = draft.made.old;
  old.shamir = draft.shamir;
  if (!draft.runs()) {
    return;
  }
  old.namespace_ = draft.old_namespace;
  old.stateful_set = draft.full_name;
  const bool tls = flag_at(draft.spec, kSpec.tls.enabled);
  std::vector<std::string> hosts;
  for (const auto& object : draft.order.pods) {
    const Node pod{&object, {}, {}};
    old.pods.push_back(pod["metadata.name"].text());
    hosts.push_back(host_of_pod(draft, pod));
    old.addresses.push_back((tls ? "https://" : "http://") + hosts.back() + ":" +
                            std::to_string(draft.old_port));
    if (pod["metadata.labels"][api::kSealedLabel].flag() ||
        pod["metadata.labels.vault-sealed"].flag() ||
        pod["status.phase"].text("Running") != "Running") {
      draft.note("Pod " + shown(old.pods.back()) +
                 " is sealed or does not run. The move waits until every old server is unsealed.");
    }
  }
  if (tls) {
    old.server_name = name_to_check(draft, hosts);
    old.ca = old_ca(draft);
  }
}

}  // namespace baokeeper::plugin::chart
