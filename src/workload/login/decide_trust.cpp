#include "decide_trust.hpp"

#include "../ways.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr std::size_t kLongestIssuer = 130;

std::string pem_block_of(std::string_view text) {
  std::string block(text.substr(std::min(text.find("-----BEGIN"), text.size())));
  std::erase_if(block, [](char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; });
  return block;
}

/// Its name goes into a command that a person copies, so it has to be plain.
bool is_operators_mount(const api::Cluster& cluster, std::string_view mount) {
  const bool is_site = mount.starts_with(api::kSiteMountPrefix) &&
                       mount.find('/') == std::string_view::npos && api::is_plain_path(mount, "-.");
  return is_site || mount == api::kLoginMount || mount == api::kDiscoveryMount ||
         mount == api::kAccessMount ||
         mount == api::management_login(cluster, api::kLoginMount).mount;
}

std::string describe_stranger(const MountTrust& trust, std::size_t foreign_keys) {
  if (trust.fetches_keys) {
    return fmt::format("auth/{} takes signing keys from a URL that the operator did not set.",
                       trust.mount);
  }
  if (foreign_keys == 0) {
    return fmt::format("auth/{} is the login of a site that is no peer any more.", trust.mount);
  }
  const bool is_plain =
      trust.issuer.size() <= kLongestIssuer &&
      std::ranges::all_of(trust.issuer, [](char c) { return c > ' ' && c <= '~'; });
  return fmt::format(
      "auth/{} trusts {} signing {} that this Kubernetes does not have{}.",
      trust.mount,
      foreign_keys,
      foreign_keys == 1 ? "key" : "keys",
      trust.issuer.empty() || !is_plain ? "" : fmt::format(" (issuer {})", trust.issuer));
}

api::WayOut way_to_remove(const std::string& mount, bool is_needed) {
  return is_needed
             ? way::create_login("To replace the keys")
             : way::run_bao("auth disable " + mount, "This cluster does not need that auth method");
}

}  // namespace

MountTrust parse_mount_trust(std::string mount, const kube::Object& config) {
  MountTrust trust{std::move(mount), std::string(kube::text_at(config, {"bound_issuer"}))};
  for (const auto& key : kube::array_at(config, {"jwt_validation_pubkeys"})) {
    if (key.is_string()) {
      trust.keys.emplace_back(key.get_string());
    }
  }
  trust.fetches_keys = !kube::text_at(config, {"jwks_url"}).empty() ||
                       !kube::text_at(config, {"oidc_discovery_url"}).empty();
  return trust;
}

std::vector<std::string> mounts_to_compare(const api::Cluster& cluster,
                                           std::string_view own_mount,
                                           const std::vector<std::string>& mounts) {
  std::vector<std::string> of_peer;
  if (const auto peer = api::peer_site(cluster)) {
    // A site that began as a standby has a mount of its name. The other one has the first mount.
    std::string mount = std::string(api::kSiteMountPrefix) + peer->name;
    if (std::ranges::count(mounts, mount) == 0 && own_mount != api::kLoginMount) {
      mount = api::kLoginMount;
    }
    of_peer = {mount, api::management_login(cluster, mount).mount, std::string(api::kAccessMount)};
  }
  std::vector<std::string> ours;
  for (const std::string& mount : mounts) {
    if (is_operators_mount(cluster, mount) && std::ranges::count(of_peer, mount) == 0) {
      ours.push_back(mount);
    }
  }
  return ours;
}

bool is_same_key(std::string_view one, std::string_view other) {
  const std::string block = pem_block_of(one);
  return !block.empty() && block == pem_block_of(other);
}

std::vector<Stranger> find_strangers(const api::Cluster& cluster,
                                     const KnownSigners& known,
                                     const std::vector<MountTrust>& mounts) {
  const bool manages = api::management(cluster) == api::Management::On;
  const std::string management_mount = api::management_login(cluster, known.own_mount).mount;
  std::vector<Stranger> strangers;
  for (const MountTrust& trust : mounts) {
    const bool is_own = trust.mount == known.own_mount;
    const bool of_apps = trust.mount == api::kAccessMount;
    std::size_t foreign = 0;
    bool has_own_key = false;
    for (const std::string& key : trust.keys) {
      const bool is_ours = std::ranges::any_of(
          known.keys, [&key](const std::string& ours) { return is_same_key(key, ours); });
      has_own_key = has_own_key || is_ours;
      foreign += is_ours || (is_own && is_same_key(key, known.recovery_key)) ? 0 : 1;
    }
    // The mount of applications gets new keys only while there is an OpenBaoAccess.
    const bool is_only_behind = of_apps && trust.issuer == known.issuer;
    // Its roles admit another cluster's accounts, even if that ran in this Kubernetes.
    const bool is_left_over = !is_own && !of_apps && trust.mount != management_mount &&
                              trust.mount != api::kDiscoveryMount;
    if (!trust.fetches_keys && !is_left_over && (foreign == 0 || is_only_behind)) {
      continue;
    }
    const bool is_managed = manages && (trust.mount == management_mount || of_apps);
    const bool is_needed =
        is_own || (is_managed && !of_apps) ||
        (trust.mount == api::kDiscoveryMount && known.own_mount == api::kLoginMount);
    strangers.push_back({trust.mount,
                         describe_stranger(trust, foreign),
                         way_to_remove(trust.mount, is_needed),
                         is_managed,
                         has_own_key && trust.issuer == known.issuer});
  }
  return strangers;
}

}  // namespace baokeeper::workload
