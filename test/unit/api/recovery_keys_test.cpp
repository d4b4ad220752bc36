// spec.recoveryKeys: a key that cannot encrypt would be noticed only when the cluster is made.
#include "../../../src/api/validation/pgp_key.hpp"
#include "golden/golden.hpp"

#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/base64.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::api {
namespace recovery_keys_test {

using testing::HasSubstr;
using testing::IsEmpty;

/// Ed25519 alone, which signs.
constexpr std::string_view kSignsOnly =
    "mDMEayyowxYJKwYBBAHaRw8BAQdAgKQY8UoBW+Cx3jqtkRmOInAr3Kf4oSOvmHqq3EWhI7a0CXNpZ24tb25s"
    "eYiQBBMWCAA4FiEEiTFeiJWmjKc2Kq8OX6JvvJu+LC4FAmssqMMCGwMFCwkIBwIGFQoJCAsCBBYCAwECHgEC"
    "F4AACgkQX6JvvJu+LC6W/AD9GAuGS1OyeNQCAxqJ+isV26zZnm9VXFiTR2iQfn6eYxQA/31aD7I/U8jIgU/Y"
    "wdcpXl78Fsp2d4NxhxWdYeO6YGAE";

class RecoveryKeys : public testing::Test {
 protected:
  kube::Object& wanted() { return kube::make_at(case_.cluster.spec, {"recoveryKeys", "initial"}); }
  kube::Object& recipient(std::size_t index) {
    return wanted()["recipients"].as_array().at(index).as_object();
  }
  std::string told() { return summary(validate(case_.cluster)); }

  golden::Case case_ = golden::read_case("test/golden/self_init/recovery_keys.yaml");
};

TEST_F(RecoveryKeys, OfTwoPeopleAreAccepted) { EXPECT_THAT(validate(case_.cluster), IsEmpty()); }

TEST_F(RecoveryKeys, AreReadBeforeTheClusterIsMade) {
  const auto bytes = base64_decode(kube::text_at(recipient(1), {"pgpPublicKey"}));
  const auto key = read_pgp_key(*bytes);
  ASSERT_TRUE(key.ok());
  EXPECT_EQ(key->fingerprint, "af45474d9802ea38a644142488c7fe9c67002bb0");
  EXPECT_TRUE(key->can_encrypt);
  for (std::size_t size = 0; size < bytes->size(); ++size) {
    const auto cut = read_pgp_key(std::string_view(*bytes).substr(0, size));
    EXPECT_TRUE(!cut.ok() || cut->fingerprint == key->fingerprint) << size;
  }
}

TEST_F(RecoveryKeys, ThatOnlySignAreRefused) {
  recipient(1)["pgpPublicKey"] = kSignsOnly;
  EXPECT_THAT(told(), HasSubstr("recipients[1].pgpPublicKey has no part that encrypts"));
}

TEST_F(RecoveryKeys, AreNamedWithWhatIsWrong) {
  recipient(1)["pgpPublicKey"] = "-----BEGIN PGP PUBLIC KEY BLOCK-----";
  EXPECT_THAT(told(), HasSubstr("gpg --export second | base64 -w0"));
  recipient(1)["pgpPublicKey"] = recipient(0).at("pgpPublicKey");
  EXPECT_THAT(told(), HasSubstr("is there twice"));
  recipient(1)["pgpPublicKey"] = "aGVsbG8=";
  EXPECT_THAT(told(), HasSubstr("recipients[1].pgpPublicKey cannot be used"));
}

TEST_F(RecoveryKeys, HaveTheFingerprintThatSpecSays) {
  recipient(0)["fingerprint"] = std::string(40, 'a');
  EXPECT_THAT(told(), HasSubstr("which is 22c5efbeefa90aca00768b1dfacc355eedbce9e1"));
}

TEST_F(RecoveryKeys, OfOnePersonAloneNeedNoSecond) {
  wanted()["threshold"] = 1;
  EXPECT_THAT(told(), HasSubstr("recoveryKeys.initial.threshold must be from 2"));
  wanted()["threshold"] = 3;
  EXPECT_THAT(told(), HasSubstr("recoveryKeys.initial.threshold must be from 2"));
}

TEST_F(RecoveryKeys, NeedAClusterThatInitialisesItself) {
  case_.cluster.spec.erase("selfInit");
  EXPECT_THAT(told(), HasSubstr("needs spec.selfInit.enabled"));
}

}  // namespace recovery_keys_test
}  // namespace baokeeper::api
