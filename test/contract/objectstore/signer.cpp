// Signs what it is told, for signatures_test.py: one JSON object a line in, one signature a line
// out.
#include "azure/azure_sign.hpp"
#include "digest.hpp"
#include "gcs/google_tokens.hpp"
#include "s3/sigv4.hpp"

#include "baokeeper/base/base64.hpp"

#include <boost/json.hpp>

#include <iostream>
#include <string>

namespace {

using namespace baokeeper;
using namespace baokeeper::objectstore;
namespace json = boost::json;

std::string text(const json::value& value) {
  return std::string(value.as_string().data(), value.as_string().size());
}

template <class Into>
void add_pairs(const json::value& pairs, Into add) {
  for (const json::value& pair : pairs.as_array()) {
    add(text(pair.as_array().at(0)), text(pair.as_array().at(1)));
  }
}

async::WallTime time_of(const json::value& value) {
  return async::WallTime{std::chrono::seconds(value.as_int64())};
}

std::string sign_s3(const json::value& asked) {
  SignedParts parts;
  parts.method = text(asked.at("method"));
  parts.path = percent_encoded(text(asked.at("path")), "/");
  add_pairs(asked.at("query"),
            [&](auto name, auto value) { parts.query.emplace_back(name, value); });
  add_pairs(asked.at("headers"), [&](auto name, auto value) { parts.headers.add(name, value); });
  parts.payload_hash = text(asked.at("payload_hash"));
  const AccessKey key{text(asked.at("id")), Sensitive<std::string>(text(asked.at("secret"))), {}};
  const SigningScope scope{text(asked.at("region")), text(asked.at("service"))};
  return authorization(parts, scope, key, time_of(asked.at("time")));
}

std::string sign_azure(const json::value& asked) {
  Call call;
  call.method = text(asked.at("method"));
  call.path = text(asked.at("path"));
  add_pairs(asked.at("query"),
            [&](auto name, auto value) { call.query.emplace_back(name, value); });
  net::Headers headers;
  add_pairs(asked.at("headers"), [&](auto name, auto value) { headers.add(name, value); });
  const std::string account = text(asked.at("account"));
  const std::size_t length = static_cast<std::size_t>(asked.at("length").as_int64());
  const std::string lines = shared_key_text(account, call, headers, length);
  const std::string key = *base64_decode(text(asked.at("key")));
  return "SharedKey " + account + ":" + base64_encode(hmac_sha256(key, lines));
}

std::string sign_google(const json::value& asked) {
  const Sensitive<std::string> key(text(asked.at("key")));
  return signed_assertion(text(asked.at("account")),
                          text(asked.at("key_id")),
                          key,
                          text(asked.at("audience")),
                          time_of(asked.at("time")))
      ->reveal();
}

}  // namespace

int main() {
  for (std::string line; std::getline(std::cin, line);) {
    const json::value asked = json::parse(line);
    const std::string kind = text(asked.at("kind"));
    std::cout << (kind == "s3"      ? sign_s3(asked)
                  : kind == "azure" ? sign_azure(asked)
                                    : sign_google(asked))
              << std::endl;
  }
  return 0;
}
