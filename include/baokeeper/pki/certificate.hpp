// What a certificate says, and whether it still serves. Input may come from anybody's Secret:
// nothing in it can do worse than an Error.
#pragma once

#include "baokeeper/base/enum_names.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/base/sensitive.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::pki {

using Time = std::chrono::system_clock::time_point;

/// The names a certificate is valid for. Addresses as text, in any spelling.
struct SubjectNames {
  std::vector<std::string> dns;
  std::vector<std::string> ip_addresses;
};

struct Certificate {
  std::string subject;  // "O=OpenBao Operator, CN=c OpenBao Root CA"
  std::string issuer;
  std::string serial;  // lower-case hex
  Time not_before;
  Time not_after;
  SubjectNames names;
  std::string key_id;         // subject key identifier, lower-case hex; "" when absent
  std::string issuer_key_id;  // authority key identifier, likewise
  bool is_authority = false;
};

/// Reads the first certificate of a PEM text. Malformed: there is none.
Result<Certificate> parse_certificate(std::string_view pem);

/// True when `key_pem` is the private key of the first certificate of `certificate_pem`.
bool key_belongs_to(std::string_view certificate_pem, const Sensitive<std::string>& key_pem);

BOOST_DEFINE_ENUM_CLASS(
    ReissueReason,
    CertificateMalformed,  // not a certificate
    KeyMismatch,           // the key is not the certificate's, or none
    AuthorityChanged,      // not signed by the CA that clients are told to trust
    NameMissing,           // an expected name is absent; more names than expected do no harm
    NotYetValid,           // the clock went back, or somebody else made it
    RotationDue            // the remaining life is shorter than the rotation period
)

std::string_view to_string(ReissueReason reason);

struct Reissue {
  ReissueReason reason;
  std::string message;  // a sentence for people
};

/// Whether the server certificate must be replaced, and why. A rotation period longer than two
/// thirds of the certificate's whole life counts as two thirds, or every pass would issue a new
/// one.
std::optional<Reissue> needs_reissue(std::string_view certificate_pem,
                                     const Sensitive<std::string>& key_pem,
                                     const SubjectNames& expected,
                                     std::chrono::nanoseconds rotation_period,
                                     std::string_view ca_certificate_pem,
                                     Time now);

}  // namespace baokeeper::pki
