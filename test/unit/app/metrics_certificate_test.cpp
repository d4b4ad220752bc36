#include "../../../src/app/endpoints/metrics_certificate.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/pki/issue.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace baokeeper::app {
namespace metrics_certificate_test {

class MetricsCertificateTest : public testing::Test {
 protected:
  MetricsCertificateTest()
      : directory_(std::filesystem::path(testing::TempDir()) /
                   ("baokeeper-metrics-" + std::to_string(::getpid()))) {
    std::filesystem::create_directories(directory_);
  }
  ~MetricsCertificateTest() override { std::filesystem::remove_all(directory_); }

  CertificateFiles files() const {
    return {(directory_ / "tls.crt").string(), (directory_ / "tls.key").string()};
  }
  void write_pair() {
    const pki::SubjectNames names{{"localhost"}, {}};
    const auto made = pki::self_signed_certificate(names, "m", clock_.wall_now()).value();
    std::ofstream(files().certificate) << made.certificate_pem;
    std::ofstream(files().key) << made.key_pem.reveal();
  }

  boost::asio::io_context context_{1};
  async::FakeClock clock_{context_};
  std::filesystem::path directory_;
};

TEST_F(MetricsCertificateTest, AMissingFileIsNamed) {
  const auto opened = MetricsCertificate::open(clock_, files());
  ASSERT_TRUE(opened.is(ErrorKind::Misconfigured));
  EXPECT_NE(opened.error().message.find("tls.crt"), std::string::npos);
}

TEST_F(MetricsCertificateTest, ChangedFilesAreReadAgainAndBrokenOnesAreNot) {
  write_pair();
  const auto certificate = MetricsCertificate::open(clock_, files()).value();
  const auto first = certificate->current();
  EXPECT_FALSE(certificate->refresh().value());
  write_pair();
  EXPECT_TRUE(certificate->refresh().value());
  EXPECT_NE(certificate->current(), first);
  const auto second = certificate->current();
  std::ofstream(files().key) << "nonsense";
  EXPECT_FALSE(certificate->refresh().ok());
  EXPECT_EQ(certificate->current(), second);
}

TEST_F(MetricsCertificateTest, ItsOwnIsMadeAnewBeforeItExpires) {
  const auto certificate = MetricsCertificate::open(clock_, {}).value();
  const auto first = certificate->current();
  EXPECT_FALSE(certificate->refresh().value());
  clock_.advance(std::chrono::hours{24 * 365});
  EXPECT_TRUE(certificate->refresh().value());
  EXPECT_NE(certificate->current(), first);
}

}  // namespace metrics_certificate_test
}  // namespace baokeeper::app
