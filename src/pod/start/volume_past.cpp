#include "volume_past.hpp"

#include "../atomic_file.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/json.hpp"

#include <fmt/format.h>

#include <fcntl.h>
#include <optional>
#include <sstream>
#include <sys/stat.h>

namespace baokeeper::pod {
namespace {

/// "BIRTH ACCOUNT STATE"
constexpr const char* kLastUseFile = "/last-use";
constexpr std::string_view kNotKnown = "-";

/// Of the Raft log, whose file a server never replaces. Nothing where there is none.
std::optional<std::string> birth_of_log(const std::string& directory) {
  struct statx found{};
  if (::statx(AT_FDCWD, (directory + "/raft/raft.db").c_str(), 0, STATX_BTIME, &found) != 0) {
    return std::nullopt;
  }
  return (found.stx_mask & STATX_BTIME) != 0 ? std::to_string(found.stx_btime.tv_sec)
                                             : std::string(kNotKnown);
}

std::string uid_of_account(const std::string& account) {
  const auto token = read_file(account + "/token");
  std::string_view claims = token ? std::string_view(*token) : "";
  claims = claims.substr(claims.find('.') + 1);
  const auto text = base64url_decode(claims.substr(0, claims.find('.')));
  boost::system::error_code malformed;
  const auto parsed = boost::json::parse(text ? *text : "", malformed);
  const std::string_view uid =
      parsed.is_object()
          ? json_members::text_at(parsed.get_object(), {"kubernetes.io", "serviceaccount", "uid"})
          : "";
  return std::string(uid.empty() ? kNotKnown : uid);
}

bool write_last_use(const std::string& directory,
                    std::string_view account,
                    std::string_view state) {
  const auto birth = birth_of_log(directory);
  if (!birth) {
    return false;
  }
  auto file = AtomicFile::create(directory + kLastUseFile, 0660);
  return file && file->write(fmt::format("{} {} {}", *birth, account, state)) && file->commit();
}

bool is_another(std::string_view before, std::string_view now) {
  return before != now && before != kNotKnown && now != kNotKnown;
}

}  // namespace

VolumePast past_of_volume(const std::string& data_directory, const std::string& account) {
  const auto text = read_file(data_directory + kLastUseFile);
  std::istringstream words(text ? *text : "");
  std::string birth;
  std::string uid;
  std::string state;
  if (!(words >> birth >> uid >> state)) {
    return VolumePast::InUse;
  }
  if (state == "restored" || is_another(birth, birth_of_log(data_directory).value_or(birth))) {
    return VolumePast::Restored;
  }
  // A cluster that is deleted and applied again has a new account, too, but its servers had
  // stopped.
  if (state == "stopped") {
    return VolumePast::StoppedCleanly;
  }
  return is_another(uid, uid_of_account(account)) ? VolumePast::Restored : VolumePast::InUse;
}

bool mark_in_use(const std::string& data_directory, const std::string& account) {
  return write_last_use(data_directory, uid_of_account(account), "running");
}

void mark_clean_stop(const std::string& data_directory) {
  write_last_use(data_directory, kNotKnown, "stopped");
}

void mark_as_restored(const std::string& data_directory) {
  write_last_use(data_directory, kNotKnown, "restored");
}

}  // namespace baokeeper::pod
