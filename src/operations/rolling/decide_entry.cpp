// The phases before the first pod changes.
#include "../upgrade/preflight.hpp"
#include "decide_phases.hpp"

#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::operations::upgrade {
namespace {

using api::UpgradeMode;
using api::UpgradePhase;

constexpr int kPlacingTries = 2;

bool skips(const Wish& wish, std::string_view check) {
  return std::find(wish.skip_checks.begin(), wish.skip_checks.end(), check) !=
         wish.skip_checks.end();
}

/// Two servers answer with different versions.
bool is_mixed(const Observation& seen) {
  const std::string* version = nullptr;
  for (const auto& [ordinal, server] : seen.servers) {
    if (server.answered && version != nullptr && server.version != *version) {
      return true;
    }
    version = server.answered ? &server.version : version;
  }
  return false;
}

bool applies(UpgradePhase phase, const Record& record, const Observation& seen) {
  switch (phase) {
    case UpgradePhase::Snapshot:
      return needs_snapshot(record, seen);
    case UpgradePhase::PlaceLeader:
      // With servers of two versions leadership may not be able to come back.
      return record.upgrade->replicas > 1 && seen.wish.step_down_jobs && !is_mixed(seen) &&
             leader_of(seen) != 0;
    default:
      return true;
  }
}

/// A webhook that chooses the image of a new pod may not see a patch, and the nodes may be unable
/// to pull the name that spec has.
const PodView* one_with_rewritten_image(const api::UpgradeStatus& upgrade,
                                        const Observation& seen) {
  for (const auto& [ordinal, pod] : seen.pods) {
    if (may_stand_for(pod.image, upgrade.from_image) &&
        !same_image(pod.image, upgrade.from_image) &&
        !same_image(pod.image, upgrade.target_image)) {
      return &pod;
    }
  }
  return nullptr;
}

/// Only the StatefulSet's two revisions are compared. One that a backup tool has restored takes its
/// newest revision for the current one, whatever its pods have.
const PodView* one_with_third_revision(const api::UpgradeStatus& upgrade, const Observation& seen) {
  for (const auto& [ordinal, pod] : seen.pods) {
    if (same_image(pod.image, upgrade.from_image) &&
        pod.revision != seen.stateful_set->current_revision &&
        pod.revision != seen.stateful_set->update_revision) {
      return &pod;
    }
  }
  return nullptr;
}

/// Gives a server its new image before its turn, where it cannot get the old one any more and
/// nothing but the image changes: it would wait for the upgrade, and the upgrade for it.
std::optional<Step> mend_image(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  if (!same_version(upgrade.from_version, upgrade.target_version)) {
    return std::nullopt;
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    if (pod.lacks_image && !pod.deleting && pod.image != upgrade.target_image) {
      Step step = act_on(Act::MendImage, ordinal);
      step.image = upgrade.target_image;
      step.announce = fmt::format("{} cannot get {} any more, and starts with {} before its turn.",
                                  seen.pod_name(ordinal),
                                  pod.image,
                                  upgrade.target_image);
      return step;
    }
  }
  return std::nullopt;
}

}  // namespace

Step advance_from(UpgradePhase phase, const Record& record, const Observation& seen) {
  int next = static_cast<int>(phase) + 1;
  while (next < static_cast<int>(UpgradePhase::Done) &&
         !applies(static_cast<UpgradePhase>(next), record, seen)) {
    ++next;
  }
  return advance(static_cast<UpgradePhase>(next));
}

Step decide_preflight(const Record& record, const Observation& seen) {
  PreflightResult result = preflight(record, seen);
  if (result.kind == PreflightResult::Kind::Waiting) {
    if (auto mended = mend_image(record, seen)) {
      return *mended;
    }
  }
  for (int ordinal = 0; ordinal < record.upgrade->replicas; ++ordinal) {
    const bool may_help = result.kind == PreflightResult::Kind::Waiting && leader_of(seen) &&
                          seen.login && seen.login->ok;
    if (may_help && lacks_commit(seen, ordinal)) {
      Step commit = act_on(Act::MakeCommit, ordinal, result.message);
      commit.reason = result.reason;
      return commit;
    }
  }
  Step step = result.kind == PreflightResult::Kind::Passed
                  ? advance_from(UpgradePhase::Preflight, record, seen)
              : result.kind == PreflightResult::Kind::Waiting ? wait(result.reason, result.message)
                                                              : fail(result.reason, result.message);
  step.checks = std::move(result.checks);
  return step;
}

Step decide_pull_image(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  std::set<std::string> nodes;
  for (const auto& [ordinal, pod] : seen.pods) {
    if (!pod.node.empty() && !pod.lost_since) {
      nodes.insert(pod.node);
    }
  }
  for (const auto& [node, pull] : seen.pulls) {
    if (pull.state == WorkView::State::Failed && pull.bad_image) {
      constexpr std::size_t kLongestCause = 200;
      return fail("ImagePullFailed",
                  fmt::format("{} Check spec.version and spec.image.",
                              abridged(as_sentence(pull.message), kLongestCause)));
    }
    const bool other = pull.state == WorkView::State::Succeeded &&
                       !same_version(pull.version, upgrade.target_version);
    if (other && !skips(seen.wish, "ImageMatchesVersion")) {
      return fail("ImageVersionMismatch",
                  fmt::format("{} says that it is {}, and spec.version is {}. Nothing was touched.",
                              upgrade.target_image,
                              pull.version,
                              upgrade.target_version));
    }
  }
  for (const std::string& node : nodes) {
    if (upgrade.mode == UpgradeMode::Replace) {
      break;  // fallen back: new pods pull for themselves
    }
    const auto pull = seen.pulls.find(node);
    if (pull == seen.pulls.end()) {
      Step step = act(Act::CreatePullPod, fmt::format("Pull the image on node {}.", node));
      step.node = node;
      return step;
    }
    if (pull->second.state == WorkView::State::Failed) {
      return note(
          Note::FallBack,
          -1,
          fmt::format(
              "On node {} the image could not be pulled first: {}", node, pull->second.message));
    }
  }
  for (const std::string& node : nodes) {
    const auto pull = seen.pulls.find(node);
    if (upgrade.mode == UpgradeMode::InPlace && pull != seen.pulls.end() &&
        pull->second.state == WorkView::State::Running) {
      return wait("ImagePullFailed",
                  fmt::format("Node {} is pulling {}{}",
                              node,
                              upgrade.target_image,
                              pull->second.message.empty() ? "." : ": " + pull->second.message));
    }
  }
  return advance_from(UpgradePhase::PullImage, record, seen);
}

Step decide_place_leader(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  const auto leader = leader_of(seen);
  if (!leader) {
    return wait(leader_trouble(seen));
  }
  if (*leader == 0 || upgrade.replicas <= 1 || !seen.wish.step_down_jobs || is_mixed(seen)) {
    return advance_from(UpgradePhase::PlaceLeader, record, seen);
  }
  if (upgrade.attempt >= kPlacingTries) {
    Step step = advance_from(UpgradePhase::PlaceLeader, record, seen);
    step.announce = fmt::format(
        "{} leads and leadership did not move to {}: the upgrade goes on and will cost one "
        "election more.",
        seen.pod_name(*leader),
        seen.pod_name(0));
    return step;
  }
  for (int ordinal = 0; ordinal < upgrade.replicas; ++ordinal) {
    if (lacks_commit(seen, ordinal)) {
      return act_on(Act::MakeCommit, ordinal);
    }
    if (const auto trouble = not_back(seen, ordinal)) {
      return wait(*trouble);
    }
  }
  return begin_step_down(record, seen, *leader);
}

Step decide_accept_template(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  if (!record.release || record.release->version != upgrade.target_version ||
      record.release->image != upgrade.target_image) {
    if (needs_snapshot(record, seen)) {
      return advance(UpgradePhase::Snapshot);  // asked for only after that phase
    }
    return act(Act::AcceptRelease,
               fmt::format("Accept the template of {}.", upgrade.target_version));
  }
  const auto& set = seen.stateful_set;
  if (!set || !set->status_is_current || set->image != upgrade.target_image ||
      set->partition < upgrade.current_partition) {
    return wait("TemplateNotRendered",
                "The StatefulSet does not carry the target and its partition yet.");
  }
  Step step = advance_from(UpgradePhase::AcceptTemplate, record, seen);
  if (upgrade.mode == UpgradeMode::Replace) {
    step.mode = UpgradeMode::Replace;
    step.message = upgrade.mode_reason;
  } else if (seen.wish.pod_update == PodUpdate::Replace) {
    step.mode = UpgradeMode::Replace;
    step.message = "spec.upgrade.podUpdate is Replace.";
  } else if (seen.difference == TemplateDifference::Unknown) {
    return wait("TemplateNotRendered", "What the new template changes is not known yet.");
  } else if (seen.difference == TemplateDifference::Other) {
    step.mode = UpgradeMode::Replace;
    step.message = fmt::format("More than images differs: {}", seen.difference_text);
  } else if (const PodView* pod = one_with_rewritten_image(upgrade, seen)) {
    step.mode = UpgradeMode::Replace;
    step.message = fmt::format("{} has image {} instead of {}, probably from an admission webhook.",
                               pod->name,
                               pod->image,
                               upgrade.from_image);
  } else if (const PodView* other = one_with_third_revision(upgrade, seen)) {
    step.mode = UpgradeMode::Replace;
    step.message = fmt::format("{} has an earlier template than its StatefulSet.", other->name);
  } else {
    step.mode = UpgradeMode::InPlace;
  }
  return step;
}

}  // namespace baokeeper::operations::upgrade
