#include "kv_client.hpp"

#include "raw_json.hpp"

#include "baokeeper/base/approval.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/kube/object.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>
#include <utility>

namespace baokeeper::job {
namespace {

constexpr int kHttpOk = 200;
constexpr int kHttpNoContent = 204;
constexpr int kHttpForbidden = 403;
constexpr int kHttpNotFound = 404;
/// An answer may have 4 MiB, so this many names may have 800 bytes each.
constexpr std::size_t kNamesInPage = 5000;
/// KV 2 decrypts all names of a folder for each page.
constexpr std::chrono::seconds kKvTimeout{60};

/// As policies name it. `kind`: "data" or "metadata".
std::string kv_path(const KvMount& mount, std::string_view kind, const std::string& path) {
  return mount.versioned ? fmt::format("{}{}/{}", mount.path, kind, path.substr(mount.path.size()))
                         : path;
}

std::string kv_url(const KvMount& mount, std::string_view kind, const std::string& path) {
  return percent_encoded(kv_path(mount, kind, path), "/");
}

/// The server checks the policies before it looks for the mount. Any other 404 with words, such as
/// "namespace not found", comes before that check and proves no right.
bool lacks_mount(const bao::Answer& answer) {
  return answer.status == kHttpNotFound && errors_of(answer).starts_with("no handler for route");
}

bool lacks_entry(const bao::Answer& answer) {
  return answer.status == kHttpNotFound && errors_of(answer).empty();
}

bool is_held_back(const bao::Answer& answer) {
  return answer.status == kHttpOk && awaits_approval(answer.body.reveal());
}

/// A control group without a ttl holds a request back too, and its answer is just empty.
bool has_data(const bao::Answer& answer) {
  return answer.status == kHttpOk && raw_member(answer.body.reveal(), "data").starts_with('{');
}

bool answers_list(const bao::Answer& answer) {
  return has_data(answer) || lacks_entry(answer) || lacks_mount(answer);
}

KvReading reading_of(const KvMount& mount, const bao::Answer& answer) {
  KvReading reading;
  std::string_view data = raw_member(answer.body.reveal(), "data");
  if (mount.versioned) {
    const std::string_view metadata = raw_member(data, "metadata");
    const auto version = kube::parse_or_null(raw_member(metadata, "version"));
    reading.version = version.is_int64() ? version.get_int64() : 0;
    reading.destroyed = raw_member(metadata, "destroyed") == "true";
    const std::string_view custom = raw_member(metadata, "custom_metadata");
    reading.custom_metadata = custom == "{}" ? std::string_view() : custom;
    data = raw_member(data, "data");
  }
  if (answer.status == kHttpOk) {
    reading.kind = KvReading::Kind::Present;
    reading.data = Sensitive<std::string>(std::string(data.empty() ? "{}" : data));
  } else {
    reading.kind = reading.version > 0 ? KvReading::Kind::Deleted : KvReading::Kind::Absent;
  }
  return reading;
}

}  // namespace

kube::Object body_of(const bao::Answer& answer) {
  auto parsed = kube::parse_or_null(answer.body.reveal());
  return parsed.is_object() ? std::move(parsed.get_object()) : kube::Object{};
}

std::string errors_of(const bao::Answer& answer) {
  const kube::Object body = body_of(answer);
  std::string line;
  for (const auto& error : kube::array_at(body, {"errors"})) {
    std::istringstream words(error.is_string() ? std::string(error.get_string()) : std::string());
    for (std::string word; words >> word;) {
      line += (line.empty() ? "" : " ") + word;
    }
  }
  return line;
}

KvClient::KvClient(
    SendRequest send, std::string who, bao::Endpoint at, bao::Token token, std::string ns)
    : send_(std::move(send)),
      who_(std::move(who)),
      at_(std::move(at)),
      token_(std::move(token)),
      ns_(std::move(ns)) {}

async::Task<Result<bao::Answer>> KvClient::ask(std::string path,
                                               Sensitive<std::string> body) const {
  bao::Request request;
  request.at = at_;
  request.mutating = !body.empty();
  request.verb = request.mutating ? "POST" : "GET";
  request.path = std::move(path);
  request.token = token_;
  request.body = std::move(body);
  request.ns = ns_;
  request.timeout = kKvTimeout;
  auto answer = co_await send_(std::move(request));
  if (!answer.ok()) {
    const ErrorKind kind = answer.error().kind;
    co_return make_error(kind, fmt::format("{} did not answer ({}).", who_, to_string(kind)));
  }
  co_return answer;
}

Error KvClient::unexpected(const bao::Answer& answer) const {
  if (is_held_back(answer)) {
    return make_error(ErrorKind::Invalid, fmt::format("{} refused: {}.", who_, kAwaitsApproval));
  }
  if (answer.status == kHttpOk || answer.status == kHttpNoContent) {
    return make_error(ErrorKind::Invalid,
                      who_ +
                          " did not confirm the request. A policy may demand another person's "
                          "approval (control_group).");
  }
  return make_error(answer.status == kHttpForbidden ? ErrorKind::Forbidden : ErrorKind::ServerError,
                    fmt::format("{} answered {}: {}.", who_, answer.status, errors_of(answer)));
}

async::Task<Result<std::optional<KvMount>>> KvClient::mount_of(std::string path) const {
  const auto answer = co_await ask("sys/internal/ui/mounts/" + percent_encoded(path, "/"));
  CO_RETURN_IF_ERROR(answer);
  if (answer->status == kHttpForbidden) {
    co_return std::optional<KvMount>();
  }
  const kube::Object body = body_of(*answer);
  KvMount mount;
  mount.path = kube::text_at(body, {"data", "path"});
  mount.type = kube::text_at(body, {"data", "type"});
  mount.versioned = kube::text_at(body, {"data", "options", "version"}) == "2";
  if (answer->status != kHttpOk || !mount.path.ends_with('/') ||
      !(path + "/").starts_with(mount.path)) {
    co_return unexpected(*answer);
  }
  co_return std::optional(std::move(mount));
}

async::Task<Result<KvReading>> KvClient::read(KvMount mount,
                                              std::string path,
                                              std::int64_t version) const {
  const std::string query = version > 0 ? fmt::format("?version={}", version) : "";
  const auto answer = co_await ask(kv_url(mount, "data", path) + query);
  CO_RETURN_IF_ERROR(answer);
  if (has_data(*answer) || lacks_entry(*answer)) {
    co_return reading_of(mount, *answer);
  }
  KvReading reading;
  if (lacks_mount(*answer)) {
    reading.kind = KvReading::Kind::NoMount;
  } else if (is_held_back(*answer)) {
    reading.needs_approval = true;
  } else if (answer->status != kHttpForbidden) {
    co_return unexpected(*answer);
  }
  co_return reading;
}

async::Task<Result<std::vector<std::string>>> KvClient::list(KvMount mount,
                                                             std::string folder) const {
  std::vector<std::string> names;
  for (;;) {
    std::string url = fmt::format("{}?list=true", kv_url(mount, "metadata", folder));
    if (mount.versioned) {  // KV 1 has no pages
      url += fmt::format("&limit={}", kNamesInPage);
      url += names.empty() ? std::string() : "&after=" + percent_encoded(names.back(), "");
    }
    const auto answer = co_await ask(std::move(url));
    CO_RETURN_IF_ERROR(answer);
    if (!answers_list(*answer)) {
      co_return unexpected(*answer);
    }
    const std::size_t known = names.size();
    const kube::Object body = body_of(*answer);
    for (const auto& name : kube::array_at(body, {"data", "keys"})) {
      if (name.is_string() && (known == 0 || name.get_string() > names[known - 1])) {
        names.emplace_back(name.get_string());
      }
    }
    if (!mount.versioned || names.size() - known < kNamesInPage) {
      co_return names;
    }
  }
}

async::Task<bool> KvClient::may_list(KvMount mount, std::string folder) const {
  const std::string query = mount.versioned ? "?list=true&limit=1" : "?list=true";
  const auto answer = co_await ask(kv_url(mount, "metadata", folder) + query);
  co_return answer.ok() && answers_list(*answer);
}

async::Task<bool> KvClient::may_write(KvMount mount, std::string path, bool exists) const {
  kube::Object question;
  question["paths"].emplace_array().emplace_back(kv_path(mount, "data", path));
  const auto answer = co_await ask("sys/capabilities-self",
                                   Sensitive<std::string>(kube::json::serialize(question)));
  if (!answer.ok() || answer->status != kHttpOk || is_held_back(*answer)) {
    co_return true;
  }
  const kube::Object body = body_of(*answer);
  const std::string_view needed = exists ? "update" : "create";
  co_return std::ranges::any_of(
      kube::array_at(body, {"capabilities"}), [needed](const kube::json::value& has) {
        return has.is_string() && (has.get_string() == "root" || has.get_string() == needed);
      });
}

async::Task<Result<std::int64_t>> KvClient::write(KvMount mount,
                                                  std::string path,
                                                  Sensitive<std::string> data,
                                                  std::int64_t expected) const {
  if (mount.versioned) {
    data = Sensitive<std::string>(
        fmt::format(R"({{"options":{{"cas":{}}},"data":{}}})", expected, data.reveal()));
  }
  const auto answer = co_await ask(kv_url(mount, "data", path), std::move(data));
  CO_RETURN_IF_ERROR(answer);
  const std::int64_t version = kube::number_at(body_of(*answer), {"data", "version"});
  if (mount.versioned && answer->status == kHttpOk && version > 0) {
    co_return version;
  }
  if (!mount.versioned && answer->status == kHttpNoContent) {
    co_return 0;
  }
  Error error = unexpected(*answer);
  if (error.message.find("check-and-set parameter did not match") != std::string::npos) {
    error.kind = ErrorKind::Conflict;
  }
  co_return error;
}

async::Task<Result<std::string>> KvClient::read_settings(KvMount mount, std::string path) const {
  const auto answer = co_await ask(kv_url(mount, "metadata", path));
  CO_RETURN_IF_ERROR(answer);
  if (lacks_entry(*answer)) {
    co_return make_error(ErrorKind::NotFound, who_ + " has no such secret.");
  }
  if (!has_data(*answer)) {
    co_return unexpected(*answer);
  }
  const std::string_view all = raw_member(answer->body.reveal(), "data");
  std::string members;
  for (const char* name :
       {"custom_metadata", "max_versions", "cas_required", "delete_version_after"}) {
    const std::string_view value = raw_member(all, name);
    if (!value.empty() && value != "{}" && value != "0" && value != "false" && value != R"("0s")") {
      members += fmt::format(R"({}"{}":{})", members.empty() ? "" : ",", name, value);
    }
  }
  co_return members.empty() ? members : "{" + members + "}";
}

async::Task<Result<Done>> KvClient::write_settings(KvMount mount,
                                                   std::string path,
                                                   std::string body) const {
  const auto answer =
      co_await ask(kv_url(mount, "metadata", path), Sensitive<std::string>(std::move(body)));
  CO_RETURN_IF_ERROR(answer);
  // Success has a body only with warnings, and a request that is held back always has one.
  const bool warns = answer->status == kHttpOk && !is_held_back(*answer) &&
                     !kube::array_at(body_of(*answer), {"warnings"}).empty();
  if (answer->status != kHttpNoContent && !warns) {
    co_return unexpected(*answer);
  }
  co_return Done{};
}

}  // namespace baokeeper::job
