// What a server answers to the read of one KV secret. Values.
#pragma once

#include "baokeeper/base/sensitive.hpp"

#include <cstdint>
#include <string>

namespace baokeeper::job {

struct KvReading {
  enum class Kind {
    Denied,
    NoMount,  // the token may read there, and nothing is mounted
    Absent,
    Deleted,  // KV 2: the version is deleted or destroyed
    Present,
  };
  Kind kind = Kind::Denied;
  bool needs_approval = false;  // Denied: unless another person approves
  Sensitive<std::string> data;  // JSON text
  std::int64_t version = 0;
  bool destroyed = false;
  std::string custom_metadata;  // JSON text; "" for none
};

}  // namespace baokeeper::job
