#include "baokeeper/api/restore_from/recovery_login.hpp"

namespace baokeeper::api {

std::string to_text(const RecoveryLogin& login) {
  return kube::canonical_text(Object{{"secretID", login.secret_id},
                                     {"salt", login.salt},
                                     {"issuer", login.issuer},
                                     {"subject", login.subject},
                                     {"audience", login.audience}});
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
  RecoveryLogin login{
      member("secretID"), member("salt"), member("issuer"), member("subject"), member("audience")};
  return login.secret_id.empty() || login.salt.empty() ? std::nullopt : std::optional(login);
}

bool wants_recovery_login(const Cluster& cluster) {
  return at(cluster.spec, schema::kSpec.backup).is_object() &&
         cluster.annotation(kRecoveryLoginAnnotation) != "false";
}

std::string recovery_login_name(const Cluster& cluster) {
  return cluster.key.name + "-recovery-login";
}

}  // namespace baokeeper::api
