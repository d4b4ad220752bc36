#include "secret_fields.hpp"

#include "../report/redact.hpp"

#include "baokeeper/base/text.hpp"
#include "baokeeper/base/url.hpp"

#include <algorithm>

namespace baokeeper::plugin::exported {
namespace {

constexpr auto kNowhere = std::string_view::npos;

bool has_any(std::string_view text, std::initializer_list<std::string_view> parts) {
  return std::ranges::any_of(parts, [text](auto part) { return text.find(part) != kNowhere; });
}

/// OpenBao masks the password of a URL, which then would not work elsewhere. It shows that of
/// user:password@tcp(host) and of password=... as it is.
bool has_inline_password(std::string_view address) {
  const std::string text = lower(address);
  for (const std::string_view key : {"password", "pwd", "secret", "token"}) {
    for (auto at = text.find(key); at != kNowhere; at = text.find(key, at + 1)) {
      const auto rest = trimmed_view(std::string_view(text).substr(at + key.size()));
      if (rest.starts_with('=')) {
        const auto start = rest.find_first_not_of("= '\"");
        if (start != kNowhere && !rest.substr(start).starts_with("{{")) {
          return true;
        }
      }
    }
  }
  const auto end = text.rfind('@');
  if (end == kNowhere) {
    return false;
  }
  const auto login = split_url(std::string_view(text).substr(0, end)).rest;
  const auto separator = login.find_first_of(":/");  // Oracle writes user/password
  return separator != kNowhere && login.substr(separator + 1) != "{{password}}";
}

bool has_secret_name(std::string_view name) {
  return name != "password_authentication" && name != "password_policy" &&
         (sounds_secret(name) || has_any(lower(name), {"key", "pem_", "_json"}));
}

}  // namespace

bool holds_secret(std::string_view name, const kube::json::value& given) {
  if (has_any(kube::json::serialize(given), {"PRIVATE KEY-----"})) {
    return true;
  }
  if (name == "provider_config" && given.is_object()) {
    return std::ranges::any_of(given.get_object(), [](const auto& member) {
      return has_secret_name(member.key()) && member.value().is_string();
    });
  }
  return (name == "url" || name.ends_with("_url")) && given.is_string() &&
         has_inline_password(given.get_string());
}

bool is_secret_detail(std::string_view name, const kube::json::value& given) {
  return holds_secret(name, given) || (given.is_string() && has_secret_name(name));
}

}  // namespace baokeeper::plugin::exported
