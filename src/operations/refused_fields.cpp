#include "refused_fields.hpp"

#include "baokeeper/base/sentences.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace baokeeper::operations {
namespace {

/// Where a backup goes, how its Job reaches the servers and logs in, and what its pod is made of.
constexpr auto kFieldsOfBackups = std::to_array<std::string_view>({
    "metadata",
    "spec.backup",
    "spec.controllerJWTMode",
    "spec.imagePullSecrets",
    "spec.jobResources",
    "spec.network.egressRules",
    "spec.operatorImageVerification",
    "spec.profile",
    "spec.selfInit.oidc",
    "spec.tls.enabled",
    "spec.tls.mode",
    "spec.tls.acme",
    "spec.workloadHardening",
});
constexpr std::string_view kFieldOfRestoreTests = "spec.backup.restoreTest";

/// Whether `path` is `field`, or a member or an element of it.
bool is_within_field(std::string_view path, std::string_view field) {
  return path.starts_with(field) &&
         (path.size() == field.size() || path[field.size()] == '.' || path[field.size()] == '[');
}

bool is_field_of_backups(std::string_view path) {
  return std::ranges::any_of(kFieldsOfBackups, [path](std::string_view field) {
    return is_within_field(path, field) || is_within_field(field, path);
  });
}

}  // namespace

std::string refusal_of_backups(const std::vector<api::FieldProblem>& refused) {
  const auto found = std::ranges::find_if(refused, [](const api::FieldProblem& problem) {
    return is_field_of_backups(problem.path) &&
           !is_within_field(problem.path, kFieldOfRestoreTests);
  });
  return found == refused.end() ? std::string() : as_sentence(found->message);
}

std::string refusal_of_restore_tests(const std::vector<api::FieldProblem>& refused) {
  // The copy gets the key that spec.unseal names.
  const auto found = std::ranges::find_if(refused, [](const api::FieldProblem& problem) {
    return is_field_of_backups(problem.path) || is_within_field(problem.path, "spec.unseal");
  });
  return found == refused.end() ? std::string() : as_sentence(found->message);
}

}  // namespace baokeeper::operations
