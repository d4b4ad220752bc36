#include "cron_field.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>

namespace baokeeper::schedule {
namespace {

constexpr std::string_view kMonthNames[] = {
    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"};
constexpr std::string_view kWeekdayNames[] = {"sun", "mon", "tue", "wed", "thu", "fri", "sat"};

std::optional<unsigned> number(std::string_view text) {
  constexpr std::size_t kMostDigits = 9;
  unsigned value = 0;
  for (const char c : text) {
    if (c < '0' || c > '9') {
      return std::nullopt;
    }
    value = value * 10 + static_cast<unsigned>(c - '0');
  }
  return text.empty() || text.size() > kMostDigits ? std::nullopt : std::optional(value);
}

std::optional<unsigned> number_or_name(const FieldKind& kind, std::string_view text) {
  std::string spelled(text);
  std::transform(spelled.begin(), spelled.end(), spelled.begin(), [](char c) { return lower(c); });
  const auto* const found =
      std::find(kind.names.data(), kind.names.data() + kind.names.size(), spelled);
  const auto index = static_cast<unsigned>(found - kind.names.data());
  return index < kind.names.size() ? std::optional(kind.least + index) : number(text);
}

/// What stands before and after the first `mark`; nothing after it where there is none.
std::pair<std::string_view, std::optional<std::string_view>> halves(std::string_view text,
                                                                    char mark) {
  const auto at = text.find(mark);
  if (at == std::string_view::npos) {
    return {text, std::nullopt};
  }
  return {text.substr(0, at), text.substr(at + 1)};
}

/// One element of the list: "*", "5", "1-5", each with or without "/2".
class Element {
 public:
  Element(const FieldKind& kind, std::string_view text) : kind_(kind), text_(text) {}

  Result<FieldValues> read() const {
    const auto [range, step_text] = halves(text_, '/');
    const bool star = range == "*" || range == "?";
    unsigned step = 1;
    if (step_text) {
      const auto wanted = number(*step_text);
      if (!wanted || *wanted == 0) {
        return wrong("a step must be a whole number above 0");
      }
      step = *wanted;
    }
    const auto [low_text, high_text] = halves(range, '-');
    unsigned low = kind_.least;
    unsigned high = kind_.most;
    if (!star) {
      const auto from = number_or_name(kind_, low_text);
      const auto to = high_text ? number_or_name(kind_, *high_text) : from;
      const unsigned last = kind_.most + (kind_.wraps ? 1 : 0);
      if (!from || !to || *from < kind_.least || *from > last || *to < kind_.least || *to > last) {
        return wrong(kind_.rule);
      }
      if (*from > *to) {
        return wrong("the range ends before it begins; write two with a comma between them");
      }
      low = *from;
      high = step_text && !high_text ? kind_.most : *to;
    }
    FieldValues values{0, star && step == 1};
    for (unsigned value = low; value <= high; value += step) {
      values.bits |= std::uint64_t{1} << (value > kind_.most ? kind_.least : value);
    }
    return values;
  }

 private:
  Error wrong(std::string_view why) const {
    return make_error(
        ErrorKind::Invalid,
        "has " + shown(text_) + " as its " + std::string(kind_.name) + ": " + std::string(why));
  }

  const FieldKind& kind_;
  std::string_view text_;
};

}  // namespace

const FieldKind kMinute{"minute", "minutes go from 0 to 59", 0, 59};
const FieldKind kHour{"hour", "hours go from 0 to 23", 0, 23};
const FieldKind kDay{"day of month", "days of the month go from 1 to 31", 1, 31};
const FieldKind kMonth{
    "month", "months go from 1 (JAN) to 12 (DEC)", 1, 12, std::span(kMonthNames)};
const FieldKind kWeekday{"day of week",
                         "days of the week go from 0 (SUN) to 7 (SUN)",
                         0,
                         6,
                         std::span(kWeekdayNames),
                         true};

Result<FieldValues> parse_field(const FieldKind& kind, std::string_view text) {
  FieldValues all;
  std::optional<std::string_view> rest = text;
  while (rest) {
    const auto [element, more] = halves(*rest, ',');
    const auto values = Element(kind, element).read();
    RETURN_IF_ERROR(values);
    all.bits |= values->bits;
    all.any = all.any || values->any;
    rest = more;
  }
  return all;
}

std::string shown(std::string_view text) {
  constexpr std::size_t kLongest = 32;
  std::string quoted = "\"";
  for (const char c : text.substr(0, kLongest)) {
    quoted +=
        static_cast<unsigned char>(c) >= 0x20 && static_cast<unsigned char>(c) < 0x7f ? c : '?';
  }
  return quoted + (text.size() > kLongest ? "…\"" : "\"");
}

}  // namespace baokeeper::schedule
