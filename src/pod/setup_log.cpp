#include "setup_log.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/go_panic.hpp"
#include "baokeeper/base/server_report.hpp"

#include <boost/json.hpp>

#include <algorithm>
#include <array>
#include <utility>

namespace baokeeper::pod {
namespace {

/// The rest of a longer line is not read.
constexpr std::size_t kLongestLine = 16U << 10U;

/// A line of the logger "core".
struct CoreLine {
  std::string time;
  bool is_error = false;
  std::string message;
  std::string error;
};

/// Of `"a \"b\""`, or of a word without quotes.
std::string unquoted(std::string_view value) {
  if (!value.starts_with('"')) {
    return std::string(value);
  }
  std::string text;
  for (std::size_t at = 1; at < value.size() && value[at] != '"'; ++at) {
    const bool escaped = value[at] == '\\' && at + 1 < value.size();
    at += escaped ? 1 : 0;
    text += escaped && (value[at] == 'n' || value[at] == 't') ? ' ' : value[at];
  }
  return text;
}

/// `TIME [ERROR] core: MESSAGE: error="..."`. Only the start of a line counts: further on it may
/// repeat what a client sent.
std::optional<CoreLine> parse_text_line(std::string_view line) {
  constexpr std::string_view kError = " [ERROR] core: ";
  constexpr std::string_view kInfo = " [INFO]  core: ";
  constexpr std::string_view kField = ": error=";
  const std::string_view time = line.substr(0, line.find(' '));
  line.remove_prefix(time.size());
  const bool is_error = line.starts_with(kError);
  if (!is_error && !line.starts_with(kInfo)) {
    return std::nullopt;
  }
  line.remove_prefix(kError.size());
  const auto field = line.find(kField);
  return CoreLine{
      std::string(time),
      is_error,
      std::string(line.substr(0, field)),
      field == std::string_view::npos ? "" : unquoted(line.substr(field + kField.size()))};
}

std::optional<CoreLine> parse_json_line(std::string_view line) {
  if (line.find(R"("@module":"core")") == std::string_view::npos) {
    return std::nullopt;
  }
  boost::system::error_code failed;
  const auto parsed = boost::json::parse(line, failed);
  const auto text = [object = parsed.if_object()](std::string_view name) {
    const auto* value = object == nullptr ? nullptr : object->if_contains(name);
    return value != nullptr && value->is_string() ? std::string(value->get_string()) : "";
  };
  if (text("@module") != "core") {
    return std::nullopt;
  }
  return CoreLine{text("@timestamp"), text("@level") == "error", text("@message"), text("error")};
}

/// The watchdog can only make the server encrypt. A start needs the other direction.
bool says_that_seal_fails(std::string_view line) {
  const std::string words = "failed to decrypt seal health test value";
  return line.starts_with('{')
             ? line.find(R"("@message":")" + words) != std::string_view::npos
             : line.substr(line.find(' ') + 1).starts_with("[WARN]  core.autoseal: " + words);
}

/// The setup was interrupted by an election or a shutdown, which says nothing about the next one.
bool was_interrupted(std::string_view error) {
  constexpr std::array<std::string_view, 8> kInterruptions{"context canceled",
                                                           "leadership lost",
                                                           "leadership transfer in progress",
                                                           "node is not the leader",
                                                           "raft is already shutdown",
                                                           "timed out enqueuing operation",
                                                           "readonly storage",
                                                           "Vault is sealed"};
  return std::ranges::any_of(kInterruptions, [error](std::string_view words) {
    return error.find(words) != std::string_view::npos;
  });
}

}  // namespace

std::vector<SetupEvent> SetupLog::read(std::string_view bytes) {
  std::vector<SetupEvent> events;
  for (const char byte : bytes) {
    if (byte == '\n') {
      if (auto event = read_line(line_)) {
        events.push_back(std::move(*event));
      }
      line_.clear();
    } else if (line_.size() < kLongestLine) {
      line_ += byte;
    }
  }
  return events;
}

std::optional<SetupEvent> SetupLog::failure(SetupEvent::Kind kind, std::string error) const {
  // This error does not name the device or the cause. The one before it does.
  if (error == "failed to setup audit table" && !last_error_.empty()) {
    error += ": " + last_error_;
  }
  if (was_interrupted(error)) {
    return std::nullopt;
  }
  return SetupEvent{kind, {}, error.empty() ? "see its log" : without_secrets(error)};
}

std::optional<SetupEvent> SetupLog::read_line(std::string_view line) {
  if (panic_.empty() && is_panic_line(line)) {
    panic_ = without_secrets(line);
  }
  // The text format puts an error of several lines below `  error=`, each line behind a bar. A list
  // of errors begins with their count, and its first entry is enough.
  constexpr std::string_view kBar = "  | ";
  if (begun_ && (line == "  error=" || (line.starts_with(kBar) && line.ends_with("occurred:")))) {
    return std::nullopt;
  }
  if (const auto kind = std::exchange(begun_, std::nullopt)) {
    return failure(*kind, line.starts_with(kBar) ? std::string(line.substr(kBar.size())) : "");
  }
  if (says_that_seal_fails(line)) {
    return SetupEvent{SetupEvent::Kind::SealFailed};
  }
  auto entry = line.starts_with('{') ? parse_json_line(line) : parse_text_line(line);
  if (!entry) {
    return std::nullopt;
  }
  if (entry->message == "post-unseal setup starting") {
    const auto at = parse_rfc3339(entry->time);
    last_error_.clear();
    return SetupEvent{SetupEvent::Kind::Started,
                      at ? *at : std::chrono::system_clock::time_point{}};
  }
  if (!entry->is_error) {
    return std::nullopt;
  }
  const bool as_standby = entry->message.starts_with("read-only post-unseal setup failed");
  if (!as_standby && !entry->message.starts_with("post-unseal setup failed")) {
    last_error_ = entry->message + (entry->error.empty() ? "" : ": " + entry->error);
    return std::nullopt;
  }
  const auto kind =
      as_standby ? SetupEvent::Kind::FailedAsStandby : SetupEvent::Kind::FailedAsLeader;
  if (entry->message.ends_with(':')) {
    begun_ = kind;
    return std::nullopt;
  }
  return failure(kind, std::move(entry->error));
}

}  // namespace baokeeper::pod
