// The text of a schedule: an optional zone, then five fields or a word for them.

#include "cron_field.hpp"

#include "baokeeper/schedule/schedule.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

namespace baokeeper::schedule {
namespace {

constexpr std::string_view kBlanks = " \t\r\n\v\f";
constexpr std::size_t kFields = 5;

struct Descriptor {
  std::string_view name;
  std::string_view fields;
};
constexpr Descriptor kDescriptors[] = {{"@yearly", "0 0 1 1 *"},
                                       {"@annually", "0 0 1 1 *"},
                                       {"@monthly", "0 0 1 * *"},
                                       {"@weekly", "0 0 * * 0"},
                                       {"@daily", "0 0 * * *"},
                                       {"@midnight", "0 0 * * *"},
                                       {"@hourly", "0 * * * *"}};

Error invalid(std::string sentence) { return make_error(ErrorKind::Invalid, std::move(sentence)); }

std::vector<std::string_view> words_of(std::string_view text) {
  std::vector<std::string_view> words;
  while (true) {
    text.remove_prefix(std::min(text.find_first_not_of(kBlanks), text.size()));
    if (text.empty()) {
      return words;
    }
    const auto end = std::min(text.find_first_of(kBlanks), text.size());
    words.push_back(text.substr(0, end));
    text.remove_prefix(end);
  }
}

/// The fields that "@daily" and its like stand for; nothing for another word.
std::optional<std::string_view> fields_of(std::string_view word) {
  const auto* const found = std::find_if(std::begin(kDescriptors),
                                         std::end(kDescriptors),
                                         [word](const auto& known) { return word == known.name; });
  return found == std::end(kDescriptors) ? std::nullopt : std::optional(found->fields);
}

Error wrong_count(std::size_t count) {
  return invalid("has " + std::to_string(count) + (count == 1 ? " field" : " fields") +
                 " instead of five: minute, hour, day of month, month, day of week; every day at "
                 "three is \"0 3 * * *\"");
}

/// The zone that "CRON_TZ=…" or "TZ=…" names; nothing when the word is neither.
std::optional<std::string_view> zone_name(std::string_view word) {
  for (const std::string_view prefix : {"CRON_TZ=", "TZ="}) {
    if (word.starts_with(prefix)) {
      return word.substr(prefix.size());
    }
  }
  return std::nullopt;
}

}  // namespace

Result<Schedule> parse_schedule(std::string_view text) {
  auto words = words_of(text);
  if (words.empty()) {
    return invalid("is empty; every day at three is \"0 3 * * *\"");
  }
  Schedule schedule;
  if (const auto name = zone_name(words.front())) {
    const auto zone = find_time_zone(*name);
    if (!zone) {
      return invalid("names the time zone " + shown(*name) +
                     ", which does not exist; write one such as Europe/Berlin, or leave it out "
                     "for UTC");
    }
    schedule.zone_ = *zone;
    words.erase(words.begin());
  }
  if (words.size() == 1 && words.front().starts_with('@')) {
    const auto fields = fields_of(words.front());
    if (!fields) {
      return invalid("is " + shown(words.front()) +
                     ", which is no time of the clock; write @hourly, @daily, @weekly, @monthly, "
                     "@yearly or five fields, such as \"0 3 * * *\"");
    }
    words = words_of(*fields);
  }
  if (words.size() != kFields) {
    return wrong_count(words.size());
  }
  const std::array<const FieldKind*, kFields> kinds{&kMinute, &kHour, &kDay, &kMonth, &kWeekday};
  std::array<FieldValues, kFields> fields;
  for (std::size_t i = 0; i < kFields; ++i) {
    auto values = parse_field(*kinds[i], words[i]);
    RETURN_IF_ERROR(values);
    fields[i] = *values;
  }
  schedule.minutes_ = fields[0].bits;
  schedule.hours_ = fields[1].bits;
  schedule.days_ = fields[2].bits;
  schedule.months_ = fields[3].bits;
  schedule.weekdays_ = fields[4].bits;
  schedule.any_day_ = fields[2].any;
  schedule.any_weekday_ = fields[4].any;
  if (!schedule.comes_at_all()) {
    return invalid("asks for " + shown(words[2]) + " as its day of month and " + shown(words[3]) +
                   " as its month, and no such month has such a day, so it would never come; "
                   "change one of them");
  }
  return schedule;
}

}  // namespace baokeeper::schedule
