#include "baokeeper/pki/certificate.hpp"

#include "baokeeper/pki/issue.hpp"

#include <gtest/gtest.h>

namespace baokeeper::pki {
namespace certificate_test {

using namespace std::chrono_literals;

const Time kNow = std::chrono::system_clock::from_time_t(1'795'000'000);
const SubjectNames kNames{{"localhost", "c.ns.svc"}, {"127.0.0.1", "fd00::7"}};
constexpr auto kRotation = 24h * 30;

class ReissueTest : public testing::Test {
 protected:
  KeyPair ca = *generate_ca("c", kNow);
  KeyPair leaf = *issue_server_certificate(ca, kNames, "c.openbao.svc", kNow);
  SubjectNames expected = kNames;

  std::string reason(Time now = kNow, std::chrono::nanoseconds rotation = kRotation) {
    const auto reissue = needs_reissue(
        leaf.certificate_pem, leaf.key_pem, expected, rotation, ca.certificate_pem, now);
    return reissue ? std::string(to_string(reissue->reason)) + ": " + reissue->message : "";
  }
};

TEST_F(ReissueTest, AGoodCertificateStays) {
  EXPECT_EQ(reason(), "");
  expected.dns.pop_back();
  EXPECT_EQ(reason(), "") << "more names than expected do no harm";
  expected.ip_addresses = {"fd00:0:0:0::7"};
  EXPECT_EQ(reason(), "") << "an address in another spelling";
}

TEST_F(ReissueTest, AMissingNameIsNamed) {
  expected.dns.push_back("new.example");
  EXPECT_EQ(reason(), "NameMissing: it lacks the name new.example");
  expected = kNames;
  expected.ip_addresses.push_back("10.0.0.1");
  EXPECT_EQ(reason(), "NameMissing: it lacks the name 10.0.0.1");
}

TEST_F(ReissueTest, ANewCaOfTheSameNameIsNoticed) {
  ca = *generate_ca("c", kNow);
  EXPECT_EQ(reason(), "AuthorityChanged: it is not signed by the cluster's CA");
  ca.certificate_pem = "garbage";
  EXPECT_TRUE(reason().starts_with("AuthorityChanged"));
}

TEST_F(ReissueTest, AKeyOfAnotherIsNoticed) {
  leaf.key_pem = ca.key_pem;
  EXPECT_TRUE(reason().starts_with("KeyMismatch"));
  leaf.key_pem = Sensitive<std::string>();
  EXPECT_TRUE(reason().starts_with("KeyMismatch"));
}

TEST_F(ReissueTest, Garbage) {
  for (const std::string& text :
       {std::string(),
        std::string("garbage"),
        leaf.certificate_pem.substr(0, 300),
        leaf.key_pem.reveal(),
        std::string("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n")}) {
    leaf.certificate_pem = text;
    EXPECT_TRUE(reason().starts_with("CertificateMalformed")) << text;
  }
}

TEST_F(ReissueTest, RotationIsDueInTime) {
  const Time end = kNow + 24h * 365;
  EXPECT_EQ(reason(end - kRotation - 1min), "");
  EXPECT_TRUE(reason(end - kRotation + 1min).starts_with("RotationDue"));
  EXPECT_TRUE(reason(end + 1min).starts_with("RotationDue"));
  EXPECT_EQ(reason(kNow - 2h), "") << "the clock was ahead when it was issued";
  EXPECT_TRUE(reason(kNow - 24h * 31).starts_with("NotYetValid"));
}

TEST_F(ReissueTest, AnExcessiveRotationPeriodDoesNotReissueOnEveryPass) {
  EXPECT_EQ(reason(kNow, 24h * 400), "");
  EXPECT_EQ(reason(kNow + 24h * 100, 24h * 400), "");
  EXPECT_TRUE(reason(kNow + 24h * 103, 24h * 400).starts_with("RotationDue"));
}

TEST(ParseCertificate, ReadsTheFirstOfAChain) {
  const KeyPair ca = *generate_ca("c", kNow);
  const KeyPair leaf = *issue_server_certificate(ca, kNames, "c.openbao.svc", kNow);
  const auto parsed = parse_certificate(leaf.certificate_pem + ca.certificate_pem);
  ASSERT_TRUE(parsed.ok());
  EXPECT_EQ(parsed->subject, "O=OpenBao Operator, CN=c.openbao.svc");
  EXPECT_EQ(parsed->issuer, "O=OpenBao Operator, CN=c OpenBao Root CA");
  EXPECT_TRUE(parse_certificate("").is(ErrorKind::Malformed));
}

/// Whatever stands in a Secret, the answer is an error or a certificate.
TEST(ParseCertificate, SurvivesEveryDamagedByte) {
  const KeyPair ca = *generate_ca("c", kNow);
  const KeyPair leaf = *issue_server_certificate(ca, kNames, "c.openbao.svc", kNow);
  for (std::size_t at = 0; at < leaf.certificate_pem.size(); ++at) {
    std::string damaged = leaf.certificate_pem;
    damaged[at] = damaged[at] == 'A' ? 'B' : 'A';
    const auto reissue =
        needs_reissue(damaged, leaf.key_pem, kNames, kRotation, ca.certificate_pem, kNow);
    // A changed byte in the text around the base64 need not matter; inside, the signature breaks.
    const auto parsed = parse_certificate(damaged);
    EXPECT_TRUE(reissue.has_value() ||
                parsed->serial == parse_certificate(leaf.certificate_pem)->serial);
    (void)issue_server_certificate({damaged, ca.key_pem}, kNames, "x", kNow);
  }
}

TEST(Certificate, OneThatLastsUntilTheYear9997HasNotExpired) {
  const auto read = parse_certificate(R"(-----BEGIN CERTIFICATE-----
MIIBdzCCAR2gAwIBAgIUJqC2kiL8VtA3IXIXVFx3X0HI2Y4wCgYIKoZIzj0EAwIw
EDEOMAwGA1UEAwwFbmV2ZXIwIBcNMjYxMjI2MTA1MjM5WhgPOTk5NzAxMTIxMDUy
MzlaMBAxDjAMBgNVBAMMBW5ldmVyMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE
3hS90u0BEBGAOW1+H98mA+drPs8xx3OcCL83QbvZcGacElfnlsJcvMzYkQuMIyKx
I5DwuUMXQibrI0tt+Z23O6NTMFEwHQYDVR0OBBYEFP8cKWVDfQxH6mLmeUQr75pg
EdQaMB8GA1UdIwQYMBaAFP8cKWVDfQxH6mLmeUQr75pgEdQaMA8GA1UdEwEB/wQF
MAMBAf8wCgYIKoZIzj0EAwIDSAAwRQIhAMz2pe9ScQi0WY0x637REm73YGp6MMjp
YKBx74xzEKzJAiAeJ8Le+boD95B9M4AUiAX6JtcO11PsDdpmxgN51oOH/Q==
-----END CERTIFICATE-----
)");
  ASSERT_TRUE(read.ok());
  EXPECT_GT(read->not_after, Time(std::chrono::years{150}));
}

}  // namespace certificate_test
}  // namespace baokeeper::pki
