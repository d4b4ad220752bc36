// Rules of spec.imageVerification and spec.operatorImageVerification: a signature is checked with a
// public key, and with nothing that has to be asked of others.
#include "field_rules.hpp"

#include <string>

namespace baokeeper::api {
namespace {

constexpr std::string_view kKeyBegins = "-----BEGIN PUBLIC KEY-----";

void check_policy(const Object& policy, const std::string& path, Problems& problems) {
  if (!flag_at(policy, schema::kImagePolicy.enabled)) {
    return;
  }
  const auto key = text_at(policy, schema::kImagePolicy.publicKey);
  if (key.empty()) {
    not_supported(problems,
                  path,
                  "signatures without a key are not checked in this release; sign the image with "
                  "cosign sign --key, and set publicKey");
    return;
  }
  if (key.find(kKeyBegins) == std::string_view::npos) {
    invalid(problems,
            path + ".publicKey",
            "is no public key in PEM form: copy the whole content of cosign.pub, which begins with "
            "-----BEGIN PUBLIC KEY-----");
  }
  for (const auto* keyless : {&schema::kImagePolicy.issuer,
                              &schema::kImagePolicy.subject,
                              &schema::kImagePolicy.issuerRegExp,
                              &schema::kImagePolicy.subjectRegExp}) {
    if (!is_missing(policy, *keyless)) {
      not_supported(
          problems,
          path + "." + path_of(*keyless),
          "is for signatures without a key, which are not checked in this release; remove "
          "it, because publicKey says whose signature counts");
    }
  }
  if (!flag_at(policy, schema::kImagePolicy.ignoreTlog)) {
    not_supported(problems,
                  path + ".ignoreTlog",
                  "Sigstore's log is not asked in this release; set it to true to have signatures "
                  "checked with publicKey alone");
  }
}

}  // namespace

void check_image_verification(const Cluster& cluster, Problems& problems) {
  for (const auto* block :
       {&schema::kSpec.imageVerification, &schema::kSpec.operatorImageVerification}) {
    check_policy(object_at(cluster.spec, *block), "spec." + path_of(*block), problems);
  }
}

}  // namespace baokeeper::api
