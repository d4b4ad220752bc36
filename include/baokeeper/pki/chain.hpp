// Certificates that somebody brought: whether clients who trust a CA will take them. Nothing in
// them can do worse than a sentence.
#pragma once

#include "baokeeper/pki/certificate.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::pki {

/// Why a client that trusts the certificates of `ca_pem` refuses the first certificate of
/// `chain_pem`, which the others of it may lead to; "" when it takes it. Its names are not looked
/// at.
std::string why_refused(std::string_view chain_pem, std::string_view ca_pem, Time now);

/// The CA or intermediate whose end makes such a client refuse that certificate. Where several
/// chains lead to a trusted CA, as after a renewal, the one that lasts longest counts. Nothing
/// where the certificate is refused anyway, or trusted itself.
std::optional<Certificate> first_issuer_to_end(std::string_view chain_pem, std::string_view ca_pem);

/// The certificates of a PEM text, without whatever else it holds, such as a private key.
std::string only_certificates(std::string_view pem);

/// Whether a certificate with these names is taken for `name`: one of them is it, or a wildcard of
/// one label.
bool covers(const SubjectNames& names, std::string_view name);

}  // namespace baokeeper::pki
