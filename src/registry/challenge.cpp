#include "challenge.hpp"

#include "baokeeper/base/text.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/predicate.hpp>

namespace baokeeper::registry {
namespace {

/// Takes the value that follows "name=" off the beginning of `rest`: quoted, or up to a comma.
std::string take_value(std::string_view& rest) {
  std::string value;
  if (!rest.starts_with('"')) {
    value = rest.substr(0, rest.find(','));
    rest.remove_prefix(value.size());
    return value;
  }
  std::size_t at = 1;
  for (; at < rest.size() && rest[at] != '"'; ++at) {
    at += rest[at] == '\\' && at + 1 < rest.size() ? 1 : 0;
    value += rest[at];
  }
  rest.remove_prefix(at < rest.size() ? at + 1 : rest.size());
  return value;
}

}  // namespace

std::string Challenge::url() const {
  std::string url = realm + (realm.find('?') == std::string::npos ? "?" : "&");
  url += "service=" + percent_encoded(service, "/:,");
  return scope.empty() ? url : url + "&scope=" + percent_encoded(scope, "/:,");
}

Challenge parse_challenge(std::string_view header) {
  Challenge found;
  found.basic = boost::algorithm::istarts_with(header, "basic");
  constexpr std::string_view kBearer = "bearer ";
  if (!boost::algorithm::istarts_with(header, kBearer)) {
    return found;
  }
  header.remove_prefix(kBearer.size());
  while (!header.empty()) {
    const auto begin = header.find_first_not_of(" ,");
    const auto equals = header.find('=');
    if (begin == std::string_view::npos || equals == std::string_view::npos || equals < begin) {
      break;
    }
    const std::string name =
        boost::algorithm::to_lower_copy(std::string(header.substr(begin, equals - begin)));
    header.remove_prefix(equals + 1);
    std::string value = take_value(header);
    if (name == "realm") {
      found.realm = std::move(value);
    } else if (name == "service") {
      found.service = std::move(value);
    } else if (name == "scope") {
      found.scope = std::move(value);
    }
  }
  return found;
}

}  // namespace baokeeper::registry
