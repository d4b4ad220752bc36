// The variables and volumes that seal, listeners and settings have not used up.
#include "draft.hpp"

#include "baokeeper/base/text.hpp"
#include "baokeeper/base/url.hpp"

namespace baokeeper::plugin::chart {
namespace {

/// After BAO_ or VAULT_: what only the command line in the pod reads.
constexpr std::string_view kOfTheClient =
    "ADDR CACERT CAPATH CA_CERT CLIENT_CERT CLIENT_KEY SKIP_VERIFY TLS_SERVER_NAME TOKEN FORMAT "
    "NAMESPACE CLIENT_TIMEOUT CLI_NO_COLOR MAX_RETRIES";
/// After the same: what people set although no program reads it.
constexpr std::string_view kOfNobody =
    "TLSCERT TLSKEY TLS_CERT TLS_KEY TLS_CERT_FILE TLS_KEY_FILE DISABLE_MLOCK";
constexpr std::string_view kOfTheOperator =
    "CLUSTER_ADDR REDIRECT_ADDR RAFT_NODE_ID RAFT_PATH K8S_NAMESPACE K8S_POD_NAME "
    "CLUSTER_INTERFACE";
constexpr std::string_view kHarmlessVariables =
    "TZ LANG LC_ALL GOMEMLIMIT GOMAXPROCS GOGC GODEBUG AWS_REGION AWS_DEFAULT_REGION AWS_ROLE_ARN "
    "AWS_STS_REGIONAL_ENDPOINTS GOOGLE_PROJECT GOOGLE_REGION AZURE_TENANT_ID AZURE_CLIENT_ID";

std::string_view without_product(std::string_view name) {
  return name.starts_with("BAO_") || name.starts_with("VAULT_") ? name.substr(name.find('_') + 1)
                                                                : "";
}

/// Makes the CA certificates at `file` trusted. Whether they are in a Secret or a ConfigMap.
bool trust_file(Draft& draft, std::string_view file, const Node& from) {
  const Mount* mount = draft.mount_of(file);
  if (mount == nullptr) {
    return false;
  }
  const bool secret = mount->volume.contains("secret");
  const Object& source = kube::object_at(mount->volume, {secret ? "secret" : "configMap"});
  std::vector<std::string> keys{mount->key_of(file)};
  if (keys.front().empty()) {  // the whole directory
    keys.clear();
    for (const auto& item : kube::array_at(source, {"items"})) {
      keys.push_back(Node{&item, {}, {}}["key"].text());
    }
  }
  if (source.empty()) {
    return false;
  }
  for (const std::string& key : keys.empty() ? std::vector{std::string(kFillIn)} : keys) {
    const Object reference{{"name", kube::text_at(source, {secret ? "secretName" : "name"})},
                           {"key", key}};
    const Object bundle{{secret ? "secretKeyRef" : "configMapKeyRef", reference}};
    if (std::ranges::count(array_at(draft.spec, kSpec.trust.caBundles), json::value(bundle)) == 0) {
      draft.append(kSpec.trust.caBundles, bundle, from);
    }
  }
  draft.ledger.carried(from);
  draft.ledger.carried(mount->node);
  return true;
}

bool carry_special_variable(Draft& draft, const Variable& variable) {
  const std::string_view own = without_product(variable.name);
  const Node& node = variable.node;
  const std::string text = node.text();
  if (is_among(own, kOfTheClient) || is_among(own, kOfNobody)) {
    draft.ledger.no_effect(
        node,
        is_among(own, kOfNobody)
            ? "The server does not read it."
            : "It is for the command line in the pod. kubectl baokeeper exec sets address and CA.");
    if (const Mount* mount = draft.mount_of(text)) {
      draft.ledger.otherwise(mount->node,
                             "The operator issues the certificates among the servers.");
    }
  } else if (is_among(own, kOfTheOperator) ||
             is_among(variable.name, "HOSTNAME POD_IP HOST_IP API_ADDR RAFT_ADDR")) {
    draft.ledger.otherwise(node, "The operator sets the addresses among the servers.");
  } else if (is_among(variable.name, "SKIP_CHOWN SKIP_SETCAP HOME")) {
    draft.ledger.no_effect(node,
                           "It is for the image's start script, which the operator does not run.");
  } else if (is_among(own, "LICENSE LICENSE_PATH")) {
    draft.ledger.lost(node, "OpenBao has neither a license nor the features of Vault Enterprise.");
  } else if (is_among(variable.name, "SSL_CERT_FILE SSL_CERT_DIR")) {
    for (const std::string& path : split_at(text, ':')) {
      if (!trust_file(draft, path, node) &&
          (draft.mount_of(path) != nullptr || !path.starts_with("/etc/ssl/certs"))) {
        draft.ledger.lost(
            node, "spec.trust.caBundles takes certificates from Secrets and ConfigMaps only.");
      }
    }
    draft.ledger.carried(node);
  } else if (variable.name == "HTTPS_PROXY" && !variable.in_secret) {
    draft.carry(kSpec.network.httpsProxy, node);
  } else if (variable.name == "NO_PROXY" && !variable.in_secret) {
    draft.carry(kSpec.network.noProxy, node);
  } else if (variable.name == "HTTP_PROXY" && draft.variable("HTTPS_PROXY") != nullptr) {
    draft.ledger.otherwise(node, "The servers use spec.network.httpsProxy.");
  } else if (is_among(variable.name, "AWS_ROLE_ARN AWS_WEB_IDENTITY_TOKEN_FILE") &&
             object_at(draft.spec, kSpec.serviceAccount.annotations)
                 .contains("eks.amazonaws.com/role-arn")) {
    draft.ledger.otherwise(node, "EKS sets it from the annotation of the ServiceAccount.");
  } else {
    return false;
  }
  return true;
}

/// Such as https://$(KUBERNETES_SERVICE_HOST):443. The new pods do not have the chart's HOST_IP.
bool is_made_of_variables(std::string_view text) {
  std::string rest;
  for (Cursor in{text}; rest += in.until("$"), in.take("$("); in.take(")")) {
    in.until(")");
  }
  const auto plain = rest.substr(split_url(rest).scheme.size());
  return has_text(text, "$(") && !has_text(text, "$(HOST_IP)") && rest.size() < 16 &&
         std::ranges::count(text, '$') == std::ranges::count(text, '(') &&
         (plain == rest || rest.starts_with("http")) &&
         plain.find_first_not_of(":/0123456789") == std::string::npos;
}

/// Any variable may hold a secret, whatever its name. So only these values are printed.
bool is_printable(Draft& draft, const Variable& variable) {
  const std::string text = variable.node.text();
  const bool is_tuning = !without_product(variable.name).empty() && text.size() <= 12;
  return !looks_secret(text) &&
         (is_among(variable.name, kHarmlessVariables) || is_among(lower(text), "true false") ||
          draft.mount_of(text) != nullptr || is_made_of_variables(text) ||
          (is_tuning && !names_secret(variable.name)));
}

Object from_secret(const std::string& name, const std::string& secret, const std::string& key) {
  return {{"name", name},
          {"valueFrom", Object{{"secretKeyRef", Object{{"name", secret}, {"key", key}}}}}};
}

bool is_below(std::string_view path, std::string_view directories) {
  return std::ranges::any_of(split_at(directories, ' '), [path](const std::string& directory) {
    return path == directory || path.starts_with(directory + "/");
  });
}

/// The server trusts what is there for OIDC, LDAP and databases, whatever else names the file.
void trust_system_store(Draft& draft, const Mount& mount) {
  constexpr std::string_view kDirectories = "/etc/ssl/certs /etc/pki/tls/certs";
  constexpr std::string_view kBundles =
      "/etc/ssl/cert.pem /etc/ssl/ca-bundle.pem /etc/pki/tls/cacert.pem "
      "/etc/pki/ca-trust/extracted/pem /etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem";
  const bool is_file_in_it = !mount.sub_path.empty() &&
                             is_among(mount.path.substr(0, mount.path.rfind('/')), kDirectories);
  if (!is_file_in_it && !is_among(mount.path, kDirectories) && !is_among(mount.path, kBundles)) {
    return;
  }
  const SecretSource& served = draft.made.certificate;
  std::string file = mount.path;
  if (!served.secret.empty() &&
      served.secret == kube::text_at(mount.volume, {"secret", "secretName"})) {
    // Of the servers' own Secret only the CA is one to trust.
    file += mount.sub_path.empty() ? "/ca.crt" : "";
    if (mount.key_of(file) == served.key || mount.key_of(file).ends_with("key")) {
      return;
    }
  }
  if (!trust_file(draft, file, mount.node)) {
    draft.ledger.lost(mount.node,
                      "spec.trust.caBundles takes certificates from Secrets and ConfigMaps only.");
  }
}

/// For a mount that nothing in the manifest names. Whether that has settled it.
bool judge_by_place(Draft& draft, const Mount& mount) {
  if (is_below(mount.path, "/etc/ssl /etc/pki /usr/local/share/ca-certificates") &&
      trust_file(draft, mount.path, mount.node)) {
    return true;
  }
  if (mount.volume.contains("emptyDir") &&
      is_below(mount.path, "/tmp /home /vault/logs /openbao/logs /vault/file /openbao/file")) {
    draft.ledger.otherwise(mount.node,
                           "The operator provides the directories that the server writes to.");
    return true;
  }
  if (is_below(mount.path,
               "/etc/ssl /etc/pki /etc/hosts /etc/resolv.conf /etc/localtime /etc/krb5.conf /usr "
               "/bin /lib "
               "/var/run/secrets /home /vault/config /openbao/config")) {
    draft.ledger.lost(mount.node,
                      "It works only at this path, and spec.volumes are mounted below /mnt.");
    return true;
  }
  return false;
}

}  // namespace

void carry_variables(Draft& draft) {
  for (const Variable& variable : draft.variables) {
    const Node& node = variable.node;
    if (draft.ledger.is_marked(node) || carry_special_variable(draft, variable)) {
      continue;
    }
    if (variable.in_secret) {
      const SecretSource source = variable.source();
      draft.append(kSpec.env, from_secret(variable.name, source.secret, source.key), node);
    } else if (is_printable(draft, variable)) {
      draft.append(kSpec.env,
                   Object{{"name", variable.name}, {"value", draft.relocated(node.text())}},
                   node);
    } else if (has_text(node.text(), "$(")) {
      draft.ledger.lost(
          node, "It refers to other variables and may hold a secret. Add it to spec.env yourself.");
    } else {
      draft.append(kSpec.env, from_secret(variable.name, draft.name + "-env", variable.name), node);
    }
  }
}

void ask_for_variables(Draft& draft) {
  SecretKeys keys;
  const auto& entries = array_at(draft.spec, kSpec.env);
  for (std::size_t index = 0; index < entries.size(); ++index) {
    const Node entry{&entries[index], {}, {}};
    if (entry["valueFrom.secretKeyRef.name"].text() == draft.name + "-env") {
      const Node& from = draft.item_origins[path_of(kSpec.env)][index];
      keys.emplace_back(entry["name"].text(), SecretSource{{}, {}, "the value of " + from.path});
    }
  }
  if (!keys.empty()) {
    draft.ask_for_secret(draft.name + "-env", keys, "the variables that might be secret");
  }
}

void carry_volumes(Draft& draft) {
  std::vector<std::string> carried;
  for (const Mount& mount : draft.mounts) {
    if (draft.ledger.is_marked(mount.node) || mount.needed) {
      trust_system_store(draft, mount);
    }
    if (!mount.needed && (draft.ledger.is_marked(mount.node) || judge_by_place(draft, mount))) {
      continue;
    }
    draft.ledger.carried(mount.node);
    if (std::ranges::count(carried, mount.name()) == 0) {
      carried.push_back(mount.name());
      draft.append(kSpec.volumes, mount.volume, mount.volume_node);
    }
    if (!mount.needed && !mount.volume.contains("hostPath")) {
      draft.note("Volume " + shown(mount.name()) + " moves from " + shown(mount.path) +
                 " to /mnt/" + shown(mount.name()) + ". Change whatever names the old path.");
    }
  }
  for (const Mount& mount : draft.mounts) {
    draft.ledger.carried(mount.volume_node);  // its mount has the row
  }
  for (const Node& volume : draft.server["volumes"].items()) {
    draft.ledger.no_effect(volume, "The server's container does not mount it.");
  }
}

}  // namespace baokeeper::plugin::chart
