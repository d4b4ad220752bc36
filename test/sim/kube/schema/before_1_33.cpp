#include "sim/kube/schema/before_1_33.hpp"

#include "sim/kube/schema/schema_rules_check.hpp"

#include <utility>

namespace baokeeper::sim {
namespace {

/// Such a write changes nothing but status, so the rules on the rest see the stored object as both
/// the new and the old one.
std::optional<Reply> refusal_by_unchanged_part(const ApiServer& server, const Request& request) {
  const bool writes_status = request.subresource == "status" && request.verb != Verb::Get;
  const auto* schema = writes_status ? server.schemas().find(request.ref.resource) : nullptr;
  if (schema == nullptr) {
    return std::nullopt;
  }
  const Object stored = server.object(request.ref);
  const auto problems =
      stored.empty() ? std::vector<std::string>() : rule_problems_of_unchanged(stored, *schema);
  return problems.empty() ? std::nullopt : std::optional(invalid(request.ref, problems));
}

}  // namespace

void run_all_rules_for_status(ApiServer& server) {
  server.authorize = [&server, before = std::move(server.authorize)](const Request& request) {
    const auto refusal = before ? before(request) : std::nullopt;
    return refusal ? refusal : refusal_by_unchanged_part(server, request);
  };
}

}  // namespace baokeeper::sim
