#include "baokeeper/base/server_report.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>

namespace baokeeper {
namespace {

constexpr std::size_t kLongestError = 500;
constexpr std::string_view kNotShown = "[not shown]";

std::string as_one_ascii_line(std::string_view text) {
  std::string line;
  for (const char character : text) {
    const auto code = static_cast<unsigned char>(character);
    if (code > ' ') {
      line += code < 0x7f ? character : '?';
    } else if (!line.empty() && line.back() != ' ') {
      line += ' ';
    }
  }
  return line.substr(0, line.find_last_not_of(' ') + 1);
}

/// Where the first value begins that may be a secret. Nothing tells where it ends.
std::size_t start_of_secret(std::string text) {
  text = lower(text);
  std::size_t first = std::string::npos;
  const auto after = [&text, &first](const std::string& mark) {
    const auto at = text.find(mark);
    first = at == std::string::npos ? first : std::min(first, at + mark.size());
  };
  // OpenBao shows both values of an audit option that was changed, headers and URLs too.
  if (text.find("option file_path differs: ") == std::string::npos) {
    after(" differs: ");
  }
  for (const char* mark : {"bearer ", "basic ", "authorization: "}) {
    after(mark);
  }
  for (const char* name : {"token", "password", "secret", "key", "pin", "authorization"}) {
    after(std::string(name) + "=");
    after(std::string(name) + "\":");
  }
  return first;
}

std::string with_hosts_only(std::string text) {
  constexpr std::string_view kAfterScheme = "://";
  for (auto at = text.find(kAfterScheme); at != std::string::npos;
       at = text.find(kAfterScheme, at + 1)) {
    const auto before = text.find_last_of(" \"", at);
    const bool quoted = before != std::string::npos && text[before] == '"';
    const std::size_t begin = at + kAfterScheme.size();
    const std::string rest = text.substr(begin, text.find(quoted ? '"' : ' ', begin) - begin);
    const bool has_login = rest.find('@') != std::string::npos;
    if (!std::string_view(text).substr(begin).starts_with(kNotShown)) {
      text.replace(begin,
                   rest.size(),
                   has_login ? std::string(kNotShown) : rest.substr(0, rest.find_first_of("/?#")));
    }
  }
  return text;
}

/// Those of OpenBao, and JWTs.
std::string without_tokens(std::string text) {
  constexpr std::size_t kShortestToken = 24;
  constexpr std::array<std::string_view, 5> kPrefixes{"s.", "b.", "hvs.", "hvb.", "eyJ"};
  const auto is_part = [](unsigned char character) {
    return std::isalnum(character) != 0 || character == '.' || character == '_' || character == '-';
  };
  std::string shown;
  for (auto begin = text.begin(); begin != text.end();) {
    const auto end = std::max(std::find_if_not(begin, text.end(), is_part), begin + 1);
    const std::string_view word(begin, end);
    const bool is_token = word.size() >= kShortestToken &&
                          std::ranges::any_of(kPrefixes, [word](std::string_view prefix) {
                            return word.starts_with(prefix);
                          });
    shown += is_token ? kNotShown : word;
    begin = end;
  }
  return shown;
}

}  // namespace

std::string server_report(std::chrono::system_clock::time_point now, std::string_view text) {
  return format_rfc3339(now) + " " + std::string(text);
}

std::optional<std::string> reported_since(std::string_view report, std::string_view started_at) {
  const auto blank = report.find(' ');
  if (blank == std::string_view::npos) {
    return std::nullopt;
  }
  const auto reported = parse_rfc3339(report.substr(0, blank));
  const auto started = parse_rfc3339(started_at);
  if (!reported || !started || *reported < std::chrono::floor<std::chrono::seconds>(*started)) {
    return std::nullopt;
  }
  return std::string(report.substr(blank + 1));
}

std::string restarts_text(int count, int exit_code) {
  return std::to_string(count) + " in all, last after exit code " + std::to_string(exit_code);
}

int restarts_in(std::string_view text) {
  int count = 0;
  std::from_chars(text.data(), text.data() + text.size(), count);
  return count;
}

int exit_code_in(std::string_view text) {
  int code = 0;
  std::from_chars(text.data() + (text.rfind(' ') + 1), text.data() + text.size(), code);
  return code;
}

std::optional<std::chrono::system_clock::time_point> time_of_answer(std::string_view request,
                                                                    std::string_view report) {
  const auto blank = request.find(' ');
  if (blank == std::string_view::npos || report.empty() || request.substr(blank + 1) != report) {
    return std::nullopt;
  }
  const auto asked = parse_rfc3339(request.substr(0, blank));
  return asked ? std::optional(*asked) : std::nullopt;
}

std::string without_secrets(std::string_view error) {
  std::string text = without_tokens(with_hosts_only(as_one_ascii_line(error)));
  if (const auto secret = start_of_secret(text); secret != std::string::npos) {
    text = text.substr(0, secret) + std::string(kNotShown);
  }
  return text.size() <= kLongestError ? text : text.substr(0, kLongestError - 3) + "...";
}

}  // namespace baokeeper
