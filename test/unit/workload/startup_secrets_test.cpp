#include "../../../src/workload/seal/startup_secrets.hpp"

#include "baokeeper/base/base64.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace startup_secrets_test {

kube::Object secret_with(std::string_view value, std::string_view uid) {
  return {{"metadata", kube::Object{{"name", "seal"}, {"uid", uid}}},
          {"data", kube::Object{{"value", base64_encode(value)}}}};
}

std::string digest_of(std::string_view value, std::string_view uid) {
  return describe_startup_secret(secret_with(value, uid)).digest;
}

TEST(StartupSecrets, APinCannotBeGuessedFromStatusAlone) {
  EXPECT_NE(digest_of("1234", "one"), digest_of("1234", "other"));
  EXPECT_NE(digest_of("1234", "one"), digest_of("1235", "one"));
}

TEST(StartupSecrets, ATokenIsTheSameInASecretThatWasMadeAgain) {
  EXPECT_EQ(digest_of("s.a-token-of-the-usual-length", "one"),
            digest_of("s.a-token-of-the-usual-length", "other"));
}

TEST(StartupSecrets, OnlyWhoWritesDataChangesIt) {
  kube::Object secret = secret_with("1234", "one");
  kube::Object& metadata = kube::make_at(secret, {"metadata"});
  EXPECT_EQ(describe_startup_secret(secret).changed_at, "");
  metadata["managedFields"] = kube::json::parse(R"([
      {"time": "2027-02-01T00:00:00Z", "fieldsV1": {"f:data": {}}},
      {"time": "2027-03-01T00:00:00Z", "fieldsV1": {"f:metadata": {}}}])");
  EXPECT_EQ(describe_startup_secret(secret).changed_at, "2027-02-01T00:00:00Z");
}

}  // namespace startup_secrets_test
}  // namespace baokeeper::workload
