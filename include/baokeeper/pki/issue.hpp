// Makes certificates: a CA for a cluster, server certificates under it, and a self-signed one for
// our own endpoints. ECDSA P-256, 128-bit random serials, valid from 30 days ago (clocks differ).
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/base/sensitive.hpp"
#include "baokeeper/pki/certificate.hpp"

#include <chrono>
#include <memory>
#include <string>
#include <string_view>

namespace baokeeper::pki {

struct OpenedPair;

struct KeyPair {
  std::string certificate_pem;
  Sensitive<std::string> key_pem;  // SEC1
  /// Both as OpenSSL has them, of a pair that was made here: reading them from their text again
  /// costs far more than making them. Null for a pair that came from a Secret.
  std::shared_ptr<const OpenedPair> opened = nullptr;
};

/// What the pair's certificate says. Malformed: as parse_certificate.
Result<Certificate> describe(const KeyPair& pair);

inline constexpr std::chrono::hours kAuthorityValidity{24 * 365 * 10};
inline constexpr std::chrono::hours kServerValidity{24 * 365};

/// A new CA, CN "<cluster> OpenBao Root CA", O "OpenBao Operator".
Result<KeyPair> generate_ca(std::string_view cluster_name, Time now);

/// True for a certificate as generate_ca makes it for this cluster: ours to renew.
bool is_generated_ca(const Certificate& certificate, std::string_view cluster_name);

/// The CA once more with the same name and key and a whole life before it. What it signed stays
/// valid, and who trusts the old certificate trusts what the new one signs, until the old one ends.
/// Malformed, Misconfigured: as issue_server_certificate.
Result<KeyPair> renew_ca(const KeyPair& ca, std::string_view cluster_name, Time now);

/// A server (and client) certificate under `ca`, with a new key. It never outlives the CA.
/// Misconfigured: `ca` cannot sign (not a CA, expired, its key is another's). Malformed: `ca` or an
/// address cannot be read.
Result<KeyPair> issue_server_certificate(const KeyPair& ca,
                                         const SubjectNames& names,
                                         std::string_view common_name,
                                         Time now,
                                         std::chrono::nanoseconds validity = kServerValidity);

/// A certificate that trusts only itself, for an endpoint whose clients do not verify it (metrics
/// without a mounted certificate).
Result<KeyPair> self_signed_certificate(const SubjectNames& names,
                                        std::string_view common_name,
                                        Time now,
                                        std::chrono::nanoseconds validity = kServerValidity);

}  // namespace baokeeper::pki
