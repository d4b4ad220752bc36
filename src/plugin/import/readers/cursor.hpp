// A position in a text, for the readers of YAML, HCL and templates. Pure.
#pragma once

#include "yaml_reader.hpp"

#include <algorithm>
#include <string>
#include <string_view>

namespace baokeeper::plugin::chart {

/// Leaves a reader from any depth. Its entry point returns it as an Error.
struct Unreadable {
  std::string message;
};

struct Cursor {
  std::string_view text;
  std::size_t at = 0;
  int depth = 0;

  bool ended() const { return at >= text.size(); }
  /// A line break after the end, so that the last line is like any other.
  char peek(std::size_t ahead = 0) const {
    return at + ahead < text.size() ? text[at + ahead] : '\n';
  }
  std::string_view rest() const { return text.substr(std::min(at, text.size())); }
  bool sees(std::string_view word) const { return rest().starts_with(word); }
  bool take(std::string_view word) {
    const bool seen = sees(word);
    at += seen ? word.size() : 0;
    return seen;
  }
  bool blank(std::size_t ahead = 0) const {
    return peek(ahead) == ' ' || peek(ahead) == '\t' || peek(ahead) == '\n';
  }
  void skip(std::string_view letters) {
    at = std::min(text.find_first_not_of(letters, at), text.size());
  }
  /// Moves to the first of `letters`, or to the end, and gives what it has passed.
  std::string_view until(std::string_view letters) {
    const auto passed = rest().substr(0, rest().find_first_of(letters));
    at += passed.size();
    return passed;
  }
  [[noreturn]] void stop(std::string_view words) const {
    const auto before = text.substr(0, at);
    throw Unreadable{"line " + std::to_string(std::ranges::count(before, '\n') + 1) + " " +
                     std::string(words)};
  }
};

/// One level of nesting, for as long as it lives.
class Nested {
 public:
  explicit Nested(Cursor& in) : in_(in) {
    if (++in.depth > kDeepest) {
      in.stop("is nested too deeply");
    }
  }
  ~Nested() { --in_.depth; }
  Nested(const Nested&) = delete;
  Nested& operator=(const Nested&) = delete;

 private:
  Cursor& in_;
};

/// The length of the ${...}, %{...} or {{...}} that `text` begins with; 0 where there is none.
std::size_t placeholder_length(std::string_view text);

/// Without a byte order mark, and with \n as the only line break.
std::string with_plain_lines(std::string_view text);

/// Reads what follows a backslash in double quotes. YAML, HCL and Go agree on it.
void read_escape(Cursor& in, std::string& text);

}  // namespace baokeeper::plugin::chart
