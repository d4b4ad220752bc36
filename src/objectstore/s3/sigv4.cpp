#include "sigv4.hpp"

#include "digest.hpp"

#include "baokeeper/base/text.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace baokeeper::objectstore {
namespace {

/// Without white space around it, and with one space for each run of it.
std::string with_single_spaces(std::string_view value) {
  std::string result;
  bool pending = false;
  for (const char c : value) {
    if (c == ' ' || c == '\t') {
      pending = !result.empty();
      continue;
    }
    if (pending) {
      result += ' ';
      pending = false;
    }
    result += c;
  }
  return result;
}

using SignedHeaders = std::map<std::string, std::string>;

SignedHeaders signed_headers(const net::Headers& headers) {
  SignedHeaders result;
  for (const auto& [name, value] : headers) {
    const auto [place, is_new] = result.try_emplace(lower(name), with_single_spaces(value));
    if (!is_new) {
      place->second += "," + with_single_spaces(value);
    }
  }
  return result;
}

std::string names(const SignedHeaders& headers) {
  std::string text;
  for (const auto& [name, value] : headers) {
    text += (text.empty() ? "" : ";") + name;
  }
  return text;
}

std::string canonical_query(const Query& query) {
  std::vector<std::pair<std::string, std::string>> escaped;
  for (const auto& [name, value] : query) {
    escaped.emplace_back(percent_encoded(name), percent_encoded(value));
  }
  std::sort(escaped.begin(), escaped.end());
  std::string text;
  for (const auto& [name, value] : escaped) {
    text += (text.empty() ? "" : "&") + name + "=" + value;
  }
  return text;
}

}  // namespace

std::string amz_date(async::WallTime when) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(when);
  return fmt::format("{:%Y%m%dT%H%M%SZ}",
                     fmt::gmtime(std::chrono::system_clock::to_time_t(seconds)));
}

std::string canonical_request(const SignedParts& parts) {
  const SignedHeaders headers = signed_headers(parts.headers);
  std::string text = parts.method + "\n" + parts.path + "\n" + canonical_query(parts.query) + "\n";
  for (const auto& [name, value] : headers) {
    text += name + ":" + value + "\n";
  }
  return text + "\n" + names(headers) + "\n" + parts.payload_hash;
}

std::string authorization(const SignedParts& parts,
                          const SigningScope& scope,
                          const AccessKey& key,
                          async::WallTime when) {
  const std::string date = amz_date(when);
  const std::string day = date.substr(0, 8);
  const std::string where = day + "/" + scope.region + "/" + scope.service + "/aws4_request";
  const std::string to_sign = "AWS4-HMAC-SHA256\n" + date + "\n" + where + "\n" +
                              to_hex(digest_of(Algorithm::Sha256, canonical_request(parts)));
  const Sensitive<std::string> seed("AWS4" + key.secret.reveal());
  const Sensitive<std::string> of_day(hmac_sha256(seed.reveal(), day));
  const Sensitive<std::string> of_region(hmac_sha256(of_day.reveal(), scope.region));
  const Sensitive<std::string> of_service(hmac_sha256(of_region.reveal(), scope.service));
  const Sensitive<std::string> signing(hmac_sha256(of_service.reveal(), "aws4_request"));
  return "AWS4-HMAC-SHA256 Credential=" + key.id + "/" + where +
         ", SignedHeaders=" + names(signed_headers(parts.headers)) +
         ", Signature=" + to_hex(hmac_sha256(signing.reveal(), to_sign));
}

}  // namespace baokeeper::objectstore
