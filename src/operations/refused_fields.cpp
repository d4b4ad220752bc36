#include "refused_fields.hpp"

#include "baokeeper/base/sentences.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace baokeeper::operations {
namespace {

/// Where a backup goes, how its Job reaches the servers and logs in, and what its pod is made of.
constexpr auto kFieldsOfBackups = std::to_array<const schema::Field*>({
    &schema::kOpenBaoCluster.spec.backup,
    &schema::kOpenBaoCluster.spec.controllerJWTMode,
    &schema::kOpenBaoCluster.spec.imagePullSecrets,
    &schema::kOpenBaoCluster.spec.jobResources,
    &schema::kOpenBaoCluster.spec.network.egressRules,
    &schema::kOpenBaoCluster.spec.operatorImageVerification,
    &schema::kOpenBaoCluster.spec.profile,
    &schema::kOpenBaoCluster.spec.selfInit.oidc,
    &schema::kOpenBaoCluster.spec.tls.enabled,
    &schema::kOpenBaoCluster.spec.tls.mode,
    &schema::kOpenBaoCluster.spec.tls.acme,
    &schema::kOpenBaoCluster.spec.workloadHardening,
});

/// Whether `path` is `field`, or a member or an element of it.
bool is_within_field(std::string_view path, std::string_view field) {
  return path.starts_with(field) &&
         (path.size() == field.size() || path[field.size()] == '.' || path[field.size()] == '[');
}

bool is_field_of_backups(std::string_view path) {
  return is_within_field(path, "metadata") ||
         std::ranges::any_of(kFieldsOfBackups, [path](const schema::Field* listed) {
           const std::string field = path_of(*listed);
           return is_within_field(path, field) || is_within_field(field, path);
         });
}

}  // namespace

std::string refusal_of_backups(const std::vector<api::FieldProblem>& refused) {
  const auto found = std::ranges::find_if(refused, [](const api::FieldProblem& problem) {
    return is_field_of_backups(problem.path) &&
           !is_within_field(problem.path, path_of(schema::kOpenBaoCluster.spec.backup.restoreTest));
  });
  return found == refused.end() ? std::string() : as_sentence(found->message);
}

std::string refusal_of_restore_tests(const std::vector<api::FieldProblem>& refused) {
  // The copy gets the key that spec.unseal names.
  const auto found = std::ranges::find_if(refused, [](const api::FieldProblem& problem) {
    return is_field_of_backups(problem.path) ||
           is_within_field(problem.path, path_of(schema::kOpenBaoCluster.spec.unseal));
  });
  return found == refused.end() ? std::string() : as_sentence(found->message);
}

}  // namespace baokeeper::operations
