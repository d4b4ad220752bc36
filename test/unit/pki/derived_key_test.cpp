#include "baokeeper/pki/derived_key.hpp"

#include <gtest/gtest.h>

namespace derived_key_test {

using namespace baokeeper;

std::string public_key(char secret, std::string_view salt) {
  const auto key = pki::derive_key(Sensitive<std::string>(std::string(32, secret)), salt);
  return pki::public_key_pem(key.value()).value();
}

// Snapshots in people's buckets trust keys that were derived this way. The value was computed
// without OpenSSL.
TEST(DerivedKey, IsTheSameInEveryRelease) {
  EXPECT_EQ(public_key('k', "salt"),
            "-----BEGIN PUBLIC KEY-----\n"
            "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEdf2fgbEum9JT8bBZW2bCphXUn67i\n"
            "ZJyOfM9tX/ZZItBpQRISqXRCkLUxHTg9rT2/NHlAWXcD9P33B2bsFqd4jg==\n"
            "-----END PUBLIC KEY-----\n");
}

TEST(DerivedKey, NeedsBothSecretAndSalt) {
  EXPECT_NE(public_key('k', "salt"), public_key('l', "salt"));
  EXPECT_NE(public_key('k', "salt"), public_key('k', "other"));
}

}  // namespace derived_key_test
