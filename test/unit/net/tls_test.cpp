#include "unit/net/loopback.hpp"

#include "baokeeper/net/tls_context.hpp"
#include "baokeeper/net/tls_context_store.hpp"
#include "baokeeper/net/token_file.hpp"

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace baokeeper::net {
namespace tls_test {

using namespace baokeeper::test;

async::Task<HttpReply> hello(HttpRequest) {
  HttpReply reply;
  reply.body = "hello";
  co_return reply;
}

class TlsTest : public Loopback {
 protected:
  TlsTest() : directory_(::testing::TempDir() + "baokeeper-tls-" + std::to_string(::getpid())) {
    std::filesystem::create_directories(directory_);
  }
  ~TlsTest() override { std::filesystem::remove_all(directory_); }

  std::string path(const std::string& name) const { return directory_ + "/" + name; }
  void put(const std::string& name, const std::string& text) const {
    std::ofstream(path(name)) << text;
  }
  Result<HttpResponse> get(Origin origin) {
    return await(client_.send(std::move(origin), HttpRequest{}, {in(10s), false}));
  }

  std::string directory_;
  HttpClient client_{context_, clock_};
};

TEST_F(TlsTest, TrustsItsCaForNamesAndAddresses) {
  auto origin = serve(hello, true);
  EXPECT_TRUE(get(origin).ok()) << "127.0.0.1 is in the certificate";
  origin.server_name = "localhost";
  EXPECT_TRUE(get(origin).ok());
  origin.server_name = "";
  origin.address = "localhost";
  EXPECT_TRUE(get(origin).ok());
}

TEST_F(TlsTest, VerifiesIpv6Addresses) {
  HttpServerOptions options;
  options.address = "::1";
  options.tls = make_server_tls(authority_.issue("IP:::1")).value();
  HttpServer server(context_, clock_, options, hello);
  if (!server.listen().ok()) {
    GTEST_SKIP() << "no IPv6 on this machine";
  }
  background_.spawn("server", server.run());
  Origin origin = origin_at(server.port());
  origin.tls = client_tls();
  EXPECT_FALSE(get(origin).ok()) << "nobody listens on IPv4";
  origin.address = "::1";
  EXPECT_TRUE(get(origin).ok());
  EXPECT_EQ(origin.text(), "https://[::1]:" + std::to_string(origin.port));
  EXPECT_EQ(origin.host_header(), "[::1]:" + std::to_string(origin.port));
  origin.server_name = "::2";
  EXPECT_FALSE(get(origin).ok());
  cancel([&] { background_.cancel(); });
}

TEST_F(TlsTest, RefusesAnotherCa) {
  auto origin = serve(hello, true);
  const CertificateAuthority other;
  TlsMaterial material;
  material.ca = other.pem();
  origin.tls = *make_client_tls(material);
  const auto response = get(origin);
  ASSERT_TRUE(response.is(ErrorKind::Unreachable));
  EXPECT_EQ(response.error().reason, "CertificateRefused");
  EXPECT_EQ(client_.connections(), 0u);
}

TEST_F(TlsTest, ACaMayBeTrustedBesidesTheSystems) {
  auto origin = serve(hello, true);
  TlsMaterial material;
  material.ca = authority_.pem();
  material.system_roots = true;
  origin.tls = *make_client_tls(material);
  EXPECT_TRUE(get(origin).ok());
  material.ca.clear();
  origin.tls = *make_client_tls(material);
  EXPECT_FALSE(get(origin).ok());
}

TEST_F(TlsTest, VerifiesNothingOnlyWhenToldSo) {
  auto origin = serve(hello, true);
  origin.server_name = "example.test";
  TlsMaterial material;
  material.verify = false;
  origin.tls = *make_client_tls(material);
  EXPECT_TRUE(get(origin).ok());
}

TEST_F(TlsTest, RefusesAnotherName) {
  auto origin = serve(hello, true);
  for (const char* name : {"example.test", "127.0.0.2", "::1", "*", "localhost.test"}) {
    origin.server_name = name;
    const auto response = get(origin);
    ASSERT_TRUE(response.is(ErrorKind::Unreachable)) << name;
    if (OPENSSL_VERSION_MAJOR >= 4 && origin.server_name == "*") {  // refused before any handshake
      EXPECT_EQ(response.error().reason, "TlsFailed");
      continue;
    }
    EXPECT_EQ(response.error().reason, "CertificateRefused") << name;
    EXPECT_NE(response.error().message.find("mismatch (the certificate is for "), std::string::npos)
        << response.error().message;
  }
}

TEST_F(TlsTest, ClientShowsItsCertificate) {
  HttpServerOptions options;
  TlsMaterial server = authority_.issue("IP:127.0.0.1");
  server.ca = authority_.pem();
  options.tls = *make_server_tls(server);
  auto origin = serve(hello, false, options);
  origin.tls = client_tls();
  EXPECT_FALSE(get(origin).ok()) << "a client without certificate is refused";
  TlsMaterial identified = authority_.issue("DNS:client");
  identified.ca = authority_.pem();
  origin.tls = *make_client_tls(identified);
  EXPECT_TRUE(get(origin).ok());
}

TEST_F(TlsTest, UnusableMaterialIsMisconfigured) {
  TlsMaterial material;
  material.ca = "not a certificate";
  EXPECT_TRUE(make_client_tls(material).is(ErrorKind::Misconfigured));
  material = authority_.issue("DNS:a");
  EXPECT_TRUE(make_client_tls(material).ok());
  material.key = authority_.issue("DNS:b").key;
  EXPECT_TRUE(make_client_tls(material).is(ErrorKind::Misconfigured)) << "key of another";
  EXPECT_TRUE(make_server_tls(material).is(ErrorKind::Misconfigured));
  material.key = Sensitive<std::string>();
  EXPECT_TRUE(make_client_tls(material).is(ErrorKind::Misconfigured)) << "no key";
}

TEST_F(TlsTest, EncryptedKeyFailsWithoutPrompt) {
  TlsMaterial material = authority_.issue("DNS:a");
  BIO* in = BIO_new_mem_buf(material.key.reveal().data(), -1);
  EVP_PKEY* key = PEM_read_bio_PrivateKey(in, nullptr, nullptr, nullptr);
  BIO* out = BIO_new(BIO_s_mem());
  char secret[] = "secret";
  PEM_write_bio_PrivateKey(
      out, key, EVP_aes_128_cbc(), reinterpret_cast<unsigned char*>(secret), 6, nullptr, nullptr);
  char* text = nullptr;
  const long size = BIO_get_mem_data(out, &text);
  material.key = Sensitive<std::string>(std::string(text, static_cast<std::size_t>(size)));
  BIO_free(in);
  BIO_free(out);
  EVP_PKEY_free(key);
  EXPECT_TRUE(make_client_tls(material).is(ErrorKind::Misconfigured));
}

TEST_F(TlsTest, StoreMakesANewContextOnlyWhenTheContentChanges) {
  put("ca.crt", authority_.pem());
  TlsSource source;
  source.ca_file = path("ca.crt");
  auto store = TlsContextStore::open(source);
  ASSERT_TRUE(store.ok());
  const auto first = (*store)->current();
  put("ca.crt", authority_.pem());
  EXPECT_FALSE((*store)->refresh().value()) << "same content";
  const CertificateAuthority other;
  put("ca.crt", other.pem());
  EXPECT_TRUE((*store)->refresh().value());
  EXPECT_GT((*store)->current()->generation(), first->generation());
  const auto second = (*store)->current();
  put("ca.crt", "half written");
  EXPECT_FALSE((*store)->refresh().ok());
  EXPECT_EQ((*store)->current(), second) << "the old one stays";
  put("ca.crt", "");
  EXPECT_FALSE((*store)->refresh().ok()) << "an empty bundle must not mean the system's roots";
  std::filesystem::remove(path("ca.crt"));
  EXPECT_FALSE((*store)->refresh().ok());
  EXPECT_EQ((*store)->current(), second);
}

TEST_F(TlsTest, StoreThatCannotLoadIsMisconfigured) {
  TlsSource source;
  source.ca_file = path("absent");
  EXPECT_TRUE(TlsContextStore::open(source).is(ErrorKind::Misconfigured));
  put("empty", "");
  source.ca_file = path("empty");
  EXPECT_TRUE(TlsContextStore::open(source).is(ErrorKind::Misconfigured));
}

TEST_F(TlsTest, RenewedCaIsUsedWithinTenSecondsAndOldConnectionsGo) {
  auto origin = serve(hello, true);
  const CertificateAuthority other;
  put("ca.crt", authority_.pem());
  TlsSource source;
  source.ca_file = path("ca.crt");
  auto store = TlsContextStore::open(source);
  ASSERT_TRUE(store.ok());
  background_.spawn("TLS files", (*store)->run(clock_));
  poll();
  origin.tls = (*store)->current();
  ASSERT_TRUE(get(origin).ok());
  ASSERT_EQ(client_.idle_connections(), 1u);

  put("ca.crt", other.pem());
  clock_.advance(10s);
  poll();
  ASSERT_NE(origin.tls, (*store)->current());
  origin.tls = (*store)->current();
  EXPECT_FALSE(get(origin).ok()) << "the server's certificate is not from the new CA";
  EXPECT_EQ(client_.connections(), 0u) << "nor is the connection under the old one kept";

  put("ca.crt", other.pem() + authority_.pem());
  clock_.advance(10s);
  poll();
  origin.tls = (*store)->current();
  EXPECT_TRUE(get(origin).ok()) << "a bundle of both";
  background_.cancel();
  poll();
}

TEST_F(TlsTest, TokenIsReadAgainAfterAMinuteAndSurvivesAFailedRead) {
  put("token", "first\n");
  TokenFile file(path("token"));
  const auto now = clock_.now();
  EXPECT_EQ(file.token(now)->reveal(), "first");
  put("token", "second\n");
  EXPECT_EQ(file.token(now + 59s)->reveal(), "first");
  EXPECT_EQ(file.token(now + 60s)->reveal(), "second");
  put("token", "third\n");
  file.expire();
  EXPECT_EQ(file.token(now + 61s)->reveal(), "third");
  std::filesystem::remove(path("token"));
  EXPECT_EQ(file.token(now + 10min)->reveal(), "third");
  put("token", "\n");
  EXPECT_EQ(file.token(now + 20min)->reveal(), "third");
}

TEST_F(TlsTest, TokenThatWasNeverReadIsMisconfigured) {
  TokenFile file(path("absent"));
  EXPECT_TRUE(file.token(clock_.now()).is(ErrorKind::Misconfigured));
  put("absent", "now there");
  EXPECT_EQ(file.token(clock_.now())->reveal(), "now there");
  EXPECT_EQ(TokenFile(Sensitive<std::string>("constant")).token(clock_.now())->reveal(),
            "constant");
}

}  // namespace tls_test
}  // namespace baokeeper::net
