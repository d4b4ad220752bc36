// Who may read /metrics: a bearer token that the API server knows (TokenReview) and whose user may
// GET the non-resource path /metrics (SubjectAccessReview), as tools of this kind expect. Answers
// are kept for a minute under a hash of the token; the token itself is not kept.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/base/sensitive.hpp"
#include "baokeeper/kube/api.hpp"

#include <map>
#include <string>

namespace baokeeper::app {

class MetricsAccess {
 public:
  MetricsAccess(kube::Api& api, async::Clock& clock) : api_(api), clock_(clock) {}

  enum class Verdict { Allowed, Unauthenticated, Forbidden, Unavailable };
  /// `authorization`: the header's value, "Bearer <token>".
  async::Task<Verdict> check(Sensitive<std::string> authorization);

 private:
  struct Known {
    Verdict verdict;
    async::TimePoint until;
  };
  async::Task<Verdict> review(Sensitive<std::string> token);

  kube::Api& api_;
  async::Clock& clock_;
  std::map<std::string, Known> known_;
};

}  // namespace baokeeper::app
