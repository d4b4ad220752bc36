#include "certificate.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>

namespace baokeeper::plugin::chart {
namespace {

// Tags of DER, and where RFC 5280 uses them.
constexpr unsigned kDerVersion = 0xA0, kDerExtensions = 0xA3, kDerDnsName = 0x82, kDerIp = 0x87;
constexpr std::string_view kAltNamesOid = "\x55\x1d\x11";

struct DerValue {
  unsigned tag = 0;
  std::string_view content;
};

/// The values that follow each other in `bytes`, up to the first that is cut off.
std::vector<DerValue> der_values(std::string_view bytes) {
  const auto byte = [&bytes](std::size_t at) { return static_cast<unsigned char>(bytes[at]); };
  std::vector<DerValue> values;
  while (bytes.size() >= 2) {
    const std::size_t digits = byte(1) < 0x80 ? 0 : byte(1) - 0x80U;
    if (digits > 3 || bytes.size() < 2 + digits) {
      break;
    }
    std::size_t length = digits == 0 ? byte(1) : 0;
    for (std::size_t at = 0; at < digits; ++at) {
      length = (length << 8U) | byte(2 + at);
    }
    if (bytes.size() - 2 - digits < length) {
      break;
    }
    values.push_back({byte(0), bytes.substr(2 + digits, length)});
    bytes.remove_prefix(2 + digits + length);
  }
  return values;
}

/// What is inside the first value of `bytes`.
std::string_view der_inside(std::string_view bytes) {
  const auto values = der_values(bytes);
  return values.empty() ? std::string_view() : values.front().content;
}

std::vector<std::string> alternative_names(std::string_view extensions) {
  std::vector<std::string> names, addresses;
  for (const DerValue& extension : der_values(der_inside(extensions))) {
    const auto parts = der_values(extension.content);
    if (parts.size() < 2 || parts.front().content != kAltNamesOid) {
      continue;
    }
    for (const DerValue& name : der_values(der_inside(parts.back().content))) {
      const std::string text = lower(name.content);
      if (name.tag == kDerDnsName && !text.empty() &&
          text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.*") == std::string::npos) {
        names.push_back(text);
      } else if (name.tag == kDerIp && name.content.size() == 4) {
        std::string& address = addresses.emplace_back();
        for (const char part : name.content) {
          address +=
              (address.empty() ? "" : ".") + std::to_string(static_cast<unsigned char>(part));
        }
      }
    }
  }
  names.insert(names.end(), addresses.begin(), addresses.end());
  return names;
}

}  // namespace

bool CertificateChain::covers(std::string_view host) const {
  const std::string wanted = lower(host);
  const auto dot = wanted.find('.');
  // OpenSSL, unlike Go, takes no wildcard before a single label.
  const bool may_be_wild = dot != std::string::npos && dot != wanted.rfind('.');
  return std::ranges::count(names, wanted) > 0 ||
         (may_be_wild && std::ranges::count(names, "*" + wanted.substr(dot)) > 0);
}

std::optional<CertificateChain> read_certificates(std::string_view pem) {
  constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----";
  constexpr std::size_t kIssuer = 2, kSubject = 4;  // among the fields after the version
  std::optional<CertificateChain> chain;
  for (auto at = pem.find(kBegin); at != std::string_view::npos; at = pem.find(kBegin)) {
    pem.remove_prefix(at + kBegin.size());
    std::string encoded(pem.substr(0, pem.find('-')));
    std::erase_if(encoded, [](char letter) { return letter <= ' '; });
    const auto der = base64_decode(encoded);
    auto fields = der ? der_values(der_inside(der_inside(*der))) : std::vector<DerValue>();
    if (!fields.empty() && fields.front().tag == kDerVersion) {
      fields.erase(fields.begin());
    }
    if (fields.size() <= kSubject) {
      break;
    }
    if (!chain) {
      chain.emplace();
      if (fields.back().tag == kDerExtensions) {
        chain->names = alternative_names(fields.back().content);
      }
    }
    chain->has_root = chain->has_root || fields[kIssuer].content == fields[kSubject].content;
  }
  return chain;
}

}  // namespace baokeeper::plugin::chart
