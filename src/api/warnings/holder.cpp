// Who holds a token. Each auth method has its own words for that in the token's metadata.
#include "baokeeper/api/warnings/warnings.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

std::string who_logged_in(const Object& lookup) {
  const Object& meta = kube::object_at(lookup, {"meta"});
  if (const auto account = kube::text_at(meta, {"service_account_name"}); !account.empty()) {
    return "ServiceAccount " + std::string(kube::text_at(meta, {"service_account_namespace"})) +
           "/" + std::string(account);
  }
  if (const auto user = kube::text_at(meta, {"username"}); !user.empty()) {
    return "user " + std::string(user);
  }
  if (const auto name = kube::text_at(meta, {"common_name"}); !name.empty()) {
    return "certificate " + std::string(name);
  }
  // A JWT mount has the subject only in the display name, after its own path.
  constexpr std::string_view kAccount = "system:serviceaccount:";
  const std::string_view shown = kube::text_at(lookup, {"display_name"});
  if (const auto at = shown.find(kAccount); at != std::string_view::npos) {
    std::string account(shown.substr(at + kAccount.size()));
    std::ranges::replace(account, ':', '/');
    return "ServiceAccount " + account;
  }
  return shown.starts_with("token-") ? "name " + std::string(shown) : "";
}

}  // namespace

std::string shown_name(std::string_view name) {
  constexpr std::size_t kLongest = 160;
  std::string shown(name.substr(0, kLongest));
  std::ranges::replace_if(shown, [](char letter) { return letter < ' ' || letter > '~'; }, '?');
  return shown;
}

std::string TokenHolder::text() const {
  if (role.empty()) {
    return who;
  }
  return "role " + role + (who.empty() ? "" : ", " + who);
}

TokenHolder token_holder(const Object& lookup) {
  const Object& meta = kube::object_at(lookup, {"meta"});
  std::string_view role = kube::text_at(lookup, {"role"});
  for (const std::string_view key : {"role", "role_name", "cert_name"}) {
    role = role.empty() ? kube::text_at(meta, {key}) : role;
  }
  return {shown_name(kube::text_at(lookup, {"path"})),
          shown_name(role),
          shown_name(who_logged_in(lookup))};
}

}  // namespace baokeeper::api
