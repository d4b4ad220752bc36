#include "baokeeper/api/restore_from/recovery_login.hpp"

namespace baokeeper::api {
namespace {

constexpr std::string_view kRecoveryKeyLabel = "Recovery login: ";

}  // namespace

std::string to_text(const RecoveryLogin& login) {
  Object text{{"secretID", login.secret_id},
              {"issuer", login.issuer},
              {"subject", login.subject},
              {"audience", login.audience}};
  if (!login.salt.empty()) {
    text["salt"] = login.salt;
  }
  if (!login.mount.empty()) {
    text["mount"] = login.mount;
  }
  return kube::canonical_text(text);
}

std::optional<RecoveryLogin> parse_recovery_login(std::string_view text) {
  boost::system::error_code error;
  const auto value = kube::json::parse(text, error);
  if (error || !value.is_object()) {
    return std::nullopt;
  }
  const auto member = [&value](std::string_view name) {
    return std::string(kube::text_at(value.get_object(), {name}));
  };
  RecoveryLogin login{member("secretID"),
                      member("salt"),
                      member("issuer"),
                      member("subject"),
                      member("audience"),
                      member("mount")};
  return login.secret_id.empty() ? std::nullopt : std::optional(login);
}

std::string labelled_key(const RecoveryLogin& login, std::string_view pem) {
  return std::string(kRecoveryKeyLabel) + to_text(login) + "\n" + std::string(pem);
}

std::optional<RecoveryLogin> login_of_key(std::string_view key) {
  if (!key.starts_with(kRecoveryKeyLabel)) {
    return std::nullopt;
  }
  key.remove_prefix(kRecoveryKeyLabel.size());
  return parse_recovery_login(key.substr(0, key.find('\n')));
}

bool wants_recovery_login(const Cluster& cluster) {
  return at(cluster.spec, schema::kSpec.backup).is_object() &&
         cluster.annotation(kRecoveryLoginAnnotation) != "false";
}

std::string recovery_login_name(const Cluster& cluster) {
  return cluster.key.name + "-recovery-login";
}

}  // namespace baokeeper::api
