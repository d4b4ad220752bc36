#include "baokeeper/api/backup/restore_undo.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

namespace baokeeper::api {

std::string undo_command(const Restore& restore, const std::string& key) {
  const auto role = text_at(restore.spec, schema::kRestoreSpec.jwtAuthRole);
  const auto secret = text_at(restore.spec, schema::kRestoreSpec.tokenSecretRef.name);
  std::string login;
  if (!role.empty()) {
    login = " --role " + shell_word(role);
  } else if (!secret.empty()) {
    login = " --token-secret " + shell_word(secret);
  }
  return fmt::format("kubectl baokeeper restore {} --key {}{} -n {}",
                     restore.cluster().name,
                     shell_word(key),
                     login,
                     restore.key.namespace_);
}

std::string why_it_is_final(const RestoreStatus& status) {
  return status.undo && !status.undo->unavailable.empty()
             ? "The restore cannot be undone: " + as_sentence(status.undo->unavailable)
             : "";
}

std::string undo_operation_id(std::string_view restore_uid) {
  constexpr std::size_t kIdDigits = 8;
  return sha256_hex(restore_uid).substr(0, kIdDigits);
}

}  // namespace baokeeper::api
