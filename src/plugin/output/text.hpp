// Text for a terminal: tables, wrapped paragraphs, ages, and colour where it is wanted. Pure.
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::plugin {

using Time = std::chrono::system_clock::time_point;

/// What fits beside a scroll bar and into a mail.
inline constexpr std::size_t kWidth = 100;

/// Paints words, or leaves them as they are.
struct Style {
  bool colour = false;

  std::string good(std::string_view words) const { return painted("32", words); }
  std::string warn(std::string_view words) const { return painted("33", words); }
  std::string bad(std::string_view words) const { return painted("31", words); }
  std::string strong(std::string_view words) const { return painted("1", words); }

 private:
  std::string painted(std::string_view code, std::string_view words) const;
};

/// Columns as wide as their longest cell, two blanks apart, the first row as the heading. The last
/// column is cut where a line would be longer than `width`.
std::string table(const std::vector<std::vector<std::string>>& rows, std::size_t width = kWidth);

/// `label`, and `words` beside it from column `indent` on, in lines of at most `width`. A command
/// after a colon stays on one line however long it is, so that it can be copied. A line that
/// begins with two blanks and "kubectl" stays exactly as it is. Ends with a new line.
std::string paragraph(std::string_view label,
                      std::string_view words,
                      std::size_t indent,
                      std::size_t width = kWidth);

/// The first sentence of what the operator says, without its full stop.
std::string first_sentence(std::string_view words);

/// "42s", "5m", "3h", "12d": how long, in one unit that a person takes in at a glance.
std::string span(std::chrono::system_clock::duration length);

/// How long ago an RFC 3339 time was, as span() writes it; "" where it is no time. Times that are
/// still to come read as "0s".
std::string since(std::string_view rfc3339, Time now);

/// "1.4 GiB"
std::string bytes(std::int64_t count);

/// "1 server", "3 servers"
std::string counted(std::int64_t count, std::string_view noun);

/// What others wrote, such as the last words of a crashed server, without what could repaint a
/// terminal. Lines stay.
std::string harmless(std::string_view words);

/// Printable as one line of a terminal: control characters, which could repaint it, become blanks.
std::string printable(std::string_view words);

}  // namespace baokeeper::plugin
