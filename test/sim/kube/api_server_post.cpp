// Tokens, reviews and evictions: requests that create no object. Source: authentication.k8s.io/v1
// and authorization.k8s.io/v1.
#include "sim/kube/api_server.hpp"
#include "sim/kube/eviction.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

std::vector<std::string> texts(const json::array& array) {
  std::vector<std::string> list;
  for (const auto& value : array) {
    list.emplace_back(value.as_string());
  }
  return list;
}

}  // namespace

Reply ApiServer::post(const Request& request) {
  const auto& resource = request.ref.resource;
  if (resource == kube::kPods && request.subresource == "eviction") {
    if (auto refusal = eviction_refusal(*this, request)) {
      return std::move(*refusal);
    }
    Request deletion{.verb = Verb::Remove, .ref = request.ref, .write = request.write};
    const auto& options = kube::object_at(request.body, {"deleteOptions"});
    deletion.remove.uid = kube::text_at(options, {"preconditions", "uid"});
    if (options.contains("gracePeriodSeconds")) {
      deletion.remove.grace_seconds = kube::number_at(options, {"gracePeriodSeconds"});
    }
    Reply reply = remove(deletion);
    if (reply.ok()) {
      reply.status = 201;
      reply.body = {{"kind", "Status"}, {"apiVersion", "v1"}, {"status", "Success"}, {"code", 201}};
    }
    return reply;
  }
  Object answer = request.body;
  auto& spec = kube::make_at(answer, {"spec"});
  if (resource == kube::kServiceAccounts && request.subresource == "token") {
    const auto account = store_.find(request.ref);
    if (!account) {
      return not_found(request.ref);
    }
    const auto seconds = kube::number_at(spec, {"expirationSeconds"}, 3600);
    if (seconds < 600) {
      return invalid(request.ref,
                     {"spec.expirationSeconds: Invalid value: may not specify a duration less than "
                      "10 minutes"});
    }
    auto audiences = texts(kube::array_at(spec, {"audiences"}));
    const bool of_pod = kube::text_at(spec, {"boundObjectRef", "kind"}) == "Pod";
    // What pods were given before tokens ended at all: valid for a year, whatever is answered.
    const bool extended = of_pod && audiences.empty() && seconds == 3607;
    if (audiences.empty()) {
      audiences.push_back(tokens_.issuer);
    }
    const auto now = clock_.wall_now();
    const std::chrono::seconds lifetime(seconds);
    const auto valid = extended ? std::chrono::hours{365 * 24} : lifetime;
    spec["expirationSeconds"] = seconds;
    spec["audiences"] = json::value_from(audiences);
    kube::make_at(answer, {"metadata"})["name"] = request.ref.key.name;
    kube::make_at(answer, {"metadata"})["namespace"] = request.ref.key.namespace_;
    answer["kind"] = "TokenRequest";
    answer["apiVersion"] = "authentication.k8s.io/v1";
    answer["status"] = json::object{
        {"token",
         tokens_.issue(
             request.ref.key, std::string(kube::uid_of(*account)), audiences, now, valid)},
        {"expirationTimestamp", format_rfc3339(now + lifetime)}};
    return {.status = 201, .body = std::move(answer)};
  }
  if (resource == kube::kTokenReviews) {
    const std::string token(kube::text_at(spec, {"token"}));
    const auto now = clock_.wall_now();
    const auto user = tokens_.user_of(token, now);
    json::object status{{"authenticated", user.has_value()}};
    if (user) {
      status["user"] = json::object{{"username", *user}};
      const auto claims = tokens_.verify(token, now);
      status["audiences"] = claims ? kube::at(*claims, {"aud"}) : json::value(json::array{});
    } else {
      status["user"] = json::object{};
      status["error"] = "[invalid bearer token]";
    }
    answer["status"] = std::move(status);
    return {.status = 201, .body = std::move(answer)};
  }
  if (resource == kube::kSubjectAccessReviews) {
    const bool allowed = !allows || allows(spec);
    answer["status"] = json::object{{"allowed", allowed}};
    return {.status = 201, .body = std::move(answer)};
  }
  if (request.subresource.empty()) {
    return create(request);
  }
  return failure(404, "NotFound", "the server could not find the requested resource");
}

}  // namespace baokeeper::sim
