// What a failed assertion of a Boost header does: it ends the process with the place. One known
// case must not: Beast 1.81 asserts when the last chunk "0\r\n\r\n" arrives in two reads (fixed
// in 1.86), although its code then does the right thing.
#include <boost/assert.hpp>
#include <boost/version.hpp>

#include <cstdio>
#include <cstdlib>
#include <string_view>

namespace boost {

void assertion_failed(char const* expression, char const* function, char const* file, long line) {
  if (BOOST_VERSION < 108600 &&
      std::string_view(file).find("basic_parser.ipp") != std::string_view::npos &&
      std::string_view(expression).find("n >= 5") != std::string_view::npos) {
    return;
  }
  std::fprintf(stderr, "%s:%ld: %s: assertion failed: %s\n", file, line, function, expression);
  std::abort();
}

void assertion_failed_msg(char const* expression,
                          char const* message,
                          char const* function,
                          char const* file,
                          long line) {
  std::fprintf(
      stderr, "%s:%ld: %s: assertion failed: %s (%s)\n", file, line, function, expression, message);
  std::abort();
}

}  // namespace boost
