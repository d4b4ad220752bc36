#include "metrics_certificate.hpp"

#include "baokeeper/net/text_file.hpp"
#include "baokeeper/pki/certificate.hpp"
#include "baokeeper/pki/issue.hpp"
#include "baokeeper/telemetry/log.hpp"

namespace baokeeper::app {
namespace {

constexpr std::chrono::seconds kLookEvery{10};

Result<std::string> read(const std::string& path) {
  auto text = net::read_text_file(path);
  if (!text) {
    return make_error(ErrorKind::Misconfigured, text.error().message);
  }
  if (text->empty()) {
    return make_error(ErrorKind::Misconfigured, path + " is empty");
  }
  return text;
}

}  // namespace

Result<std::unique_ptr<MetricsCertificate>> MetricsCertificate::open(async::Clock& clock,
                                                                     CertificateFiles files) {
  std::unique_ptr<MetricsCertificate> made(new MetricsCertificate(clock, std::move(files)));
  const auto first = made->refresh();
  RETURN_IF_ERROR(first);
  return made;
}

Result<net::TlsMaterial> MetricsCertificate::material() {
  net::TlsMaterial material;
  if (!files_.certificate.empty()) {
    auto certificate = read(files_.certificate);
    RETURN_IF_ERROR(certificate);
    auto key = read(files_.key);
    RETURN_IF_ERROR(key);
    material.certificate = std::move(certificate).value();
    material.key = Sensitive<std::string>(std::move(key).value());
    return material;
  }
  const auto now = clock_.wall_now();
  if (now < remake_at_) {
    return loaded_;
  }
  const pki::SubjectNames names{{"localhost", "baokeeper-metrics"}, {"127.0.0.1"}};
  auto made = pki::self_signed_certificate(names, "baokeeper-metrics", now);
  RETURN_IF_ERROR(made);
  const auto certificate = pki::parse_certificate(made->certificate_pem);
  RETURN_IF_ERROR(certificate);
  remake_at_ = now + (certificate->not_after - now) * 2 / 3;
  material.certificate = made->certificate_pem;
  material.key = made->key_pem;
  return material;
}

Result<bool> MetricsCertificate::refresh() {
  auto found = material();
  RETURN_IF_ERROR(found);
  if (context_ != nullptr && found.value() == loaded_) {
    return false;
  }
  auto context = net::make_server_tls(found.value());
  if (!context) {
    return make_error(ErrorKind::Misconfigured,
                      files_.certificate.empty() ? context.error().message
                                                 : files_.certificate + " and " + files_.key +
                                                       ": " + context.error().message);
  }
  loaded_ = std::move(found).value();
  context_ = std::move(context).value();
  return true;
}

async::Task<void> MetricsCertificate::run(net::HttpServer& server) {
  std::string told;
  while (true) {
    co_await clock_.sleep_for(kLookEvery);
    const auto changed = refresh();
    if (!changed && changed.error().message != told) {
      told = changed.error().message;
      telemetry::log(telemetry::Level::Warning,
                     "The new certificate of /metrics cannot be used; the old one stays",
                     {{"error", told}});
    } else if (changed && changed.value()) {
      told.clear();
      server.set_tls(context_);
    }
  }
}

}  // namespace baokeeper::app
