#include "by_hand.hpp"

#include "mesh.hpp"
#include "phases.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/policies.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::blue_green {
namespace {

constexpr std::string_view kPolicy = "openbao-operator-upgrade";  // what the role of this name has

class Steps {
 public:
  void add(const std::string& words) {
    all_.push_back(fmt::format("{}. {}", all_.size() + 1, words));
  }
  std::vector<std::string> take() { return std::move(all_); }

 private:
  std::vector<std::string> all_;
};

/// Pods that an earlier release started have no `pod env`, so the image's own `env` comes first.
std::string bao_with_token(std::string_view image) {
  constexpr std::string_view kVariables =
      "BAO_ADDR=https://127.0.0.1:8200 BAO_CACERT=/etc/bao/tls/ca.crt BAO_TOKEN=$TOKEN";
  return image.find("distroless") == std::string_view::npos
             ? fmt::format("env {} bao", kVariables)
             : fmt::format("{} pod env {} -- bao", api::kPodProgram, kVariables);
}

/// What a person checks where OpenBao does not let a Job in.
std::string mend_login(const Observation& seen) {
  return fmt::format(
      "Check that role {0} of auth/{1} is bound to the Job's ServiceAccount in namespace {2}, and "
      "that auth/{1}/config has the API server's signing keys.",
      seen.wish.executor_role,
      api::kLoginMount,
      seen.namespace_);
}

/// Gives the Jobs of `role` the rights of an upgrade. `bao`: how the command line is called.
std::string grant_rights(std::string_view role, std::string_view bao) {
  std::string policy = api::upgrade_policy();
  std::replace(policy.begin(), policy.end(), '\n', ' ');
  const std::string more =
      role == kPolicy ? std::string()
                      : fmt::format(" (and name that policy in token_policies of role {})", role);
  return fmt::format("echo '{}' | {} policy write {} -{}", policy, bao, kPolicy, more);
}

}  // namespace

std::vector<std::string> human_steps(const Record& record, const Observation& seen) {
  const api::BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  const std::string kubectl = fmt::format("kubectl -n {}", seen.namespace_);
  const std::string in_pod = fmt::format("{} exec -i {} -c openbao -- {}",
                                         kubectl,
                                         mesh.name({Side::Blue, 0}),
                                         bao_with_token(status.blue.image));
  const auto bao = [&](const std::string& words) { return in_pod + " " + words; };
  Steps steps;
  if (!status.last_job_failure.empty()) {
    steps.add(fmt::format("Read why: {} logs job/{}", kubectl, status.last_job_failure));
  }
  if (status.waiting_reason == kLoginRefused) {
    steps.add(
        fmt::format("OpenBao refused its login. {} Then go to the last step.", mend_login(seen)));
  }
  if (status.waiting_reason == kRightsMissing) {
    steps.add(
        "Its role lacks a right. Give it, with a token in $TOKEN that may write policies, "
        "and go to the last step: " +
        grant_rights(seen.wish.executor_role, in_pod));
  }
  steps.add(
      fmt::format("Look at the pods: {} get pods -l openbao.org/cluster={} -L openbao.org/revision",
                  kubectl,
                  seen.cluster));
  steps.add("See who votes, with a token in $TOKEN that may manage Raft: " +
            bao("operator raft list-peers"));
  const bool votes_are_right = status.phase == api::BlueGreenPhase::RollbackCleanup;
  for (int ordinal = 0; !votes_are_right && ordinal < mesh.replicas(Side::Blue); ++ordinal) {
    const std::string name = mesh.name({Side::Blue, ordinal});
    steps.add(fmt::format(
        "{} must be a voter; if it is not: {}", name, bao("operator raft promote " + name)));
  }
  for (int ordinal = 0; ordinal < mesh.replicas(Side::Green); ++ordinal) {
    const std::string name = mesh.name({Side::Green, ordinal});
    steps.add(votes_are_right
                  ? fmt::format("{} must not be in Raft; if it is listed, and has no vote: {}",
                                name,
                                bao("operator raft remove-peer " + name))
                  : fmt::format("{} must not vote; once a Blue server leads: {}",
                                name,
                                bao("operator raft demote " + name)));
  }
  steps.add(
      fmt::format("Let the operator go on: {} patch openbaocluster {} --type=merge -p "
                  "'{{\"spec\":{{\"breakGlassAck\":\"{}\"}}}}'",
                  kubectl,
                  seen.cluster,
                  kNonceMark));
  return steps.take();
}

}  // namespace baokeeper::operations::blue_green
