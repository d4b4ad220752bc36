#include "metrics_access.hpp"

#include "baokeeper/base/hash.hpp"

namespace baokeeper::app {
namespace {

constexpr std::string_view kBearer = "Bearer ";
constexpr async::Duration kKeep = std::chrono::minutes{1};
constexpr std::size_t kKeptAnswers = 64;

kube::Object review_body(std::string_view api_version, std::string_view kind) {
  kube::Object body;
  body["apiVersion"] = api_version;
  body["kind"] = kind;
  return body;
}

/// spec of the access review for the user that a token review found.
kube::Object access_spec(const kube::Object& token_review) {
  const kube::Object& user = kube::object_at(token_review, {"status", "user"});
  kube::Object spec;
  spec["user"] = kube::text_at(user, {"username"});
  spec["uid"] = kube::text_at(user, {"uid"});
  spec["groups"] = kube::array_at(user, {"groups"});
  kube::Object& attributes = kube::make_at(spec, {"nonResourceAttributes"});
  attributes["path"] = "/metrics";
  attributes["verb"] = "get";
  return spec;
}

}  // namespace

async::Task<MetricsAccess::Verdict> MetricsAccess::review(Sensitive<std::string> token) {
  kube::Object body = review_body("authentication.k8s.io/v1", "TokenReview");
  kube::make_at(body, {"spec"})["token"] = token.reveal();
  kube::Ref tokens{kube::kTokenReviews, {}};
  std::string nothing;
  const auto who = co_await api_.post(std::move(tokens), std::move(nothing), std::move(body));
  if (!who) {
    co_return Verdict::Unavailable;
  }
  if (!kube::flag_at(who.value(), {"status", "authenticated"})) {
    co_return Verdict::Unauthenticated;
  }
  kube::Object access = review_body("authorization.k8s.io/v1", "SubjectAccessReview");
  access["spec"] = access_spec(who.value());
  kube::Ref reviews{kube::kSubjectAccessReviews, {}};
  std::string none;
  const auto may = co_await api_.post(std::move(reviews), std::move(none), std::move(access));
  if (!may) {
    co_return Verdict::Unavailable;
  }
  co_return kube::flag_at(may.value(), {"status", "allowed"}) ? Verdict::Allowed
                                                              : Verdict::Forbidden;
}

async::Task<MetricsAccess::Verdict> MetricsAccess::check(Sensitive<std::string> authorization) {
  if (!authorization.reveal().starts_with(kBearer)) {
    co_return Verdict::Unauthenticated;
  }
  Sensitive<std::string> token(authorization.reveal().substr(kBearer.size()));
  const std::string key = sha256_hex(token.reveal());
  const auto found = known_.find(key);
  if (found != known_.end() && clock_.now() < found->second.until) {
    co_return found->second.verdict;
  }
  const Verdict verdict = co_await review(std::move(token));
  if (verdict != Verdict::Unavailable) {
    if (known_.size() >= kKeptAnswers) {
      known_.clear();
    }
    known_[key] = Known{verdict, clock_.now() + kKeep};
  }
  co_return verdict;
}

}  // namespace baokeeper::app
