#include "fault/advice.hpp"

#include "fault/phases.hpp"

#include "baokeeper/api/restore.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::fault {
namespace {

namespace condition = api::condition;
using api::Remedy;
using kube::text_at;

constexpr std::chrono::minutes kLongestOperation{45};
/// A safety pass and a little more: what is still stalled then stays so.
constexpr std::chrono::minutes kLongestStall{7};
/// No object changes, and status does not ask for a person. A slowed Job takes ten minutes.
constexpr std::chrono::minutes kLongestSilence{11};
/// Advice that has not helped after so many times never will. Five servers each need their keys.
constexpr int kMostRepeats = 6;

}  // namespace

bool is_settled(const Desk& desk) {
  const auto cluster = desk.cluster();
  const auto restores = desk.restores();
  const bool restored = std::ranges::all_of(restores, [](const sim::StoredObject& object) {
    const auto restore = api::parse_restore(*object);
    return restore && restore->settled();
  });
  const std::string phase = phase_of(desk.world(), desk.name());
  return desk.is_true(condition::kReady) && restored &&
         (phase.empty() || phase.starts_with("restore: ")) &&
         kube::object_at(cluster, {"status", "operationLock"}).empty();
}

std::string why_unsettled(const Desk& desk) {
  std::string text = fmt::format("phase \"{}\"", phase_of(desk.world(), desk.name()));
  std::set<std::string> messages;
  for (const auto type : {condition::kReady, condition::kDegraded, condition::kAvailable}) {
    const auto said = desk.condition(type);
    text += fmt::format("; {} {}", type, said.reason);
    text += messages.insert(said.message).second ? ": " + said.message : "";
  }
  for (const auto& restore : desk.restores()) {
    text += fmt::format("; restore {}: {}",
                        text_at(*restore, {"status", "phase"}),
                        text_at(*restore, {"status", "message"}));
  }
  return text;
}

bool Advice::follow_until(const std::function<bool()>& done) {
  const auto& clock = desk_.world().clock;
  auto hope_at = clock.now();
  std::uint64_t revision = 0;
  desk_.wait(
      [&] {
        if (done()) {
          return true;
        }
        const auto now_at = desk_.world().server.store().revision();
        const bool stalled = desk_.is_true(condition::kStalled);
        if (follow() || (std::exchange(revision, now_at) != now_at && !stalled)) {
          hope_at = clock.now();
        }
        return clock.now() - hope_at > (stalled ? kLongestStall : kLongestSilence);
      },
      kLongestOperation);
  return done();
}

/// True when the person has done something, or was told to wait.
bool Advice::follow() {
  for (const auto& restore : desk_.restores()) {
    const auto ready =
        api::read_condition(kube::object_at(*restore, {"status"}), condition::kReady);
    if (ready && ready->reason == "AlreadyRestored" && !kube::is_deleting(*restore)) {
      desk_.perform("delete OpenBaoRestore " + kube::key_of(*restore).name);  // a tool created it
      return true;
    }
  }
  const auto cluster = desk_.cluster();
  const auto problems = api::ranked_problems(kube::object_at(cluster, {"status"}));
  const bool is_current = !desk_.condition(condition::kReady).type.empty();
  if (problems.empty() || !is_current ||
      !(desk_.is_true(condition::kDegraded) || problems.front().needs_person)) {
    return false;
  }
  return follow_ways(problems.front());
}

/// The first way comes first. One that has not helped makes room for the next, and gets its turn
/// again after the last.
bool Advice::follow_ways(const api::RankedProblem& problem) {
  const auto tries = [&](const api::WayOut& way) -> int& {
    return followed_[fmt::format("{} {} {}", problem.reason, enum_name(way.action), way.subject)];
  };
  for (int round = 0; round < kMostRepeats; ++round) {
    for (const api::WayOut& way : problem.ways) {
      if (way.action == Remedy::Wait) {
        return true;
      }
      // Nobody here can bring a node back, so it is gone for good once status asks for a person.
      if (way.action == Remedy::BringBack && !problem.needs_person) {
        break;
      }
      if (tries(way) == round && take(problem, way)) {
        desk_.note(fmt::format("followed {} of {}", enum_name(way.action), problem.reason));
        ++tries(way);
        return true;
      }
    }
  }
  return false;
}

/// The story's last spec comes first. If that is the one with the mistake, its next edit does,
/// or else the edit is taken back.
bool Advice::correct_spec(const Reason& reason) {
  if (trusts_spec) {
    return false;
  }
  const bool spec_did_not_help = reason == "TLSSecretInvalid" && corrections_[reason]++ == 1;
  if (!spec_did_not_help && !kube::same(kube::object_at(desk_.cluster(), {"spec"}), latest_)) {
    desk_.apply(latest_);
    desk_.perform(kTimeToTakeEffect);
    return true;
  }
  const bool lacks_secret = reason == "SealCredentialsInvalid";
  const auto next = std::ranges::find_if(later_, [&](const std::string& command) {
    return command.starts_with(fmt::format("edit {} ", desk_.name())) ||
           (reason == "SealUnavailable" && command.starts_with("kms-gone ") &&
            command.ends_with(" no")) ||
           (lacks_secret && command.starts_with("secret ")) ||
           command.starts_with(fmt::format("bring-certificate {} ", desk_.name()));
  });
  if (next != later_.end()) {
    desk_.perform(*next);
    later_ = {std::next(next), later_.end()};
  } else if (!earlier_.empty()) {
    desk_.apply(std::exchange(earlier_, {}));
  } else {
    return false;
  }
  latest_ = kube::object_at(desk_.cluster(), {"spec"});
  desk_.perform(kTimeToTakeEffect);
  return true;
}

}  // namespace baokeeper::fault
