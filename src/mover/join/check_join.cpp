// The operator's checks before a move, in the words of the command.
#include "join_steps.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/operations/move_check.hpp"

#include <array>
#include <utility>

namespace baokeeper::mover {
namespace {

/// The operator speaks of the token's Secret, which the person has never seen.
std::string without_token_secret(std::string words, const std::string& secret) {
  const std::array<std::pair<std::string, std::string>, 4> changes{{
      {"Put the token of an administrator into Secret " + secret, "Use that of an administrator"},
      {"Put the token of an administrator there", "Use that of an administrator"},
      {"Put a valid token of an administrator there", "Use a valid token of an administrator"},
      {" in Secret " + secret, ""},
  }};
  for (const auto& [from, to] : changes) {
    if (const auto found = words.find(from); found != std::string::npos) {
      words.replace(found, from.size(), to);
    }
  }
  return words;
}

Finding finding_of_check(const operations::MoveCheck& check, const std::string& secret) {
  const api::UpgradeCheck& result = check.result;
  if (result.verdict == api::CheckVerdict::Passed && result.message.empty()) {
    return {Finding::Grade::Passed, result.name, check.sentence};
  }
  const bool fails =
      result.verdict == api::CheckVerdict::Refused || result.verdict == api::CheckVerdict::Unknown;
  return {fails ? Finding::Grade::Blocks : Finding::Grade::Warning,
          result.name,
          without_token_secret(result.message, secret),
          {},
          fails && check.may_be_skipped ? result.name : ""};
}

/// Without an answer or a token, the later checks could only say that they know nothing.
bool is_precondition(std::string_view check) {
  return check == "OldServersAnswer" || check == "OneOldCluster" || check == "RaftStorage";
}

}  // namespace

StepResult check_join(Tools& tools, json::object order) {
  auto cluster = api::parse_cluster(object_at(order, {"manifest"}));
  CO_RETURN_IF_ERROR(cluster);
  const std::string secret(text_at(cluster->spec, schema::kSpec.moveFrom.tokenSecretRef.name));
  operations::MoveTrial trial;
  trial.cluster = std::move(*cluster);
  for (const Server& server : servers_of(tools, order)) {
    trial.old.push_back(server.endpoint());
    trial.token = server.token();
  }
  trial.raft = flag_at(order, {"raft"});
  for (const auto& object : array_at(order, {"objects"})) {
    if (object.is_object()) {
      trial.objects.push_back(object.get_object());
    }
  }
  const auto checks = co_await operations::check_move(tools.clock, tools.bao, std::move(trial));
  std::vector<Finding> findings;
  for (const auto& check : checks) {
    findings.push_back(finding_of_check(check, secret));
    if (findings.back().grade == Finding::Grade::Blocks && is_precondition(check.result.name)) {
      break;
    }
  }
  json::object answer;
  answer["findings"] = to_json(findings);
  co_return answer;
}

}  // namespace baokeeper::mover
