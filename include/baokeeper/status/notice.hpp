// What is told as an Event. Values only.
#pragma once

#include "baokeeper/base/reason.hpp"
#include "baokeeper/kube/resource.hpp"

#include <string>

namespace baokeeper::status {

/// An Event on a cluster. Equal ones are aggregated by whoever records them.
struct Notice {
  kube::Ref regarding;
  std::string regarding_uid;
  bool warning = false;
  Reason reason;
  std::string action;  // CamelCase: what the operator was doing
  std::string note;    // a sentence, without secrets
};

}  // namespace baokeeper::status
