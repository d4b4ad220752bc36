// What taking over and giving back make of the API server's answers, and how both write.
#pragma once

#include "baokeeper/kube/api.hpp"

#include <string>
#include <utility>

namespace baokeeper::takeover {

inline constexpr std::string_view kTakeOverManager = "baokeeper-take-over";

inline kube::WriteOptions take_over_writes() {
  return {.field_manager = std::string(kTakeOverManager), .force = true};
}

/// To be looked at again soon.
inline Error not_ended(std::string why) { return make_error(ErrorKind::Timeout, std::move(why)); }

/// What is gone has nothing left to be done.
inline Result<Done> done_or_gone(const Result<kube::Object>& answer) {
  return answer || answer.is(ErrorKind::NotFound) ? Result<Done>(Done{})
                                                  : Result<Done>(answer.error());
}

}  // namespace baokeeper::takeover
