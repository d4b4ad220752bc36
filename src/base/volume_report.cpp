#include "baokeeper/base/volume_report.hpp"

#include <charconv>

namespace baokeeper {
namespace {

/// Takes `key` and the number after it from the start of `text`.
std::optional<std::int64_t> take_number(std::string_view& text, std::string_view key) {
  if (!text.starts_with(key)) {
    return std::nullopt;
  }
  text.remove_prefix(key.size());
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return error == std::errc{} && number >= 0 ? std::optional(number) : std::nullopt;
}

}  // namespace

std::string VolumeReport::text() const {
  return "term=" + std::to_string(term) + " index=" + std::to_string(index) +
         (last_write ? " written=" + std::to_string(last_write->time_since_epoch().count()) : "");
}

std::optional<VolumeReport> parse_volume_report(std::string_view message) {
  constexpr std::int64_t kYear2200 = 7'258'118'400;  // a time point holds not much more
  const auto term = take_number(message, "term=");
  const auto index = take_number(message, " index=");
  const auto written = take_number(message, " written=");
  if (!term || !index || !message.empty()) {
    return std::nullopt;
  }
  VolumeReport report{static_cast<std::uint64_t>(*term), static_cast<std::uint64_t>(*index), {}};
  if (written && *written < kYear2200) {
    report.last_write = std::chrono::sys_seconds{std::chrono::seconds{*written}};
  }
  return report;
}

}  // namespace baokeeper
