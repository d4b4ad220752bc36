// Ways out as text that a test can compare.
#pragma once

#include "baokeeper/api/problem.hpp"
#include "baokeeper/base/text.hpp"

#include <boost/describe/enum_to_string.hpp>

namespace baokeeper::workload {

/// "ACTION SUBJECT VALUE" for each, without what is empty.
inline std::vector<std::string> ways_of(const std::vector<api::WayOut>& ways) {
  std::vector<std::string> texts;
  for (const api::WayOut& way : ways) {
    const std::string action = boost::describe::enum_to_string(way.action, "");
    texts.push_back(trimmed(trimmed(action + " " + way.subject) + " " + way.value));
  }
  return texts;
}

}  // namespace baokeeper::workload
