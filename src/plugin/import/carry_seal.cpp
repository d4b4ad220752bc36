// The seal, from its block and from the variables that win over it. Credentials never enter the
// manifest: it names a Secret, and a step says how to fill that.
#include "seal_value.hpp"

#include "baokeeper/api/seal.hpp"

namespace baokeeper::plugin::chart {
namespace {

/// What the seals for AWS, Azure, Google and transit read besides the keys that have a field. They
/// ignore any other key. Source: go-kms-wrapping, wrappers/*/options.go.
constexpr std::string_view kSealKeysWithoutField =
    "role_arn role_session_name web_identity_token_file shared_creds_filename shared_creds_profile "
    "cert_bytes cert_password cert_path managed_id_kind resource_id credentials_json "
    "credentials_scopes credentials_type user_agent key_id_prefix tls_ca_path tls_ca_cert_bytes "
    "tls_client_cert_bytes tls_client_key_bytes key_not_required (placeholder)";

/// Keys whose value is the path of a file.
constexpr std::string_view kSealFiles =
    "credentials tls_ca_cert tls_client_cert tls_client_key ca_cert client_cert client_key";

SecretSource source_of(const SealValue& value) {
  return value.hidden.value_or(SecretSource{{}, {}, "the value of " + value.node.path});
}

/// For a value that is no secret, but which the values keep in one.
void leave_open(Draft& draft, const std::string& path, const SealValue& value) {
  const json::value& mark = draft.adopted.emplace_back(kFillIn);
  draft.carry(path, Node{&mark, value.node.path, {}});
  draft.note("spec." + path +
             (value.hidden
                  ? " is in " + shown(value.hidden->place) + ", which import does not read."
                  : " is required, and the values do not have it."));
}

void carry_static(Draft& draft, const Node& block) {
  const auto& seal = kSpec.unseal.static_;
  draft.set(kSpec.unseal.type, "static");
  draft.set(kSpec.unseal.credentialsSecretRef.name, "old-key");
  const SealValue key = seal_value(draft, block, "current_key");
  draft.ask_for_secret("old-key", {{"key", source_of(key)}}, "the key of the static seal");
  const auto carry_id = [&](std::string_view name, const schema::Field& field) {
    const SealValue id = seal_value(draft, block, name);
    if (id.hidden || !draft.carry(field, id.node)) {
      leave_open(draft, path_of(field), id);
    }
  };
  carry_id("current_key_id", seal.currentKeyID);
  if (const SealValue previous = seal_value(draft, block, "previous_key"); previous.node) {
    draft.set(seal.previousKeySecretRef.name, "old-previous-key");
    draft.ask_for_secret("old-previous-key", {{"key", source_of(previous)}}, "its previous key");
    carry_id("previous_key_id", seal.previousKeyID);
  }
}

/// A Secret that has the right keys already is used as it is.
void name_credentials(Draft& draft, const SecretKeys& keys) {
  if (keys.empty()) {
    return;
  }
  const std::string first = keys.front().second.secret;
  const bool fits = std::ranges::all_of(keys, [&](const auto& one) {
    return one.second.secret == first && !one.second.in_config_map() && one.second.key == one.first;
  });
  // The operator refuses names like those of its own Secrets.
  if (fits && !draft.changes_namespace() && !looks_secret(first) &&
      !has_text(first, "-unseal-key") && !first.ends_with("-token") &&
      !first.ends_with("-seal-credentials")) {
    draft.set(kSpec.unseal.credentialsSecretRef.name, json::value(first));
    return;
  }
  draft.set(kSpec.unseal.credentialsSecretRef.name, json::value(draft.name + "-seal"));
  draft.ask_for_secret(draft.name + "-seal", keys, "the credentials of the seal");
}

void carry_setting(Draft& draft,
                   const Node& block,
                   const api::SealKind& kind,
                   const api::SealSetting& setting,
                   SecretKeys& keys) {
  const bool secret = setting.kind == api::SealSetting::Secret;
  const auto credential = std::ranges::find_if(kind.credentials, [&](const auto& one) {
    return secret ? one.key == setting.key : one.target == setting.key;
  });
  const bool is_credential = credential != kind.credentials.end();
  const std::string key(secret ? credential->target : setting.key);
  const std::string path = "unseal." + path_of(kind.block) + "." + path_of(setting.field);
  const SealValue value = seal_value(draft, block, key);
  const std::string text = value.node.text();
  if (!value.node && kind.type == "transit" && secret) {
    keys.emplace_back("token", SecretSource{{}, {}, "a token of the other OpenBao"});
  } else if (!value.node && !value.otherwise.empty() && value.otherwise != kFillIn) {
    draft.carry(path, Node{&draft.adopted.emplace_back(value.otherwise), path, {}});
  } else if (value.node && is_among(key, kSealFiles)) {
    const std::string name = is_credential ? std::string(credential->key) : key;
    keys.emplace_back(
        name, text.starts_with('/') ? draft.file_source(text, value.node) : source_of(value));
    if (!is_credential) {
      const std::string file = std::string(api::kSealCredentials) + "/" + name;
      draft.carry(path, Node{&draft.adopted.emplace_back(file), value.node.path, {}});
    }
  } else if (value.node && is_credential && (secret || value.hidden)) {
    keys.emplace_back(credential->key, source_of(value));
  } else if (value.hidden || (!value.node && !value.otherwise.empty())) {
    leave_open(draft, path, value);
  } else if (key == "lib" && value.node) {
    draft.carry(kSpec.unseal.pkcs11.lib, json::value(draft.relocated(text)), value.node);
  } else if (!draft.carry(path, value.node) && !value.otherwise.empty()) {
    leave_open(draft, path, value);
  }
}

void carry_known_seal(Draft& draft, const Node& block, const api::SealKind& kind) {
  draft.set(kSpec.unseal.type, kind.type);
  SecretKeys keys;
  for (const api::SealSetting& setting : kind.settings) {
    if (!setting.key.empty() && setting.key != api::SealSetting::kElsewhere) {
      carry_setting(draft, block, kind, setting, keys);
    }
  }
  if (const Variable* file = draft.variable(kind.type == "ocikms" ? "OCI_CONFIG_FILE" : "")) {
    keys.emplace_back("config", draft.file_source(file->node.text(), file->node));
    draft.ledger.carried(file->node);
  }
  name_credentials(draft, keys);
  const bool fully_known = is_among(kind.type, "awskms azurekeyvault gcpckms transit");
  for (const Node& key : block.members()) {
    if (fully_known ? !is_among(key.name, kSealKeysWithoutField)
                    : is_among(key.name, "hmac_key_label generate_key")) {
      draft.ledger.no_effect(key, "OpenBao's seal has no such setting.");
    }
  }
}

/// Nobody knows which settings of a plugin are secret, so only those that name things are printed.
void carry_plugin_seal(Draft& draft, const Node& block) {
  draft.set(kSpec.unseal.type, "kms");
  draft.set(kSpec.unseal.kms.pluginName, json::value(shown(block.name)));
  Object settings;
  for (const Node& member : block.members()) {
    const auto last = std::string_view(member.name).substr(member.name.rfind('_') + 1);
    if (is_among(last, "id name region endpoint address url project zone label path") &&
        !names_secret(member.name) && !looks_secret(member.text()) && !looks_secret(member.name)) {
      settings[member.name] = draft.relocated(member.text());
      draft.ledger.carried(member);
    } else if (member.name != "disabled") {
      draft.ledger.lost(member, "It may hold a secret. Add it to spec.unseal.kms.config yourself.");
    }
  }
  draft.set(kSpec.unseal.kms.config, std::move(settings));
}

}  // namespace

void carry_seal(Draft& draft) {
  Node block;
  for (const Node& seal : draft.config["seal"].labelled()) {
    if (seal["disabled"].flag()) {
      draft.ledger.no_effect(seal,
                             "It is disabled. Finish the migration of the seal before a move.");
    } else if (block.value != nullptr) {
      draft.ledger.lost(seal, "A cluster has one seal.");
    } else {
      block = seal;
      draft.ledger.carried(seal["disabled"]);
    }
  }
  if (const Variable* type = draft.variable("*_SEAL_TYPE"); type != nullptr && !type->in_secret) {
    block.name = block.value == nullptr ? type->node.text() : block.name;
    draft.ledger.carried(type->node);
  }
  const auto kinds = api::seal_kinds();
  const auto kind = std::ranges::find(kinds, std::string_view(block.name), &api::SealKind::type);
  const auto plugins = draft.config["plugin"].labelled();
  if (block.name.empty() || block.name == "shamir") {
    draft.shamir = !draft.server["dev.enabled"].flag();
    draft.ledger.carried(block);
    if (draft.shamir) {
      draft.ledger.add(
          {Fate::Otherwise,
           "config.seal",
           "import finds none, so people or a script unseal the servers with Shamir keys. "
           "The new servers unseal themselves with a static key in a Secret, and a "
           "move turns the old keys into recovery keys."});
    }
  } else if (block.name == "static") {
    carry_static(draft, block);
  } else if (kind != kinds.end() && block.name != "kms") {
    carry_known_seal(draft, block, **kind);
  } else if (std::ranges::count(plugins, "kms", &Node::name) > 0) {
    carry_plugin_seal(draft, block);
  } else {
    draft.ledger.add({Fate::Lost,
                      "config.seal." + block.name,
                      "The operator has no such seal. The new servers get a static one."});
    draft.ledger.carried(block);
    draft.cannot_move("New servers need the seal of the old ones. Migrate to another seal first.");
  }
}

}  // namespace baokeeper::plugin::chart
