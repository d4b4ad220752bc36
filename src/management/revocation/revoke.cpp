// Carries the duties out. Where OpenBao keeps a role's leases apart, it revokes them by prefix, or
// only those are looked at. It cannot list or revoke the tokens of an AppRole, JWT, Kubernetes or
// certificate role, so all such duties share one scan of the namespace's tokens.
#include "../access/accesses.hpp"
#include "revocation.hpp"

#include "baokeeper/base/duration.hpp"

namespace baokeeper::management {
namespace {

constexpr std::chrono::seconds kTurn{3};
/// Scans that only clear tokens without rights away get this share of the time at most.
constexpr int kUnhurriedShare = 20;
constexpr int kHangingShare = 4;

bool is_in_a_scan(const RevocationMemory& memory, const std::string& id) {
  return std::ranges::any_of(memory.scans,
                             [&id](const auto& scan) { return scan && scan->duties.contains(id); });
}

std::optional<async::TimePoint> due_at(const Pass& pass, const OpenDuty& open) {
  if (const auto end = parse_rfc3339(open.duty.lasts_until)) {
    return std::max(open.retry.at, pass.now() + (*end - pass.wall_now()));
  }
  if (!open.begins) {
    return std::nullopt;
  }
  return std::max({*open.begins,
                   open.retry.at,
                   open.duty.unhurried ? pass.memory.revocation.unhurried_from : *open.begins});
}

/// A replacement in a Secret is known only by its accessor, which no lease shows.
std::vector<std::string> folders_of(const OpenDuty& open) {
  return open.loss && open.spared.empty() ? lease_folders(open.duty, *open.loss)
                                          : std::vector<std::string>();
}

async::Task<Result<std::vector<std::string>>> find_folders(Pass& pass,
                                                           std::shared_ptr<OpenDuty> open) {
  const std::vector<std::string> folders = folders_of(*open);
  if (!folders.front().ends_with("/login/") || !open->duty.is_of_logins() ||
      open->duty.mount == "auth/token") {
    co_return folders;
  }
  std::vector<std::string> own;
  const auto keep = [&](std::string_view key) {
    if (is_folder_of_user(open->duty, key)) {
      own.push_back(folders.front() + std::string(key));
    }
  };
  const auto listed =
      co_await pass.each_key(open->duty.root() + "sys/leases/lookup/" + folders.front(), keep);
  CO_RETURN_IF_ERROR(listed);
  co_return own;
}

struct Ending {
  OpenDuties duties;
  Result<Done> done;
};

async::Task<void> settle_some(Pass& pass, Ending& ending) {
  while (!ending.duties.empty()) {
    const auto one = ending.duties.extract(ending.duties.begin());
    Result<Done> ended = ending.done;
    if (ended) {
      ended = co_await end_duty(pass, one.key(), one.mapped());
    }
    if (!ended && !pass.stopped) {
      postpone_duty(pass, *one.mapped(), refused_by_openbao("revoke them", ended.error()));
    }
  }
}

async::Task<void> settle(Pass& pass, OpenDuties duties, Result<Done> done) {
  if (co_await pass.connect()) {
    const int workers = std::min(kAccessWorkers, static_cast<int>(duties.size()));
    Ending ending{std::move(duties), std::move(done)};
    co_await side_by_side(pass, settle_some, ending, workers);
  }
}

/// True when nothing is left to look at. That is so where the role is still gone.
async::Task<Result<bool>> revoke_by_prefix(Pass& pass,
                                           Duty duty,
                                           std::vector<std::string> folders) {
  const auto role = co_await pass.find(duty.root() + duty.role);
  CO_RETURN_IF_ERROR(role);
  if (!role->empty()) {
    co_return folders.empty();
  }
  for (const std::string& folder : folders) {
    kube::Object body{{"sync", true}};
    // OpenBao refuses the last slash here and adds it itself, so that bob does not stand for bobby.
    const std::string prefix = folder.substr(0, folder.size() - 1);
    const auto revoked =
        co_await pass.ask(duty.root() + "sys/leases/revoke-prefix/" + prefix, std::move(body));
    if (!revoked && !revoked.is(ErrorKind::NotFound)) {  // its namespace may be gone
      co_return revoked.error();
    }
  }
  co_return true;
}

Effect begin_scan(Pass& pass, Scan scan) {
  const auto resumed = co_await resume_scan(pass, scan);
  CO_RETURN_IF_ERROR(resumed);
  pass.memory.revocation.scans.at(scan.folders.empty() ? 0 : 1) = std::move(scan);
  co_return Done{};
}

async::Task<void> begin_with_leases(Pass& pass, std::string id, std::shared_ptr<OpenDuty> open) {
  const OpenDuties own{{id, open}};
  const auto folders = co_await find_folders(pass, open);
  Result<bool> is_done = folders ? Result<bool>(false) : folders.error();
  if (folders) {
    is_done = co_await revoke_by_prefix(pass, open->duty, *folders);
  }
  if (!is_done || *is_done) {
    co_await settle(pass, own, done_or_error(is_done));
  } else if (open->duty.mount == "auth/token") {
    open->loss->now = {{"name", open->duty.name()}};  // it is there again, so the scan takes it
  } else if (pass.memory.revocation.scans[1]) {
    open->begins = pass.now() + kTurn;
  } else if (const auto begun = co_await begin_scan(pass, {own, open->duty.ns, *folders}); !begun) {
    co_await settle(pass, own, begun);
  }
}

async::Task<void> begin_with_tokens(Pass& pass, std::string ns) {
  Scan scan{.ns = ns};
  for (const auto& [id, open] : pass.memory.revocation.duties) {
    if (open->begins && pass.now() >= *open->begins && open->duty.ns == ns &&
        folders_of(*open).empty() && !is_in_a_scan(pass.memory.revocation, id)) {
      scan.duties[id] = open;
    }
  }
  const OpenDuties all = scan.duties;
  if (const auto begun = co_await begin_scan(pass, std::move(scan)); !begun) {
    co_await settle(pass, all, begun);
  }
}

async::Task<void> advance(Pass& pass, std::optional<Scan>& scan) {
  if (!scan || pass.stopped || !co_await advance_scan(pass, *scan)) {
    co_return;
  }
  const Scan ended = *std::exchange(scan, std::nullopt);
  if (ended.folders.empty()) {
    pass.memory.revocation.unhurried_from = pass.now() + (kUnhurriedShare - 1) * ended.took;
  }
  co_await settle(pass, ended.duties, ended.failure ? *ended.failure : Result<Done>(Done{}));
  if (!ended.failure && !pass.stopped) {
    // One that stays names duties that are gone, and so no scan takes it up.
    [[maybe_unused]] const auto forgotten = co_await forget_progress(pass, ended);
  }
}

}  // namespace

async::Task<void> carry_out_duties(Pass& pass) {
  RevocationMemory& memory = pass.memory.revocation;
  const async::TimePoint ends = pass.now() + kTurn;
  std::multimap<std::chrono::seconds, OpenDuties::value_type> new_ones_first;
  for (const auto& one : memory.duties) {
    new_ones_first.emplace(one.second->retry.pause, one);
  }
  for (const auto& [pause, one] : new_ones_first) {
    const auto& [id, open] = one;
    const async::TimePoint began = pass.now();
    const auto due = due_at(pass, *open);
    if (!due || *due > pass.now() || pass.now() >= ends || pass.stopped ||
        !memory.duties.contains(id) || is_in_a_scan(memory, id)) {
      continue;
    }
    if (!open->loss || !open->loss->concerns_issued() || open->duty.mount_type == "pki") {
      co_await settle(pass, {{id, open}}, Done{});
    } else if (!folders_of(*open).empty()) {
      const bool was_free = !memory.scans[1];
      co_await begin_with_leases(pass, id, open);
      if (was_free) {  // most have a few leases, and end at once
        co_await advance(pass, memory.scans[1]);
      }
    } else if (!memory.scans[0]) {
      co_await begin_with_tokens(pass, open->duty.ns);
    }
    if (!open->problem.empty()) {  // a database that hangs must not take the time of all others
      open->retry.at += kHangingShare * (pass.now() - began);
    }
  }
  for (std::optional<Scan>& scan : memory.scans) {
    co_await advance(pass, scan);
    // The next leader may have other data, so it goes on from what that has stored.
    scan = pass.stopped && !pass.stopped_by_quota ? std::nullopt : std::move(scan);
  }
  for (const auto& [id, open] : memory.duties) {
    if (const auto due = is_in_a_scan(memory, id) ? pass.now() : due_at(pass, *open)) {
      pass.requeue_at(pass.stopped ? std::max(*due, pass.now() + std::chrono::seconds{1}) : *due);
    }
  }
}

}  // namespace baokeeper::management
