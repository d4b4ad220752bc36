// The five Secrets of a cluster. Their keys and types are part of the API. Values go straight into
// the object's base64 `data`; callers drop the object as soon as it is sent. All but <c>-tls-server
// have no owner and belong to the cluster by its label: they go when spec.deletionPolicy says so,
// not when the garbage collector does.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/base/sensitive.hpp"
#include "baokeeper/resources/catalog.hpp"

#include <map>
#include <string>

namespace baokeeper::resources {

/// <c>-tls-ca, Opaque: ca.crt, ca.key.
Desired tls_ca_secret(const api::Cluster& cluster,
                      const std::string& certificate_pem,
                      const Sensitive<std::string>& key_pem);
/// <c>-tls-server, kubernetes.io/tls: tls.crt, tls.key, ca.crt.
Desired tls_server_secret(const api::Cluster& cluster,
                          const std::string& certificate_pem,
                          const Sensitive<std::string>& key_pem,
                          const std::string& ca_pem);
/// <c>-unseal-key, Opaque and immutable: key = the raw bytes; key-id = what the servers call it,
/// left out where that is "". Create it, never apply it.
Desired unseal_key_secret(const api::Cluster& cluster,
                          const Sensitive<std::string>& key,
                          const std::string& key_id);
/// <c>-seal-credentials: what a person wrote into spec.unseal.
Desired seal_credentials_secret(const api::Cluster& cluster,
                                const std::map<std::string, Sensitive<std::string>>& values);

/// <c>-unseal-key-next: the same of the key that takes its place.
Desired unseal_key_next_secret(const api::Cluster& cluster,
                               const Sensitive<std::string>& key,
                               const std::string& key_id);

/// <c>-unseal-key-previous: the same of the key before it, for snapshots that were taken with it.
Desired unseal_key_previous_secret(const api::Cluster& cluster,
                                   const Sensitive<std::string>& key,
                                   const std::string& key_id);

/// <c>-unseal-key-copy: the same once more. It has no label, so that nobody who deletes or prunes
/// by label takes both; annotation openbao.org/cluster says whose it is. `before`: `data` of the
/// copy whose place it takes. Other keys in it stay as earlier-key-1 and so on, because a backup,
/// or a volume, may still need them.
Desired unseal_key_copy(const api::Cluster& cluster,
                        const Sensitive<std::string>& key,
                        const std::string& key_id,
                        const Object& before = {});
/// <c>-unseal-key-copy-next: the same, and only there while one copy takes the place of another.
Desired unseal_key_next_copy(const api::Cluster& cluster,
                             const Sensitive<std::string>& key,
                             const std::string& key_id,
                             const Object& before);
/// Whether a copy has taken the place of another with other keys.
bool has_earlier_keys(const Object& copy);
/// Whether one copy has each key that another one has, whatever it is called there.
bool has_keys_of(const Object& copy, const Object& other);
/// <c>-root-token, Opaque and immutable: token, and recovery-key when there is one. `volume_uid`:
/// of the claim of server 0 that it opens. Create it, never apply it.
Desired root_token_secret(const api::Cluster& cluster,
                          const Sensitive<std::string>& token,
                          const Sensitive<std::string>& recovery_key,
                          const std::string& volume_uid);

/// What the recovery login follows from where the seal is not static.
Desired recovery_login_secret(const api::Cluster& cluster, const Sensitive<std::string>& key);

}  // namespace baokeeper::resources
