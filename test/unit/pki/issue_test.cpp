#include "baokeeper/pki/issue.hpp"

#include "unit/pki/openssl_command.hpp"

#include "baokeeper/pki/key.hpp"

#include <openssl/err.h>

namespace baokeeper::pki {
namespace issue_test {

using namespace std::chrono_literals;
using Strings = std::vector<std::string>;

const Time kNow = std::chrono::system_clock::from_time_t(1'795'000'000);  // 2026-11-18
const SubjectNames kNames{{"localhost", "*.c.ns.svc", "c.ns.svc.cluster.local"},
                          {"127.0.0.1", "::1"}};

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

class IssueTest : public OpensslCommand {
 protected:
  KeyPair ca(std::string name = "c", Time now = kNow) {
    auto made = generate_ca(name, now);
    EXPECT_TRUE(made.ok());
    return *made;
  }
  KeyPair server(const KeyPair& authority, const SubjectNames& names = kNames) {
    auto made = issue_server_certificate(authority, names, "c.openbao.svc", kNow);
    EXPECT_TRUE(made.ok()) << made.error().message;
    return *made;
  }
  std::string verify(const std::string& options, const KeyPair& authority, const KeyPair& leaf) {
    return openssl("verify -x509_strict -attime 1795000000 " + options + " -CAfile " +
                   file("ca.crt", authority.certificate_pem) + " " +
                   file("tls.crt", leaf.certificate_pem));
  }
};

TEST_F(IssueTest, OpensslAcceptsTheChainStrictly) {
  const KeyPair authority = ca();
  const KeyPair leaf = server(authority);
  for (const char* options : {"",
                              "-purpose sslserver",
                              "-purpose sslclient",
                              "-verify_hostname localhost",
                              "-verify_hostname c-0.c.ns.svc",
                              "-verify_ip 127.0.0.1",
                              "-verify_ip ::1"}) {
    EXPECT_TRUE(has(verify(options, authority, leaf), "tls.crt: OK"))
        << options << verify(options, authority, leaf);
  }
  EXPECT_TRUE(has(verify("-verify_hostname other.ns.svc", authority, leaf), "hostname mismatch"));
  EXPECT_TRUE(has(verify("", ca(), leaf), "exit 2")) << "another CA of the same name";
}

TEST_F(IssueTest, CaIsWhatTheSpecSays) {
  const KeyPair authority = ca();
  const std::string text = openssl("x509 -noout -text -nameopt oneline -in " +
                                   file("ca.crt", authority.certificate_pem));
  EXPECT_TRUE(has(text, "Subject: O = OpenBao Operator, CN = c OpenBao Root CA")) << text;
  EXPECT_TRUE(has(text, "ecdsa-with-SHA256"));
  EXPECT_TRUE(has(text, "NIST CURVE: P-256"));
  EXPECT_TRUE(has(text, "X509v3 Key Usage: critical\n                Certificate Sign, CRL Sign"));
  EXPECT_TRUE(has(text, "CA:TRUE"));
  EXPECT_TRUE(authority.key_pem.reveal().starts_with("-----BEGIN EC PRIVATE KEY-----\n"));
  EXPECT_TRUE(
      has(openssl("ec -noout -in " + file("ca.key", authority.key_pem.reveal())), "read EC key"));
  const auto facts = parse_certificate(authority.certificate_pem);
  ASSERT_TRUE(facts.ok());
  EXPECT_TRUE(facts->is_authority);
  EXPECT_EQ(facts->not_before, kNow - 24h * 30);
  EXPECT_EQ(facts->not_after, kNow + 24h * 3650);
}

TEST_F(IssueTest, ServerCertificateIsWhatTheSpecSays) {
  const KeyPair authority = ca();
  const KeyPair leaf = server(authority);
  const std::string text =
      openssl("x509 -noout -text -nameopt oneline -in " + file("tls.crt", leaf.certificate_pem));
  EXPECT_TRUE(has(text, "Subject: O = OpenBao Operator, CN = c.openbao.svc")) << text;
  EXPECT_TRUE(
      has(text, "X509v3 Key Usage: critical\n                Digital Signature, Key Encipherment"));
  EXPECT_TRUE(has(text, "TLS Web Server Authentication, TLS Web Client Authentication"));
  EXPECT_TRUE(has(text, "CA:FALSE"));
  EXPECT_TRUE(key_belongs_to(leaf.certificate_pem, leaf.key_pem));
  const auto facts = parse_certificate(leaf.certificate_pem);
  ASSERT_TRUE(facts.ok());
  EXPECT_EQ(facts->not_before, kNow - 24h * 30);
  EXPECT_EQ(facts->not_after, kNow + 24h * 365);
  EXPECT_EQ(facts->names.dns, kNames.dns);
  EXPECT_EQ(facts->names.ip_addresses, kNames.ip_addresses);
  EXPECT_EQ(facts->issuer_key_id, parse_certificate(authority.certificate_pem)->key_id);
  EXPECT_FALSE(facts->issuer_key_id.empty());
  EXPECT_EQ(facts->serial.size(), 32u) << "128 bits";
  EXPECT_NE(facts->serial, parse_certificate(server(authority).certificate_pem)->serial);
}

TEST_F(IssueTest, ARenewedCaAndTheOldOneVouchForTheSameServers) {
  const KeyPair old = ca("c", kNow - 24h * 365 * 9);
  const auto renewed = renew_ca(old, "c", kNow);
  ASSERT_TRUE(renewed.ok()) << renewed.error().message;
  const auto facts = parse_certificate(renewed->certificate_pem);
  EXPECT_EQ(facts->not_after, kNow + kAuthorityValidity);
  EXPECT_NE(facts->serial, parse_certificate(old.certificate_pem)->serial);
  EXPECT_EQ(renewed->key_pem.reveal(), old.key_pem.reveal());
  for (const auto& [trusted, leaf] : {std::pair{old, server(*renewed)}, {*renewed, server(old)}}) {
    EXPECT_TRUE(has(verify("", trusted, leaf), "tls.crt: OK")) << verify("", trusted, leaf);
  }
  EXPECT_TRUE(
      renew_ca({old.certificate_pem, ca().key_pem}, "c", kNow).is(ErrorKind::Misconfigured));
}

TEST_F(IssueTest, OnlyACaOfOursIsOursToRenew) {
  const auto parsed = [](const KeyPair& pair) { return *parse_certificate(pair.certificate_pem); };
  EXPECT_TRUE(is_generated_ca(parsed(ca()), "c"));
  EXPECT_TRUE(is_generated_ca(parsed(ca(std::string(63, 'x'))), std::string(63, 'x')));
  EXPECT_FALSE(is_generated_ca(parsed(ca()), "d"));
  EXPECT_FALSE(is_generated_ca(parsed(server(ca())), "c"));
}

TEST_F(IssueTest, TheLongestNamesFit) {
  const KeyPair authority = ca(std::string(63, 'x'));
  auto leaf =
      issue_server_certificate(authority, kNames, std::string(63, 'x') + ".openbao.svc", kNow);
  ASSERT_TRUE(leaf.ok()) << leaf.error().message;
  EXPECT_TRUE(has(verify("", authority, *leaf), "OK")) << verify("", authority, *leaf);
}

TEST_F(IssueTest, ANameIsOneNameWhateverIsInIt) {
  const KeyPair leaf = server(ca(), {{"a,DNS:b", "c\nd"}, {}});
  EXPECT_EQ(parse_certificate(leaf.certificate_pem)->names.dns, (Strings{"a,DNS:b", "c\nd"}));
}

TEST_F(IssueTest, NeverOutlivesItsCa) {
  const KeyPair old = ca("c", kNow - 24h * 3600);
  const KeyPair leaf = server(old);
  EXPECT_EQ(parse_certificate(leaf.certificate_pem)->not_after,
            parse_certificate(old.certificate_pem)->not_after);
  const KeyPair expired = ca("c", kNow - 24h * 3651);
  EXPECT_TRUE(issue_server_certificate(expired, kNames, "x", kNow).is(ErrorKind::Misconfigured));
}

TEST_F(IssueTest, RefusesACaThatIsNone) {
  const KeyPair authority = ca();
  const KeyPair leaf = server(authority);
  EXPECT_TRUE(issue_server_certificate(leaf, kNames, "x", kNow).is(ErrorKind::Misconfigured));
  KeyPair mixed{authority.certificate_pem, ca().key_pem};
  EXPECT_TRUE(issue_server_certificate(mixed, kNames, "x", kNow).is(ErrorKind::Misconfigured));
  EXPECT_TRUE(issue_server_certificate({}, kNames, "x", kNow).is(ErrorKind::Malformed));
  KeyPair keyless{authority.certificate_pem, Sensitive<std::string>("garbage")};
  EXPECT_TRUE(issue_server_certificate(keyless, kNames, "x", kNow).is(ErrorKind::Malformed));
  EXPECT_TRUE(
      issue_server_certificate(authority, {{}, {"300.1.1.1"}}, "x", kNow).is(ErrorKind::Malformed));
}

TEST_F(IssueTest, SignsWithACaThatSomebodyBrought) {
  // RSA and PKCS#8, made by openssl without our code.
  openssl("req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=brought" +
          std::string(" -addext keyUsage=critical,keyCertSign -keyout ") + path("k") + " -out " +
          path("c"));
  const KeyPair brought{read("c"), Sensitive<std::string>(read("k"))};
  ASSERT_TRUE(has(brought.key_pem.reveal(), "BEGIN PRIVATE KEY")) << "PKCS#8";
  const Time now = parse_certificate(brought.certificate_pem)->not_before + 1h;
  auto leaf = issue_server_certificate(brought, kNames, "x", now);
  ASSERT_TRUE(leaf.ok()) << leaf.error().message;
  const std::string verdict = openssl("verify -x509_strict -CAfile " + path("c") + " " +
                                      file("tls.crt", leaf->certificate_pem));
  EXPECT_TRUE(has(verdict, "tls.crt: OK")) << verdict;
}

TEST_F(IssueTest, SelfSignedServesAnEndpoint) {
  auto made =
      self_signed_certificate({{"baokeeper-metrics"}, {"10.0.0.1"}}, "baokeeper-metrics", kNow);
  ASSERT_TRUE(made.ok());
  EXPECT_TRUE(key_belongs_to(made->certificate_pem, made->key_pem));
  EXPECT_FALSE(parse_certificate(made->certificate_pem)->is_authority);
  EXPECT_TRUE(has(verify("-purpose sslserver -verify_hostname baokeeper-metrics", *made, *made),
                  "tls.crt: OK"))
      << verify("", *made, *made);
}

TEST_F(IssueTest, LeavesNoErrorForTheNextTlsCall) {
  (void)parse_certificate("garbage");
  (void)load_key(Sensitive<std::string>("garbage"));
  (void)issue_server_certificate({}, kNames, "x", kNow);
  EXPECT_EQ(ERR_peek_error(), 0u);
}

}  // namespace issue_test
}  // namespace baokeeper::pki
