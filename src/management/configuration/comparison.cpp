// The comparison of one configuration: its items, what has left it, and then its status and its
// finalizer.
#include "../revocation/revocation.hpp"
#include "withdrawal/withdrawal.hpp"

#include <numeric>

namespace baokeeper::management {
namespace {

constexpr std::string_view kMayNeedLaterItem =
    "RefusedByOpenBao ValueMissing PolicyMissing CannotIssue EnforcementMissing AliasTaken";

async::Task<Outcome> sync_item(Comparison& run, Item item, Line& line) {
  CO_RETURN_IF_PROBLEM(why_refused(item, item.deletes));
  const Claim claim{item, run.name, static_cast<std::size_t>(&line - run.lines.data())};
  const auto ignores_case = co_await has_other_spelling(run, item);
  CO_REFUSE_IF_ERROR(ignores_case, "compare its spelling");
  if (auto twice = run.owners.why_declared_twice(item, claim, *ignores_case)) {
    line.applied.clear();
    co_return std::move(*twice);
  }
  run.ignored.clear();
  const bool is_new = line.applied != item.digest;
  auto syncing = item.kind == Kind::Write ? sync_write(run, item, line)
                                          : sync_policy_or_mount(run, item, line);
  const Outcome outcome = co_await std::move(syncing);
  if (run.ignored.empty() || !outcome.good()) {
    co_return outcome;
  }
  const Outcome ignored = told("Unverified",
                               "OpenBao has no field {} here, so that has no effect.",
                               fmt::join(run.ignored, ", "));
  if (is_new) {
    run.event(item, {"WriteWarning", ignored.message});
  }
  co_return outcome.and_also(ignored);
}

/// An item that fails may need one that comes later, so it gets another try. It begins at
/// `progress.done`, and counts there how far it has come.
async::Task<void> sync_items(Comparison& run, std::vector<Item> items, Progress& progress) {
  std::vector<std::size_t> open(items.size());
  std::iota(open.begin(), open.end(), 0);
  std::erase_if(open, [&](std::size_t index) {
    return index < progress.done && run.lines[index].outcome.good();
  });
  while (!open.empty()) {
    std::vector<std::size_t> refused;
    bool wrote_later = false;
    for (const std::size_t index : open) {
      Line& line = run.lines[index];
      const std::size_t writes = run.pass.writes;
      const bool was_applied = line.applied == items[index].digest;
      Outcome outcome = co_await sync_item(run, items[index], line);
      if (run.pass.stopped) {
        co_return;
      }
      progress.done = std::max(progress.done, index + 1);
      const bool is_news = run.pass.writes != writes ||
                           (!run.protections.empty() && line.name.starts_with("identity/") &&
                            (!line.outcome.good() || !was_applied));
      wrote_later = wrote_later || (!refused.empty() && outcome.good() && is_news);
      if (is_one_of(outcome.reason, kMayNeedLaterItem)) {
        refused.push_back(index);
      }
      // A moment without the API server is no news about the item.
      line.outcome = outcome.waits() && was_applied ? line.outcome : std::move(outcome);
      if (!line.applied.empty()) {
        line.reported.clear();
      } else if (line.outcome.reason == "Drifted") {
        line.reported = hashes_of_fields(items[index]);
      }
      line.deletes = items[index].deletes && !line.applied.empty() && !why_refused(line, true);
      line.retains = items[index].retains;
      line.grants = line.deletes && items[index].grants;
      line.by_default = line.grants && items[index].by_default;
      co_await let_edits_pass(run);
    }
    open = wrote_later ? std::move(refused) : std::vector<std::size_t>();
  }
}

/// All that comes before the first item. `before` gets what has left and status does not know.
Problem prepare_comparison(Comparison& run, std::vector<Item>& items, std::vector<Line>& before) {
  CO_RETURN_IF_PROBLEM(co_await restore_records_mount(run));
  auto done = co_await mark_access_items(run, items);
  CO_REFUSE_IF_ERROR(done, "read the mounts");
  done = co_await set_finalizer(run.pass.services,
                                run.declared,
                                any_deletes(items) || any_deletes(before) ||
                                    has_open_duty(run.pass, run.name) ||
                                    kube::is_deleting(run.declared.object));
  if (!done) {
    co_return Outcome{
        "ClusterBusy",
        "The operator could not write the object's finalizer: " + done.error().message};
  }
  run.pass.unconfirmed = &run.declared;
  done = co_await announce_items(run, items);
  CO_REFUSE_IF_ERROR(done, "keep the list of its items");
  done = co_await add_unknown_leavers(run, before);
  CO_REFUSE_IF_ERROR(done, "look for the items that have left");
  co_return std::nullopt;
}

Problem compare_items(Comparison& run, std::vector<Item> items, std::vector<Line> before) {
  Pass& pass = run.pass;
  Progress& progress = pass.memory.progress[run.name];
  if (std::exchange(progress.spec, spec_version(run.declared.object)) != progress.spec ||
      progress.lines.size() != items.size()) {
    progress.done = 0;
  }
  for (const Item& item : items) {
    const std::size_t index = run.lines.size();
    run.lines.push_back(index < progress.done ? progress.lines[index] : line_of(item, before));
  }
  run.protections = protections_among(items);
  run.left = lines_that_have_left(run, before);
  co_await sync_items(run, items, progress);
  progress.lines = pass.stopped_by_quota ? run.lines : std::vector<Line>();
  co_await remove_left(run, std::move(items));
  const auto done = co_await find_left_behind(run);
  CO_REFUSE_IF_ERROR(done, "keep the list of its items");
  progress.compared = pass.stopped ? progress.compared : pass.now();
  co_return std::nullopt;
}

/// An item that is deleted keeps a line for as long as it has a duty. True where there is one.
bool add_duties(Comparison& run) {
  std::map<Place, std::vector<const OpenDuty*>> own;
  for (const auto& [id, open] : run.pass.memory.revocation.duties) {
    const Place place = place_named(Kind::Write, open->duty.ns, open->duty.item);
    if (open->duty.configuration == run.name || run.owners.is_declared_by(place, run.name)) {
      own[place].push_back(open.get());
    }
  }
  const bool has_any = !own.empty();
  for (Line& line : run.lines) {
    if (const auto duties = own.extract(line)) {
      line.outcome = with_duties(line.outcome, duties.mapped());
    }
  }
  for (const auto& [place, duties] : own) {
    run.lines.push_back({place, with_duties(in_sync(), duties)});
  }
  return has_any;
}

}  // namespace

async::Task<Result<bool>> has_other_spelling(Comparison& run, Place item) {
  if (!run.owners.has_other_spelling(item)) {
    co_return false;
  }
  if (item.kind != Kind::Write) {
    co_return item.kind == Kind::Policy;
  }
  const auto mounts = co_await run.mounts_of(item);
  if (!mounts) {
    co_return mounts.is(ErrorKind::NotFound) ? Result<bool>(false) : mounts.error();
  }
  const Mount* mount = (*mounts)->serving(item.name);
  if (mount == nullptr || !ignores_case(*mount, item.name)) {
    co_return false;
  }
  if (mount->type() != "ldap") {
    co_return true;
  }
  const auto config = co_await run.pass.find(item.root() + mount->path + "/config");
  CO_RETURN_IF_ERROR(config);
  co_return !kube::flag_at(*config, {"case_sensitive_names"});
}

async::Task<void> compare_configuration(Pass& pass,
                                        Declared& declared,
                                        ConfigurationMemory& memory) {
  const Services& services = pass.services;
  const bool deleting = kube::is_deleting(declared.object);
  if (deleting) {
    const bool due = co_await may_delete_items(pass, declared, memory);
    if (!due) {
      co_return;
    }
  }
  std::vector<Item> items = deleting ? std::vector<Item>() : read_items(declared.object);
  std::vector<Line> before = stored_lines(declared.object);
  Comparison run{pass,
                 declared,
                 declared.ref().key.name,
                 text_at(declared.object, schema::kOpenBaoConfiguration.spec.drift) != "Report"};
  memory.fills_secrets = false;
  for (const Item& item : items) {
    memory.fills_secrets |= item.name.starts_with("auth/") &&
                            at(item.written, schema::kDeclaredWrite.toSecret).is_object();
    if (item.name.starts_with("sys/quotas/rate-limit/")) {
      pass.memory.quotas.insert(item.name.substr(item.name.rfind('/') + 1));
    }
  }
  run.owners = owners_of(pass);
  run.next_break = pass.now() + kBreakEvery;
  pass.manifests_were_edited();                             // from now on
  for (auto& [name, other] : pass.memory.configurations) {  // the edit may be what one waits for
    other.retry = declared.observed() || other.retry.pause.count() == 0 ? other.retry : Retry();
  }
  run.deleted = read_lines(array_at(declared.object, schema::kOpenBaoConfiguration.status.deleted));
  auto problem = co_await prepare_comparison(run, items, before);
  const bool has_compared = !problem;
  if (has_compared) {
    problem = co_await compare_items(run, items, before);
  }
  pass.unconfirmed = nullptr;
  if (pass.stopped) {
    co_return;
  }
  if (!has_compared) {
    if (!problem->waits()) {  // the next comparison tries again in any case
      [[maybe_unused]] const auto reported = co_await report(services, declared, *problem);
    }
    memory.retry.later(pass.now());
    co_return;
  }
  memory.shows_duties = add_duties(run);
  const Outcome outcome = problem.value_or(summary(run.lines));
  const bool is_news = outcome != declared.outcome();
  Result<Done> written = Done{};
  if (!deleting || !run.lines.empty() || problem) {
    written =
        co_await report(services, declared, outcome, to_json(run.lines), to_json(run.deleted));
  }
  if (written && is_news && outcome.reason != "InSync" && !outcome.waits() &&
      !outcome.is_about_duty()) {
    emit_event(services, declared, outcome);
  }
  if (written && !problem) {
    written = co_await set_finalizer(
        services,
        declared,
        any_deletes(items) || any_deletes(run.lines) || has_open_duty(pass, run.name));
  }
  memory.awaited_cluster = run.awaits_snapshot ? pass.cluster_digest() : 0;
  memory.retry.later(pass.now());
  const bool rests = outcome.good() || outcome.reason == "Revoking";  // its end wakes this
  memory.retry = written && rests ? Retry{pass.now() + kCompareEvery} : memory.retry;
  memory.retry = run.due == async::TimePoint::max() ? memory.retry : Retry{run.due};
}

}  // namespace baokeeper::management
