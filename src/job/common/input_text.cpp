#include "input_text.hpp"

#include "baokeeper/net/text_file.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::job {

Error bad_input(std::string message) {
  return make_error(ErrorKind::Misconfigured, std::move(message), "BadInput");
}

std::string without_outer_controls(std::string text) {
  const auto blank = [](unsigned char c) { return c <= ' '; };
  text.erase(std::find_if_not(text.rbegin(), text.rend(), blank).base(), text.end());
  text.erase(text.begin(), std::find_if_not(text.begin(), text.end(), blank));
  return text;
}

Result<std::string> text_of(const std::string& path, const std::string& flag) {
  auto read = net::read_text_file(path);
  if (!read.ok()) {
    return bad_input(flag + ": " + read.error().message);
  }
  auto text = without_outer_controls(std::move(read).value());
  if (text.empty()) {
    return bad_input(flag + ": " + path + " is empty");
  }
  return text;
}

}  // namespace baokeeper::job
