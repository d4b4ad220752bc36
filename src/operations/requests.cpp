#include "requests.hpp"

#include "baokeeper/base/hash.hpp"

namespace baokeeper::operations {
namespace {

// The longest that the schema takes; what comes by another way is kept by its digest.
constexpr std::size_t kLongestToken = 256;

std::string unanswered(const std::string& asked, const std::string& handled) {
  std::string token = asked.empty() ? std::string() : bounded_name(asked, kLongestToken);
  return token == handled ? std::string() : token;
}

}  // namespace

api::HandledRequests pending_requests(const api::HandledRequests& asked,
                                      const api::HandledRequests& handled) {
  return {unanswered(asked.retry, handled.retry),
          unanswered(asked.promote, handled.promote),
          unanswered(asked.rollback, handled.rollback),
          unanswered(asked.force_rollback, handled.force_rollback)};
}

bool wants_rollback(const api::HandledRequests& pending) {
  return !pending.rollback.empty() || pending.force_rollback == "true";
}

}  // namespace baokeeper::operations
