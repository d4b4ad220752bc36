#include "times.hpp"

#include "baokeeper/base/bounded_seconds.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <array>
#include <charconv>

namespace baokeeper::objectstore {
namespace {

constexpr std::array<std::string_view, 12> kMonths{
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};

/// The digits at [at, at + size), or -1.
int number(std::string_view text, std::size_t at, std::size_t size) {
  int value = -1;
  if (at + size > text.size()) {
    return -1;
  }
  const char* begin = text.data() + at;
  const auto [end, error] = std::from_chars(begin, begin + size, value);
  return error == std::errc{} && end == begin + size && *begin != '-' ? value : -1;
}

std::optional<async::WallTime> time_of(
    int year, int month, int day, int hour, int minute, int second) {
  const std::chrono::year_month_day date{std::chrono::year(year),
                                         std::chrono::month(static_cast<unsigned>(month)),
                                         std::chrono::day(static_cast<unsigned>(day))};
  if (year < 1970 || month < 1 || day < 1 || hour < 0 || hour > 23 || minute < 0 || minute > 59 ||
      second < 0 || second > 60 || !date.ok()) {
    return std::nullopt;
  }
  const auto time = std::chrono::sys_days(date) + std::chrono::hours(hour) +
                    std::chrono::minutes(minute) + std::chrono::seconds(second);
  return async::WallTime(bounded_seconds(time.time_since_epoch().count()));
}

}  // namespace

std::optional<async::WallTime> parse_http_date(std::string_view text) {
  if (text.size() != 29 || !text.ends_with(" GMT") || text[3] != ',' || text[19] != ':' ||
      text[22] != ':') {
    return std::nullopt;
  }
  int month = 0;
  for (std::size_t i = 0; i < kMonths.size(); ++i) {
    if (text.substr(8, 3) == kMonths[i]) {
      month = static_cast<int>(i) + 1;
    }
  }
  return time_of(number(text, 12, 4),
                 month,
                 number(text, 5, 2),
                 number(text, 17, 2),
                 number(text, 20, 2),
                 number(text, 23, 2));
}

std::string http_date(async::WallTime when) {
  // In English whatever the locale is.
  const auto days = std::chrono::floor<std::chrono::days>(when);
  const std::chrono::year_month_day date(days);
  static constexpr std::array<std::string_view, 7> kDays{
      "Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
  const std::chrono::hh_mm_ss time(std::chrono::floor<std::chrono::seconds>(when - days));
  return fmt::format("{}, {:02} {} {:04} {:02}:{:02}:{:02} GMT",
                     kDays[std::chrono::weekday(days).c_encoding()],
                     static_cast<unsigned>(date.day()),
                     kMonths[static_cast<unsigned>(date.month()) - 1],
                     static_cast<int>(date.year()),
                     time.hours().count(),
                     time.minutes().count(),
                     time.seconds().count());
}

std::optional<async::WallTime> parse_iso_date(std::string_view text) {
  if (text.size() < 20 || text[4] != '-' || text[7] != '-' ||
      (text[10] != 'T' && text[10] != ' ') || text[13] != ':' || text[16] != ':') {
    return std::nullopt;
  }
  std::size_t end = 19;
  if (text[end] == '.') {
    ++end;
    while (end < text.size() && text[end] >= '0' && text[end] <= '9') {
      ++end;
    }
  }
  if (text.substr(end) != "Z" && text.substr(end) != "+00:00") {
    return std::nullopt;
  }
  return time_of(number(text, 0, 4),
                 number(text, 5, 2),
                 number(text, 8, 2),
                 number(text, 11, 2),
                 number(text, 14, 2),
                 number(text, 17, 2));
}

}  // namespace baokeeper::objectstore
