#include "signature.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/json.hpp"

#include <boost/json.hpp>

#include <algorithm>
#include <string>

namespace baokeeper::registry {
namespace {

namespace json = boost::json;

constexpr std::string_view kPayloadType = "application/vnd.in-toto+json";
constexpr std::string_view kImageSignature = "https://sigstore.dev/cosign/sign/v1";

json::value parsed(std::string_view text) {
  boost::system::error_code error;
  json::value value = json::parse(text, error);
  return error ? json::value() : value;
}

/// The text at a path of member names, or "".
std::string_view text_at(const json::value& value, std::initializer_list<std::string_view> path) {
  return value.is_object() ? json_members::text_at(value.get_object(), path) : std::string_view();
}

const json::array* array_in(const json::value& value, std::string_view name) {
  const auto* object = value.if_object();
  const auto* member = object == nullptr ? nullptr : object->if_contains(name);
  return member == nullptr ? nullptr : member->if_array();
}

/// What a DSSE signature is over: lengths keep type and payload apart.
std::string with_type(std::string_view payload) {
  std::string text = "DSSEv1 ";
  text.append(std::to_string(kPayloadType.size())).append(" ").append(kPayloadType);
  text.append(" ").append(std::to_string(payload.size())).append(" ").append(payload);
  return text;
}

bool is_about(const json::value& statement, std::string_view digest) {
  const auto* subjects = array_in(statement, "subject");
  return text_at(statement, {"predicateType"}) == kImageSignature && subjects != nullptr &&
         std::any_of(subjects->begin(), subjects->end(), [digest](const json::value& subject) {
           return "sha256:" + std::string(text_at(subject, {"digest", "sha256"})) == digest;
         });
}

}  // namespace

bool payload_vouches(const pki::PublicKey& key,
                     std::string_view payload,
                     std::string_view signature,
                     std::string_view digest) {
  const auto bytes = base64_decode(signature);
  return bytes && is_signed(key, payload, *bytes) &&
         text_at(parsed(payload), {"critical", "image", "docker-manifest-digest"}) == digest;
}

bool bundle_vouches(const pki::PublicKey& key, std::string_view bundle, std::string_view digest) {
  const json::value whole = parsed(bundle);
  const auto* object = whole.if_object();
  const auto* envelope = object == nullptr ? nullptr : object->if_contains("dsseEnvelope");
  if (envelope == nullptr || text_at(*envelope, {"payloadType"}) != kPayloadType) {
    return false;
  }
  const auto payload = base64_decode(text_at(*envelope, {"payload"}));
  const auto* signatures = array_in(*envelope, "signatures");
  if (!payload || signatures == nullptr) {
    return false;
  }
  const std::string message = with_type(*payload);
  const bool fits =
      std::any_of(signatures->begin(), signatures->end(), [&](const json::value& entry) {
        const auto bytes = base64_decode(text_at(entry, {"sig"}));
        return bytes && is_signed(key, message, *bytes);
      });
  return fits && is_about(parsed(*payload), digest);
}

}  // namespace baokeeper::registry
