#include "baokeeper/net/tls_context_store.hpp"

#include "baokeeper/net/text_file.hpp"
#include "baokeeper/telemetry/log.hpp"

namespace baokeeper::net {
namespace {

constexpr std::chrono::seconds kRefreshEvery{10};

Result<TlsMaterial> load(const TlsSource& source) {
  TlsMaterial material = source.material;
  if (!source.ca_file.empty()) {
    auto text = read_text_file(source.ca_file);
    RETURN_IF_ERROR(text);
    material.ca = std::move(*text);
  }
  if (!source.certificate_file.empty()) {
    auto text = read_text_file(source.certificate_file);
    RETURN_IF_ERROR(text);
    material.certificate = std::move(*text);
  }
  if (!source.key_file.empty()) {
    auto text = read_text_file(source.key_file);
    RETURN_IF_ERROR(text);
    material.key = Sensitive<std::string>(std::move(*text));
  }
  return material;
}

}  // namespace

TlsContextStore::TlsContextStore(TlsSource source, TlsMaterial loaded, TlsContextPtr current)
    : source_(std::move(source)), loaded_(std::move(loaded)), current_(std::move(current)) {}

Result<std::unique_ptr<TlsContextStore>> TlsContextStore::open(TlsSource source) {
  auto material = load(source);
  if (!material.ok()) {
    return make_error(ErrorKind::Misconfigured, material.error().message);
  }
  // An empty CA file would otherwise mean "trust what the system trusts".
  if (!source.ca_file.empty() && material->ca.empty()) {
    return make_error(ErrorKind::Misconfigured, source.ca_file + " is empty");
  }
  auto context = make_client_tls(*material);
  RETURN_IF_ERROR(context);
  return std::unique_ptr<TlsContextStore>(
      new TlsContextStore(std::move(source), std::move(*material), std::move(*context)));
}

Result<bool> TlsContextStore::refresh() {
  auto material = load(source_);
  RETURN_IF_ERROR(material);
  if (*material == loaded_) {
    return false;
  }
  if (!source_.ca_file.empty() && material->ca.empty()) {
    return make_error(ErrorKind::Misconfigured, source_.ca_file + " is empty");
  }
  auto context = make_client_tls(*material);
  RETURN_IF_ERROR(context);
  loaded_ = std::move(*material);
  current_ = std::move(*context);
  return true;
}

async::Task<void> TlsContextStore::run(async::Clock& clock) {
  if (source_.ca_file.empty() && source_.certificate_file.empty() && source_.key_file.empty()) {
    co_return;
  }
  for (;;) {
    co_await clock.sleep_for(kRefreshEvery);
    const Result<bool> refreshed = refresh();
    if (!refreshed.ok()) {
      telemetry::log(telemetry::Level::Warning,
                     "TLS files cannot be used; the former ones stay",
                     {{"error", refreshed.error().message}});
    } else if (refreshed.value()) {
      telemetry::log(telemetry::Level::Info, "TLS files changed");
    }
  }
}

}  // namespace baokeeper::net
