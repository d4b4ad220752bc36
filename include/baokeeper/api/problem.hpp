// What a check reports: the parts of a condition or an Event. Pure.
#pragma once

#include "baokeeper/base/reason.hpp"

#include <string>

namespace baokeeper::api {

struct Problem {
  Reason reason;
  std::string message;        // a sentence that says what the user can do, without secrets
  bool needs_person = false;  // waiting alone does not help
  std::string subject;        // what it is about, where a check has to recognise that later

  bool operator==(const Problem&) const = default;
};

}  // namespace baokeeper::api
