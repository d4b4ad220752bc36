// Stores, reads, judges and ends the duties. Each is an entry of its own, which never changes until
// it is carried out, so the two controllers cannot overwrite each other.
#include "revocation.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/resources/management.hpp"

namespace baokeeper::management {
namespace {

constexpr std::chrono::seconds kLoadEvery{60};
/// A request without an answer may still have its effect.
constexpr std::chrono::seconds kLateEffect{15};
/// A login that has read the role before its change stores its token a moment later.
constexpr std::chrono::milliseconds kLoginsEnd{200};

std::string duty_path(std::string_view id) {
  return fmt::format("{}/revocations/{}", api::kRecordsMount, id);
}

ObjectKey access_of(const Duty& duty) {
  const std::size_t slash = duty.access.find('/');
  return {duty.access.substr(0, slash), duty.access.substr(slash + 1)};
}

bool is_pending(const OpenDuty& open) { return !open.is_carried_out() && !open.duty.unhurried; }

void compare_its_object(Pass& pass, const Duty& duty) {
  Memory& memory = pass.memory;
  // The item may have moved to another one, which then has said the same.
  for (auto& [name, one] : memory.configurations) {
    one.is_outdated |= name == duty.configuration || one.shows_duties;
  }
  const auto entry = memory.access.entries.find(access_of(duty));
  if (entry != memory.access.entries.end()) {
    entry->second.is_outdated = true;
  }
  pass.memory.wake_comparison();
}

Answer read_rights(Pass& pass, Duty duty) {
  const auto shown = co_await pass.find(duty.root() + duty.role);
  CO_RETURN_IF_ERROR(shown);
  co_return rights_in(duty, *shown);
}

Effect judge(Pass& pass, std::string id, std::shared_ptr<OpenDuty> open) {
  const Duty& duty = open->duty;
  auto now = co_await read_rights(pass, duty);
  CO_RETURN_IF_ERROR(now);
  Loss loss = decide_loss(duty, std::move(now).value());
  if (!loss.concerns_issued() && !loss.of_secret_ids) {
    const auto removed = co_await pass.remove(duty_path(id));
    CO_RETURN_IF_ERROR(removed);
    pass.memory.revocation.duties.erase(id);
    co_return Done{};
  }
  if (loss.concerns_issued() && duty.mount != "identity" && duty.until.empty()) {
    const auto tune =
        co_await pass.read(fmt::format("{}sys/mounts/{}/tune", duty.root(), duty.mount));
    // OpenBao answers 400 for a mount that is gone.
    if (!tune && !tune.is(ErrorKind::NotFound) && !tune.is(ErrorKind::Invalid)) {
      co_return tune.error();
    }
    const kube::Object settings = tune ? *tune : kube::Object();
    if (!what_cannot_be_revoked(duty, settings).empty()) {
      open->lasts_until = format_rfc3339(std::chrono::ceil<std::chrono::seconds>(pass.wall_now()) +
                                         longest_life(duty, settings));
    }
  }
  open->changed_at = pass.wall_now();
  open->loss = std::move(loss);
  open->problem.clear();
  co_return Done{};
}

/// One that cannot be judged stays open, and the next pass tries again.
async::Task<void> judge_if_due(Pass& pass, std::string id, std::shared_ptr<OpenDuty> open) {
  if (pass.now() >= open->judged_from) {
    const auto judged = co_await judge(pass, id, open);
    if (judged || pass.stopped) {
      co_return;
    }
    open->problem = refused_by_openbao("compare " + open->duty.role, judged.error()).message;
    open->retry.later(pass.now());
    open->judged_from = open->retry.at;
  }
  pass.requeue_at(open->judged_from);
}

Effect store(Pass& pass, std::string id, Duty duty) {
  auto stored = co_await write_entry(pass, duty_path(id), duty.to_json());
  if (stored.is(ErrorKind::NotFound)) {  // somebody has deleted the mount
    stored =
        co_await pass.write(mount_endpoint(api::kRecordsMount), resources::records_mount_request());
    CO_RETURN_IF_ERROR(stored);
    stored = co_await write_entry(pass, duty_path(id), duty.to_json());
  }
  co_return stored;
}

Effect read_stored(Pass& pass) {
  OpenDuties& duties = pass.memory.revocation.duties;
  const auto ids = co_await pass.list(duty_path(""));
  CO_RETURN_IF_ERROR(ids);
  for (const auto& [id, open] : OpenDuties(duties)) {
    if (open->is_carried_out() && std::ranges::count(*ids, id) == 0) {  // a restore has taken it
      duties.erase(id);
      compare_its_object(pass, open->duty);
    }
  }
  for (const std::string& id : *ids) {
    // A restore may have brought one back that was carried out.
    if (duties.contains(id) && !duties[id]->is_carried_out()) {
      continue;
    }
    const auto stored = co_await read_entry(pass, duty_path(id));
    CO_RETURN_IF_ERROR(stored);
    Duty duty = Duty::from_json(*stored);
    if (duty.role.size() > duty.mount.size() &&
        (!duties.contains(id) || duty.lasts_until.empty())) {
      compare_its_object(pass, duty);
      duties[id] = std::make_shared<OpenDuty>(OpenDuty{std::move(duty)});
      pass.memory.wake_revocation();
    }
  }
  co_return Done{};
}

Effect no_change() { co_return Done{}; }

}  // namespace

async::Task<void> load_duties(Pass& pass) {
  RevocationMemory& memory = pass.memory.revocation;
  if (pass.now() >= memory.next_load) {
    const auto read = co_await read_stored(pass);
    memory.loaded |= read.ok();
    pass.memory.looks_for_gone = true;  // nothing else tells of a restore by hand
    memory.next_load = read ? pass.now() + kLoadEvery : memory.next_load;
    if (!read && !pass.stopped && !memory.loaded) {
      pass.stopped = refused_by_openbao("read which tokens it has to revoke", read.error());
      pass.memory.session_retry.later(pass.now());
      pass.requeue_at(pass.memory.session_retry.at);
    }
  }
  for (const auto& [id, open] : OpenDuties(memory.duties)) {
    if (!open->loss && !open->is_carried_out() && !pass.stopped) {
      const std::string problem = open->problem;
      co_await judge_if_due(pass, id, open);
      if (!memory.duties.contains(id) || open->problem != problem) {
        compare_its_object(pass, open->duty);
      }
    }
  }
}

Effect with_duty(Pass& pass, std::optional<Duty> duty, Effect change) {
  if (duty && duty->before.empty()) {
    auto before = co_await read_rights(pass, *duty);
    CO_RETURN_IF_ERROR(before);
    duty->before = std::move(before).value();
  }
  if (!duty || (duty->before.empty() && !duty->deleted)) {
    co_return co_await std::move(change);
  }
  constexpr std::size_t kDigits = 16;
  const std::string id = sha256_hex(fmt::format("{} {}",
                                                kube::canonical_text(duty->to_json()),
                                                pass.wall_now().time_since_epoch().count()))
                             .substr(0, kDigits);
  const auto stored = co_await store(pass, id, *duty);
  CO_RETURN_IF_ERROR(stored);
  const auto open = std::make_shared<OpenDuty>(OpenDuty{std::move(*duty)});
  pass.memory.revocation.duties[id] = open;
  const auto changed = co_await std::move(change);
  if (!changed && is_unknown_outcome(changed.error().kind)) {
    open->judged_from = pass.now() + kLateEffect;
  }
  co_await judge_if_due(pass, id, open);
  co_return changed;
}

Effect take_on(Pass& pass, Duty duty) { return with_duty(pass, std::move(duty), no_change()); }

Effect end_duty(Pass& pass, std::string id, std::shared_ptr<OpenDuty> open) {
  Duty note = open->duty;
  const auto end = parse_rfc3339(open->lasts_until);
  const bool lasts = end && *end > pass.wall_now();
  note.lasts_until = open->lasts_until;
  note.before.clear();
  auto ending = lasts ? store(pass, id, note) : pass.remove(duty_path(id));
  const auto ended = co_await std::move(ending);
  CO_RETURN_IF_ERROR(ended);
  OpenDuties& duties = pass.memory.revocation.duties;
  if (lasts) {
    duties[id] = std::make_shared<OpenDuty>(OpenDuty{note});
    // Its object may be gone.
    pass.event(
        told("NotRevocable", "{}{}: {}", note.root(), note.role, outcome_of(note, {}).message));
  } else {
    duties.erase(id);
  }
  compare_its_object(pass, note);
  co_return Done{};
}

void postpone_duty(Pass& pass, OpenDuty& open, const Outcome& why) {
  open.retry.later(pass.now());
  if (std::exchange(open.problem, why.message).empty()) {
    const Duty& duty = open.duty;
    pass.event(told("RevocationFailed", "{}{}: {}", duty.root(), duty.role, why.message));
    compare_its_object(pass, duty);
  }
}

bool awaits_replacements(const OpenDuty& open) { return open.loss && !open.begins; }

void release_duties(Pass& pass, const OpenDuties& duties) {
  for (const auto& [id, open] : duties) {
    open->begins = pass.now() + kLoginsEnd;
    pass.memory.wake_revocation();
  }
}

Outcome with_duties(Outcome outcome, const std::vector<const OpenDuty*>& duties) {
  const auto weight = [](const OpenDuty* one) {
    return std::tuple(!one->is_carried_out(), !one->problem.empty(), one->duty.lasts_until);
  };
  const auto worst = std::ranges::max_element(duties, {}, weight);
  if (worst == duties.end()) {
    return outcome;
  }
  Outcome own = outcome_of((*worst)->duty, (*worst)->problem);
  // A message of its own that status still has is replaced.
  return outcome.is_about_duty() || outcome.reason == "InSync" ? own
                                                               : outcome.and_also(std::move(own));
}

std::optional<api::Problem> problem_of_ownerless(const RevocationMemory& memory,
                                                 const Declarations& declared,
                                                 const ClusterKey& cluster) {
  const OpenDuty* worst = nullptr;
  for (const auto& [id, open] : memory.duties) {
    const ObjectKey configuration{cluster.namespace_, open->duty.configuration};
    if (is_pending(*open) && (worst == nullptr || worst->problem.empty()) &&
        declared.find(kube::kOpenBaoConfigurations, configuration) == nullptr &&
        declared.find(kube::kOpenBaoAccesses, access_of(open->duty)) == nullptr) {
      worst = open.get();
    }
  }
  if (worst == nullptr) {
    return std::nullopt;
  }
  const Duty& duty = worst->duty;
  const Outcome outcome = outcome_of(duty, worst->problem);
  return api::Problem{
      outcome.reason,
      fmt::format("The manifest of {}{} is deleted. {}", duty.root(), duty.role, outcome.message)};
}

std::size_t count_pending(const RevocationMemory& memory) {
  return std::ranges::count_if(memory.duties,
                               [](const auto& one) { return is_pending(*one.second); });
}

}  // namespace baokeeper::management
