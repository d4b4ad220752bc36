// Walks spec along the table, then asks the rules.

#include "baokeeper/api/supported.hpp"

#include "../seals/seal_rules.hpp"
#include "backup_rules.hpp"
#include "field_rules.hpp"
#include "field_walk.hpp"
#include "fields.hpp"

#include "baokeeper/api/autopilot.hpp"
#include "baokeeper/api/kept_fields.hpp"
#include "baokeeper/api/program_image.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::api {

const std::vector<std::string_view>& overridable_upgrade_checks() {
  static const std::vector<std::string_view> names{"ImageMatchesVersion",
                                                   "AutopilotHealthy",
                                                   "ClaimsBound",
                                                   "ExecutorLogin",
                                                   "SealSupported",
                                                   "MountsSupported",
                                                   "ConfigKnown",
                                                   "RoomForGreen",
                                                   "AuditDevicesMatch",
                                                   "PluginsMatch",
                                                   "TokenReviewAllowed",
                                                   "MountsReachable",
                                                   "StandbyFirst",
                                                   "Rehearsal"};
  return names;
}

void invalid(Problems& problems, std::string path, std::string message) {
  std::string sentence = path + " " + message;
  problems.push_back({std::move(path), kInvalidField, std::move(sentence)});
}

void not_supported(Problems& problems, std::string path, std::string message) {
  std::string sentence = path + ": " + message;
  problems.push_back({std::move(path), kFieldNotSupported, std::move(sentence)});
}

void notice_replaced_image(std::string path, std::string_view image, Problems& notices) {
  if (program_image(image) == ProgramImage::Foreign) {
    std::string sentence = path +
                           " names an image of another operator, which has none of the programs "
                           "that are needed; this operator's own image is used. Remove the field.";
    notices.push_back({std::move(path), "ImageReplaced", std::move(sentence)});
  }
}

bool is_missing(const Object& object, const schema::Field& field) {
  const auto& found = at(object, field);
  return found.is_null() || (found.is_string() && found.get_string().empty());
}

void notice_references(const Object& object,
                       const std::string& path,
                       const std::string& ns,
                       Problems& notices) {
  for (const auto& member : object) {
    const auto* inner = member.value().if_object();
    const std::string where = fmt::format("{}.{}", path, std::string_view(member.key()));
    if (inner == nullptr) {
      continue;
    }
    const auto named = text_at(*inner, schema::kSecretRef.namespace_);
    if (member.key().ends_with("SecretRef") && !named.empty() && named != ns) {
      notices.push_back({where + ".namespace",
                         "SettingWithoutEffect",
                         fmt::format("{0}.namespace has no effect: pods can only mount Secrets of "
                                     "their own namespace, so Secret {1} of {2} is used. Remove "
                                     "the field.",
                                     where,
                                     text_at(*inner, schema::kSecretRef.name),
                                     ns)});
    }
    notice_references(*inner, where, ns, notices);
  }
}

std::vector<FieldProblem> validate(const Cluster& cluster) {
  Problems broken = broken_rules(cluster);
  const std::vector<std::string> kept = fields_to_keep(cluster, broken);
  return without_kept(cluster, std::move(broken), kept);
}

std::vector<FieldProblem> broken_rules(const Cluster& cluster) {
  Problems problems;
  check_identity(cluster, problems);
  walk_fields(spec_fields(), cluster.spec, "spec", problems);
  check_seal(cluster, problems);
  check_size(cluster, problems);
  check_pods(cluster, problems);
  check_read_replicas(cluster, problems);
  check_listener(cluster, problems);
  check_more_listeners(cluster, problems);
  check_pod_extras(cluster, problems);
  check_tuning(cluster, problems);
  check_plugins(cluster, problems);
  check_least_versions(cluster, problems);
  check_edge(cluster, problems);
  check_acme(cluster, problems);
  check_metrics(cluster, problems);
  check_audit(cluster, problems);
  check_self_init(cluster, problems);
  check_recovery_keys(cluster, problems);
  check_image_verification(cluster, problems);
  check_backup(cluster, problems);
  check_move(cluster, problems);
  check_standby(cluster, problems);
  check_restore_from(cluster, problems);
  return problems;
}

std::vector<FieldProblem> notices(const Cluster& cluster) {
  constexpr std::int64_t kEnoughVoters = 7;
  std::vector<FieldProblem> found;
  for (const auto* image : {&schema::kSpec.initContainer.image, &schema::kSpec.upgrade.image}) {
    notice_replaced_image("spec." + path_of(*image), text_at(cluster.spec, *image), found);
  }
  if (!text_at(cluster.spec, schema::kSpec.upgrade.tokenSecretRef.name).empty()) {
    found.push_back({"spec.upgrade.tokenSecretRef",
                     "TokenSecretUnused",
                     "spec.upgrade.tokenSecretRef is not used: upgrades need no token. Remove the "
                     "field, and revoke the token."});
  }
  if (!object_at(cluster.spec, schema::kSpec.selfInit.oidc.policyApproverRef).empty()) {
    found.push_back({"spec.selfInit.oidc.policyApproverRef",
                     "SettingWithoutEffect",
                     "spec.selfInit.oidc.policyApproverRef has no effect: the operator never "
                     "changes its policies in OpenBao, so nobody has to approve them, and that "
                     "ServiceAccount gets no login. Remove the block."});
  }
  notice_backup(cluster, found);
  notice_edge(cluster, found);
  notice_listeners(cluster, found);
  notice_scheduling(cluster, found);
  notice_metrics(cluster, found);
  notice_seal(cluster, found);
  notice_plugins(cluster, found);
  notice_move(cluster, found);
  notice_references(cluster.spec, "spec", cluster.key.namespace_, found);
  if (const std::int64_t replicas = cluster.replicas(); replicas % 2 == 0) {
    found.push_back(
        {"spec.replicas",
         "EvenReplicas",
         fmt::format("spec.replicas is {}. With an even number of servers the cluster survives no "
                     "more failures than with one server fewer. Use an odd number.",
                     replicas)});
  }
  if (const std::int64_t replicas = cluster.replicas(); replicas > kEnoughVoters) {
    found.push_back({"spec.replicas",
                     "ManyVoters",
                     fmt::format("spec.replicas is {}, and every write waits for {} servers. For "
                                 "more servers that answer reads, use spec.readReplicas.",
                                 replicas,
                                 replicas / 2 + 1)});
  }
  const Autopilot settings = autopilot(cluster);
  if (settings.cleanup_dead_servers && settings.min_quorum < cluster.replicas()) {
    found.push_back({"spec.configuration.raft.autopilot.minQuorum",
                     "MinQuorumBelowReplicas",
                     "spec.configuration.raft.autopilot.minQuorum is smaller than spec.replicas, "
                     "so a server that is away for long is removed from Raft and comes back with "
                     "old data. Remove the field, or set cleanupDeadServers to false."});
  }
  return found;
}

std::string summary(const std::vector<FieldProblem>& problems) {
  std::vector<std::string> messages;
  for (const FieldProblem& problem : problems) {
    messages.push_back(problem.message);
  }
  return sentences(messages);
}

}  // namespace baokeeper::api
