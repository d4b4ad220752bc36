#include "baokeeper/pki/chain.hpp"

#include "baokeeper/pki/issue.hpp"

#include <gtest/gtest.h>

namespace baokeeper::pki {
namespace chain_test {

const Time kNow = std::chrono::system_clock::from_time_t(1'795'000'000);
const SubjectNames kNames{{"openbao-cluster-c.local", "*.c.ns.svc"}, {}};

TEST(Chain, IsTakenByWhoTrustsItsAuthority) {
  const KeyPair ca = *generate_ca("c", kNow);
  const KeyPair other = *generate_ca("d", kNow);
  const KeyPair leaf = *issue_server_certificate(ca, kNames, "c", kNow);
  EXPECT_EQ(why_refused(leaf.certificate_pem, ca.certificate_pem, kNow), "");
  EXPECT_EQ(why_refused(leaf.certificate_pem, other.certificate_pem + ca.certificate_pem, kNow),
            "");
  EXPECT_EQ(why_refused(leaf.certificate_pem + ca.certificate_pem, other.certificate_pem, kNow),
            "self-signed certificate in certificate chain");
  EXPECT_NE(why_refused(leaf.certificate_pem, other.certificate_pem, kNow), "");
}

TEST(Chain, EndsWithTheLastAuthorityThatVerifiesIt) {
  const KeyPair old = *generate_ca("c", kNow - kAuthorityValidity + std::chrono::hours{240});
  const KeyPair renewed = *renew_ca(old, "c", kNow);
  const KeyPair unrelated = *generate_ca("d", kNow - kAuthorityValidity);
  const std::string leaf = issue_server_certificate(renewed, kNames, "c", kNow)->certificate_pem;
  const auto end_with = [&leaf](const std::string& trusted) {
    return first_issuer_to_end(leaf, trusted).value_or(Certificate{}).not_after;
  };
  EXPECT_EQ(end_with(unrelated.certificate_pem + old.certificate_pem), describe(old)->not_after);
  EXPECT_EQ(end_with(old.certificate_pem + renewed.certificate_pem), describe(renewed)->not_after);
  EXPECT_EQ(end_with(renewed.certificate_pem + old.certificate_pem), describe(renewed)->not_after);
  EXPECT_FALSE(first_issuer_to_end(leaf, unrelated.certificate_pem));
  EXPECT_FALSE(first_issuer_to_end("garbage", old.certificate_pem));
}

TEST(Chain, AKeyBetweenCertificatesIsLeftOut) {
  const KeyPair ca = *generate_ca("c", kNow);
  const std::string& pem = ca.certificate_pem;
  EXPECT_EQ(only_certificates(pem + ca.key_pem.reveal() + pem), pem + pem);
  EXPECT_EQ(only_certificates("-----BEGIN CERTIFICATE-----\n" + ca.key_pem.reveal() + pem), pem);
}

TEST(Chain, GarbageIsASentence) {
  const KeyPair ca = *generate_ca("c", kNow);
  EXPECT_EQ(why_refused("garbage", ca.certificate_pem, kNow), "it is no certificate in PEM");
  EXPECT_EQ(why_refused(ca.certificate_pem, "", kNow), "the CA is no certificate in PEM");
}

TEST(Chain, AWildcardStandsForOneLabel) {
  EXPECT_TRUE(covers(kNames, "openbao-cluster-c.local"));
  EXPECT_TRUE(covers(kNames, "c-0.c.ns.svc"));
  EXPECT_FALSE(covers(kNames, "c.ns.svc"));
  EXPECT_FALSE(covers(kNames, "a.c-0.c.ns.svc"));
  EXPECT_FALSE(covers(kNames, "localhost"));
}

}  // namespace chain_test
}  // namespace baokeeper::pki
