// The names that the server certificate is checked against, and a hash by which it is known that
// they have not changed since.
#pragma once

#include "../pass.hpp"

#include "baokeeper/api/server_names.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/pki/certificate.hpp"

namespace baokeeper::workload {

inline pki::SubjectNames wanted_names(const Pass& pass) {
  const api::ServerNames names =
      api::server_names(pass.cluster, pass.services.settings.cluster_domain);
  return {names.dns, names.ip_addresses};
}

inline std::uint64_t hash_names(const pki::SubjectNames& names) {
  std::uint64_t hash = fnv1a("names");
  for (const auto& list : {names.dns, names.ip_addresses}) {
    for (const auto& name : list) {
      hash = fnv1a(name, fnv1a(",", hash));
    }
  }
  return hash;
}

}  // namespace baokeeper::workload
