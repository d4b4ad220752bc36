// Which key of a KMS a seal uses, as far as that decides whether it opens the data. Transit and the
// KMS of Google, Azure and Oracle decrypt with the key in the configuration. For AWS and KMIP the
// data names its key, so only the region or server counts. Pure.
//
// A location reads "key_name=a mount_path=transit at=https://keys:8200" and holds no secret.
// status.workload.sealKeyLocation stores one, so its spelling must not change between releases.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>
#include <string_view>

namespace baokeeper::api {

/// On a cluster, with the seal's new address as its value: the same key is reached there, so the
/// data need not move.
inline constexpr std::string_view kSameSealKeyAnnotation = "openbao.org/same-seal-key-at";

/// Of the seal in the spec of `cluster`. Empty for a seal that has none: static, an HSM, or a
/// plugin whose settings the operator does not know.
std::string seal_key_location(const Cluster& cluster);

/// The address, endpoint or region in `location`; empty where it has none.
std::string_view seal_address(std::string_view location);

/// Whether both name the same key at two addresses. These may lead to one KMS or to two.
bool differ_in_address_only(std::string_view one, std::string_view other);

/// The seal's name and location, for messages: "transit (key_name=a ...)".
std::string describe_seal(std::string_view name, std::string_view location);

}  // namespace baokeeper::api
