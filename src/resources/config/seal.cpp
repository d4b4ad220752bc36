#include "seal.hpp"

#include "../network/egress_to.hpp"

#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_change.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::resources {
namespace {

using api::SealCredential;
using api::SealKind;
using api::SealPeer;
using api::SealSetting;
using kube::json::array;

constexpr int kSealFileMode = 0440;
constexpr std::string_view kVolume = "seal-creds";

/// One seal of the servers: their own, or the one that the data still had (api/seal_change.hpp).
struct Seal {
  const api::Cluster& cluster;  // with this seal in its spec
  const std::vector<std::string>& credentials;
  bool former = false;

  const SealKind& kind() const { return api::seal_kind(cluster); }
  const Object& block() const { return api::seal_block(cluster); }
  std::string volume() const { return std::string(kVolume) + (former ? "-before" : ""); }
  std::string directory() const {
    return std::string(api::kSealCredentials) + (former ? "-before" : "");
  }
  std::string file(std::string_view key) const { return directory() + "/" + std::string(key); }
  /// What spec says, where a path in it is that of a server with one seal.
  std::string text(std::string_view value) const {
    const std::string usual = std::string(api::kSealCredentials) + "/";
    const auto at = former ? value.find(usual) : std::string_view::npos;
    return at == std::string_view::npos
               ? std::string(value)
               : std::string(value.substr(0, at)) + file(value.substr(at + usual.size()));
  }
};

/// A key of the static seal as a server has it: the volume is its directory, too.
struct KeyFile {
  std::string_view volume;
  std::string secret;
  std::string id;

  std::string directory() const { return "/etc/bao/" + std::string(volume); }
};

/// The key that servers seal with, then the one that they can open data with as well.
/// `key_id` is the name of the cluster's own key.
std::vector<KeyFile> key_files(const api::Cluster& cluster, std::string_view key_id = {}) {
  const KeyFile own{"unseal", api::unseal_key_name(cluster), std::string(key_id)};
  const auto rotation = api::key_rotation(cluster.status);
  if (api::needs_both_keys(rotation)) {
    const KeyFile next{"unseal-next", api::unseal_key_next_name(cluster), rotation->key_id};
    return rotation->stage == api::KeyRotation::Stage::Known
               ? std::vector{own, next}
               : std::vector{next,
                             {"unseal-previous", api::unseal_key_previous_name(cluster), own.id}};
  }
  const auto previous = api::previous_key(cluster);
  return previous ? std::vector{own, {"unseal-previous", previous->secret, previous->key_id}}
                  : std::vector{own};
}

void write_static(HclWriter& hcl, const api::Cluster& cluster, std::string_view key_id) {
  std::string_view which = "current";
  for (const KeyFile& key : key_files(cluster, key_id)) {
    hcl.attribute(fmt::format("{}_key", which), fmt::format("file://{}/key", key.directory()));
    hcl.attribute(fmt::format("{}_key_id", which), key.id);
    which = "previous";
  }
}

/// Every value as text: that is what a seal's settings are to the server.
void write_value(HclWriter& hcl,
                 const Seal& seal,
                 std::string_view key,
                 const kube::json::value& value) {
  if (value.is_bool()) {
    hcl.attribute(key, value.get_bool() ? "true" : "false");
  } else if (value.is_number()) {
    hcl.attribute(key, kube::canonical_text(value));
  } else if (value.is_string() && !value.get_string().empty()) {
    hcl.attribute(key, seal.text(value.get_string()));
  }
}

/// A plugin's own settings, in the order of their names.
void write_plugin_settings(HclWriter& hcl, const Seal& seal, const Object& settings) {
  std::vector<std::string> names;
  for (const auto& setting : settings) {
    names.emplace_back(setting.key());
  }
  std::sort(names.begin(), names.end());
  for (const auto& name : names) {
    write_value(hcl, seal, name, settings.at(name));
  }
}

bool has_credential(const Seal& seal, std::string_view key) {
  return std::find(seal.credentials.begin(), seal.credentials.end(), key) != seal.credentials.end();
}

void write_credentials(HclWriter& hcl, const Seal& seal) {
  for (const SealCredential& credential : seal.kind().credentials) {
    const bool in_file =
        credential.use == SealCredential::File || credential.use == SealCredential::Path;
    const auto& settings = seal.kind().settings;
    const bool said =
        std::any_of(settings.begin(), settings.end(), [&](const SealSetting& setting) {
          return setting.key == credential.target && !setting.text_in(seal.block()).empty();
        });
    if (in_file && has_credential(seal, credential.key) && !said) {
      const std::string_view scheme = credential.use == SealCredential::File ? "file://" : "";
      hcl.attribute(credential.target, std::string(scheme) + seal.file(credential.key));
    }
  }
}

void write_stanza(HclWriter& hcl, const Seal& seal, std::string_view key_id) {
  hcl.begin("seal", {api::seal_name(seal.cluster)});
  if (seal.former) {
    hcl.attribute("disabled", "true");
  }
  if (api::has_static_seal(seal.cluster)) {
    write_static(hcl, seal.cluster, key_id);
  }
  for (const SealSetting& setting : seal.kind().settings) {
    if (!setting.key.empty() && setting.key != SealSetting::kElsewhere &&
        setting.kind != SealSetting::Secret) {
      write_value(hcl, seal, setting.key, at(seal.block(), setting.field));
    }
  }
  write_plugin_settings(hcl, seal, object_at(seal.block(), schema::kPluginSeal.config));
  write_credentials(hcl, seal);
  hcl.end();
}

Object variable(std::string_view name, std::string_view value) {
  return {{"name", name}, {"value", value}};
}

Object secret_variable(std::string_view name, const std::string& secret, std::string_view key) {
  return {{"name", name},
          {"valueFrom", {{"secretKeyRef", {{"name", secret}, {"key", key}, {"optional", true}}}}}};
}

/// What the library of a hardware security module needs around it.
void add_runtime(array& variables, const Seal& seal) {
  const std::string secret = api::seal_secret_name(seal.cluster);
  const auto& runtime = object_at(seal.block(), schema::kPkcs11Seal.runtime);
  if (const auto path = text_at(runtime, schema::kPkcs11Runtime.libraryPath); !path.empty()) {
    variables.push_back(variable("LD_LIBRARY_PATH", path));
  }
  for (const auto& entry : array_at(runtime, schema::kPkcs11Runtime.env)) {
    if (const auto* one = entry.if_object()) {
      variables.push_back(secret_variable(text_at(*one, schema::kPkcs11Variable.name),
                                          secret,
                                          text_at(*one, schema::kPkcs11Variable.secretKey)));
    }
  }
  for (const auto& entry : array_at(runtime, schema::kPkcs11Runtime.fileEnv)) {
    if (const auto* one = entry.if_object()) {
      variables.push_back(variable(text_at(*one, schema::kPkcs11Variable.name),
                                   seal.file(text_at(*one, schema::kPkcs11Variable.secretKey))));
    }
  }
}

void add_volume(array& volumes, const Seal& seal) {
  const auto add = [&volumes](std::string_view name, const std::string& secret) {
    volumes.push_back(Object{{"name", name},
                             {"secret", {{"secretName", secret}, {"defaultMode", kSealFileMode}}}});
  };
  if (api::has_static_seal(seal.cluster)) {
    for (const KeyFile& key : key_files(seal.cluster)) {
      add(key.volume, key.secret);
    }
  } else if (const std::string secret = api::seal_secret_name(seal.cluster); !secret.empty()) {
    add(seal.volume(), secret);
  }
}

void add_mount(array& mounts, const Seal& seal) {
  const auto add = [&mounts](std::string_view name, const std::string& path) {
    mounts.push_back(Object{{"name", name}, {"mountPath", path}, {"readOnly", true}});
  };
  if (api::has_static_seal(seal.cluster)) {
    for (const KeyFile& key : key_files(seal.cluster)) {
      add(key.volume, key.directory());
    }
  } else if (!api::seal_secret_name(seal.cluster).empty()) {
    add(seal.volume(), seal.directory());
  }
}

void add_variables(array& variables, const Seal& seal) {
  const std::string secret = api::seal_secret_name(seal.cluster);
  for (const SealCredential& credential : seal.kind().credentials) {
    if (!has_credential(seal, credential.key)) {
      continue;
    }
    if (credential.use == SealCredential::Variable) {
      variables.push_back(secret_variable(credential.target, secret, credential.key));
    } else if (credential.use == SealCredential::PathVariable) {
      variables.push_back(variable(credential.target, seal.file(credential.key)));
    }
  }
  add_runtime(variables, seal);
}

void add_egress(array& rules, const api::Cluster& cluster) {
  const SealKind& kind = api::seal_kind(cluster);
  if (kind.peers != nullptr) {
    for (const SealPeer& peer :
         kind.peers(cluster, object_at(cluster.spec, schema::kSpec.unseal))) {
      rules.push_back(egress_to(cluster, peer.host, peer.port));
    }
  }
}

/// Calls `act` with each seal of the servers, the former one first.
template <typename Act>
void for_each_seal(const api::Cluster& cluster,
                   const std::vector<std::string>& credentials,
                   Act act) {
  if (const auto former = api::with_former_seal(cluster)) {
    const auto change = api::seal_change(cluster.status);
    act(Seal{*former, change->credentials, true});
  }
  act(Seal{cluster, credentials});
}

}  // namespace

void write_seal(HclWriter& hcl,
                const api::Cluster& cluster,
                std::string_view key_id,
                const std::vector<std::string>& credentials) {
  if (api::joins_without_seal(cluster)) {
    return;
  }
  for_each_seal(cluster, credentials, [&](const Seal& seal) { write_stanza(hcl, seal, key_id); });
}

array seal_volumes(const api::Cluster& cluster) {
  array volumes;
  for_each_seal(cluster, {}, [&](const Seal& seal) { add_volume(volumes, seal); });
  return volumes;
}

array seal_mounts(const api::Cluster& cluster) {
  array mounts;
  for_each_seal(cluster, {}, [&](const Seal& seal) { add_mount(mounts, seal); });
  return mounts;
}

array seal_variables(const Inputs& inputs) {
  array variables;
  for_each_seal(inputs.cluster, inputs.seal_credentials, [&](const Seal& seal) {
    add_variables(variables, seal);
  });
  // Two seals of one type may set the same variable. A container has it once: the new seal's.
  array unique;
  for (auto* entry = variables.begin(); entry != variables.end(); ++entry) {
    const bool set_again = std::any_of(entry + 1, variables.end(), [entry](const auto& later) {
      return later.at("name") == entry->at("name");
    });
    if (!set_again) {
      unique.push_back(*entry);
    }
  }
  return unique;
}

array seal_egress(const api::Cluster& cluster) {
  array rules;
  for_each_seal(cluster, {}, [&](const Seal& seal) { add_egress(rules, seal.cluster); });
  return rules;
}

}  // namespace baokeeper::resources
