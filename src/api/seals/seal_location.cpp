#include "baokeeper/api/seal_location.hpp"

#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/url.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::api {
namespace {

constexpr std::string_view kAddressLabel = "at=";

/// Settings by their names in the server's configuration, so that a seal of type kms whose plugin
/// has one of these names gets the same location as the built-in type.
struct LocationSettings {
  std::string_view seal;
  std::array<std::string_view, 4> key;
  std::string_view address;
};

constexpr std::array kLocationSettings{
    LocationSettings{"transit", {"key_name", "mount_path", "namespace"}, "address"},
    LocationSettings{"gcpckms", {"crypto_key", "key_ring", "project", "region"}, ""},
    LocationSettings{"azurekeyvault", {"key_name", "vault_name"}, ""},
    LocationSettings{"ocikms", {"key_id"}, ""},
    LocationSettings{"awskms", {}, "region"},
    LocationSettings{"kmip", {}, "endpoint"},
};

/// Without slashes at the end, which change nothing for the server.
std::string location_setting(const Cluster& cluster, std::string_view key) {
  if (key.empty()) {
    return {};
  }
  const SealKind& kind = seal_kind(cluster);
  const auto& block = seal_block(cluster);
  const auto setting = std::ranges::find(kind.settings, key, &SealSetting::key);
  const std::string_view value =
      setting == kind.settings.end()
          ? kube::text_at(object_at(block, schema::kPluginSeal.config), {key})
          : setting->text_in(block);
  return std::string(value.substr(0, value.find_last_not_of('/') + 1));
}

std::string without_user_info(std::string url) {
  const Url parts = split_url(url);
  if (!parts.has_scheme) {
    return url;
  }
  const auto host = url.size() - parts.rest.size();
  const auto at = url.rfind('@');
  return at == std::string::npos || at < host ? url : url.erase(host, at + 1 - host);
}

/// Where the address begins, with its label; the size of `location` where it has none.
std::size_t address_offset(std::string_view location) {
  if (location.starts_with(kAddressLabel)) {
    return 0;
  }
  const auto blank = location.rfind(" " + std::string(kAddressLabel));
  return blank == std::string_view::npos ? location.size() : blank + 1;
}

}  // namespace

std::string seal_key_location(const Cluster& cluster) {
  const std::string name = seal_name(cluster);
  const auto* const settings = std::ranges::find(kLocationSettings, name, &LocationSettings::seal);
  if (settings == kLocationSettings.end()) {
    return {};
  }
  std::string location;
  const auto add = [&location](const std::string& label, const std::string& value) {
    if (!value.empty()) {
      location += (location.empty() ? "" : " ") + label + value;
    }
  };
  for (const std::string_view key : settings->key) {
    add(std::string(key) + "=", location_setting(cluster, key));
  }
  add(std::string(kAddressLabel), without_user_info(location_setting(cluster, settings->address)));
  return location;
}

std::string_view seal_address(std::string_view location) {
  return location.substr(
      std::min(address_offset(location) + kAddressLabel.size(), location.size()));
}

bool differ_in_address_only(std::string_view one, std::string_view other) {
  return one != other && !one.empty() && !other.empty() &&
         one.substr(0, address_offset(one)) == other.substr(0, address_offset(other));
}

std::string describe_seal(std::string_view name, std::string_view location) {
  return std::string(name) + (location.empty() ? "" : " (" + std::string(location) + ")");
}

}  // namespace baokeeper::api
